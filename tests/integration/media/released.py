# SPDX-License-Identifier: Apache-2.0
"""A released node passes on all records, and a large video if it takes those."""

from driver import RELEASED, check, main, new_desk, new_ledger, same
from integration.media.films import LARGE, cite, configure, film, hash_of, photo_with_position, write

TAKES_VIDEO = RELEASED.commit not in ("d3d3196", "48cc4dc")
FAST = ("[captures]", "rate = 1G") if TAKES_VIDEO else ()


def records_and_pages_pass_a_released_node(folder, start):
    first = new_desk(folder)
    video, page = film(folder, "a.mp4", LARGE), write(folder, "a.txt", b"No.")
    claims = sorted(cite(first, path)[1] for path in (video, page))
    middle = new_ledger(folder, "middle", RELEASED).trust(first.team)
    last = new_ledger(folder, "last").trust(first.team)
    one = start(first, "--allow=open", first.configure(*FAST))
    two = start(middle, "--allow=open", "--peer", one.address(),
                middle.configure(*FAST))
    three = start(last, "--peer", two.address(), configure(last))
    three.wait("capture-kept", sha256=hash_of(page))
    check(last.claims() == claims, "a claim is missing")
    if TAKES_VIDEO:
        three.wait("capture-kept", sha256=hash_of(video))
    same(middle.saved_file(hash_of(video)).exists(), TAKES_VIDEO)
    for node in three, two, one:
        node.end()
    middle.run("check")


def a_released_program_keeps_how_a_copy_was_made(folder, _):
    first = new_desk(folder)
    photo_with_position(first.folder)
    first.load(captures=[{"key": "a", "file": "photo.jpg"}], claims=[
        {"key": "b", "text": "It is blue.", "places": [{"capture": "a", "show": "picture"}]}])
    middle = new_ledger(folder, "middle", RELEASED).trust(first.team)
    middle.run("import", first.export())
    middle.run("check")
    last = new_ledger(folder, "last").trust(first.team)
    last.run("import", middle.export())
    shown = None if RELEASED.is_before(0, 3) else "converted"
    for ledger, derived in (middle, shown), (last, "converted"):
        copy = ledger.json("chain", *first.claims())["claim"]["places"][0]["archived"]
        same((copy["media_type"], copy.get("derived")), ("image/jpeg", derived))


main([records_and_pages_pass_a_released_node,
      a_released_program_keeps_how_a_copy_was_made])
