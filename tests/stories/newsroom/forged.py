# SPDX-License-Identifier: Apache-2.0
"""Records for an altered client to sign: kind, body and about (records.md).
In about, None stands for the first record of the same write."""

ON, SUPERSEDES, ERASES, RELEASES, REVIEWS, SAME_AS, REPLACES = 1, 4, 5, 9, 12, 16, 21
DECISIONS = 32, 33, 35


def claim(text):
    return 17, {1: text}, []


def source(on, note):
    return 18, {1: "https://a.example/", 6: 1, 7: note}, [(ON, on)]


def verdict(on, rationale, earlier):
    return 19, {1: 3, 4: rationale}, [(ON, on), *((SUPERSEDES, id) for id in earlier)]


def signoff(on):
    return 20, {}, [(ON, on)]


def link(on, relation, other):
    return 21, {}, [(ON, on), (relation, other)]


def objection(on, reason, reviews=False):
    return 22, {1: reason}, [(ON, on), *[(REVIEWS, on)] * reviews]


def answer(on, note):
    return 23, {1: note}, [(ON, on)]


def trace(source, basis):
    rests_on = 6
    return 23, {}, [(ON, source), (rests_on, basis)]


def retraction(on, erases=False):
    return 24, {1: "No."}, [(ON, on), *[(ERASES, on)] * erases]


def release(*ids):
    return 25, {}, [(RELEASES, id) for id in ids]


def takedown(on):
    return 32, {}, [(ON, on)]


def separation(team):
    return 33, {}, [(ON, team)]


def site(team, name, earlier):
    return 35, {8: {1: name}}, [(ON, team), *((SUPERSEDES, id) for id in earlier)]


def profile(name):
    return 2, {1: name}, []


def log_of(records, grant):
    """A grant's records, and its heads with the highest first."""
    own = [each for each in records.values() if each["log"] == grant]
    followed = {id for each in own for id in each["prev"]}
    log = [{"id": each["id"], "seq": each["seq"]} for each in own]
    heads = [each for each in log if each["id"] not in followed]
    return {"log": log, "heads": sorted(heads, key=lambda each: -each["seq"])}
