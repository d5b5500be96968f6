# SPDX-License-Identifier: Apache-2.0
"""After each kind of write, what was kept is the same as what is made anew: the
node's cache, a mirror, the static files, and the list of open claims."""

import itertools
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess

import cbor2

from driver import check, main, until
from integration.publishing.drafts import Check, new_reader, write_claim, write_verdict
from integration.room.mirrored import MirrorGroup
from integration.room.public import ReadingRoom

URL = "https://a.example/checks/"
UNSEEN = itertools.count(1)


def contents(folder):
    return {str(file.relative_to(folder)): file.read_bytes()
            for file in folder.rglob("[!.]*") if file.is_file()}


def respelled(path):
    """The same address in a spelling that the cache has not seen."""
    number, at = next(UNSEEN), re.search(r"[a-z]+1\w{20}", path).start()
    return path[:at] + "".join(f"%{ord(letter):02x}" if number >> bit & 1 else letter
                               for bit, letter in enumerate(path[at:]))


class CachedRoom(ReadingRoom):
    def __init__(self, folder, start):
        super().__init__(folder, options=("--signoffs", "1"))
        self.rooms = MirrorGroup(self, start)
        self.mirror = self.rooms.add_mirror()
        self.asked = {f"/team/{self.team}/", f"/team/{self.team}/feed.atom",
                      f"/api/v1/teams/{self.team}/team.json"}

    def watch(self, claim):
        self.asked |= {f"/claim/{claim}/", f"/api/v1/claims/{claim}/chain.json",
                       f"/api/v1/claims/{claim}/proof"}
        return claim

    def open_claims(self, more=""):
        status, body = self.get("/api/v1/claims?standing=none" + more)
        check(status == 200, body)
        return [hit["id"] for hit in json.loads(body)["hits"]]

    def compare(self, what):
        self.run("site", str(self.site), "--url", URL)
        said = self.run("site", str(self.site), "--url", URL, "--full")
        check(re.fullmatch(r"files: 0 written, \d+ unchanged, 0 removed", said),
              f"after {what}, a full run finds more: {said}")
        for path in self.asked:
            check(self.get(path) == self.get(respelled(path)),
                  f"after {what}, {path} is stale")
        self.rooms.agree(self.mirror, self.asked, what)
        # A look at the past goes through all claims.
        check(self.open_claims() == self.open_claims("&as_of=2999-01-01"),
              f"after {what}, other claims are open")


def own_work(room):
    """Names each step when it is done."""
    first = Check(room, "first")
    room.watch(first.claim)
    yield "a draft"
    approval = room.by("cyd", "endorse", first.verdict)
    yield "its approval"
    second = room.watch(write_claim(room, "Second."))
    room.by("cyd", "publish", second)
    yield "an open claim"
    check(room.open_claims() == [second], "the open claim is not listed")
    room.by("cyd", "link", second, "same-as", first.claim)
    yield "a link"
    room.by("cyd", "endorse",
            write_verdict(room, first.claim, "true", "Now.", "--supersedes",
                          first.verdict, "--correction", "Misread."))
    yield "a correction"
    room.by("cyd", "retract", approval, "--reason", "Too early.")
    yield "a retraction"
    room.by("ben", "name", "set", "B. Ito")
    yield "a byline"
    third = Check(room, "third")
    room.watch(third.claim)
    room.by("cyd", "endorse", third.verdict)
    yield "another check"
    room.run("hide", third.verdict)
    yield "hiding"
    check(room.open_claims() == [third.claim], "a hidden verdict counts")
    room.run("hide", third.verdict, "--undo")
    captures = pathlib.Path(room.path, "captures")
    yield "showing again"
    for record in second, third.source, third.verdict:
        room.by("cyd", "takedown", record)
        yield "a takedown"
    for record in second, third.source, third.verdict:
        room.by("cyd", "takedown", record, "--undo")
    yield "the end of the takedowns"
    shutil.move(captures, room.site.parent / "away")
    room.asked.clear()  # The node notices files within two seconds.
    yield "the loss of saved files"
    shutil.move(room.site.parent / "away", captures)
    yield "their return"
    room.watch(first.claim)
    room.watch(third.claim)
    room.by("harbor", "team", "revoke", "ben", "--last", third.source)
    yield "a revocation"
    check(third.claim in room.open_claims(), "a revoked verdict counts")
    room.run("erase", first.claim, "--all", "--reason", "Order")
    yield "an erasure"


