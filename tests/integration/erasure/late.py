# SPDX-License-Identifier: Apache-2.0
"""A removal outlasts a colleague's offline edit, which waits for an editor."""

import itertools
import re
import shutil

from driver import check, found_in, main, new_desk, next_second, same

NAME = "Quillwort"
WHY = ("--reason", "It names a minor.")

REMOVALS = {
    "retract": ("retract", "--all", *WHY),
    "retract --erase": ("retract", "--all", "--erase", *WHY),
    "blackout": ("blackout", "--words", NAME),
    "erase": ("erase", "--all", *WHY),
    "hide": ("hide", *WHY),
}

# Each puts a mark into a check, whose claim and verdict it is given.
EDITS = {
    "wording": lambda mark, claim, _: (
        "claim", "correct", claim, "--text", f"{NAME} stole {mark}."),
    "place": lambda mark, claim, _: (
        "claim", "correct", claim, "--url", f"https://b.example/{mark}"),
    "verdict": lambda mark, claim, verdict: (
        "verdict", "add", claim, "--rating", "true", "--rationale", mark,
        "--supersedes", verdict),
    "source": lambda mark, claim, _: (
        "source", "add", claim, "--url", "https://b.example/", "--stance",
        "context", "--note", mark),
    "objection": lambda mark, _, verdict: (
        "challenge", verdict, "--reason", mark),
}


def newsroom(folder):
    """Ann removes on the server, Bo edits on a laptop, and Cy is a checker."""
    desk = new_desk(folder)
    for name in ("ann", "bo"):
        desk.add_member(name, "editor", "--signoffs", "0", by="desk")
    desk.add_member("cy", "checker", "--signoffs", "1", by="desk")
    desk.by("desk", "team", "profile", "--hold", "no")
    return desk


def write_check(desk, by="bo"):
    claim = desk.add_claim(f"{NAME} stole the ferry.", by=by)
    return claim, desk.add_verdict(claim, "false", f"{NAME} did not.", by=by)


def remove(desk, way, record):
    command, *options = REMOVALS[way]
    signer = None if command in ("erase", "hide") else "ann"
    return desk.by(signer, command, record, *options)


def edit(laptop, sort, mark, claim, verdict=None, by="bo"):
    return laptop.by(by, *EDITS[sort](mark, claim, verdict)).split()[0]


def send(giver, taker):
    taker.run("import", giver.export("export", "--all"))


def public(ledger, *marks):
    """Those of the marks that the room's pages, feeds or API have."""
    site = ledger.folder / "site"
    shutil.rmtree(site, ignore_errors=True)
    ledger.run("site", site, "--url", "https://desk.example/")
    return found_in(site, marks)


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
    again = edit(desk, "wording", "zzagain", wording, by="ann")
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
    remove(desk, "erase", erased)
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
    said = desk.by("ann", "import", file, "--own", "--publish") + desk.said
    laptop = desk.copy("laptop")
    edit(laptop, "wording", "zzoffline", *desk.claims())
    desk.by("ann", "retract", re.search(r"assay retract (\w+)", said)[1], "--all", *WHY)
    send(laptop, desk)
    same(public(desk, "zzoffline"), set())


def leading(desk, start):
    """Whether the name is in a list or feed, or in the title of a check's page."""
    node = start(desk, desk.configure("[http]", "listen = 127.0.0.1:0"))
    pages = [node.get(path)[1] for path in ("/", "/checks/", "/corrections/", "/feed.atom")]
    pages += [node.get(f"/claim/{claim}/")[1].partition(b"</title>")[0] for claim in desk.claims()]
    node.end()
    return any(NAME.encode() in page for page in pages)


def reworded(folder, name, *texts):
    """A desk, and the wordings of its check. Only the first has the name."""
    desk = new_desk(folder, name)
    wordings = [desk.add_claim(f"{NAME} stole the ferry.")]
    desk.add_verdict(wordings[0], "false", "No.")
    for text in texts or ["A pupil stole the ferry."]:
        wordings.append(desk.run("claim", "correct", wordings[-1], "--text", text))
    return desk, *wordings


def a_replaced_wording_does_not_lead_again(folder, start):
    hide, retract = ("hide",), ("retract", *WHY)
    withdraw = *retract, "--all"
    for number, steps in enumerate((
            [hide], [("erase", *WHY)], [("takedown",)], [retract], [(*retract, "--erase")],
            [withdraw], [hide, withdraw], [withdraw, hide], [retract, withdraw])):
        desk, _, new = reworded(folder, f"desk{number}")
        for command, *options in steps:
            desk.run(command, new, *options)
        check(not leading(desk, start), f"the old wording leads after {steps}")


def a_middle_wording_goes_without_the_check(folder, start):
    desk, first, middle, last = reworded(folder, "desk", "A boy did.", "A pupil did.")
    desk.run("verdict", "add", last)
    desk.run("retract", middle, "--erase", *WHY)
    check(not leading(desk, start), "the first wording leads")
    same(desk.json("chain", last)["check_state"], "rated")
    desk.run("retract", first, "--all", *WHY)
    check(not leading(desk, start), "the first wording leads the withdrawn check")


def a_retracted_link_makes_two_checks(folder, start):
    desk, old, new = reworded(folder, "desk")
    desk.run("retract", old, *WHY)
    desk.run("retract", desk.json("chain", new)["links"][0]["record"]["id"], *WHY)
    desk.run("hide", new)
    same(desk.json("chain", old)["check_state"], "withdrawn")
    check(leading(desk, start), "the old check has gone with the new one")


def a_fallen_claim_leaves_our_page_without_its_words(folder, _):
    desk, partner = new_desk(folder), new_desk(folder, "partner")
    partner.add_member("eve", "editor", "--signoffs", "0", by="partner")
    claim = partner.add_claim(f"{NAME} stole the ferry.", by="eve")
    send(partner, desk.trust(partner.team))
    desk.add_verdict(claim, "false", "zzreasons")
    partner.by("partner", "team", "revoke", "eve", "--nothing-good")
    send(partner, desk)
    same(public(desk, NAME, "zzreasons"), {"zzreasons"})
    check((desk.folder / "site/claim" / claim).is_dir(), "the static site lacks the page")
    with open(desk.export("prove", claim), "rb") as proof:
        check(NAME.encode() not in proof.read(), "the proof has the words")


def an_operator_shows_a_replaced_wording_on_purpose(folder, start):
    desk, old, new = reworded(folder, "desk")
    desk.run("hide", new)
    check("An earlier wording is hidden" in desk.said, desk.said)
    desk.run("hide", old, "--undo")
    check(leading(desk, start), "the old wording stays hidden")


main([every_removal_outlasts_every_edit, an_editor_lets_a_late_wording_out,
      a_wording_that_is_let_out_gets_no_rating, a_rating_returns_only_on_purpose,
      an_offline_approval_is_late, an_operator_keeps_and_undoes,
      an_import_that_is_taken_back_stays_back, a_replaced_wording_does_not_lead_again,
      a_middle_wording_goes_without_the_check, a_retracted_link_makes_two_checks,
      a_fallen_claim_leaves_our_page_without_its_words, an_operator_shows_a_replaced_wording_on_purpose])
