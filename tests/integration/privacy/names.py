# SPDX-License-Identifier: Apache-2.0
"""The other forms of a name are proposed and searched for, and somebody decides about each."""

import json
import re
import zipfile
from urllib.parse import unquote

from driver import check, found_in, main, new_desk, same

CASES = [
    ("Conceição Brandão", "Conceição Brandão roubou.", "conceicao.brandao/posts/12", "conceicao.brandao"),
    ("Sabine Zwirbel", "Sabine Zwirbel hat geimpft.", "SabineZwirbel/status/12", "SabineZwirbel"),
    ("Jörg Müller", "Jörg Müller lügt.", "p/J%C3%B6rgM%C3%BCller", "JörgMüller"),
    ("João", "João mentiu, e o Joao fugiu.", "1", "Joao"),
    ("Lena", "Lena und Lenas Hund.", "2", "Lenas")]


def publish(desk, text, path):
    claim = desk.run("claim", "add", "--text", text, "--url", "https://social.example/" + path)
    desk.add_verdict(claim, "false", "No.", "--publish")
    return claim


def forms_left(desk, claim, *words):
    desk.run("blackout", claim, *words, "--dry-run", code=(0, 3))
    listed = desk.said.partition("forms of the words:\n")[2].partition("assay: ")[0]
    return [re.sub(r"^\d+\. ", "", line) for line in listed.splitlines()]


def a_script_removes_or_keeps_each_form(folder, _):
    desk = new_desk(folder)
    for name, text, path, form in CASES:
        claim = publish(desk, text, path)
        same(forms_left(desk, claim, "--words", name), [form])
        same(forms_left(desk, claim, "--words", name, "--words", form), [])
        desk.refuses("--keep-form", "blackout", claim, "--words", name, "--yes", code=3)
        claim = desk.run("blackout", claim, "--words", name, "--keep-form", form)
        same(desk.json("chain", claim)["claim"]["places"][0]["url"], "https://social.example/" + path)
        claim = desk.run("blackout", claim, "--words", name, "--with-forms")
        check(form not in unquote(str(desk.json("chain", claim)["claim"])), form)


def to_keep_one_form_decides_no_other(folder, _):
    desk = new_desk(folder)
    claim = publish(desk, "Jan met Janet, says #JanLies.", "1")
    words = "--words", "Jan", "--keep-form", "Janet"
    same(forms_left(desk, claim, *words), ["JanLies"])
    desk.refuses("either", "blackout", claim, "--words", "Jan", "--keep-forms", "--with-forms", code=2)
    claim = desk.run("blackout", claim, *words, "--with-forms")
    same(desk.json("chain", claim)["claim"]["text"], "█████ met Janet, says #█████.")
    # What was kept stops no later publication, and what was taken does.
    source = "source", "add", claim, "--stance", "context", "--url", "https://a.example/", "--note"
    desk.run(*source, "Janet agrees.")
    desk.refuses("JanLies", *source, "See #JanLies.", code=3)


def no_form_is_left_out_of_many(folder, _):
    desk = new_desk(folder)
    forms = [f"AnnLee{i}" for i in range(30)]
    claim = publish(desk, "Ann Lee is " + " ".join(forms), "1")
    same(forms_left(desk, claim, "--words", "Ann Lee"), forms)
    desk.run("blackout", claim, "--words", "Ann Lee", "--with-forms")
    same(found_in(desk.export(), ["AnnLee"]), set())


def a_name_around_a_new_bar_is_proposed(folder, _):
    desk = new_desk(folder)
    claim = publish(desk, "Jörg Karl Müller lies.", "1")
    claim = desk.run("blackout", claim, "--words", "Jörg Müller", "--words", "Karl", "--with-forms")
    same(desk.json("chain", claim)["claim"]["text"], "█████ █████ █████ lies.")


def a_terminal_asks_about_the_forms(folder, _):
    desk = new_desk(folder)
    claim = publish(desk, "Jan met Janet.", "jan92")
    seen = desk.on_terminal("blackout", claim, "--words", "Jan", typed=b"\n2\ny\n")
    same([seen.count("Black them out, too"), seen.count("Go ahead")], [2, 1])
    same(found_in(desk.export(), ["met Janet", "jan92", "social.example/blacked-out"]),
         {"met Janet", "social.example/blacked-out"})


