# SPDX-License-Identifier: Apache-2.0
"""assay site writes a whole room, and later only what has changed."""

import fcntl
import os
import re

from driver import check, main
from integration.publishing.drafts import Check, refuses_key, write_verdict
from integration.room.public import ReadingRoom


def write(room):
    """Maps each file to what changes when the file is written."""
    room.run("site", str(room.site), "--url", "https://a.example/checks")
    return {str(file.relative_to(room.site)): file.stat().st_mtime_ns
            for file in room.site.rglob("[!.]*") if file.is_file()}


def every_link_leads_to_a_file(folder, _):
    room = ReadingRoom(folder)
    claim = Check(room, "a").claim
    files = write(room)
    for name in (f"claim/{claim}/index.html", f"de/claim/{claim}/index.html",
                 f"card/{claim}/index.html", f"api/v1/claims/{claim}/proof",
                 f"claim/{claim}/oembed.json", f"de/claim/{claim}/oembed.json",
                 f"team/{room.team}/index.html", "feed.atom"):
        check(name in files, f"no {name}")
    for page in room.site.rglob("index.html"):
        for link in re.findall(r'\s(?:href|src|action)="([^":#?<]+)["#?]',
                               page.read_text(encoding="utf-8")):
            file = link + "index.html" if link.endswith("/") else link
            check((page.parent / file).is_file(), f"{page} links to {link}")


def only_changes_are_written(folder, _):
    room = ReadingRoom(folder)
    still, changed = Check(room, "still"), Check(room, "changed")
    first = write(room)
    check(write(room) == first, "an unchanged file was written")
    write_verdict(room, changed.claim, "true", "Now.", "--supersedes", changed.verdict)
    (room.site / "assets/room.css").write_text("")
    written = {name for name, _ in write(room).items() - first.items()}
    check({f"claim/{changed.claim}/index.html", "assets/room.css"} <= written,
          written)
    check(not [name for name in written if still.claim in name], written)


def other_files_are_left_alone(folder, _):
    room = ReadingRoom(folder)
    refuses_key(room, "new or empty folder", "ben", "site", folder)
    claim = Check(room, "a").claim
    write(room)
    outside = room.site.parent / "outside"
    for file in room.site / "robots.txt", outside:
        file.write_text("mine")
    with (room.site / ".assay-site").open("a") as listed:
        listed.write("\n/../outside")
    room.run("hide", claim)
    check("robots.txt" in write(room) and outside.exists(), "a file is gone")
    check(not list(room.site.rglob(claim)), "the hidden claim is still there")


def a_damaged_list_keeps_no_page_public(folder, _):
    room = ReadingRoom(folder)
    claim = Check(room, "a").claim
    write(room)
    (room.site / ".assay-site").write_text("junk")
    room.run("hide", claim)
    check(not [name for name in write(room) if claim in name], "a page is left")


def two_runs_do_not_mix(folder, _):
    room = ReadingRoom(folder)
    write(room)
    held = os.open(room.site, os.O_RDONLY)
    fcntl.flock(held, fcntl.LOCK_EX)
    refuses_key(room, "another assay site", "ben", "site", str(room.site))
    os.close(held)


main([every_link_leads_to_a_file, only_changes_are_written,
      other_files_are_left_alone, a_damaged_list_keeps_no_page_public,
      two_runs_do_not_mix])
