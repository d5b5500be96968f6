# SPDX-License-Identifier: Apache-2.0
"""Saved files in a bucket, while the store works and while it doesn't."""

import hashlib
import itertools
import json
import os
import pathlib
import shutil
import signal
import subprocess

from integration.backup.ledgers import (check_whole, pages_of, quoted_claim, save_page,
                                        with_team)
from integration.bucket.object_format import CHUNK, NAME_LEN, SEALED_CHUNK, Key
from integration.bucket.object_store import KEYS, Store
from driver import TIMEOUT_S, Clock, Ledger, check, files_with, main, new_ledger, same, until

PIER = "The pier was rebuilt."
KEYED = {**os.environ, **KEYS}
FOUND = b"The quote is in the saved page."


def page_of(text):
    return f"<p>{text}</p>".encode()


def name_of(text):
    return hashlib.sha256(page_of(text)).hexdigest()


class BucketFiles(Ledger):
    """A desk with a released page, and a place in the bucket for its files."""

    def __init__(self, folder):
        super().__init__(folder, "desk")
        STORE.mend()
        self.prefix = f"files/{self.folder.name}"
        with_team(self)
        self.page = save_page(self, PIER)
        self.pier = self.run("claim", "add", "--text", "A pier.", "--capture",
                             self.page, "--quote", PIER)
        self.run("room", "release", self.page)

    def move(self, *words, **more):
        return self.run("files", "move", STORE.url(self.prefix), *words, env=KEYED, **more)

    def objects(self):
        """The hashes of their files."""
        return {Key.of(self).hash_in(name).hex() for name in STORE.names(self.prefix)
                if len(name) == NAME_LEN}

    def object_of(self, text):
        return f"{self.prefix}/{Key.of(self).name(page_of(text))}"

    def forget_copies(self):
        for folder in ("bucket/cache", "cache"):
            shutil.rmtree(self.path / folder, ignore_errors=True)

    def serve(self, start):
        start(self, "--allow", "open", self.configure(
            "[http]", "listen = 127.0.0.1:0", "requests-per-second = 9999")).ready()


def files_move_there_and_back(folder, _start):
    desk = BucketFiles(folder)
    texts = [PIER, *(f"Page {number}. " * 30 for number in range(4))]
    for text in texts[1:]:
        save_page(desk, text)
    pages = pages_of(desk)
    STORE.busy_count = 2
    check(desk.move("--cache", "600").startswith("5 files moved"), desk.said)
    check(desk.objects() == set(map(name_of, texts)) and not pages_of(desk), "not moved")
    status = desk.json("files", "status")
    size = sum(len(page_of(text)) for text in texts)
    check((status["bucket"]["size"], status["teams"][0]["size"]) == (size, size), status)
    check(0 < status["bucket"]["cached_size"] <= 600, status)
    desk.forget_copies()
    check("quote found" in desk.run("chain", desk.pier), "the page is not fetched")
    (desk.path / "bucket/cache" / name_of(PIER)).write_text("damage")
    desk.run("export", "--all", "--captures", "-o", desk.folder / "all")
    check(all(page_of(text) in (desk.folder / "all").read_bytes() for text in texts),
          "the export lacks a page")
    check(desk.json("check", "--download")["bucket_files"] == 5, "not checked")
    check_whole(desk)
    desk.run("files", "move", "disk")
    check(pages_of(desk) == pages and not STORE.names(desk.prefix), "not moved back")
    check(not (desk.path / "bucket").exists(), "the key is kept")


def the_fixed_vector_holds(folder, _start):
    vector = json.loads((pathlib.Path(__file__).parents[2] / "vectors/bucket.json").read_text())
    desk = BucketFiles(folder)
    desk.move()
    path = desk.path / "bucket/settings"
    settings = json.loads(path.read_text())
    settings["encryption"]["key"] = vector["key"]
    path.write_text(json.dumps(settings))
    for words in (), ("disk",):
        desk.refuses("a key that this ledger lacks", "files", "move", *words)
    STORE.delete(f"{desk.prefix}/assay-ledger")
    desk.move()
    same(STORE.get(f"{desk.prefix}/{vector['name']}").hex(), vector["object"])
    same(STORE.get(f"{desk.prefix}/assay-ledger").decode().split()[1], vector["key_id"])


