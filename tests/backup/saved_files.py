# SPDX-License-Identifier: Apache-2.0
"""Which saved files a node gets, lacks and drops."""

import shutil

from ledgers import Ledger, check, free_port, get, holders, nodes, until

import archives


def missing_pages_are_counted(folder, start):
    partner = Ledger(folder, "partner").found("Dune Desk")
    partner.claim("Sand moves.")
    partner.capture("Nobody cites this.")
    partner("export", "--all", "-o", partner.folder / "file")
    desk = Ledger(folder, "desk").found()
    desk("import", desk.folder / "file")
    desk.claim("The pier was rebuilt.")
    desk.capture("A post that is not cited yet.")
    port = free_port()
    node = start(str(desk.path), "--metrics", f"127.0.0.1:{port}")
    node.ready()
    shutil.rmtree(desk.path / "captures")

    def counts(command):
        found = desk.json(command)
        return found["missing_own_captures"], found["missing_other_captures"]

    check(counts("check") == (2, 1), counts("check"))
    check("2 saved pages of this ledger's own desks are missing"
          in desk("check", "--complete", code=1), "check doesn't say it")
    until(lambda: counts("status") == (2, 1), "status counts them")
    until(lambda: "assayd_captures_missing_own 2\n" in get(port, "metrics"),
          "the metrics count them")
    node.end()


def a_desks_node_gets_all_and_a_partner_what_is_cited(folder, start):
    desk = Ledger(folder, "desk").found()
    warc = desk.folder / "page.warc"
    warc.write_bytes(archives.response(
        "/pier", b"<p>The pier was rebuilt.</p>", "Content-Type: text/html"))
    page = desk("capture", "--warc", warc).split()[0]
    cited = desk.pages()
    check(len(cited) == 2, cited)
    desk.capture("A post that is not cited yet.")
    second, partner = (Ledger(folder, name).init(desk.team) for name in "ab")
    home = start(str(desk.path), "--allow", "open")
    running = [start(str(each.path), "--peer", home.address())
               for each in (second, partner)]
    for node in running:
        node.wait_for_records(desk.json("stats")["records"])
    desk("claim", "add", "--text", "The pier was rebuilt.", "--capture", page,
         "--quote", "The pier was rebuilt")
    until(lambda: partner.pages() == cited, "the page comes with its archive")
    desk("desk", "add", running[0].id)
    until(lambda: second.pages() == desk.pages(), "the desk's node has all")
    for node in [*running, home]:
        node.end()
    check(partner.pages() == cited, partner.pages())


def dropped_drafts_leave_the_disk(folder, _start):
    dune = Ledger(folder, "dune").found("Dune Desk", holds=True)
    dune.claim("A secret of Dune.")
    cited = dune("claim", "add", "--text", "Sand moves.")
    dune("publish", cited)
    dune.claim("Another secret of Dune.")
    dune("export", "--all", "--unpublished", "--captures", "-o",
         dune.folder / "file")
    host = Ledger(folder, "host").found()
    host("trust", "add", dune.team)
    host("import", dune.folder / "file")
    host("verdict", "add", cited, "--rating", "true", "--rationale", "It does.")
    host("search", "secret")
    host.refuses("--drafts", "trust", "remove", dune.team, "--drop", code=3)
    check(dune.team in host("trust", "list"), "something was changed")
    host("trust", "remove", dune.team, "--drop", "--drafts")
    check(not holders(host.path, "ecret"), holders(host.path, "ecret"))
    check("Sand moves." in host("chain", cited), "a cited claim is gone")
    host.check_whole()


nodes.main([
    missing_pages_are_counted,
    a_desks_node_gets_all_and_a_partner_what_is_cited,
    dropped_drafts_leave_the_disk,
])
