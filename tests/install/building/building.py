# SPDX-License-Identifier: Apache-2.0
"""What a newcomer sees of the build: progress, warnings and missing libraries."""
import os
import pathlib
import subprocess

from driver import SOURCE, main, same
from driver.programs import execute

PROGRESS = SOURCE / "tools/progress.sh"


def configure(folder, preset, *options, code=0, **variables):
    env = {name: value for name, value in os.environ.items()
           if name != "ASSAY_WERROR"}
    return execute(["cmake", "--preset", preset, "-B", f"{folder}/build", *options],
                   code, cwd=SOURCE, env={**env, **variables})


def all_missing_libraries_are_named_at_once(folder, _start):
    for name, version in ("libsodium", "1.0.18"), ("zlib", "1.2"), ("lmdb", "0.1"):
        pathlib.Path(folder, f"{name}.pc").write_text(
            f"Name: {name}\nDescription: A library.\nVersion: {version}\n")
    said = configure(folder, "quick", f"-DCMAKE_FIND_ROOT_PATH={folder}",
                     "-DCMAKE_FIND_ROOT_PATH_MODE_LIBRARY=ONLY", code=1,
                     PKG_CONFIG_LIBDIR=folder, PKG_CONFIG_PATH="").stderr
    same(said.count("CMake Error"), 1)
    for name in "lmdb>=", "libuv>=", "libcurl>=", "expat>=", "wslay", "cmocka":
        assert name in said, said
    assert "libsodium" not in said and "zlib" not in said, said


def warnings_are_errors_only_on_request(folder, _start):
    commands = pathlib.Path(folder, "build/compile_commands.json")
    libraries = ["-DASSAY_TESTS=OFF", "-DASSAY_PROGRAMS=OFF"]
    configure(folder, "quick", *libraries, ASSAY_WERROR="ON")
    assert "-Werror" in commands.read_text()
    configure(folder, "quick", *libraries)
    assert "-Werror" not in commands.read_text()


def progress_shows_while_the_build_runs(folder, _start):
    gate, log = pathlib.Path(folder, "gate"), pathlib.Path(folder, "log")
    os.mkfifo(gate)
    pathlib.Path(folder, "build.ninja").write_text(
        "rule run\n  command = $line\n"
        "build first: run\n  line = touch first\n"
        "build second: run first\n  line = cat gate; false\n")
    with subprocess.Popen([PROGRESS, log, "ninja"], cwd=folder, text=True,
                          stdout=subprocess.PIPE) as build:
        first = build.stdout.readline()
        gate.write_text("The reason.")
        build.communicate()
    same((first.split(), build.returncode), (["compiling", "50%"], 1))
    assert "The reason." in log.read_text()


def progress_reads_apt_in_any_locale(folder, _start):
    lines = ("dlstatus:3:12,5000:Datei 3\\npmstatus:libc6:amd64:40.0000:A 1.2\\n"
             "pmstatus:gcc:41.0000:B\\npmstatus:odd\\nno line end")
    shown = execute([PROGRESS, f"{folder}/log", "printf", lines], 0).stdout
    same(shown.split(), ["downloading", "12%", "installing", "40%"])


main([all_missing_libraries_are_named_at_once, warnings_are_errors_only_on_request,
      progress_shows_while_the_build_runs, progress_reads_apt_in_any_locale])
