# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy, with all its checks.

    tidy.py [FILE]...      no file: all
    tidy.py --recent       all, but the full budget only for recent changes

The path analyzer follows the paths through a function until its budget is spent.
With the full budget, that takes nine tenths of the time. So --recent gives a small
budget to the product's files, except those that differ from origin/main and those
that were changed last. Tests have their budget in tests/.clang-tidy.

A file that has passed with the very same inputs is not checked again: see
tidy_cache.py."""

import concurrent.futures
import json
import os
import subprocess
import sys
from pathlib import Path

from tidy_cache import PROGRAM, TidyCache

ROOT = Path(__file__).resolve().parent.parent
BUILD = ROOT / "build/tidy"
SMALL_BUDGET = [f"--extra-arg={word}" for word in
                ("-Xclang", "-analyzer-config", "-Xclang", "max-nodes=5000")]
# In a fresh clone nothing differs from origin/main. So many files take two cores
# about a minute and a half.
LAST_CHANGED_COUNT = 60


def configure() -> list[Path]:
    """Returns the build's files. Leaves one command for each, so that a file that
    several programs share is checked once."""
    subprocess.run(["cmake", "--preset", "tidy"], cwd=ROOT, check=True,
                   stdout=subprocess.DEVNULL)
    path = BUILD / "compile_commands.json"
    first = {entry["file"]: entry for entry in reversed(json.loads(path.read_text()))}
    path.write_text(json.dumps(list(first.values()), indent=1))
    return sorted(Path(file).resolve() for file in first)


def product_files(*git_words: str) -> list[Path]:
    """The C files that git lists, each once. A header stands for its C file."""
    done = subprocess.run(["git", *git_words, "--", "*.[ch]", ":!tests"], cwd=ROOT,
                          capture_output=True, text=True, check=False)
    return list(dict.fromkeys((ROOT / name).with_suffix(".c") for name in done.stdout.split()))


def older_files() -> set[Path]:
    newest_first = product_files("log", "--name-only", "--format=")
    return set(newest_first[LAST_CHANGED_COUNT:]).difference(
        product_files("diff", "--name-only", "HEAD"),
        product_files("diff", "--name-only", "origin/main..."))


def check(file: Path, is_older: bool, cache: TidyCache) -> bool:
    options = SMALL_BUDGET if is_older else []
    if cache.has_passed(file, []) or cache.has_passed(file, options):
        return True
    done = subprocess.run([PROGRAM, "--quiet", "-p", BUILD, *options, file],
                          capture_output=True, text=True, check=False)
    if done.returncode == 0:
        cache.note_pass(file, options)
    else:
        print(done.stdout, done.stderr, flush=True)
    return done.returncode == 0


def main(words: list[str]) -> int:
    older: set[Path] = set()
    if words == ["--recent"]:
        older, words = older_files(), []
    if not all(map(os.path.isfile, words)):
        sys.exit(__doc__)
    built = configure()
    files = [Path(word).resolve() for word in words] or built
    cache = TidyCache(ROOT, BUILD / "compile_commands.json")
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        results = list(pool.map(lambda file: check(file, file in older, cache), files))
    print(f"clang-tidy passed {sum(results)} of {len(files)} files; "
          f"{len(older.intersection(files))} needed only the small budget, "
          f"and {len(cache.hits)} had passed before with the same inputs.")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
