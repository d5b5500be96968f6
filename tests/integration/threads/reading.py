# SPDX-License-Identifier: Apache-2.0
"""The posts of files, as assay thread gives them."""

import io
import json
import quopri
import zipfile

from driver import check, main, new_ledger, same
from integration.threads.samples import ANN, BOB, FOLDER, QUOTED, TIME, discourse, sample

HN = "https://news.ycombinator.com/item?id=2"
REDDIT = "https://www.reddit.com/r/port/comments/a1/ferry/b2/"
DISCOURSE = "https://forum.example/t/ferry/7/2"
# The service, Bob's permalink, and how many posts are missing and deleted.
EXPECTED = {
    "algolia.json": ("Hacker News", HN, 0, 1),
    "hn.html": ("Hacker News", HN, 2, 0),
    "firebase.json": ("Hacker News", HN, 1, 1),
    "reddit.json": ("Reddit", REDDIT, 3, 1),
    "reddit-old.html": ("Reddit", REDDIT, 0, 0),
    "reddit-new.html": ("Reddit", REDDIT, 4, 0),
    "discourse.json": ("Discourse", None, 1, 1),
    "discourse.html": ("Discourse", DISCOURSE, 0, 0),
    "mastodon.json": ("Mastodon", "https://social.example/@bob/2", 1, 0),
    "bluesky.json": ("Bluesky", "https://bsky.app/profile/bob/post/2", 0, 1),
    "telegram.json": ("Telegram", None, 0, 0),
    "telegram.html": ("Telegram", None, 0, 0),
    "whatsapp.txt": ("WhatsApp", None, 0, 1),
}


def read(ledger, data, name="saved"):
    return ledger.json("thread", ledger.write(name, data))


def zipped(**members):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in members.items():
            archive.writestr(f"{name}.txt", text)
    return packed.getvalue()


def each_service_gives_its_posts(folder, start):
    ledger = new_ledger(folder, "reader")
    for name, expected in EXPECTED.items():
        thread = ledger.json("thread", FOLDER / name)
        ann, bob, *rest = thread["posts"]
        same((name, thread["service"], bob["url"], thread["missing_count"],
              sum(post["is_deleted"] and not post["text"] for post in rest)), (name, *expected))
        same((name, ann["author"], ann["text"], bob["author"], bob["text"], bob["quoted"]),
             (name, "ann", ANN, "bob", BOB, QUOTED))
        same((name, bob["time"]), (name, TIME[:-1] if name == "whatsapp.txt" else TIME))
        if name not in ("whatsapp.txt", "discourse.html"):
            same((name, bob["parent"]), (name, ann["post_id"]))


def files_are_read_as_people_save_them(folder, start):
    ledger = new_ledger(folder, "reader")
    chat = sample("whatsapp.txt")
    mhtml = (b'From: <Saved by Blink>\r\nMIME-Version: 1.0\r\nContent-Type: multipart/related;\r\n'
             b'\tboundary="Cut"\r\n\r\n--Cut\r\nContent-Type: text/html\r\n'
             b"Content-Transfer-Encoding: quoted-printable\r\n\r\n" +
             quopri.encodestring(sample("hn.html").encode()) + b"\r\n--Cut--\r\n")
    for data in (zipped(notes="Milk", _chat=chat), chat.replace("\n", "\r\n").encode("utf-8-sig"),
                 sample("reddit.json").encode("utf-16"), mhtml,
                 "HTTP/2 200\r\nserver: x\r\n\r\n" + sample("mastodon.json")):
        same([post["text"] for post in read(ledger, data)["posts"][:2]], [ANN, BOB])
    check(read(ledger, "<Media omitted>\n" + chat)["is_chat"], "a part of a chat is public")
    for text in ("2026-03-14 09:11:00 - INFO: up\n", "[00:01:02] Ann: Hello\n", '{"id": 1}'):
        same(read(ledger, text)["service"], None)


