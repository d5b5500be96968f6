# SPDX-License-Identifier: Apache-2.0
"""Saved files in a bucket, while the store works and while it doesn't."""

import hashlib
import json
import os
import shutil
import signal
import subprocess

from object_store import KEYS, Store, ask

from ledgers import Ledger, check, holders, nodes, until

PIER = "The pier was rebuilt."
KEYED = {**os.environ, **KEYS}


def page_of(text):
    return f"<p>{text}</p>".encode()


def name_of(text):
    return hashlib.sha256(page_of(text)).hexdigest()


class Desk(Ledger):
    """With a claim whose page is released."""

    def __init__(self, folder):
        super().__init__(folder, "desk")
        STORE.mend()
        self.prefix = f"files/{self.folder.name}"
        self.found()
        self.page = self.capture(PIER)
        self.pier = self("claim", "add", "--text", "A pier.", "--capture",
                         self.page, "--quote", PIER)
        self("room", "release", self.page)

    def move(self, *words, **more):
        return self("files", "move", STORE.url(self.prefix), *words, env=KEYED, **more)

    def objects(self):
        return {name for name in STORE.names(self.prefix) if len(name) == 64}

    def forget_copies(self):
        for folder in ("bucket/cache", "cache"):
            shutil.rmtree(self.path / folder, ignore_errors=True)

    def serve(self, start):
        config = self.folder / "room.conf"
        config.write_text("[http]\nlisten = 127.0.0.1:0\nrequests-per-second = 9999\n")
        self.node = start(str(self.path), "--config", str(config), "--allow", "open")
        self.port = int(self.node.ready()["http"][0].split(":")[1])

    def get(self, path):
        status, _, body = ask(self.port, "GET", path)
        return status, body


def files_move_there_and_back(folder, _start):
    desk = Desk(folder)
    texts = [PIER, *(f"Page {number}. " * 30 for number in range(4))]
    for text in texts[1:]:
        desk.capture(text)
    pages = desk.pages()
    STORE.busy_count = 2
    check(desk.move("--cache", "600").startswith("5 files moved"), desk.said)
    check(desk.objects() == set(map(name_of, texts)) and not desk.pages(), "not moved")
    status = desk.json("files", "status")
    size = sum(len(page_of(text)) for text in texts)
    check((status["bucket"]["size"], status["teams"][0]["size"]) == (size, size), status)
    check(0 < status["bucket"]["cached_size"] <= 600, status)
    desk.forget_copies()
    check("quote found" in desk("chain", desk.pier), "the page is not fetched")
    (desk.path / "bucket/cache" / name_of(PIER)).write_text("damage")
    desk("export", "--all", "--captures", "-o", desk.folder / "all")
    check(all(page_of(text) in (desk.folder / "all").read_bytes() for text in texts),
          "the export lacks a page")
    check(desk.json("check", "--download")["bucket_files"] == 5, "not checked")
    desk.check_whole()
    desk("files", "move", "disk")
    check(desk.pages() == pages and not STORE.names(desk.prefix), "not moved back")
    check(not (desk.path / "bucket").exists(), "the key is kept")


def unfit_buckets_are_refused(folder, _start):
    desk = Desk(folder)
    STORE.keep_versions()
    for sentence, path in (("anybody can read", "public/a"),
                           ("keeps old versions", "versions/a"),
                           ("NoSuchBucket", "none")):
        desk.refuses(sentence, "files", "move", STORE.url(path), env=KEYED)
    check(not STORE.names("public/a"), "something is left")
    url = STORE.url(desk.prefix)
    desk.refuses("SignatureDoesNotMatch", "files", "move", url,
                 env={**KEYED, "AWS_SECRET_ACCESS_KEY": "wrong"})
    desk.refuses("AWS_ACCESS_KEY_ID", "files", "move", url, code=2,
                 env={**KEYED, "AWS_ACCESS_KEY_ID": ""})
    desk.refuses("has the form", "files", "move", "s3://files", code=2)
    check(desk.pages() and not (desk.path / "bucket").exists(), "it has moved")
    desk.move()
    Ledger(folder, "other").init().refuses("another ledger", "files", "move", url, env=KEYED)
    desk.refuses("must stay private", "site", STORE.url("files/site"), code=3, env=KEYED)
    desk.refuses("in another bucket", "files", "move", url + "2", env=KEYED)
    owner = json.loads((desk.path / "bucket/settings").read_text())["owner"]
    STORE.put(f"{desk.prefix}2/assay-ledger", owner.encode())
    desk.refuses("not copied", "files", "move", url + "2", env=KEYED)
    STORE.put(f"{desk.prefix}2/{name_of(PIER)}", page_of(PIER))
    desk("files", "move", url + "2", env=KEYED)


