# SPDX-License-Identifier: Apache-2.0
"""assay search and assay similar, as docs/fact-checkers/search.md describes
them."""

import json
import os
import pty
import subprocess

from shelf import Shelf, check, claim, marked, nodes, same, verdict


def words_are_ranked_and_marked(folder, _):
    shelf = Shelf(folder)
    shelf.file("p.html", f"<script>gull</script><p>{'Water. ' * 80}The old "
               f"<b>bridge</b> creaks. {'Sand. ' * 80}")
    shelf.load(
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
    hits = shelf.finds("phrase words speaker rationale note page", "old bridge")
    same(marked(hits[1]), "The [bridge] is [old].")
    passage = marked(hits[-1])
    check("[old] [bridge] creaks" in passage and len(passage) < 300, passage)
    shelf.finds("phrase rationale page", "“old bridge”")
    shelf.finds("speaker words page", "brid* -wait -fell")
    same(marked(shelf.finds("speaker", "ZOE weiss")[0]), "Old [Zoë] [Weiß]")
    same(marked(shelf.finds("chinese", "疫苗")[0]), "新冠[疫苗]含有芯片。")
    shelf.finds("thai", "มะเร็ง")
    shelf.finds("words", "spring")
    for nothing in ("gull", "苗疫", "???", 'head:( NEAR "old OR'):
        shelf.finds("", nothing)
    text = shelf("search", "fell")
    check(text.index("FALSE") < text.index("[fell]"), text)


def filters_and_orders(folder, _):
    shelf = Shelf(folder)
    inland = nodes.new_team(shelf.path, "Inland")
    places = [{"url": f"https://a.example/{n}"} for n in range(3)]
    shelf.load(
        claim("a", "Tax one.", verdict("false", "2019-03-01"),
              verdict("true", "2023-01-01", team=inland), topics=["Économie"],
              speaker="The Mayor", lang="pt-BR"),
        claim("b", "Tax two.", verdict("false", "2021-01-01", key="vb"),
              speaker="the mayor", places=places),
        claim("c", "Tax three.", verdict("true", "2020-01-01", team=inland),
              team=inland, speaker="A Clerk", places=places[:1]),
        claim("d", "Tax four.", speaker="Facebook posts"))
    shelf.finds("d a b c")
    shelf.finds("d a b c", "tax", "--sort", "newest")
    shelf.finds("d b a", "--team", "Harbor")
    shelf.finds("b a", "--rating", "false")
    shelf.finds("", "--rating", "false", "--team", "Inland")
    shelf.finds("a", "tax", "--topic", "economie", "--lang", "pt")
    shelf.finds("c a", "--since", "2019-01-01", "--until", "2021-01-01")
    shelf.finds("d", "--standing", "none")
    shelf.finds("a", "--standing", "contested")
    shelf.finds("b c d a", "claims", "--sort", "spread", command="list")
    shelf.finds("b a c d", "--sort", "speaker")
    shelf.finds("b a", "--speaker", "the Mayor", "--sort", "spread")
    shelf.sign("link", shelf.ids["b"], "same-as", shelf.ids["d"])
    shelf.finds("d a b c", "--standing", "checked")
    shelf.sign("link", shelf.ids["d"], "same-as", shelf.ids["c"])
    shelf.finds("d a b c", "--standing", "contested")
    shelf.sign("retract", shelf.ids["vb"], "--reason", "Wrong.")
    shelf.finds("b", "--corrected")
    shelf.finds("a", "--standing", "contested")
    shelf.sign("retract", shelf.ids["d"], "--reason", "Twice.")
    shelf.finds("", "four")
    shelf.finds("d", "four", "--withdrawn")


def addresses_find_their_checks(folder, _):
    shelf = Shelf(folder)
    post = "https://twitter.com/ann/status/123"
    shelf.file("p.txt", "Words.")
    shelf.load(
        claim("made", "Otters vote.", verdict(
            "false", review_url="https://desk.example/weasel-ballot-hoax/"),
            places=[{"capture": "page"}]),
        claim("bare", "https://c.example/1"),
        claim("cited", "Seals sing.",
              sources=[{"url": post, "stance": "context"}]),
        captures=[{"key": "page", "file": "p.txt", "url": post},
                  {"key": "lone", "file": "p.txt",
                   "url": "https://bücher.example/ü"}])
    hits = shelf.finds("made cited", "https://x.com/i/status/123?s=20")
    same([hit["match"]["field"] for hit in hits], ["appearance", "source"])
    shelf.finds("made", "desk.example/weasel-ballot-hoax?utm_source=mail")
    shelf.finds("lone", "https://bücher.example/ü")
    shelf.finds("bare", "c.example/1")
    shelf.finds("", post + "4")
    check(shelf.finds("made cited", post, command="similar")[0]["is_likely"],
          "the claim of a post is not the likely one")
    shelf.finds("made", "https://b.example/weasels-ballots", command="similar")


def checks_by_others_are_found(folder, _):
    shelf = Shelf(folder)
    shelf.sign("team", "profile", "--url", "https://harbor.example/")
    shelf.sign("import", shelf.file("review.json", json.dumps({
        "@type": "ClaimReview", "claimReviewed": "Otters vote.",
        "url": "https://hill.example/1", "datePublished": "2019-05-01",
        "author": {"name": "Hill"},
        "reviewRating": {"alternateName": "False"}})))
    hit, = shelf.finds("?", "--rating", "false", "--until", "2020-01-01")
    same(hit["claim"]["other_checks"][0]["desk"], "Hill")
    same(hit["claim"]["joint_standing"]["name"], "none")


def similar_claims(folder, _):
    shelf = Shelf(folder)
    text = "Mayor Lind closed 12 schools in the harbour district."
    shelf.load(claim("schools", text, verdict("false")),
               claim("ferry", "The harbour ferry runs on cooking oil."),
               claim("german", "Kinder in Häusern.", lang="de"),
               claim("chinese", "新冠疫苗含有芯片。"))

    def first(keys, words):
        return shelf.finds(keys, words, command="similar")[0]

    check(first("schools ferry", "Wow!! #MayorLind is closing 12 shcools, "
                "whole harbour district https://t.co/x")["is_likely"], "no lead")
    check(not first("ferry", "Oil is dear.")["is_likely"], "one word is enough")
    hit = first("schools ferry", text.replace("12", "40"))
    same((hit["differences"], hit["is_likely"]), (["number"], False))
    check("except for a name" in shelf("similar", text.replace("Lind", "Oz")),
          "the name is not mentioned")
    first("german", "Haus")
    first("chinese", "听说疫苗里有芯片")
    first("ferry", shelf.ids["schools"])
    shelf("similar", "Penguins fly.", code=1)
    check("another language" in shelf.said, shelf.said)
    ours, theirs = pty.openpty()
    done = subprocess.run(
        [nodes.ASSAY, "--ledger", shelf.path, "claim", "add", "--text", text],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=theirs,
        check=True)
    os.write(theirs, b"END")
    said = b""
    while not said.endswith(b"END"):
        said += os.read(ours, 4096)
    check(b"Likely" in said and b"ferry" not in said, said)
    same(len(done.stdout.split()), 1)
    shelf.sign("claim", "add", "--text", text)
    check("Likely" not in shelf.said, "a script got the hint")


def wrong_input_is_explained(folder, _):
    shelf = Shelf(folder)
    for code, advice, *words in (
            (2, "Copy it", "search", "--after", "r1-1"),
            (2, "not a standing", "search", "--standing", "odd"),
            (2, "not an order", "search", "--sort", "odd"),
            (2, "list of claims", "list", "verdicts", "--sort", "spread"),
            (3, "assay similar", "search", "word " * 65),
            (3, "16384", "similar", "word " * 4000),
            (1, "No matching", "search")):
        shelf(*words, code=code)
        check(advice in shelf.said, shelf.said)


nodes.main([words_are_ranked_and_marked, filters_and_orders,
            addresses_find_their_checks, checks_by_others_are_found,
            similar_claims, wrong_input_is_explained])
