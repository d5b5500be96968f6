# SPDX-License-Identifier: Apache-2.0
"""Edits that an altered client calls minor, although a rating, speaker or number has
changed. Readers are told of the change, and a page that hides it fails the verifier."""

from driver import check
from stories.newsroom import forged
from stories.newsroom.edit_law import events_on
from stories.newsroom.laws import MESSAGES
from stories.shared.javascript import call_desk

MINOR_EDIT_OF = 39
RATING_NUMBERS = {"false": 6, "true": 1}
HONEST = {"text": "It has 5 wide lanes.", "speaker": "Ann Lee", "rating": "false",
          "rationale": "We all saw 4."}
FORGED = {"text": "It has 6 wide lanes.", "speaker": "Bob Ray", "rating": "true",
          "rationale": "We all saw 3."}


class Edit:
    """A check, and a new wording and verdict that call themselves minor."""

    def __init__(self, desk, ahead_s, values):
        claim = desk.by("harbor", "claim", "add", "--text=It has 5 lanes.", "--speaker=Ann Lee")
        verdict = desk.add_verdict(claim, "false", "We saw 4.", "--publish", by="harbor")
        last, = desk.json("log", "--limit=1")["records"]
        heads = [{"id": last["id"], "seq": last["seq"]}]
        records = [
            (17, {1: values["text"], 3: values["speaker"]}, [(MINOR_EDIT_OF, claim)]),
            forged.link(None, forged.REPLACES, claim),
            (19, {1: RATING_NUMBERS[values["rating"]], 4: values["rationale"]},
             [(forged.ON, None), (forged.SUPERSEDES, verdict), (MINOR_EDIT_OF, verdict)])]
        file = f"{desk}.forged"
        call_desk(key_file=str(desk.path / "keys/harbor.key"), grant=desk.team, name="save",
                  given=[{"records": records, "log": heads, "heads": heads}, file], ahead_s=ahead_s)
        desk.run("import", file)
        new = [each["id"] for each in reversed(desk.json("log", "--limit=3")["records"])]
        self.ids = [claim, verdict, *new]
        self.page = desk.node.get(f"/claim/{new[0]}/")[1].decode()
        self.proof = desk.node.get(f"/api/v1/claims/{new[0]}/proof")[1]

    def page_for(self, other, field):
        """This page, with the ids of another edit and its value of one field."""
        page = self.page
        for id, other_id in zip(self.ids, other.ids, strict=True):
            page = page.replace(id, other_id)
        now, heading, past = page.partition('<section id="history">')
        if field:
            now = now.replace(HONEST[field], FORGED[field])
            now = now.replace(HONEST[field].title(), FORGED[field].title())
        return now + heading + past


def check_is_told(desk, edit, field):
    check(edit.ids[2] in desk.node.get("/corrections/")[1].decode(), f"{field}: no correction")
    check(any("corrected the claim" in each or "changed its verdict" in each
              for each in events_on(edit.page)), f"{field}: the history has no change")
    check(MESSAGES["verdict.mended"] not in edit.page, f"{field}: it is called minor")
    told = desk.run("verify", desk.write("proof", edit.proof))
    check("minor" not in told, told)


def forged_pages(desk, ahead_s):
    """Gives pages for verify_pages.mjs. The first shows that a lie is well made."""
    honest, twin = (Edit(desk, ahead_s, HONEST) for _ in range(2))
    pages = [{"name": "a twin", "html": honest.page_for(twin, None), "proof": twin.proof.hex()}]
    for field, value in FORGED.items():
        edit = Edit(desk, ahead_s, {**HONEST, field: value})
        check_is_told(desk, edit, field)
        pages += [{"name": f"forged {field}", "html": edit.page, "proof": edit.proof.hex()},
                  {"name": f"forged {field}, shown as minor", "isLie": True,
                   "html": honest.page_for(edit, field), "proof": edit.proof.hex()}]
    return pages
