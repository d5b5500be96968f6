# SPDX-License-Identifier: Apache-2.0
"""Backups in a real restic repository: the node's job, days and rehearsals."""

import json
import os
import select
import shutil
import signal
import socket
import subprocess
import sys
import time

from integration.backup.ledgers import quoted_claim, with_team
from driver import TIMEOUT_S, Clock, Ledger, check, main, new_desk, new_ledger, same
from driver.ledger import read_files

if not shutil.which("restic"):
    print("skipped: restic is not installed")
    sys.exit(77)

HOUR_S = 3600


def with_repository(desk, env=os.environ):
    desk.repository = desk.folder / "repository"
    desk.password = desk.path / "settings/backup.password"
    desk.temporary = desk.folder / "temporary"
    desk.temporary.mkdir(exist_ok=True)
    desk.env = {**env, "RESTIC_REPOSITORY": str(desk.repository),
                "TMPDIR": str(desk.temporary)}
    return desk


def restic(desk, *words):
    return subprocess.run(["restic", "--no-cache", "-p", desk.password, *words], env=desk.env,
                          check=True, capture_output=True).stdout


def back_up(desk, code=0):
    desk.run("backup", "--all", "--restic", f"{desk}-copy", code=code)


def listen():
    server = socket.create_server(("127.0.0.1", 0))
    server.settimeout(TIMEOUT_S)
    return server, f"127.0.0.1:{server.getsockname()[1]}"


def the_node_backs_up_at_its_hour_and_after_a_missed_one(folder, start):
    desk = new_desk(folder)
    clock = Clock(desk.folder)
    desk.env = clock.env
    copy = desk.folder / "copy"
    config = desk.configure("[backup]", f"folder = {copy}",
                            f"hour = {(time.gmtime().tm_hour + 6) % 24}")
    node = start(desk, config)
    node.wait("backed-up")
    desk.add_claim("The ferry is free.")
    clock.set(6 * HOUR_S)
    node.wait("backed-up")
    node.end()
    desk.add_claim("The pier is new.")
    clock.set(40 * HOUR_S)
    node = start(desk, config)
    node.wait("backed-up")
    check("claims        2" in desk.run("restore", "--rehearse", copy), "it is old")
    node.end()


def only_restic_clears_its_failure(folder, start):
    desk = new_desk(folder)
    clock = Clock(desk.folder)
    with_repository(desk, clock.env).repository.touch()
    node = start(desk, desk.configure("[backup]", f"folder = {desk}-copy", "restic = yes"))
    check("not a directory" in node.wait_for_condition("backup-failed")["detail"], "no reason")
    desk.run("backup", "--all", desk.folder / "plain")
    node.wait_for_condition("backup-old", False)
    node.wait_for_condition("backup-failed")
    desk.repository.unlink()
    clock.set(HOUR_S)
    node.wait_for_condition("backup-failed", False)
    node.end()


def a_day_is_chosen_and_only_that_node_goes_on(folder, _start):
    desk = with_repository(new_desk(folder))
    old = desk.add_claim("The ferry is free.")
    desk.run("backup", "--all", desk.folder / "old")
    desk.add_claim("The pier is new.")
    back_up(desk)
    restic(desk, "backup", "--host=assay", "--time=2021-03-04 03:00:00", desk.folder / "old")
    password = desk.password.read_text()
    early, late = (with_repository(Ledger(folder, name)) for name in ("early", "late"))
    restore = ("restore", desk.repository)

    early.refuses("RESTIC_PASSWORD_FILE", *restore)
    early.refuses("wrong password", *restore, stdin="wrong\n")
    early.refuses("  2021-03-04T03:00:00", *restore, "--day=2021-03-05", stdin=password, code=1)
    early.refuses("needs a restic", "restore", desk.folder / "old", "--day=2021-03-04", code=2)
    early.run(*restore, "--day", "4 March 2021", stdin=password)
    same(early.claims(), [old])
    late.run(*restore, stdin=password)
    same(late.claims(), desk.claims())
    back_up(late)

    other = with_repository(new_desk(folder, "other"))
    back_up(other, code=4)
    check("another password" in other.said and "get it back" not in other.said, other.said)
    other.refuses("already has a ledger", *restore, stdin=password)
    other.env["RESTIC_PASSWORD_FILE"] = str(desk.password)
    back_up(other, code=4)
    check("another node" in other.said, other.said)
    # That of 2021 was from a former folder, and has expired.
    same(len(json.loads(restic(desk, "snapshots", "--json"))), 2)
    same(os.listdir(desk.temporary), [])


def a_repository_filled_by_hand_is_not_called_empty(folder, _start):
    desk = with_repository(new_desk(folder))
    claim = desk.add_claim("The ferry is free.")
    desk.run("backup", "--all", desk.folder / "copy")
    desk.password = desk.folder / "password"
    desk.password.write_text("secret\n")
    restic(desk, "init")
    restic(desk, "backup", "--host=office", desk.folder / "copy")
    new = with_repository(Ledger(folder, "new"))
    new.refuses("restic restore, and restore that", "restore", desk.repository, stdin="secret\n")
    fetched = desk.folder / "fetched"
    restic(desk, "restore", "latest", "--target", fetched)
    new.run("restore", f"{fetched}{desk.folder}/copy")
    same(new.claims(), [claim])


