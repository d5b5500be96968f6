# SPDX-License-Identifier: Apache-2.0
"""Each difference between an article and what was signed from it."""

import contextlib
import json
import shutil
import sqlite3

from driver import ASSAY, main, same, terminal, web
from integration.website.newsdesk import BRIBES, BRIDGE, FERRY, WATER, review, with_newsdesk

ONE, TWO, THREE = (f"https://port.example/{number}" for number in (1, 2, 3))
FACT_IS_UPGRADED = 28  # See workflow/website/state.h.


def the_links_of_an_article_lose_their_senders(desk):
    videos = web.Web({"/short": web.redirect("/video?igsh=SENDERCODE"),
                      "/video": web.answer(b"A video.")})
    short = videos.url("/short").replace("127.0.0.1", "localhost")
    desk.run("capture", short, "--allow-private")
    desk.put("/water", review(WATER), links=[short, ONE + "?igsh=SENDERCODE"])
    desk.signs("new")
    same(desk.public("sources")[WATER].splitlines()[1:], [ONE])
    desk.rests()


def a_move_is_signed_and_is_no_correction(desk):
    desk.site.has_etags = True
    desk.rests()
    for old, new, status in ("/bridge", "/b", 301), ("/b", "/c", 404), ("/c", "/bridge", 301):
        desk.rename(old, new, status)
        same(desk.signs("moved")["checks"][0]["earlier_url"], desk.site.url + old)
        desk.rests()
        same(desk.public(), {BRIDGE: new, FERRY: "/ferry"})
    same(desk.public("assay-notice")[BRIDGE], "")
    same(desk.public("sources")[BRIDGE].count("The desk's article."), 1)


def a_move_is_found_before_the_old_page_has_its_turn(desk):
    for number in range(60):
        desk.site.post(f"/{number}", at=1000 + number)
    desk.signs(*["new"] * 60, words=["--archive"])
    for number in range(60):
        desk.put(f"/new/{number}", review(f"Ferry /{number} is free of charge.",
                                          datePublished="1970-01-01"), title="Ferries")
        desk.pull(f"/{number}", (301 if number % 2 else 404, {"Location": f"/new/{number}"}, ""))
    desk.signs(*["moved"] * 60)
    desk.rests()
    # This one has just had its turn, but it leaves the sitemap.
    desk.pull(next(path for path in desk.site.asked if path.startswith("/new/")))
    desk.asks("gone", "withdrawn")


def a_new_canonical_address_is_a_move(desk):
    for path in "/bridge", "/b":
        desk.put(path, review(BRIDGE), head=f'<link rel=canonical href="{desk.site.url}/b">')
    desk.signs("moved")
    desk.rests()
    same(desk.public()[BRIDGE], "/b")


def a_clone_never_replaces_a_check(desk):
    old = desk.site.url + "/bridge"
    desk.put("/water", review(WATER, url=old), head=f'<link rel=canonical href="{old}">')
    desk.put("/bribes", review(BRIBES, url=desk.url))
    desk.put("/teaser", review(BRIDGE, url=old))
    desk.answer(desk.asks("address", "new", "new"), "import")
    desk.put("/water", review(WATER, "True", url=old))
    desk.signs("corrected")
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry", WATER: "/water", BRIBES: "/bribes"})
    desk.put("/twin", review(FERRY))
    desk.signs("new")
    desk.pull("/bribes")
    desk.put("/again", review(BRIBES, "True", datePublished="2025-06-02"))
    desk.asks("gone", "new", "withdrawn")


