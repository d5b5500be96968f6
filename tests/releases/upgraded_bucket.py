# SPDX-License-Identifier: Apache-2.0
"""Today's programs take over the files that a release moved to a bucket."""

import hashlib
import json
import os
import pathlib
import shutil
import subprocess

from integration.backup.ledgers import check_whole, pages_of, quoted_claim, save_page, with_team
from integration.bucket.object_format import Key
from integration.bucket.object_store import KEYS, Store
from driver import RELEASED, TIMEOUT_S, TODAY, Ledger, check, found_in, main, same, until

PIER, BELL, FERRY = "The pier was rebuilt.", "Tim rang the bell.", "It is free."
IS_PLAIN = RELEASED.is_before(0, 3)


def holds_plain(desk, *texts):
    names = {hashlib.sha256(f"<p>{text}</p>".encode()).hexdigest() for text in texts}
    return STORE.names(f"files/{desk.folder.name}") == {"assay-ledger", *names}


def holds_encrypted(desk, *texts):
    names = {Key.of(desk).name(f"<p>{text}</p>".encode()) for text in texts}
    return STORE.names(f"files/{desk.folder.name}") == {"assay-ledger", *names}


bucket_holds = holds_plain if IS_PLAIN else holds_encrypted


def moved_by_release(folder):
    """A desk and its claims. Later commands have only the key that it stored."""
    desk = with_team(Ledger(folder, "desk", RELEASED))
    claims = [quoted_claim(desk, text) for text in (PIER, BELL)]
    desk.run("files", "move", STORE.url(f"files/{desk.folder.name}"),
             env={**os.environ, **KEYS})
    check(bucket_holds(desk, PIER, BELL) and not pages_of(desk), "not moved")
    return desk, *claims


def check_fetches(desk, claim):
    for cache in "bucket/cache", "cache":
        shutil.rmtree(desk.path / cache, ignore_errors=True)
    check("quote found" in desk.run("chain", claim), "the page is not fetched")


def its_files_are_read_added_to_and_erased(folder, start):
    desk, pier, bell = moved_by_release(folder)
    desk.programs = TODAY
    check_fetches(desk, pier)
    start(desk).ready()
    ferry = quoted_claim(desk, FERRY)
    until(lambda: bucket_holds(desk, PIER, BELL, FERRY) and not pages_of(desk),
          "the node moves the new page")
    desk.run("erase", bell, "--all", "--reason", "Order")
    until(lambda: bucket_holds(desk, PIER, FERRY), "the erased page goes")
    desk.node.end()
    same(desk.json("check", "--download")["bucket_files"], 2)
    check_whole(desk)
    desk.programs = RELEASED
    check_fetches(desk, ferry)


def its_backup_finds_the_bucket(folder, _start):
    desk, pier, _ = moved_by_release(folder)
    desk.run("backup", "--all", desk.folder / "backup")
    restored = Ledger(folder, "restored")
    restored.run("restore", desk.folder / "backup")
    check_fetches(restored, pier)
    same(restored.json("files", "status")["bucket"]["url"],
         desk.json("files", "status")["bucket"]["url"])
    check_whole(restored)


def kill_conversion(desk, method, name_len):
    """At such a request, which the store then carries out."""
    STORE.hold(lambda request: request.command == method and
               len(request.path.rsplit("/", 1)[1]) == name_len)
    with subprocess.Popen(desk.command("files", "move", "--encrypt")) as command:
        try:
            STORE.wait_for_request(1)
        finally:
            command.kill()
    STORE.mend()


def a_conversion_is_killed_at_each_step(folder, start):
    desk, pier, bell = moved_by_release(folder)
    start(desk).ready()
    desk.node.end()
    desk.run("backup", "--all", desk.folder / "backup")
    desk.programs = TODAY
    check("not encrypted" in desk.run("files", "status"), "no warning")
    for step in ("PUT", len("assay-ledger")), ("GET", 64), ("PUT", 144), ("GET", 144):
        kill_conversion(desk, *step)
        same(desk.json("check", "--download")["bucket_files"], 2)
        check(not desk.json("files", "status")["bucket"]["is_encrypted"], step)
    desk.run("erase", bell, "--all", "--reason", "Order")
    kill_conversion(desk, "DELETE", 64)
    check(holds_encrypted(desk, PIER), "a form of the erased page is left")
    desk.run("files", "move")
    check(desk.json("files", "status")["bucket"]["is_encrypted"], "not finished")

    desk.programs = RELEASED
    for words in (), ("disk",), (STORE.url(f"files/{desk.folder.name}"),):
        desk.refuses("bucket/settings", "files", "move", *words, env={**os.environ, **KEYS})
    older = Ledger(folder, "older", RELEASED)
    older.run("restore", desk.folder / "backup")
    older.refuses("another ledger", "files", "move", "--take-over")
    desk.programs = TODAY
    check_fetches(desk, pier)
    restored = Ledger(folder, "restored")
    restored.run("restore", desk.folder / "backup")
    check_fetches(restored, pier)


