# SPDX-License-Identifier: Apache-2.0
"""Transcripts, captions and copied chats: their turns, and the ratings in them."""

import json
import random
import textwrap

from driver import check, main, new_desk, new_ledger, same

ONE, TWO = "The ferry sank twice last winter.", "It never did."
SPEAKERS = "Ann Birch", "Bob Cedar"

# Each form has the first two messages of a chat, as a messenger copies or exports them.
CHATS = (
    "Ann Birch, [27.03.2026 21:20]\n{}\n\nBob Cedar, [27.03.2026 21:22]\n{}\n",
    "Ann Birch, [3/27/26 9:20 PM]\n{}\n\nBob Cedar, [3/27/26 9:22 PM]\n{}\n",
    "Ann Birch, [Mar 27, 2026 at 9:20 PM]\n{}\n\nBob Cedar, [Mar 27, 2026 at 9:22 PM]\n{}\n",
    "Ann Birch, [27/3/2026 21.20]\n{}\n\nBob Cedar, [27/3/2026 21.22]\n{}\n",
    "> Ann Birch:\n{}\n\n> Bob Cedar:\n{}\n",
    "Ann Birch — Today at 9:20 PM\n{}\nBob Cedar — Today at 9:22 PM\n{}\n",
    "Ann Birch — 27/03/2026 21:20\n{}\nBob Cedar — 27/03/2026 21:22\n{}\n",
    "Ann Birch — 21:20\n{}\nBob Cedar — 21:22\n{}\n",
    "[27-Mar-26 09:20 PM] Ann Birch\n{}\n\n[27-Mar-26 09:22 PM] Bob Cedar\n{}\n",
    "[ Friday, 27 March 2026 21:20 ] Ann Birch: {}\n[ Friday, 27 March 2026 21:22 ] Bob Cedar: {}\n",
    "27/03/2026,21:20:00,Ann Birch,+447700900001,{}\n27/03/2026,21:22:00,Bob Cedar,+447700900002,{}\n",
    "27/03/2026;21:20:00;Ann Birch;+447700900001;{}\n27/03/2026;21:22:00;Bob Cedar;+447700900002;{}\n",
    "> 27/03/2026, 21:20 - Ann Birch: {}\n> 27/03/2026, 21:22 - Bob Cedar: {}\n",
    "2026-03-27 21:20:00 Ann Birch(1234567)\n{}\n\n2026-03-27 21:22:00 Bob Cedar(7654321)\n{}\n",
    '{{"date": "2026-03-27", "sender": "Ann Birch", "body": "{}"}}\n'
    '{{"date": "2026-03-27", "sender": "Bob Cedar", "body": "{}"}}\n',
    '{{"messages": [{{"senderName": "Ann Birch", "text": "{}"}}, {{"senderName": "Bob Cedar", "text": "{}"}}]}}',
    "21:20\tAnn Birch\t{}\n21:22\tBob Cedar\t{}\n",
    "[Ann Birch] [오후 9:20] {}\n[Bob Cedar] [오후 9:22] {}\n",
    "[21:20] <Ann Birch> {}\n[21:22] <Bob Cedar> {}\n",
    "[21:20] Ann Birch: {}\n[21:22] Bob Cedar: {}\n",
    "21:20:01 From Ann Birch to Everyone:\n\t{}\n21:21:05 From Bob Cedar to Ann Birch(Direct Message):\n\t{}\n",
    "[00:12] <Ann Birch> {}\n[00:13] <Bob Cedar> {}\n",
    "00:12\tAnn Birch\t{}\n08:13\tBob Cedar\t{}\n",
    "Ann Birch\n  9:20 PM\n{}\nBob Cedar\n  9:22 PM\n{}\n",
    "Ann Birch 2026/03/27 21:20\n{}\n\nBob Cedar 2026/03/27 21:22\n{}\n",
    "Ann Birch 2026/03/27 21:30\n{}\n\nBob Cedar 2026/03/27 21:30\n{}\n",
    "Ann Birch\n21:15\n{}\nBob Cedar\n21:15\n{}\n",
    "[00:00] <Ann Birch> {}\n[00:13] <Bob Cedar> {}\n",
    '{{"messages": [{{"sender_name": "Ann Birch", "timestamp_ms": 1774646400000, "content": "{}"}},'
    '{{"sender_name": "Bob Cedar", "timestamp_ms": 1774646520000, "content": "{}"}}]}}',
    '<!doctype html><div class="_a6-g"><h2 class="_a6-h">Ann Birch</h2><div class="_a6-p">{}</div>'
    '</div><div class="_a6-g"><h2 class="_a6-h">Bob Cedar</h2><div class="_a6-p">{}</div></div>')

