# SPDX-License-Identifier: Apache-2.0
"""What the public finds through a node, and what it must not."""

import random

from driver import main, same
from integration.search.searching import SearchCorpus, ask, claim, verdict


def secrets_give_no_hits(folder, start):
    corpus = SearchCorpus(folder)
    corpus.write("p.txt", "Otters vote. The rest is about a walrus.")
    corpus.load_claims(
        claim("open", "Otters vote in the harbour.", places=[
            {"capture": "page", "quote": "Otters vote."}], sources=[
            {"key": "source", "url": "https://a.example/tip",
             "stance": "context", "note": "A narwhal told us."}]),
        claim("hidden", "Otters bribe a pelican."),
        captures=[{"key": "page", "file": "p.txt"}])
    corpus.run("hide", corpus.named["hidden"])
    corpus.run("hide", corpus.named["source"])
    corpus.by("harbor", "team", "profile", "--hold", "yes")
    corpus.load_claims(claim("draft", "Otters fear the albatross."))
    review = "https://desk.example/puffin-gannet-cormorant-heron"
    draft = corpus.by("harbor", "verdict", "add", corpus.named["open"],
                      "--rating", "false",
                      "--rationale", "Says a dolphin.", "--review-url", review)
    node = start(corpus, "--http", "127.0.0.1:0")
    for words in ("walrus", "narwhal", "pelican", "albatross", "dolphin",
                  review, "https://a.example/tip"):
        corpus.run("search", words)
        same((words, ask(node, q=words)["hits"]), (words, []))
    birds = "puffin gannet cormorant heron"
    corpus.finds("open", birds, command="similar")
    for query in ({"q": birds}, {"rating": "false"}, {"standing": "checked"}):
        same(ask(node, **query)["hits"], [])
    for words in ("", "otters", "otters -dolphin", "otters bribe a pelican"):
        page = ask(node, q=words, limit=1)
        same((corpus.keys(page["hits"]), page["next"]), ("open", None))
    corpus.by("harbor", "publish", draft)
    for words in ("dolphin", review, birds):
        same(corpus.keys(ask(node, q=words)["hits"]), "open")
    node.end()


def pages_have_each_claim_once(folder, start):
    """Also while claims arrive between the pages."""
    corpus = SearchCorpus(folder)
    inland = corpus.new_team("Inland")
    chance = random.Random(1)

    def words():
        return " ".join(chance.choices(["red", "fish", "boat", "x" * 40], k=3))

    claims = [claim(f"c{n}", words(), *(
        verdict(chance.choice(["true", "false"]), f"202{n % 3}-01-0{day + 1}",
                words(), team=team)
        for day, team in enumerate([corpus.team, inland][:chance.randrange(3)])),
                    speaker=chance.choice(["Ann", "Ben", None]),
                    places=[{"url": f"https://a.example/{i}"} for i in range(n % 4)])
              for n in range(60)]
    corpus.load_claims(*claims)
    node = start(corpus, "--http", "127.0.0.1:0")
    cases = [
        ({}, lambda c: True),
        ({"url": "https://a.example/1"}, lambda c: len(c["places"]) > 1),
        ({"standing": "contested"},
         lambda c: len({v["rating"] for v in c["verdicts"]}) > 1),
        ({"q": "red fish"}, lambda c: any(
            "red" in text and "fish" in text for text in
            [c["text"], *(v["rationale"] for v in c["verdicts"])]))]
    for sort in ("best", "newest", "spread", "speaker"):
        firsts = [ask(node, sort=sort, limit=9, **query) for query, _ in cases]
        corpus.by("harbor", "claim", "add", "--text", "red fish")
        for page, (query, fits) in zip(firsts, cases):
            hits = page["hits"]
            while page["next"]:
                page = ask(node, sort=sort, limit=9, after=page["next"], **query)
                hits += page["hits"]
            same(sorted(corpus.keys(hits).replace("?", "").split()),
                 sorted(c["key"] for c in claims if fits(c)))
    node.end()


main([secrets_give_no_hits, pages_have_each_claim_once])
