# SPDX-License-Identifier: Apache-2.0
"""A released node leaves a large video out, and passes on all records."""

import os
import subprocess

from films import (LARGE, check, cite, configure, desk, film, hash_of, nodes,
                   stored, write)


def old(ledger, *words):
    return subprocess.check_output(
        [os.environ["RELEASED_ASSAY"], "--ledger", ledger, *words], text=True)


def records_and_pages_pass_a_released_node(folder, start):
    first, team = desk(folder)
    video, page = film(folder, "a.mp4", LARGE), write(folder, "a.txt", b"No.")
    claims = sorted(cite(first, path)[1] for path in (video, page))
    middle, last = f"{folder}/middle", nodes.new_ledger(folder, "last")
    old(middle, "init")
    old(middle, "trust", "add", team)
    nodes.trust(last, team)
    one = start(first, "--allow=open")
    two = start(middle, "--allow=open", "--peer", one.address(),
                program=[os.environ["RELEASED_ASSAYD"]])
    three = start(last, "--peer", two.address(), *configure(last))
    three.wait("capture-kept", sha256=hash_of(page))
    check(nodes.claims_of(last) == claims, "a claim is missing")
    check(not stored(middle, hash_of(video)).exists(), "it took the video")
    for node in three, two, one:
        node.end()
    old(middle, "check")


nodes.main([records_and_pages_pass_a_released_node])
