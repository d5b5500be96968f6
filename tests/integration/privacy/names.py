# SPDX-License-Identifier: Apache-2.0
"""The other forms of a name are warned of and searched for, but stay until somebody chooses them."""

import json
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
    effect = desk.json("blackout", claim, *words, "--dry-run")
    return [each["form"] for each in effect["warnings"] if each["sort"] == "alike"]


def a_black_out_names_each_form_and_removes_only_the_chosen(folder, _):
    desk = new_desk(folder)
    for name, text, path, form in CASES:
        claim = publish(desk, text, path)
        same(forms_left(desk, claim, "--words", name), [form])
        same(forms_left(desk, claim, "--words", name, "--words", form), [])
        claim = desk.run("blackout", claim, "--words", name, "--yes").split()[0]
        check(f'"{form}"' in " ".join(desk.said.split()), desk.said)
        same(desk.json("chain", claim)["claim"]["places"][0]["url"], "https://social.example/" + path)
        claim = desk.run("blackout", claim, "--words", form, "--yes").split()[0]
        check(form not in str(desk.json("chain", claim)["claim"]), form)


def a_form_is_named_though_nothing_else_is_found(folder, _):
    desk = new_desk(folder)
    desk.run("blackout", publish(desk, "It fell.", "joao.brandao"), "--words", "João Brandão", code=1)
    check('"joao.brandao"' in " ".join(desk.said.split()), desk.said)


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


def an_address_that_goes_is_not_warned_of(folder, _):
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
      a_black_out_names_each_form_and_removes_only_the_chosen, an_address_that_goes_is_not_warned_of,
      a_form_is_named_though_nothing_else_is_found, a_name_with_escapes_or_in_a_pages_link_can_be_chosen,
      the_search_for_a_request_finds_the_forms, the_search_reads_a_private_chat])
