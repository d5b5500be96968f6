# SPDX-License-Identifier: Apache-2.0
"""A printed command gives a shell the value that the user gave, and runs nothing else."""

import os
import re
import subprocess

from driver import Ledger, check, main, new_desk, same

NAMES = ["two words", "mayor's  $(touch ran) `touch ran`; touch ran & \"*\" !x",
         "St. Pauli. " * 8 + "東京" * 20, "a\nnew\tline"]


def words_of(folder, said, start):
    """The words that bash reads in the command of a hint."""
    hint = re.search(rf"{re.escape(start)}.*", said)
    check(hint, f"no {start!r} in {said}")
    read = subprocess.run(["bash", "-c", f"printf '%s\\0' {hint[0]}"], cwd=folder,
                          capture_output=True, text=True, check=True).stdout
    check(not os.path.exists(f"{folder}/ran"), f"{hint[0]} has run a command")
    return read.split("\0")[:-1]


def pastes(ledger, words, start, value):
    done = ledger.attempt(*words, code=(0, 1, 2, 3, 4))
    for said in done.stderr, ledger.on_terminal(*words, typed=b"\x04", code=done.returncode, LC_ALL="C.UTF-8"):
        check(value in words_of(ledger.folder, said, start), f"{value!r} is lost in {said}")


def files_and_folders(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("It is slow.")
    for name in NAMES:
        path = f"{folder}/{name}"
        pastes(Ledger(folder, name), ["list", "claims"], "assay --ledger", path)
        pastes(desk, ["backup", "--all", f"{path}.all"], "assay restore", f"{path}.all")
        for words, start in ((["export", "--all", "-o"], "assay verify"), (["prove", claim, "-o"], "assay verify"),
                             (["desk", "backup"], "assay desk restore")):
            if os.path.exists(path):
                os.remove(path)
            desk.run(*words, path)
            check(path in words_of(folder, desk.said, start), desk.said)
        pastes(desk, ["restore", path], "assay desk restore", path)
        pastes(desk, ["import", path], "assay desk restore", path)
        # An argument that may be words is made one line first.
        for start in ("assay verify", "assay import") if "\n" not in name else ():
            pastes(desk, ["show", path], start, path)
        new = Ledger(folder, f"{name}.new")
        new.run("restore", f"{path}.all")
        check(str(new.path) in words_of(folder, new.said, "assay --ledger"), new.said)
        os.chmod(new.path / "keys", 0o755)
        pastes(new, ["claim", "add", "--text=So."], "chmod 700", f"{new.path}/keys")


def addresses(folder, _):
    desk = new_desk(folder)
    url = "https://news.example/mayor's-pier;touch$IFS'ran'?v=1&t=20"
    pastes(desk, ["claim", "add", "--text=So.", "--capture", url], "assay capture", url)
    for start in "assay search", "assay claim add":
        pastes(desk, ["chain", url], start, url)


def the_cells_of_a_sheet(folder, _):
    desk = new_desk(folder)
    status = "hold $(touch ran)"
    sheet = desk.write("sheet.csv", f"Claim,Rating,Rationale,Status\nIt is slow.,False,No.,{status}\n".encode())
    done = desk.attempt("import", "--yes", sheet, "--own", code=5)
    hint = re.search(r"--answer .*touch.*=import['\"]", done.stdout + done.stderr)
    check(hint, done.stdout + done.stderr)
    same(words_of(folder, hint[0], "--answer"), ["--answer", f"status {status}=import"])


main([files_and_folders, addresses, the_cells_of_a_sheet])
