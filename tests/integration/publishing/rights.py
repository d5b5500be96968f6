# SPDX-License-Identifier: Apache-2.0
"""A checker alone changes nothing that readers see."""

import pathlib
import re

from driver import check, found_in, main, next_second, same
from integration.publishing.drafts import (ratings_of, staffed_desk, waiting_in, write_claim,
                                           write_verdict)


def published(desk, text, rating):
    claim = write_claim(desk, text)
    verdict = write_verdict(desk, claim, rating, f"Reasons for {text}")
    desk.by("cyd", "endorse", verdict)
    return claim, verdict


def needs_editor(desk, *words):
    desk.refuses("Ask an editor", *words, by="ben", code=3)


def site_of(ledger):
    site = pathlib.Path(f"{ledger}.site")
    ledger.run("site", site, "--url", "https://harbor.example/")
    return site


def title_of(ledger, claim):
    page = site_of(ledger) / "claim" / claim / "index.html"
    return re.search(r"<title>(.*) \| .*</title>", page.read_text("utf-8"))[1]


def links_wait(desk):
    pier, _ = published(desk, "The pier sinks.", "false")
    ferry, _ = published(desk, "The ferry runs.", "true")
    before = title_of(desk, pier)
    for relation in "replaces", "same-as":
        link = desk.by("ben", "link", ferry, relation, pier)
        check("Not published" in desk.said, desk.said)
        same(title_of(desk, pier), before)
        same(list(waiting_in(desk)), [link])
        needs_editor(desk, "publish", link)
        desk.by("ben", "retract", link, "--reason", "A slip.")
    effect = desk.json("link", ferry, "same-as", pier, "--dry-run", by="cyd")
    same(len(effect["checks"]), 2)
    link = desk.by("ben", "link", ferry, "same-as", pier)
    desk.by("cyd", "publish", link)
    joined = title_of(desk, pier)
    check("contradicting" in joined, joined)
    needs_editor(desk, "retract", link, "--reason", "No.")
    desk.by("ben", "link", ferry, "apart", pier)
    same(title_of(desk, pier), joined)


def a_link_waits_for_an_editor(folder, _):
    links_wait(staffed_desk(folder))


def a_link_between_checks_waits_where_nothing_else_does(folder, _):
    desk = staffed_desk(folder)
    desk.by("harbor", "team", "profile", "--hold", "no")
    claim = write_claim(desk, "Ther is a typo.")
    better = desk.by("ben", "claim", "correct", claim, "--text", "There is none.")
    same(waiting_in(desk), {})
    desk.by("ben", "retract", better, "--reason", "Not worth a check.")
    links_wait(desk)
    for record in published(desk, "The quay is new.", "true"):
        needs_editor(desk, "retract", record, "--reason", "No.")


def evidence_and_wording_are_guarded_where_nothing_waits(folder, _):
    desk = staffed_desk(folder)
    desk.by("harbor", "team", "profile", "--hold", "no")
    claim = write_claim(desk, "The pier sinks.")
    page = desk.by("ben", "capture", desk.write("page.txt", "It stands."))
    cited, spare = (desk.by("ben", "source", "add", claim, "--stance", stance, "--capture",
                            page) for stance in ("refutes", "context"))
    desk.by("cyd", "endorse", write_verdict(desk, claim, "false", "No.", "--cite", cited))
    for record in cited, page:
        needs_editor(desk, "retract", record, "--erase", "--reason", "No.")
    desk.by("ben", "retract", spare, "--reason", "Not needed.")
    desk.by("ben", "link", write_claim(desk, "The quay sinks."), "apart", claim)
    check("Not published" in desk.said, desk.said)
    desk.by("cyd", "takedown", claim)
    mended = desk.by("ben", "claim", "correct", claim, "--text", "Wombat Pier sinks.")
    same(found_in(site_of(desk), {"Wombat"}), set())
    desk.by("cyd", "takedown", claim)
    same(len(desk.by("cyd", "takedown", claim, "--undo").split()), 2)
    desk.by("cyd", "publish", mended)
    check("Wombat" in title_of(desk, claim), title_of(desk, claim))


