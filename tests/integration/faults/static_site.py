# SPDX-License-Identifier: Apache-2.0
"""A static site loses erased words also when its disk or its list is bad."""

import shutil
import subprocess
from pathlib import Path

from driver import check, main, new_desk
from integration.faults.ledgers import failing

WORDS = "Zora Quill"


def site_with_erased_check(folder):
    ledger, site = new_desk(folder, "a"), Path(folder, "site")
    claim = ledger.run("claim", "add", "--text", f"{WORDS} stole the bus.")
    ledger.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.")
    ledger.run("site", str(site))
    check(files_with_words(site), "the check is not there")
    ledger.run("erase", claim, "--all", "--reason", "An order.")
    return ledger, site, claim


def files_with_words(site):
    return [file for file in site.rglob("*")
            if file.is_file() and WORDS.encode() in file.read_bytes()]


def a_full_disk_keeps_no_erased_page(folder, _):
    ledger, site, _ = site_with_erased_check(folder)
    done = subprocess.run(ledger.command("site", str(site)), capture_output=True,
                          env=failing(folder, "write", 1, "always"), check=False)
    check(done.returncode == 4, done)
    check(not files_with_words(site), (done, files_with_words(site)))
    ledger.run("site", str(site))
    check((site / "index.html").exists(), "the site is not whole again")


def a_copy_with_a_cut_list_keeps_no_erased_page(folder, _):
    ledger, site, claim = site_with_erased_check(folder)
    copy = Path(shutil.copytree(site, Path(folder, "copy")))
    (copy / ".assay-site").write_text("")
    own = [copy / "team/index.html", copy / "claim" / claim / "photo.jpg"]
    for file in own:
        file.write_text("mine")
    ledger.run("site", str(copy))
    check(not files_with_words(copy), files_with_words(copy))
    check(all(file.exists() for file in own), "the owner's file is gone")


main([a_full_disk_keeps_no_erased_page,
      a_copy_with_a_cut_list_keeps_no_erased_page])