TABLES = (
    "date,sender,text\n2026-03-27 21:20,Ann Birch,{}\n2026-03-27 21:21,Bob Cedar,{}\n",
    "Date;Author;Content\n27.03.2026 21:20;Ann Birch;{}\n27.03.2026 21:21;Bob Cedar;{}\n",
    'AuthorID,Author,Date,Content,Attachments\n'
    '"100000000000000007","Ann Birch","2026-03-27T21:20:00.000+00:00","{}",""\n'
    '"100000000000000008","Bob Cedar","2026-03-27T21:21:00.000+00:00","{}",""\n')

# Texts with times or colons, in which nobody takes turns.
DOCUMENTS = (
    "Agenda\n09:00 Opening: the mayor\n09:30 Keynote: our harbour\n10:30 Coffee\n",
    "Town meeting\n09:00 Opening: the mayor\n09:30 Panel: the ferry\n11:00 Panel: the bridge\n",
    "Ferries\nDover 09:00\nCalais 10:30\nBack\nCalais 12:00\nby sea\nDover 13:30\nEnd\n",
    "Opening  09:00\nThe mayor speaks.\nKeynote  09:30\nOn our harbour.\n",
    "Time\tTalk\tRoom\n09:00\tOpening\tMain hall\n09:30\tKeynote\tMain hall\n",
    "time,station,level\n2026-03-27 10:00,Eastport,1.2\n2026-03-27 11:00,Eastport,1.4\n",
    "time;station;level\n27.03.2026 10:00;Eastport;1,2\n27.03.2026 11:00;Eastport;1,4\n",
    "27.03.2026 10:00;Nord;+1,2;14\n27.03.2026 11:00;Nord;+1,4;15\n",
    "[10:00] ¡Gol de Ana Pérez.\n[10:09] Y otro. ¡Gol de Eva.\n",
    "2026-03-27 20:15 Casablanca (1942)\nA drama.\n2026-03-27 22:10 Metropolis (1927)\nSilent.\n",
    '[{"date": "2026-03-27", "sender": "The ministry", "title": "News", "text": "It is late."}]',
    "Ferry news\nPublished 27/03/2026 21:20\nUpdated 27/03/2026 21:40\nThe ferry is late.\n",
    "They wrote:\n\n> 2026-03-27 09:10 Police: Shut.\n\nThen:\n\n> 2026-03-27 09:50 Port: Open.\n",
    "From: Ann\nTo: Bob\nSubject: Ferry\n\nIt is late.\n",
    "12:00:01 INFO: up\n12:00:02 INFO: down\n" * 2,
    "Myth: The ferry sank.\nFact: It never did.\n",
    "".join("Photo: Ann.\n\nSource: Bob.\n\n" + "It is late.\n\n" * 9 for _ in range(3)))


def stamp(seconds, mark="."):
    return f"00:{seconds // 60:02}:{seconds % 60:02}{mark}000"


def cues(texts, head="WEBVTT\n\n", mark="."):
    return head + "".join(f"{at + 1}\n{stamp(at, mark)} --> {stamp(at + 1, mark)}\n{text}\n\n"
                          for at, text in enumerate(texts))


def lines_of(text, width):
    return textwrap.wrap(text, width, break_long_words=False, break_on_hyphens=False)


def subrip(text, width):
    lines = lines_of(text, width)
    return cues(["\n".join(lines[at:at + 2]) for at in range(0, len(lines), 2)], "", ",")


def rolling(text, width):
    """As YouTube's: each line comes word by word, alone, and above the next."""
    lines = lines_of(text, width)
    return cues([cue for above, line in zip([" ", *lines], lines) for cue in (
        f"{above}\n" + line.replace(" ", "<00:00:00.500><c> </c>"), f"{line}\n ")])


def copied(text, width):
    return "".join(f"{at // 60}:{at % 60:02}\n{line}\n" for at, line in enumerate(lines_of(text, width)))


def wrapped(text, width):
    return "\n".join(lines_of(text, width))


UNNAMED = wrapped, subrip, rolling, copied

