# SPDX-License-Identifier: Apache-2.0
"""The standard model from its makers, in llama-server from conda-forge."""

import os
import pathlib
import shutil
import signal
import subprocess
import sys

from shelf import Shelf, ask, check, claim, nodes, same, until, verdict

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


def servers(shelf):
    """The processes that have this ledger's model as an argument."""
    found = []
    for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        try:
            if f"{shelf.path}/model/".encode() in path.read_bytes():
                found.append(int(path.parent.name))
        except OSError:
            pass  # It has ended.
    return found


def claims_are_found_across_languages(folder, start):
    shelf = Shelf(folder)
    shelf.load(claim("war", "Russia attacked Ukraine.", verdict("true"), lang="en"),
               claim("vaccine", "The vaccine causes autism in children.", lang="en"),
               claim("water", "Tap water contains lead.", lang="en"))
    shelf("model", "use", "--program", SERVER)
    for key, text in QUESTIONS.items():
        hit = shelf.ask("similar", text)["hits"][0]
        same((shelf.keys([hit]), hit["is_likely"]), (key, False))
        check(hit["closeness"] != "weak", text)
    same(shelf.ask("similar", "Tap water " + "\ufdfa" * 4000)["meaning"], "on")

    crashed, = servers(shelf)
    os.kill(crashed, signal.SIGKILL)
    resting = pathlib.Path(shelf.path, "model", "resting")
    until(resting.exists, "the crash is noticed")
    os.utime(resting, None)
    check("[contains lead]" in shelf("similar", "tap water"), "words don't answer")
    check("only words" in shelf.said, shelf.said)
    resting.unlink()
    node = start(shelf.path, "--http", "127.0.0.1:0")
    until(lambda: shelf.keys(ask(node, q=QUESTIONS["water"])["hits"][:1]) == "water",
          "the node starts the server again")
    for _ in range(2):
        shelf("model", "use", f"{shelf.path}/model/standard.gguf")
    same(shelf.ask("model", "status")["vector_count"], 3)
    node.end()

    cut = pathlib.Path(folder, "cut.gguf")
    with open(f"{shelf.path}/model/standard.gguf", "rb") as whole:
        cut.write_bytes(whole.read(1 << 20))
    shelf("model", "use", str(cut), code=4)
    check("whole GGUF file" in " ".join(shelf.said.split()), shelf.said)
    shelf("check")
    shelf("model", "off")
    until(lambda: not servers(shelf), "the server ends")


SERVER = find_server()
# The download is large, and the server gives way to all other tests.
nodes.PATIENCE_S = 500
nodes.main([claims_are_found_across_languages])
