# SPDX-License-Identifier: Apache-2.0
"""A C++ program includes every installed header, and links every function.

    from_cpp.py [RUNTIME-FLAG]
"""
import os
import pathlib
import re
import sys

from driver import SOURCE, main
from driver.programs import execute

PROGRAM = """%s
using Function = void (*)();
Function functions[] = {%s};

int main()
{
    return assay_bytes_equal(assay_bytes_of(assay_err_phrase(ASSAY_E_IO)), ASSAY_BYTES_NONE);
}
"""


def every_function_links(folder, _start):
    os.chdir(folder)
    prefix = pathlib.Path(folder, "installed")
    execute(["cmake", "--install", os.environ["ASSAY_BINARY_DIR"],
             "--component", "library", "--prefix", prefix], 0)
    os.environ["PKG_CONFIG_PATH"] = str(next(prefix.rglob("assay.pc")).parent)
    flags = execute(["pkg-config", "--cflags", "--libs", "assay"], 0).stdout.split()
    flags += filter(None, sys.argv[1:])
    includes = "".join(f'#include "{path}"\n' for path in sorted(prefix.rglob("*.h")))
    text = execute(["gcc", "-E", "-P", "-", *flags], 0, stdin=includes).stdout
    names = set(re.findall(r"\b((?:assay|store)_\w+)\(", text))
    manual = (SOURCE / "docs/engineers/library.md").read_text(encoding="utf-8")
    listed = set(re.findall(r"`((?:assay|store)_\w+)`", manual))
    assert names == listed, f"library.md and the headers differ in {names ^ listed}"
    pathlib.Path("program.cpp").write_text(PROGRAM % (includes, ",\n".join(
        f"reinterpret_cast<Function>({name})" for name in names)))
    for standard in "c++11", "c++20":
        execute(["g++", f"-std={standard}", "-Wall", "-Wextra", "-pedantic-errors",
                 "program.cpp", "-o", "program", *flags], 0)
        execute(["./program"], 0)


main([every_function_links])
