# SPDX-License-Identifier: Apache-2.0
"""A chat stays private, and its next check can't publish what was blacked out."""

import itertools
import json
import re
import zipfile

from driver import check, found_in, main, new_desk, new_ledger, same
from driver.web import Web, answer
from integration.publishing.drafts import staffed_desk

NAME = "Zora Quill"
SECOND = f"The school is closed, says {NAME}."
CHAT = f"""27/03/2026, 21:20 - Tilda Marsh: {NAME} has poisoned the water.
27/03/2026, 21:21 - Otto Reed: {SECOND}
27/03/2026, 21:22 - Tilda Marsh: The pool is shut.
"""
TITLE = "# WhatsApp Chat Export: Family\nExport date: March 28, 2026 at 7:00 PM\n\n---\n\n"
MARKDOWN = """## March 27, 2026

[9:19\u202fPM] __Tilda Marsh added Otto Reed__

[9:20\u202fPM] **+44 7700 900123:** [Forwarded many times] The tap water is poisoned.
Boil it.

---

## March 28, 2026

[12:05\u202fAM] **Tilda Marsh:**
> _Otto Reed: My daughter is ill._
The pool is shut.
"""


def quoting(chat, words, text="It is so."):
    return "claim", "add", "--text", text, "--capture", chat, "--quote", words


def black_out_first(desk):
    chat = desk.write("chat.txt", CHAT)
    claim = desk.run(*quoting(chat, f"{NAME} has poisoned the water."))
    if desk.state(claim)["is_waiting"]:
        desk.run("publish", claim)
    return chat, desk.run("blackout", claim, "--words", NAME)


def refused_words(desk, draft):
    desk.run("publish", draft, "--dry-run", code=(0, 3))
    listed = desk.said.partition("form:\n")[2].partition("assay: ")[0]
    return [re.sub(r"^\d+\. ", "", line) for line in listed.splitlines()]


def publishing_the_next_check_is_refused(folder, _):
    desk = new_ledger(folder, "desk")
    desk.new_team("Harbor", "--hold", "yes")
    _, first = black_out_first(desk)
    desk.run("blackout", first, "--words", "water")
    again = desk.write("again.txt", CHAT)
    later = desk.write("later.txt", CHAT + "28/03/2026, 09:00 - Otto Reed: Hello\n")

    def refused(*words):
        return refused_words(desk, desk.run(*words))

    same(refused(*quoting(again, SECOND)), [NAME])
    same(refused(*quoting(again, "The pool is shut.", "The water is gone.")), ["water"])
    same(refused(*quoting(again, "The pool is shut.", "It is #ZoraQuill.")), ["ZoraQuill"])
    same(refused(*quoting(again, "The pool is shut.")), [])
    same(refused(*quoting(later, SECOND)), [NAME])
    same(refused(*quoting(later, "The pool is shut.", "The waterfall is dry.")), [])
    same(refused("claim", "add", "--text", f"{NAME} says so."), [])
    draft = desk.run(*quoting(later, SECOND))
    desk.refuses(NAME, "publish", draft, "--at", "2099-01-01T00:00Z", code=3)
    desk.run("publish", desk.run("blackout", draft, "--words", NAME))
    same(found_in(desk.export(), {NAME, "school is closed"}), {"school is closed"})


def only_an_editor_lets_the_words_out(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "0"))
    claim = desk.add_claim(f"{NAME} took the bus.", by="harbor")
    desk.add_verdict(claim, "false", "No.", "--publish", by="harbor")
    claim = desk.by("harbor", "blackout", claim, "--words", NAME)
    edit = "edit", claim, "--rationale", f"{NAME} walked.", "--update", "She has agreed.", "--publish"
    desk.refuses("an editor adds", *edit, by="cyd", code=3)
    desk.refuses("an editor adds", *edit, "--publish-blacked-out", by="ben", code=3)
    same(found_in(desk.export(), {NAME}), set())
    desk.by("cyd", *edit, "--publish-blacked-out")
    desk.by("ben", "edit", claim, "--rationale", f"{NAME} walked home.", "--minor", "--publish")
    same(found_in(desk.export(), {"Quill walked home"}), {"Quill walked home"})


