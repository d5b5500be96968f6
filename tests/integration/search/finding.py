# SPDX-License-Identifier: Apache-2.0
"""assay search and assay similar, as docs/fact-checkers/search.md describes
them."""

import json
import os
import pty
import subprocess

from driver import check, main, same
from integration.search.searching import SearchCorpus, claim, marked, verdict


def words_are_ranked_and_marked(folder, _):
    corpus = SearchCorpus(folder)
    corpus.write("p.html", f"<script>gull</script><p>{'Water. ' * 80}The old "
                 f"<b>bridge</b> creaks. {'Sand. ' * 80}")
    corpus.load_claims(
        claim("phrase", "The old bridge fell.",
              verdict("false", rationale="The old bridge stands.")),
        claim("words", "The bridge is old."),
        claim("speaker", "A bridge costs a toll.", speaker="Old Zoë Weiß"),
        claim("rationale", "Ships wait.",
              verdict("true", rationale="At the old bridge.")),
        claim("note", "Cars wait.", sources=[
            {"url": "https://a.example/", "stance": "context",
             "note": "An old map of the bridge."}]),
        claim("chinese", "新冠疫苗含有芯片。"), claim("thai", "มะนาวรักษามะเร็งได้"),
        captures=[{"key": "page", "file": "p.html"}],
        challenges=[{"on": "words", "reason": "Rebuilt in spring."}])
    hits = corpus.finds("phrase words speaker rationale note page", "old bridge")
    same(marked(hits[1]), "The [bridge] is [old].")
    passage = marked(hits[-1])
    check("[old] [bridge] creaks" in passage and len(passage) < 300, passage)
    corpus.finds("phrase rationale page", "“old bridge”")
    corpus.finds("speaker words page", "brid* -wait -fell")
    same(marked(corpus.finds("speaker", "ZOE weiss")[0]), "Old [Zoë] [Weiß]")
    same(marked(corpus.finds("chinese", "疫苗")[0]), "新冠[疫苗]含有芯片。")
    corpus.finds("thai", "มะเร็ง")
    corpus.finds("words", "spring")
    for nothing in ("gull", "苗疫", "???", 'head:( NEAR "old OR'):
        corpus.finds("", nothing)
    text = corpus.run("search", "fell")
    check(text.index("FALSE") < text.index("[fell]"), text)


def filters_and_orders(folder, _):
    corpus = SearchCorpus(folder)
    inland = corpus.new_team("Inland")
    places = [{"url": f"https://a.example/{n}"} for n in range(3)]
    corpus.load_claims(
        claim("a", "Tax one.", verdict("false", "2019-03-01"),
              verdict("true", "2023-01-01", team=inland), topics=["Économie"],
              speaker="The Mayor", lang="pt-BR"),
        claim("b", "Tax two.", verdict("false", "2021-01-01", key="vb"),
              speaker="the mayor", places=places),
        claim("c", "Tax three.", verdict("true", "2020-01-01", team=inland),
              team=inland, speaker="A Clerk", places=places[:1]),
        claim("d", "Tax four.", speaker="Facebook posts"))
    corpus.finds("d a b c")
    corpus.finds("d a b c", "tax", "--sort", "newest")
    corpus.finds("d b a", "--team", "Harbor")
    corpus.finds("b a", "--rating", "false")
    corpus.finds("", "--rating", "false", "--team", "Inland")
    corpus.finds("a", "tax", "--topic", "economie", "--lang", "pt")
    corpus.finds("c a", "--since", "2019-01-01", "--until", "2021-01-01")
    corpus.finds("d", "--standing", "none")
    corpus.finds("a", "--standing", "contested")
    corpus.finds("b c d a", "claims", "--sort", "spread", command="list")
    corpus.finds("b a c d", "--sort", "speaker")
    corpus.finds("b a", "--speaker", "the Mayor", "--sort", "spread")
    corpus.by("harbor", "link", corpus.named["b"], "same-as", corpus.named["d"])
    corpus.finds("d a b c", "--standing", "checked")
    corpus.by("harbor", "link", corpus.named["d"], "same-as", corpus.named["c"])
    corpus.finds("d a b c", "--standing", "contested")
    corpus.by("harbor", "retract", corpus.named["vb"], "--reason", "Wrong.")
    corpus.finds("b", "--corrected")
    corpus.finds("a", "--standing", "contested")
    corpus.by("harbor", "retract", corpus.named["d"], "--reason", "Twice.")
    corpus.finds("", "four")
    corpus.finds("d", "four", "--withdrawn")


