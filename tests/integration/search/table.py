# SPDX-License-Identifier: Apache-2.0
"""Claims by meaning, with a table of word vectors (docs/operators/growing.md).

    table.py TABLE_TOOL
"""

import fcntl
import json
import os
import pathlib

from driver import check, main, same, until
from integration.search.made_up_table import (MARK, ROWS, SIX_WORDS, choose_as_earlier,
                                              tokens_of, write_table)
from integration.search.searching import SearchCorpus, ask, claim
from integration.search.word_model import WordModel, foreign
from stories.shared.javascript import call_desk

OTTERS = "Otters bribed harbour voters"
PUFFINS = "Puffins forged wills"
GANNETS = "Gannets stole ballots"
HINT = "several languages"


def new_corpus(folder, *more):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("otters", OTTERS, lang="en"),
                       claim("puffins", PUFFINS, lang="en"), *more)
    return corpus


def use_table(corpus):
    """A whole table that is there already is taken in place of a download."""
    table = corpus.path / "model" / "table"
    table.parent.mkdir(mode=0o700, exist_ok=True)
    table.write_bytes(write_table(corpus.folder))
    corpus.run("model", "use")
    return table


def said(corpus):
    return " ".join(corpus.said.split())


def refuses(corpus, why, code, *words):
    corpus.run("model", *words, code=code)
    check(why in said(corpus), corpus.said)


def finds_by_meaning(corpus):
    found = corpus.json("similar", foreign(OTTERS))
    same((found["meaning"], corpus.keys(found["hits"])), ("on", "otters"))


def finds_by_words_only(corpus, meaning):
    found = corpus.json("similar", OTTERS)
    same((found["meaning"], corpus.keys(found["hits"])), (meaning, "otters"))
    corpus.finds("", foreign(OTTERS), command="similar")


def the_table_finds_another_language(folder, _):
    corpus = new_corpus(folder)
    finds_by_words_only(corpus, "off")
    use_table(corpus)
    hit, = corpus.finds("otters", foreign(OTTERS), command="similar")
    same((hit["closeness"], hit["is_likely"]), ("related", False))
    corpus.finds("otters", foreign(OTTERS).upper() + "! https://puffins.example/forged/wills",
                 command="similar")
    corpus.finds("otters", foreign(OTTERS) + " " + "\ufdfa" * 4000, command="similar")
    corpus.finds("otters", "\u064e\u0640".join(foreign(OTTERS)), command="similar")
    corpus.finds("", foreign(GANNETS), command="similar")
    corpus.load_claims(claim("gannets", GANNETS))
    corpus.finds("gannets", foreign(GANNETS), command="similar")
    status = corpus.json("model", "status")
    same((status["model"], status["is_answering"], status["vector_count"]),
         ("minishlab/potion-multilingual-128M", True, 3))

    corpus.run("model", "off")
    finds_by_words_only(corpus, "off")
    corpus.run("model", "use")
    finds_by_meaning(corpus)


def each_word_counts_more_than_their_sum(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("each", f"{SIX_WORDS} {GANNETS}"), claim("sum", "Medley"))
    use_table(corpus)
    corpus.finds("each sum", foreign(SIX_WORDS), command="similar")


def a_limit_only_shortens_the_list(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("each", f"{SIX_WORDS} {' '.join([GANNETS, PUFFINS] * 3)}"), claim("sum", "Medley"))
    use_table(corpus)
    hits = corpus.json("similar", foreign(SIX_WORDS))["hits"]
    same([hit["closeness"] for hit in hits], ["related", "related"])
    same(corpus.json("similar", foreign(SIX_WORDS), "--limit", "1")["hits"], hits[:1])


def a_second_download_leaves_the_first_alone(folder, _):
    corpus = new_corpus(folder)
    (corpus.path / "model").mkdir()
    with open(corpus.path / "model/tokenizer.json", "w") as first:
        fcntl.flock(first, fcntl.LOCK_EX)
        refuses(corpus, "another one is running", 4, "use")
    same((corpus.path / "model/tokenizer.json").read_text(), "")


def another_order_of_words_is_not_likely(folder, _):
    corpus = new_corpus(folder)
    use_table(corpus)
    turned = "Harbour voters bribed otters"
    for text, is_likely in (OTTERS, True), (turned, False), (foreign(turned), False):
        hit, = corpus.finds("otters", text, command="similar")
        same((text, hit["is_likely"]), (text, is_likely))


