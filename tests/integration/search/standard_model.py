# SPDX-License-Identifier: Apache-2.0
"""The standard model from its makers, in llama-server from conda-forge."""

import os
import pathlib
import shutil
import signal
import subprocess
import sys

from driver import check, main, same, until
from integration.search.searching import SearchCorpus, ask, claim, verdict

LLAMA = pathlib.Path(os.environ["ASSAY_SOURCE_DIR"], "build", "llama")
QUESTIONS = {"war": "Russland hat die Ukraine angegriffen",
             "vaccine": "اللقاح يسبب التوحد عند الأطفال",
             "water": "Водопроводная вода содержит свинец"}


def find_server():
    program = LLAMA / "bin" / "llama-server"
    if not program.exists() and shutil.which("micromamba"):
        subprocess.run(["micromamba", "create", "-qy", "-p", LLAMA, "--override-channels",
                        "-c", "conda-forge", "llama.cpp=*=cpu*"], check=True)
    found = str(program) if program.exists() else shutil.which("llama-server")
    if not found:
        print("This needs llama-server, or micromamba to get it.")
        sys.exit(1 if os.environ.get("CI") == "true" else 77)
    return found


def servers(corpus):
    """The processes that have this ledger's model as an argument."""
    found = []
    for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        try:
            if f"{corpus.path}/model/".encode() in path.read_bytes():
                found.append(int(path.parent.name))
        except OSError:
            pass  # It has ended.
    return found


def claims_are_found_across_languages(folder, start):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("war", "Russia attacked Ukraine.", verdict("true"),
                             lang="en"),
                       claim("vaccine", "The vaccine causes autism in children.",
                             lang="en"),
                       claim("water", "Tap water contains lead.", lang="en"))
    corpus.run("model", "use", "--program", SERVER)
    for key, text in QUESTIONS.items():
        hit = corpus.json("similar", text)["hits"][0]
        same((corpus.keys([hit]), hit["is_likely"]), (key, False))
        check(hit["closeness"] != "weak", text)
    same(corpus.json("similar", "Tap water " + "\ufdfa" * 4000)["meaning"], "on")

    crashed, = servers(corpus)
    os.kill(crashed, signal.SIGKILL)
    resting = pathlib.Path(corpus.path, "model", "resting")
    until(resting.exists, "the crash is noticed")
    os.utime(resting, None)
    check("[contains lead]" in corpus.run("similar", "tap water"), "words don't answer")
    check("only words" in corpus.said, corpus.said)
    resting.unlink()
    node = start(corpus, "--http", "127.0.0.1:0")
    until(lambda: corpus.keys(ask(node, q=QUESTIONS["water"])["hits"][:1]) == "water",
          "the node starts the server again")
    for _ in range(2):
        corpus.run("model", "use", f"{corpus.path}/model/standard.gguf")
    same(corpus.json("model", "status")["vector_count"], 3)
    node.end()

    cut = pathlib.Path(folder, "cut.gguf")
    with open(f"{corpus.path}/model/standard.gguf", "rb") as whole:
        cut.write_bytes(whole.read(1 << 20))
    corpus.run("model", "use", str(cut), code=4)
    check("whole GGUF file" in " ".join(corpus.said.split()), corpus.said)
    corpus.run("check")
    corpus.run("model", "off")
    until(lambda: not servers(corpus), "the server ends")


SERVER = find_server()
main([claims_are_found_across_languages])
