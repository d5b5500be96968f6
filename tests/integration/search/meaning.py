# SPDX-License-Identifier: Apache-2.0
"""Claims by meaning, with an operator's own server (docs/operators/growing.md)."""

import contextlib
import pathlib
import sqlite3
import threading

from driver import Clock, check, main, same, until
from integration.search.searching import SearchCorpus, ask, claim, verdict
from integration.search.word_model import WordModel, foreign

OTTERS = "Otters bribed harbour voters"


def with_model(folder, *claims):
    corpus, model = SearchCorpus(folder), WordModel()
    corpus.load_claims(*claims)
    corpus.run("model", "use", model.url)
    return corpus, model


def vectors(corpus):
    with contextlib.closing(sqlite3.connect(corpus.index)) as db:
        return dict(db.execute("SELECT claim, vector FROM vectors"))


def end_rest(corpus):
    pathlib.Path(corpus.path, "model", "resting").unlink(missing_ok=True)


def another_language_is_found_but_never_likely(folder, start):
    corpus, model = with_model(
        folder, claim("theirs", foreign(OTTERS + " today again"), lang="eo"),
        *(claim(f"c{n}", f"{OTTERS} {n}x", lang="en") for n in range(130)))
    same(model.texts[5], f"{OTTERS} 129x")
    hit = corpus.json("similar", OTTERS)["hits"][4]
    same((corpus.keys([hit]), hit["closeness"], hit["is_likely"]),
         ("theirs", "related", False))
    corpus.finds("theirs", "--lang", "eo", OTTERS, command="similar")
    node = start(corpus, "--http", "127.0.0.1:0")
    same(corpus.keys(ask(node, q=OTTERS + " 7x")["hits"]).split()[::-1][0], "theirs")
    corpus.by("harbor", "team", "profile", "--hold", "yes")
    corpus.load_claims(claim("draft", foreign(OTTERS + " 7x"), lang="eo"))
    until(lambda: len(vectors(corpus)) == 132, "the node makes the draft's vector")
    same(corpus.keys(ask(node, q=OTTERS + " 7x")["hits"]).split()[::-1][0], "theirs")
    node.end()
    corpus.run("model", "off")
    same(corpus.json("similar", OTTERS)["meaning"], "off")


def a_filter_comes_before_the_nearest(folder, _):
    corpus, _ = with_model(
        folder, claim("theirs", foreign(OTTERS + " today again"),
                      verdict("false"), lang="fr"),
        *(claim(f"c{n}", f"{OTTERS} {n}x", lang="pt") for n in range(130)))
    same(corpus.keys(corpus.json("similar", OTTERS)["hits"][4:]), "theirs")
    corpus.load_claims(claim("nearer", foreign(OTTERS), lang="fr"))
    corpus.finds("theirs", "--standing", "checked", OTTERS, command="similar")


def a_text_without_meaning_holds_nothing_up(folder, _):
    corpus, model = with_model(folder, claim("link", "https://a.example/1"))
    model.trouble = lambda texts: (422, "{}") if "Odd" in texts else model.answer(texts)
    corpus.load_claims(claim("otters", OTTERS), claim("odd", "Odd"))
    corpus.finds("otters", foreign(OTTERS), command="similar")
    same(len(vectors(corpus)), 3)
    model.texts.clear()
    for text in "https://b.example/2", "😂😂":
        corpus.finds("", text, command="similar")
    same(model.texts, [])


def desks_are_matched_across_languages(folder, _):
    corpus, _ = with_model(folder, claim("ours", OTTERS, lang="en"))
    other = SearchCorpus(folder, "other")
    other.load_claims(claim("theirs", foreign(OTTERS), lang="eo"))
    other.run("export", "--all", "--output", f"{folder}/all")
    corpus.run("trust", "add", other.team)
    corpus.run("import", f"{folder}/all")
    check("related in meaning" in corpus.run("matches", "--list"), "no pair")