def a_longer_word_in_the_last_version_lets_nothing_out(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Jan took the bus.")
    desk.add_verdict(claim, "false", "No bus ran in January.")
    claim = desk.run("blackout", claim, "--words", "Jan", "--keep-forms")
    desk.refuses("blacked this out", "edit", claim, "--rationale", "Jan says no bus ran in January.", "--minor",
                 code=3)
    desk.run("edit", claim, "--rationale", "No bus went in January.", "--minor")


def other_forms_and_addresses_are_refused(folder, _):
    desk = new_ledger(folder, "desk")
    desk.new_team("Harbor", "--hold", "yes")
    claim = desk.add_claim("João Brandão, Jörg Müller and Lena have left.")
    desk.run("publish", claim)
    claim = desk.run("blackout", claim, "--words", "João Brandão", "--words", "Jörg Müller", "--words", "Lena")

    def refused(path, note="More."):
        source = desk.run("source", "add", claim, "--stance", "context", "--url", f"https://a.example/{path}",
                          "--note", note)
        return refused_words(desk, source)

    same(refused("wiki/João_Brandão"), ["João_Brandão"])
    same(refused("joao.brandao"), ["joao.brandao"])
    for form in "Joao Brandao", "FindJoaoBrandao", "brandao_joao", "Joerg Muellers", "J%C3%B6rg_M%C3%BCller", "Leny":
        same(refused(len(form), f"Ask {form} now."), [form])
    same(refused("1", "João has a lenient calendar."), [])
    same(found_in(desk.export(), {"Brand", "joaobrandao"}), set())


def without_drafts_each_command_is_refused(folder, _):
    desk = new_desk(folder)
    chat, _ = black_out_first(desk)
    seen = desk.on_terminal(*quoting(chat, SECOND), code=3)
    check("blacked this out" in seen, seen)
    claim = desk.add_claim("The school is open.")
    desk.refuses(NAME, "source", "add", claim, "--stance", "refutes", "--capture", chat, "--quote", SECOND,
                 code=3)
    manifest = {"format": "assay-manifest/1", "captures": [{"key": "chat", "file": "chat.txt"}],
                "claims": [{"key": "c", "text": "So.", "places": [{"capture": "chat", "quote": SECOND}]}]}
    desk.refuses(NAME, "load", desk.write("manifest.json", json.dumps(manifest)), code=3)
    same(found_in(desk.export(), {NAME}), set())


NOTES = f"{NAME} poisoned the tap water. {NAME} also stole the bike.\n"
BIKE = f"{NAME} also stole the bike."


def publish_notes(desk, *options):
    claim = desk.run(*quoting(desk.write("n1.txt", NOTES), f"{NAME} poisoned the tap water."), *options)
    desk.add_verdict(claim, "false", "No.")
    return claim


def a_whole_file_is_refused(folder, _):
    for number, (is_open, first) in enumerate(itertools.product((False, True), ((), ("--whole",)))):
        desk = new_desk(folder, f"desk{number}", is_open=is_open).keep_files()
        desk.run("blackout", publish_notes(desk, *first), "--words", NAME)
        for file in desk.folder / "n1.txt", desk.write("n2.txt", NOTES + "It rains."):
            for words in (quoting(file, BIKE), quoting(file, "the bike"), ("capture", file)):
                desk.refuses(NAME, *words, "--whole", *(() if is_open else ("--publish",)), code=3)
            original = desk.run("capture", file)
            desk.refuses(NAME, "publish", original, code=3)
        desk.run("capture", desk.write("other.txt", "The pool is shut."), "--whole", "--publish")
        same(found_in(desk.export(), {NAME, "pool is shut"}), {"pool is shut"})
        desk.run("publish", original, "--publish-blacked-out")
        same(found_in(desk.export(), {NAME}), {NAME})


def a_page_that_is_fetched_again_is_refused(folder, _):
    paths = "/news", "/zora-quill"
    for number, (is_open, path) in enumerate(itertools.product((False, True), paths)):
        desk = new_desk(folder, f"desk{number}", is_open=is_open)
        web = Web({})

        def cite(path, words, web=web):
            web.answers[path] = answer(f"<p>{words} {NOTES}<p>{'More words. ' * 60}".encode(), Content_Type="text/html")
            return ("claim", "add", "--text", "So.", "--url", web.url(path), "--save", "--allow-private",
                    "--quote", words, "--publish")

        desk.run("blackout", desk.run(*cite(path, "The well is clean.")), "--words", NAME, "--with-forms")
        desk.refuses(NAME, *cite(path, "The pump is new."), code=3)
        same(found_in(desk.export(), {NAME}), set())
        desk.run(*cite(path, "The pump is old."), "--publish-blacked-out")


def an_unused_original_outlasts_a_black_out(folder, _):
    desk = new_desk(folder, is_open=False).keep_files()
    claim = publish_notes(desk)
    unused = desk.run("capture", desk.folder / "n1.txt", "--title", "To keep")
    desk.run("blackout", claim, "--words", NAME)
    check(NAME in desk.run("capture", "--text", unused), "the original is erased")
    same(found_in(desk.export(), {NAME}), set())


def a_blackout_cancels_the_schedules_that_have_its_words(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "0", "--hold", "yes")).keep_files()

    def schedule(name, quote, *options):
        claim = desk.by("cyd", *quoting(desk.write(name, f"{name}\n{NOTES}"), quote))
        return desk.by("cyd", "verdict", "add", claim, "--rating", "false", "--rationale", "No.",
                       "--at", "2099-01-01T00:00Z", *options)

    def cancelled(*words):
        return [each["id"] for each in desk.json(*words, "--dry-run", by="cyd")["schedules"]]

    first = desk.by("ben", *quoting(desk.write("n1.txt", NOTES), f"{NAME} poisoned the tap water."))
    named = schedule("n2.txt", BIKE)
    schedule("n3.txt", "the tap water")
    blackout = "blackout", first, "--words", NAME
    desk.refuses("Ask an editor", *blackout, by="ben", code=3)
    same(cancelled(*blackout), [named])
    first = desk.by("cyd", *blackout)
    check(desk.state(named)["retraction"], "the schedule is still set")
    schedule("n4.txt", BIKE, "--publish-blacked-out")
    same(cancelled("blackout", first, "--words", "poisoned"), [])


