# SPDX-License-Identifier: Apache-2.0
"""To erase a claim is to erase its check, wherever its words have got to."""

import pathlib
import re

from driver import check, files_with, main, new_desk, same
from integration.erasure.removing import NAME, WHY, newsroom, public, send, write_check
from integration.erasure.traces import PAGE, SECRET, DeskWithSecret, expect_clean, traces_in

ERASURES = {"erase": ("erase",), "retract": ("retract", "--erase")}


def held(ledger, word=NAME):
    """The folders that have a word, beside the copy that waits for a revocation."""
    return {file.relative_to(ledger).parts[0] for file in files_with(ledger, word)} - {"aside"}


def any_wording_names_the_whole_check(folder, _):
    for name, words in ERASURES.items():
        desk = new_desk(folder, name)
        first, _ = write_check(desk, by=None)
        desk.run("edit", first, "--text", f"{NAME} stole a ferry.", "--minor")
        for index, wording in enumerate((first, desk.json("chain", first)["shown_wording"])):
            copy = desk.copy(f"{name}{index}")
            copy.run(*words, wording, *WHY)
            same(public(copy, NAME), set())
            same(held(copy), set())


def a_corrected_wording_needs_a_decision(folder, _):
    for name, words in ERASURES.items():
        desk = new_desk(folder, name)
        first = desk.add_claim(f"{NAME} stole the ferry.")
        desk.add_verdict(first, "false", "It is zzreason.")
        desk.run("edit", first, "--text", "A pupil stole the ferry.", "--correction", "No names.")
        desk.refuses("--keep-check", *words, first, *WHY, code=3)
        for option, left in ("--all", set()), ("--keep-check", {"zzreason"}):
            copy = desk.copy(name + option)
            copy.run(*words, first, *WHY, option)
            same(public(copy, NAME, "zzreason"), left)
        desk.on_terminal(*words, first, *WHY, typed=b"n\ny\n")
        same(public(desk, NAME, "zzreason"), {"zzreason"})


def a_check_that_is_kept_stays_whatever_its_wording(folder, _):
    for name, words in ERASURES.items():
        desk = new_desk(folder, name)
        first = desk.add_claim(f"{NAME} stole the ferry.")
        desk.add_verdict(first, "false", "It is zzreason.")
        desk.run("edit", first, "--text", "A pupil stole the ferry.", "--minor")
        desk.run(*words, first, *WHY, "--keep-check")
        same(public(desk, NAME, "zzreason"), {"zzreason"})
        desk.run("team", "profile", "--hold", "yes")
        draft = desk.add_claim(f"{NAME} took the bus.")
        newer = desk.run("claim", "correct", draft, "--text", "A pupil took the bus.")
        desk.refuses("--keep-check", *words, draft, *WHY, code=3)
        desk.run(*words, draft, *WHY, "--keep-check")
        same([desk.state(each)["body"] for each in (draft, newer)], ["erased", "held"])


def what_another_check_or_desk_uses_stays_and_is_listed(folder, _):
    desk, partner = new_desk(folder), new_desk(folder, "partner")
    claim, _ = write_check(desk, by=None)
    source = desk.run("source", "add", claim, "--url", "https://b.example/", "--stance", "context")
    desk.add_verdict(desk.add_claim("The pier is long."), "true", "Yes.", "--cite", source)
    send(desk, partner.trust(desk.team))
    theirs = partner.add_verdict(claim, "true", "We saw it.")
    send(partner, desk.trust(partner.team))
    desk.run("retract", claim, "--erase", *WHY)
    said = desk.said
    for record in source, theirs:
        check(record[:14] in said, said)
        same(desk.state(record)["body"], "held")


def with_named_reason(desk):
    claim = desk.add_claim("A pupil stole the ferry.", by="bo")
    verdict = desk.add_verdict(claim, "false", "No.", "--review-url", f"https://desk.example/{claim}",
                               by="bo")
    return claim, verdict, desk.by("ann", "retract", verdict, "--reason", f"{NAME} was not there.")


