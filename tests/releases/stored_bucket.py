# SPDX-License-Identifier: Apache-2.0
"""Today's programs take over the files that a release moved to a bucket.

    stored_bucket.py FOLDER

keep_bucket.py wrote its bucket.tar.gz. The clock is not set back, because the store
refuses a request that is signed with another time.
"""

import hashlib
import json
import os
import pathlib
import shutil
import subprocess
import sys

from integration.backup.ledgers import check_whole, pages_of, quoted_claim, save_page, with_team
from integration.bucket.object_format import CHUNK, Key
from integration.bucket.object_store import KEYS, Store
from driver import TIMEOUT_S, Ledger, check, found_in, main, same, until

PIER, BELL, FERRY = "The pier was rebuilt.", "Tim rang the bell.", "It is free."
STORED = pathlib.Path(sys.argv[1])
IS_PLAIN = STORED.name == "9f9045c"


def page_with(text):
    return f"<p>{' ' * CHUNK if text == BELL else ''}{text}</p>".encode()


def holds_plain(desk, *texts):
    names = {sha256(page_with(text)) for text in texts}
    return STORE.names(f"files/{desk.folder.name}") == {"assay-ledger", *names}


def holds_encrypted(desk, *texts):
    names = {Key.of(desk).name(page_with(text)) for text in texts}
    return STORE.names(f"files/{desk.folder.name}") == {"assay-ledger", *names}


bucket_holds = holds_plain if IS_PLAIN else holds_encrypted


def sha256(data):
    return hashlib.sha256(data).hexdigest()


def change_address(path, folder):
    """The release's store had a port that another program may have by now."""
    settings = json.loads(path.read_bytes())
    check(settings["url"].rstrip("/").endswith("/files/kept"), settings)
    url = STORE.url(f"files/{pathlib.Path(folder).name}")
    path.write_text(json.dumps({**settings, "url": url}), encoding="utf-8")


def restore_backup(folder):
    """A restore asks the bucket, so the backup gets the address, and its manifest the new hashes."""
    backup = pathlib.Path(folder, "backup")
    (settings,) = backup.glob("*/bucket/settings")
    old_hash = sha256(settings.read_bytes())
    change_address(settings, folder)
    listed = (backup / "manifest").read_text(encoding="utf-8").rpartition("# end ")[0]
    listed = listed.replace(old_hash, sha256(settings.read_bytes()))
    (backup / "manifest").write_text(f"{listed}# end {sha256(listed.encode())}\n", encoding="utf-8")
    restored = Ledger(folder, "restored")
    restored.run("restore", backup)
    return restored


def moved_by_release(folder):
    """A desk and its claims."""
    shutil.unpack_archive(STORED / "bucket.tar.gz", folder, filter="tar")
    desk = Ledger(folder)
    change_address(desk.path / "bucket/settings", folder)
    for path in (desk.folder / "objects").iterdir():
        STORE.put(f"files/{desk.folder.name}/{path.name}", path.read_bytes())
    check(bucket_holds(desk, PIER, BELL) and not pages_of(desk), "not moved")
    claims = {each["body"]["text"]: each["id"] for each in desk.json("list", "claims")["records"]}
    return desk, claims[PIER], claims[BELL]


def check_fetches(desk, claim):
    for cache in "bucket/cache", "cache":
        shutil.rmtree(desk.path / cache, ignore_errors=True)
    check("quote found" in desk.run("chain", claim), "the page is not fetched")


def its_files_are_read_added_to_and_erased(folder, start):
    desk, pier, bell = moved_by_release(folder)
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
    check_fetches(desk, ferry)


def its_backup_finds_the_bucket(folder, _start):
    _, pier, _ = moved_by_release(folder)
    restored = restore_backup(folder)
    check_fetches(restored, pier)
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


def a_conversion_is_killed_at_each_step(folder, _start):
    desk, pier, bell = moved_by_release(folder)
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

    check_fetches(desk, pier)
    restored = restore_backup(folder)
    check_fetches(restored, pier)


def a_conversion_runs_beside_a_node_and_erasures(folder, start):
    desk, pier, bell = moved_by_release(folder)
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


def its_files_come_back_to_the_disk(folder, _start):
    desk, first, second = moved_by_release(folder)
    check_fetches(desk, first)
    check_fetches(desk, second)
    same(desk.json("check", "--download")["bucket_files"], 2)
    desk.run("files", "move", "disk")
    same(found_in(desk.path / "captures", {PIER, BELL}), {PIER, BELL})
    check_whole(desk)


def its_objects_need_no_conversion(folder, _start):
    desk, _, _ = moved_by_release(folder)
    check(desk.json("files", "status")["bucket"]["is_encrypted"], "not encrypted")
    desk.run("files", "move", "--encrypt")
    check(holds_encrypted(desk, PIER, BELL), "the objects have changed")


FOR_PLAIN = [a_conversion_is_killed_at_each_step, a_conversion_runs_beside_a_node_and_erasures,
             another_ledger_takes_over_its_folder]
# Not every release's backup was kept.
HAS_BACKUP = STORED.name not in ("81f50ab", "88bb042", "3eb75266")

with Store() as STORE:
    main([its_files_are_read_added_to_and_erased, its_files_come_back_to_the_disk,
          *[its_backup_finds_the_bucket] * HAS_BACKUP,
          *(FOR_PLAIN if IS_PLAIN else [its_objects_need_no_conversion])])