def a_conversion_runs_beside_a_node_and_erasures(folder, start):
    desk, pier, bell = moved_by_release(folder)
    desk.programs = TODAY
    aside = save_page(desk, "Kept aside.")
    desk.run("files", "move")
    desk.run("retract", aside, "--erase", "--reason", "Private")
    start(desk).ready()
    STORE.hold(lambda request: request.command == "PUT" and "assay-ledger" not in request.path)
    command = subprocess.Popen(desk.command("files", "move", "--encrypt"))
    STORE.wait_for_request(3)
    desk.run("erase", bell, "--all", "--reason", "Order")
    quoted_claim(desk, FERRY)
    check_fetches(desk, pier)
    STORE.mend()
    same(command.wait(TIMEOUT_S), 0)
    check(holds_encrypted(desk, PIER, FERRY, "Kept aside."), "not converted")
    desk.run("erase", aside, "--reason", "Order")
    until(lambda: holds_encrypted(desk, PIER, FERRY), "the page that was aside goes")
    desk.node.end()
    check_whole(desk)


def another_ledger_takes_over_its_folder(folder, _start):
    desk, _, _ = moved_by_release(folder)
    prefix = f"files/{desk.folder.name}"
    STORE.delete(f"{prefix}/assay-ledger")
    heir = with_team(Ledger(folder, "heir"))
    STORE.fault = "lying"
    heir.refuses("don't match", "files", "move", STORE.url(prefix), code=1,
                 env={**os.environ, **KEYS})
    STORE.mend()
    check("2 files encrypted" in heir.run("files", "move"), heir.said)
    check(holds_encrypted(heir, PIER, BELL), "not converted")


def its_stored_objects_decrypt(folder, _start):
    """keep_bucket.py wrote them, to a store at another address."""
    shutil.unpack_archive(f"{RELEASED.commit}/bucket.tar.gz", folder)
    desk = Ledger(folder)
    settings = json.loads((desk.path / "bucket/settings").read_bytes())
    check(settings["url"].rstrip("/").endswith("/files/kept"), settings)
    desk.write("desk/bucket/settings", json.dumps({**settings, "url": STORE.url("files/kept")}))
    for path in pathlib.Path(folder, "objects").iterdir():
        check(b"<p>" != path.read_bytes()[:3], "an object is not encrypted")
        STORE.put(f"files/kept/{path.name}", path.read_bytes())
    same(pages_of(desk), [])
    first, second = desk.claims()
    check_fetches(desk, first)
    check_fetches(desk, second)
    same(desk.json("check", "--download")["bucket_files"], 2)
    desk.run("files", "move", "disk")
    same(found_in(desk.path / "captures", {PIER, BELL}), {PIER, BELL})
    check_whole(desk)


def its_objects_need_no_conversion(folder, _start):
    desk, _, _ = moved_by_release(folder)
    desk.programs = TODAY
    check(desk.json("files", "status")["bucket"]["is_encrypted"], "not encrypted")
    desk.run("files", "move", "--encrypt")
    check(holds_encrypted(desk, PIER, BELL), "the objects have changed")


FOR_PLAIN = [a_conversion_is_killed_at_each_step, a_conversion_runs_beside_a_node_and_erasures,
             another_ledger_takes_over_its_folder]
FOR_ENCRYPTED = [its_stored_objects_decrypt, its_objects_need_no_conversion]

with Store() as STORE:
    main([its_files_are_read_added_to_and_erased, its_backup_finds_the_bucket,
          *(FOR_PLAIN if IS_PLAIN else FOR_ENCRYPTED)])
