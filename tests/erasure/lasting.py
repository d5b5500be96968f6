# SPDX-License-Identifier: Apache-2.0
"""An erasure outlives everything that could bring the text back."""

import os
import pathlib
import shutil
import subprocess

from desk import SECRET, Desk, Ledger, check, new, until


def a_sync_with_five_peers(folder, start):
    desk = Desk(folder).add_check()
    peers = [desk.copy(f"peer{number}") for number in range(5)]
    nodes = [start(peer.path, "--allow", "open") for peer in peers]
    node = start(desk.path, "--allow", "open")
    node.ready()
    desk("erase", desk.claim, "--all", "--reason", "Order 12/34")
    for peer in nodes:
        desk("sync", peer.address())
    node.end()
    desk.expect_clean()
    check(SECRET not in "".join(node.seen), "the log has it")
    check(all(peer.traces() for peer in peers), "a peer lost the text")
    # The same sync brings it back once the operator allows that.
    desk("erase", desk.claim, "--undo", "--reason", "Order lifted")
    desk("sync", nodes[0].address())
    check(SECRET in desk("show", desk.claim), "the claim is not back")
    check(desk.state(desk.verdict)["body"] == "erased", "too much is back")


def an_import_also_after_the_team_was_dropped(folder, _):
    desk = Desk(folder).add_check()
    reader, file = desk.copy("reader"), f"{folder}/all.assay"
    desk("export", "--all", "--captures", "-o", file)
    reader("erase", desk.claim, "--all", "--reason", "Order 12/34")
    reader("import", file, code=3)  # The page is refused.
    reader.expect_clean()
    reader("trust", "remove", desk.team, "--drop")
    reader("show", desk.claim, code=1)
    reader("import", file, code=3)  # The page is refused.
    check(reader.state(desk.claim)["erasure"]["reason"] == "Order 12/34",
          "the reason is lost")
    reader("prove", desk.claim, "-o", f"{reader.path}/proof")
    reader("export", "--all", "--captures", "-o", f"{reader.path}/export")
    reader("backup", f"{reader.path}/backup")
    reader.expect_clean()


def a_repair_that_loses_the_list_in_the_database(folder, start):
    desk = Desk(folder).add_check()
    peer = start(desk.copy("peer").path, "--allow", "open")
    desk.erase_check()
    file, size = pathlib.Path(desk.path, "db/data.mdb"), os.sysconf("SC_PAGESIZE")
    data = file.read_bytes()
    pages = (data[at:at + size] for at in range(0, len(data), size))
    file.write_bytes(b"".join(
        bytes(size) if b"Order 12/34" in page else page for page in pages))
    desk("check", "--repair", "--from", peer.address(), code=1)
    check(desk.state(desk.claim)["body"] == "erased", "the erasure is lost")
    desk.expect_clean()
    desk("check")
    desk("erase", desk.team, "--reason", "Order 56/78")
    check("db/damaged-1.mdb" in desk.said, desk.said)


def pack(ledger, name):
    """The backup of docs/operators/operations.md."""
    ledger("backup", f"{name}.mdb")
    subprocess.run(["tar", "-C", ledger.path, "--exclude=./db", "-cf",
                    f"{name}.tar", "."], check=True)


def unpack(ledger, name):
    subprocess.run(["tar", "-C", ledger.path, "-xf", f"{name}.tar"], check=True)


def a_restore_of_an_older_backup(folder, _):
    desk = Desk(folder).add_check()
    older = f"{folder}/older"
    pack(desk, older)
    desk.erase_check()
    desk("backup", f"{folder}/newer.mdb")
    desk("erasures", "export", f"{folder}/list")
    for newer in ("newer.mdb", "list", "desk"):
        ledger = Ledger(folder, f"with-{newer}")
        ledger("restore", f"{older}.mdb", "--erasures", f"{folder}/{newer}")
        ledger.expect_clean()
        unpack(ledger, older)
        ledger("check")
        ledger.expect_clean()
    shutil.rmtree(f"{desk.path}/db")
    desk("restore", f"{older}.mdb")
    check("was applied" in desk.said, desk.said)
    desk.expect_clean()
    bare = Ledger(folder, "bare")
    bare("restore", f"{older}.mdb")
    check("No newer list" in bare.said and bare.traces(), bare.said)
    bare("erasures", "import", f"{folder}/list")
    bare.expect_clean()
    listed = new.document(bare("--json", "erasures", "list"))["erasures"]
    check({entry["id"] for entry in listed}
          == {desk.capture, desk.claim, desk.source, desk.verdict}, listed)


