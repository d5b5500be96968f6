# SPDX-License-Identifier: Apache-2.0
"""Which verdicts rest on a page: in the command, the room and static files."""

import json
import pathlib
import re

from driver import check, found_in, main, new_desk, same, until

STUDY = "https://journal.example/doi/10.1234/Ferry.7/full"
REPORT = "https://news.paper.example/ferry"


def source(desk, claim, url, *more):
    return desk.run("source", "add", claim, "--stance", "refutes", "--url", url, *more)


class Check:
    def __init__(self, desk, text, *urls):
        self.claim = desk.add_claim(text)
        self.sources = [source(desk, self.claim, url) for url in urls]
        cites = [word for each in self.sources for word in ("--cite", each)]
        self.verdict = desk.add_verdict(self.claim, "false", "No.", *cites)


def marks(document):
    return [(each["verdict"]["id"], each["is_traced"], each["is_only_origin"])
            for each in document["verdicts"]]


def cited(desk, *words):
    return desk.programs.document(desk.attempt("--json", "cited", *words).stdout)


def page_key(desk, claim):
    return desk.json("chain", claim)["sources"][0]["page_key"]


def forms_traces_and_borrowed_verdicts_are_found(folder, _):
    desk, partner = new_desk(folder), new_desk(folder, "partner")
    alone = Check(desk, "One.", STUDY)
    mixed = Check(desk, "Two.", STUDY.replace("https://", "http://www.") + "?utm_source=x",
                  "https://other.example/a")
    traced = Check(desk, "Three.", REPORT)
    desk.run("link", traced.sources[0], "rests-on", alone.sources[0])
    source(desk, Check(desk, "Uncited.", "https://other.example/a").claim, STUDY)
    partner.trust(desk.team).run("import", desk.export())
    borrowed = partner.add_verdict(partner.add_claim("Four."), "false", "So.",
                                   "--rests-on", traced.verdict)
    by_doi = Check(partner, "Five.", "https://doi.org/10.1234%2Fferry.7")
    desk.run("import", partner.export())
    ours = [(traced.verdict, True, True), (mixed.verdict, False, False),
            (alone.verdict, False, True)]
    same(marks(cited(desk, STUDY)), ours)
    desk.trust(partner.team)
    everybody = ours + [(by_doi.verdict, False, True), (borrowed, True, True)]
    for asked in "journal.example", "https://www.JOURNAL.example/":
        same(marks(cited(desk, asked)), ours + everybody[-1:])
    for asked in (STUDY + "/#top", "10.1234/ferry.7", "doi:10.1234/FERRY.7",
                  "https://doi.org/10.1234/ferry.7"):
        same(marks(cited(desk, asked)), everybody)
    same(marks(cited(desk, "paper.example")), [(traced.verdict, False, True),
                                               (borrowed, False, True)])
    first = cited(desk, STUDY, "--limit", "3")
    same(marks(first) + marks(cited(desk, STUDY, "--after", str(first["next"]))), everybody)
    same(desk.run("cited", STUDY).count("no other origin"), 4)
    same(desk.on_terminal("cited", STUDY).count("no other origin"), 4)

    top = cited(desk)["ranking"][0]
    same((top["verdicts"], top["own_verdicts"]), (5, 3))
    same({each["address"]: each["verdicts"] for each in cited(desk, "--sites")["ranking"]},
         {"journal.example": 4, "news.paper.example": 2, "other.example": 2, "doi.org": 1})
    check(desk.run("cited", "--sites").startswith("4 verdicts, 3 yours"), "the ranking")

    desk.run("link", alone.sources[0], "rests-on", traced.sources[0])
    newer = desk.add_verdict(mixed.claim, "true", "Yes.", "--cite", mixed.sources[0],
                             "--update", "We looked again.")
    same(marks(cited(desk, STUDY))[:3], [(newer, False, True), ours[0], ours[2]])
    desk.run("cited", "nobody.example", code=1)
    desk.refuses("is not a page, a site or a DOI", "cited", "ferry", code=2)
    desk.refuses("takes no address", "cited", STUDY, "--sites", code=2)
    desk.refuses("does not go with", "cited", "--sites", "--revisit", code=2)