def copied_lines_keep_their_senders(folder, start):
    ledger = new_ledger(folder, "reader")
    for ann, bob in (("14/03/2026, 09:10 - Ann Lee: It sank.", "14/03/2026, 09:11 - Bob Day: At 9: no."),
                     ("[14.03.26, 09:10:00] Ann Lee: It sank.", "[14.03.26, 09:11:00] Bob Day: At 9: no."),
                     ("Ann Lee, [27.03.2026 21:20]\nIt sank.\n", "Bob Day, [27.03.2026 21:22]\nAt 9: no.\n")):
        posts = read(ledger, "\n".join((ann, bob.replace(" ", "\xa0"), ann, "")))["posts"]
        same([(post["author"], post["text"]) for post in posts],
             [("Ann Lee", "It sank."), ("Bob\xa0Day", "At\xa09:\xa0no."), ("Ann Lee", "It sank.")])


def escapes_of_json_are_decoded(folder, start):
    text = r"\"a\/b\" \u00e9 \ud83d\ude00 \ud83d \q"
    chat = '{"messages": [{"id": 1, "date": "%s", "from": "ann", "text": "%s"}]}' % (TIME, text)
    same(read(new_ledger(folder, "reader"), chat)["posts"][0]["text"], '"a/b" é 😀 \ufffd q')


def dates_are_read_in_the_phones_language(folder, start):
    ledger = new_ledger(folder, "reader")
    for stamp in ("3/14/26, 9:11\u202fPM -", "14/3/2026, 9:11 p.\xa0m. -", "14.03.26, 21:11 -",
                  "\u200e[14.03.26, 21:11:00]", "2026-03-14, 9:11 p.m. -", "[21:11, 14/03/2026]",
                  "14/03/26 21.11 -", "14.3.2026 klo 21.11 -", "[2026/3/14 晚上9:11:00]",
                  "١٤\u200f/٣\u200f/٢٠٢٦، ٩:١١ م -", "14/3/69 21:11 -", "14/03/2026 à 21:11 -",
                  "[21.11, 14/3/2026]", "14/3/26, 9:11 de la noche -",
                  "14/3/26, 9:11 at night -", "14/3/69 9:11 หลังเที่ยง -"):
        post, = read(ledger, f"{stamp} \u202a+44 7700\u202c: At 9: go\n")["posts"]
        same((stamp, post["author"], post["time"], post["text"]),
             (stamp, "+44 7700", "2026-03-14T21:11:00", "At 9: go"))


def unclear_dates_are_not_guessed(folder, start):
    ledger = new_ledger(folder, "reader")
    first = "3/4/26, 09:11 - ann: One\n"
    thread = read(ledger, first)
    check("unclear" in thread["problem"] and thread["posts"][0]["time"] is None, thread)
    for later, day in (("3/14/26", "2026-03-04"), ("14/4/26", "2026-04-03"),
                       ("4/1/26", "2026-03-04")):
        thread = read(ledger, f"{first}{later}, 09:11 - bob: Two\n")
        same((thread["problem"], thread["posts"][0]["time"][:10]), (None, day))


def a_cut_file_keeps_its_whole_posts(folder, start):
    ledger = new_ledger(folder, "reader")
    for name in EXPECTED:
        text = sample(name)
        thread = read(ledger, text[:text.index("11 - bob" if ".txt" in name else " sank, says")])
        check("cut off" in thread["problem"], name)
        same((name, [post["text"] for post in thread["posts"]]), (name, [ANN]))
    ledger.refuses("cut off", "thread", ledger.write("a.zip", zipped(_chat=ANN)[:-30]), code=3)
    ledger.refuses("no export", "thread", ledger.write("a.zip", zipped(notes=ANN)), code=3)


def odd_posts_stay_text(folder, start):
    ledger = new_ledger(folder, "reader")
    posts = [{"id": n, "in_reply_to_id": 3 - n, "url": "javascript:alert(1)",
              "account": {"acct": "<script>\x1b[2J\u202e\n" + "é" * 300}, "created_at": "soon",
              "content": "<script>alert(1)</script>Hi \ud83d \U0001f600"} for n in (1, 2)]
    first, _ = read(ledger, json.dumps(posts))["posts"]
    same((first["text"], first["url"], first["time"]), ("Hi \ufffd \U0001f600", None, None))
    check(first["author"].startswith("<script> [2J é") and len(first["author"].encode()) <= 256,
          first)


