# SPDX-License-Identifier: Apache-2.0
"""Addresses that a released version has signed with their senders."""

import os

from driver import RELEASED, TODAY, check, main, new_desk, same
from driver.ledger import found_in
from driver.web import Web, answer, redirect
from integration.website.newsdesk import BRIDGE, Newsdesk, review


def sheet(desk, code="SENDERCODE", reasons="It stays open."):
    shared = f"u_code={code}&user_id=68"
    return desk.write("checks.csv", "claim,rating,url,rationale,appearances,sources\n" + "".join(
        f"{claim},false,https://desk.example/{i}?{shared},{reasons},https://a.example/{i}?{shared},"
        f"https://b.example/{i}?{shared}\n"
        for i, claim in enumerate(["The pier closes.", "A ferry sank at night.", "Bread is rationed."])))


def signs_nothing(desk, file):
    before = os.path.getsize(desk.export())
    desk.run("import", file, "--yes")
    same(os.path.getsize(desk.export()), before)


def listed(desk):
    waiting = desk.json("inbox", code=(0, 1))["desks"][0]["waiting"]
    return {row["claim"] for row in waiting if row["kind"] == "sender"}


def a_new_import_leaves_senders_out(folder, _):
    desk = new_desk(folder)
    said = desk.run("import", sheet(desk), "--yes") + desk.said
    check("person who shared" in " ".join(said.split()), said)
    same([len(desk.claims()), found_in(desk.export(), ["SENDERCODE", "user_id"])], [3, set()])
    signs_nothing(desk, sheet(desk, "OTHERCODE"))
    same(listed(desk), set())


def an_old_import_is_not_doubled(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    desk.run("import", sheet(desk), "--yes")
    desk.programs = TODAY
    signs_nothing(desk, sheet(desk))
    signs_nothing(desk, sheet(desk, "OTHERCODE"))
    desk.run("import", sheet(desk, reasons="It stays wide open."), "--yes", code=(0, 1))
    same([len(desk.claims()), len(desk.ids("sources"))], [3, 3 + 3 * 2])  # Each report has two versions.


def what_was_erased_stays_out(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    desk.run("import", sheet(desk), "--yes")
    first, second, _ = desk.claims()
    source = desk.json("chain", second)["sources"][0]["record"]["id"]
    desk.run("erase", first, "--all", "--reason", "A court order.", "--yes")
    desk.run("erase", source, "--reason", "A court order.", "--yes")
    desk.programs = TODAY
    signs_nothing(desk, sheet(desk))


def an_old_website_signs_nothing(folder, _):
    desk, links = Newsdesk(folder), [f"https://{name}.example/v?u_code=SENDERCODE" for name in "abc"]
    desk.programs = RELEASED
    desk.put("/bridge", review(BRIDGE, seen=links[:1]), links=links[1:])
    desk.signs("new", "new")
    [source] = [each["record"]["id"] for each in desk.json("chain", desk.claim(BRIDGE))["sources"]
                if each["place"]["url"] == links[1]]
    desk.run("erase", source, "--reason", "A court order.", "--yes")
    desk.programs = TODAY
    desk.put("/bridge", review(BRIDGE, seen=links[:1]), links=links[1:], head="<!-- Built anew. -->")
    desk.rests()


def the_inbox_lists_published_senders(folder, _):
    desk, shared = new_desk(folder, programs=RELEASED), "https://a.example/v?igsh=SENDERCODE"
    copy = desk.run("capture", desk.write("page.txt", "Words."), "--url", shared)
    placed = desk.run("claim", "add", "--text", "The pier closes.", "--url", shared)
    saved = desk.run("claim", "add", "--text", "A ferry sank.", "--capture", copy)
    cited, reasoned, plain = (desk.add_claim(f"Rumour {i} is about.") for i in range(3))
    source = desk.run("source", "add", cited, "--stance", "refutes", "--url", shared)
    for claim in (placed, saved, cited, reasoned, plain):
        desk.add_verdict(claim, "false", f"See {shared}" if claim == reasoned else "No.")
    desk.programs = TODAY
    same([listed(desk), listed(desk)], [{placed, saved, cited, reasoned}] * 2)
    check("--words" in desk.run("inbox", code=(0, 1)), "no step")
    desk.run("retract", source, "--reason", "It names a reader.")
    same(listed(desk), {placed, saved, reasoned})
    for claim in (placed, saved, reasoned):
        desk.run("blackout", claim, "--words", "SENDERCODE", "--yes")
    same(listed(desk), set())


def a_black_out_takes_the_code_and_the_short_link_and_keeps_the_address(folder, _):
    web = Web({"/t/ZM2": redirect("/video?u_code=SENDERCODE&user_id=6800042"),
               "/video": answer(b"<p>The pier closes.", Content_Type="text/html")})
    desk = new_desk(folder, programs=RELEASED)
    claims = [desk.run("claim", "add", "--text", "So.", "--url", web.url("/t/ZM2"), "--save", "--allow-private"),
              desk.run("claim", "add", "--text", "And so.", "--url", "https://a.example/p/1?igsh=SENDERCODE%3D")]
    desk.programs = TODAY
    copies = [desk.run("blackout", claim, "--words", "SENDERCODE", "--yes") for claim in claims]
    places = [desk.json("chain", copy)["claim"]["places"][0] for copy in copies]
    same([place["url"] or place["archived"]["url"] for place in places],
         [web.url("/video"), "https://a.example/p/1"])
    same(found_in(desk.export(), ["SENDERCODE", "6800042", "/t/ZM2"]), set())


def a_black_out_of_a_name_publishes_no_sender_and_keeps_a_clean_address(folder, _):
    web = Web({"/t/ZM2": redirect("/video?u_code=SENDERCODE&user_id=6800042"),
               "/video": answer(b"<p>The pier closes.<p>By Zora Quill.", Content_Type="text/html")})
    clean = "https://news.example/video"
    for name, url, kept in ("short", web.url("/t/ZM2"), web.url("/video")), ("clean", clean, clean):
        desk = new_desk(folder, name, programs=RELEASED)
        page = desk.run("capture", web.url("/t/ZM2"), "--allow-private")
        claim = desk.run("claim", "add", "--text", "So.", "--url", url, "--capture", page)
        desk.programs = TODAY
        [place] = desk.json("chain", desk.run("blackout", claim, "--words", "Zora Quill"))["claim"]["places"]
        same(place["url"] or place["archived"]["url"], kept)
        same(found_in(desk.export(), ["SENDERCODE", "6800042", "/t/ZM2"]), set())


main([a_black_out_of_a_name_publishes_no_sender_and_keeps_a_clean_address,
      a_black_out_takes_the_code_and_the_short_link_and_keeps_the_address,
      a_new_import_leaves_senders_out, an_old_import_is_not_doubled, what_was_erased_stays_out,
      an_old_website_signs_nothing, the_inbox_lists_published_senders])
