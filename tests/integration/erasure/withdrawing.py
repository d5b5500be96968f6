# SPDX-License-Identifier: Apache-2.0
"""What goes with a check, and what comes back after a theft."""

import pathlib

from driver import check, main, until, web
from integration.erasure.traces import (PAGE, SECRET, DeskWithSecret, expect_clean,
                                        keyless_copy, traces_in)


def an_erasure_takes_what_belongs_to_a_check(folder, _):
    desk = DeskWithSecret(folder).add_check()
    desk.hire("ben", "editor")
    remark = desk.sign("endorse", desk.verdict, "--note", SECRET, by="ben")
    other = desk.sign("claim", "add", "--text", "He rows.", "--capture",
                      desk.capture)
    words = ("retract", desk.claim, "--erase", "--reason", "Private")
    parts = (desk.verdict, desk.source, remark)
    desk.sign(*words)
    check(desk.capture[:14] in desk.said.split("other records use")[1], desk.said)
    check(all(desk.state(part)["body"] == "erased" for part in parts), "left")
    check(desk.state(desk.capture)["body"] == "held", "a page in use is gone")
    desk.sign(*words, code=1)
    desk.sign("retract", other, "--erase", "--all", "--reason", "Private")
    check("along with your reason: assay erase" in " ".join(desk.said.split()), desk.said)
    check(traces_in(desk) == {"aside"}, traces_in(desk))
    desk.erase_check()


def a_thief_erases_only_until_the_key_is_revoked(folder, start):
    desk = DeskWithSecret(folder).add_check()
    key = desk.hire("stolen", "editor")
    other = keyless_copy(desk, "other")
    home = start(desk, "--allow", "open")
    start(other, "--peer", home.address())
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Ha",
              by="stolen")
    until(lambda: not traces_in(other), "the text goes")
    check(SECRET not in desk.run("chain", desk.claim), "what lies aside is shown")
    desk.run("export", "--all", "--captures", "-o", f"{desk.path}/export")
    desk.run("backup", f"{desk.path}/backup")
    until(lambda: traces_in(desk) == {"aside"}, "it lies only aside")
    check("kept aside until" in desk.run("erasures", "list"), "it is not listed")
    desk.sign("team", "revoke", key, "--nothing-good")
    check("quote found" in desk.run("chain", desk.claim), "the page is not back")
    check("aside" not in traces_in(desk), "a copy is left aside")
    other.run("sync", home.address())
    until(lambda: other.state(desk.verdict)["body"] == "held", "it comes back")
    check(desk.run("erasures", "list") == "", "an erasure is still listed")


def a_node_of_the_desk_keeps_text_aside_without_a_key(folder, start):
    desk = DeskWithSecret(folder).add_check()
    server = keyless_copy(desk, "server")
    node = start(server, "--allow", "open")
    desk.sign("desk", "add", node.address().split("@")[0])
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Private")
    desk.run("sync", node.address())
    until(lambda: traces_in(server) == {"aside"}, "it lies only aside")


def a_page_takes_its_archive_along(folder, _):
    desk, server = DeskWithSecret(folder), web.Web({"/": web.answer(PAGE.encode())})
    page = desk.sign("capture", server.url("/"), "--allow-private")
    server.close()
    files = list(pathlib.Path(desk.path).glob("captures/*/*"))
    check(len(files) == 2, files)
    desk.run("erase", page, "--reason", "Order 12/34")
    check(not any(file.exists() for file in files), "a copy is left")
    expect_clean(desk)


main([a_page_takes_its_archive_along,
      a_node_of_the_desk_keeps_text_aside_without_a_key,
      an_erasure_takes_what_belongs_to_a_check,
      a_thief_erases_only_until_the_key_is_revoked])
