# SPDX-License-Identifier: Apache-2.0
"""A node confines itself, and its configuration works as before."""

import contextlib
import http.client
import os
import select
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from driver import Clock, check, main, new_desk, preloading, same, until


def abilities(start, desk, file, *options, **variables):
    node = start(desk, *options, env=preloading(os.environ["ASSAY_PROBE"], PROBE_FILE=str(file), **variables))
    node.ready()
    node.process.send_signal(signal.SIGUSR2)
    node.wait("probed")
    node.end()
    return [line.split("-")[1] for line in node.seen if line.startswith("event=can-")]


def children_of(pid):
    return Path(f"/proc/{pid}/task/{pid}/children").read_text().split()


def it_touches_only_its_own_files(folder, start):
    desk = new_desk(folder)
    same(abilities(start, desk, desk.write("letter", "Dear Bob")), [])
    same(abilities(start, desk, desk.path / "db/lock.mdb"), ["read", "write"])
    same(abilities(start, desk, "/etc/hosts"), ["read"])


def each_thread_is_confined_and_the_launcher_ends_with_it(folder, start):
    node = start(new_desk(folder), "--http=127.0.0.1:0")
    node.ready()
    for task in Path(f"/proc/{node.process.pid}/task").iterdir():
        status = (task / "status").read_text()
        check("NoNewPrivs:\t1" in status and "Seccomp:\t2" in status, status)
    (launcher,) = (Path("/proc", child) for child in children_of(node.process.pid))
    same(len(list((launcher / "fd").iterdir())), 3)
    check("data.mdb" not in (launcher / "maps").read_text(), "the launcher has the ledger")
    node.end(signal.SIGKILL, -signal.SIGKILL)
    until(lambda: not (launcher / "exe").exists(), "the launcher ends")


def a_pasted_page_is_parsed_without_the_ledger(folder, start):
    node = start(new_desk(folder), "--http=127.0.0.1:0")
    node.ready()
    page, seen = b"<!doctype html>" + b"<b></b>" * 100000 + b"<p>It sank.", []

    def look():
        for child in (Path("/proc", pid) for pid in children_of(node.process.pid)):
            with contextlib.suppress(OSError):
                files = [os.readlink(fd) for fd in (child / "fd").iterdir()], (child / "maps").read_text()
                if (b"assay-thread" in (child / "cmdline").read_bytes() and files[1]
                        and "NoNewPrivs:\t1" in (child / "status").read_text()):
                    seen.append(str(files))

    def paste():
        with ThreadPoolExecutor() as pool:
            answer = pool.submit(node.get, "/api/v1/thread", "POST", page)
            while not answer.done():
                look()
        check(b"It sank." in answer.result()[1], answer.result())
        return seen

    check(folder not in until(paste, "the parser's process is seen")[-1], seen[-1])


def the_parser_ends_when_its_reader_leaves(folder, start):
    node = start(new_desk(folder), "--http=127.0.0.1:0")
    page = b"<!doctype html>" + b"<b></b>" * 100000

    def stop_a_parser():
        """A stopped one can't end by itself."""
        reader = http.client.HTTPConnection(node.ready()["http"][0])
        reader.request("POST", "/api/v1/thread", page)
        while not select.select([reader.sock], [], [], 0)[0]:
            for pid in children_of(node.process.pid):
                with contextlib.suppress(OSError):
                    if b"assay-thread" in Path("/proc", pid, "cmdline").read_bytes():
                        os.kill(int(pid), signal.SIGSTOP)
                        return reader, pid
        return reader.close()

    reader, parser = until(stop_a_parser, "a parser is stopped")
    reader.close()
    left = time.monotonic()
    until(lambda: parser not in children_of(node.process.pid), "the parser ends")
    check(time.monotonic() - left < 25, "only its limit of 30 seconds has ended it")


def a_reload_reads_files_that_were_replaced_or_are_new(folder, start):
    desk, more = new_desk(folder), Path(folder, "conf.d")
    Path(folder, "run").mkdir()
    config = desk.configure("[node]", f"control = {folder}/run/socket", "[http]", "listen = 127.0.0.1:0")
    node = start(desk, config, f"--config-dir={more}")
    same(node.ready()["control"], [f"{folder}/run/socket"])
    main_file = Path(config.split("=")[1])
    os.replace(desk.write("new", main_file.read_text() + "title = Harbor Room\n"), main_file)
    node.reload()
    check(b"Harbor Room" in node.get("/")[1], "the new file was not read")
    more.mkdir()
    (more / "title.conf").write_text("[http]\ntitle = Inland Room\n")
    node.reload()
    check(b"Inland Room" in node.get("/")[1], "the new folder was not read")
    node.end()
    same(list(Path(folder, "run").iterdir()), [])