def long_and_deep_threads_are_whole(folder, start):
    ledger = new_ledger(folder, "reader")
    posts = read(ledger, json.dumps(discourse(range(120, 0, -1))))["posts"]
    same([int(post["post_id"]) for post in posts], list(range(1, 121)))
    deep = "".join(f'{{"id":{n},"author":"a","created_at":"{TIME}","children":['
                   for n in range(3000)) + "]}" * 3000
    same(read(ledger, deep)["posts"][-1]["parent"], "2998")


def notices_have_no_sender(folder, start):
    lines = ('ann renamed "Port" to "Ferry: news"', "ann nennt die Gruppe „Fähre: neu“",
             'bob 6": Hi', "“Cy”: Ho")
    thread = read(new_ledger(folder, "reader"), "".join(f"14.03.26, 21:11 - {it}\n" for it in lines))
    same([post["author"] for post in thread["posts"]], ['bob 6"', "“Cy”"])


def rarer_pages_keep_their_facts(folder, start):
    ledger = new_ledger(folder, "reader")
    page = f'<div class=subtext></div><div class=fatitem>{sample("hn.html")}</div>'
    same([post["author"] for post in read(ledger, page)["posts"]], ["ann", "bob"])
    archived = "https://web.archive.org/web/2026/" + HN
    thread = ledger.json("thread", FOLDER / "hn.html", "--url", archived[:-1] + "1")
    same(thread["posts"][1]["url"], archived)
    page = sample("reddit-old.html").replace('data-fullname="t1_b2"', "")
    check("t1_b2" not in page, page)
    same(read(ledger, page)["posts"][1]["post_id"], "t1_b2")
    page = '<shreddit-comment permalink="/comments/a/_/b"><div slot=comment>Hi</div></shreddit-comment>'
    same([post["text"] for post in read(ledger, page)["posts"]], ["Hi"])
    topic = discourse((1, 2))
    topic["post_stream"]["posts"][1]["post_type"] = 4
    check(read(ledger, json.dumps(topic))["is_chat"], "a whisper is public")


def work_is_limited_by_the_size(folder, start):
    ledger = new_ledger(folder, "reader")
    long = "a" * 30000
    for head, post in (
            (f'<link rel=canonical href="https://a.example/comments/{long}">',
             "<shreddit-post permalink=/a />"),
            (f'<a {long} class="thing comment">/comments/', "<br class=entry>"),
            (f'<a class="message default"><a class=from_name>{long}</a></a>',
             '<br class="message default joined">')):
        ledger.refuses("too large", "thread", ledger.write("a.html", head + post * 300), code=3)
    signs = "![[]()" * 300
    comment = {"kind": "t1", "data": {"id": "a", "body": f"> {QUOTED}\n\n{signs}"}}
    post, = read(ledger, json.dumps(comment))["posts"]
    same((post["text"], post["quoted"]), (signs, QUOTED))


def replies(*texts, parents=None):
    """Items of Hacker News, each of which answers the one before."""
    return json.dumps([{"id": n + 1, "parent": parents[n] if parents else n, "by": f"user{n}",
                        "time": 1773479460, "text": text} for n, text in enumerate(texts)])