def a_form_is_proposed_though_nothing_else_is_found(folder, _):
    desk = new_desk(folder)
    words = publish(desk, "It fell.", "joao.brandao"), "--words", "João Brandão"
    same(forms_left(desk, *words), ["joao.brandao"])
    desk.run("blackout", *words, "--keep-forms", code=1)
    desk.run("blackout", *words, "--with-forms")
    same(found_in(desk.export(), ["brandao"]), set())


def a_name_with_escapes_or_in_a_pages_link_can_be_chosen(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Jörg Li lies.")
    page = desk.run("capture", desk.write("page.html", "<p>It fell. <a href='/u/JoergLi7'>More</a>"))
    desk.run("source", "add", claim, "--stance", "refutes", "--capture", page)
    desk.add_verdict(claim, "false", "See https://a.example/?to=%2FJ%C3%B6rg_Li there.", "--cite-all")
    forms = forms_left(desk, claim, "--words", "Jörg Li", "--words", "Jo Li")
    same(sorted(forms), ["2FJ%C3%B6rg_Li", "JoergLi7"])
    desk.run("blackout", claim, *[word for form in forms for word in ("--words", form)], "--yes")
    same(found_in(desk.export(), ["rg_Li", "JoergLi"]), set())


def an_address_that_goes_is_not_asked_about(folder, _):
    desk = new_desk(folder)
    same(forms_left(desk, publish(desk, "Ann Lee left.", "ann-lee/AnnLee"), "--words", "Ann Lee"), [])


def the_search_for_a_request_finds_the_forms(folder, _):
    desk = new_desk(folder)
    for name, text, path, form in CASES:
        claim = publish(desk, text.replace(name + " ", "█████ ", 1), path)
        found = desk.json("search", name, "--withdrawn")["other_forms"]
        same([(each["id"], unquote(each["form"])) for each in found], [(claim, form)])
        check(found[0]["form"] in desk.run("search", name, "--withdrawn"), name)
    for filtered in (["--withdrawn", "--lang", "fi"], []):
        same(desk.json("search", "Sabine Zwirbel", *filtered, code=1)["other_forms"], [])


def the_search_reads_a_private_chat(folder, _):
    desk = new_desk(folder)
    chat = desk.run("capture", desk.write("chat.txt", "27/03/2026 21:20 - Ana: Oi\n"
                                          "27/03/2026 21:21 - Rui: Ask @tiagopimenta.\n"))
    [found] = desk.json("search", "Tiago Pimenta", "--withdrawn")["other_forms"]
    same([found["id"], found["field"], found["form"]], [chat, "page", "tiagopimenta"])


def the_search_reads_every_kind_of_chat(folder, _):
    desk = new_desk(folder)
    with zipfile.ZipFile(desk.write("chat.zip", ""), "w", zipfile.ZIP_DEFLATED) as export:
        export.writestr("_chat.txt", "27/03/2026, 21:20 - João Brandão: Oi\n27/03/2026, 21:21 - Rui: Oi\n")
    telegram = {"name": "F", "type": "private_group", "id": 1, "messages": [
        {"id": 1, "type": "message", "date": "2026-03-27T21:20:00", "from": "Rui", "text": "Ask JoãoBrandão."}]}
    files = {export.filename: "João Brandão",
             desk.write("result.json", json.dumps(telegram)): "JoãoBrandão",
             desk.write("chat.md", "# WhatsApp Chat Export: F\n\n## March 27, 2026\n\n"
                        "[9:20 PM] **Rui:** Ask JoaoBrandao.\n"): "JoaoBrandao",
             desk.write("tip.eml", "From: a@a.example\nTo: b@a.example\nSubject: Oi\n"
                        "Date: Fri, 27 Mar 2026 10:00:00 +0000\n\nAsk joao.brandao.\n"): "joao.brandao"}
    forms = {desk.run("capture", file): form for file, form in files.items()}
    found = desk.json("search", "João Brandão", "--withdrawn")["other_forms"]
    same({each["id"]: each["form"] for each in found}, forms)


main([the_search_reads_every_kind_of_chat,
      a_script_removes_or_keeps_each_form, to_keep_one_form_decides_no_other, no_form_is_left_out_of_many,
      a_name_around_a_new_bar_is_proposed, a_terminal_asks_about_the_forms, an_address_that_goes_is_not_asked_about,
      a_form_is_proposed_though_nothing_else_is_found, a_name_with_escapes_or_in_a_pages_link_can_be_chosen,
      the_search_for_a_request_finds_the_forms, the_search_reads_a_private_chat])