def no_file_is_lost_to_a_bad_store(folder, _start):
    desk = Desk(folder)
    for STORE.fault, sentence in (("full", "507"), ("lying", "does not match")):
        desk.move(code=4)
        check(sentence in desk.said and desk.pages(), desk.said)
    STORE.mend()
    STORE.hold()
    for count, how in enumerate((signal.SIGINT, signal.SIGKILL), 1):
        move = subprocess.Popen(desk.command("files", "move"))
        STORE.wait_for_request(count)
        move.send_signal(how)
        check(move.wait(nodes.PATIENCE_S) == -how and desk.pages(), "not stopped")
    check({request.command for request in STORE.held} == {"PUT"},
          "a deletion may come after the next upload")
    STORE.mend()
    desk("files", "move")
    STORE.delete(f"{desk.prefix}/{name_of(PIER)}")
    check(name_of(PIER) in desk("check", code=1), "the loss is not noticed")
    desk("files", "move")
    check(desk.objects() == {name_of(PIER)}, "the cache has not mended it")

    desk.forget_copies()
    STORE.put(f"{desk.prefix}/{name_of(PIER)}", page_of(PIER.upper()))
    check(name_of(PIER) in desk("check", "--download", code=1), "not noticed")
    desk.refuses("does not match", "export", "--all", "--captures", "-o", desk.folder / "all")
    desk("files", "move", "disk", code=1)
    desk.capture(PIER)
    desk.move()
    desk("check", "--download")
    desk.forget_copies()
    STORE.delete(f"{desk.prefix}/{name_of(PIER)}")
    desk.refuses("is missing", "site", desk.folder / "site")
    desk.refuses("has lost: 1", "files", "move", code=1)


def text_pages_outlast_the_store(folder, start):
    desk = Desk(folder)
    desk.move()
    desk("search", "pier")
    desk.forget_copies()
    desk.serve(start)
    file = f"/api/v1/captures/{desk.page}/bytes"
    for STORE.fault in ("down", "busy", "lying"):
        status, page = desk.get(f"/claim/{desk.pier}/")
        check(status == 200 and PIER.encode() in page and b"<mark>" not in page, status)
        check(desk.get(file)[0] == 503, STORE.fault)
    desk.node.wait("bucket-failed")
    STORE.hold()
    STORE.fault = None
    until(lambda: desk.get(f"/claim/{desk.pier}/")[0] == 200 and STORE.held,
          "a page waits for a slow store")
    desk.capture("Saved meanwhile.")
    STORE.mend()
    until(lambda: desk.get(file) == (200, page_of(PIER)), "the file comes")
    check(b"<mark>" in desk.get(f"/claim/{desk.pier}/")[1], "the poorer page was kept")
    until(lambda: name_of("Saved meanwhile.") in desk.objects() and not desk.pages(),
          "the node moves a new file")

    desk.forget_copies()
    partner = Ledger(folder, "partner").init(desk.team)
    partner("sync", desk.node.address())
    check(holders(partner.path / "captures", PIER), "a peer gets no file")
    desk.node.end()


