# SPDX-License-Identifier: Apache-2.0
"""Assay states only what it knows of posts, transcripts, pages and sentences."""

import json

from pages import flat, page_of

from driver import check, main, new_desk, same
from driver.web import Web, answer, redirect

SPEECH = ["Good evening. The fee has", "doubled since May. We have lost", "300 jobs in a year, and",
          "everyone knows it.", "Thank you."]
TIMES = ["0:00", "0:07", "0:15", "1:01", "1:02:00"]
LABELS = [["0 seconds", "7 seconds", "15 seconds", "1 minute, 1 second", "1 hour, 2 minutes"],
          ["0 Sekunden", "7 Sekunden", "15 Sekunden", "1 Minute, 1 Sekunde", "1 Stunde, 2 Minuten"],
          ["0 seconde", "7\u00a0secondes", "15 secondes", "1 minute et 1 seconde", "1 heure et 2 minutes"]]
CONSENT = ("<title>Before you continue</title><h1>Before you continue</h1><p>We use cookies and data."
           + "<p>We deliver and maintain our services, and measure how they are used." * 20)
HTML = {"Content_Type": "text/html"}


def origin_of(desk, thread):
    copy = desk.run("capture", desk.write("thread.json", json.dumps(thread)), "--yes")
    claim = desk.run("claim", "add", "--text", "It sank.", "--capture", copy, "--quote", "It sank")
    return desk.json("chain", claim)["claim"]["places"][0]["archived"]["origin"] or {}


def message(**more):
    return {"messages": [{"type": "message", "date": "2026-03-01T10:00:00", "from": "Ann",
                          "text": "It sank.", **more}]}


def a_reaction_is_no_edit(folder, _):
    same(origin_of(new_desk(folder), message(edited="2026-03-01T11:00:00")), {})


def a_lost_poll_or_link_is_counted(folder, _):
    desk, url = new_desk(folder), "https://port.example/news/the-ferry"
    toot = {"id": "1", "account": {"acct": "ann"}, "content": "It sank."}

    def skeet(text):
        return {"uri": "at://did:plc:a/app.bsky.feed.post/1", "author": {"handle": "ann.example"},
                "record": {"text": text, "facets": [{"features": [{"uri": url}]}]}}

    for thread, count in [(message(poll={"question": "Why?"}), 1),
                          (message(text=["It sank. ", {"type": "text_link", "text": "See"}]), 1),
                          (toot | {"poll": {"options": [{"title": "Yes"}]}}, 1),
                          (toot | {"content": f"It sank. <a href='{url}'>See</a>"}, 1),
                          (toot | {"content": f"It sank. <a href='{url}'>{url}</a>"}, None),
                          (toot | {"content": f"It sank. <a href='{url}'>#ferry</a>"}, None),
                          (skeet("It sank. port.example/news/th..."), 1),
                          (skeet("It sank. port.example/news/the-ferry"), None)]:
        same([thread, origin_of(desk, thread).get("attachment_count")], [thread, count])


def labels_of_times_are_no_speech(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    for labels in LABELS:
        for gap in ("", "\n", " "):
            lines = "".join(gap.join(line) + "\n" for line in zip(TIMES, labels, SPEECH))
            file = desk.write("panel.txt", lines)
            posts = desk.json("thread", file, code=(0, 1))["posts"]
            same([flat(post["text"]) for post in posts], [" ".join(SPEECH)])
    for words in ("We have lost 300 jobs", "doubled since May"):
        claim = desk.run("claim", "add", "--text", "Jobs.", "--capture", file, "--quote", words, "--yes")
        page = page_of(node, claim)
        check("The quote is in the saved page." in page and "secondes" not in page, page)


def a_consent_page_is_warned_of_and_keeps_the_address(folder, _):
    desk = new_desk(folder)
    form = "<form action='https://consent.video.example/save'><button>Accept</button></form>"
    article = "<p>We use cookies. <button>OK</button>" + "<p>The ferry sank in May." * 40
    web = Web({"/short": redirect("/watch?v=1"), "/watch": redirect("/consent?continue=%2Fwatch"),
               "/consent": answer(CONSENT.encode(), **HTML), "/film": redirect("/m"),
               "/m": answer((CONSENT + form).encode(), **HTML),
               "/12": redirect("/12/age-of-consent"),
               "/12/age-of-consent": answer(article.encode(), **HTML)})
    for asked, kept, warns in (("/short", "/watch?v=1", True), ("/film", "/film", True),
                               ("/12", "/12/age-of-consent", False)):
        claim = desk.run("claim", "add", "--text", "It sank.", "--url", web.url(asked), "--save",
                         "--allow-private")
        same([asked, "consent to cookies" in flat(desk.said)], [asked, warns])
        place = desk.json("chain", claim)["claim"]["places"][0]
        same([place["archived"]["url"], place["archived"]["title"]], [web.url(kept), None])
        check(place["url"] in (None, web.url(asked), web.url(kept)), place["url"])
    web.close()


def only_a_statement_gets_the_rating(folder, _):
    chat = "27/03/2026 21:20 - Ana Lima: Bom dia\n27/03/2026 21:21 - Rui Costa: %s"
    for number, (lang, speaker, claim, wrong) in enumerate([
            ("hi", "", "शर्मा ने अस्पताल से दो करोड़ रुपये चुराए।", ["यह सच नहीं है कि डॉ. %s"]),
            ("ar", "", "خالد سرق مليوني دينار من ميزانية المستشفى.", ["نفت الوزارة أن د. %s"]),
            ("pt", "", "Silva desviou dois milhões de reais da merenda",
             ["É mentira que o Sr. %s.", "Dizem que a dra. %s.", "Nega o Insp. %s.", "%s⁉️",
              "%s‽", "**Alegação:**\n\n%s."]),
            ("pt", "", "Eu nunca recebi dinheiro da empresa de ônibus.", [chat]),
            ("pt", "Ivo Reis", "Eu nunca recebi dinheiro da empresa de ônibus.", [chat])]):
        desk = new_desk(folder, f"desk{number}")
        made = desk.add_claim(claim, "--lang", lang, *(["--speaker", speaker] if speaker else []))
        desk.add_verdict(made, "false", "No.")
        for frame in ["%s", *wrong]:
            text = desk.run("thread", desk.write("text.txt", frame % claim + "\n"), code=(0, 1))
            same([frame, "FALSE" in text], [frame, frame == "%s"])


main([a_reaction_is_no_edit, a_lost_poll_or_link_is_counted, labels_of_times_are_no_speech,
      a_consent_page_is_warned_of_and_keeps_the_address, only_a_statement_gets_the_rating])
