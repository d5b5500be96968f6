# SPDX-License-Identifier: Apache-2.0
"""Remembers which files have passed clang-tidy, as ccache does for the compiler.

A pass is an empty file in ~/.cache/assay-tidy, which anybody may delete. Its name is
a hash of all that decides the result: the program, its options and configuration, the
compiler's command, and each byte of the file and of the headers that it includes now.
The clone's own path is left out, so that clones share their passes."""

import contextlib
import hashlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

PROGRAM = "clang-tidy-22"


def digest(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def identity_of(program: Path) -> str:
    """Of clang-tidy, the libraries that have its analyzer, and the scripts that call it."""
    linked = subprocess.run(["ldd", program], capture_output=True, text=True, check=False).stdout
    libraries = re.findall(r"=> (/\S*(?:clang|LLVM)\S*)", linked)
    scripts = sorted(Path(__file__).parent.glob("tidy*.py"))
    return " ".join(digest(Path(path)) for path in [program, *libraries, *scripts])


def includes_in(commands: Path, scanner: Path) -> dict[Path, list[Path]]:
    """Each file that can be preprocessed, with itself and its headers."""
    rules = subprocess.run([scanner, f"--compilation-database={commands}"],
                           capture_output=True, text=True, check=False).stdout
    found = {}
    for rule in rules.replace("\\\n", " ").splitlines():
        words = re.findall(r"(?:\\ |\S)+", rule)[1:]
        paths = [Path(word.replace("\\ ", " ")) for word in words]
        found[paths[0].resolve()] = paths
    return found


class TidyCache:
    def __init__(self, root: Path, commands: Path):
        program = Path(shutil.which(PROGRAM) or PROGRAM).resolve()
        self.root = root
        self.folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache",
                           "assay-tidy")
        self.program = identity_of(program)
        self.commands = {Path(entry["file"]).resolve(): entry["command"]
                         for entry in json.loads(commands.read_text())}
        self.inputs = includes_in(commands, program.with_name("clang-scan-deps"))
        for file, paths in self.inputs.items():
            paths += filter(Path.exists, (folder / ".clang-tidy" for folder in file.parents))
        self.digests = {path: digest(path) for path in set().union(*self.inputs.values())}
        self.hits: set[Path] = set()

    def without_root(self, text: str) -> str:
        return text.replace(str(self.root), "")

    def entry(self, file: Path, options: list[str]) -> Path:
        digests = sorted({f"{self.without_root(os.path.normpath(path))} {self.digests[path]}"
                          for path in self.inputs[file]})
        key = "\n".join([self.program, self.without_root(self.commands[file]), *options, *digests])
        return self.folder / hashlib.sha256(key.encode()).hexdigest()

    def has_passed(self, file: Path, options: list[str]) -> bool:
        if file not in self.inputs or not self.entry(file, options).exists():
            return False
        self.hits.add(file)
        return True

    def note_pass(self, file: Path, options: list[str]) -> None:
        """Does nothing if an input was edited meanwhile, or the cache can't be written."""
        with contextlib.suppress(OSError):
            if file in self.inputs and all(digest(path) == self.digests[path]
                                           for path in self.inputs[file]):
                self.folder.mkdir(parents=True, exist_ok=True)
                self.entry(file, options).touch()
