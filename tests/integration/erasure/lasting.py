# SPDX-License-Identifier: Apache-2.0
"""An erasure outlives everything that could bring the text back."""

import os
import pathlib
import shutil
import subprocess

from driver import Ledger, check, document, main, until
from integration.erasure.traces import (SECRET, DeskWithSecret, expect_clean,
                                        keyless_copy, traces_in)


def a_sync_with_five_peers(folder, start):
    desk = DeskWithSecret(folder).add_check()
    peers = [keyless_copy(desk, f"peer{number}") for number in range(5)]
    nodes = [start(peer, "--allow", "open") for peer in peers]
    node = start(desk, "--allow", "open")
    node.ready()
    desk.run("erase", desk.claim, "--all", "--reason", "Order 12/34")
    for peer in nodes:
        desk.run("sync", peer.address())
    node.end()
    expect_clean(desk)
    check(SECRET not in "".join(node.seen), "the log has it")
    check(all(traces_in(peer) for peer in peers), "a peer lost the text")
    # The same sync brings it back once the operator allows that.
    desk.run("erase", desk.claim, "--undo", "--reason", "Order lifted")
    desk.run("sync", nodes[0].address())
    check(SECRET in desk.run("show", desk.claim), "the claim is not back")
    check(desk.state(desk.verdict)["body"] == "held", "its check is not back")


def an_import_also_after_the_team_was_dropped(folder, _):
    desk = DeskWithSecret(folder).add_check()
    reader, file = keyless_copy(desk, "reader"), f"{folder}/all.assay"
    desk.run("export", "--all", "--captures", "-o", file)
    reader.run("erase", desk.claim, "--all", "--reason", "Order 12/34")
    reader.run("import", file, code=3)  # The page is refused.
    expect_clean(reader)
    reader.run("trust", "remove", desk.team, "--drop")
    reader.run("show", desk.claim, code=1)
    reader.run("import", file, code=3)  # The page is refused.
    check(reader.state(desk.claim)["erasure"]["reason"] == "Order 12/34",
          "the reason is lost")
    reader.run("prove", desk.claim, "-o", f"{reader.path}/proof")
    reader.run("export", "--all", "--captures", "-o", f"{reader.path}/export")
    reader.run("backup", f"{reader.path}/backup")
    expect_clean(reader)


def a_repair_that_loses_the_list_in_the_database(folder, start):
    desk = DeskWithSecret(folder).add_check()
    peer = start(keyless_copy(desk, "peer"), "--allow", "open")
    desk.erase_check()
    file, size = pathlib.Path(desk.path, "db/data.mdb"), os.sysconf("SC_PAGESIZE")
    data = file.read_bytes()
    pages = (data[at:at + size] for at in range(0, len(data), size))
    file.write_bytes(b"".join(
        bytes(size) if b"Order 12/34" in page else page for page in pages))
    desk.run("check", "--repair", "--from", peer.address(), code=1)
    check(desk.state(desk.claim)["body"] == "erased", "the erasure is lost")
    expect_clean(desk)
    desk.run("check")
    desk.run("erase", desk.team, "--reason", "Order 56/78")
    check("db/damaged-1.mdb" in desk.said, desk.said)


def pack(ledger, name):
    """The backup of docs/operators/operations.md."""
    ledger.run("backup", f"{name}.mdb")
    subprocess.run(["tar", "-C", ledger.path, "--exclude=./db", "-cf",
                    f"{name}.tar", "."], check=True)


def unpack(ledger, name):
    subprocess.run(["tar", "-C", ledger.path, "-xf", f"{name}.tar"], check=True)


def a_restore_of_an_older_backup(folder, _):
    desk = DeskWithSecret(folder).add_check()
    older = f"{folder}/older"
    pack(desk, older)
    desk.erase_check()
    desk.run("backup", f"{folder}/newer.mdb")
    desk.run("erasures", "export", f"{folder}/list")
    for newer in ("newer.mdb", "list", "desk"):
        ledger = Ledger(folder, f"with-{newer}")
        ledger.run("restore", f"{older}.mdb", "--erasures", f"{folder}/{newer}")
        expect_clean(ledger)
        unpack(ledger, older)
        ledger.run("check")
        expect_clean(ledger)
    shutil.rmtree(f"{desk.path}/db")
    desk.run("restore", f"{older}.mdb")
    check("erasures import" not in desk.said, desk.said)
    expect_clean(desk)
    bare = Ledger(folder, "bare")
    bare.run("restore", f"{older}.mdb")
    check("erasures import" in bare.said and traces_in(bare), bare.said)
    bare.run("erasures", "import", f"{folder}/list")
    expect_clean(bare)
    listed = document(bare.run("--json", "erasures", "list"))["erasures"]
    check({entry["id"] for entry in listed}
          == {desk.capture, desk.claim, desk.source, desk.verdict}, listed)


