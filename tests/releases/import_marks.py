# SPDX-License-Identifier: Apache-2.0
"""What a release has imported and signed, under today's rules for addresses."""

from integration.archives.importing import (desk_with_site, exported_column, newest,
                                            row, save_file, sheet, takes)
from driver import RELEASED, main, same
from integration.publishing.drafts import words_at

SECRET = "https://ann:madeup@harbor.example/9"


def imported_by_release(folder, rows):
    """A desk, and the ids of each row's claim, source and verdict."""
    desk = desk_with_site(folder)
    RELEASED.run("--ledger", desk, "import", save_file(desk, sheet(rows)), "--own")
    log = desk.json("log", "--limit", "1000")["records"]
    return desk, [record["id"] for record in log[-2:0:-1]]


def erased_checks_stay_out(folder, _):
    urls = ["https://WWW.harbor.example/%31/?b=1&&utm_a=2&a#c", "", SECRET,
            "https://m.harbor.example?mc_cid=1", "https://harbor.example/5"]
    rows = [row(n, URL=url) for n, url in enumerate(urls)]
    desk, ids = imported_by_release(folder, rows)
    for claim in ids[0::3]:
        desk.run("erase", claim, "--reason", "Court order.")
    rows[-1]["URL"] += "?mc_cid=1"
    takes(desk, sheet(rows), "--own", kept_out=len(rows))


def a_file_is_known_again_and_its_erased_source_stays_out(folder, _):
    rows = [row(1), row(2, Sources=SECRET)]
    desk, ids = imported_by_release(folder, rows)
    for source in ids[1::3]:
        desk.run("erase", source, "--reason", "Court order.")
    rows[0]["Claim"] = "Boats cost nothing."
    takes(desk, sheet(rows), changed=1, unchanged=1)
    same(words_at(desk, {row(1)["Sources"], "harbor.example/9"}), set())


def a_correction_drops_a_password(folder, _):
    desk, _ = imported_by_release(folder, [row(1, URL=SECRET)])
    takes(desk, sheet([row(1, URL="", Rating="True")]), "--own", changed=1)
    same(exported_column(desk, "url"), ["https://harbor.example/9"])
    claim = RELEASED.run("--ledger", desk, "claim", "add", "--text", "Boats fly.",
                         "--url", SECRET)
    desk.run("claim", "correct", claim, "--text", "Boats float.")
    same(desk.json("show", newest(desk, "claim"))["body"]["places"][0]["url"],
         "https://harbor.example/9")


if __name__ == "__main__":
    main([
        erased_checks_stay_out,
        a_file_is_known_again_and_its_erased_source_stays_out,
        a_correction_drops_a_password,
    ])