def the_database_may_be_on_another_disk(folder, start):
    desk = new_desk(folder)
    (desk.path / "db").rename(Path(folder, "elsewhere"))
    (desk.path / "db").symlink_to(Path(folder, "elsewhere"))
    same(abilities(start, desk, Path(folder, "elsewhere/lock.mdb")), ["read", "write"])


def a_killed_launcher_is_a_condition(folder, start):
    node = start(new_desk(folder), "--http=127.0.0.1:0")
    node.ready()
    os.kill(int(children_of(node.process.pid)[0]), signal.SIGKILL)
    node.wait_for_condition("launcher")
    status, body = node.get("/api/v1/thread", "POST", b"<!doctype html><p>It sank.")
    check(status == 503 and b"restart" in body, body)
    node.end()


def without_landlock_it_runs_and_says_so(folder, start):
    desk = new_desk(folder)
    env = preloading(os.environ["ASSAY_NO_LANDLOCK"], "detect_leaks=0")
    node = start(desk, desk.configure("[backup]", f"folder = {folder}/backup"), env=env)
    check("Landlock" in node.wait("files-not-confined")["reason"], "no reason")
    node.wait("backed-up")
    node.end()


def where_the_file_system_defeats_landlock_it_runs_and_says_so(folder, start):
    desk, clock = new_desk(folder), Clock(folder)
    env = preloading(f"{os.environ['ASSAY_NO_RULES']} {clock.env['LD_PRELOAD']}", "detect_leaks=0",
                     NO_RULES_FOR=str(desk.path), ASSAY_TEST_CLOCK=str(clock.path))
    node = start(desk, "--http=127.0.0.1:0", env=env)
    check(str(desk.path) in node.wait_for_condition("files-not-confined")["detail"], "no path")
    check(b"It sank." in node.get("/api/v1/thread", "POST", b"<!doctype html><p>It sank.")[1], "no parser")
    check("Seccomp:\t2" in Path(f"/proc/{node.process.pid}/status").read_text(), "calls are not confined")
    clock.set(365 * 86400)
    first = node.wait_for_condition("files-not-confined")
    same(first["is_lasting"], False)
    node.end()
    node = start(desk, env=env)
    check(node.wait_for_condition("files-not-confined")["since"] != first["since"], "the time is old")
    node.end()


def only_its_command_turns_the_confinement_of_files_off(folder, start):
    desk = new_desk(folder)
    letter, unconfined = desk.write("letter", "Dear Bob"), ["read", "write", "link"]
    no_leaks = {"LSAN_OPTIONS": "detect_leaks=0"}  # That check needs ptrace.
    same(abilities(start, desk, letter, "--no-file-confinement", **no_leaks), unconfined)
    same(abilities(start, desk, letter, ASSAY_NO_FILE_CONFINEMENT="yes", **no_leaks), unconfined)
    same(abilities(start, desk, letter, ASSAY_NO_FILE_CONFINEMENT="0"), [])
    same(start(desk, desk.configure("[node]", "no-file-confinement = yes")).process.wait(), 3)


def what_a_node_can_write_leaves_it_confined(folder, start):
    desk = new_desk(folder)
    letter, languages = desk.write("letter", "Dear Bob"), desk.path / "languages"
    os.mkfifo(languages)
    same(abilities(start, desk, letter), [])
    languages.unlink()
    languages.mkdir(mode=0)
    same(abilities(start, desk, letter), [])
    # Landlock refuses these paths, whatever the rules say.
    for path in f"/proc/{os.getpid()}/environ", f"/proc/{os.getpid()}/root/etc/hosts":
        same(abilities(start, desk, letter, desk.configure("[receipts]", f"authority-ca = {path}")), [])


main([where_the_file_system_defeats_landlock_it_runs_and_says_so,
      only_its_command_turns_the_confinement_of_files_off, what_a_node_can_write_leaves_it_confined,
      it_touches_only_its_own_files, each_thread_is_confined_and_the_launcher_ends_with_it,
      a_pasted_page_is_parsed_without_the_ledger, the_parser_ends_when_its_reader_leaves,
      the_database_may_be_on_another_disk, a_killed_launcher_is_a_condition,
      a_reload_reads_files_that_were_replaced_or_are_new, without_landlock_it_runs_and_says_so])
