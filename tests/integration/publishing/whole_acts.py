# SPDX-License-Identifier: Apache-2.0
"""An act on a check takes the whole check: its parts and its versions."""

import json

from driver import Ledger, check, main, new_desk, next_second, same, terminal
from integration.erasure.removing import WHY, public, send

MARKS = "zzwhole", "zzfirst", "zzsecond"
HIDING_WAYS = "takedown", "hide"


def add_part(desk, whole, mark, *options):
    part = desk.add_claim(f"It is {mark}.", *options)
    desk.add_verdict(part, "false", "We looked it up.")
    desk.run("link", part, "part-of", whole)
    return part


def split(folder, name="desk"):
    desk = new_desk(folder, name)
    whole = desk.add_claim("It is zzwhole.", "--speaker", "Olm")
    return desk, whole, *(add_part(desk, whole, mark, "--speaker", "Olm") for mark in MARKS[1:])


def corrected(folder, name="desk"):
    desk = new_desk(folder, name)
    claim = desk.add_claim("The ferry is free.")
    first = desk.add_verdict(claim, "true", "It is zzfirst.")
    return desk, claim, first, correct(desk, claim, "false", "zzsecond")


def correct(desk, claim, rating, mark, *options, **more):
    return desk.run("edit", claim, "--rating", rating, "--rationale", f"It is {mark}.",
                    "--correction", "We were wrong.", *options, **more)


def reader(desk):
    """Its commands leave desk.said as it is."""
    return Ledger(desk.folder, desk.path.name)


def shown(desk, *more):
    return {mark[2:] for mark in public(reader(desk), *MARKS, *more)}


def ratings(desk):
    """Of the verdicts that are not retracted."""
    found = reader(desk).json("list", "verdicts")["records"]
    return sorted(each["body"]["rating"] for each in found if not each["state"]["retraction"])


def stays(desk, *words):
    effect = desk.json(*words, "--dry-run")
    return {each["id"]: each["reason"] for each in effect["stays"]}


def said(desk):
    return " ".join(desk.said.split())


def typing(desk, lines, *words, **more):
    return " ".join(desk.on_terminal(*words, typed=lines.encode(), NO_COLOR="1", **more).split())