def objects_are_encrypted_in_chunks(folder, _start):
    desk = BucketFiles(folder)
    texts = [os.urandom(size).hex()[:size - len(page_of(""))]
             for size in (CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK)]
    for text in texts:
        save_page(desk, text)
    desk.move()
    key = Key.of(desk)
    for text in texts:
        check(STORE.get(desk.object_of(text)) == key.encrypt(page_of(text)), len(text))
        check(name_of(text) not in "".join(STORE.heads), "a request has the file's hash")
    desk.run("check")
    page, path = page_of(texts[-1]), desk.object_of(texts[-1])
    second = STORE.get(path, {"Range": f"bytes={SEALED_CHUNK}-{2 * SEALED_CHUNK - 1}"})
    check(key.decrypt_chunk(key.name(page), 1, second) == page[CHUNK:2 * CHUNK], "a range")
    good = STORE.get(path)
    for bad in (b"", good[:-16], good + b"x", STORE.get(desk.object_of(PIER)),
                second + good[:SEALED_CHUNK] + good[2 * SEALED_CHUNK:]):
        STORE.put(path, bad)
        check(key.name(page) in desk.run("check", "--download", code=1), len(bad))


def unfit_buckets_are_refused(folder, _start):
    desk = BucketFiles(folder)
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
    desk.refuses("AWS_SESSION_TOKEN", "files", "move", url,
                 env={**KEYED, "AWS_ACCESS_KEY_ID": "temporary", "AWS_SESSION_TOKEN": "a"})
    desk.refuses("has the form", "files", "move", "s3://files", code=2)
    check(pages_of(desk) and not (desk.path / "bucket").exists(), "it has moved")
    desk.move()
    new_ledger(folder, "other").refuses("another ledger", "files", "move", url, env=KEYED)
    desk.refuses("must stay private", "site", STORE.url("files/site"), code=3, env=KEYED)
    desk.refuses("in another bucket", "files", "move", url + "2", env=KEYED)
    STORE.put(f"{desk.prefix}2/assay-ledger", STORE.get(f"{desk.prefix}/assay-ledger"))
    desk.refuses("not copied", "files", "move", url + "2", env=KEYED)
    STORE.put(f"{desk.prefix}2/{Key.of(desk).name(page_of(PIER))}", STORE.get(desk.object_of(PIER)))
    desk.run("files", "move", url + "2", env=KEYED)


def a_move_that_is_killed_after_its_claim_goes_on(folder, _start):
    desk = BucketFiles(folder)
    STORE.hold(lambda request: request.command == "PUT")
    with desk.spawn("files", "move", STORE.url(desk.prefix), env=KEYED) as first:
        STORE.wait_for_request(1)
        first.kill()
    STORE.mend()
    same(STORE.names(desk.prefix), {"assay-ledger"})
    check(desk.move().startswith("1 file moved"), desk.said)
    check(not list(desk.path.glob("bucket/claim-*")), "the claim is still noted")
    (desk.path / "bucket/settings").write_text("{")
    for words in ("files", "move"), ("site", STORE.url("files/site")):
        desk.refuses("bucket/settings is damaged", *words, env=KEYED)


def no_file_is_lost_to_a_bad_store(folder, _start):
    desk = BucketFiles(folder)
    for STORE.fault, sentence in (("full", "507"), ("lying", "does not match")):
        desk.move(code=4)
        check(sentence in desk.said and pages_of(desk), desk.said)
    STORE.mend()
    STORE.hold()
    for count, how in enumerate((signal.SIGINT, signal.SIGKILL), 1):
        move = subprocess.Popen(desk.command("files", "move"))
        STORE.wait_for_request(count)
        move.send_signal(how)
        check(move.wait(TIMEOUT_S) == -how and pages_of(desk), "not stopped")
    check({request.command for request in STORE.held} == {"PUT"},
          "a deletion may come after the next upload")
    STORE.mend()
    desk.run("files", "move")
    STORE.delete(desk.object_of(PIER))
    check(name_of(PIER) in desk.run("check", code=1), "the loss is not noticed")
    desk.run("files", "move")
    check(desk.objects() == {name_of(PIER)}, "the cache has not mended it")

    desk.forget_copies()
    STORE.put(desk.object_of(PIER), page_of(PIER.upper()))
    check(name_of(PIER) in desk.run("check", "--download", code=1), "not noticed")
    desk.refuses("does not match", "export", "--all", "--captures", "-o", desk.folder / "all")
    desk.run("files", "move", "disk", code=1)
    save_page(desk, PIER)
    desk.move()
    desk.run("check", "--download")
    desk.forget_copies()
    STORE.delete(desk.object_of(PIER))
    desk.refuses("is missing", "site", desk.folder / "site")
    desk.refuses("has lost: 1", "files", "move", code=1)


