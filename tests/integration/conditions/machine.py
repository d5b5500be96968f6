# SPDX-License-Identifier: Apache-2.0
"""Conditions that the machine causes, on file systems that only this test sees."""

import glob
import os
import shutil
import subprocess
import sys

from integration.backup.ledgers import quoted_claim, with_team
from driver import Clock, Ledger, check, main, new_desk, same

if sys.argv[1:] != ["inside"]:
    if subprocess.run(["unshare", "-rm", "true"], check=False).returncode != 0:
        print("skipped: this system allows no mount namespaces")
        sys.exit(77)
    os.execvp("unshare", ["unshare", "-rm", sys.executable, __file__, "inside"])

HOUR_S = 3600


def mount(*words):
    subprocess.run(["mount", *words], check=True)


def unmount(path):
    subprocess.run(["umount", "-l", path], check=True)


def a_disk_is_nearly_full(folder, start):
    desk = Ledger(folder, "desk")
    desk.path.mkdir(parents=True)
    mount("-t", "tmpfs", "-o", "mode=700,size=200m", "none", desk)
    node = start(desk.init(), "--http", "127.0.0.1:0")
    check("MB free" in node.wait_for_condition("disk-low")["detail"], "no size")
    same(node.get("/health")[0], 200)
    lines = desk.run("status").splitlines()
    check(any(line.startswith("disk-low") for line in map(str.strip, lines)), lines)
    mount("-o", "remount,size=2g", desk)
    node.wait_for_condition("disk-low", False)
    node.end()
    unmount(desk)


def a_restart_keeps_the_time_of_what_is_still_wrong(folder, start):
    desk = Ledger(folder, "desk")
    desk.path.mkdir(parents=True)
    mount("-t", "tmpfs", "-o", "mode=700,size=200m", "none", desk)
    clock = Clock(desk.folder)
    desk.env = clock.env
    node = start(desk.init())
    node.wait_for_condition("disk-low")
    node.end()
    clock.set(HOUR_S)
    node = start(desk)
    same(node.wait_for_condition("disk-low")["is_lasting"], True)
    mount("-o", "remount,size=2g", desk)
    node.wait_for_condition("disk-low", False)
    node.end()
    mount("-o", "remount,size=200m", desk)
    node = start(desk)
    same(node.wait_for_condition("disk-low")["is_lasting"], False)
    node.end()
    unmount(desk)


def backups_fail_and_grow_old(folder, start):
    desk = new_desk(folder)
    clock = Clock(desk.folder)
    desk.env = clock.env
    settings = "[http]\nlisten = 127.0.0.1:0\nurl = https://desk.example/\n"
    config = desk.write("conf", settings)
    node = start(desk, "--config", config)
    same(node.wait_for_condition("backup-old")["is_lasting"], False)
    clock.set(30 * HOUR_S)
    node.end()
    node = start(desk, "--config", config)
    same(node.wait_for_condition("backup-old")["is_lasting"], False)
    clock.set(39 * HOUR_S)
    same(node.wait_for_condition("backup-old")["is_lasting"], True)
    desk.run("backup", "--all", f"{config}/backup", code=4)
    check(node.wait_for_condition("backup-failed")["is_lasting"], "it is no alarm")
    desk.run("backup", "--all", desk.folder / "backup")
    node.wait_for_condition("backup-failed", False)
    node.wait_for_condition("backup-old", False)
    desk.run("backup", "--failed", "The upload\nfailed.")
    same(node.wait_for_condition("backup-failed")["detail"], "The upload failed.")
    clock.set(80 * HOUR_S)
    check(node.wait_for_condition("backup-old")["is_lasting"], "it is no alarm")
    desk.write("conf", f"{settings}[alarms]\nignore = backup-old\n")
    node.reload()
    node.wait_for_condition("backup-old", False)
    node.end()


def the_sandbox_lacks_its_library(folder, start):
    desk = new_desk(folder)
    library = os.path.realpath(glob.glob("/usr/lib/*/libseccomp.so.2")[0])
    mount("--bind", desk.write("empty", b""), library)
    try:
        node = start(desk)
        node.wait_for_condition("sandbox")
        check("libseccomp2" in desk.attempt("site", desk.folder / "site").stderr, "no warning")
    finally:
        unmount(library)
    node.wait_for_condition("sandbox", False)
    node.end()


def saved_files_are_missing(folder, start):
    desk = with_team(Ledger(folder, "desk"))
    quoted_claim(desk, "The pier was rebuilt.")
    shutil.move(desk.path / "captures", desk.folder / "aside")
    (desk.path / "captures").mkdir()
    node = start(desk)
    same(node.wait_for_condition("files-missing")["detail"], "Files: 1")
    shutil.copytree(desk.folder / "aside", desk.path / "captures", dirs_exist_ok=True)
    node.wait_for_condition("files-missing", False)
    node.end()


def the_index_cannot_be_written(folder, start):
    desk = new_desk(folder)
    desk.add_claim("The pier was rebuilt.")
    index = desk.path / "search"
    index.mkdir(exist_ok=True)
    mount("-t", "tmpfs", "-o", "ro,mode=700", "none", index)
    node = start(desk)
    node.wait_for_condition("search-index")
    unmount(index)
    node.wait_for_condition("search-index", False)
    node.end()


def a_reader_holds_up_an_erasure(folder, start):
    desk = new_desk(folder)
    claims = [desk.add_claim(f"{number} {'word ' * 300}") for number in range(60)]
    node = start(desk)
    reader = desk.spawn("export", "--all", "-o", "/dev/stdout")
    check(os.read(reader.stdout.fileno(), 1), "the export gives nothing")
    desk.attempt("erase", claims[0], "--reason", "Court order")
    node.wait_for_condition("erasure-unfinished")
    reader.stdout.buffer.read()
    reader.wait()
    node.wait_for_condition("erasure-unfinished", False)
    node.end()


main([a_disk_is_nearly_full, a_restart_keeps_the_time_of_what_is_still_wrong,
      backups_fail_and_grow_old, the_sandbox_lacks_its_library,
      saved_files_are_missing, the_index_cannot_be_written, a_reader_holds_up_an_erasure])