def each_signed_field_of_a_page_is_followed(desk):
    page = {"title": "Timmy did it", "lang": "en"}
    markup = review(WATER, reviewBody="We asked.", keywords=["Timmy", "water"])
    said = markup["itemReviewed"]
    said.update(author={"name": "Bob"}, datePublished="2025-03-01", inLanguage="en")
    desk.put("/water", markup, **page)
    desk.signs("new")
    filler = "Imported from the desk's archive."
    for part, member, value, column, expected in [
        (page, "title", "A pipe did it", "assay-headline", "A pipe did it"),
        (page, "title", "Was it Timmy?", "rationale", "Was it Timmy?\n\nWe asked."),
        (page, "title", "", "rationale", "We asked."),
        (markup, "reviewBody", "We tested.", "rationale", "We tested."),
        (markup, "name", "Timmy again", "assay-headline", "Timmy again"),
        (markup, "reviewBody", None, "rationale", filler),
        (markup, "name", "Rust did it", "assay-headline", "Rust did it"),
        (markup, "name", None, "assay-headline", ""),
        (page, "lang", "de", "language", "de"),
        (markup, "inLanguage", "nl", "language", "nl"),
        (markup, "datePublished", "2025-03-15", "published", "2025-03-15"),
        (markup, "keywords", ["water"], "topics", "water"),
        (markup, "keywords", None, "topics", ""),
        (markup, "citation", ONE, "sources", ONE),
        (markup, "reviewRating", {"alternateName": "True"}, "word", "True"),
        (said, "author", {"name": "Eve"}, "speaker", "Eve"),
        (said, "appearance", [TWO], "appearances", TWO),
        (said, "inLanguage", "fr", "claim-language", "fr"),
        (said, "datePublished", "2025-03", "said", "2025-03"),
        (said, "datePublished", None, "said", ""),
        (markup, "claimReviewed", WATER.replace("ed.", "ous."), "word", "True"),
    ]:
        part[member] = value
        desk.put("/water", markup, **page)
        if not value and member in ("title", "reviewBody", "name"):
            desk.answer(desk.asks("conflict", "corrected"), "import")
            (desk.folder / "site.map").unlink()  # The answer would cover the next lost title.
        else:
            desk.signs("corrected")
        found = desk.public(column)[markup["claimReviewed"]]
        assert expected in found if column == "sources" else found == expected, (member, found)
    assert "Timmy" not in desk.run("export", "--csv")
    desk.rests()


def a_new_headline_changes_only_the_headline(desk):
    desk.add_verdict(desk.claim(BRIDGE), "false", "By hand.", "--correction", "More.")
    desk.add_verdict(desk.claim(FERRY), "mixed", "On Sundays.", "--correction", "Too harsh.")
    for path, claim in ("/bridge", BRIDGE), ("/ferry", FERRY):
        desk.put(path, review(claim), title="Not so")
    desk.answer(desk.asks("conflict", "corrected", "corrected"), "skip")
    same(desk.public("assay-headline"), {BRIDGE: "Not so", FERRY: ""})
    same(desk.public("rationale"), {BRIDGE: "By hand.", FERRY: "On Sundays."})
    desk.put("/bridge", review(BRIDGE), title="Open as ever")
    desk.signs("corrected", words=["--force"])
    same(desk.public("assay-headline")[BRIDGE], "Open as ever")


def an_upgrade_finds_only_the_headlines_that_were_missed(desk):
    desk.put("/bridge", review(BRIDGE), title="Open as ever")
    desk.visit(changed=1)
    desk.settle()
    with contextlib.closing(sqlite3.connect(next(desk.path.glob("websites/*/state.db")))) as state:
        state.executescript("ALTER TABLE articles DROP texts;"
                            f"DELETE FROM facts WHERE id = {FACT_IS_UPGRADED}")
    desk.visit(changed=0, pending=1)
    desk.signs("corrected")
    desk.rests()
    desk.put("/ferry", review(FERRY), title="Fares stay")
    shutil.rmtree(desk.path / "websites")
    desk.signs("corrected")


def a_new_title_without_markup_is_asked_about(desk):
    dated = '<meta name=date content=2020-01-01>'
    url = desk.site.url + "/bare"
    desk.put("/bare", title="Timmy did it", head=dated)
    desk.write("site.map", f"# assay-map/2\nclaim {url} = {WATER}\nrating {url} = false\n")
    desk.signs("new", words=["--archive"])
    for title, answer in ("A pipe did it", "import"), ("Not found", "skip"):
        desk.put("/bare", title=title, head=dated)
        desk.answer(desk.asks("retitled", "corrected"), answer)
        same(desk.public("assay-headline")[WATER], "A pipe did it")
        (desk.folder / "site.map").unlink()  # The desk app keeps no claims in its map.
        desk.rests()