def addresses_find_their_checks(folder, _):
    corpus = SearchCorpus(folder)
    post = "https://twitter.com/ann/status/123"
    corpus.write("p.txt", "Words.")
    corpus.load_claims(
        claim("made", "Otters vote.", verdict(
            "false", review_url="https://desk.example/weasel-ballot-hoax/"),
              places=[{"capture": "page"}]),
        claim("bare", "https://c.example/1"),
        claim("cited", "Seals sing.",
              sources=[{"url": post, "stance": "context"}]),
        captures=[{"key": "page", "file": "p.txt", "url": post},
                  {"key": "lone", "file": "p.txt",
                   "url": "https://bücher.example/ü"}])
    hits = corpus.finds("made cited", "https://x.com/i/status/123?s=20")
    same([hit["match"]["field"] for hit in hits], ["appearance", "source"])
    corpus.finds("made", "desk.example/weasel-ballot-hoax?utm_source=mail")
    corpus.finds("lone", "https://bücher.example/ü")
    corpus.finds("bare", "c.example/1")
    corpus.finds("", post + "4")
    check(corpus.finds("made cited", post, command="similar")[0]["is_likely"],
          "the claim of a post is not the likely one")
    corpus.finds("made", "https://b.example/weasels-ballots", command="similar")


def checks_by_others_are_found(folder, _):
    corpus = SearchCorpus(folder)
    corpus.by("harbor", "team", "profile", "--url", "https://harbor.example/")
    corpus.by("harbor", "import", corpus.write("review.json", json.dumps({
        "@type": "ClaimReview", "claimReviewed": "Otters vote.",
        "url": "https://hill.example/1", "datePublished": "2019-05-01",
        "author": {"name": "Hill"},
        "reviewRating": {"alternateName": "False"}})))
    hit, = corpus.finds("?", "--rating", "false", "--until", "2020-01-01")
    same(hit["claim"]["other_checks"][0]["desk"], "Hill")
    same(hit["claim"]["joint_standing"]["name"], "none")


def similar_claims(folder, _):
    corpus = SearchCorpus(folder)
    text = "Mayor Lind closed 12 schools in the harbour district."
    corpus.load_claims(claim("schools", text, verdict("false")),
                       claim("ferry", "The harbour ferry runs on cooking oil."),
                       claim("german", "Kinder in Häusern.", lang="de"),
                       claim("chinese", "新冠疫苗含有芯片。"))

    def first(keys, words):
        return corpus.finds(keys, words, command="similar")[0]

    check(first("schools ferry", "Wow!! #MayorLind is closing 12 shcools, "
                "whole harbour district https://t.co/x")["is_likely"], "no lead")
    check(not first("ferry", "Oil is dear.")["is_likely"], "one word is enough")
    hit = first("schools ferry", text.replace("12", "40"))
    same((hit["differences"], hit["is_likely"]), (["number"], False))
    check("except for a name" in corpus.run("similar", text.replace("Lind", "Oz")),
          "the name is not mentioned")
    first("german", "Haus")
    first("chinese", "听说疫苗里有芯片")
    first("ferry", corpus.named["schools"])
    corpus.run("similar", "Penguins fly.", code=1)
    check("another language" in corpus.said, corpus.said)
    ours, theirs = pty.openpty()
    done = subprocess.run(
        corpus.command("claim", "add", "--text", text),
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=theirs,
        check=True)
    os.write(theirs, b"END")
    said = b""
    while not said.endswith(b"END"):
        said += os.read(ours, 4096)
    check(b"Likely" in said and b"ferry" not in said, said)
    same(len(done.stdout.split()), 1)
    corpus.by("harbor", "claim", "add", "--text", text)
    check("Likely" not in corpus.said, "a script got the hint")


def wrong_input_is_explained(folder, _):
    corpus = SearchCorpus(folder)
    for code, advice, *words in (
            (2, "Copy it", "search", "--after", "r1-1"),
            (2, "not a standing", "search", "--standing", "odd"),
            (2, "not an order", "search", "--sort", "odd"),
            (2, "list of claims", "list", "verdicts", "--sort", "spread"),
            (3, "assay similar", "search", "word " * 65),
            (3, "16384", "similar", "word " * 4000),
            (1, "No matching", "search")):
        corpus.run(*words, code=code)
        check(advice in corpus.said, corpus.said)


main([words_are_ranked_and_marked, filters_and_orders,
      addresses_find_their_checks, checks_by_others_are_found,
      similar_claims, wrong_input_is_explained])