def readers_get_only_what_they_may_see(folder, start):
    desk, stranger = new_desk(folder), new_desk(folder, "stranger")
    shown = Check(desk, "Shown.", STUDY)
    down, hidden, erased, withdrawn, late = (
        Check(desk, f"Secret {n}.", STUDY) for n in range(5))
    blacked = Check(desk, "Named.", "https://club.example/kimchild")
    keys = page_key(desk, shown.claim), page_key(desk, blacked.claim)
    Check(stranger, "Secret stranger.", STUDY)
    desk.run("import", stranger.export())
    node = start(desk, "--http", "127.0.0.1:0")

    def listed(key=keys[0]):
        api = json.loads(node.get(f"/api/v1/cited/{key}/verdicts.json")[1])
        page = node.get(f"/cited/{key}/")[1].decode()
        claims = {each["claim"] for each in api["verdicts"]}
        return claims if claims == set(re.findall(r"claim/(\w+)/", page)) else None

    until(lambda: len(listed() or ()) == 6, "all are listed")
    desk.run("takedown", down.claim, "--reason", "A court.", "--yes")
    desk.run("hide", hidden.claim)
    desk.run("retract", erased.claim, "--erase", "--reason", "No.", "--yes")
    desk.run("retract", withdrawn.sources[0], "--reason", "No.", "--yes")
    desk.run("hide", late.sources[0])
    desk.run("blackout", blacked.claim, "--words", "kimchild", "--yes")
    desk.run("team", "profile", "--hold", "yes")
    draft = Check(desk, "Soon.", STUDY)
    until(lambda: listed() == {shown.claim}, "only one is left")
    same(node.get(f"/cited/{keys[1]}/")[1].replace(keys[1].encode(), b"0" * 24),
         node.get(f"/cited/{'0' * 24}/")[1])
    same(listed(keys[1]), set())
    check(withdrawn.verdict in [each[0] for each in marks(cited(desk, STUDY))], "the desk's list")
    check(f"cited/{keys[0]}/".encode() in node.get(f"/de/claim/{shown.claim}/")[1], "the link")
    same([node.get(path)[0] for path in ("/cited/", "/cited/x/", f"/cited/{keys[0]}/x/",
                                         "/api/v1/cited/x/verdicts.json")], [404, 404, 404, 400])

    site = pathlib.Path(folder, "site")

    def in_files():
        desk.run("site", site)
        claims = re.findall(r"claim/(\w+)/", (site / f"cited/{keys[0]}/index.html").read_text())
        api = json.loads((site / f"api/v1/cited/{keys[0]}/verdicts.json").read_text())
        same([each["claim"] for each in api["verdicts"]], claims)
        return claims

    same(in_files(), [shown.claim])
    check(not found_in(site, ["kimchild"]) and not (site / "cited" / keys[1]).exists(), "a leak")
    desk.run("publish", draft.claim, "--yes")
    until(lambda: listed() == {shown.claim, draft.claim}, "the published draft is listed")
    same(in_files(), [draft.claim, shown.claim])
    later = Check(desk, "Later.", STUDY)
    desk.run("publish", later.claim, "--yes")
    same(in_files(), [later.claim, draft.claim, shown.claim])
    node.end()


def a_long_list_has_pages(folder, start):
    desk = new_desk(folder)
    rows = "".join(f"Ferry number {n} is free.,False,{STUDY}\n" for n in range(45))
    desk.run("import", desk.write("sheet.csv", "Claim,Rating,Sources\n" + rows), "--own", "--yes")
    key = page_key(desk, cited(desk, STUDY)["verdicts"][0]["claim"])
    node = start(desk, "--http", "127.0.0.1:0")
    first = node.get(f"/cited/{key}/")[1].decode()
    second = node.get("/" + re.search(rf"cited/{key}/\d+/", first)[0])[1].decode()
    same(len(set(re.findall(r"claim/(\w+)/", first + second))), 45)
    node.end()


main([forms_traces_and_borrowed_verdicts_are_found, readers_get_only_what_they_may_see,
      a_long_list_has_pages])
