# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy on every file of a configured build.

    tidy.py BUILD JOBS [COMMIT]

The path analyzer takes nine tenths of the time. COMMIT is one that has passed
these checks. The analysis of a file is not repeated if its text, its machine code
and the settings are the same as there. All other checks run on every file."""

import concurrent.futures
import json
import pathlib
import shlex
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parent.parent
SETTINGS = (".clang-tidy", "tests/.clang-tidy")
VERSION = "version 14.0.6"  # With which the commit has passed.


def unique_commands(build: pathlib.Path) -> dict[str, str]:
    """Leaves one command for each file. From the second on, clang-tidy 14 takes
    every va_list for uninitialised."""
    path = build / "compile_commands.json"
    first = {entry["file"]: entry for entry in reversed(json.loads(path.read_text()))}
    path.write_text(json.dumps(list(reversed(first.values())), indent=1))
    return {file: entry["command"] for file, entry in first.items()}


def unpack(commit: str, folder: pathlib.Path) -> None:
    """A shallow clone lacks the commit, and then everything is analysed."""
    archive = subprocess.run(["git", "-C", ROOT, "archive", commit],
                             capture_output=True, check=False)
    if archive.returncode == 0:
        subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)


def has_same_text(name: str, passed: pathlib.Path) -> bool:
    old = passed / name
    return old.is_file() and old.read_bytes() == (ROOT / name).read_bytes()


def machine_code(command: str, name: str, tree: pathlib.Path) -> bytes:
    """Empty if the file does not compile."""
    words = shlex.split(command)
    words = ["-I." if word == f"-I{ROOT}" else word for word in words[:words.index("-o")]]
    return subprocess.run([*words, "-g0", "-w", "-c", name, "-o", "-"], cwd=tree,
                          capture_output=True, check=False).stdout


def is_analysed(file: str, command: str, passed: pathlib.Path) -> bool:
    name = str(pathlib.Path(file).resolve().relative_to(ROOT))
    if not all(has_same_text(each, passed) for each in (name, *SETTINGS)):
        return False
    code = machine_code(command, name, ROOT)
    return bool(code) and code == machine_code(command, name, passed)


def check(build: pathlib.Path, file: str, command: str, passed: pathlib.Path) -> bool:
    options = ["--checks=-clang-analyzer-*"] if is_analysed(file, command, passed) else []
    done = subprocess.run(["clang-tidy", "--quiet", "-p", build, *options, file],
                          capture_output=True, text=True, check=False)
    print(file, *options, flush=True)
    if done.returncode != 0:
        print(done.stdout, done.stderr, flush=True)
    return done.returncode == 0


def main() -> int:
    build, jobs = pathlib.Path(sys.argv[1]), int(sys.argv[2])
    with tempfile.TemporaryDirectory(dir=build) as folder:
        passed = pathlib.Path(folder).resolve()
        if len(sys.argv) > 3 and VERSION in subprocess.getoutput("clang-tidy --version"):
            unpack(sys.argv[3], passed)
        with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
            results = list(pool.map(lambda item: check(build, *item, passed),
                                    unique_commands(build).items()))
    return 0 if results and all(results) else 1


sys.exit(main())
