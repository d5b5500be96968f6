# SPDX-License-Identifier: Apache-2.0
"""The reading room in a bucket."""

import os
import signal
import subprocess

from integration.backup.ledgers import with_team
from integration.bucket.object_store import KEYS, Store, ask
from driver import Ledger, check, main, until

KEYED = {**os.environ, **KEYS}


class BucketSite(Ledger):
    """A desk with a claim, and a place in the bucket for its static site."""

    def __init__(self, folder, *options):
        super().__init__(folder, "desk")
        self.options = "--lang", "en", *options
        STORE.mend()
        self.prefix = f"public/{self.folder.name}"
        with_team(self)
        self.pier = self.run("claim", "add", "--text", "A pier.")

    def words(self, below=""):
        return "site", STORE.url(self.prefix + below), *self.options

    def site(self, *more, below=""):
        return self.run(*self.words(below), *more, env=KEYED)

    def get(self, name):
        """As a reader, without a key."""
        return ask(STORE.port, "GET", f"/{self.prefix}/{name}")

    def shows(self, claim):
        return self.get(f"claim/{claim}/index.html")[0] == 200

    def follow(self):
        return subprocess.Popen(
            self.command(*self.words(), "--follow"), env=KEYED, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def wait_for(follower, words):
    check(any(words in line for line in follower.stdout), f"never: {words}")


def the_bucket_has_what_a_folder_has(folder, _start):
    desk = BucketSite(folder, "--url", "https://a.example/")
    secret = desk.run("claim", "add", "--text", "A secret.")
    desk.site()
    check("404.html" in desk.said, desk.said)
    desk.site(below="/inner")
    own = {"robots.txt": b"Disallow: /", "claim/own.html": b"Mine."}
    for name, content in own.items():
        STORE.put(f"{desk.prefix}/{name}", content)
    desk.run("hide", secret)
    desk.site()
    STORE.put(f"{desk.prefix}/index.html", b"Damage.")
    check(desk.site("--full").startswith("files: 1 written"), "not mended, or too much")

    copy = desk.folder / "copy"
    desk.run("site", copy, *desk.options)
    files = {str(file.relative_to(copy)): file.read_bytes()
             for file in copy.rglob("[!.]*") if file.is_file()}
    check("404.html" in files and not desk.shows(secret), "the takedown is missed")
    for name, content in (files | own).items():
        check(desk.get(name)[2] == content, f"{name} differs")
    check(desk.get(f"inner/claim/{secret}/index.html")[0] == 200, "a neighbour's is gone")
    for name, media_type in ("index.html", "text/html"), ("feed.atom", "application/atom"):
        headers = desk.get(name)[1]
        check(headers["Content-Type"].startswith(media_type), headers)
        check("max-age=0, s-maxage=20" in headers["Cache-Control"], headers)


def unfit_places_are_refused(folder, _start):
    desk = BucketSite(folder)
    STORE.keep_versions()
    STORE.put(f"{desk.prefix}/index.html", b"Mine.")
    desk.refuses("Give a new or empty folder", *desk.words(), env=KEYED, code=3)
    desk.refuses("keeps old versions", "site", STORE.url("versions/a"), env=KEYED)
    desk.refuses("has the form", "site", "s3://public", env=KEYED, code=2)
    desk.refuses("AWS_ACCESS_KEY_ID", *desk.words(), code=2,
                 env={**KEYED, "AWS_ACCESS_KEY_ID": ""})
    desk.run("files", "move", STORE.url(f"files/{desk.folder.name}"), env=KEYED)
    desk.refuses("must stay private", "site", STORE.url("files/site"), env=KEYED, code=3)
    STORE.fault = "full"
    desk.refuses("507", *desk.words("/new"), env=KEYED)


def it_follows_through_an_outage(folder, _start):
    desk = BucketSite(folder)
    with desk.follow() as follower:
        try:
            wait_for(follower, "files:")
            STORE.fault = "down"
            desk.run("hide", desk.pier)
            wait_for(follower, "is not up to date")
            STORE.mend()
            until(lambda: not desk.shows(desk.pier), "the page goes")
        finally:
            follower.terminate()
    check(follower.returncode == -signal.SIGTERM, follower.returncode)


def a_takedown_overtakes_a_long_pass(folder, _start):
    desk = BucketSite(folder)
    sheet = desk.folder / "checks.csv"
    sheet.write_text("claim,rating,url\n" + "".join(
        f"Boat {number} leaks.,False,https://a.example/{number}\n" for number in range(120)))
    desk.run("import", "--yes", sheet, "--own")
    desk.site()
    desk.run("team", "profile", "--name", "A name on every page")
    STORE.fault = "full"
    desk.refuses("507", *desk.words(), env=KEYED)
    STORE.mend()
    STORE.hold(lambda request: "/claim/" in request.path)
    STORE.methods.clear()
    with subprocess.Popen(desk.command(*desk.words()), env=KEYED) as run:
        try:
            STORE.wait_for_request(1)
            desk.refuses("another assay site", *desk.words(), env=KEYED)
            desk.run("hide", desk.pier)
        finally:
            STORE.mend()
    check(run.returncode == 0 and not desk.shows(desk.pier), "it has waited")
    check(STORE.methods[STORE.methods.index("DELETE"):].count("PUT") > 80, "it came last")
    desk.site()
    check(desk.site("--full").startswith("files: 0 written"), "pages are stale")


def a_slow_upload_holds_up_no_erasure(folder, _start):
    desk = BucketSite(folder)

    def is_wiped():
        """Other pages are being made at first, and these do hold it up."""
        done = desk.attempt("check", code=0)
        return "still on the disk" not in done.stdout + done.stderr

    STORE.hold(lambda request: "/claim/" in request.path)
    with subprocess.Popen(desk.command(*desk.words()), env=KEYED) as run:
        try:
            STORE.wait_for_request(1)
            desk.run("erase", desk.pier, "--reason", "Asked.")
            until(is_wiped, "the text leaves the disk")
        finally:
            STORE.mend()
    check(run.returncode == 0, run.returncode)


with Store() as STORE:
    main([the_bucket_has_what_a_folder_has, unfit_places_are_refused,
          it_follows_through_an_outage, a_takedown_overtakes_a_long_pass,
          a_slow_upload_holds_up_no_erasure])
