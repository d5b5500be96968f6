# SPDX-License-Identifier: Apache-2.0
"""Nobody waits for an index that is far behind, except a script."""

import fcntl

from shelf import Shelf, check, nodes, same, until


def is_indexing(shelf):
    with open(shelf.index.with_name("background.lock"), encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


def a_search_answers_while_the_index_is_made(folder, _):
    shelf = Shelf(folder)
    shelf("import", "--own", shelf.file("checks.csv", "claim,rating,url\n" + "".join(
        f"Boat {n} leaks.,False,https://a.example/{n}\n" for n in range(26000))))
    shelf.index.unlink(missing_ok=True)
    shelf("search", "25999", code=4)
    check("catching up" in shelf.said, shelf.said)
    until(lambda: not is_indexing(shelf), "the index is made")
    check("25999" in shelf("search", "25999"), "the last claim is not found")
    same(shelf.said, "")
    shelf.index.unlink()
    answer = shelf.ask("search", "25999")
    same((answer["is_behind"], len(answer["hits"])), (False, 1))


nodes.main([a_search_answers_while_the_index_is_made])