def text_pages_outlast_the_store(folder, start):
    desk = BucketFiles(folder)
    desk.move()
    desk.run("search", "pier")
    desk.forget_copies()
    desk.serve(start)
    file = f"/api/v1/captures/{desk.page}/bytes"
    for STORE.fault in ("down", "busy", "lying"):
        status, page = desk.node.get(f"/claim/{desk.pier}/")
        check(status == 200 and PIER.encode() in page and FOUND not in page, status)
        check(desk.node.get(file)[0] == 503, STORE.fault)
    desk.node.wait("bucket-failed")
    desk.node.wait_for_condition("bucket")
    STORE.hold()
    STORE.fault = None
    until(lambda: desk.node.get(f"/claim/{desk.pier}/")[0] == 200 and STORE.held,
          "a page waits for a slow store")
    save_page(desk, "Saved meanwhile.")
    STORE.mend()
    until(lambda: desk.node.get(file) == (200, page_of(PIER)), "the file comes")
    check(FOUND in desk.node.get(f"/claim/{desk.pier}/")[1],
          "the poorer page was kept")
    until(lambda: name_of("Saved meanwhile.") in desk.objects() and not pages_of(desk),
          "the node moves a new file")

    desk.forget_copies()
    partner = new_ledger(folder, "partner").trust(desk.team)
    partner.run("sync", desk.node.address())
    check(files_with(partner.path / "captures", PIER), "a peer gets no file")
    desk.node.end()


def an_idle_node_notices_that_the_store_has_gone(folder, start):
    desk = BucketFiles(folder)
    desk.move()
    clock = Clock(desk.folder)
    node = start(desk, env=clock.env)
    node.ready()
    STORE.fault = "down"
    times = itertools.count(301, 301)

    def later():
        clock.set(next(times))
        return "bucket" in [each["name"] for each in desk.json("status")["conditions"]]

    until(later, "the store is missed")
    clock.set(0)
    STORE.fault = None
    node.wait_for_condition("bucket", False)
    node.end()


def erasing_deletes_there_too(folder, start):
    desk = BucketFiles(folder)
    other = save_page(desk, "A second page.")
    desk.move()
    desk.run("erase", desk.page, "--reason", "Order")
    check(desk.objects() == {name_of("A second page.")}, desk.objects())
    check(not files_with(desk.path / "bucket", PIER), "the cache has it")
    STORE.fault = "busy"
    desk.run("erase", other, "--reason", "Order")
    check("may still be in the bucket" in desk.said, desk.said)
    check(desk.json("files", "status")["bucket"]["erased_count"] == 1, "not shown")
    STORE.mend()
    desk.serve(start)
    until(lambda: not desk.objects(), "the node deletes it")
    desk.node.end()


def what_a_thief_erases_comes_back(folder, _start):
    desk = BucketFiles(folder)
    key = desk.run("key", "new", "--name", "stolen", "--no-passphrase")
    desk.run("--as", "ann", "team", "member", key, "--role", "editor", "--name", "Bo")
    desk.move("--cache", "0")
    desk.run("--as", "stolen", "retract", desk.page, "--erase", "--reason", "Ha")
    check("quote found" not in desk.run("chain", desk.pier), "it is not erased")
    desk.run("--as", "ann", "team", "revoke", key, "--nothing-good")
    check("quote found" in desk.run("chain", desk.pier), "the page is not back")
    desk.run("--as", "ann", "retract", desk.page, "--erase", "--reason", "Private")
    desk.refuses("seven days", "files", "move", "disk")
    check(desk.objects(), "it is not kept for a week")
    desk.run("erase", desk.page, "--reason", "Order")
    check(not desk.objects(), "an order does not delete it")


