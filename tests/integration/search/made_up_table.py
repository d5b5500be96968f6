# SPDX-License-Identifier: Apache-2.0
"""A small table, made as the standard model's is. It knows a few words, and one
other language: that in which they are written backwards."""

import json
import pathlib
import random
import struct
import sys

from driver.programs import execute
from integration.search.word_model import foreign

DIMENSIONS = 256
MARK = "\u2581"
SIX_WORDS = "otters bribed harbour voters during winter"
WORDS = f"{SIX_WORDS} puffins forged wills gannets stole ballots".split()

# With their scores. "a" and "bc" together beat "ab" and "c".
PIECES = {MARK: -2, MARK + "a": -3, MARK + "ab": -3, "bc": -3, "c": -6, "b": -6,
          ",": -3, "fi": -4, "é": -4, "水": -4}


def make_rows():
    """The vector of each token, in the order of their numbers."""
    chance = random.Random(1)

    def draw():
        return [chance.gauss() for _ in range(DIMENSIONS)]

    rows = {token: draw() for token in ("[PAD]", "[UNK]", *PIECES)}
    for word in WORDS:
        rows[MARK + word] = rows[MARK + foreign(word)] = draw()
    # Alone, it has the very vector that the six words have together.
    rows[MARK + "medley"] = list(map(sum, zip(*(rows[MARK + word] for word in SIX_WORDS.split()))))
    return rows | {f"{MARK}unused{n}": draw() for n in range(300)}


ROWS = make_rows()


def write_table(folder):
    """Returns the table's bytes. The script's argument is table_tool."""
    tokenizer, weights = (pathlib.Path(folder, name) for name in ("words.json", "weights"))
    tokenizer.write_text(json.dumps(
        {"model": {"vocab": [[token, PIECES.get(token, -5)] for token in ROWS]}}))
    weights.write_bytes(b"".join(struct.pack(f"<{DIMENSIONS}f", *row) for row in ROWS.values()))
    return execute([sys.argv[1], "make", tokenizer, weights], 0, text=False).stdout


def tokens_of(corpus, texts):
    """The numbers of each text's tokens, by the table that a ledger has."""
    done = execute([sys.argv[1], "tokens", corpus.path / "model"], 0, "\n".join([*texts, ""]))
    return [list(map(int, line.split())) for line in done.stdout.splitlines()]


def choose_as_earlier(corpus, **choice):
    """Stores a choice as release 0.6.0 did; by default that of its standard model."""
    folder = corpus.path / "model"
    folder.mkdir(mode=0o700, exist_ok=True)
    (folder / "choice").write_text(json.dumps({
        "id": 7, "is_tried": True, "baseline": 0.05, "file": f"{folder}/standard.gguf",
        "program": "/usr/bin/llama-server", "url": "", "name": "", **choice}))
