# SPDX-License-Identifier: Apache-2.0
"""The inbox lists the changes that an import has left waiting."""

import hashlib
import json
import shlex

from driver import check, main, new_desk, same

CAUSES = "draft rivals covered blackout conflict resembles removed gone question".split()
CLAIM = "Zebrafinch took bribes."


def leave(desk, *changes, name="/srv/our checks.csv", **source):
    """Writes the file of docs/engineers/store.md. A change is a record, a cause and a code."""
    team = desk.json("show", desk.team)["id_hex"]
    folder = desk.path / "cache/waiting"
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{team}-{hashlib.sha256(name.encode()).hexdigest()}"
    path.write_text(json.dumps({"source": {"name": name, **source}, "changes": [
        {"record": desk.json("show", record)["id_hex"] if record else "00" * 32,
         "cause": cause, "code": code} for record, cause, code in changes]}))
    return path


def rows(desk):
    return [row for row in desk.json("inbox")["desks"][0]["waiting"]
            if row["kind"] == "import-waits"]


def rated(desk):
    claim = desk.add_claim(CLAIM)
    return claim, desk.add_verdict(claim, "true", "We looked.")


def each_cause_has_a_sentence_and_the_command(folder, _):
    desk = new_desk(folder)
    claim, verdict = rated(desk)
    leave(desk, *((verdict, cause, 1) for cause in CAUSES), map="/srv/a.map", is_own=True,
          allows_private=True)
    found = rows(desk)
    same(sorted(row["cause"] for row in found), sorted(CAUSES))
    same(len({row["detail"] for row in found} - {None}), len(CAUSES))
    same((found[0]["claim"], found[0]["text"]), (claim, CLAIM))
    same(shlex.split(found[0]["steps"][1]["command"])[3:],
         ["import", "/srv/our checks.csv", "--map", "/srv/a.map", "--own", "--allow-private"])
    desk.run("check", "--complete")


def a_dismissed_row_returns_with_a_new_code(folder, _):
    desk = new_desk(folder)
    for record in rated(desk)[1], None:
        leave(desk, (record, "resembles", 1), name="-")
        (row,) = rows(desk)
        check(row["steps"][-2]["command"].endswith("import FILE"), row)
        desk.run("inbox", "--dismiss", row["row"])
        same(rows(desk), [])
        leave(desk, (record, "resembles", 2), name="-")
        same(len(rows(desk)), 1)


def removed_words_are_not_shown(folder, _):
    desk = new_desk(folder)
    claim, verdict = rated(desk)
    leave(desk, (verdict, "gone", 1), (verdict, "resembles", 1))
    for act, count in ((("takedown", claim), 2), (("takedown", claim, "--undo"), 2),
                       (("blackout", claim, "--words=Zebrafinch"), 2),
                       (("retract", claim, "--all", "--erase", "--reason=Private."), 1)):
        desk.run(*act)
        same(len(rows(desk)), count)
        same("Zebrafinch" in desk.run("inbox"), "--undo" in act)


def a_withdrawal_ends_the_row_and_a_damaged_file_has_none(folder, _):
    desk = new_desk(folder)
    verdict = rated(desk)[1]
    path = leave(desk, (verdict, "gone", 1))
    desk.run("retract", verdict, "--reason=Pulled.")
    same(rows(desk), [])
    path.write_text("[")
    same(rows(desk), [])


main([each_cause_has_a_sentence_and_the_command, a_dismissed_row_returns_with_a_new_code,
      removed_words_are_not_shown, a_withdrawal_ends_the_row_and_a_damaged_file_has_none])