def others_work(room):
    ours = Check(room, "ours")
    room.watch(ours.claim)
    room.by("cyd", "endorse", ours.verdict)
    other = new_reader(room, "valley")
    team = other.new_team("Valley")
    other.run("import", room.export())
    theirs = room.watch(other.run("claim", "add", "--text", "Theirs."))
    other.run("verdict", "add", theirs, "--rating", "true", "--rationale", "So.")
    room.run("import", other.export())
    yield "a stranger's check"
    room.by("cyd", "carry", theirs)
    yield "passing a claim on"
    check(room.open_claims() == [theirs], "a stranger's verdict counts")
    room.run("trust", "add", team)
    yield "trust"
    other.run("team", "profile", "--hold", "yes")
    verdict = other.run("verdict", "add", ours.claim, "--rating", "true",
                        "--rationale", "Late words.")
    late = room.watch(other.run("claim", "add", "--text", "Late."))
    room.run("import", other.export())
    yield "their drafts"
    other.run("publish", verdict)
    other.run("publish", late)
    room.run("import", other.export())
    yield "their words"
    check(b"Late words." in room.get(f"/claim/{ours.claim}/")[1], "no verdict")
    other.run("challenge", ours.verdict, "--reason", "No.")
    room.run("import", other.export())
    yield "an objection"
    repeat = room.watch(write_claim(room, "Theirs, translated."))
    basis = other.run("verdict", "add", late, "--rating", "true", "--rationale", "So.")
    other.run("publish", basis)
    room.run("import", other.export())
    room.by("cyd", "endorse",
            write_verdict(room, repeat, "true", "As they say.", "--rests-on", basis))
    yield "a verdict that rests on theirs"
    other.run("retract", basis, "--reason", "Wrong.")
    room.run("import", other.export())
    yield "the end of its basis"


def play(steps, room):
    for what in steps(room):
        room.compare(what)


def a_desk_works(folder, start):
    play(own_work, CachedRoom(folder, start))


def another_desk_works(folder, start):
    play(others_work, CachedRoom(folder, start))


def long_lists_change_in_one_place(folder, _):
    room = ReadingRoom(folder)
    sheet = pathlib.Path(folder, "checks.csv")

    def add(years):
        sheet.write_text("claim,rating,url,published\n" + "".join(
            f"Boat {year} leaks.,False,https://a.example/{year},{year:.0f}-0{at % 9 + 1}-01\n"
            for at, year in enumerate(years)))
        room.by("cyd", "import", "--yes", str(sheet), "--own", "--publish")
        return room.run("site", str(room.site), "--lang", "en")

    add(1971 + n / 5 for n in range(250))
    written = int(add([1980.01]).split()[1])
    check(0 < written < 30, f"{written} files were written")
    anew = room.site.with_name("anew")
    room.run("site", str(anew), "--lang", "en")
    check(contents(room.site) == contents(anew), "the folders differ")


def without_record(export, words):
    with open(export, "rb") as file:
        head, *records, _ = cbor2.loads(b"\x9f" + file.read() + b"\xff")
    kept = [record for record in records if words not in (record[1] or b"")]
    pathlib.Path(export).write_bytes(b"".join(map(cbor2.dumps, [head, *kept, ["end", len(kept)]])))
    return export