def a_restore_from_before_the_record_and_its_retraction(folder, _):
    desk = Desk(folder)
    desk("backup", f"{folder}/older.mdb")
    desk.add_check()("export", "--all", "--captures", "-o", f"{folder}/file")
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Private")
    ledger = Ledger(folder, "restored")
    ledger("restore", f"{folder}/older.mdb", "--erasures", desk.path)
    for _ in range(2):
        ledger("import", f"{folder}/file", code=3)
        check(ledger.state(desk.claim)["body"] == "erased", "it is not erased")
        ledger.expect_clean()


def a_move_to_another_machine(folder, start):
    desk = Desk(folder).add_check()
    peer = start(desk.copy("peer").path, "--allow", "open")
    pack(desk, f"{folder}/older")
    desk.erase_check()
    pack(desk, f"{folder}/move")
    shutil.rmtree(desk.path)
    moved = Ledger(folder, "moved")
    moved("restore", f"{folder}/move.mdb")
    unpack(moved, f"{folder}/move")
    unpack(moved, f"{folder}/older")  # By mistake.
    node = start(moved.path)
    node.ready()
    moved.expect_clean()
    moved("sync", peer.address())
    node.end()
    moved.expect_clean()


def a_running_node_that_wrote_the_text(folder, start):
    desk = Desk(folder)
    other = desk.copy("other")
    desk.add_check()
    home = start(desk.path, "--allow", "open")
    node = start(other.path, "--peer", home.address())
    until(lambda: "captures" in other.traces(), "the page arrives")
    other("chain", desk.claim)
    desk.sign("retract", desk.claim, "--erase", "--all", "--reason", "Private")
    until(lambda: not other.traces(), "the text goes")
    later = new.add_claim(desk.path, "Later")
    until(lambda: later in new.claims_of(other.path), "the node goes on")
    node.end()
    other.expect_clean()


def wrong_lists_are_refused(folder, _):
    desk = Desk(folder)
    desk("erase", desk.team, "--undo", "--reason", "No", code=1)
    desk("erase", desk.team, "--reason", "Order 12/34")
    desk("backup", f"{folder}/backup")
    file = pathlib.Path(folder, "list")
    desk("erasures", "export", str(file))
    good, ledger = file.read_bytes(), Ledger(folder, "restored")
    for data in (b"", b"words", good[:-1], good.replace(b"12/34", b"12/35"),
                 pathlib.Path(folder, "backup").read_bytes()[:9000]):
        file.write_bytes(data)
        ledger("restore", f"{folder}/backup", "--erasures", str(file), code=4)
        check("is damaged" in ledger.said, ledger.said)
    ledger("restore", f"{folder}/backup", "--erasures", f"{folder}/no", code=4)
    check(not os.path.exists(ledger.path), "something was restored")


def pages_that_a_failed_write_left_behind_the_last(folder, _):
    desk = Desk(folder).add_check()
    with open(f"{desk.path}/db/data.mdb", "ab") as file:
        file.write(bytes(1 << 20) + SECRET.encode().ljust(5000))
    desk("erase", desk.claim, "--all", "--reason", "Order 12/34")
    desk.expect_clean()


new.main([
    a_sync_with_five_peers, an_import_also_after_the_team_was_dropped,
    a_repair_that_loses_the_list_in_the_database, a_restore_of_an_older_backup,
    a_restore_from_before_the_record_and_its_retraction,
    a_move_to_another_machine, a_running_node_that_wrote_the_text,
    wrong_lists_are_refused, pages_that_a_failed_write_left_behind_the_last,
])
