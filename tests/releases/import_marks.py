# SPDX-License-Identifier: Apache-2.0
"""What a release has imported and signed, under today's rules for addresses."""

import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "archives"))
from newsroom import Newsroom, new, old, row, same, sheet  # noqa: E402

SECRET = "https://ann:madeup@harbor.example/9"


def imported_by_release(folder, rows):
    """A desk, and the ids of each row's claim, source and verdict."""
    desk = Newsroom(folder)
    old.run("--ledger", desk.path, "import", desk.save(sheet(rows)), "--own")
    log = desk.ask("log", "--limit", "1000")["records"]
    return desk, [record["id"] for record in log[-2:0:-1]]


def erased_checks_stay_out(folder, _):
    urls = ["https://WWW.harbor.example/%31/?b=1&&utm_a=2&a#c", "", SECRET,
            "https://m.harbor.example?mc_cid=1", "https://harbor.example/5"]
    rows = [row(n, URL=url) for n, url in enumerate(urls)]
    desk, ids = imported_by_release(folder, rows)
    for claim in ids[0::3]:
        desk.run("erase", claim, "--reason", "Court order.")
    rows[-1]["URL"] += "?mc_cid=1"
    desk.takes(sheet(rows), "--own", kept_out=len(rows))


def a_file_is_known_again_and_its_erased_source_stays_out(folder, _):
    rows = [row(1), row(2, Sources=SECRET)]
    desk, ids = imported_by_release(folder, rows)
    for source in ids[1::3]:
        desk.run("erase", source, "--reason", "Court order.")
    rows[0]["Claim"] = "Boats cost nothing."
    desk.takes(sheet(rows), changed=1, unchanged=1)
    same(desk.has({row(1)["Sources"], "harbor.example/9"}), set())


def a_correction_drops_a_password(folder, _):
    desk, _ = imported_by_release(folder, [row(1, URL=SECRET)])
    desk.takes(sheet([row(1, URL="", Rating="True")]), "--own", changed=1)
    same(desk.column("url"), ["https://harbor.example/9"])
    claim = old.run("--ledger", desk.path, "claim", "add", "--text", "Boats fly.",
                    "--url", SECRET)
    desk.run("claim", "correct", claim, "--text", "Boats float.")
    same(desk.ask("show", desk.newest("claim"))["body"]["places"][0]["url"],
         "https://harbor.example/9")


if __name__ == "__main__":
    new.main([
        erased_checks_stay_out,
        a_file_is_known_again_and_its_erased_source_stays_out,
        a_correction_drops_a_password,
    ])