def an_unknown_rating_is_a_question_about_its_article(desk):
    sentence = "Nobody has found any such thing" + ", there or elsewhere" * 15 + "."
    desk.put("/water", review(WATER, sentence, reviewBody="We asked."))
    desk.put("/bribes", review(BRIBES, sentence))
    question = desk.asks("unrated", "new", "new")
    same(len(question["answers"]), 9 + 1)
    row = next(each for each in question["rows"] if each["check"]["claim"] == WATER)
    assert f"answer {row['key']} = ?" in (desk.folder / "site.map").read_text()
    desk.answer(row, "unproven", code=5)
    same((desk.public("assay-rating")[WATER], desk.public("rationale")[WATER]),
         ("unproven", sentence + "\n\nWe asked."))
    desk.answer(desk.asks("unrated", "new"), "skip")
    desk.rests()
    for title, words in ("Clean", []), ("Pure", ["--force"]):
        desk.put("/water", review(WATER, sentence, reviewBody="We asked."), title=title)
        desk.signs("corrected", words=words)
        same(desk.public("rationale")[WATER], sentence + "\n\nWe asked.")
    desk.put("/water", review(WATER, "It is so after all."))
    desk.answer(desk.asks("unrated", "corrected"), "true")
    same(desk.public("rationale")[WATER], "It is so after all.")
    desk.put("/gulls", review("Gulls may vote.", "Humbug"))
    desk.signs("new", words=["--word", "false=Humbug"])
    same(desk.public("word")["Gulls may vote."], "Humbug")


def a_person_at_the_terminal_rates_each_article(desk):
    desk.put("/water", review(WATER, "Nobody found that."))
    desk.put("/bribes", review(BRIBES, "Nobody found that."))
    code, seen = terminal.run(
        [ASSAY, "--ledger", desk.path, "import", desk.url, "--own", "--allow-private", "--map",
         desk.folder / "site.map"], b"wrong\nfalse\n\n")
    assert code == 5 and seen.count("Type the rating") == 2 and "such as false" in seen, seen
    same(len(desk.public()), 3)
    desk.asks("unrated", "new")


def a_correction_has_the_desks_new_note(desk):
    def note(word, correction):
        desk.put("/bridge", review(BRIDGE, word, correction=correction))
        return desk.signs("corrected")["checks"][0]["note"]

    same(note("True", []), None)
    same(note("True", "We misread."), "We misread.")
    both = ["We misread.", {"@type": "CorrectionComment", "text": "Twice."}]
    same(note("False", both), "Twice.")
    with open(desk.folder / "site.map", "a") as file:
        file.write(f"note {desk.site.url}/bridge = Typed.\n")
    same((note("True", both), note("False", both)), ("Typed.", None))
    assert "Twice." in desk.run("chain", desk.claim(BRIDGE))


def new_facts_are_not_signed_as_an_error(desk):
    desk.put("/bridge", review(BRIDGE, "True", correction="New data."))
    said = desk.run("import", desk.url, "--own", "--allow-private", "--dry-run", *desk.options)
    assert "Corrected (our error)" in said and "already here" not in said, said
    with open(desk.folder / "site.map", "a") as file:
        file.write(f"update {desk.site.url}/bridge = New data.\n")
    desk.signs("corrected")
    exported = desk.run("export", "--feed", "Harbor")
    correction, _ = json.JSONDecoder().raw_decode(exported.split('"correction":')[1].lstrip())
    desk.put("/ferry", review(FERRY, "True", correction=correction))
    desk.signs("corrected")
    same(desk.public("assay-notice"), {BRIDGE: "new-facts", FERRY: "new-facts"})
    desk.put("/bridge", review(BRIDGE, correction="We misread."))
    desk.signs("corrected")
    same(desk.public("assay-notice")[BRIDGE], "error")