def secrets_are_not_found_by_meaning(folder, start):
    corpus, _ = with_model(folder, claim("hidden", OTTERS),
                           claim("erased", "Puffins forged wills"))
    corpus.by("harbor", "team", "profile", "--hold", "yes")
    corpus.load_claims(claim("draft", "Gannets stole ballots"))
    corpus.run("hide", corpus.named["hidden"])
    node = start(corpus, "--http", "127.0.0.1:0")
    until(lambda: len(vectors(corpus)) == 3, "the node makes the draft's vector")
    for key, text in ("hidden", OTTERS), ("draft", "Gannets stole ballots"):
        corpus.finds(key, foreign(text), command="similar")
        same(ask(node, q=foreign(text))["hits"], [])
    same(corpus.keys(ask(node, q=foreign("Puffins forged wills"))["hits"]), "erased")
    before = set(vectors(corpus).values())
    corpus.run("erase", corpus.named["erased"], "--reason", "Order")
    same(ask(node, q=foreign("Puffins forged wills"))["hits"], [])
    node.end()
    gone, = before - set(vectors(corpus).values())
    signs = sum((0 < value < 128) << at for at, value in enumerate(gone)).to_bytes(32, "little")
    for path in corpus.index.parent.iterdir():
        check(gone not in path.read_bytes() and signs not in path.read_bytes(), path)


def words_answer_while_the_model_does_not(folder, start):
    corpus, model = with_model(folder, claim("otters", OTTERS))
    same(corpus.json("similar", OTTERS + " and so on" * 1500)["meaning"], "on")
    for answer in (500, "{}"), (503, ""), (200, "<html>"), (200, '{"data":[{"embedding":[1]}]}'):
        model.trouble = lambda _, answer=answer: answer
        found = corpus.json("similar", OTTERS)
        same((found["meaning"], found["hits"][0]["is_likely"]), ("unavailable", True))
    corpus.run("model", "status", code=4)
    release = threading.Event()
    model.trouble = lambda _: release.wait() and (503, "")
    node = start(corpus, "--http", "127.0.0.1:0")
    found = ask(node, q=OTTERS)
    same((found["meaning"], corpus.keys(found["hits"])), ("unavailable", "otters"))
    model.trouble = lambda _: (500, "{}")
    release.set()
    corpus.load_claims(claim("late", "Gannets stole ballots"))
    node.wait_for_condition("model")
    corpus.load_claims(claim("refused", "Unspeakable"))
    model.trouble = lambda texts: (400, "") if "Unspeakable" in texts else model.answer(texts)
    end_rest(corpus)
    until(lambda: len(vectors(corpus)) == 3, "the node goes on")
    node.wait_for_condition("model", False)
    node.end()


def a_model_that_stays_unavailable_is_a_condition(folder, start):
    corpus, model = with_model(folder, claim("otters", OTTERS))
    clock, asked = Clock(corpus.folder), []
    model.trouble = lambda texts: asked.append(texts) or (503, "")
    corpus.load_claims(claim("late", "Gannets stole ballots"))
    asked.clear()
    node = start(corpus, "--http", "127.0.0.1:0", env=clock.env)
    until(lambda: len(asked) > 1, "the node asks again")
    clock.set(90)
    check("unavailable" in node.wait_for_condition("model")["detail"], "another cause")
    model.trouble = model.answer
    node.wait_for_condition("model", False)
    node.end()


def vectors_are_remade_only_for_another_model(folder, _):
    corpus, model = with_model(folder, claim("otters", OTTERS))
    before = vectors(corpus)
    corpus.run("model", "off")
    corpus.run("model", "use", model.url)
    same(model.texts.count(OTTERS), 1)
    model.seed = "swapped"
    corpus.load_claims(claim("late", "Gannets stole ballots"))
    corpus.finds("otters", foreign(OTTERS), command="similar")
    check(not set(before.values()) & set(vectors(corpus).values()), "old vectors stay")
    same(corpus.json("model", "status")["vector_count"], 2)


def a_wrong_model_is_refused_and_the_old_one_stays(folder, _):
    corpus, model = with_model(folder, claim("otters", OTTERS))
    deaf = WordModel()
    deaf.vector = lambda _: [1, 2, 3]
    corpus.run("model", "use", deaf.url, code=4)
    check("don't tell sentences" in " ".join(corpus.said.split()), corpus.said)
    same(corpus.json("model", "status")["model"], model.url)
    corpus.finds("otters", foreign(OTTERS), command="similar")


main([another_language_is_found_but_never_likely,
      a_filter_comes_before_the_nearest, a_text_without_meaning_holds_nothing_up,
      desks_are_matched_across_languages,
      secrets_are_not_found_by_meaning, words_answer_while_the_model_does_not,
      a_model_that_stays_unavailable_is_a_condition,
      vectors_are_remade_only_for_another_model,
      a_wrong_model_is_refused_and_the_old_one_stays])
