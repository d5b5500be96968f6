#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What docs/engineers/records.md says of keys marked +, and bodies that try it.

    added_keys.py > tests/vectors/bodies/added_keys.json

Each body has such a key, right or wrong, or breaks a rule that holds whatever
the key. Beside it stands what the body says, or null where it is malformed.
"""
import datetime
import json
import re

NAME_MAX = 256
TITLE_MAX = 2048
TEXT_MAX = 16384
POSITION_MAX = 1_000_000
RATINGS = {
    1: "true", 2: "mostly-true", 3: "mixed", 4: "misleading",
    5: "mostly-false", 6: "false", 7: "unproven", 8: "satire", 9: "outdated",
}
CLOCK = r"T([01]\d|2[0-3]):[0-5]\d:[0-5]\dZ"
DATE = re.compile(rf"(\d{{4}})(?:-(\d\d)(?:-(\d\d)(?:{CLOCK})?)?)?", re.ASCII)


def is_text(value, most):
    return isinstance(value, str) and 0 < len(value.encode()) <= most


def is_date(value):
    match = DATE.fullmatch(value) if isinstance(value, str) else None
    if not match:
        return False
    year, month, day = (int(part or 1) for part in match.groups()[:3])
    try:
        # The calendar of the year 0, which Python lacks, is that of 2000.
        datetime.date(year or 2000, month, day)
    except ValueError:
        return False
    return True


def is_number(value, first, last):
    return type(value) is int and first <= value <= last


def parts(value, names, is_right):
    """The parts of a map by name, or None where a part is wrong or lacks. The
    names of those that may lack begin with ?"""
    if not isinstance(value, dict) or not all(
        is_number(key, 0, (1 << 64) - 1) for key in value
    ):
        return None
    said = {}
    for key, name in names.items():
        if key in value:
            if not is_right[key](value[key]):
                return None
            said[name.strip("?")] = value[key]
        elif not name.startswith("?"):
            return None
    return said


def text_quote(value):
    said = parts(
        value,
        {1: "rule", 2: "root", 3: "exact", 4: "?prefix", 5: "?suffix"},
        {
            1: lambda rule: is_number(rule, 1, (1 << 64) - 1),
            2: lambda root: isinstance(root, bytes) and len(root) == 32,
            3: lambda text: is_text(text, TEXT_MAX),
            4: lambda text: is_text(text, TEXT_MAX),
            5: lambda text: is_text(text, TEXT_MAX),
        },
    )
    return said and said | {"root": said["root"].hex()}


def desk_check(value):
    said = parts(
        value,
        {1: "desk", 2: "word", 3: "?date", 4: "?rating"},
        {
            1: lambda text: is_text(text, NAME_MAX),
            2: lambda text: is_text(text, NAME_MAX),
            3: is_date,
            4: lambda rating: is_number(rating, 1, len(RATINGS)),
        },
    )
    if said and "rating" in said:
        said["rating"] = RATINGS[said["rating"]]
    return said


def added_to_verdict(body):
    change = parts(
        body.get(7),
        {1: "cause", 2: "what"},
        {1: lambda cause: is_number(cause, 1, 2),
         2: lambda text: is_text(text, TEXT_MAX)},
    )
    added = {"published": body[6]} if is_date(body.get(6)) else {}
    if change:
        added["change-cause"] = ("error", "new-facts")[change["cause"] - 1]
        added["change"] = change["what"]
    if is_text(body.get(8), TITLE_MAX):
        added["headline"] = body[8]
    if is_number(body.get(9), 1, 1):
        added["format"] = "commonmark"
    return added


def details_of(place):
    """What the keys from 10 on add to a place or source."""
    interview = parts(
        place.get(13),
        {1: "interview", 2: "interview-with", 3: "?interview-date"},
        {1: lambda how: is_number(how, 1, 3),
         2: lambda text: is_text(text, NAME_MAX), 3: is_date},
    )
    added = interview or {}
    if interview:
        added["interview"] = ("in-person", "phone", "written")[added["interview"] - 1]
    if is_number(place.get(10), 1, POSITION_MAX):
        added["page"] = place[10]
    if is_number(place.get(11), 0, POSITION_MAX):
        added["moment"] = place[11]
    if is_number(place.get(12), 1, 2):
        added["show"] = ("picture", "player")[place[12] - 1]
    return added


def added_to_place(place):
    """What the keys marked + add to a place or source."""
    quote = text_quote(place.get(8))
    if quote and 3 in place and any(place.get(key) != place[8].get(key)
                                    for key in (3, 4, 5)):
        quote = None
    return details_of(place) | ({"text-quote": quote} if quote else {})


def origin_of(value):
    origin = parts(
        value,
        {1: "?served-by", 2: "?first-seen", 3: "?edited-at", 4: "?edited",
         5: "?translated", 6: "?forwarded", 7: "?attachments"},
        {1: lambda host: is_text(host, NAME_MAX), 2: is_date, 3: is_date,
         **dict.fromkeys((4, 5, 6), lambda flag: flag is True),
         7: lambda count: is_number(count, 1, (1 << 53) - 1)},
    )
    return {"origin": origin} if origin else {}


def added_to_body(kind, body):
    """What the keys marked + add to a body, by name."""
    if kind == 16:
        title, whole = body.get(7), body.get(10)
        is_whole = (
            title is not None and is_text(whole, TITLE_MAX)
            and whole.startswith(title) and whole != title
        )
        derived = {"derived": body[11]} if is_number(body.get(11), 1, 2) else {}
        return derived | origin_of(body.get(12)) | ({"title": whole} if is_whole else {})
    if kind == 18:
        check = desk_check(body.get(9))
        title = {"title": body[14]} if is_text(body.get(14), TITLE_MAX) else {}
        return added_to_place(body) | title | ({"check": check} if check else {})
    if kind == 19:
        return added_to_verdict(body)
    return {}


# ------------------------------------------------------------------- bodies

HEADLINE = "稀土出口管制" * 20
ROOT = b"\x5a" * 32
QUOTE = {1: 1, 2: ROOT, 3: "went bankrupt"}
CHECK = {1: "Quay Desk", 2: "Faux"}
DEEP = [[[[[[[[1]]]]]]]]

DATES = (
    ("a day", "2025-10-09"), ("a year", "2025"),
    ("a time", "2025-10-09T12:34:56Z"), ("a number", 2025),
    ("30 February", "2025-02-30"), ("words", "last week"),
    ("an empty text", ""), ("a long text", "2025" * 100),
    ("a map", {1: "2025"}), ("null", None), ("8 lists in each other", DEEP),
)
ORIGINS = (
    ("all of it", {1: "mirror.example", 2: "2025-03-12T09:10:01Z", 3: "2026-09-01",
                   4: True, 5: True, 6: True, 7: 2}),
    ("an unknown key", {5: True, 8: "later"}), ("nothing", {}),
    ("a false flag", {4: True, 6: False}), ("a number as a flag", {4: 1}),
    ("no attachments", {4: True, 7: 0}), ("a wrong date", {2: "today", 4: True}),
    ("an empty host", {1: ""}), ("a text", "edited"),
)
TITLES = (
    ("the whole of it", HEADLINE[:85], HEADLINE),
    ("2048 bytes", "a" * 256, "a" * 2048),
    ("2049 bytes", "a" * 256, "a" * 2049),
    ("another title", "Rare earths", HEADLINE),
    ("the same title", "Rare earths", "Rare earths"),
    ("no title under key 7", None, HEADLINE),
    ("bytes", "a", b"ab"), ("a list", "a", ["ab"]),
)
QUOTES = (
    ("a quote", QUOTE), ("all parts", QUOTE | {4: "it ", 5: "."}),
    ("an unknown part", QUOTE | {6: ["?"]}),
    ("a rule of tomorrow", QUOTE | {1: 77}),
    ("rule 0", QUOTE | {1: 0}), ("a short root", QUOTE | {2: ROOT[1:]}),
    ("a root in words", QUOTE | {2: "root"}), ("an empty text", QUOTE | {3: ""}),
    ("a number for a prefix", QUOTE | {4: 4}),
    ("an empty suffix", QUOTE | {5: ""}), ("no rule", {2: ROOT, 3: "a"}),
    ("no root", {1: 1, 3: "a"}), ("no exact", {1: 1, 2: ROOT, 4: "a"}),
    ("a part with a name", QUOTE | {"a": 1}), ("a text", "went bankrupt"),
    ("an empty map", {}),
)
CHANGES = (
    ("an error", {1: 1, 2: "We misread."}), ("new facts", {1: 2, 2: "A study."}),
    ("an unknown part", {1: 1, 2: "a", 3: []}), ("cause 0", {1: 0, 2: "a"}),
    ("cause 3", {1: 3, 2: "a"}), ("no cause", {2: "a"}), ("no text", {1: 1}),
    ("an empty text", {1: 1, 2: ""}), ("a text", "We misread."),
)
CHECKS = (
    ("a check", CHECK), ("all parts", CHECK | {3: "2025-10", 4: 6}),
    ("an unknown part", CHECK | {5: {1: None}}),
    ("month 13", CHECK | {3: "2025-13"}),
    ("rating 0", CHECK | {4: 0}), ("rating 23", CHECK | {4: 23}),
    ("a rating in words", CHECK | {4: "false"}),
    ("a long desk", CHECK | {1: "a" * 257}), ("a long word", CHECK | {2: "a" * 257}),
    ("no desk", {2: "Faux"}), ("no word", {1: "Quay Desk"}),
    ("a list", ["Quay Desk", "Faux"]),
)
DETAILS = (
    ("all", {10: 1, 11: 0, 12: 2, 13: {1: 2, 2: "Ida Roe", 3: "2025-05", 4: []}}),
    ("the highest", {10: POSITION_MAX, 11: POSITION_MAX, 12: 1, 13: {1: 3, 2: "a"}}),
    ("too low", {10: 0, 11: -1, 12: 0, 13: {1: 0, 2: "a"}}),
    ("too high", {10: POSITION_MAX + 1, 11: 1 << 32, 12: 3, 13: {1: 4, 2: "a"}}),
    ("words", {10: "1", 11: "0:01", 12: True, 13: "Ida Roe"}),
    ("an interview with nobody", {10: 2, 13: {1: 1}}),
    ("an interview in month 13", {11: 2, 13: {1: 1, 2: "a", 3: "2025-13"}}),
)
REASONS = (
    ("a headline and CommonMark", {8: HEADLINE, 9: 1}),
    ("an empty headline, a format of tomorrow", {8: "", 9: 2}),
    ("a long headline, a format in words", {8: "a" * 2049, 9: "commonmark"}),
)


def bodies():
    """What is tried, the kind, the body without its salt, and whether it is
    well-formed."""
    verdict = {1: 6, 4: "Because."}
    capture = {2: "text/html", 3: 7, 4: ROOT}
    place = {1: "https://example.org/a"}
    source = place | {6: 1}
    for what, date in DATES:
        yield f"published: {what}", 19, verdict | {6: date}, True
    yield "published: 9 lists in each other", 19, verdict | {6: [DEEP]}, False
    yield "published: a control character", 19, verdict | {6: "\x07"}, False
    for what, change in CHANGES:
        yield f"change: {what}", 19, verdict | {7: change}, True
    for what, title, whole in TITLES:
        short = {} if title is None else {7: title}
        yield f"whole-title: {what}", 16, capture | short | {10: whole}, True
    for derived in 0, 1, 2, 3, "still":
        yield f"derived: {derived}", 16, capture | {11: derived}, True
    for what, origin in ORIGINS:
        yield f"origin: {what}", 16, capture | {12: origin}, True
    for what, quote in QUOTES:
        yield f"text-quote of a source: {what}", 18, source | {8: quote}, True
        claim = {1: "It is so.", 6: [place, place | {8: quote}]}
        yield f"text-quote of a place: {what}", 17, claim, True
    yield ("text-quote: beside exact", 18, source | {3: "a", 8: QUOTE}, True)
    same = source | {3: QUOTE[3], 8: QUOTE}
    yield ("text-quote: beside the same exact", 18, same, True)
    yield ("text-quote: beside another prefix", 18, same | {4: "a"}, True)
    yield ("text-quote: beside a prefix", 18, source | {4: "a", 8: QUOTE}, False)
    yield ("text-quote: no place", 18, {6: 1, 8: QUOTE}, False)
    for what, check in CHECKS:
        yield f"check: {what}", 18, source | {9: check}, True
    for what, details in DETAILS:
        yield f"details of a source: {what}", 18, source | details, True
    yield "details of a place", 17, {1: "It is so.", 6: [place | DETAILS[0][1]]}, True
    for what, reasons in REASONS:
        yield f"reasons: {what}", 19, verdict | reasons, True
    for what, title in ("right", HEADLINE), ("empty", ""), ("long", "a" * 2049), ("a number", 1):
        yield f"title of a source: {what}", 18, source | {14: title}, True
    yield "all that a source has", 18, source | {8: QUOTE, 9: CHECK}, True


def cases(encode, fields_of):
    """The vectors. Both arguments are verify_records.py's."""
    kinds = {16: "capture", 17: "claim", 18: "source", 19: "verdict"}
    for what, kind, body, is_well_formed in bodies():
        salted = {0: bytes(range(16))} | body
        yield {
            "what": what,
            "kind": kinds[kind],
            "body": encode(salted).hex(),
            "says": fields_of(kind, salted) if is_well_formed else None,
        }


def main():
    from verify_records import body_fields, encode

    print(json.dumps(list(cases(encode, body_fields)), indent=1))


if __name__ == "__main__":
    main()