def newer_backups_outlast_a_restore_for_four_weeks(folder, _start):
    desk = new_desk(folder)
    clock = Clock(desk.folder)
    with_repository(desk, {**clock.env, "TZ": "UTC"})
    back_up(desk)
    check("a new one was created" in desk.said, desk.said)
    day = time.strftime("%F", time.gmtime(time.time() - 48 * HOUR_S))
    for hour in 3, 4, 5:
        restic(desk, "backup", "--host=assay", f"--time={day} 0{hour}:00:00", f"{desk}-copy")
    newer = f"{day}T04:00:00Z"
    password = desk.password.read_text()
    shutil.rmtree(desk.path)
    desk.run("restore", desk.repository, "--day", f"{day}T05:00:00+02:00",
             "--config", desk.folder / "etc", stdin=password)
    check(f"backup of {day}T03:00:00Z" in desk.said and f"  {newer}\n" in desk.said, desk.said)
    same(desk.password.read_text(), password)
    same((desk.folder / "etc/backup.password").read_text(), password)
    shutil.rmtree(desk.path / "cache", ignore_errors=True)
    back_up(desk)
    back_up(desk)
    check(newer.encode() in restic(desk, "snapshots", "--json"), "it was displaced")
    clock.set(29 * 24 * HOUR_S)
    back_up(desk)
    check(newer.encode() not in restic(desk, "snapshots", "--json"), "it stays for ever")

    Ledger(folder, "new").refuses("into another folder", "restore", f"{desk}-copy",
                                  "--erasures", desk.repository)
    shutil.rmtree(desk.repository)
    back_up(desk, code=4)
    check("Mount its disk" in desk.said and not desk.repository.exists(), desk.said)


def the_backups_of_a_former_folder_expire(folder, _start):
    desk = with_repository(new_desk(folder))
    former, other = desk.folder / "former", desk.folder / "other"
    desk.run("backup", "--all", "--restic", former)
    other.mkdir()
    for year in range(2018, 2022):
        for path in former, other:
            restic(desk, "backup", "--host=assay", f"--time={year}-03-04 03:00:00", path)
    back_up(desk)
    left = [os.path.basename(each["paths"][0]) for each in json.loads(restic(desk, "snapshots", "--json"))]
    # A machine named assay may keep other things there.
    same(sorted(left), ["desk-copy", "former"] + 4 * ["other"])


def a_rehearsal_changes_nothing_and_finds_damage(folder, start):
    desk = with_repository(with_team(Ledger(folder, "desk")))
    quoted_claim(desk, "The pier was rebuilt.")
    other = start(new_ledger(folder, "other"))
    peer, address = listen()
    config = desk.configure("[network]", f"peers = {other.ready()['node'][0]}@{address}")
    other.end()
    empty = new_ledger(folder, "empty")
    empty.run("backup", "--all", f"{empty}-copy")
    empty.run("restore", "--rehearse", f"{empty}-copy")
    check("no desk and no checks" in empty.said, empty.said)
    desk.run("backup", "--all", "--restic", f"{desk}-copy", config)

    def everything():
        return ({path: path.stat().st_mtime_ns for path in desk.repository.rglob("*")},
                dict(read_files(desk.repository)), dict(read_files(desk.path)))

    before = everything()
    printed = desk.run("restore", "--rehearse")
    check("claims        1\n" in printed and "saved files   1" in printed, printed)
    check(everything() == before, "the rehearsal has written")
    same(select.select([peer], [], [], 0)[0], [])

    # A real restore of the same backup does call that peer.
    real = Ledger(folder, "real")
    real.run("restore", f"{desk}-copy")
    node = start(real, "--config", real.path / "settings/desk.conf")
    peer.accept()[0].close()
    node.end()

    pack, data = max(read_files(desk.repository / "data"), key=lambda file: len(file[1]))
    pack.chmod(0o600)
    pack.write_bytes(data[:-9] + bytes([data[-9] ^ 1]) + data[-8:])
    desk.refuses("restic check failed", "restore", "--rehearse", code=1)
    same(os.listdir(desk.temporary), [])


def a_silent_repository_holds_up_neither_ctrl_c_nor_the_node(folder, start):
    desk = with_repository(new_desk(folder))
    proxy, address = listen()
    desk.env.update(RESTIC_REPOSITORY="rest:https://backups.example/", RESTIC_PASSWORD="secret",
                    ASSAY_PROXY=f"http://{address}")
    for name in ("https_proxy", "HTTPS_PROXY"):
        desk.env.pop(name, None)
    rehearsal = desk.spawn("restore", "--rehearse",
                           preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
    with proxy.accept()[0] as caller:
        check(caller.recv(999).startswith(b"CONNECT backups.example:443"), "no request")
        same(len(os.listdir(desk.temporary)), 1)
        rehearsal.send_signal(signal.SIGINT)
        same(rehearsal.wait(TIMEOUT_S), -signal.SIGINT)
    same(os.listdir(desk.temporary), [])

    node = start(desk, desk.configure("[backup]", f"folder = {desk}-copy", "restic = yes"))
    with proxy.accept()[0] as caller:
        node.end()
        caller.settimeout(TIMEOUT_S)
        caller.makefile().read()  # This ends only when restic has.
    check("backup-failed" not in str(node.seen), node.seen)


main([the_node_backs_up_at_its_hour_and_after_a_missed_one,
      only_restic_clears_its_failure,
      a_day_is_chosen_and_only_that_node_goes_on,
      a_repository_filled_by_hand_is_not_called_empty,
      newer_backups_outlast_a_restore_for_four_weeks,
      the_backups_of_a_former_folder_expire,
      a_rehearsal_changes_nothing_and_finds_damage,
      a_silent_repository_holds_up_neither_ctrl_c_nor_the_node])
