# SPDX-License-Identifier: Apache-2.0
"""One made-up thread in the form of each service: Ann writes, and Bob answers."""

import pathlib

FOLDER = pathlib.Path(__file__).parents[2] / "fuzz" / "corpus" / "thread"
ANN = 'The "new" ferry is 40 years old.\nIt sank twice & more.'
BOB = "It never sank, says the café <b>."
QUOTED = "Ferries are safe."
TIME = "2026-03-14T09:11:00Z"


def sample(name):
    return (FOLDER / name).read_text(encoding="utf-8")


def discourse(numbers, total=None):
    stream = {"stream": list(range(101, 101 + total))} if total else {}
    return {"id": 7, "slug": "ferry", "title": "The ferry", "post_stream": {**stream, "posts": [
        {"id": 100 + n, "post_number": n, "username": f"user{n}", "created_at": TIME,
         "cooked": f"<p>Ferry {n} is late. Thanks!</p>"} for n in numbers]}}


SIGNED_IN = [{"src": "did:web:ann.example", "val": "!no-unauthenticated"}]


def skeet(number, text, author_labels=(), **more):
    """A post as Bluesky's API gives it."""
    return {"uri": f"at://did:web:ann.example/app.bsky.feed.post/{number}",
            "author": {"handle": "ann.example", "labels": author_labels},
            "record": {"text": text, "createdAt": TIME}, **more}