def a_restore_from_before_the_record_and_its_retraction(folder, _):
    desk = DeskWithSecret(folder)
    desk.run("backup", f"{folder}/older.mdb")
    desk.add_check().run("export", "--all", "--captures", "-o", f"{folder}/file")
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Private")
    ledger = Ledger(folder, "restored")
    ledger.run("restore", f"{folder}/older.mdb", "--erasures", desk.path)
    for _ in range(2):
        ledger.run("import", f"{folder}/file", code=3)
        check(ledger.state(desk.claim)["body"] == "erased", "it is not erased")
        expect_clean(ledger)


def a_move_to_another_machine(folder, start):
    desk = DeskWithSecret(folder).add_check()
    peer = start(keyless_copy(desk, "peer"), "--allow", "open")
    pack(desk, f"{folder}/older")
    desk.erase_check()
    pack(desk, f"{folder}/move")
    shutil.rmtree(desk.path)
    moved = Ledger(folder, "moved")
    moved.run("restore", f"{folder}/move.mdb")
    unpack(moved, f"{folder}/move")
    unpack(moved, f"{folder}/older")  # By mistake.
    node = start(moved)
    node.ready()
    expect_clean(moved)
    moved.run("sync", peer.address())
    node.end()
    expect_clean(moved)


def a_running_node_that_wrote_the_text(folder, start):
    desk = DeskWithSecret(folder)
    other = keyless_copy(desk, "other")
    desk.add_check()
    home = start(desk, "--allow", "open")
    node = start(other, "--peer", home.address())
    until(lambda: "captures" in traces_in(other), "the page arrives")
    other.run("chain", desk.claim)
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Private")
    until(lambda: not traces_in(other), "the text goes")
    later = desk.add_claim("Later")
    until(lambda: later in other.claims(), "the node goes on")
    node.end()
    expect_clean(other)


def wrong_lists_are_refused(folder, _):
    desk = DeskWithSecret(folder)
    desk.run("erase", desk.team, "--undo", "--reason", "No", code=1)
    desk.run("erase", desk.team, "--reason", "Order 12/34")
    desk.run("backup", f"{folder}/backup")
    file = pathlib.Path(folder, "list")
    desk.run("erasures", "export", str(file))
    good, ledger = file.read_bytes(), Ledger(folder, "restored")
    for data in (b"", b"words", good[:-1], good.replace(b"12/34", b"12/35"),
                 pathlib.Path(folder, "backup").read_bytes()[:9000]):
        file.write_bytes(data)
        ledger.run("restore", f"{folder}/backup", "--erasures", str(file), code=4)
        check("is damaged" in ledger.said, ledger.said)
    ledger.run("restore", f"{folder}/backup", "--erasures", f"{folder}/no", code=4)
    check(not os.path.exists(ledger.path), "something was restored")


def pages_that_a_failed_write_left_behind_the_last(folder, _):
    desk = DeskWithSecret(folder).add_check()
    with open(f"{desk.path}/db/data.mdb", "ab") as file:
        file.write(bytes(1 << 20) + SECRET.encode().ljust(5000))
    desk.run("erase", desk.claim, "--all", "--reason", "Order 12/34")
    expect_clean(desk)


main([
    a_sync_with_five_peers, an_import_also_after_the_team_was_dropped,
    a_repair_that_loses_the_list_in_the_database, a_restore_of_an_older_backup,
    a_restore_from_before_the_record_and_its_retraction,
    a_move_to_another_machine, a_running_node_that_wrote_the_text,
    wrong_lists_are_refused, pages_that_a_failed_write_left_behind_the_last,
])
