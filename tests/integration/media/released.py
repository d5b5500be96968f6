# SPDX-License-Identifier: Apache-2.0
"""A node of the last release passes on records, pages and a large video."""

from driver import RELEASED, check, main, new_desk, new_ledger
from integration.media.films import LARGE, cite, configure, film, hash_of, write

FAST = "[captures]", "rate = 1G"


def records_and_files_pass_a_released_node(folder, start):
    first = new_desk(folder)
    video, page = film(folder, "a.mp4", LARGE), write(folder, "a.txt", b"No.")
    claims = sorted(cite(first, path)[1] for path in (video, page))
    middle = new_ledger(folder, "middle", RELEASED).trust(first.team)
    last = new_ledger(folder, "last").trust(first.team)
    one = start(first, "--allow=open", first.configure(*FAST))
    two = start(middle, "--allow=open", "--peer", one.address(),
                middle.configure(*FAST))
    three = start(last, "--peer", two.address(), configure(last))
    for path in page, video:
        three.wait("capture-kept", sha256=hash_of(path))
    check(last.claims() == claims, "a claim is missing")
    for node in three, two, one:
        node.end()
    middle.run("check")


main([records_and_files_pass_a_released_node])