def a_claim_that_comes_after_its_verdict_reaches_the_feed(folder, _):
    room = ReadingRoom(folder)
    author, judge = (new_reader(room, name) for name in ("valley", "inland"))
    teams = [author.new_team("Valley"), judge.new_team("Inland")]
    author.run("claim", "add", "--text", "Early.")
    room.run("import", author.export())
    claim = author.run("claim", "add", "--text", "Overtaken.")
    judge.run("import", author.export())
    judge.run("verdict", "add", claim, "--rating", "true", "--rationale", "So.")
    room.run("import", without_record(judge.export(), b"Overtaken."))
    for team in teams:
        room.run("trust", "add", team)
    feed = room.site / f"api/v1/teams/{teams[1]}/feed.json"
    room.run("site", str(room.site), "--url", URL)
    check("Overtaken." not in feed.read_text(), "the claim came with its verdict")
    room.run("import", author.export())
    room.run("site", str(room.site), "--url", URL)
    check("Overtaken." in feed.read_text(), "the feed is stale")


def changes_to_an_archive(room, feed):
    """Names each step. All of them change the feed."""
    claims, verdicts = ([each["id"] for each in room.json("list", kind, "--limit", "999")["records"]]
                        for kind in ("claims", "verdicts"))
    yield "the import"
    Check(room, "new")
    yield "another member's check"
    room.add_verdict(claims[-2], "true", "Now.", "--supersedes", verdicts[-2],
                     "--correction", "Misread.", by="cyd")
    yield "a correction"
    for at in 1, -1:
        room.by("cyd", "retract", verdicts[at], "--reason", "Wrong.")
        yield "a retraction"
    room.run("hide", verdicts[2])
    yield "hiding"
    room.run("hide", verdicts[2], "--undo")
    yield "showing again"
    room.by("cyd", "takedown", claims[3], "--reason", "Order")
    yield "a takedown"
    room.run("erase", claims[4], "--all", "--reason", "Order")
    yield "an erasure"
    before = feed.stat()
    feed.write_bytes(feed.read_bytes().replace(b"Boat", b"Coat"))
    os.utime(feed, ns=(before.st_atime_ns, before.st_mtime_ns))
    Check(room, "later")
    yield "unnoticed damage to the file"
    memo, = pathlib.Path(room.path, "cache/memos").glob("feed-*")
    memo.write_bytes(memo.read_bytes()[:-9])
    Check(room, "last")
    yield "damage to its memo"


def a_feed_with_copied_sections_equals_a_new_one(folder, start):
    """The node makes its feed in one piece, and a section has 256 records."""
    room = ReadingRoom(folder, start)
    sheet = pathlib.Path(folder, "checks.csv")
    sheet.write_text("claim,rating,url\n" + "".join(
        f"Boat {n} leaks.,False,https://a.example/{n}\n" for n in range(140)))
    room.by("cyd", "import", "--yes", str(sheet), "--own", "--publish")
    path, last = f"api/v1/teams/{room.team}/feed.json", None
    for what in changes_to_an_archive(room, room.site / path):
        room.run("site", str(room.site), "--lang", "en", "--url", f"http://{room.address}/")
        feed = (room.site / path).read_bytes()
        check(feed != last, f"{what} has not changed the feed")
        check(feed == room.get(respelled(f"/{path}"))[1], f"the feed is wrong after {what}")
        last = feed


def a_site_follows(folder, _):
    room = ReadingRoom(folder)
    with subprocess.Popen(room.command("site", str(room.site),
                                       "--follow"), stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, text=True) as follower:
        try:
            check("files:" in follower.stdout.readline(), "no first run")
            claim = Check(room, "a").claim
            page = room.site / "claim" / claim / "index.html"
            until(page.exists, "the page comes")
            room.run("hide", claim)
            until(lambda: not page.parent.exists(), "the page goes")
        finally:
            follower.terminate()
        check("Cache-Control" in follower.communicate()[1], "no word of caches")
    check(follower.returncode == -signal.SIGTERM, follower.returncode)


main([a_desk_works, another_desk_works, long_lists_change_in_one_place,
      a_claim_that_comes_after_its_verdict_reaches_the_feed,
      a_feed_with_copied_sections_equals_a_new_one, a_site_follows])