# Each takes turns, which are pairs of a name and words.
NAMED = {
    "debate": lambda turns: "".join(f"{name}: {words}\n" for name, words in turns),
    "wrapped debate": lambda turns: "\n\n".join(wrapped(f"{name}: {words}", 72) for name, words in turns),
    "page": lambda turns: "<!doctype html>" + "".join(f"<p><b>{name}:</b> {words}" for name, words in turns),
    "Zoom": lambda turns: cues(f"{name}: {line}" for name, words in turns for line in lines_of(words, 40)),
    "voices": lambda turns: cues(f"<v {name}>{line}</v>" for name, words in turns for line in lines_of(words, 40)),
    "television": lambda turns: cues(line for name, words in turns for line in lines_of(f">> {name}: {words}", 32)),
    "Teams": lambda turns: "".join(f"{name}   0:{at:02}\n{words}\n\n" for at, (name, words) in enumerate(turns)),
    "Rev": lambda turns: "".join(f"{name} (01:{at:02}):\n{words}\n\n" for at, (name, words) in enumerate(turns)),
    "stamped": lambda turns: "".join(f"[00:00:{at:02}] {name}: {words}\n" for at, (name, words) in enumerate(turns)),
    "long": lambda turns: "".join(f"[{at * 9:02}:07] {name}: {words}\n" for at, (name, words) in enumerate(turns)),
    "short": lambda turns: "".join(f"[{at}:00] {name}: {words}\n" for at, (name, words) in enumerate(turns)),
    "tabs": lambda turns: "".join(f"00:{at:02}:00\t{name}\t{words}\n" for at, (name, words) in enumerate(turns)),
    "dash": lambda turns: "".join(f"{name} — 00:{at:02}:00\n{words}\n\n" for at, (name, words) in enumerate(turns)),
}


def read(ledger, text):
    return ledger.json("thread", ledger.write("saved", text))


def turns_in(thread):
    return [(post["author"], " ".join(post["text"].split())) for post in thread["posts"]]


def rated_in(thread):
    return [mark["claim"] for post in thread["posts"] for part in post["parts"]
            for mark in part["marks"] if mark["degree"] != "related"]


def rate_all(desk, texts):
    rows = "".join(json.dumps({"claimReviewed": text, "@type": "ClaimReview", "url": f"https://d.example/{at}",
                               "reviewRating": {"alternateName": "False"}}) + ","
                   for at, text in enumerate(texts))
    desk.run("import", desk.write("checks.json", f"[{rows[:-1]}]"), "--own", "--publish")


def a_copied_chat_is_private_and_has_its_senders(folder, _):
    ledger = new_ledger(folder, "reader")
    for form in CHATS:
        for text in form.format(ONE, TWO), "\ufeff" + form.format(ONE, TWO).replace("\n", "\r\n"):
            thread = read(ledger, text)
            same((form, thread["is_chat"], turns_in(thread)), (form, True, list(zip(SPEAKERS, (ONE, TWO)))))
    for form in TABLES:
        thread = read(ledger, form.format(ONE, TWO))
        same((form, thread["is_chat"], turns_in(thread)[1:]), (form, True, list(zip(SPEAKERS, (ONE, TWO)))))
    same(read(ledger, f"XERO — Today at 9:20 PM\n{ONE}\nKAT — Today at 9:21 PM\n{TWO}\n")["is_chat"], True)
    same(read(ledger, f"Ann (21:20:05): {ONE}\nBob (21:22:10): Hm.\nAnn (21:23:11): No.\n")["is_chat"], True)
    same(read(ledger, f"is ill\n[21:21, 27.3.2026] Ann: {ONE}\n")["is_chat"], True)
    same(read(ledger, CHATS[0].format(ONE, TWO))["posts"][1]["time"], "2026-03-27T21:22:00")
    same(turns_in(read(ledger, CHATS[-2].format("Caf\\u00c3\\u00a9", "Café"))), [(name, "Café") for name in SPEAKERS])


def other_documents_have_no_turns(folder, _):
    ledger = new_ledger(folder, "reader")
    for text in DOCUMENTS:
        thread = read(ledger, text)
        same((text, thread["is_chat"]), (text, False))
        check("INFO" in text or thread["service"] is None, text)


def checked_sentences_are_rated_in_every_form(folder, _):
    desk = new_desk(folder)
    chance = random.Random(1)
    things = "harbour ferry pier school dam tram bridge clinic".split()
    sentences = [f"We {chance.choice(('paid', 'lost', 'spent'))} {at + 2} million on the "
                 f"{things[at % 8]} of district {at * 7} last winter." for at in range(40)]
    rate_all(desk, sentences)
    turns = [(SPEAKERS[at % 2], f"Thank you. {' '.join(sentences[at * 4:at * 4 + 4])}") for at in range(10)]
    speech = " ".join(words for _, words in turns)
    for form in UNNAMED:
        thread = read(desk, form(speech, 42))
        same((form, turns_in(thread), len(set(rated_in(thread)))), (form, [(None, speech)], 40))
    for name, form in NAMED.items():
        thread = read(desk, form(turns))
        same((name, thread["is_transcript"], turns_in(thread), len(set(rated_in(thread)))),
             (name, True, turns, 40))


