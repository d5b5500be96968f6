# SPDX-License-Identifier: Apache-2.0
"""Which wording leads a check after one of its wordings is removed."""

from driver import check, main, new_desk, same
from integration.erasure.removing import (NAME, WHY, edit, newsroom, public, remove, send,
                                          withdraw_newer, write_check)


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
    hide, withdraw = ("hide",), ("retract", "--all", *WHY)
    for number, steps in enumerate((
            [hide], [("erase", *WHY)], [("takedown",)], [withdraw], [(*withdraw, "--erase")],
            [("retract", *WHY)], [("retract", "--erase", *WHY)], [hide, withdraw], [withdraw, hide])):
        desk, _, new = reworded(folder, f"desk{number}")
        for command, *options in steps:
            desk.run(command, new, *options)
        check(not leading(desk, start), f"the old wording leads after {steps}")


def a_member_goes_back_to_the_earlier_wording(folder, start):
    for number, options in enumerate(((), ("--erase",))):
        desk, old, new = reworded(folder, f"desk{number}")
        desk.refuses("no version", "retract", old, "--go-back", *WHY, *options, code=3)
        desk.run("retract", new, "--go-back", *WHY, *options)
        same(desk.json("chain", old)["check_state"], "rated")
        check(leading(desk, start), "the old wording is not back")


def a_middle_wording_goes_without_the_check(folder, start):
    desk, first, middle, last = reworded(folder, "desk", "A boy did.", "A pupil did.")
    desk.run("verdict", "add", last)
    desk.run("retract", middle, "--erase", "--keep-check", *WHY)
    check(not leading(desk, start), "the first wording leads")
    same(desk.json("chain", last)["check_state"], "rated")
    desk.run("retract", first, "--all", *WHY)
    check(not leading(desk, start), "the first wording leads the withdrawn check")


def a_withdrawn_place_withdraws_the_check(folder, _):
    desk = new_desk(folder)
    old, _ = write_check(desk, by=None)
    withdraw_newer(desk, old, "--url", "https://b.example/")
    same(desk.json("chain", old)["check_state"], "withdrawn")
    same(desk.json("verify", desk.export("prove", old))["claims"][0]["check_state"], "withdrawn")
    for text in desk.run("chain", old), desk.run("verify", desk.export("prove", old)):
        check("has WITHDRAWN the new" in " ".join(text.split()), text)
    desk.run("search", "ferry", code=1)


def a_search_does_not_lead_with_the_old_words(folder, _):
    desk = new_desk(folder)
    withdraw_newer(desk, write_check(desk, by=None)[0], "--text", "A pupil stole the ferry.")
    desk.run("search", "ferry", code=1)


def a_live_wording_beats_a_retracted_one(folder, _):
    desk = newsroom(folder)
    old, _ = write_check(desk)
    laptop = desk.copy("laptop")
    both = edit(desk, "wording", "a", old, by="ann"), edit(laptop, "wording", "b", old)
    send(laptop, desk)
    for number, (dropped, kept) in enumerate((both, both[::-1])):
        copy = desk.copy(f"copy{number}")
        edit(copy, "place", "c", dropped)
        copy.by("ann", "retract", dropped, *WHY)
        same(copy.json("chain", old)["replaced_by"], kept)


def a_checkers_erasure_brings_no_name_back(folder, start):
    desk = newsroom(folder)
    desk.add_member("di", "checker", "--signoffs", "0", by="desk")
    old, _ = write_check(desk)
    new = desk.by("di", "claim", "correct", old, "--text", "A pupil stole the ferry.")
    desk.by("di", "retract", new, "--all", "--erase", *WHY)
    check(not leading(desk, start), "the old wording leads")


def any_number_of_wordings_stays_replaced(folder, _):
    desk = new_desk(folder)
    new = desk.add_claim("A pupil did.")
    desk.add_verdict(new, "false", "No.")
    olds = [desk.add_claim(f"{NAME} did {number}.") for number in range(70)]
    for old in olds:
        desk.run("link", new, "replaces", old)
    desk.run("retract", new, "--all", *WHY)
    same({desk.json("chain", old)["replaced_by"] for old in olds}, {new})


def a_hidden_drafts_copy_is_decided_like_a_wording(folder, _):
    desk = newsroom(folder)
    desk.by("desk", "team", "profile", "--hold", "yes")
    copies = []
    for mark in "zzfirst", "zzsecond":
        draft = desk.add_claim(f"{NAME} and Marlow stole {mark}.", by="ann")
        desk.add_verdict(draft, "false", "No.", by="ann")
        desk.run("hide", draft, *WHY)
        copies.append(remove(desk, "blackout", draft).split()[0])
    hidden, shown = copies
    desk.by("ann", "publish", hidden)
    desk.by("ann", "claim", "correct", hidden, "--url", "https://b.example/", "--publish")
    desk.run("hide", shown, "--undo")
    desk.by("ann", "publish", desk.json("chain", shown)["verdicts"][0]["record"]["id"])
    desk.by("ann", "blackout", shown, "--words", "Marlow")
    same(public(desk, "zzfirst", "zzsecond"), {"zzsecond"})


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
    own = desk.add_claim("A pupil stole it.")
    desk.run("link", own, "replaces", claim)
    for each in claim, own:
        with open(desk.export("prove", each), "rb") as proof:
            check(NAME.encode() not in proof.read(), "a proof has the words")


def an_operator_shows_a_replaced_wording_on_purpose(folder, start):
    desk, old, new = reworded(folder, "desk")
    desk.run("hide", new)
    check("An earlier wording is hidden" in desk.said, desk.said)
    desk.run("hide", old, "--undo")
    check(leading(desk, start), "the old wording stays hidden")


main([a_replaced_wording_does_not_lead_again, a_member_goes_back_to_the_earlier_wording,
      a_middle_wording_goes_without_the_check, a_withdrawn_place_withdraws_the_check,
      a_search_does_not_lead_with_the_old_words, a_live_wording_beats_a_retracted_one,
      a_checkers_erasure_brings_no_name_back, any_number_of_wordings_stays_replaced,
      a_hidden_drafts_copy_is_decided_like_a_wording, a_retracted_link_makes_two_checks,
      a_fallen_claim_leaves_our_page_without_its_words,
      an_operator_shows_a_replaced_wording_on_purpose])
