# SPDX-License-Identifier: Apache-2.0
"""Nobody waits for an index that is far behind, except a script."""

import fcntl

from driver import check, main, same, until
from integration.search.searching import SearchCorpus


def is_indexing(corpus):
    with open(corpus.index.with_name("background.lock"), encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


def a_search_answers_while_the_index_is_made(folder, _):
    corpus = SearchCorpus(folder)
    corpus.run("import", "--yes", "--own", corpus.write("checks.csv",
                                               "claim,rating,url\n" + "".join(
        f"Boat {n} leaks.,False,https://a.example/{n}\n" for n in range(26000))))
    corpus.index.unlink(missing_ok=True)
    corpus.run("search", "25999", code=4)
    check("catching up" in corpus.said, corpus.said)
    until(lambda: not is_indexing(corpus), "the index is made")
    check("25999" in corpus.run("search", "25999"), "the last claim is not found")
    same(corpus.said, "")
    corpus.index.unlink()
    answer = corpus.json("search", "25999")
    same((answer["is_behind"], len(answer["hits"])), (False, 1))


main([a_search_answers_while_the_index_is_made])
