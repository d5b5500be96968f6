# SPDX-License-Identifier: Apache-2.0
"""JSON Schemas of the objects in the manual. The manual's tables name the
members; their types follow from the names."""

import re
import sys

# Patterns for "object/member", or for a member of any object.
IDS = ("(origin|trace|doubt|resting verdict)/source|resting|"
       "moved_from|minor_edit_of|"
       "id|other_history|key|log|team|cut_by|by|auth|prev|last|ends|node|capture|picture|"
       "missing|cites|superseded_by|replaced_by|replaced_in|root_key|grant|claims|"
       "(takedown|mark|resting verdict)/claim")
LISTS = ("behind|unsettled|origins|resting|traces|page_notices|traced_sources|"
         "records|witnesses|about|prev|last|langs|words|topics|places|verdicts|sources|"
         "quotes|links|challenges|endorsements|missing|cites|cited|joined|teams|replaced_in|"
         "grants|claims|hits|parts|differences|other_checks|other_forms|posts|marks|assay-thread/1/checks|takedowns")
NOT_LISTS = "(assay-team/1|body of found|body of profile)/about"
TYPES = {
    "is_.*|has_.*|stands|counts|applies": ["boolean"],
    ".*_(count|more|total|number|needed)|lsn|seq|spread": ["integer"],
    "assay-hits/1/next|takedowns_next": ["string", "null"],
    ".*_next|next|signoffs|size|text_rule|quote_offset": ["integer", "null"],
    "likeness|(.*place|body of source)/page|moment_s": ["integer", "null"],
    "time|received|at|captured_at|as_of|public_since|hit/published":
        ["string", "integer", "null"],
    ".*": ["string", "null"],
}
NEVER_NULL = "record|state|(evidence|assay-chain/1)/claim|standing|place|other"

ID = "^[a-z]+1[02-9ac-hj-np-z]{58}$"
HEX = "^[0-9a-f]{64}$"


def fits(pattern, owner, member):
    return any(re.fullmatch(pattern, text)
               for text in (member, f"{owner}/{member}"))


def array(items):
    return {"type": "array", "items": items}


def one_of(forms):
    return forms[0] if len(forms) == 1 else {"anyOf": forms}


class Schemas:
    def __init__(self, root):
        sys.path.append(str(root / "tests/driver"))
        import json_form

        page = (root / "docs/engineers/json.md").read_text(encoding="utf-8")
        self.objects = json_form.read_table(page)
        # A thread's second form is only for its desk.
        self.objects = self.objects | {"assay-thread/1": self.objects["assay-thread/1"][:1]}
        self.found = {}

    def refer(self, name):
        """A reference to an object's schema, which is then in found."""
        if name == "numbers":
            return {"type": "object",
                    "additionalProperties": {"type": "integer"}}
        if name.endswith("its kind"):
            start = name.removesuffix("its kind")
            kinds = {str(forms): kind for kind, forms in
                     reversed(self.objects.items()) if kind.startswith(start)}
            return one_of([self.refer(kind) for kind in sorted(kinds.values())])
        title = re.sub(r"\W|\d", "", name.title())
        if title not in self.found:
            self.found[title] = None
            self.found[title] = one_of(
                [self.form(name, form) for form in self.objects[name]])
        return {"$ref": "#/components/schemas/" + title}

    def form(self, name, members):
        properties = {}
        for member, kind in members.items():
            properties |= self.properties(name, member, kind)
        return {"type": "object", "required": list(properties),
                "properties": properties}

    def properties(self, owner, member, kind):
        """Those of one member: an id has two spellings."""
        is_list = (fits(LISTS, owner, member) and
                   not fits(NOT_LISTS, owner, member))
        if member == "format":
            return {member: {"const": owner}}
        if kind and is_list:
            return {member: array(self.refer(kind))}
        if kind:
            null = [] if fits(NEVER_NULL, owner, member) else [{"type": "null"}]
            return {member: one_of([self.refer(kind), *null])}
        if fits(IDS, owner, member):
            return {name: array({"type": "string", "pattern": form}) if is_list
                    else {"type": ["string", "null"], "pattern": form}
                    for name, form in ((member, ID), (member + "_hex", HEX))}
        if is_list:
            return {member: array({"type": "string"})}
        types = next(types for pattern, types in TYPES.items()
                     if fits(pattern, owner, member))
        return {member: {"type": types[0] if len(types) == 1 else types}}
