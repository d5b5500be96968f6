# SPDX-License-Identifier: Apache-2.0
"""What the released program erased is listed and wiped, too."""

from desk import Desk, Ledger, check, new, old


def its_erasures_last(folder, _):
    desk = Desk(folder, version=old).add_check()
    desk("backup", f"{folder}/older.mdb")
    for record in (desk.capture, desk.claim, desk.source):
        desk("erase", record, "--reason", "Order 12/34")
    desk.sign("retract", desk.verdict, "--erase", "--reason", "Private")
    desk("backup", f"{folder}/newer.mdb")
    restored = Ledger(folder, "restored")
    restored("restore", f"{folder}/older.mdb", "--erasures",
             f"{folder}/newer.mdb")
    restored.expect_clean()
    today = Ledger(folder, "desk")
    if old.COMMIT == "d3d3196":
        check(desk.traces() == {"db"}, "the release left nothing to wipe")
        today("check")
    else:
        # Later releases wipe as they erase, but keep retracted words aside.
        check(desk.traces() == {"aside"}, f"the release left {desk.traces()}")
        today("erase", desk.verdict, "--reason", "Order 12/34")
    desk.expect_clean()
    old.add_claim(desk.path, "The released program goes on.")
    desk("check")


new.main([its_erasures_last])