def erasing_deletes_there_too(folder, start):
    desk = Desk(folder)
    other = desk.capture("A second page.")
    desk.move()
    desk("erase", desk.page, "--reason", "Order")
    check(desk.objects() == {name_of("A second page.")}, desk.objects())
    check(not holders(desk.path / "bucket", PIER), "the cache has it")
    STORE.fault = "busy"
    desk("erase", other, "--reason", "Order")
    check("may still be in the bucket" in desk.said, desk.said)
    check(desk.json("files", "status")["bucket"]["erased_count"] == 1, "not shown")
    STORE.mend()
    desk.serve(start)
    until(lambda: not desk.objects(), "the node deletes it")
    desk.node.end()


def what_a_thief_erases_comes_back(folder, _start):
    desk = Desk(folder)
    key = desk("key", "new", "--name", "stolen", "--no-passphrase")
    desk("--as", "ann", "team", "member", key, "--role", "editor", "--name", "Bo")
    desk.move("--cache", "0")
    desk("--as", "stolen", "retract", desk.page, "--erase", "--reason", "Ha")
    check("quote found" not in desk("chain", desk.pier), "it is not erased")
    desk("--as", "ann", "team", "revoke", key, "--nothing-good")
    check("quote found" in desk("chain", desk.pier), "the page is not back")
    desk("--as", "ann", "retract", desk.page, "--erase", "--reason", "Private")
    desk.refuses("seven days", "files", "move", "disk")
    check(desk.objects(), "it is not kept for a week")
    desk("erase", desk.page, "--reason", "Order")
    check(not desk.objects(), "an order does not delete it")


def a_restore_finds_the_files_in_a_long_list(folder, _start):
    desk = Desk(folder)
    for number in range(1001):
        STORE.put(f"{desk.prefix}/-{number}", b"")
    secret = desk.capture("A secret.")
    desk.move()
    desk("backup", "--all", desk.folder / "backup")
    check(not holders(desk.folder / "backup/captures", PIER), "it was copied")
    desk("erase", secret, "--reason", "Order")
    STORE.put(f"{desk.prefix}/{name_of('A secret.')}", page_of("A secret."))
    new = Ledger(folder, "new")
    new("restore", desk.folder / "backup", "--erasures", desk.path)
    check("quote found" in new("chain", desk.pier), new.said)
    new.refuses("--take-over", "files", "move")
    trial = Ledger(folder, "trial")
    trial("restore", desk.folder / "backup")
    trial("files", "move", "disk")
    check(len(trial.pages()) == len(desk.objects()) == 2, "a test restore has deleted")
    new("files", "move", "--take-over")
    check(desk.objects() == {name_of(PIER)}, "an erased file came back")
    check(len(STORE.names(desk.prefix)) == 1003, "others' objects are gone")
    new.check_whole()


def each_team_has_its_quota(folder, start):
    large, small = (Ledger(folder, name).found(name) for name in ("large", "small"))
    for number in range(3):
        large.claim(f"Page {number}. " * 50)
    small.claim("A small page. " * 28)
    room = Ledger(folder, "room").init(large.team, small.team)
    config = room.folder / "room.conf"
    config.write_text("[captures]\nquota-per-team = 1000\n")
    node = start(str(room.path), "--config", str(config))
    node.ready()
    for desk in (large, small):
        room("peer", "add", start(str(desk.path), "--allow", "open").address())
    node.wait("captures-team-quota-reached", team=large.team)

    def counts():
        status = room.json("files", "status")
        return status["team_quota"], {team["name"]: team["file_count"] for team in status["teams"]}

    until(lambda: counts() == (1000, {"large": 2, "small": 1}), "the small desk's page comes")
    node.end()


with Store() as STORE:
    nodes.main([
        files_move_there_and_back,
        unfit_buckets_are_refused,
        no_file_is_lost_to_a_bad_store,
        text_pages_outlast_the_store,
        erasing_deletes_there_too,
        what_a_thief_erases_comes_back,
        a_restore_finds_the_files_in_a_long_list,
        each_team_has_its_quota,
    ])
