# SPDX-License-Identifier: Apache-2.0
"""A chat stays private, and its next check learns what was blacked out."""

import zipfile

from driver import check, found_in, main, new_desk, new_ledger, same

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


def publishing_the_next_check_warns(folder, _):
    desk = new_ledger(folder, "desk")
    desk.new_team("Harbor", "--hold", "yes")
    _, first = black_out_first(desk)
    desk.run("blackout", first, "--words", "water")
    again = desk.write("again.txt", CHAT)
    later = desk.write("later.txt", CHAT + "28/03/2026, 09:00 - Otto Reed: Hello\n")
    page = desk.write("page.txt", "The zoo is shut.")

    def warned(*words):
        effect = desk.json("publish", desk.run(*words), "--dry-run")
        return {(it["sort"], it["words"]) for it in effect["warnings"]}

    same(warned(*quoting(again, SECOND)), {("blacked-out", NAME)})
    same(warned(*quoting(again, "The pool is shut.", "The water is gone.")),
         {("blacked-out", "water")})
    same(warned(*quoting(again, "The pool is shut.")), set())
    same(warned(*quoting(later, SECOND)), {("blacked-out", NAME)})
    same(warned(*quoting(later, "The pool is shut.")), set())
    same(warned(*quoting(page, "The zoo is shut.", f"{NAME} says so.")), set())


def other_forms_and_addresses_are_warned_of(folder, _):
    desk = new_ledger(folder, "desk")
    desk.new_team("Harbor", "--hold", "yes")
    claim = desk.add_claim("João Brandão, Jörg Müller and Lena have left.")
    desk.run("publish", claim)
    claim = desk.run("blackout", claim, "--words", "João Brandão", "--words", "Jörg Müller", "--words", "Lena")

    def warned(path, note="More."):
        source = desk.run("source", "add", claim, "--stance", "context", "--url", f"https://a.example/{path}",
                          "--note", note)
        return [it["words"] for it in desk.json("publish", source, "--dry-run")["warnings"]]

    same(warned("wiki/João_Brandão"), ["João_Brandão"])
    same(warned("joao.brandao"), ["joao.brandao"])
    for form in "Joao Brandao", "FindJoaoBrandao", "brandao_joao", "Joerg Muellers", "J%C3%B6rg_M%C3%BCller", "Leny":
        same(warned(len(form), f"Ask {form} now."), [form])
    same(warned("1", "João has a lenient calendar."), [])
    same(found_in(desk.export(), {"Brand", "joaobrandao"}), set())


def without_drafts_a_person_is_asked(folder, _):
    desk = new_desk(folder)
    chat, _ = black_out_first(desk)
    seen = desk.on_terminal(*quoting(chat, SECOND), typed=b"n\n", code=1)
    check(seen.index("blacked out") < seen.index("Go ahead"), seen)
    same(found_in(desk.export(), {NAME}), set())
    check("Go ahead" not in desk.on_terminal(*quoting(chat, "The pool is shut.")), "asked")
    claim = desk.add_claim("The school is open.")
    desk.run("source", "add", claim, "--stance", "refutes", "--capture", chat, "--quote", SECOND)
    check("blacked out" in desk.said, desk.said)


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
    other_forms_and_addresses_are_warned_of,
    publishing_the_next_check_warns,
    without_drafts_a_person_is_asked,
    the_markdown_of_whatsapp_web_is_a_chat,
])