def the_markdown_of_whatsapp_web_is_a_chat(folder, _):
    desk = new_desk(folder)
    with zipfile.ZipFile(desk.write("chat.zip", ""), "w") as export:
        export.writestr("chat.md", TITLE + MARKDOWN)
        export.writestr("chat.txt", CHAT)
    local = MARKDOWN.replace("March 28, 2026", "28. März 2026").replace("12:05\u202fAM", "0:05")
    for path in (desk.write("chat.md", TITLE + MARKDOWN), export.filename,
                 desk.write("part.md", MARKDOWN),
                 desk.write("local.md", (TITLE + local).replace("\n", "\r\n"))):
        claim = desk.run(*quoting(path, "The pool is shut."))
        check("WhatsApp: 2 posts" in desk.said, desk.said)
        same(desk.json("chain", claim)["claim"]["said"], "2026-03-28")
    desk.run("capture", desk.write("empty.md", TITLE + "[9:19 PM] __Tilda Marsh left__\n"))
    same(found_in(desk.export(), {"Tilda", "900123", "daughter", "Family"}), set())
    talk = desk.run("capture", desk.write("talk.md", "## March 27, 2026\n\n"
                    "[00:05] **Mayor:** Welcome.\n\n[00:09] **Clerk:** Thank you.\n"))
    check(not desk.state(talk)["is_waiting"], "a transcript is kept private")


main([
    other_forms_and_addresses_are_refused,
    publishing_the_next_check_is_refused,
    only_an_editor_lets_the_words_out,
    a_longer_word_in_the_last_version_lets_nothing_out,
    without_drafts_each_command_is_refused,
    a_whole_file_is_refused,
    a_page_that_is_fetched_again_is_refused,
    an_unused_original_outlasts_a_black_out,
    a_blackout_cancels_the_schedules_that_have_its_words,
    the_markdown_of_whatsapp_web_is_a_chat,
])
