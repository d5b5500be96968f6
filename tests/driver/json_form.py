# SPDX-License-Identifier: Apache-2.0
"""json_form.py FILE JSON.MD EXPRESSION: a document has the form of
docs/engineers/json.md and the expression over it (d) is true.

Ids stand in both spellings, which name the same bytes; times are RFC 3339 or
a far number; and every object has the members that the page's last table gives
it, no more and no less.
"""
import functools
import json
import re
import sys

ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
TIMES = {"time", "received", "at", "made", "since", "captured_at", "as_of"}
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ")
TABLE = "## Every object, with all its members"
NUMBERS = "numbers"  # Whatever words are counted.
MEMBER = re.compile(r"`([a-z_0-9]+)`(?: \(([^)]+)\))?|\*([^*]+)\*")


def fail(why):
    raise ValueError(why)


def hex_of(text):
    """The 32 bytes of a text form; its checksum is another test's matter."""
    data = text[text.rindex("1") + 1 : -6]
    bits = "".join(format(ALPHABET.index(c), "05b") for c in data)
    return "".join(format(int(bits[i : i + 8], 2), "02x")
                   for i in range(0, 256, 8))


def check_pair(name, text, digits):
    if isinstance(text, list) and isinstance(digits, list):
        if [hex_of(one) for one in text] != digits:
            fail("%s is not %s_hex" % (name, name))
    elif (text is None) != (digits is None):
        fail("one spelling of %s is null" % name)
    elif text is not None and hex_of(text) != digits:
        fail("%s is not %s_hex" % (name, name))


@functools.cache
def read_table(page):
    """Maps each object to what it may be: members, and the objects in them."""
    text, table = page.split(TABLE)
    table = table.partition("\n## ")[0]
    rows = re.findall(r"^\| (?!object )([^|`-][^|]*) \| (.*) \|$", table, re.M)
    cells = {}
    for names, members in rows:
        for name in names.split(", "):
            cells.setdefault(name, []).append(MEMBER.findall(members))

    def members_of(cell):
        members = {}
        for member, kind, other in cell:
            members |= members_of(cells[other][0]) if other else {member: kind}
        return members

    objects = {name: [members_of(cell) for cell in all_cells]
               for name, all_cells in cells.items()}
    told = set(re.findall(r"`([a-z_0-9]+)`", text)) | {"format"}
    for name, forms in objects.items():
        untold = set().union(*forms) - told
        if untold:
            fail("%s has members that no text explains: %s" % (name, untold))
    return objects


def form_of(value, name, objects):
    """The one of an object's forms that the value has."""
    members = {key for key in value if not key.endswith("_hex")}
    if name not in objects:
        fail("no object %s in docs/engineers/json.md" % name)
    for form in objects[name]:
        if members == set(form):
            return form
    fail("%s: too much: %s, lacking: %s" % (
        name, sorted(members - set(objects[name][0])),
        sorted(set(objects[name][0]) - members)))


def check_member(name, value, owner, times):
    if name.endswith("_hex"):
        if name[:-4] not in owner:
            fail("%s stands alone" % name)
        check_pair(name[:-4], owner[name[:-4]], value)
        return
    is_id = isinstance(value, str) and re.fullmatch(
        "(record|claim|source|verdict|capture|team|key|node)1[%s]{58}" % ALPHABET,
        value)
    # An import's example is a cell of the file, which may have an id.
    if is_id and name != "example" and name + "_hex" not in owner:
        fail("%s has no %s_hex" % (name, name))
    if name == "time" and "post_id" in owner and value and not value.endswith("Z"):
        value += "Z"  # A post's time has no zone if its file has none.
    if name in times and isinstance(value, str) and not TIME.fullmatch(value):
        fail("%s is no time: %s" % (name, value))


class Walk:
    """Over a document; seen has the names of the objects in it."""

    def __init__(self, objects, times, seen):
        self.objects = objects
        self.times = times
        self.seen = seen

    def check(self, value, name):
        if isinstance(value, list):
            for entry in value:
                self.check(entry, name)
        elif isinstance(value, dict) and name != NUMBERS:
            form = form_of(value, name, self.objects)
            self.seen.add(name)
            for key, member in value.items():
                check_member(key, member, value, self.times)
                self.check(member, form.get(key, "").replace(
                    "its kind", str(value.get("kind"))))


def check(text, page, seen=None):
    """The document that text is; a ValueError where it has not the form that
    page, the text of docs/engineers/json.md, tells."""
    document = json.loads(text)
    if not text.isascii():
        fail("it is not ASCII")
    # A peer is at an address.
    times = TIMES - {"at"} if document["format"] == "assay-peers/1" else TIMES
    Walk(read_table(page), times, set() if seen is None else seen).check(
        document, document["format"])
    return document


def main():
    with open(sys.argv[1], encoding="utf-8") as file:
        text = file.read()
    with open(sys.argv[2], encoding="utf-8") as file:
        page = file.read()
    try:
        document = check(text, page)
        if not eval("(%s)" % sys.argv[3], {"d": document}):
            fail("not so: %s" % sys.argv[3])
    except ValueError as why:
        sys.exit("%s: %s" % (sys.argv[1], why))


if __name__ == "__main__":
    main()
