# SPDX-License-Identifier: Apache-2.0
"""Slow readers, files that are cut or unreadable, and files that are no files."""

import os
import subprocess
from pathlib import Path

from driver import Ledger, check, document, main
from integration.faults.ledgers import database, desk_with_claims, failing, records


def a_slow_reader_does_not_hold_the_ledger(folder, _):
    ledger = desk_with_claims(folder, "desk", 150)
    with subprocess.Popen(ledger.command("--json", "log", "--limit",
                                         "1000"), stdout=subprocess.PIPE,
                          bufsize=0) as log:
        first = log.stdout.read(1)
        ledger.run("check", "--repair")  # Refused while the ledger is open.
        check(log.poll() is None, "the output fits into the pipe")
        listing = document((first + log.stdout.read()).decode())
    check(log.returncode == 0 and len(listing["records"]) == 151, "it is cut")


def a_database_that_is_cut_while_in_use_is_reported(folder, start):
    ledger = desk_with_claims(folder, "desk", 3)
    node = start(ledger)
    node.ready()
    os.truncate(database(ledger), 8192)
    ledger.attempt("follow", "--after", "0")
    node.gone(4)
    check("assay check --repair" in node.seen[-1], node.seen)


def an_unreadable_page_is_not_called_wrong(folder, _):
    ledger = desk_with_claims(folder, "desk", 1)
    ledger.run("capture", __file__)
    ledger.attempt("check", env=failing(folder, "read", 0, "once"))
    last = int(Path(folder, "count").read_text())
    done = ledger.attempt("check", env=failing(folder, "read", last, "once"))
    check(done.returncode == 4 and "cannot be read" in done.stdout, done)


def an_export_goes_through_links_and_pipes(folder, _):
    ledger = desk_with_claims(folder, "desk", 1)
    link, pipe = Path(folder, "link"), Path(folder, "pipe")
    link.symlink_to("target")
    os.mkfifo(pipe)
    with open(os.open(pipe, os.O_RDONLY | os.O_NONBLOCK), "rb") as reader:
        for path in link, pipe:
            ledger.run("export", "--all", "-o", str(path))
        check(reader.read() == link.read_bytes(), "the two exports differ")
    check(link.is_symlink() and pipe.is_fifo(), "one was replaced")
    done = ledger.attempt("export", "--all", "-o", str(link),
                          env=failing(folder, "write", 1, "always"))
    check(done.returncode == 4, done)
    ledger.run("verify", folder + "/target")  # It is as it was.


def an_import_makes_a_whole_ledger_or_none(folder, _):
    ledger = desk_with_claims(folder, "desk", 3)
    new, whole, cut = Ledger(folder, "new"), f"{folder}/whole", f"{folder}/cut"
    ledger.run("capture", __file__)
    ledger.run("export", "--all", "--captures", "-o", whole)
    Path(cut).write_bytes(Path(whole).read_bytes()[:-2])
    for wrong in cut, __file__:
        new.run("import", wrong, code=3)
        check(not os.path.exists(new), "something is left")
    Ledger(folder, ".").run("import", whole, code=4)  # Other files are there.
    new.run("import", whole)
    check(records(new) == records(ledger), "the records differ")
    check("1 capture hashed" in new.run("check"), "the page is missing")


main([a_slow_reader_does_not_hold_the_ledger,
      a_database_that_is_cut_while_in_use_is_reported,
      an_unreadable_page_is_not_called_wrong,
      an_export_goes_through_links_and_pipes,
      an_import_makes_a_whole_ledger_or_none])
