# SPDX-License-Identifier: Apache-2.0
"""What goes along with a record that is withdrawn or erased, and what doesn't."""

import pathlib

from driver import check, main, next_second
from integration.publishing.drafts import Check, staffed_desk, write_verdict

REASON = "--reason", "A minor."


def published(desk, tag, *words):
    one = Check(desk, tag)
    desk.by("cyd", "endorse", one.verdict, *words)
    return one


def state(desk, id):
    return desk.json("show", id)["state"]


def is_untouched(desk, *ids):
    return not any(state(desk, id)["retraction"] for id in ids)


def in_site(desk, path):
    site = pathlib.Path(f"{desk}.site")
    desk.run("site", str(site), "--url", "https://harbor.example/")
    return (site / path).read_text(encoding="utf-8")


def readers_see_a_retraction_with_all(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    remark = "--note", "I read it."
    for tag, words, note in ("a", (), ()), ("b", ("--erase",), ()), ("c", (), remark):
        one = published(desk, tag, *note)
        desk.by("cyd", "retract", one.verdict, "--all", *words, *REASON)
        check("Verdict retracted" in in_site(desk, f"claim/{one.claim}/index.html"), tag)
        for path in "feed.atom", "corrections/index.html":
            check(one.claim in in_site(desk, path), (tag, path))
    for tag, words, note in ("d", (), remark), ("e", ("--erase",), remark):
        one = published(desk, tag, *note)
        desk.by("cyd", "retract", one.claim, "--all", *words, *REASON)
        check(one.claim in in_site(desk, "feed.atom"), tag)


def a_draft_takes_nothing_published(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    one = published(desk, "a")
    drafts = (write_verdict(desk, one.claim, "true", "Yes."),
              desk.by("ben", "claim", "correct", one.claim, "--text", "B."))
    for draft in drafts:
        desk.by("cyd", "retract", draft, "--all", "--erase", *REASON)
        check(is_untouched(desk, one.claim, one.source, one.verdict), draft)


def wordings_that_were_erased_here_are_found(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    one = Check(desk, "a")
    better = desk.by("ben", "claim", "correct", one.claim, "--text", "B.")
    desk.run("erase", better, "--all", *REASON)
    desk.by("cyd", "retract", better, "--all", "--erase", *REASON)
    check(not is_untouched(desk, one.claim) and not is_untouched(desk, one.verdict),
          "partners are not asked to erase the first wording")


def a_void_wording_is_erased_too(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    one = Check(desk, "a")
    desk.by("harbor", "endorse", one.verdict)
    void = desk.by("cyd", "claim", "correct", one.claim, "--text", "B.", "--publish")
    desk.by("harbor", "team", "revoke", "cyd", "--nothing-good")
    desk.run("erase", one.claim, "--all", *REASON)
    check(state(desk, void)["body"] == "erased", state(desk, void))


def a_link_that_was_undone_joins_nothing(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    first, second = published(desk, "a"), published(desk, "b")
    link = desk.by("cyd", "link", second.claim, "replaces", first.claim)
    for id in link, first.claim:
        desk.by("cyd", "retract", id, "--reason", "A mistake.")
    desk.by("cyd", "retract", second.claim, "--all", "--erase", *REASON)
    check(state(desk, first.claim)["body"] == "held" and is_untouched(desk, first.verdict),
          "another check was erased")


def a_revocation_keeps_one_retraction_only(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    first, second = published(desk, "a"), published(desk, "b")
    next_second()
    last = desk.by("cyd", "retract", first.claim, "--all", *REASON)
    desk.by("cyd", "retract", second.claim, "--all", *REASON)
    desk.by("harbor", "team", "revoke", "cyd", "--last", last)
    check(not is_untouched(desk, first.verdict), "the write is torn")
    check(is_untouched(desk, second.claim, second.verdict), "a later write is kept")


if __name__ == "__main__":
    main([
        readers_see_a_retraction_with_all,
        a_draft_takes_nothing_published,
        wordings_that_were_erased_here_are_found,
        a_void_wording_is_erased_too,
        a_link_that_was_undone_joins_nothing,
        a_revocation_keeps_one_retraction_only,
    ])
