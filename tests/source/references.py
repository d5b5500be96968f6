# SPDX-License-Identifier: Apache-2.0
"""What the manual names exists: links, files, commands, options and settings.
So does every page that the source names."""
import os
import re
import subprocess
import sys
from pathlib import Path

SOURCE = Path(os.environ["ASSAY_SOURCE_DIR"])
ASSAY, ASSAYD = os.environ["ASSAY_BIN"], os.environ["ASSAYD_BIN"]
PAGES = [*SOURCE.glob("*.md"), *SOURCE.glob("docs/**/*.md")]
FOLDERS = [path.name for path in SOURCE.iterdir()
           if path.is_dir() and path.name not in ("build", ".git")]

# The help and the messages of the last release send people there.
RELEASED_PAGES = ["docs/engineers/json.md", "docs/engineers/desk-api.md", "docs/engineers/store.md"]


def output(*command):
    return subprocess.check_output(command, text=True)


def options_in(text):
    return set(re.findall(r"(?<![\w-])--[a-z][a-z0-9-]*", text))


def read_commands():
    """Each command with its options; "assay team" has those of its group."""
    commands = {"assayd": options_in(output(ASSAYD, "--help")),
                "assay": {"--help", "--version", "--ledger"}}
    for name in re.findall(r"^  ([a-z]+(?: [a-z]+)?)  ", output(ASSAY, "help"),
                           re.M):
        for words in name.split(), name.split()[:1]:
            commands[" ".join(["assay", *words])] = set(re.findall(
                r"^  (--[a-z0-9-]+)", output(ASSAY, "help", *words), re.M))
    return commands


def read_settings():
    """The keys of each section."""
    _, *parts = re.split(r"^\[(\w+)\]$", output(ASSAYD, "--sample-config"),
                         flags=re.M)
    return {section: set(re.findall(r"^;([a-z-]+) =", text, re.M))
            for section, text in zip(parts[::2], parts[1::2])}


COMMANDS, SETTINGS = read_commands(), read_settings()
GROUPS = {name.rpartition(" ")[0] for name in COMMANDS}


def anchors(page):
    return {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-")
            for heading in re.findall(r"^#+ (.*)", page.read_text(), re.M)}


def code_in(text):
    """What stands between backticks, and the lines of blocks."""
    text = re.sub(r"\\\n", "", text)
    return [" ".join(code.split()) for code in
            re.findall(r"`([^`]+)`", text) +
            re.findall(r"^ {4,}(?:\$ )?(.*)", text, re.M)]


def wrong_links(page, text):
    for link in re.findall(r"\]\((?!https?:)([^) ]+)\)", text):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        if not target.exists() or anchor and anchor not in anchors(target):
            yield link


def wrong_files(_page, text):
    for path in re.findall(r"(?<![\w/.-])(\w+/[\w/-]+\.(?:[ch]|js|py|sh))\b",
                           text):
        if path.split("/")[0] in FOLDERS and not (SOURCE / path).exists():
            yield path


def wrong_commands(page, text):
    for code in code_in(text):
        name, *words = re.sub(r" --ledger \S+", "", code).split() or [""]
        if name in COMMANDS:
            while name in GROUPS and words and re.fullmatch("[a-z]+", words[0]):
                name += " " + words.pop(0)
            if name not in COMMANDS or options_in(code) - COMMANDS[name]:
                yield code
        # Other pages also name options of tools and scripts.
        elif name.startswith("--") and is_for_users(page):
            yield from options_in(code).difference(*COMMANDS.values())


def wrong_settings(page, text):
    named = re.findall(r"`\[(\w+)\] ([a-z-]+)", text)
    for section, rows in re.findall(r"setting in `\[(\w+)\]`.*\n((?:\|.*\n)+)", text):
        named += [(section, key) for row in rows.splitlines()
                  for key in re.findall(r"`(.+?)`", row.split("|")[1])]
    for section, rows in re.findall(r"^ +\[([a-z]+)\]\n((?:.+\n)+)", text, re.M):
        named += [(section, row.split()[0]) for row in rows.splitlines()]
    yield from (f"[{section}] {key}" for section, key in named
                if key not in SETTINGS.get(section, ()))

    keys = set(re.findall(r"`([a-z-]+)`\s+in\s+`assayd.conf`", text))
    if page.parent.name == "operators" or page.stem in ("settings", "upgrading"):
        keys.update(re.findall(r"`([a-z-]+) =", text))
        # In prose, a word with a hyphen is a key; tables have log events, too.
        prose = re.sub(r"^\|.*", "", text, flags=re.M)
        keys.update(re.findall(r"`([a-z]+-[a-z-]+)`", prose))
    yield from keys.difference(*SETTINGS.values())


def is_for_users(page):
    return page.parent.name in ("fact-checkers", "operators", "reference")


def wrong_pages():
    named = output("grep", "-rIoP", "--exclude-dir=vendor",
                   r"(?<![\w/])docs/[\w/-]+\.(md|cddl|html|png)",
                   *FOLDERS, *filter(os.path.isfile, os.listdir()))
    return [line for line in named.splitlines()
            if not os.path.exists(line.split(":")[1])]


def main():
    os.chdir(SOURCE)
    wrong = wrong_pages() + [page for page in RELEASED_PAGES if not os.path.exists(page)]
    for find, mistake in [(wrong_links, "[a](site.md#none)"),
                          (wrong_files, "`cli/none.c`"),
                          (wrong_commands, "`assay team none`"),
                          (wrong_commands, "`assay init --repair`"),
                          (wrong_commands, "`--none`"),
                          (wrong_settings, "`peer` in `assayd.conf`"),
                          (wrong_settings, "`[http] peers`")]:
        assert list(find(SOURCE / "docs/operators/site.md", mistake)), mistake
    for page in PAGES:
        for find in wrong_links, wrong_files, wrong_commands, wrong_settings:
            wrong += [f"{page.relative_to(SOURCE)}: {what}"
                      for what in find(page, page.read_text())]
    return "These don't exist:\n" + "\n".join(wrong) if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