def texts_are_split_into_the_best_tokens(folder, _):
    corpus, names = new_corpus(folder), list(ROWS)
    use_table(corpus)
    wanted = {"otters  bribed": "_otters _bribed",
              "abc": "_a bc",
              "ab,ab": "_ab _ , _ab",
              "a\ufb01e\u0301": "_a fi é",
              "\uff41\u00a0a\u200ba": "_a _a _a",
              "a\x01b": "_ab",
              "axyz水😂": "_a [UNK] 水 [UNK]",
              " ": ""}
    same({text: " ".join(names[number] for number in numbers).replace(MARK, "_")
          for text, numbers in zip(wanted, tokens_of(corpus, wanted))}, wanted)


def a_damaged_table_is_refused(folder, _):
    corpus = new_corpus(folder)
    table = use_table(corpus)
    whole = table.read_bytes()

    def flipped(at):
        return whole[:at] + bytes([whole[at] ^ 0x40]) + whole[at + 1:]

    # The magic, the counts, the longest token, a slot and a row.
    places = 0, 27, 31, 35, 3000, len(whole) - 1
    for damaged in b"", whole[:100], whole[:-1], whole + b"\0", *map(flipped, places):
        table.write_bytes(damaged)
        finds_by_words_only(corpus, "unavailable")
        refuses(corpus, "damaged or cut short. To get it anew, run: assay model use", 4, "status")
    refuses(corpus, "Downloading", 3, "use")
    table.unlink()
    finds_by_words_only(corpus, "unavailable")
    refuses(corpus, "its table is missing", 4, "status")
    table.write_bytes(whole)
    finds_by_meaning(corpus)


def status_notices_damage_that_a_disk_did(folder, _):
    corpus = new_corpus(folder)
    table = use_table(corpus)
    before, whole = table.stat(), table.read_bytes()
    kept = 3000  # The head, and a few slots.
    table.write_bytes(whole[:kept] + b"\xff" * (len(whole) - kept))
    os.utime(table, ns=(before.st_atime_ns, before.st_mtime_ns))
    same(corpus.keys(corpus.json("similar", OTTERS)["hits"][:1]), "otters")
    refuses(corpus, "damaged or cut short", 4, "status")
    finds_by_words_only(corpus, "unavailable")


def wrong_files_are_refused_and_leave_nothing(folder, _):
    corpus, files = new_corpus(folder), pathlib.Path(folder, "files")
    files.mkdir()

    def left():
        return {path.name: path.read_bytes() for path in (corpus.path / "model").iterdir()}

    def refuses_all():
        before = left()
        (files / "tokenizer.json").unlink(missing_ok=True)
        refuses(corpus, "is missing", 3, "use", files)
        (files / "tokenizer.json").write_text("{")
        refuses(corpus, "is cut short", 3, "use", files)
        os.truncate(files / "tokenizer.json", 18616131)  # Only the hash is wrong.
        refuses(corpus, "is damaged or of another model", 3, "use", files)
        same((left(), os.listdir(files)), (before, ["tokenizer.json"]))

    refuses(corpus, "in the download is cut short", 3, "use")
    same(left(), {})
    refuses_all()
    finds_by_words_only(corpus, "off")
    use_table(corpus)
    refuses_all()
    finds_by_meaning(corpus)


def a_file_or_a_program_is_refused_with_advice(folder, _):
    corpus = new_corpus(folder)
    refuses(corpus, "run another model in a server, and name its address", 2,
            "use", corpus.write("some.gguf", "GGUF"))
    refuses(corpus, "--program. See: assay help model use", 2, "use", "--program", "llama-server")


def the_earlier_model_is_replaced(folder, start):
    """Its vectors are as long as the table's, so only their numbers differ."""
    corpus = new_corpus(folder)
    corpus.run("model", "use", WordModel().url)
    chosen = json.loads((corpus.path / "model" / "choice").read_text())
    choose_as_earlier(corpus, id=chosen["id"])
    finds_by_words_only(corpus, "off")
    refuses(corpus, "To replace it, run: assay model use", 4, "status")
    node = start(corpus, "--http", "127.0.0.1:0")
    check("assay model use" in node.wait_for_condition("model")["detail"], "no advice")
    same(corpus.keys(ask(node, q=OTTERS)["hits"]), "otters")
    use_table(corpus)
    node.wait_for_condition("model", False)
    finds_by_meaning(corpus)
    same(corpus.keys(ask(node, q=foreign(PUFFINS))["hits"]), "puffins")
    node.end()