def only_the_new_note_decides_the_cause(desk):
    desk.put("/bridge", review(BRIDGE, "True", correction="We misread."))
    desk.signs("corrected")
    update = {"@type": "CorrectionComment", "text": "New data.", "identifier": "assay:new-facts"}
    desk.put("/bridge", review(BRIDGE, correction=["We misread.", update]))
    desk.signs("corrected")
    same(desk.public("assay-notice")[BRIDGE], "new-facts")


def a_restored_check_has_the_notice_that_it_had(desk):
    pages = {"/bridge": review(BRIDGE, "True", correction="We misread."), "/f": review(FERRY)}
    desk.put("/bridge", pages["/bridge"])
    desk.rename("/ferry", "/f")
    desk.signs("corrected", "moved")
    for path, markup in pages.items():
        desk.pull(path)
        desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
        desk.put(path, markup)
        desk.answer(desk.asks("restored", "restored"), "import")
    same(desk.public("assay-notice"), {BRIDGE: "error", FERRY: ""})
    listed = desk.run("export", "--csv", "--corrected")
    same((BRIDGE in listed, FERRY in listed), (True, False))


def a_restored_check_is_a_change_only_if_it_differs(desk):
    for word, notice in ("False", ""), ("False", ""), ("True", "changed"):
        desk.pull("/bridge")
        desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
        desk.put("/bridge", review(BRIDGE, word))
        desk.answer(desk.asks("restored", "restored"), "import")
        same(desk.public("assay-notice")[BRIDGE], notice)
        same(BRIDGE in desk.run("export", "--csv", "--corrected"), bool(notice))
    desk.pull("/ferry")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.put("/ferry", review(FERRY, citation=ONE))
    desk.answer(desk.asks("restored", "restored"), "import")
    same(desk.public("assay-notice")[FERRY], "changed")


def only_what_came_from_the_page_is_removed(desk):
    post = "https://forum.example/1"
    desk.put("/water", review(WATER, speaker="Bob Sample", seen=[post], citation=ONE), links=[TWO])
    desk.signs("new")
    desk.run("source", "add", desk.claim(WATER), "--stance", "refutes", "--url",
             "https://lab.example/")
    desk.put("/water", review(WATER, citation=THREE), links=[TWO])
    question = desk.asks("removed", "corrected")
    same([(each["part"], each["text"]) for each in question["checks"][0]["removed"]],
         [("speaker", "Bob Sample"), ("source", ONE), ("appearance", post)])
    desk.answer(question, "import")
    same((desk.public("speaker")[WATER], desk.public("appearances")[WATER]), ("", ""))
    desk.put("/water", review(WATER, citation=THREE), head=f'<nav><a href="{TWO}">Port</a></nav>')
    desk.rests()
    desk.put("/water", review(WATER, citation=[ONE, THREE]))
    desk.answer(desk.asks("removed", "corrected"), "import")
    sources = desk.public("sources")[WATER]
    same([url in sources for url in (ONE, TWO, THREE, "lab.example")], [True, False, True, True])


def a_correction_does_not_wait_for_a_removal(desk):
    better = WATER.replace("poisoned", "poisonous")
    desk.put("/water", review(WATER, speaker="Bob Sample", citation=ONE), links=[TWO])
    desk.signs("new")
    desk.put("/water", review(WATER, speaker="Eve Sample", citation=ONE), links=[TWO])
    desk.signs("corrected")
    for word in "True", "False":
        desk.put("/water", review(better, word))
        desk.asks("removed", "corrected")
        same((desk.public("word")[better], desk.public("speaker")[better]), (word, "Eve Sample"))
    desk.rename("/water", "/w")
    question = desk.asks("removed", "moved")
    same([each["text"] for each in question["checks"][0]["removed"]], ["Eve Sample", ONE, TWO])
    shutil.rmtree(desk.path / "websites")
    same(desk.asks("removed", "removed")["key"], question["key"])
    desk.answer(question, "import")
    same((desk.public("speaker")[better], "port.ex" in desk.public("sources")[better]), ("", False))
    desk.rests()


