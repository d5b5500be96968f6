# SPDX-License-Identifier: Apache-2.0
"""What goes with a check, and what comes back after a theft."""

import pathlib

from desk import PAGE, SECRET, Desk, check, new, until
import web  # Of tests/integration, which desk adds to the path.


def withdrawing_offers_what_belongs_to_a_check(folder, _):
    desk = Desk(folder).add_check()
    desk.add_member("ben", "editor")
    remark = desk.sign("endorse", desk.verdict, "--note", SECRET, by="ben")
    other = desk.sign("claim", "add", "--text", "He rows.", "--capture",
                      desk.capture)
    words = ("retract", desk.claim, "--erase", "--reason", "Private")
    parts = (desk.verdict, desk.source, remark)
    desk.sign(*words)
    check(all(part[:14] in desk.said for part in parts), desk.said)
    offer, rest = desk.said.split("add --all")
    check(desk.capture[:14] not in offer, desk.said)
    check(desk.capture[:14] in rest and "other records use" in rest, desk.said)
    check(desk.state(remark)["body"] == "held", "an offer was taken unasked")
    desk.sign(*words, "--all")
    check(all(desk.state(part)["body"] == "erased" for part in parts), "left")
    check(desk.state(desk.capture)["body"] == "held", "a page in use is gone")
    desk.sign(*words, "--all", code=1)
    desk.sign("retract", other, "--erase", "--all", "--reason", "Private")
    check(desk.traces() == {"aside"}, desk.traces())
    desk.erase_check()


def a_thief_erases_only_until_the_key_is_revoked(folder, start):
    desk = Desk(folder).add_check()
    key = desk.add_member("stolen", "editor")
    other = desk.copy("other")
    home = start(desk.path, "--allow", "open")
    start(other.path, "--peer", home.address())
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Ha",
              by="stolen")
    until(lambda: not other.traces(), "the text goes")
    check(SECRET not in desk("chain", desk.claim), "what lies aside is shown")
    desk("export", "--all", "--captures", "-o", f"{desk.path}/export")
    desk("backup", f"{desk.path}/backup")
    until(lambda: desk.traces() == {"aside"}, "it lies only aside")
    check("kept aside until" in desk("erasures", "list"), "it is not listed")
    desk.sign("team", "revoke", key, "--nothing-good")
    check("quote found" in desk("chain", desk.claim), "the page is not back")
    check("aside" not in desk.traces(), "a copy is left aside")
    other("sync", home.address())
    until(lambda: other.state(desk.verdict)["body"] == "held", "it comes back")
    check(desk("erasures", "list") == "", "an erasure is still listed")


def a_node_of_the_desk_keeps_text_aside_without_a_key(folder, start):
    desk = Desk(folder).add_check()
    server = desk.copy("server")
    node = start(server.path, "--allow", "open")
    desk.sign("desk", "add", node.address().split("@")[0])
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Private")
    desk("sync", node.address())
    until(lambda: server.traces() == {"aside"}, "it lies only aside")


def a_page_takes_its_archive_along(folder, _):
    desk, server = Desk(folder), web.Web({"/": web.answer(PAGE.encode())})
    page = desk.sign("capture", server.url("/"), "--allow-private")
    server.close()
    files = list(pathlib.Path(desk.path).glob("captures/*/*"))
    check(len(files) == 2, files)
    desk("erase", page, "--reason", "Order 12/34")
    check(not any(file.exists() for file in files), "a copy is left")
    desk.expect_clean()


new.main([a_page_takes_its_archive_along,
          a_node_of_the_desk_keeps_text_aside_without_a_key,
          withdrawing_offers_what_belongs_to_a_check,
          a_thief_erases_only_until_the_key_is_revoked])
