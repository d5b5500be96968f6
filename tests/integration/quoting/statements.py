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

    def reddit(**more):
        post = {"id": "a1", "title": "It sank.", "author": "ann", "permalink": "/r/t/comments/a1/p/"}
        return [{"kind": "Listing", "data": {"children": [{"kind": "t3", "data": post | more}]}}]

    for thread, count in [(message(poll={"question": "Why?"}), 1),
                          (reddit(is_self=True, poll_data={"options": [{"text": "Yes"}]}), 1),
                          (reddit(is_self=False, url=url), 1),
                          (reddit(is_self=True, url="https://www.reddit.com/r/t/comments/a1/p/"), None),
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
            file = desk.write("panel.txt", lines.replace("0:15", "Chapter 2: Jobs\n0:15"))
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
    banner = "<title>Ferry</title>" + article + "<footer>Cookie policy</footer>"
    web = Web({"/s": redirect("/news"), "/news": answer(banner.encode(), **HTML),
               "/doi": redirect("/action/cookieAbsent"), "/story": redirect("/consent/tcf/story"),
               "/action/cookieAbsent": answer(CONSENT.encode(), **HTML),
               "/consent/tcf/story": answer(CONSENT.encode(), **HTML),
               "/short": redirect("/watch?v=1"), "/watch": redirect("/consent?continue=%2Fwatch"),
               "/consent": answer(CONSENT.encode(), **HTML), "/film": redirect("/m"),
               "/m": answer((CONSENT + form).encode(), **HTML),
               "/12": redirect("/12/age-of-consent"),
               "/12/age-of-consent": answer(article.encode(), **HTML)})
    for asked, kept, warns in (("/short", "/watch?v=1", True), ("/film", "/m", True),
                               ("/doi", "/doi", True), ("/story", "/story", True),
                               ("/s", "/news", False), ("/12", "/12/age-of-consent", False)):
        claim = desk.run("claim", "add", "--text", "It sank.", "--url", web.url(asked), "--save",
                         "--allow-private")
        same([asked, "consent to cookies" in flat(desk.said)], [asked, warns])
        place = desk.json("chain", claim)["claim"]["places"][0]
        same([place["archived"]["url"], place["archived"]["title"]],
             [web.url(kept), {"/m": "Before you continue", "/news": "Ferry"}.get(kept)])
        check(place["url"] in (None, web.url(asked), web.url(kept)), place["url"])
    web.close()


def only_a_statement_gets_the_rating(folder, _):
    for number, (lang, claim, wrong) in enumerate([
            ("hi", "शर्मा ने अस्पताल से दो करोड़ रुपये चुराए।", ["यह सच नहीं है कि डॉ. %s"]),
            ("ar", "خالد سرق مليوني دينار من ميزانية المستشفى.", ["نفت الوزارة أن د. %s"]),
            ("pt", "Silva desviou dois milhões de reais da merenda",
             ["É mentira que o Sr. %s.", "Dizem que a dra. %s.", "Nega o Insp. %s.", "%s⁉️",
              "%s‽", "**Alegação:**\n\n%s."]),
            ("it", "Rossi ha rubato i milioni dell'ospedale.",
             ["Dicono che il sig. %s", "Dicono che l'avv. %s", "Dicono che l’on. %s",
              "Non è vero che il on. %s"]),
            ("de", "Müller hat zwei Millionen aus der Klinik gestohlen.",
             ["Falsch ist die Meldung, Dr. med. %s", "Falsch ist die Meldung, Dipl.-Ing. %s"])]):
        desk = new_desk(folder, f"desk{number}")
        made = desk.add_claim(claim, "--lang", lang)
        desk.add_verdict(made, "false", "No.")
        for frame in ["%s", *wrong]:
            text = desk.run("thread", desk.write("text.txt", frame % claim + "\n"), code=(0, 1))
            same([frame, "FALSE" in text], [frame, frame == "%s"])


def the_first_person_is_rated_only_for_the_speaker(folder, _):
    claim = "Eu nunca recebi dinheiro da empresa de ônibus."
    chat = "27/03/2026 21:20 - Ana Lima: Bom dia\n27/03/2026 21:21 - Rui Costa: %s"
    debate = "ANA LIMA: Bom dia.\nRUI COSTA: %s\nANA LIMA: Sim.\nRUI COSTA: Não."
    for number, speaker in enumerate(["", "Ivo Reis", "Rui Costa"]):
        desk = new_desk(folder, f"desk{number}")
        made = desk.add_claim(claim, "--lang", "pt", *(["--speaker", speaker] if speaker else []))
        desk.add_verdict(made, "false", "No.")
        for frame in ("%s", chat, debate):
            text = desk.run("thread", desk.write("text.txt", frame % claim + "\n"), code=(0, 1))
            same([speaker, frame, "FALSE" in text],
                 [speaker, frame, speaker == "Rui Costa" and frame != "%s"])


def we_is_not_rated_for_an_unknown_speaker(folder, _):
    desk, claim = new_desk(folder), "We have built ten thousand new homes."
    desk.add_verdict(desk.add_claim(claim, "--speaker", "Ann Birch"), "false", "No.")
    text = desk.run("thread", desk.write("text.txt", f"Speech by Tom Reed\n\n{claim}\n"), code=(0, 1))
    check("FALSE" not in text and "Perhaps related" in text, text)


def a_quoted_first_person_is_not_the_author(folder, _):
    desk = new_desk(folder)
    for claim, is_rated in (("Birch said “I don't pay my taxes” in May.", True),
                            ("The “safe” ferry has killed my dog.", False)):
        desk.add_verdict(desk.add_claim(claim), "false", "No.")
        text = desk.run("thread", desk.write("text.txt", claim + "\n"), code=(0, 1))
        same([claim, "FALSE" in text], [claim, is_rated])


def struck_words_get_no_rating(folder, _):
    desk = new_desk(folder)
    desk.add_verdict(desk.add_claim("The harbor ferry is not safe for children."), "false", "No.")
    for word in ("not", "<del>not</del>"):
        toot = {"id": "1", "account": {"acct": "ann"},
                "content": f"<p>The harbor ferry is {word} safe for children."}
        text = desk.run("thread", desk.write("toot.json", json.dumps(toot)), code=(0, 1))
        same([word, "FALSE" in text], [word, word == "not"])


main([a_reaction_is_no_edit, a_lost_poll_or_link_is_counted, labels_of_times_are_no_speech,
      a_consent_page_is_warned_of_and_keeps_the_address, only_a_statement_gets_the_rating,
      the_first_person_is_rated_only_for_the_speaker, we_is_not_rated_for_an_unknown_speaker,
      a_quoted_first_person_is_not_the_author, struck_words_get_no_rating])
