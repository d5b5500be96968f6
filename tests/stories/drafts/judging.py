# SPDX-License-Identifier: Apache-2.0
"""Compares what readers, the partner and the desk get with what was meant."""

import json
import pathlib

from driver import check, found_in
from stories.shared.reading import listed

from . import model
from .desk import claims

LISTS = ["/", "/list/", "/feed.atom", "/corrections/", "/corrections/feed.atom"]
MARKERS = model.markers([model.typed(act, turn, "") for act in model.ACTS for turn in range(26)])


def forbidden(text, meant, allowed):
    names = {model.NAME} if meant.name != model.NAME and model.NAME in text else set()
    return (model.markers(text) | names) - allowed


def judge_export(ledger, meant):
    text = pathlib.Path(ledger.export("export", "--all")).read_bytes().decode(errors="replace")
    wrong = forbidden(text, meant, meant.approved | meant.escaped)
    check(not wrong, f"the export of {ledger.path.name} has {wrong}")


def counting(chain):
    return [{"text": chain["claim"]["text"],
             **{name: each[name] for name in ("rating", "headline", "rationale")}}
            for each in chain["verdicts"] if each["version"]["state"] == "current"]


def judge_room(desk, ledger, meant):
    """Starts the ledger's node."""
    served, room = desk.world.serve(ledger), f"the room of {ledger.path.name}"
    wordings = [each["id"] for each in claims(desk.server)]
    chains = [f"/api/v1/claims/{each}/chain.json" for each in wordings]
    pages = [f"/claim/{each}/" for each in wordings]
    texts = {path: served.page(path) for path in LISTS + pages + chains}
    for path, text in texts.items():
        wrong = forbidden(text, meant, set() if meant.is_down else meant.approved)
        check(not wrong, f"{room} has {wrong} at {path}")
    found = [version for path in chains if '"verdicts"' in texts[path]
             for version in counting(json.loads(texts[path]))]
    right = meant.for_readers()
    check(bool(found) == bool(right) and all(each in right for each in found),
          f"{room} has {found} instead of {right}")
    check(not right or any(model.markers(version) <= model.markers(texts[path])
                           for version in right for path in pages), f"{room} lacks the page")


def judge_readers(desk, meant):
    judge_room(desk, desk.server, meant)
    desk.partner.run("sync", desk.server.node.address())
    desk.server.node.end()
    judge_room(desk, desk.partner, meant)
    desk.partner.node.end()
    judge_export(desk.partner, meant)
    wrong = found_in(desk.partner, MARKERS - meant.approved - meant.escaped)
    check(not wrong, f"the partner's ledger has {wrong}")


def judge_drafts(desk, ledger, meant):
    if not meant.drafts and not meant.kept:
        return
    text = "".join(ledger.run("chain", each["id"], "--full") for each in claims(ledger))
    stale = ledger.run("--json", "list", "stale", code=(0, 1))
    waiting = [each["id"] for each in listed(ledger, "waiting")]
    lost = model.markers(meant.kept, [each.own for each in meant.drafts]) - model.markers(text)
    check(not lost, f"assay chain lacks {lost}")
    for draft in meant.drafts:
        verdict = desk.draft_id(ledger, draft)
        if not draft.is_stale:
            check(verdict in waiting and verdict not in stale, f"{draft.own} doesn't just wait")
        elif verdict not in stale:  # On a claim that waits, too, it is listed with its step.
            check(not meant.approved and verdict in waiting, f"list stale lacks {draft.own}")


def judge_inboxes(ledger, meant):
    for member in "ben", ledger.editor:
        is_told = "but readers still get it" in ledger.by(member, "inbox", code=(0, 1))
        check(is_told == meant.is_withdrawn_late,
              f"the inbox of {member} is wrong about a late withdrawal")
