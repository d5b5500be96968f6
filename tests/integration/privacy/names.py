# SPDX-License-Identifier: Apache-2.0
"""The other forms of a name are warned of and searched for, but stay until somebody chooses them."""

from driver import check, main, new_desk, same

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


def an_address_that_goes_is_not_warned_of(folder, _):
    desk = new_desk(folder)
    same(forms_left(desk, publish(desk, "Ann Lee left.", "ann-lee/AnnLee"), "--words", "Ann Lee"), [])


def the_search_for_a_request_finds_the_forms(folder, _):
    desk = new_desk(folder)
    for name, text, path, form in CASES:
        claim = publish(desk, text.replace(name + " ", "█████ ", 1), path)
        found = desk.json("search", name, "--withdrawn")["other_forms"]
        same([(each["id"], each["form"]) for each in found], [(claim, form)])
        check(form in desk.run("search", name, "--withdrawn"), name)
    for filtered in (["--withdrawn", "--lang", "fi"], []):
        same(desk.json("search", "Sabine Zwirbel", *filtered, code=1)["other_forms"], [])


def the_search_reads_a_private_chat(folder, _):
    desk = new_desk(folder)
    chat = desk.run("capture", desk.write("chat.txt", "27/03/2026 21:20 - Ana: Oi\n"
                                          "27/03/2026 21:21 - Rui: Ask @tiagopimenta.\n"))
    [found] = desk.json("search", "Tiago Pimenta", "--withdrawn")["other_forms"]
    same([found["id"], found["field"], found["form"]], [chat, "page", "tiagopimenta"])


main([a_black_out_names_each_form_and_removes_only_the_chosen, an_address_that_goes_is_not_warned_of,
      the_search_for_a_request_finds_the_forms, the_search_reads_a_private_chat])