def an_earlier_retraction_loses_its_reason_and_still_counts(folder, _):
    desk, early, late = newsroom(folder), new_desk(folder, "early"), new_desk(folder, "late")
    claim, verdict, retraction = with_named_reason(desk)
    before = desk.export("export", "--all")
    early.trust(desk.team).run("import", before)
    desk.by("ann", "retract", claim, "--erase", *WHY)
    send(desk, late.trust(desk.team))
    send(desk, early)
    late.run("import", before, code=(0, 1, 3))
    for ledger in desk, early, late:
        same(held(ledger), set())
        same(ledger.state(retraction)["body"], "erased")
        check(ledger.state(verdict)["retraction"], "the verdict counts again")
        ledger.run("check")


def a_terminal_erases_a_retracted_verdict_whatever_the_new_ids(folder, _):
    desk = newsroom(folder)
    for _ in range(8):
        claim, *_ = with_named_reason(desk)
        desk.on_terminal("--as", "ann", "retract", claim, "--erase", *WHY, typed=b"y\n")
    same(held(desk), set())


def an_erased_reason_returns_if_the_erasers_key_falls(folder, _):
    desk = newsroom(folder)
    claim, _, retraction = with_named_reason(desk)
    desk.add_member("thief", "editor", "--signoffs", "0", by="desk")
    desk.by("thief", "retract", claim, "--erase", *WHY)
    same(desk.state(retraction)["body"], "erased")
    desk.by("desk", "team", "revoke", "thief", "--nothing-good")
    check(NAME in desk.run("show", retraction), "the reason is lost")


def a_black_out_takes_a_reason_with_the_words(folder, _):
    desk = newsroom(folder)
    claim, verdict = write_check(desk)
    desk.by("ann", "retract", verdict, "--reason", f"{NAME} was not there.")
    desk.by("ann", "blackout", claim, "--words", NAME)
    same(public(desk, NAME), set())
    same(held(desk), set())


def the_printed_command_deletes_what_lies_aside_of_the_parts(folder, _):
    desk = new_desk(folder)
    whole, part = (write_check(desk, by=None)[0] for _ in range(2))
    desk.run("link", part, "part-of", whole)
    desk.run("retract", whole, "--erase", "--with-parts", *WHY)
    desk.run(*re.search(r"assay (erase \w+ --all)", " ".join(desk.said.split()))[1].split(), *WHY)
    same(files_with(desk, NAME), [])


def a_newer_copy_of_a_page_goes_along(folder, _):
    desk = DeskWithSecret(folder).add_check()
    page = desk.write("newer.html", PAGE.replace("rows", "sails"))
    newer = desk.sign("capture", str(page), "--url", "https://a.example/")
    listed = desk.json("erase", desk.claim, "--dry-run")["records"]
    check(newer in [each["id"] for each in listed], listed)
    desk.sign("retract", desk.claim, "--erase", *WHY)
    same(desk.state(newer)["body"], "erased")
    same(traces_in(desk), {"aside"})


def a_draft_takes_no_copy_that_is_published(folder, _):
    desk = new_desk(folder)
    desk.run("team", "profile", "--hold", "yes")
    own, other = (desk.run("capture", desk.write(f"{word}.html", PAGE + word), "--url", "https://a.example/")
                  for word in ("old", "new"))
    draft = desk.add_claim("He rows.", "--capture", own)
    desk.run("publish", other)
    desk.run("retract", draft, "--erase", *WHY)
    same([desk.state(each)["body"] for each in (own, other)], ["erased", "held"])


def an_opened_copy_goes_along(folder, _):
    desk = DeskWithSecret(folder).add_check()
    opened = pathlib.Path(desk.run("capture", "--open", desk.capture))
    check(SECRET in opened.read_text(), "the copy lacks the page")
    desk.run("erase", desk.claim, *WHY)
    check(not opened.exists(), "the copy is left")
    expect_clean(desk)


main([any_wording_names_the_whole_check,
      a_corrected_wording_needs_a_decision,
      a_check_that_is_kept_stays_whatever_its_wording,
      what_another_check_or_desk_uses_stays_and_is_listed,
      an_earlier_retraction_loses_its_reason_and_still_counts,
      a_terminal_erases_a_retracted_verdict_whatever_the_new_ids,
      an_erased_reason_returns_if_the_erasers_key_falls,
      a_black_out_takes_a_reason_with_the_words,
      the_printed_command_deletes_what_lies_aside_of_the_parts,
      a_newer_copy_of_a_page_goes_along,
      a_draft_takes_no_copy_that_is_published,
      an_opened_copy_goes_along])
