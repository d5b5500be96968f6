# SPDX-License-Identifier: Apache-2.0
"""Mistakes of someone who uses the program for the first time. Each message
says what to do next, and the commands that it names exist."""
import functools
import os
import re
import shutil
import subprocess

from driver import ASSAY, Ledger, check, main, new_desk, new_ledger, same


def message(desk, *words, code=2):
    """What assay says of a command line that does not work."""
    done = desk.attempt(*words, code=code)
    for command in re.findall(r": assay ([a-z]+(?: [a-z]+)?)", done.stderr):
        check(exists(command), f"{words}: no such command: {done.stderr}")
    return done.stderr


@functools.cache
def exists(command):
    """Whether the first word, or both, are the name of a command."""
    for name in (command.split(), command.split()[:1]):
        done = subprocess.run([ASSAY, "help", *name], capture_output=True,
                              check=False)
        if done.returncode == 0:
            return True
    return False


def the_first_help_is_short_and_names_everything(folder, start):
    short, whole = (subprocess.check_output([ASSAY, word], text=True)
                    for word in ("--help", "help"))
    row = re.compile(r"^  ([a-z]+(?: [a-z]+)?)  ", re.M)
    common = row.findall(short)
    others = re.split(r",\s+", short.split(":\n  ")[-1].split("\n\n")[0])
    check(15 <= len(common) <= 25, common)
    check(sorted(common + others) == sorted(row.findall(whole)), others)
    check(max(map(len, (short + whole).splitlines())) <= 80, "too wide")


def help_on_a_terminal_fits_one_screen(folder, start):
    ledger = Ledger(folder)
    short = ledger.on_terminal("help")
    same((ledger.on_terminal("--help"), ledger.on_terminal(code=2)), (short, short))
    check("assay help --all" in short and "assay help remove" in short, short)
    same(ledger.on_terminal("help", "--all").strip(), ledger.run("help"))
    removing = ledger.on_terminal("help", "remove")
    same(ledger.on_terminal("help", "unpublish"), removing)
    for text in short, removing:
        lines = text.splitlines()
        # The prompt takes the last line.
        check(len(lines) < 24 and max(map(len, lines)) < 80, text)
    for way in "retract", "takedown", "blackout", "hide", "erase":
        check(f"\n{way} " in removing, way)
        check("assay help remove" in ledger.run("help", way), way)


def a_word_for_another_command_leads_there(folder, start):
    desk = new_desk(folder)
    for words, command in (
            ("change", "assay edit CLAIM"), ("change", "assay retract"),
            ("verdict edit", "assay verdict add"),
            ("undo", "assay retract"), ("delete", "assay erase"),
            ("share", "assay endorse"), ("share", "assay sync"),
            ("correct", "assay claim correct"),
            ("find", "assay search WORDS"),
            ("claim list", "assay list claims"),
            ("source list", "assay list sources"),
            ("claim delete", "assay retract"),
            ("claim show", "assay chain"), ("add claim", "assay claim add"),
            ("team create", "assay team found"), ("peer list", "assay peers"),
            ("team add", "assay team member"), ("key create", "assay key new"),
            ("unpublish", "assay help remove"), ("verdict unpublish", "assay takedown"),
            ("delete", "assay help remove"),
            ("help undo", "assay retract")):
        said = message(desk, *words.split())
        check(command in said, f"{words}: {said}")


def a_misspelt_command_is_recognised(folder, start):
    desk = new_desk(folder)
    for typed, meant in (("exprot", "export"), ("vrify", "verify"),
                         ("cliam", "claim"), ("lst", "list"),
                         ("team mebmer", "team member")):
        said = message(desk, *typed.split())
        check(f'Did you mean "{meant}"?' in said, said)
    for typed in ("foo", "xyz", "--foo", "--os"):
        said = message(desk, typed)
        check("Did you mean" not in said and "assay help" in said, said)


def a_wrong_id_is_explained(folder, start):
    desk = new_desk(folder)
    claim = desk.add_claim("The harbour is closed.")
    # The checksum finds a changed letter.
    last = "q" if claim[-1] != "q" else "p"
    for text, said in (
            (claim[:-1] + last, "There is a typo in"),
            ("claim1qqqq", "Give at least 8 characters after claim1."),
            ("https://a.example/post", "assay claim add --url"),
            ("https://a.example/?a&b", "assay search 'https://a.example/?a&b'"),
            ("airport", "assay list claims")):
        check(said.lower() in message(desk, "chain", text).lower(), text)
    path = os.path.join(folder, "page.html")
    with open(path, "w", encoding="ascii") as file:
        file.write("The harbour is closed.")
    check("assay verify" in message(desk, "show", path), "a file for a record")
    check(f"assay capture {path}" in message(desk, "room", "release", path), "for a capture")
    check("assay list claims" in message(desk, "chain", "claim1qqqqqqqqqqqq",
                                         code=1), "an unknown id")


def a_lost_key_is_brought_back(folder, start):
    """The copy that was kept is named before a new key."""
    desk = new_desk(folder)
    add = ("claim", "add", "--text", "Who?", "--url", "https://a.example/")
    keys = os.path.join(desk, "keys")
    shutil.rmtree(keys)
    os.mkdir(keys, 0o700)
    check("assay key import" in message(desk, "key", "show", code=4), "no key")
    message(desk, "key", "new", "--name", "new", "--no-passphrase", code=0)
    check("assay key import" in message(desk, *add, code=3), "another key")
    check("assay team rotate" in message(desk, *add, code=3), "without a copy")
    check("assay key import" in message(desk, *add, "--as", "desk", code=1),
          "a key by name")


def a_refused_node_knows_whom_to_ask(folder, start):
    desk = new_desk(folder)
    other = start(new_ledger(folder, "other"))
    said = message(desk, "sync", other.address(), code=1)
    check(re.search("Ask its operator to allow node1[a-z0-9]{58}", said), said)
    address = other.address()
    other.end()
    said = message(desk, "sync", address, code=4)
    check("connection refused. Check the host and port" in said, said)


if __name__ == "__main__":
    main([
        the_first_help_is_short_and_names_everything,
        help_on_a_terminal_fits_one_screen,
        a_word_for_another_command_leads_there,
        a_misspelt_command_is_recognised,
        a_wrong_id_is_explained,
        a_lost_key_is_brought_back,
        a_refused_node_knows_whom_to_ask,
    ])
