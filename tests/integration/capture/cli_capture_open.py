# SPDX-License-Identifier: Apache-2.0
"""The picture in a chain, and "assay capture --open"."""
import os
import pathlib
import re

from driver import check, main, new_ledger, run
from integration.capture.archives import PNG, response, screenshot
from integration.capture.capturing import CaptureSetup


def the_chain_names_the_picture(folder, _start):
    """The picture is published and exported with its page."""
    desk = CaptureSetup(folder)
    here = ("--ledger", desk)
    run(*here, "team", "profile", "--hold", "yes")
    page = desk.run_capture("--warc", desk.write(
        "a.warc", response("/", b"Ferry") + screenshot("/")))[0]
    claim = run(*here, "claim", "add", "--text", "A.", "--capture", page, "--whole").strip()
    picture = re.search(r"assay capture --open (\w+)", run(*here, "chain", claim))[1]
    check(pathlib.Path(desk.run_capture("--open", picture)[0]).read_bytes() == PNG,
          picture)

    there = ("--ledger", new_ledger(folder, "reader"))
    export = os.path.join(folder, "claim.assay")
    run(*here, "publish", claim)
    run(*here, "export", claim, "-o", export)
    run(*there, "import", export)
    check(picture in run(*there, "chain", claim), "the export has no picture")

    run(*here, "retract", picture, "--reason", "It shows a banner.")
    place = desk.json("chain", claim)["claim"]["places"][0]
    check(place["picture"] is None, place)


def only_harmless_files_reach_the_desktop(folder, _start):
    desk = CaptureSetup(folder)
    desk.write("xdg-open", b'#!/bin/sh\necho "opened ${1##*/}"\n', 0o700)
    for kind, data, words in (
            ("image/png", PNG, "opened capture.png"),
            ("text/html", b"<p>Ferry", "opened view.html"),
            ("text/x-shellscript", b"#!/bin/sh", "opened view.html"),
            ("image/png", b"[Desktop Entry]", "doesn't open"),
            ("application/x-desktop", b"[Desktop Entry]", "doesn't open")):
        id = desk.run_capture(desk.write("file", data), "--media-type", kind)[0]
        path, said = desk.run_capture("--open", id, DISPLAY="none", PATH=folder)
        check(words in said and pathlib.Path(path).read_bytes() == data, said)


def what_is_missing_is_explained(folder, _start):
    desk = CaptureSetup(folder)
    id = desk.run_capture(desk.write("a.png", PNG))[0]
    check("no desktop" in desk.run_capture("--open", id)[1], "without a desktop")
    said = desk.run_capture("--open", id, code=4, DISPLAY="none", PATH=folder)[1]
    check("xdg-utils" in said, said)
    os.remove(desk.file_of(desk.captures()[0]))
    check("not in this ledger" in desk.run_capture("--open", id, code=1)[1], "no file")
    desk.run("erase", id, "--reason", "Private.")
    check("erased" in desk.run_capture("--open", id, code=1)[1], "no body")


if __name__ == "__main__":
    main([
        the_chain_names_the_picture,
        only_harmless_files_reach_the_desktop,
        what_is_missing_is_explained,
    ])
