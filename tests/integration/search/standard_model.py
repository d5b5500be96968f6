# SPDX-License-Identifier: Apache-2.0
"""The standard model, from the model hub.

    standard_model.py TABLE_TOOL
"""

import filecmp
import os
import pathlib
import signal
import sys
import urllib.request

from driver import check, main, same, terminal, until
from integration.search.made_up_table import choose_as_earlier, tokens_of
from integration.search.searching import SearchCorpus, ask, claim, verdict

HUB = os.environ.get("HF_ENDPOINT", "https://huggingface.co")
PARTS = "tokenizer.json", "model.safetensors"
CLAIMS = {"war": "Russia attacked Ukraine.",
          "vaccine": "The vaccine causes autism in children.",
          "water": "Tap water contains lead.",
          "taxes": "The government doubled the tax on petrol.",
          "votes": "Dead people voted in the election."}
QUESTIONS = {"Russland hat die Ukraine angegriffen": "war",
             "اللقاح يسبب التوحد عند الأطفال": "vaccine",
             "疫苗导致儿童自闭症": "vaccine",
             "Водопроводная вода содержит свинец": "water",
             "政府はガソリン税を倍にした": "taxes",
             "Personas muertas votaron en las elecciones": "votes"}

# As the Python package tokenizers gives them, without special tokens.
MAKERS_TOKENS = {
    "Tap water contains lead, says @user_1 (50%).":
        [50264, 7399, 251106, 37103, 4, 2, 17376, 1372, 38935, 99, 104, 13, 834, 1743, 1386, 4, 3],
    "Übermäßige Zölle für Käse": [16087, 86754, 11, 565, 9565, 131, 641, 23732, 182],
    "اللقاح يسبب التوحد": [9829, 7022, 3245, 297473, 3200, 125372],
    "Вода содержит свинец": [151164, 132426, 12051, 55051],
    "疫苗导致儿童自闭症。": [4, 129285, 24752, 32115, 2120, 81604, 15088, 28],
    "水道水に鉛が含まれる": [252128, 2456, 1551, 325, 232277, 210359, 2073],
    "टीका सुरक्षित है": [152088, 56797, 458],
    "\ufb01ve \uff21\u00a0e\u0301\u200b…😂": [43604, 60, 391, 4, 3, 4, 3, 4, 3, 302547]}


def skip_without_hub():
    try:
        urllib.request.urlopen(
            f"{HUB}/minishlab/potion-multilingual-128M/resolve/main/config.json",
            timeout=60).close()
    except OSError as why:
        print(f"This needs the model hub: {why}")
        sys.exit(1 if os.environ.get("CI") == "true" else 77)


def download_until_ctrl_c(corpus):
    session = terminal.Session(corpus.command("model", "use"))
    session.expect(r"[1-9][\d,]* of 512,361,560 bytes")
    session.process.send_signal(signal.SIGINT)
    check("goes on from here" in session.end(-signal.SIGINT), session.text())


def check_finds(corpus):
    firsts = {text: corpus.json("similar", text)["hits"][0] for text in QUESTIONS}
    same({text: corpus.keys([hit]) for text, hit in firsts.items()}, QUESTIONS)
    same([text for text, hit in firsts.items() if hit["is_likely"]], [])
    weak = [text for text, hit in firsts.items() if hit["closeness"] == "weak"]
    same(weak, [])
    same(corpus.json("similar", "Ukraine attacked Russia.")["hits"][0]["is_likely"], False)
    same(corpus.json("similar", "Tap water " + "\ufdfa" * 4000)["meaning"], "on")


def it_replaces_the_earlier_model_and_finds_across_languages(folder, start):
    corpus, files = SearchCorpus(folder), pathlib.Path(folder, "files")
    model, table = corpus.path / "model", corpus.path / "model" / "table"
    corpus.load_claims(*(claim(key, text, verdict("false"), lang="en")
                         for key, text in CLAIMS.items()))
    choose_as_earlier(corpus)
    (model / "standard.gguf").write_text("GGUF")
    (model / "tokenizer.json").write_text("Of the earlier model's unfinished download.")
    node = start(corpus, "--http", "127.0.0.1:0")
    node.wait_for_condition("model")

    download_until_ctrl_c(corpus)
    check(not table.exists(), "a table of half a download")
    files.mkdir()
    for name in PARTS:  # These links get the rest of the download, too.
        os.link(model / name, files / name)
    corpus.run("model", "use")
    check(table.stat().st_size <= 140_000_000, table.stat())
    same(sorted(os.listdir(model)), ["choice", "standard.gguf", "table"])
    same(dict(zip(MAKERS_TOKENS, tokens_of(corpus, MAKERS_TOKENS))), MAKERS_TOKENS)
    check_finds(corpus)
    node.wait_for_condition("model", False)

    def node_finds():
        return corpus.keys(ask(node, q="疫苗导致儿童自闭症")["hits"][:1]) == "vaccine"

    until(node_finds, "the node uses the table")
    whole = table.rename(f"{folder}/whole")
    table.write_bytes(whole.read_bytes()[:1 << 20])
    node.wait_for_condition("model")
    corpus.run("model", "use", files)
    check(filecmp.cmp(whole, table, shallow=False), "the folder gives another table")
    until(node_finds, "the node uses the new table")
    node.end()
    corpus.run("check")


skip_without_hub()
main([it_replaces_the_earlier_model_and_finds_across_languages])
