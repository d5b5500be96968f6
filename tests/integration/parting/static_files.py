# SPDX-License-Identifier: Apache-2.0
"""Static files obey the room's rules after a restore, and outlast errors."""

import os
import shutil

from newsroom import NAME, Newsroom

from driver import check, files_with, main, new_desk, same, until


def restore(desk, backup):
    shutil.rmtree(desk.path)
    desk.run("restore", backup)


def lacks(site, words):
    """The follower may delete a folder while it is read."""
    try:
        return not files_with(site, words)
    except FileNotFoundError:
        return False


def a_ledger_that_is_behind_only_deletes(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    site, backup = harbor.ledger.folder / "site", harbor.ledger.folder / "backup"
    harbor.partner(inland)
    down, _ = harbor.check(f"{NAME} stole the bell.")
    hidden, _ = harbor.check("Ulmar Reed broke the gate.")
    harbor.run("backup", "--all", backup)
    harbor.run("takedown", down, "--reason", "A minor.")
    _, newer = harbor.check("The mill has burnt.")
    until(lambda: inland.ledger.has_record(newer), "the sync")
    harbor.run("site", site)
    harbor.node.end()
    restore(harbor.ledger, backup)
    before = files_with(site, "The mill has burnt.")
    harbor.ledger.refuses("assay resume", "site", site, code=5)
    same([files_with(site, NAME), files_with(site, "The mill has burnt.")], [[], before])

    harbor.run("hide", hidden, "--reason", "A court's order.")
    harbor.run("site", site, code=5)
    same([files_with(site, NAME), files_with(site, "Ulmar")], [[], []])
    check(files_with(site / "claim", "The mill has burnt."), "The newer check is deleted.")

    harbor.start()
    harbor.run("site", site)
    same([files_with(site, NAME), files_with(site, "Ulmar")], [[], []])
    check("The mill has burnt." in (site / "index.html").read_text(), "No front page.")


def without_peers_it_only_warns(folder, _):
    desk = new_desk(folder)
    desk.add_verdict(desk.add_claim("The mill has burnt."), "false", "It stands.")
    desk.run("backup", "--all", desk.folder / "backup")
    restore(desk, desk.folder / "backup")
    desk.run("site", desk.folder / "site")
    check("from a backup" in desk.said and files_with(desk.folder / "site", "mill"), desk.said)


def following_outlasts_a_restore_and_an_error(folder, _):
    desk = new_desk(folder)
    site, away = desk.folder / "site", desk.folder / "away"
    claim = desk.add_claim(f"{NAME} stole the bell.")
    desk.add_verdict(claim, "false", "Nobody did.")
    desk.run("backup", "--all", desk.folder / "backup")
    follower = desk.spawn("site", site, "--follow")
    try:
        follower.stdout.readline()
        os.rename(desk.path / "db", desk.folder / "old-db")
        desk.run("restore", desk.folder / "backup")
        desk.run("takedown", claim, "--reason", "A minor.")
        until(lambda: lacks(site, NAME), "the takedown")

        os.rename(site, away)
        site.write_text("In the way.")
        desk.add_verdict(desk.add_claim("The mill has burnt."), "false", "It stands.")
        while not follower.stderr.readline().startswith("assay:"):
            check(follower.poll() is None, "It has ended.")
        site.unlink()
        until(lambda: site.exists() and files_with(site, "The mill has burnt."), "the next try")
    finally:
        follower.kill()
        follower.communicate()


def following_outlasts_an_error_at_its_start(folder, _):
    desk = new_desk(folder)
    desk.add_verdict(desk.add_claim("The mill has burnt."), "false", "It stands.")
    disk = desk.folder / "disk"
    follower = desk.spawn("site", disk / "site", "--follow")
    try:
        check("can't be made" in follower.stderr.readline(), "It doesn't tell.")
        disk.mkdir()
        check(follower.stdout.readline().startswith("files:"), "It has ended.")
    finally:
        follower.kill()
        follower.communicate()
    desk.refuses("has files", "site", disk, "--follow", code=3)


main([a_ledger_that_is_behind_only_deletes, without_peers_it_only_warns,
      following_outlasts_a_restore_and_an_error, following_outlasts_an_error_at_its_start])
