# SPDX-License-Identifier: Apache-2.0
"""A program that follows the changes misses nothing when the ledger goes back."""

import json
import shutil

from clients import serve
from driver import check, main, new_ledger, same


class Follower:
    """Does what the manual says."""

    def __init__(self, room, asks_for_takedowns=True):
        self.room = room
        self.asks_for_takedowns = asks_for_takedowns
        self.after = self.takedowns = self.restarts = 0

    def follow(self):
        """The claims and takedowns that it is told of."""
        told, has_more = set(), True
        while has_more:
            more = f"&takedowns={self.takedowns}" if self.asks_for_takedowns else ""
            page = json.loads(self.room.node.request(
                f"/api/v1/changes?limit=2&after={self.after}{more}").data)
            check(page["next"] < 2**31, page)
            if page["next"] < self.after:
                self.after = self.takedowns = 0
                self.restarts += 1
                continue
            told |= {*page["claims"], *(each["id"] for each in page["takedowns"])}
            self.after, self.takedowns = page["next"], page["takedowns_next"]
            has_more = page["has_more"]
        return told


def add_claims(room, word, count):
    return {room.add_claim(f"The {word} lock {n} is shut.") for n in range(count)}


def new_room(folder):
    room = new_ledger(folder, "room")
    room.new_team("Harbor")
    return room, add_claims(room, "first", 2)


def back_up(room, name):
    room.run("backup", room.folder / name)
    return room.folder / name


def restore(room, backup, start):
    room.node.end()
    shutil.rmtree(room.path / "db")
    room.run("restore", backup)
    serve(room, start)


def a_restore_makes_only_those_begin_again_who_are_ahead(folder, start):
    room, old = new_room(folder)
    backup = back_up(room, "backup")
    behind, ahead = Follower(serve(room, start)), Follower(room, False)
    same(behind.follow(), old)
    lost = add_claims(room, "lost", 2)
    same(ahead.follow(), old | lost)

    restore(room, backup, start)
    new = add_claims(room, "new", 3)
    same((behind.follow(), behind.restarts), (new, 0))
    same((ahead.follow(), ahead.restarts), (old | new, 1))
    same((ahead.follow(), ahead.restarts), (set(), 1))

    # The same backup again, and then one of the restored ledger.
    later = back_up(room, "later")
    restore(room, backup, start)
    other = add_claims(room, "other", 4)
    same((ahead.follow(), ahead.restarts), (old | other, 2))
    restore(room, later, start)
    same((ahead.follow(), ahead.restarts), (old | new, 3))


def a_hiding_after_a_restore_is_told(folder, start):
    room, (one, two) = new_room(folder)
    backup = back_up(room, "backup")
    follower = Follower(serve(room, start))
    room.run("hide", one)
    follower.follow()
    # As on a new machine, nothing remembers that hiding.
    room.node.end()
    (room.path / "hidden.list").unlink()
    restore(room, backup, start)
    room.run("hide", two)
    same(follower.follow(), {two})


def a_rollback_is_noticed_by_the_takedowns_cursor(folder, start):
    room, old = new_room(folder)
    snapshot = room.copy("snapshot")
    follower = Follower(serve(room, start))
    add_claims(room, "lost", 2)
    follower.follow()
    room.node.end()
    new = add_claims(snapshot, "new", 3)
    follower.room = serve(snapshot, start)
    same((follower.follow(), follower.restarts), (old | new, 1))


def a_cursor_of_an_older_version_goes_on(folder, start):
    room, _ = new_room(folder)
    follower = Follower(serve(room, start))
    follower.follow()
    follower.takedowns = follower.takedowns[:80]
    new = add_claims(room, "new", 1)
    same((follower.follow(), follower.restarts), (new, 0))


def a_rewording_by_a_desk_that_is_not_shown_is_told(folder, start):
    room, _ = new_room(folder)
    author = new_ledger(folder, "author")
    author.new_team("Coast")
    checks = [(claim := author.add_claim(text), author.add_verdict(claim, "false", "No."))
              for text in ("Ann sank the ferry.", "Ann sold the pier.", "Ann shut the lock.")]
    room.run("import", author.export())
    (borrowed, verdict), (rated, _), (unused, _) = checks
    room.add_verdict(borrowed, "false", "We agree.", "--rests-on", verdict)
    room.add_verdict(rated, "false", "We looked.")
    follower = Follower(serve(room, start))
    follower.follow()
    for claim, told in (borrowed, {borrowed}), (rated, {rated}), (unused, set()):
        author.run("edit", claim, "--text", f"Bob did {claim}.", "--correction", "Bob.", "--publish")
        room.run("import", author.export())
        same(follower.follow() & {borrowed, rated, unused}, told)


if __name__ == "__main__":
    main([a_restore_makes_only_those_begin_again_who_are_ahead,
          a_hiding_after_a_restore_is_told, a_rollback_is_noticed_by_the_takedowns_cursor,
          a_cursor_of_an_older_version_goes_on, a_rewording_by_a_desk_that_is_not_shown_is_told])