def a_removal_can_be_decided_together_with_a_correction(desk):
    for path, claim, answer, speaker in ("/w", WATER, "skip", "Bob"), ("/b", BRIBES, "import", ""):
        desk.put(path, review(claim, speaker="Bob"))
        desk.signs("new")
        desk.put(path, review(claim, "True"))
        desk.answer(desk.asks("removed", "corrected", words=["--dry-run"]), answer)
        same((desk.public("word")[claim], desk.public("speaker")[claim]), ("True", speaker))
        desk.rests()
    desk.run("claim", "correct", desk.claim(BRIBES), "--speaker", "Bob", "--note", "It was him.")
    desk.put("/b", review(BRIBES))
    desk.signs("corrected")
    same(desk.public("speaker")[BRIBES], "Bob")


def a_removal_does_not_hide_that_many_ratings_change(desk):
    claims = {"/w": WATER, "/b": BRIBES, "/g": "Gulls may vote."}
    for path, claim in claims.items():
        desk.put(path, review(claim, citation=ONE))
    desk.signs(*["new"] * 3)
    for path, claim in claims.items():
        desk.put(path, review(claim, "True"))
    questions = {each["doubt"]: each for each in desk.signs(*["corrected"] * 3, code=5)["questions"]}
    desk.answer(questions["removed"], "import", code=5)
    same(desk.public("word")[WATER], "False")
    desk.answer(questions["changes"], "import")
    same(desk.public("word")[WATER], "True")


def many_removals_hold_up_no_new_article(desk):
    for speaker, difference, code in ("Bob Sample", "new", 0), (None, "removed", 5):
        for number in range(10):
            desk.put(f"/{number}", review(f"Pier {number} is sold.", speaker=speaker))
        desk.signs(*[difference] * 10, code=code)
    desk.put("/water", review(WATER))
    desk.cron(code=5)
    assert WATER in desk.public()


def a_pulled_article_is_withdrawn_and_restored_only_by_a_person(desk):
    desk.put("/bridge", review(BRIDGE, "True"))
    desk.signs("corrected")
    for _ in range(2):
        desk.pull("/bridge")
        desk.visit(pending=1, gone_urls=[desk.site.url + "/bridge"])
        assert "/bridge" in desk.run("imports", "visit", desk.url, "--allow-private")
        with open(desk.folder / "site.map", "a") as file:
            file.write("answer gone = withdraw\n")
        desk.answer(desk.asks("gone", "withdrawn", words=["--force"]), "withdraw")
        desk.rests()
        same(desk.public(), {FERRY: "/ferry"})
        desk.put("/bridge", review(BRIDGE, "True"))
        desk.answer(desk.asks("restored", "restored"), "import")
        same(desk.public("word"), {BRIDGE: "True", FERRY: "False"})


def a_proposal_ends_if_the_page_returns_or_the_check_is_kept(desk):
    desk.pull("/bridge")
    assert "assay help takedown" in desk.asks("gone", "withdrawn")["text"]
    desk.put("/bridge", review(BRIDGE))
    desk.visit(pending=0)
    desk.pull("/bridge")
    desk.answer(desk.asks("gone", "withdrawn"), "skip")
    (desk.folder / "site.map").unlink()
    desk.rests()
    assert BRIDGE in desk.public()


def each_claim_of_a_page_has_its_own_fate(desk):
    better = WATER.replace("poisoned", "poisonous")
    desk.put("/all", review(WATER), review(BRIBES))
    desk.signs("new", "new")
    desk.rename("/all", "/week")
    desk.signs("moved", "moved")
    desk.put("/week", review("Gulls may vote."), review(better))
    desk.asks("gone", "new", "corrected", "withdrawn")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    same(set(desk.public()), {BRIDGE, FERRY, better, "Gulls may vote."})
    desk.put("/week", review(BRIBES), review("Gulls may vote."), review(better))
    desk.asks("restored", "restored")


