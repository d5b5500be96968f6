# SPDX-License-Identifier: Apache-2.0
"""However the demonstration ends, no process and no folder of it is left;
with --keep the nodes stay, and can be stopped as it says.

Nothing here sleeps: a signal is sent once the demonstration says where it is.
"""

import contextlib
import fcntl
import os
import re
import shutil
import signal
import stat
import subprocess
import sys
import tempfile
import termios
import urllib.request

from driver import until

ASSAY = os.environ["ASSAY_BIN"]
ASSAYD = os.environ["ASSAYD_BIN"]
SOURCE = os.environ["ASSAY_SOURCE_DIR"]
BUILD = os.environ["ASSAY_BINARY_DIR"]
DEMO = os.path.join(SOURCE, "samples", "demo.sh")
PATIENCE_S = 120


def check(condition, why):
    if not condition:
        raise AssertionError(why)


class Demo:
    """A demonstration in a folder for temporary files, and a session of its
    own, so that a signal can go to all of it as from a terminal."""

    def __init__(self, folder, *arguments, program=DEMO, is_watched=False):
        self.tmp = os.path.join(folder, "tmp")
        os.mkdir(self.tmp)
        environment = dict(os.environ, TMPDIR=self.tmp,
                           PATH=f"{folder}/tools:{os.environ['PATH']}")
        # A terminal at which nobody answers, as when somebody only looks on.
        self.terminal, stdin = os.openpty()
        self.process = subprocess.Popen(
            [program, *arguments], stdin=stdin,
            stdout=stdin if is_watched else subprocess.PIPE,
            stderr=subprocess.PIPE, text=True,
            env=environment, cwd=BUILD, start_new_session=True,
            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
        os.close(stdin)
        self.out = self.process.stdout or open(self.terminal, encoding="utf-8")

    def read_until(self, start):
        """The lines up to one that begins so."""
        lines = []
        for line in self.out:
            lines.append(line)
            if line.startswith(start):
                return lines
        raise AssertionError(f"no {start!r} in:\n" + "".join(lines))

    def end(self, code):
        """Its lines from here, and what it says on standard error."""
        out, err = self.process.communicate(timeout=PATIENCE_S)
        check(self.process.returncode == code,
              f"exit {self.process.returncode}, not {code}: {err}")
        return out, err

    def left(self):
        """Processes that were told the folder, by number."""
        found = {}
        for pid in filter(str.isdigit, os.listdir("/proc")):
            try:
                with open(f"/proc/{pid}/cmdline", "rb") as file:
                    words = file.read().decode(errors="replace").split("\0")
            except OSError:
                continue  # It has ended meanwhile.
            if any(self.tmp in word for word in words):
                found[int(pid)] = words
        return found

    def nodes(self):
        """A node's launcher has the same words, but another name."""
        def name_of(pid):
            with contextlib.suppress(OSError), open(f"/proc/{pid}/comm", encoding="utf-8") as file:
                return file.read()

        return [pid for pid in self.left() if name_of(pid) == "assayd\n"]

    def check_gone(self):
        left = self.left()
        check(not left, f"processes are left: {left}")
        check(not os.listdir(self.tmp), f"left: {os.listdir(self.tmp)}")

    def kill(self):
        """For what is left when a test has failed."""
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        for pid in self.left():
            try:
                os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
        self.out.close()
        self.process.stderr.close()


def a_signal_ends_all_of_it(folder, start):
    """To the whole group, as Ctrl-C does, or to the script alone."""
    cases = [
        ("1.", signal.SIGINT, True),
        ("coast$ assayd", signal.SIGINT, True),
        ("4.", signal.SIGHUP, True),
        ("9.", signal.SIGTERM, False),
    ]
    for number, (where, how, is_group) in enumerate(cases):
        case = os.path.join(folder, str(number))
        os.mkdir(case)
        demo = start(case, "--long", ASSAY, ASSAYD)
        demo.read_until(where)
        if is_group:
            os.killpg(demo.process.pid, how)
        else:
            demo.process.send_signal(how)
        demo.end(128 + how)
        demo.check_gone()


def nobody_reads_any_more(folder, start):
    demo = start(folder, ASSAY, ASSAYD)
    demo.read_until("3.")
    demo.process.stdout.close()
    demo.process.wait(timeout=PATIENCE_S)
    check(demo.process.returncode != 0, "it did not notice")
    demo.check_gone()


def a_node_that_ends_by_itself_is_told(folder, start):
    demo = start(folder, "--long", ASSAY, ASSAYD)
    demo.read_until("4.")
    nodes = demo.nodes()
    check(len(nodes) == 3, f"{len(nodes)} nodes run")
    os.kill(nodes[0], signal.SIGKILL)
    _, err = demo.end(1)
    check("a node has ended by itself" in err and "event=ready" in err, err)
    demo.check_gone()


def a_node_that_does_not_start_is_told(folder, start):
    program = os.path.join(folder, "assayd")
    with open(program, "w", encoding="utf-8") as file:
        file.write("#!/bin/sh\necho no such luck >&2\nexit 4\n")
    os.chmod(program, stat.S_IRWXU)
    demo = start(folder, ASSAY, program)
    _, err = demo.end(1)
    check("no such luck" in err, err)
    demo.check_gone()


def get(address):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(address, timeout=PATIENCE_S) as answer:
        return answer.read().decode()


def check_desk_app(address):
    """It is served, and offers to create a desk."""
    check("<script" in get(address) and "#token=" in address, address)
    hello = get(urllib.request.Request(
        address.split("#")[0] + "api/hello", b"{}",
        {"Assay-Session": "none", "Content-Type": "application/json"}))
    check(re.search(r'"may_found": *true', hello), hello)


def check_addresses(lines):
    room, thread, desk_app = (line.split()[-1] for line in lines[-3:])
    check("Our enemy is within" in get(thread), "the thread is not shown")
    check("Mountain Pass" in get(room), "the room is empty")
    check("| Harbor Desk (sample)</title>" in get(room), "the room is no desk's site")
    check_desk_app(desk_app)


def the_short_story_is_short(folder, start):
    demo = start(folder, ASSAY, ASSAYD)
    out, _ = demo.end(0)
    lines = out.splitlines()
    check(len(lines) <= 100 and max(map(len, lines)) <= 80, out)
    story = ["valley +node1", "Not published", "Published 2 records", "ASML magnet usage",
             "ASML uses", "TRUE", "for .*kringen.nl", "quote is in its saved copy",
             "95% of US", "MISLEADING · Coast", "against .*allarddewinter.net",
             "Mountain Pass", "MOSTLY FALSE", "MIXED", "✓ in the saved copy", "/desk/"]
    check(re.search(".*".join(story), out, re.DOTALL), out)
    demo.check_gone()


def the_hints_work_as_typed(folder, start):
    demo = start(folder, "--keep", ASSAY, ASSAYD)
    out, _ = demo.end(0)
    nodes = demo.left()
    check(len(demo.nodes()) == 3, f"these run: {nodes}")
    check_addresses(out.splitlines())
    _, desk, _, *hints = out.split("Try it")[1].split("\n\n")[0].splitlines()
    printed = subprocess.check_output(["sh", "-ec", "\n".join(hints)], text=True,
                                      cwd=BUILD, timeout=PATIENCE_S)
    check("95% of US" in printed and printed.count("node1") == 2, printed)
    for pid in nodes:
        wait_for_end(pid)
    demo.check_gone()

    with subprocess.Popen(["sh", "-c", "exec" + desk], cwd=BUILD, text=True,
                          env={"HOME": folder, "PATH": os.defpath},
                          stdout=subprocess.PIPE) as process:
        try:
            check_desk_app(process.stdout.readline().strip())
        finally:
            process.terminate()


def on_a_terminal_the_room_stays_open(folder, start):
    demo = start(folder, ASSAY, ASSAYD, is_watched=True)
    check_addresses(demo.read_until("  desk app"))
    os.write(demo.terminal, b"\x03")
    demo.end(128 + signal.SIGINT)
    demo.check_gone()


def wait_for_end(pid):
    """It has said its last word, and may take a moment to go."""
    until(lambda: not os.path.exists(f"/proc/{pid}/cwd"), f"process {pid} ends")


def wrong_options_are_refused(folder, start):
    del folder, start
    run = os.path.join(SOURCE, "run")
    for words in (["--kept"], ["--keep", "more"], ["more"], [""]):
        done = subprocess.run([run, *words], capture_output=True, text=True,
                              timeout=PATIENCE_S, check=False)
        check(done.returncode == 2 and "usage: ./run" in done.stderr,
              f"{words}: {done}")


def source_with(folder, cmake, install=""):
    """A folder as a clone has it, with scripts in place of the build's steps."""
    shutil.copy(os.path.join(SOURCE, "run"), folder)
    os.mkdir(os.path.join(folder, "tools"))
    shutil.copy(os.path.join(SOURCE, "tools/progress.sh"), f"{folder}/tools")
    for name, text in (("cmake", cmake), ("check_tools.sh", ""), ("install_deps.sh", install)):
        path = os.path.join(folder, "tools", name)
        with open(path, "w", encoding="utf-8") as file:
            file.write("#!/bin/sh\n" + text)
        os.chmod(path, stat.S_IRWXU)
    return os.path.join(folder, "run")


def a_signal_ends_the_build(folder, start):
    path = os.path.join(folder, "told")
    os.mkfifo(path)
    program = source_with(folder, f'echo $$ >"{path}"\nexec tail -f "{path}"\n')
    demo = start(folder, program=program)
    with open(path, encoding="utf-8") as told:
        pid = int(told.readline())
    demo.read_until("Building Assay")
    demo.process.terminate()
    demo.end(128 + signal.SIGTERM)
    wait_for_end(pid)


def a_build_that_fails_is_shown(folder, start):
    demo = start(folder, program=source_with(folder, "echo broken; exit 1\n"))
    _, err = demo.end(4)
    check("broken\n" in err and "build/run.log" in err, err)


def the_installation_can_ask_on_the_terminal(folder, start):
    demo = start(folder, program=source_with(folder, "exit 1",
                                             "head -n 1 /dev/tty"))
    os.write(demo.terminal, b"an answer\n")
    out, _ = demo.end(4)
    check("an answer" in out, out)


def main(tests):
    status = 0
    for test in tests:
        folder = tempfile.mkdtemp(prefix="assay-demo-ends.")
        demos = []

        def start(*args, demos=demos, **kwargs):
            demos.append(Demo(*args, **kwargs))
            return demos[-1]

        try:
            test(folder, start)
            print(f"ok {test.__name__}", flush=True)
        except (AssertionError, subprocess.SubprocessError) as why:
            print(f"FAILED {test.__name__}: {why}", file=sys.stderr)
            status = 1
        finally:
            for demo in demos:
                demo.kill()
            shutil.rmtree(folder)
    sys.exit(status)


if __name__ == "__main__":
    main([
        a_signal_ends_all_of_it,
        nobody_reads_any_more,
        a_node_that_ends_by_itself_is_told,
        a_node_that_does_not_start_is_told,
        the_short_story_is_short,
        the_hints_work_as_typed,
        on_a_terminal_the_room_stays_open,
        wrong_options_are_refused,
        a_signal_ends_the_build,
        a_build_that_fails_is_shown,
        the_installation_can_ask_on_the_terminal,
    ])
