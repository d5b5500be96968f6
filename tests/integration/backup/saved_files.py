# SPDX-License-Identifier: Apache-2.0
"""Which saved files a node gets, lacks and drops."""

import shutil

from integration.backup.ledgers import (check_whole, get, pages_of, quoted_claim,
                                        save_page, with_team)
from driver import Ledger, check, files_with, free_port, main, new_ledger, until
from integration.capture import archives


def missing_pages_are_counted(folder, start):
    partner = with_team(Ledger(folder, "partner"), "Dune Desk")
    quoted_claim(partner, "Sand moves.")
    save_page(partner, "Nobody cites this.")
    partner.run("export", "--all", "-o", partner.folder / "file")
    desk = with_team(Ledger(folder, "desk"))
    desk.run("import", desk.folder / "file")
    quoted_claim(desk, "The pier was rebuilt.")
    save_page(desk, "A post that is not cited yet.")
    port = free_port()
    node = start(desk, "--metrics", f"127.0.0.1:{port}")
    node.ready()
    shutil.rmtree(desk.path / "captures")

    def counts(command):
        found = desk.json(command)
        return found["missing_own_captures"], found["missing_other_captures"]

    check(counts("check") == (2, 1), counts("check"))
    check("2 saved pages of this ledger's own desks are missing"
          in desk.run("check", "--complete", code=1), "check doesn't say it")
    until(lambda: counts("status") == (2, 1), "status counts them")
    until(lambda: "assayd_captures_missing_own 2\n" in get(port, "metrics"),
          "the metrics count them")
    node.end()


def a_desks_node_gets_all_and_a_partner_what_is_cited(folder, start):
    desk = with_team(Ledger(folder, "desk"))
    warc = desk.folder / "page.warc"
    warc.write_bytes(archives.response(
        "/pier", b"<p>The pier was rebuilt.</p>", "Content-Type: text/html"))
    page = desk.run("capture", "--warc", warc).split()[0]
    cited = pages_of(desk)
    check(len(cited) == 2, cited)
    save_page(desk, "A post that is not cited yet.")
    second, partner = (new_ledger(folder, name).trust(desk.team) for name in "ab")
    home = start(desk, "--allow", "open")
    running = [start(each, "--peer", home.address())
               for each in (second, partner)]
    for node in running:
        node.wait_for_records(desk.json("stats")["records"])
    desk.run("claim", "add", "--text", "The pier was rebuilt.", "--capture", page,
             "--quote", "The pier was rebuilt")
    until(lambda: pages_of(partner) == cited, "the page comes with its archive")
    desk.run("desk", "add", running[0].id)
    until(lambda: pages_of(second) == pages_of(desk), "the desk's node has all")
    for node in [*running, home]:
        node.end()
    check(pages_of(partner) == cited, pages_of(partner))


def dropped_drafts_leave_the_disk(folder, _start):
    dune = with_team(Ledger(folder, "dune"), "Dune Desk", holds=True)
    quoted_claim(dune, "A secret of Dune.")
    cited = dune.run("claim", "add", "--text", "Sand moves.")
    dune.run("publish", cited)
    quoted_claim(dune, "Another secret of Dune.")
    dune.run("export", "--all", "--unpublished", "--captures", "-o",
             dune.folder / "file")
    host = with_team(Ledger(folder, "host"))
    host.run("trust", "add", dune.team)
    host.run("import", dune.folder / "file")
    host.run("verdict", "add", cited, "--rating", "true", "--rationale", "It does.")
    host.run("search", "secret")
    host.refuses("--drafts", "trust", "remove", dune.team, "--drop", code=3)
    check(dune.team in host.run("trust", "list"), "something was changed")
    host.run("trust", "remove", dune.team, "--drop", "--drafts")
    check(not files_with(host.path, "ecret"), files_with(host.path, "ecret"))
    check("Sand moves." in host.run("chain", cited), "a cited claim is gone")
    check_whole(host)


main([
    missing_pages_are_counted,
    a_desks_node_gets_all_and_a_partner_what_is_cited,
    dropped_drafts_leave_the_disk,
])