def parts_go_and_return_with_their_whole(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, second = split(folder, way)
        add_part(desk, first, "zzdeep")
        desk.run("link", whole, "part-of", second)
        desk.run("edit", first, "--text", "It was zzfirst.", "--minor")
        newer = desk.run("claim", "correct", whole, "--text", "It was zzwhole.")
        desk.run(way, newer)
        same(shown(desk, "zzdeep"), set())
        desk.run(way, newer, "--undo")
        same(shown(desk, "zzdeep"), {"whole", "first", "second", "deep"})


def a_part_stays_if_it_is_kept_or_shared(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, second = split(folder, way)
        add_part(desk, first, "zzdeep")
        other = desk.add_claim("Another whole.")
        desk.run("link", second, "part-of", other)
        desk.refuses("is no part", way, whole, "--keep", other, code=2)
        desk.run(way, whole, "--keep", first)
        same(shown(desk, "zzdeep"), {"first", "second", "deep"})
        check(first[:14] in desk.said and second[:14] in desk.said, desk.said)
        check("to another claim" in said(desk), desk.said)
        desk.run(way, other)
        same(shown(desk), {"first"})


def a_second_act_takes_the_parts_that_were_left(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, _ = split(folder, way)
        desk.run(way, whole, "--keep", first)
        desk.run(way, whole)
        check("changes nothing" not in desk.said, desk.said)
        same(shown(desk), set())
        desk.run(way, whole, "--undo")
        same(shown(desk), {"whole", "first", "second"})


def a_black_out_changes_nothing_about_parts(folder, _):
    for way in HIDING_WAYS:
        for is_before in True, False:
            desk, whole, first, _ = split(folder, f"{way}{is_before}".lower())
            steps = [("blackout", claim, "--words", "Olm") for claim in (whole, first)]
            steps.insert(2 if is_before else 0, (way, whole))
            for step in steps:
                desk.run(*step)
            same(shown(desk), set())
            desk.run(way, whole, "--undo")
            same(shown(desk), {"whole", "first", "second"})


def the_effect_says_why_a_part_stays(folder, _):
    desk, whole, first, second = split(folder)
    desk.run("link", second, "part-of", desk.add_claim("Another whole."))
    same(stays(desk, "takedown", whole), {second: "shared-part"})
    for command, *options in ("takedown",), ("retract", "--all"), ("erase",):
        found = stays(desk, command, whole, "--keep", first, *options, *WHY)
        same((found[first], found[second]), ("part", "shared-part"))


def a_strangers_link_makes_no_part(folder, _):
    desk, whole, *_ = split(folder)
    apart = desk.add_claim("It is zzapart.")
    desk.new_team("Other")
    desk.by("other", "link", apart, "part-of", whole)
    desk.by("desk", "takedown", whole)
    same(shown(desk, "zzapart"), {"apart"})


def undoing_gives_back_only_what_the_act_took(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, second = split(folder, way)
        add_part(desk, whole, "zzthird")
        for claim in first, whole, second:
            desk.run(way, claim)
        desk.run(way, whole, "--undo")
        same(shown(desk, "zzthird"), {"whole", "third"})


def a_part_can_be_shown_alone(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, _ = split(folder, way)
        desk.run(way, whole)
        desk.run(way, first, "--undo")
        same(shown(desk), {"first"})


def hiding_an_old_wording_leaves_the_parts(folder, _):
    desk, whole, *_ = split(folder)
    desk.run("claim", "correct", whole, "--text", "It was zzwhole.")
    desk.run("hide", whole)
    same(shown(desk), {"whole", "first", "second"})


def a_terminal_asks_once_about_the_parts(folder, _):
    commands = (("takedown",), ("hide",), ("erase",), ("retract", "--erase"))
    for command, *options in commands:
        desk, whole, _, second = split(folder, command)
        words = command, whole, *options, *WHY
        check("Nothing was saved" in typing(desk, "\x04", *words, code=1), "no note")
        session = terminal.Session(desk.command(*words))
        session.expect(r"their numbers\)\?")
        session.interrupt()
        same(shown(desk), {"whole", "first", "second"})
        seen = typing(desk, "3\nwhat\n1\ny\n", *words)
        same(seen.count("checks of their own: 1."), 1)
        check(f"2. {second[:14]}" in seen, seen)
        same(shown(desk), {"second"})


def a_script_must_decide_about_the_parts(folder, _):
    for name, words in ("erase", ("erase",)), ("retract", ("retract", "--erase")):
        desk, whole, first, second = split(folder, name)
        desk.refuses("--with-parts", *words, whole, *WHY, "--yes", code=3)
        check(first[:14] in desk.said and second[:14] in desk.said, desk.said)
        desk.refuses("either", *words, whole, *WHY, "--with-parts", "--keep-parts", code=2)
        same(shown(desk), {"whole", "first", "second"})
        for options, left in ((("--with-parts",), set()), (("--keep-parts",), {"first", "second"}),
                              (("--keep", second), {"second"})):
            copy = desk.copy(name + options[0])
            copy.run(*words, whole, *WHY, *options)
            same(shown(copy), left)
        copy.run(*words, whole, *WHY, "--with-parts")
        same(shown(copy), set())


def a_part_that_is_a_draft_goes_unasked(folder, _):
    desk = new_desk(folder)
    whole = desk.add_claim("It is zzwhole.")
    desk.run("team", "profile", "--hold", "yes")
    draft = add_part(desk, whole, "zzdraft")
    desk.run("retract", whole, "--erase", *WHY)
    same(desk.state(draft)["body"], "erased")


def earlier_versions_go_if_they_have_the_same_reasons(folder, _):
    for way in HIDING_WAYS:
        desk, claim, first, second = corrected(folder, way)
        desk.run("edit", claim, "--rationale", "It is zzsecond, zzmended.", "--minor")
        correct(desk, claim, "mixed", "zzsecond", "--text", "The ferry costs nothing.")
        last = correct(desk, claim, "misleading", "zzsecond", "--headline", "No")
        desk.run(way, last)
        check(first[:14] in desk.said, desk.said)
        same(shown(desk, "zzmended"), {"first"})
        desk.run(way, last, "--undo")
        same(shown(desk, "zzmended"), {"first", "second", "mended"})


def a_version_that_went_by_itself_stays_away(folder, _):
    for way in HIDING_WAYS:
        desk, claim, _, second = corrected(folder, way)
        last = correct(desk, claim, "mixed", "zzsecond")
        desk.run(way, second)
        desk.run(way, last)
        desk.run(way, last, "--undo")
        listed = json.dumps(desk.json("room", "list"))
        same((second in listed, last in listed), (True, False))


def an_edit_stays_down_with_the_version_before_it(folder, _):
    desk, claim, first, second = corrected(folder)
    desk.add_member("bo", "editor", "--signoffs", "0", by="desk")
    laptop = desk.copy("laptop")
    laptop.by("bo", "edit", claim, "--rationale", "It is zzmended.", "--minor")
    last = correct(laptop, claim, "mixed", "zzmended", by="bo")
    desk.by("desk", "takedown", second)
    send(laptop, desk)
    desk.by("desk", "takedown", last)
    desk.by("desk", "takedown", last, "--undo")
    edit, = set(desk.ids("verdicts")) - {first, second, last}
    check("taken down" in desk.run("show", edit).lower() + desk.said.lower(), desk.said)


def the_reasons_leave_a_rewording_that_was_undone(folder, _):
    desk, claim, *_ = corrected(folder)
    newer = desk.run("claim", "correct", claim, "--text", "The ferry costs nothing.")
    desk.run("verdict", "add", newer)
    next_second()
    desk.run("retract", newer, "--go-back", *WHY)
    last = desk.add_verdict(claim, "mixed", "It is zzsecond.")
    desk.run("takedown", last)
    same(shown(desk), {"first"})


def a_script_withdraws_all_versions_unless_it_goes_back(folder, _):
    desk, claim, first, second = corrected(folder)
    mended = desk.run("edit", claim, "--rationale", "It is zzmended.", "--minor")
    for name, verdict in ("second", second), ("mended", mended):
        for options, left in ((), []), (("--yes",), []), (("--go-back",), ["true"]):
            copy = desk.copy(name + "".join(options))
            copy.run("retract", verdict, *WHY, *options)
            check("add --all" not in said(copy), copy.said)
            same(ratings(copy), left)
    desk.run("retract", mended, "--go-back", *WHY)
    desk.refuses("no version", "retract", first, "--go-back", *WHY, code=3)


def a_terminal_proposes_all_versions(folder, _):
    for index, (lines, code, left) in enumerate((
            ("\ny\n", 0, []), ("what\nn\ny\n", 0, ["true"]),
            ("y\nn\n", 1, ["false", "true"]), ("\x04", 1, ["false", "true"]))):
        desk, _, first, second = corrected(folder, f"desk{index}")
        seen = typing(desk, lines, "retract", second, *WHY, code=code)
        same(seen.count(f"earlier version again: {first[:14]}"), 1)
        same(ratings(desk), left)


def nobody_is_asked_if_no_rating_returns(folder, _):
    desk, claim, first, second = corrected(folder)
    correct(desk, claim, "mixed", "zzthird")
    for verdict in second, first:
        check("version again" not in typing(desk, "y\n", "retract", verdict, *WHY), "it asks")
    same(ratings(desk), ["mixed"])


def a_version_for_other_words_goes_along_and_never_returns(folder, _):
    desk, claim, first, _ = corrected(folder)
    last = correct(desk, claim, "mixed", "zzthird", "--text", "The ferry is dear.")
    seen = typing(desk, "y\n", "retract", last, *WHY)
    check(first[:14] in seen.split("(y/n)?")[0] and "version again" not in seen, seen)
    desk.run("edit", claim, "--text", "The ferry is free.", "--correction", "It was said so.")
    same(ratings(desk), [])


def all_versions_are_on_all_wordings_but_no_drafts(folder, _):
    desk, claim, *_ = corrected(folder)
    last = correct(desk, claim, "mixed", "zzthird", "--text", "The ferry costs nothing.")
    desk.add_member("cy", "checker", "--signoffs", "1", by="desk")
    draft = correct(desk, claim, "misleading", "zzdraft", by="cy")
    words = "--as", "desk", "retract", last, "--versions", *WHY
    same(stays(desk, *words)[draft], "draft")
    desk.run(*words)
    same(ratings(desk), ["misleading"])


def a_retraction_cancels_the_update_that_is_scheduled(folder, _):
    desk, claim, _, second = corrected(folder)
    schedule = desk.run("edit", claim, "--rationale", "More.", "--update", "New.",
                        "--at", "2040-01-01T10:00:00Z")
    effect = desk.json("retract", second, "--versions", "--dry-run")
    same([(each["id"], each["goes_out"]) for each in effect["schedules"]], [(schedule, False)])


def a_checker_cannot_withdraw_a_colleagues_version(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("The ferry is free.")
    desk.add_verdict(claim, "true", "It is zzfirst.")
    desk.add_member("cy", "checker", "--signoffs", "0", by="desk")
    own = desk.add_verdict(claim, "false", "It is zzsecond.", "--correction", "Wrong.", by="cy")
    desk.refuses("only an editor", "--as", "cy", "retract", own, *WHY, code=3)
    same(ratings(desk), ["false", "true"])


def a_reworded_or_unlinked_part_returns_with_its_whole(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, _ = split(folder, way)
        desk.run("edit", first, "--text", "It was zzfirst.", "--minor")
        link = desk.run("link", desk.add_claim("It is zzthird."), "part-of", whole)
        desk.run(way, whole, *WHY)
        desk.run("retract", link, *WHY)
        desk.run(way, whole, "--undo")
        same(shown(desk, "zzthird"), {"whole", "first", "second", "third"})
        same(len(desk.json("chain", whole)["parts"]), 2)
        check(first[:14] not in desk.run("room", "list", code=(0, 1)), "a wording stays away")


def undoing_names_the_part_that_stays_hidden(folder, _):
    desk, whole, first, _ = split(folder)
    for words in (first,), (whole,), (whole, "--undo"):
        desk.run("hide", *words)
    check(f"{first[:14]}" in said(desk) and "stays kept" in said(desk), desk.said)


def a_draft_is_no_other_whole(folder, _):
    for way in HIDING_WAYS:
        desk, whole, first, _ = split(folder, way)
        desk.run("team", "profile", "--hold", "yes")
        desk.run("link", first, "part-of", desk.add_claim("It is a draft."))
        desk.run(way, whole)
        same(shown(desk), set())


def no_part_goes_out_while_its_whole_is_down(folder, _):
    desk, whole, *_ = split(folder)
    desk.run("team", "profile", "--hold", "yes")
    later, now, kept = (add_part(desk, whole, mark) for mark in ("zzlater", "zznow", "zzkept"))
    schedule = desk.run("publish", later, "--at", "2040-01-01T10:00:00Z")
    effect = desk.json("takedown", whole, "--keep", kept, "--dry-run")
    same([(each["id"], each["goes_out"]) for each in effect["schedules"]], [(schedule, False)])
    desk.run("takedown", whole, "--keep", kept)
    desk.refuses("taken down", "publish", now, code=3)
    desk.refuses("taken down", "publish", now, "--at", "2040-01-01T10:00:00Z", code=3)
    desk.run("publish", kept)
    check("won't see it" not in said(desk), desk.said)
    same(shown(desk, "zzlater", "zznow", "zzkept"), {"kept"})
    desk.run("takedown", whole, "--undo")
    desk.run("publish", now)
    same(shown(desk, "zzlater", "zznow"), {"whole", "first", "second", "now"})


def a_whole_that_is_a_draft_takes_its_parts_down(folder, _):
    desk = new_desk(folder)
    part = desk.add_claim("It is zzfirst.")
    desk.add_verdict(part, "false", "No.")
    desk.run("team", "profile", "--hold", "yes")
    whole = desk.add_claim("It is zzwhole.")
    desk.run("link", part, "part-of", whole)
    desk.run("publish", add_part(desk, whole, "zzlater"), "--at", "2040-01-01T10:00:00Z")
    effect = desk.json("takedown", whole, "--dry-run")
    same([each["goes_out"] for each in effect["schedules"]], [False])
    desk.run("takedown", whole)
    same(shown(desk), set())
    desk.run("publish", whole)
    same(shown(desk), {"whole"})


def a_restored_ledger_still_holds_a_part_back(folder, _):
    desk, whole, *_ = split(folder)
    desk.run("team", "profile", "--hold", "yes")
    draft = add_part(desk, whole, "zzdraft")
    desk.run("backup", desk.folder / "backup")
    desk.run("takedown", whole)
    (desk.path / "db").rename(desk.folder / "db")
    desk.run("restore", desk.folder / "backup")
    desk.refuses("taken down", "publish", draft, code=3)


def going_back_to_a_wording_takes_the_newer_rating(folder, _):
    desk, whole, *_ = split(folder)
    desk.add_verdict(whole, "false", "No.")
    desk.run("edit", whole, "--text", "It was zzwhole.", "--rating", "true", "--correction", "Oh.")
    desk.run("retract", desk.json("chain", whole)["replaced_by"], "--go-back", *WHY)
    same(ratings(desk), ["false"] * 3)
    desk.run("edit", whole, "--speaker", "Elm", "--correction", "Not Olm.")
    desk.refuses("another speaker", "retract", desk.json("chain", whole)["replaced_by"], "--go-back",
                 *WHY, code=3)


def a_hiding_takes_a_part_that_is_a_draft(folder, _):
    desk, whole, *_ = split(folder)
    desk.run("team", "profile", "--hold", "yes")
    draft = add_part(desk, whole, "zzdraft")
    desk.run("hide", whole)
    desk.run("publish", draft)
    same(shown(desk, "zzdraft"), set())
    desk.run("hide", whole, "--undo")
    same(shown(desk, "zzdraft"), {"whole", "first", "second", "draft"})


def a_published_claim_becomes_no_part_of_a_whole_that_is_down(folder, _):
    desk, whole, *_ = split(folder)
    desk.run("takedown", whole)
    desk.refuses("taken down", "link", desk.add_claim("It is apart."), "part-of", whole, code=3)


def a_part_is_erased_in_all_its_wordings(folder, _):
    for command, *options in ("erase",), ("retract", "--erase"):
        desk, whole, first, _ = split(folder, command)
        desk.run("edit", first, "--text", "It was zzfirst.", "--minor")
        typing(desk, "y\ny\n", command, whole, *options, *WHY)
        same(shown(desk), set())


def erasing_all_versions_erases_them_all(folder, _):
    for name, options in ("terminal", ()), ("script", ("--yes",)):
        desk, claim, *_ = corrected(folder, name)
        last = desk.run("edit", claim, "--rating", "mixed", "--update", "It is both.")
        typing(desk, "\ny\n", "retract", last, "--erase", *options, *WHY)
        same(shown(desk), set())


def a_draft_takes_no_published_version(folder, _):
    desk, claim, *_ = corrected(folder)
    desk.add_member("cy", "checker", "--signoffs", "1", by="desk")
    draft = correct(desk, claim, "mixed", "zzdraft", by="cy")
    desk.run("--as", "desk", "retract", draft, "--versions", *WHY)
    same(ratings(desk), ["false", "true"])


def the_version_that_counts_again_is_no_earlier_one(folder, _):
    for way in HIDING_WAYS:
        desk, claim, _, second = corrected(folder, way)
        third = desk.run("edit", claim, "--rating", "mixed", "--correction", "It is both.")
        desk.run("retract", third, "--go-back", *WHY)
        desk.run(way, third)
        check(second[:14] in desk.said, desk.said)
        same(shown(desk), {"first", "second"})


def a_rating_that_is_down_does_not_return(folder, _):
    desk, _, first, second = corrected(folder)
    desk.run("takedown", first)
    desk.refuses("no version", "retract", second, "--go-back", *WHY, code=3)
    desk.run("retract", second, *WHY)
    desk.run("takedown", first, "--undo")
    same(ratings(desk), [])


def a_correction_after_a_retraction_needs_todays_wording(folder, _):
    desk, claim, *_ = corrected(folder)
    last = desk.run("edit", claim, "--text", "The ferry's free.", "--minor")
    desk.run("retract", last, "--versions", *WHY)
    desk.refuses("wording", "verdict", "add", claim, "--rating=mixed", "--rationale=Both.",
                 "--correction=We erred.", code=3)


def the_speaker_publishes_no_draft_of_a_part(folder, _):
    desk, whole, first, second = split(folder)
    desk.run("team", "profile", "--hold", "yes")
    desk.run("claim", "correct", first, "--text", "It is zzdraft.")
    seen = typing(desk, "y\ny\n", "edit", whole, "--speaker", "Elm", "--correction", "Not Olm.",
                  "--publish")
    check(f"2. {second[:14]}" in seen, seen)
    same(shown(desk, "zzdraft"), {"whole", "first", "second"})


main([parts_go_and_return_with_their_whole,
      a_part_stays_if_it_is_kept_or_shared,
      a_second_act_takes_the_parts_that_were_left,
      a_black_out_changes_nothing_about_parts,
      the_effect_says_why_a_part_stays,
      a_strangers_link_makes_no_part,
      undoing_gives_back_only_what_the_act_took,
      a_part_can_be_shown_alone,
      hiding_an_old_wording_leaves_the_parts,
      a_terminal_asks_once_about_the_parts,
      a_script_must_decide_about_the_parts,
      a_part_that_is_a_draft_goes_unasked,
      earlier_versions_go_if_they_have_the_same_reasons,
      a_version_that_went_by_itself_stays_away,
      an_edit_stays_down_with_the_version_before_it,
      the_reasons_leave_a_rewording_that_was_undone,
      a_script_withdraws_all_versions_unless_it_goes_back,
      a_terminal_proposes_all_versions,
      nobody_is_asked_if_no_rating_returns,
      a_version_for_other_words_goes_along_and_never_returns,
      all_versions_are_on_all_wordings_but_no_drafts,
      a_retraction_cancels_the_update_that_is_scheduled,
      a_checker_cannot_withdraw_a_colleagues_version,
      a_reworded_or_unlinked_part_returns_with_its_whole,
      undoing_names_the_part_that_stays_hidden,
      a_draft_is_no_other_whole,
      no_part_goes_out_while_its_whole_is_down,
      a_whole_that_is_a_draft_takes_its_parts_down,
      a_restored_ledger_still_holds_a_part_back,
      going_back_to_a_wording_takes_the_newer_rating,
      a_hiding_takes_a_part_that_is_a_draft,
      a_published_claim_becomes_no_part_of_a_whole_that_is_down,
      a_part_is_erased_in_all_its_wordings,
      erasing_all_versions_erases_them_all,
      a_draft_takes_no_published_version,
      the_version_that_counts_again_is_no_earlier_one,
      a_rating_that_is_down_does_not_return,
      a_correction_after_a_retraction_needs_todays_wording,
      the_speaker_publishes_no_draft_of_a_part])
