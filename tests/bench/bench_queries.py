# SPDX-License-Identifier: Apache-2.0
"""The CPU time that a reader's search costs a node, in two builds that take turns on
copies of the ledger of bench_night.py. Fails if their hits differ.

No query is sent twice, so no answer comes from a cache. If the module tantivy is
installed, it finds the best 20 of the same claims, and makes no page of them."""

import contextlib
import http.client
import random
import re
import sqlite3
import time
import urllib.parse

from bench_night import both_nights, parser_of, texts_in

try:
    import tantivy
except ImportError:
    tantivy = None

WARM_UP = 150
TURN = 10
PAGE = 20
IDLE_S = 0.02  # Of CPU in a second.


def queries_of(options):
    """The two kinds of search in the mixed load of bench_night.py."""
    chance = random.Random(4)
    kinds = {"a pasted post": {post[:300] for post in texts_in(options.posts)},
             "two words": {" ".join(claim.split()[1:3]) for claim in texts_in(options.claims)}}
    return {name: chance.sample(sorted(texts), WARM_UP + options.queries)
            for name, texts in kinds.items()}


class Room:
    def __init__(self, address, pid):
        self.connection = http.client.HTTPConnection(address)
        self.cpu_clock = ~pid << 3 | 2  # What clock_getcpuclockid gives on Linux.

    def wait_until_idle(self):
        """A node's first look through the ledger would count as the cost of searches."""
        before = -IDLE_S
        while (now := time.clock_gettime(self.cpu_clock)) - before >= IDLE_S:
            before = now
            time.sleep(1)

    def search(self, text):
        self.connection.request("GET", "/search/?q=" + urllib.parse.quote(text))
        response = self.connection.getresponse()
        page = response.read().decode()
        if response.status != 200:
            raise SystemExit(f"The search for {text!r} got the status {response.status}.")
        return re.findall(r"claim/(\w+)/", page)


class Tantivy:
    """BM25 on English stems, with the index in memory."""

    cpu_clock = time.CLOCK_PROCESS_CPUTIME_ID

    def __init__(self, claims):
        schema = tantivy.SchemaBuilder().add_text_field("text", tokenizer_name="en_stem")
        self.index = tantivy.Index(schema.build())
        writer = self.index.writer(heap_size=500_000_000, num_threads=1)
        for claim in claims:
            writer.add_document(tantivy.Document(text=claim))
        writer.commit()
        writer.wait_merging_threads()
        self.index.reload()
        self.searcher = self.index.searcher()

    def search(self, text):
        words = " ".join(re.findall(r"\w+", text.lower()))
        return self.searcher.search(self.index.parse_query(words, ["text"]), PAGE, count=False)


def claims_in(ledger):
    with contextlib.closing(sqlite3.connect(ledger / "search/index.db")) as index:
        for table, in index.execute("SELECT name FROM sqlite_master WHERE sql LIKE '%fts5(%'"):
            yield from (text.decode() for text, in
                        index.execute(f"SELECT head FROM {table} WHERE length(head) > 0"))


def measure(engines, queries):
    """Each engine's milliseconds of CPU for one query, and its answers."""
    seconds, answers = [0] * len(engines), [[] for _ in engines]
    for first in range(0, len(queries), TURN):
        for at, engine in enumerate(engines):
            before = time.clock_gettime(engine.cpu_clock)
            answers[at].extend(map(engine.search, queries[first:first + TURN]))
            seconds[at] += time.clock_gettime(engine.cpu_clock) - before
    return [1e3 * each / len(queries) for each in seconds], answers


def compare(name, engines, queries):
    """Prints a row, and returns the queries for which the two builds' hits differ."""
    measure(engines, queries[:WARM_UP])
    queries = queries[WARM_UP:]
    (old, new, *others), (old_hits, new_hits, *_) = measure(engines, queries)
    differing = [query for query, a, b in zip(queries, old_hits, new_hits) if a != b]
    print(f"{name:26} {old:6.2f} {new:6.2f} {new / old:8.2f} {sum(map(len, new_hits)):7} "
          f"{len(differing):7}", *(f"{other:8.2f}" for other in others), flush=True)
    return differing


def main():
    parser = parser_of(__doc__)
    parser.add_argument("--queries", type=int, default=500, help="of each kind")
    options = parser.parse_args()
    with both_nights(options) as nights, contextlib.ExitStack() as stack:
        for night in nights:
            night.complete_index()
            stack.enter_context(night.in_memory())
        others = [Tantivy(claims_in(nights[0].ledger))] if tantivy else []
        rooms = [Room(*stack.enter_context(night.node())) for night in nights]
        for room in rooms:
            room.wait_until_idle()
        print(f"{f'{options.checks:,} checks, ms of CPU':26} {'old':>6} {'new':>6} {'new/old':>8} "
              f"{'hits':>7} {'differ':>7}", *(f"{'Tantivy':>8}" for _ in others))
        differing = [query for name, queries in queries_of(options).items()
                     for query in compare(name, rooms + others, queries)]
    if differing:
        raise SystemExit("\n".join(["The hits differ for these queries:", *differing]))


main()
