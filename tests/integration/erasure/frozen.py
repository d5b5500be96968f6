# SPDX-License-Identifier: Apache-2.0
"""What a release has erased is listed and wiped, too.

In each scene, the release has written DeskWithSecret's check, backed it up to
older.mdb, erased its four records, and backed it up to newer.mdb."""

from driver import Scene, main, same
from integration.erasure.traces import expect_clean, traces_in

# The first release left only a note on each erased row, and wiped nothing.
FIRST, LATER = "d3d3196/erasure", "3eb75266/erasure"


def restore_older(scene, erasures):
    restored = scene.ledger("restored")
    restored.run("restore", scene.folder / "older.mdb", "--erasures", erasures)
    return restored


def the_notes_of_a_newer_backup_erase_an_older_one(folder, _):
    scene = Scene(folder, FIRST, "erased")
    expect_clean(restore_older(scene, scene.folder / "newer.mdb"))


def noted_erasures_are_wiped_and_listed(folder, _):
    scene = Scene(folder, FIRST, "erased")
    desk = scene.ledger()
    same(traces_in(desk), {"db"})
    desk.run("check")
    expect_clean(desk)
    desk.run("erasures", "export", scene.folder / "list")
    expect_clean(restore_older(scene, scene.folder / "list"))


def a_restored_backup_has_its_noted_erasures(folder, _):
    scene = Scene(folder, FIRST, "erased")
    newer = scene.ledger("newer")
    newer.run("restore", scene.folder / "newer.mdb")
    expect_clean(newer)
    newer.run("erasures", "export", scene.folder / "list")
    expect_clean(restore_older(scene, scene.folder / "list"))


def an_order_takes_the_words_that_were_kept_aside(folder, _):
    scene = Scene(folder, LATER, "erased")
    desk = scene.ledger(env=scene.clock().env)
    same(traces_in(desk), {"aside"})
    desk.run("erase", scene.verdict, "--reason", "Order 12/34")
    expect_clean(desk)


main([the_notes_of_a_newer_backup_erase_an_older_one, noted_erasures_are_wiped_and_listed,
      a_restored_backup_has_its_noted_erasures, an_order_takes_the_words_that_were_kept_aside])