def what_was_public_stays_so_when_the_team_keeps_drafts_again(folder, _):
    desk = staffed_desk(folder)
    desk.by("harbor", "team", "profile", "--hold", "no")
    next_second()
    claim = write_claim(desk, "The quay is new.")
    desk.by("harbor", "team", "profile", "--hold", "yes")
    check(not desk.state(claim)["is_waiting"], "it is a draft now")


def objections_and_answers_wait(folder, _):
    desk = staffed_desk(folder)
    _, verdict = published(desk, "The pier sinks.", "false")
    words = {"Wombat objection", "Numbat answer"}
    objection = desk.by("ben", "challenge", verdict, "--reason", "Wombat objection")
    same(found_in(site_of(desk), words), set())
    desk.by("cyd", "publish", objection)
    answer = desk.by("ben", "carry", objection, "--note", "Numbat answer")
    same(found_in(site_of(desk), words), {"Wombat objection"})
    desk.by("cyd", "publish", answer)
    same(found_in(site_of(desk), words), words)


def published_work_is_not_its_authors_to_take_back(folder, _):
    desk = staffed_desk(folder)
    for record in published(desk, "The pier sinks.", "false"):
        needs_editor(desk, "retract", record, "--erase", "--reason", "No.")


def only_an_editor_publishes_an_article_that_is_down(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "0"))
    article = "--review-url", "https://harbor.example/pier"
    down, sibling, again = (write_claim(desk, f"Pier {n} sinks.") for n in range(3))
    for claim in down, sibling:
        write_verdict(desk, claim, "false", "It stands.", *article)
    desk.by("cyd", "takedown", down)
    needs_editor(desk, "verdict", "add", again, "--rating", "false", "--rationale",
                 "It stands.", article[0], f"{article[1]}#top")
    desk.load(by="ben", code=3, claims=[{
        "text": "Again.", "places": [{"url": "https://b.example/"}],
        "verdicts": [{"rating": "true", "rationale": "So.", "review_url": article[1]}]}])
    write_verdict(desk, sibling, "true", "It sank.", "--correction", "We erred.", *article)
    desk.by("harbor", "team", "profile", "--hold", "yes")
    draft = write_verdict(desk, again, "false", "It stands.", *article)
    needs_editor(desk, "publish", draft)
    needs_editor(desk, "publish", draft, "--at", "2100-01-01T00:00:00Z")
    desk.by("cyd", "publish", draft)
    check("the article of a check" in desk.said, desk.said)


def a_name_is_the_members_own(folder, _):
    desk = staffed_desk(folder)
    published(desk, "The pier sinks.", "false")
    desk.by("ben", "name", "set", "Quokka")
    same(found_in(site_of(desk), {"Quokka"}), {"Quokka"})
    desk.by("ben", "name", "remove")
    same(found_in(site_of(desk), {"Quokka"}), set())


def a_publication_wins_over_a_discard_in_either_order(folder, _):
    desk = staffed_desk(folder)
    claim = write_claim(desk, "The pier sinks.")
    verdict = write_verdict(desk, claim, "false", "It stands.")
    other = desk.copy("other")
    other.by("ben", "retract", verdict, "--erase", "--reason", "No.")
    desk.by("cyd", "endorse", verdict)
    other.run("import", desk.export())
    desk.run("import", other.export())
    same([ratings_of(desk, claim), ratings_of(other, claim)], [["false"], ["false"]])


if __name__ == "__main__":
    main([
        a_link_waits_for_an_editor,
        a_link_between_checks_waits_where_nothing_else_does,
        evidence_and_wording_are_guarded_where_nothing_waits,
        what_was_public_stays_so_when_the_team_keeps_drafts_again,
        objections_and_answers_wait,
        published_work_is_not_its_authors_to_take_back,
        only_an_editor_publishes_an_article_that_is_down,
        a_name_is_the_members_own,
        a_publication_wins_over_a_discard_in_either_order,
    ])