def wrapping_or_cutting_into_cues_adds_no_rating(folder, _):
    desk = new_desk(folder)
    claims = ONE, "La vacuna contiene un microchip.", "Szczepionki zawierają mikroczipy.", "疫苗里面含有芯片。"
    rate_all(desk, claims)
    frames = ("Es mentira que {}", "To nieprawda, że {}", "{} among teenagers only.", "{} Says Nobody.",
              '"{}." Lind lied.', "Myth: {}.", "It is a tale - {} - no more.", "Ask Dr. {}.", "{}?",
              "「{}。」是谣言。", "Not so... {}.", "{}.", "Hello.", "In 2020. {}.", "No U.S. {}.")
    chance = random.Random(2)
    for _ in range(12):
        text = " ".join(chance.choice(frames).format(chance.choice(claims)[:-1]) for _ in range(12))
        rated = rated_in(read(desk, text))
        for form in UNNAMED:
            width = chance.randint(1, 90)
            found = rated_in(read(desk, form(text, width)))
            check(all(found.count(each) <= rated.count(each) for each in found), (form, width, text))


def a_sentence_that_turns_cut_in_two_gets_no_rating(folder, _):
    desk = new_desk(folder)
    rate_all(desk, [ONE])
    words = "t" + ONE[1:-1]
    for text in (cues(["<v Ann Birch>It is a lie that", words + "."]),
                 cues([f"<v Ann Birch>{ONE[:-1]}", "is what he falsely says."]),
                 cues(["Ann Birch: It is a lie that", "Bob Cedar: Hm.", f"Ann Birch: {words}."]),
                 f"- Taxes rose. {ONE[:-1]}\n- that is a lie.\n"):
        same((text, rated_in(read(desk, text))), (text, []))
    same(len(rated_in(read(desk, cues(["Ann Birch: Hm", f"Bob Cedar: {ONE[:-1]}", "Ann Birch: No"])))), 1)


def an_abbreviation_is_no_sure_boundary(folder, _):
    desk = new_desk(folder)
    claims = "5 million people lost their jobs.", "Smith stole the money.", "Mai war der heißeste Monat."
    rate_all(desk, claims)
    for text in "Not even approx. {0}", "Between 2 and max. {0}", "It is false that Supt. {1}", "Der 1. {2}":
        same((text, rated_in(read(desk, text.format(*claims)))), (text, []))
    same(len(rated_in(read(desk, f"It was a hard year. {claims[0]}"))), 1)


def no_words_go_to_the_speaker_before(folder, _):
    ledger = new_ledger(folder, "reader")
    debate = "HOST: Hello.\nANN BIRCH: Hi.\nHOST: Go on.\nANN BIRCH: Yes{}\nHOST: Thanks.\n"
    for text, author in ((debate.format(f".\nBOB CEDAR, ONCE MAYOR OF THE TOWN: {TWO}"),
                          "BOB CEDAR, ONCE MAYOR OF THE TOWN"),
                         (debate.format(f".\nBob Cedar, once mayor of the town: {TWO}"), None),
                         *((debate.format(f".\n{head}{TWO}"), None) for head in (
                             "Q    ", "Q ", "Q\t", "Q.\u00a0", "Q\n", "van der Berg: ",
                             "al-Amin: ", "de la Cruz (by phone):\n")),
                         (debate.format(f".\nBOB CEDAR:\u00a0 {TWO}"), "BOB CEDAR"),
                         (debate.format(f" and we\nBOB CEDAR: {TWO}"), None),
                         (debate.format(f". HOST: {TWO}"), None),
                         (debate.format(f".\nHOST:{TWO}"), None),
                         (debate.format(f".\n(Zuruf von links: {TWO})"), None),
                         (debate.format(f".\n(BEGIN VIDEO CLIP)\n{TWO}\n(END VIDEO CLIP)"), None),
                         (debate.format(f".\n(Bob Cedar [SPD]: {TWO})"), None),
                         (debate.format(f".\n(Bob Cedar (Bonn) [SPD]: {TWO})"), None),
                         (debate.format(f".\n(BEGIN CLIP)\nBOB CEDAR: Hi.\n(END CLIP)\n{TWO}"), None),
                         (f"[00:00:01] HOST: Hi.\n[00:00:05] ANN: So.\nBOB CEDAR: {TWO}\n"
                          "[00:00:25] HOST: So.\n", None),
                         (cues([">> HOST: Hi.", f">> ANN: Well. HOST: {TWO}"]), None),
                         (cues([">> ANN: Well?", f"— {TWO}"]), None),
                         (cues([f">> ANN: Well? - {TWO}"]), None),
                         (cues([f'>> ANN: "It is free" - A LIE. {TWO}']), None),
                         (cues([f">> ANN: Hi. (laughs) - {TWO}"]), None),
                         (cues([f">> ANN: I was going to-- - {TWO}"]), None),
                         (cues(['>> ANN: "It is free"', f"— A LIE. {TWO}"]), None),
                         (f"[00:00:01] HOST: Hi.\n[00:00:05] ANN: I said in\nNew York: {TWO}\n"
                          "[00:00:25] HOST: So.\n", "ANN"),
                         (cues([">> HOST: Hi.", f">> ANN: Well? - {TWO} HOST: So."]), None),
                         (cues([f">> ANN: Well - so. {TWO}"]), "ANN"),
                         (debate.format(f".\n(APPLAUSE)\n{TWO}"), "ANN BIRCH"),
                         (debate.format(f".\n[Applause] I say: yes. {TWO}"), "ANN BIRCH"),
                         (debate.format(f"\n(source: the budget). {TWO}"), "ANN BIRCH"),
                         (debate.format(f".\nM. Dupont. – {TWO}"), None),
                         (cues([f">> ANN: Well?\n- {TWO}"]), None),
                         (cues([">> ANN: Hi.", f"[Bob] {TWO}"]), None),
                         (cues([">> ANN: Hi.", "[Applause]", TWO]), "ANN"),
                         (cues([f"<v Ann Birch>Hi.</v> <v Bob Cedar>{TWO}</v>"]), "Bob Cedar"),
                         (cues([f"&gt;&gt; ANN: Hi. &gt;&gt; BOB: {TWO}"]), "BOB")):
        same((text, [name for name, words in turns_in(read(ledger, text)) if TWO in words]), (text, [author]))