def the_earlier_model_can_be_turned_off(folder, _):
    corpus = new_corpus(folder)
    choose_as_earlier(corpus)
    corpus.run("model", "off")
    same(corpus.json("model", "status")["model"], None)


def an_earlier_choice_of_a_server_stays(folder, _):
    corpus, model = new_corpus(folder), WordModel()
    choose_as_earlier(corpus, file="", program="", url=model.url)
    finds_by_meaning(corpus)
    corpus.run("model", "use")
    same(corpus.json("model", "status")["model"], model.url)


def a_node_uses_the_table_and_outlasts_its_damage(folder, start):
    corpus = new_corpus(folder)
    node = start(corpus, "--http", "127.0.0.1:0")
    node.ready()
    table = use_table(corpus)
    corpus.load_claims(claim("gannets", GANNETS))
    until(lambda: corpus.json("model", "status")["vector_count"] == 3, "the node reads the claim")
    same(corpus.keys(ask(node, q=foreign(GANNETS))["hits"]), "gannets")

    whole = table.rename(f"{folder}/whole")
    os.rename(corpus.write("cut", whole.read_bytes()[:5000]), table)
    check("damaged" in node.wait_for_condition("model")["detail"], "another cause")
    corpus.load_claims(claim("late", "Otters stole wills"))
    found = ask(node, q="Otters stole wills today")
    same((found["meaning"], corpus.keys(found["hits"][:1])), ("unavailable", "late"))
    whole.rename(table)
    node.wait_for_condition("model", False)
    until(lambda: corpus.json("model", "status")["vector_count"] == 4, "the node goes on")
    node.end()


def has_hint(corpus):
    corpus.run("similar", OTTERS)
    return HINT in said(corpus)


def the_hint_comes_once_for_several_languages(folder, _):
    corpus = new_corpus(folder, claim("british", GANNETS, lang="en-GB"), claim("none", "Medley"))
    same(has_hint(corpus), False)
    corpus.load_claims(claim("theirs", foreign(GANNETS), lang="eo"))
    with_table = corpus.copy("with-table")
    corpus.finds("otters", OTTERS, command="similar")
    same(corpus.said, "")
    same(has_hint(corpus), True)
    check("assay model use" in said(corpus), corpus.said)
    same(has_hint(corpus), False)
    use_table(with_table)
    same(has_hint(with_table), False)


def the_overview_says_whether_a_model_would_help(folder, start):
    corpus = new_corpus(folder)
    corpus.new_key("ann")
    grant = corpus.by("harbor", "team", "member", "ann", "--name", "Ann", "--role", "editor")
    node = start(corpus, "--http", "127.0.0.1:0")
    corpus.by("harbor", "desk", "add", node.ready()["node"][0])
    corpus.run("host", "open", corpus.team)

    def needs_model():
        answer = call_desk(url=f"{node.url()}desk/api/", key_file=f"{corpus.path}/keys/ann.key",
                           grant=grant, name="overview", given=[], ahead_s=0)
        check("value" in answer, answer)
        return answer["value"]["needs_model"]

    same(needs_model(), False)
    corpus.by("harbor", "claim", "add", "--text", foreign(GANNETS), "--lang", "eo")
    same(needs_model(), True)
    use_table(corpus)
    same(needs_model(), False)
    node.end()


os.environ["HF_ENDPOINT"] = WordModel().url
main([the_table_finds_another_language, each_word_counts_more_than_their_sum,
      a_limit_only_shortens_the_list, a_second_download_leaves_the_first_alone,
      another_order_of_words_is_not_likely, texts_are_split_into_the_best_tokens,
      a_damaged_table_is_refused, status_notices_damage_that_a_disk_did,
      wrong_files_are_refused_and_leave_nothing, a_file_or_a_program_is_refused_with_advice,
      the_earlier_model_is_replaced, the_earlier_model_can_be_turned_off,
      an_earlier_choice_of_a_server_stays, a_node_uses_the_table_and_outlasts_its_damage,
      the_hint_comes_once_for_several_languages, the_overview_says_whether_a_model_would_help])