def repeated_words_are_quoted(folder, start):
    ledger = new_ledger(folder, "reader")
    said = "Well. The ferry sank twice last winter. 渡轮沉没了两次。"
    for repeat in ('"The ferry sank twice last winter."', "„the ferry sank TWICE…“", "「渡轮沉没了两次」。",
                   "« The ferry sank twice »", "<i>The ferry sank twice</i>.", "_The ferry sank_",
                   '"The ferry sank<br>twice last winter."'):
        last = read(ledger, replies(said, "Hm.", f"Oh.<p>{repeat}<p>No."))["posts"][-1]
        same((repeat, last["text"], bool(last["quoted"])), (repeat, "Oh.\nNo.", True))
    for own in ("The ferry sank twice last winter.", '"The ferry never sank."', '"Well"',
                'I doubt that "the ferry sank twice"', "<i>The ferry</i> sank twice"):
        same((own, read(ledger, replies(said, own))["posts"][1]["quoted"] or None), (own, None))
    repeat = '"The ferry sank twice"'
    for thread in (replies("Hm.", repeat, said), replies("Hm.", said, repeat, parents=(0, 1, 1))):
        check(repeat in [post["text"] for post in read(ledger, thread)["posts"]], thread)
    chat = f"14/03/2026, 09:10 - ann: {said}\n14/03/2026, 09:11 - bob: {repeat}\nNo.\n"
    same(read(ledger, chat)["posts"][1]["quoted"], repeat)
    same(read(ledger, chat.replace("bob", "ann"))["posts"][1]["quoted"] or None, None)
    many = replies(said, *[repeat, '"The ferry sank"'] * 50, parents=[0] + [1] * 100)
    same({post["text"] for post in read(ledger, many)["posts"][1:]}, {None})
    bulletins = replies(*[f"*Bulletin of the harbour office, number {n:04}*" for n in range(2000)])
    check(not any(post["quoted"] for post in read(ledger, bulletins)["posts"]), "a new one repeats")


def pictures_of_emoji_are_words(folder, start):
    topic = discourse([1])
    topic["post_stream"]["posts"][0]["cooked"] = (
        '<p>Sure <img class="emoji" alt=":roll_eyes:"><img class="emoji emoji-custom" title="<3">'
        '<img src=a.png alt=Pier></p>')
    same(read(new_ledger(folder, "reader"), json.dumps(topic))["posts"][0]["text"], "Sure :roll_eyes:<3")


def a_forward_needs_no_origin(folder, start):
    ledger = new_ledger(folder, "reader")
    for more, author in (({"forwarded_from": None}, "ann (forwarded)"),
                         ({"forwarded_from": ""}, "ann (forwarded)"),
                         ({"forwarded_from": "cy"}, "ann (forwarded from cy)"),
                         ({"text": '"forwarded_from": null', "title": "forwarded_from"}, "ann")):
        chat = {"messages": [{"id": 1, "date": TIME, "from": "ann", "text": "Hi", **more}]}
        same(read(ledger, json.dumps(chat))["posts"][0]["author"], author)


def links_stay_on_the_host_that_was_named(folder, start):
    ledger = new_ledger(folder, "reader")
    reddit = ledger.write("a.json", sample("reddit.json").replace('"/r/', '"https://www.reddit.com/r/'))
    for file, host, link in (
            (FOLDER / "algolia.json", "hn.algolia.com", HN),
            (FOLDER / "algolia.json", "a.example", "https://a.example/item?id=2"),
            (FOLDER / "bluesky.json", "public.api.bsky.app", "https://bsky.app/profile/bob/post/2"),
            (FOLDER / "bluesky.json", "notbsky.app", "https://notbsky.app/profile/bob/post/2"),
            (reddit, "a.example", REDDIT.replace("www.reddit.com", "a.example"))):
        same(ledger.json("thread", file, "--url", f"https://{host}/x")["posts"][1]["url"], link)


main([repeated_words_are_quoted, pictures_of_emoji_are_words, a_forward_needs_no_origin,
      links_stay_on_the_host_that_was_named, copied_lines_keep_their_senders,
      escapes_of_json_are_decoded,
      each_service_gives_its_posts, files_are_read_as_people_save_them,
      dates_are_read_in_the_phones_language, unclear_dates_are_not_guessed,
      notices_have_no_sender, rarer_pages_keep_their_facts, work_is_limited_by_the_size,
      a_cut_file_keeps_its_whole_posts, odd_posts_stay_text, long_and_deep_threads_are_whole])
