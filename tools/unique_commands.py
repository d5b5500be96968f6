# SPDX-License-Identifier: Apache-2.0
"""Leaves one command for each source file in a compile_commands.json.

clang-tidy analyses a file once for each of its commands. That takes time, and
from the second on, version 14 takes every va_list for uninitialised."""

import json
import pathlib
import sys

path = pathlib.Path(sys.argv[1])
first = {entry["file"]: entry for entry in reversed(json.loads(path.read_text()))}
path.write_text(json.dumps(list(reversed(first.values())), indent=1))