def another_claim_on_the_same_page_is_asked_about(desk):
    desk.put("/bridge", review(WATER))
    question = desk.asks("wording", "corrected")
    assert "column" not in question["text"], question
    desk.answer(question, "add", code=5)
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    same(desk.public(), {WATER: "/bridge", FERRY: "/ferry"})


def a_skip_can_be_taken_back(desk):
    desk.site.has_etags = True
    desk.put("/water", review(WATER), links=[ONE])
    desk.signs("new")
    desk.put("/water", review(WATER, "True", correction="We misread."), links=[TWO])
    question = desk.asks("removed", "corrected", words=["--dry-run"])
    desk.answer(question, "skip")
    desk.rests()
    same((desk.public("word")[WATER], ONE in desk.public("sources")[WATER]), ("True", True))
    assert "We misread." in desk.run("chain", desk.claim(WATER))
    desk.answer(question, "import")
    assert ONE not in desk.public("sources")[WATER]
    desk.pull("/water")
    desk.pull("/bridge")
    question = desk.asks("gone", "withdrawn", "withdrawn")
    desk.answer(question, "skip")
    desk.rests()
    desk.answer(question, "withdraw")
    same(desk.public(), {FERRY: "/ferry"})
    desk.answer(question, "skip")
    assert "matches no open question" in desk.said


def a_clone_with_another_rating_is_asked_about(desk):
    desk.put("/bridge-2", review(BRIDGE, "True"))
    desk.answer(desk.asks("shuffled", "new"), "skip")
    same(desk.public("word")[BRIDGE], "False")
    desk.put("/bridge-3", review(BRIDGE, "True", datePublished="2025-06-02"))
    desk.signs("new")
    desk.put("/water", review(WATER))
    desk.put("/water-2", review(WATER, "True"))
    desk.asks("shuffled", "new", "new")


def a_typed_check_follows_its_article(desk):
    desk.put("/bare")
    url = desk.site.url + "/bare"
    desk.write("site.map", f"# assay-map/2\nclaim {url} = {WATER}\nrating {url} = false\n")
    desk.signs("new")
    desk.rename("/bare", "/plain")
    desk.signs("moved")
    desk.pull("/plain")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.put("/plain")
    desk.answer(desk.asks("restored", "restored"), "import")
    same(desk.public()[WATER], "/plain")


main(with_newsdesk([
    a_move_is_signed_and_is_no_correction,
    a_move_is_found_before_the_old_page_has_its_turn,
    a_new_canonical_address_is_a_move,
    a_clone_never_replaces_a_check,
    each_signed_field_of_a_page_is_followed,
    a_new_headline_changes_only_the_headline,
    an_upgrade_finds_only_the_headlines_that_were_missed,
    a_new_title_without_markup_is_asked_about,
    an_unknown_rating_is_a_question_about_its_article,
    a_person_at_the_terminal_rates_each_article,
    a_correction_has_the_desks_new_note,
    new_facts_are_not_signed_as_an_error,
    only_the_new_note_decides_the_cause,
    a_restored_check_has_the_notice_that_it_had,
    a_restored_check_is_a_change_only_if_it_differs,
    only_what_came_from_the_page_is_removed,
    a_correction_does_not_wait_for_a_removal,
    a_removal_can_be_decided_together_with_a_correction,
    a_removal_does_not_hide_that_many_ratings_change,
    many_removals_hold_up_no_new_article,
    a_pulled_article_is_withdrawn_and_restored_only_by_a_person,
    a_proposal_ends_if_the_page_returns_or_the_check_is_kept,
    each_claim_of_a_page_has_its_own_fate,
    another_claim_on_the_same_page_is_asked_about,
    a_skip_can_be_taken_back,
    a_clone_with_another_rating_is_asked_about,
    a_typed_check_follows_its_article,
    the_links_of_an_article_lose_their_senders,
]))