def a_restore_finds_the_files_in_a_long_list(folder, _start):
    desk = BucketFiles(folder)
    for number in range(1001):
        STORE.put(f"{desk.prefix}/-{number}", b"")
    secret = save_page(desk, "A secret.")
    desk.move()
    desk.run("backup", "--all", desk.folder / "backup")
    check(not files_with(desk.folder / "backup/captures", PIER), "it was copied")
    desk.run("erase", secret, "--reason", "Order")
    STORE.put(desk.object_of("A secret."), Key.of(desk).encrypt(page_of("A secret.")))
    new = Ledger(folder, "new")
    new.run("restore", desk.folder / "backup", "--erasures", desk.path)
    check(f"--ledger {new.path} files move --take-over" in new.said, new.said)
    check("quote found" in new.run("chain", desk.pier), new.said)
    new.refuses("--take-over", "files", "move")
    trial = Ledger(folder, "trial")
    trial.run("restore", desk.folder / "backup")
    trial.run("files", "move", "disk")
    check(len(pages_of(trial)) == len(desk.objects()) == 2, "a test restore has deleted")
    new.run("files", "move", "--take-over")
    check(desk.objects() == {name_of(PIER)}, "an erased file came back")
    check(len(STORE.names(desk.prefix)) == 1003, "others' objects are gone")
    check_whole(new)


def a_backup_from_before_the_move_opens_the_bucket(folder, start):
    desk = BucketFiles(folder)
    desk.serve(start)
    desk.node.end()
    desk.run("backup", "--all", desk.folder / "backup")
    save_page(desk, "A later page.")
    desk.move()
    seed = b"assay bucket key" + (desk.path / "node.key").read_bytes()
    same(Key.of(desk).key, hashlib.blake2b(seed, digest_size=32).digest())
    new = Ledger(folder, "new")
    new.run("restore", desk.folder / "backup")
    new.refuses("--take-over", "files", "move", STORE.url(desk.prefix), env=KEYED)
    check("only reads" in new.run("files", "status"), "not shown")
    start(new).wait_for_condition("bucket-read-only")
    new.run("files", "move", "--take-over")
    new.node.wait_for_condition("bucket-read-only", False)
    new.node.end()
    (new.path / "node.key").unlink()
    same(new.json("check", "--download")["bucket_files"], 2)


def a_backup_outlasts_the_bucket(folder, start):
    desk = BucketFiles(folder)
    backup = desk.folder / "backup"
    secret = save_page(desk, "A secret.")
    desk.move()
    desk.refuses("yes or no", "files", "move", "--backup", "daily", code=2)
    desk.refuses("still works", "files", "move", "disk", "--abandon", code=3)
    desk.run("backup", "--all", backup)
    check("--backup yes" in desk.said, desk.said)
    desk.run("files", "move", "--backup", "yes")
    desk.forget_copies()
    STORE.fault = "down"
    desk.run("backup", "--all", backup)
    check("incomplete: it lacks 2 files" in desk.said, desk.said)
    clock = Clock(desk.folder)
    desk.env = clock.env
    clock.set(-3600)  # The store takes only requests with the right time.
    start(desk, desk.configure("[backup]", f"folder = {backup}"))
    desk.node.wait("backup-incomplete")
    check("help backup" in desk.node.wait_for_condition("bucket-no-backup")["detail"], "no advice")
    STORE.mend()
    clock.set(0)
    desk.node.wait("backed-up")
    desk.node.wait_for_condition("bucket-no-backup", False)
    desk.node.end()
    check(files_with(backup / "captures", "A secret."), "not fetched")

    desk.run("erase", secret, "--reason", "Order")
    desk.forget_copies()
    STORE.methods.clear()
    desk.run("backup", "--all", backup)
    check(not STORE.methods and not files_with(backup, "A secret."), STORE.methods)
    for name in STORE.names(desk.prefix):
        STORE.delete(f"{desk.prefix}/{name}")
    desk.refuses("only the bucket had: 1", "files", "move", "disk", "--abandon", code=1)
    new = Ledger(folder, "new")
    new.run("restore", backup)
    check("--abandon" in new.said, new.said)
    check("quote found" in new.run("chain", desk.pier), "the page is lost")
    new.run("files", "move", "disk", "--abandon")
    check("no longer uses the bucket" in new.said, new.said)
    new.run("files", "move", STORE.url(desk.prefix + "2"), env=KEYED)
    check_whole(new)


