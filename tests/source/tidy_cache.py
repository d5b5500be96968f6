# SPDX-License-Identifier: Apache-2.0
"""The cache of tools/tidy.py hides no finding. It runs on a small project here."""
import json
import os
import pathlib
import shutil
import sys

from driver import SOURCE, check, main
from driver.programs import execute

PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small C)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include_directories(include)
add_library(small small.c)
"""
FILES = {
    "CMakeLists.txt": PROJECT,
    "CMakePresets.json": json.dumps({"version": 6, "configurePresets": [
        {"name": "tidy", "generator": "Ninja", "binaryDir": "build/tidy"}]}),
    ".clang-tidy": "{Checks: '-*,clang-analyzer-core.*', WarningsAsErrors: '*'}",
    "include/parts.h": "#ifndef PARTS\n#define PARTS 2\n#endif\n",
    "small.c": '#include "parts.h"\nint share(int unused) { return 8 / PARTS; }\n'}
FAULTS = {
    "small.c": "int share(void) { return 8 / 0; }\n",
    "include/parts.h": "#define PARTS 0\n",
    "parts.h": "#define PARTS 0\n",
    "CMakeLists.txt": PROJECT + "add_compile_definitions(PARTS=0)\n",
    ".clang-tidy": "{Checks: '-*,misc-unused-parameters', WarningsAsErrors: '*'}"}


def tidy(root, files, code):
    shutil.copytree(SOURCE / "tools", root / "tools", dirs_exist_ok=True)
    (root / "include").mkdir(exist_ok=True)
    for name, text in files.items():
        (root / name).write_text(text)
    return execute([sys.executable, root / "tools/tidy.py"], code).stdout


def only_the_same_inputs_pass_again(folder, _start):
    os.environ["XDG_CACHE_HOME"] = str(folder)
    # The clones' paths sort before and behind that of a header of the system.
    system_header = pathlib.Path(folder, "b.h")
    system_header.touch()
    files = FILES | {"small.c": f'#include "{system_header}"\n' + FILES["small.c"]}
    for count, clone in enumerate(["a clone", "c clone"]):
        printed = tidy(pathlib.Path(folder, clone), files, 0)
        check(f"{count} had passed before" in printed, printed)
    for number, (name, text) in enumerate(FAULTS.items()):
        for _ in range(2):
            printed = tidy(pathlib.Path(folder, f"fault {number}"), files | {name: text}, 1)
            check("passed 0 of 1" in printed, printed)


if not shutil.which("clang-tidy-22"):
    print("clang-tidy-22 is missing.")
    sys.exit(1 if os.environ.get("CI") == "true" else 77)
main([only_the_same_inputs_pass_again])
