# SPDX-License-Identifier: Apache-2.0
"""A removal outlasts a colleague's offline edit, which waits for an editor."""

import itertools
import re

from driver import check, main, new_desk, next_second, same
from integration.erasure.removing import (EDITS, NAME, REMOVALS, WHY, edit, newsroom, public,
                                          remove, send, write_check)


def late(desk):
    return {each["id"] for each in desk.json("room", "list")["late"]}


def every_removal_outlasts_every_edit(folder, _):
    desk = newsroom(folder)
    races = [(way, sort, is_first, f"Mark{number}x", *write_check(desk))
             for number, (way, sort, is_first) in enumerate(
                 itertools.product(REMOVALS, EDITS, (True, False)))]
    laptop = desk.copy("laptop")
    for _, sort, is_first, *rest in races:
        if is_first:
            edit(laptop, sort, *rest)
    next_second()
    for way, _, _, _, claim, _ in races:
        remove(desk, way, claim)
    next_second()
    for _, sort, is_first, *rest in races:
        if not is_first:
            edit(laptop, sort, *rest)
    marks = {mark: race for *race, mark, _, _ in races}
    same(public(laptop, *marks), set(marks))
    send(laptop, desk)
    send(desk, laptop)
    same([marks[mark] for mark in public(desk, *marks)], [])
    signed = [mark for mark, race in marks.items()
              if race[0] not in ("erase", "hide")]
    same([marks[mark] for mark in public(laptop, *signed)], [])


def an_editor_lets_a_late_wording_out(folder, _):
    desk = newsroom(folder)
    claim, _ = write_check(desk)
    edit(desk, "source", "zzkept", claim)
    laptop = desk.copy("laptop")
    wording = edit(laptop, "wording", "zzoffline", claim)
    remove(desk, "blackout", claim)
    send(laptop, desk)
    check(wording in late(desk), "the wording is not listed")
    proof = desk.folder.parent / "proof"
    desk.run("prove", claim, "-o", proof)
    check(NAME.encode() not in proof.read_bytes(), "a proof has the late wording")
    effect = desk.by("ann", "retract", wording, "--erase", *WHY, "--dry-run")
    check("--all" not in effect, "the published check is offered for erasure")
    # Neither a follow-up nor a checker lets it out.
    again = desk.by("ann", "claim", "correct", wording, "--text", f"{NAME} stole zzagain.",
                    "--publish-blacked-out")
    desk.add_verdict(again, "true", "zzfollowed", by="ann")
    desk.refuses("Ask an editor", "publish", wording, "--late", by="cy", code=3)
    same(public(desk, NAME, "zzkept", "zzagain", "zzfollowed"), {"zzkept"})
    copy = remove(desk, "blackout", again)
    check("zzfollowed" in desk.by("bo", "--json", "publish", copy, "--late",
                                  "--dry-run"), "the effect lacks the verdict")
    desk.by("bo", "publish", copy, "--late")
    same(public(desk, NAME, "zzagain", "zzfollowed"), {"zzagain", "zzfollowed"})
    same(late(desk), set())
    desk.by("bo", "publish", copy, "--late", code=1)


def a_wording_that_is_let_out_gets_no_rating(folder, _):
    desk = newsroom(folder)
    claim, _ = write_check(desk)
    laptop = desk.copy("laptop")
    wording = edit(laptop, "wording", "zzoffline", claim)
    remove(desk, "blackout", claim)
    send(laptop, desk)
    desk.by("bo", "publish", wording, "--late")
    same(desk.json("chain", wording)["check_state"], "reworded")


def a_rating_returns_only_on_purpose(folder, _):
    desk = newsroom(folder)
    partner = new_desk(folder, "partner")
    theirs = partner.add_claim("The pier is made of cheese.")
    send(partner, desk.trust(partner.team))
    checks = [write_check(desk),
              (theirs, desk.add_verdict(theirs, "false", "No.", by="bo"))]
    laptop = desk.copy("laptop")
    for number, (claim, verdict) in enumerate(checks):
        offline = edit(laptop, "verdict", "zzoffline", claim, verdict)
        remove(desk, "retract --erase", verdict)
        send(laptop, desk)
        edit(desk, "verdict", f"zzpurpose{number}", claim, offline)
    same(public(desk, "zzoffline", "zzpurpose0", "zzpurpose1"),
         {"zzpurpose0", "zzpurpose1"})


def an_offline_approval_is_late(folder, _):
    desk = newsroom(folder)
    claim, verdict = write_check(desk)
    desk.by("desk", "team", "profile", "--hold", "yes")
    draft = edit(desk, "verdict", "zzapproved", claim, verdict, by="cy")
    laptop = desk.copy("laptop")
    laptop.by("bo", "endorse", draft)
    same(public(laptop, "zzapproved"), {"zzapproved"})
    remove(desk, "retract", claim)
    send(laptop, desk)
    same(public(desk, "zzapproved"), set())


def an_operator_keeps_and_undoes(folder, _):
    desk = newsroom(folder)
    hidden, erased = write_check(desk)[0], write_check(desk)[0]
    laptop = desk.copy("laptop")
    edit(desk, "wording", "zzpublic", hidden)
    wording = edit(laptop, "wording", "zzwording", hidden)
    source = edit(laptop, "source", "zzsource", erased)
    remove(desk, "hide", hidden)
    desk.run("erase", erased, *WHY)
    send(laptop, desk)
    marks = ("zzpublic", "zzwording", "zzsource")
    same(public(desk, *marks), {"zzpublic"})
    same(desk.json("room", "list")["hidden"][0]["reason"], WHY[1])
    desk.by("ann", "publish", wording, "--late", code=1)
    for record in (wording, source):
        desk.run("hide", record, "--undo")
    same(late(desk), set())


def an_import_that_is_taken_back_stays_back(folder, _):
    desk = newsroom(folder)
    file = desk.write("checks.csv", "claim,rating,url,rationale\n"
                      f"{NAME} stole the ferry.,False,https://desk.example/a,No.\n")
    said = desk.by("ann", "import", "--yes", file, "--own", "--publish") + desk.said
    laptop = desk.copy("laptop")
    edit(laptop, "wording", "zzoffline", *desk.claims())
    desk.by("ann", "retract", re.search(r"assay retract (\w+)", said)[1], "--all", *WHY)
    send(laptop, desk)
    same(public(desk, "zzoffline"), set())


main([every_removal_outlasts_every_edit, an_editor_lets_a_late_wording_out,
      a_wording_that_is_let_out_gets_no_rating, a_rating_returns_only_on_purpose,
      an_offline_approval_is_late, an_operator_keeps_and_undoes,
      an_import_that_is_taken_back_stays_back])
