# SPDX-License-Identifier: Apache-2.0
"""The examples of docs/fact-checkers/threads.md."""
import json

from driver import check, main, web
from driver.guide import Guide, html
from integration.threads.samples import discourse, sample

SPEECH = "Good evening. The new ferry cuts the crossing to 20 minutes. Tickets will cost less.\n"
CHAT = """27/03/2026, 21:20 - Ida Roth: The pier closes on Friday, they say.
27/03/2026, 21:21 - Tom Reed: My door code is 4711.
27/03/2026, 21:22 - Ida Roth: Tickets are free on Sunday, too.
"""


def the_examples_work(folder, _):
    guide = Guide("threads", folder).begin_with_ferry_check()
    guide.words.update({"--brief": "--brief --allow-private",
                        "https://forum.example.org/t/pier/8": "example.org/t/pier/8"})
    topic = discourse([1, 2], total=2)
    topic["post_stream"]["posts"][1]["cooked"] = "<p>The ferry is old. It sank twice.</p>"
    posts = web.answer(json.dumps(topic).encode(), Content_Type="application/json")
    guide.site.answers.update({
        "/t/ferry/7": html('<meta name="generator" content="Discourse 3.4">The ferry'),
        "/t/ferry/7.json": posts, "/t/7.json": posts})
    for name, text in {"speech.txt": SPEECH, "chat.txt": CHAT, "thread.html": sample("hn.html"),
                       "debate.txt": guide.fenced("ANN BIRCH")}.items():
        (guide.folder / name).write_text(text, encoding="utf-8")

    def the_post_gives_the_speaker():
        check("sank twice" in guide.type("assay search --speaker user2"), "no claim by user2")

    def the_chat_stays():
        guide.type('assay verdict add "pier closes" --rating false --rationale "It stays open."')
        guide.type("assay publish verdict1...")
        with open(guide.ledger().export("export", "--all", "--captures"), "rb") as file:
            public = file.read()
        check(b"The pier closes on Friday" in public, "the quote is missing")
        check(b"door code" not in public and b"Ida Roth" not in public, "the chat has left")

    def two_checks_wait():
        said = ["The quay is new.", "The pier is rotten."]
        (guide.folder / "thread.txt").write_text("\n\n".join(said), encoding="utf-8")
        guide.type("assay team profile --hold yes")
        for text in said:
            guide.type(f'assay claim add --text "{text}" --capture thread.txt --quote "{text}"')
            guide.type('assay verdict add claim1... --rating false --rationale "It is not."')

    def one_has_a_proof():
        check(len(list((guide.folder / "proofs").iterdir())) == 1, "not one proof")

    publishing = "Publish a thread's checks at once"
    guide.follow(before={publishing: two_checks_wait},
                 after={publishing: one_has_a_proof, "Quoting a post": the_post_gives_the_speaker,
                        "Chats": the_chat_stays})


if __name__ == "__main__":
    main([the_examples_work])