def a_turn_is_quoted_with_its_speaker(folder, _):
    desk = new_desk(folder)
    turns = [(SPEAKERS[0], f"They say that {ONE}"), (SPEAKERS[1], TWO)] + [(name, "Well.") for name in SPEAKERS]
    for text, speaker, names_file in ((NAMED["debate"](turns), SPEAKERS[0], True),
                                      (NAMED["Zoom"](turns), SPEAKERS[0], False),
                                      (f"Claim: {ONE}\nFact: {TWO}\n\nClaim: Hm.\nFact: No.\n", None, True),
                                      (rolling(turns[0][1], 20), None, False)):
        capture = desk.run("capture", desk.write("talk", text))
        claim = desk.add_claim("It sank.", "--capture", capture, "--quote", ONE)
        desk.add_verdict(claim, "false", "No.")
        found = desk.json("chain", claim)["claim"]
        same((found["speaker"], capture in json.dumps(found["places"][0]["capture"])), (speaker, names_file))
        check(claim in rated_in(read(desk, text)), text)


def a_denial_behind_a_dash_gets_no_rating(folder, _):
    desk = new_desk(folder)
    words = "The ferry is free for all children in the U.S."
    claim = desk.add_claim(words)
    desk.add_verdict(claim, "false", "No.")
    check(claim in rated_in(read(desk, cues([f">> ANN: {words}"]))), "no rating")
    for text in f"{words} - said nobody ever.", f'"{words}" — is a lie.', f'"{words[:-1]}" - is a lie.', \
            f'"{words}" - A LIE.':
        for form in text, cues([f">> ANN: {text}"]), cues([f">> ANN: {text}".replace('" ', '"\n')]):
            check(claim not in rated_in(read(desk, form)), form)


def a_note_on_a_quote_comes_once(folder, _):
    desk = new_desk(folder)
    talk = desk.write("talk.txt", "Ann Birch: We can't pay.\nBob Cedar: So?\nAnn Birch: No.\nBob Cedar: No.\n")
    desk.add_claim("They can.", "--capture", talk, "--quote", "We can")
    same([desk.said.count(words) for words in ("cuts a word", 'those of "Ann Birch"')], [1, 1])
    desk.refuses("--speaker", "claim", "add", "--text=No.", "--capture", talk, "--quote=No.", code=3)


main([a_note_on_a_quote_comes_once, a_denial_behind_a_dash_gets_no_rating,
      a_copied_chat_is_private_and_has_its_senders, other_documents_have_no_turns,
      checked_sentences_are_rated_in_every_form, wrapping_or_cutting_into_cues_adds_no_rating,
      a_sentence_that_turns_cut_in_two_gets_no_rating, no_words_go_to_the_speaker_before,
      an_abbreviation_is_no_sure_boundary, a_turn_is_quoted_with_its_speaker])
