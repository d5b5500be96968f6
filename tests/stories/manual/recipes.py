# SPDX-License-Identifier: Apache-2.0
"""Takes the blocks out of the operator's pages, types them into a shell, and
knows which are left."""
import contextlib
import os
import re
import signal
import subprocess
import tempfile
import textwrap
from pathlib import Path

from driver import TIMEOUT_S

DOCS = Path(os.environ["ASSAY_SOURCE_DIR"], "docs")
PAGES = [*DOCS.glob("operators/*.md"),
         *(DOCS / f"reference/{name}.md" for name in ("api", "by-hand", "upgrading"))]
PAGES.remove(DOCS / "operators/connecting.md")  # guides/connecting.py follows it.
PAGES.remove(DOCS / "operators/container.md")  # tests/install/container/ has its steps.
PAGES.remove(DOCS / "operators/growing.md")  # So has tests/integration/bucket/manual.py.
BLOCK = re.compile(r"(?<=\n\n)(?: {4,}.*\n)+|```[^`]+```")

blocks = [(page.stem, textwrap.dedent(found)) for page in PAGES
          for found in BLOCK.findall(page.read_text())]
unused = set(blocks)


def block(page, start, **values):
    """The one block of a page that starts so. The values replace words in
    capitals, and claim=ID replaces claim1..."""
    found = [it for it in blocks if it[0] == page and it[1].startswith(start)]
    assert len(found) == 1, f"{len(found)} blocks of {page} start with {start}"
    unused.discard(found[0])
    text = found[0][1]
    for word, value in values.items():
        text = text.replace(word if word.isupper() else word + "1...", value)
    return text


def shell(lines, user):
    print(textwrap.indent(lines.strip(), f"{user}$ "), flush=True)
    return ["runuser", "-l", user, "-c",
            f"shopt -s expand_aliases; set -e\n{lines}"]


def sh(lines, user="root"):
    """Runs lines in the user's login shell, and returns what they print."""
    done = subprocess.run(shell(lines, user), stdout=subprocess.PIPE, text=True,
                          timeout=5 * TIMEOUT_S, check=False)
    assert done.returncode == 0, f"exit {done.returncode}: {done.stdout}"
    return done.stdout.strip()


def follow(page, start, user="root", **values):
    return sh(block(page, start, **values), user)


def append(path, text):
    Path(path).parent.mkdir(exist_ok=True)
    with open(path, "a", encoding="utf-8") as file:
        file.write(text)


@contextlib.contextmanager
def running(lines, user="root"):
    """For lines that go on until Ctrl-C. Gives a function that searches what
    they have printed so far."""
    with tempfile.NamedTemporaryFile() as log:
        process = subprocess.Popen(shell("echo $$\n" + lines, user), stdout=log,
                                   stderr=log, start_new_session=True)

        def printed(pattern):
            text = Path(log.name).read_text()
            assert process.poll() is None, text
            return re.search(pattern, text)

        yield printed
        os.killpg(os.getpgid(int(printed(r"\d+")[0])), signal.SIGINT)
        process.wait(TIMEOUT_S)
