# SPDX-License-Identifier: Apache-2.0
"""Leaving a body out of a file never silently changes the current verdicts."""

import cbor2

from driver import Clock, check, main, new_ledger, same
from integration.node.hostile import id_of
from integration.publishing.drafts import ratings_of, staffed_desk, write_claim, write_verdict

CAUSE = "the text of a team's settings"


def items_of(path):
    with open(path, "rb") as file:
        return list(iter(lambda: cbor2.load(file) if file.peek(1) else None, None))


def without(desk, items, left_out):
    return desk.write("cut.assay", b"".join(
        cbor2.dumps([item[0], None] if item is left_out else item) for item in items))


def current(answer):
    return {each["id"] for claim in answer["claims"] for each in claim["verdicts"]}


def refusals(desk):
    """Leaves out each body in turn. Returns the records that verify then names."""
    file = desk.export()
    items, whole = items_of(file), desk.json("verify", file)
    named = []
    for item in items:
        if not isinstance(item[0], bytes) or item[1] is None:
            continue
        answer = desk.json("verify", without(desk, items, item), code=(0, 1))
        if not answer["is_good"]:
            (fault,) = answer["faults"]
            check(CAUSE in fault["sentence"] and not answer["claims"], answer)
            named.append(fault["id"])
        elif answer["bodiless_verdicts"] == whole["bodiless_verdicts"]:
            same(current(answer), current(whole))
        else:
            check(current(answer) <= current(whole), answer)
    return [desk.json("show", each)["id"] for each in named]


def approved(desk, claim, rating, *options):
    verdict = write_verdict(desk, claim, rating, "We looked.", *options)
    desk.by("cyd", "endorse", verdict)
    return verdict


def open_desk(folder):
    """It has turned drafts off. Returns it, that profile, and its clock."""
    desk = staffed_desk(folder)
    profile = desk.by("harbor", "team", "profile", "--hold", "no")
    clock = Clock(folder)
    clock.set(60)
    desk.env = clock.env
    return desk, profile, clock


def a_correction_needs_the_settings_of_its_time(folder, _):
    desk, profile, clock = open_desk(folder)
    claim = write_claim(desk, "The bridge is safe.")
    first = desk.add_verdict(claim, "mixed", "So it seemed.", by="harbor")
    approved(desk, claim, "true", "--supersedes", first)
    clock.set(120)
    desk.by("harbor", "team", "profile", "--contact", "Call us.")
    same(refusals(desk), [profile])

    items = items_of(desk.export())
    wanted = bytes.fromhex(desk.json("show", profile)["id_hex"])
    cut = without(desk, items, next(
        item for item in items if isinstance(item[0], bytes) and id_of(item) == wanted))
    check(CAUSE in desk.run("verify", cut, code=1), "no cause")
    reader = new_ledger(folder, "reader").trust(desk.team)
    reader.refuses(CAUSE, "import", cut, code=3)
    reader.refuses(CAUSE, "chain", claim, code=0)
    reader.run("import", desk.export())
    same((ratings_of(reader, claim), reader.said), (["true"], ""))


def a_withdrawal_needs_them_too(folder, _):
    """The author withdraws a verdict while an editor approves it elsewhere."""
    desk, profile, _ = open_desk(folder)
    claim = write_claim(desk, "The bridge is safe.")
    verdict = write_verdict(desk, claim, "true", "We looked.")
    editors = desk.copy("editors")
    desk.by("ben", "retract", verdict, "--reason", "Wrong.")
    editors.by("cyd", "endorse", verdict)
    desk.run("import", editors.export())
    same(refusals(desk), [profile])


def drafts_erasures_and_takedowns_still_verify(folder, _):
    desk = staffed_desk(folder)
    profile = desk.by("harbor", "team", "profile", "--contact", "A private number.")
    claim = write_claim(desk, "The bridge is safe.")
    second = approved(desk, claim, "true", "--supersedes", approved(desk, claim, "mixed"))
    write_verdict(desk, claim, "false", "A draft.", "--supersedes", second)
    discarded, taken = (write_claim(desk, text) for text in ("Discarded.", "Taken."))
    desk.by("ben", "retract", discarded, "--erase", "--reason", "No.")
    approved(desk, taken, "false")
    desk.by("cyd", "takedown", taken, "--reason", "A complaint.")
    desk.run("erase", profile, "--reason", "A court order.")
    same(refusals(desk), [])
    same(current(desk.json("verify", desk.export("export", claim))), {second})


if __name__ == "__main__":
    main([
        a_correction_needs_the_settings_of_its_time,
        a_withdrawal_needs_them_too,
        drafts_erasures_and_takedowns_still_verify,
    ])