def a_backup_opens_a_bucket_that_was_abandoned_in_an_outage(folder, _start):
    def abandon(ledger):
        shutil.rmtree(ledger.path / "bucket/cache")
        STORE.fault = "down"
        ledger.refuses("--take-over", "files", "move", "disk", "--abandon", code=1)
        STORE.mend()

    def find_files_again():
        new.run("files", "move", STORE.url(desk.prefix), "--take-over", env=KEYED)
        same(new.json("check", "--download")["bucket_files"], 1)
        same(STORE.names(desk.prefix), {"assay-ledger", Key.of(new).name(page_of(PIER))})

    desk, new = BucketFiles(folder), Ledger(folder, "new")
    secret = save_page(desk, "A secret.")
    desk.move()
    (desk.path / "node.key").unlink(missing_ok=True)
    abandon(desk)
    desk.run("erase", secret, "--reason", "Order")
    desk.run("backup", "--all", desk.folder / "backup")
    new.run("restore", desk.folder / "backup")
    find_files_again()
    abandon(new)
    STORE.delete(f"{desk.prefix}/assay-ledger")
    find_files_again()
    check_whole(new)


def a_backup_in_restic_is_rehearsed_without_the_bucket(folder, _start):
    desk = BucketFiles(folder)
    env = {**os.environ, "RESTIC_REPOSITORY": str(desk.folder / "repository"),
           "TMPDIR": str(desk.folder)}
    desk.move()
    desk.run("backup", "--all", desk.folder / "without")
    desk.move("--backup", "yes")
    desk.forget_copies()
    desk.run("backup", "--all", "--restic", desk.folder / "copy", env=env)
    STORE.methods.clear()
    printed = desk.run("restore", "--rehearse", env=env)
    check("saved files   1" in printed and "not included" not in printed, printed)
    printed = desk.run("restore", "--rehearse", desk.folder / "without", env=env)
    check("not included  1" in printed, printed)
    same(STORE.methods, [])


def each_team_has_its_quota(folder, start):
    large, small = (with_team(Ledger(folder, name), name) for name in ("large", "small"))
    for number in range(3):
        quoted_claim(large, f"Page {number}. " * 50)
    quoted_claim(small, "A small page. " * 28)
    room = new_ledger(folder, "room").trust(large.team, small.team)
    config = room.folder / "room.conf"
    config.write_text("[captures]\nquota-per-team = 1000\n")
    node = start(room, "--config", str(config))
    node.ready()
    for desk in (large, small):
        room.run("peer", "add", start(desk, "--allow", "open").address())
    node.wait("captures-team-quota-reached", team=large.team)

    def counts():
        status = room.json("files", "status")
        return status["team_quota"], {team["name"]: team["file_count"] for team in status["teams"]}

    until(lambda: counts() == (1000, {"large": 2, "small": 1}), "the small desk's page comes")
    node.end()


with Store() as STORE:
    main([
        files_move_there_and_back,
        the_fixed_vector_holds,
        objects_are_encrypted_in_chunks,
        unfit_buckets_are_refused,
        a_move_that_is_killed_after_its_claim_goes_on,
        no_file_is_lost_to_a_bad_store,
        text_pages_outlast_the_store,
        an_idle_node_notices_that_the_store_has_gone,
        erasing_deletes_there_too,
        what_a_thief_erases_comes_back,
        a_restore_finds_the_files_in_a_long_list,
        a_backup_from_before_the_move_opens_the_bucket,
        a_backup_outlasts_the_bucket,
        a_backup_opens_a_bucket_that_was_abandoned_in_an_outage,
        a_backup_in_restic_is_rehearsed_without_the_bucket,
        each_team_has_its_quota,
    ])
