# SPDX-License-Identifier: Apache-2.0
"""A person has one current set of terms."""

import re

from driver import check, main, new_desk, same
from stories.life.desk import Desk, rows


def signer_of(desk, key):
    grant = desk.json("show", desk.add_claim("The ferry is free.", by=key))["speaker"]["grant"]
    terms = desk.json("show", grant)["grant"]
    return terms["role"], terms["signoffs"]


def admit(desk, role, signoffs, key="ben"):
    return desk.by("desk", "team", "member", key, "--name", key, "--role", role,
                   "--signoffs", signoffs)


def with_ben(folder, role, signoffs, name="desk"):
    desk = new_desk(folder, name, is_open=False)
    desk.run("key", "new", "--name", "ben")
    return desk, admit(desk, role, signoffs)


def a_promotion_revokes_only_what_allows_more(folder, _):
    desk, old = with_ben(folder, "checker", 1)
    new = admit(desk, "editor", 1)
    same(signer_of(desk, "ben"), ("editor", 1))
    check("succeeds" in desk.run("--json", "show", new) and old in desk.run("--json", "show", new),
          "the new record doesn't name the old")
    same(desk.json("stats")["kinds"].get("revoke", 0), 0)
    admit(desk, "editor", 2)
    same([signer_of(desk, "ben"), desk.json("stats")["kinds"]["revoke"]], [("editor", 2), 2])


def new_terms_keep_the_byline_unless_it_was_removed(folder, _):
    desk, _ = with_ben(folder, "checker", 0)
    desk.by("ben", "name", "set", "B. Ito")
    removed = desk.copy("removed")
    removed.by("ben", "name", "remove")
    for ledger, count in (desk, 2), (removed, 1):
        admit(ledger, "editor", 0)
        same([signer_of(ledger, "ben"), signer_of(ledger, "ben")], [("editor", 0)] * 2)
        same(ledger.json("stats")["kinds"]["byline"], count)


def a_byline_that_goes_is_not_signed_again_and_takes_its_copy(folder, _):
    first, _ = with_ben(folder, "checker", 0)
    first.by("ben", "name", "set", "Ben Secret")
    byline = max(first.json("log")["records"], key=lambda each: each["lsn"])["id"]
    admit(first, "editor", 0)
    copied = first.copy("copied")
    signer_of(copied, "ben")
    why = (byline, "--reason", "So.")
    for name, base, count, words in (
            ("erased", first, 1, ("retract", *why, "--erase")),
            ("retracted", first, 1, ("retract", *why)),
            ("down", first, 1, ("takedown", *why)),
            ("both", copied, 2, ("retract", *why, "--erase")),
            ("ordered", copied, 2, ("erase", *why))):
        desk = base.copy(name)
        desk.by("ben", *words)
        signer_of(desk, "ben")
        same((name, desk.json("stats")["kinds"]["byline"]), (name, count))
        if "--erase" in words or "erase" in words:
            check("Secret" not in desk.run("--json", "log"), f"{name}: the name stays")
    copied.by("ben", "name", "set", "B. Pen")
    copied.by("ben", "retract", *why, "--erase")
    check("B. Pen" in copied.run("--json", "log"), "another name went along")


def a_rule_binds_the_checkers(folder, _):
    desk, _ = with_ben(folder, "checker", 0)
    for key, role, signoffs in ("cyd", "checker", 3), ("dan", "editor", 0), ("eve", "checker", 0):
        desk.run("key", "new", "--name", key)
        admit(desk, role, signoffs, key)
    admit(desk, "editor", 0, "eve")
    for rule in 2, 1:
        same(len(desk.by("desk", "team", "profile", "--signoffs", rule).split()), 1)
        same([signer_of(desk, key) for key in ("ben", "cyd", "dan", "eve")],
             [("checker", rule), ("checker", 3), ("editor", 0), ("editor", 0)])


def an_emptied_detail_is_gone_and_no_word_has_two_ratings(folder, _):
    desk = new_desk(folder, "desk")
    profile = ("team", "profile")
    desk.run(*profile, "--url", "https://port.example/", "--contact", "Box 1", "--word", "false=Hoax")
    for word in "true=hoax", "false=True":
        desk.refuses("same word", *profile, "--word", word, code=3)
    desk.run(*profile, "--unset", "url", "--unset", "contact", "--word", "false=")
    shown = desk.run("team", "show", desk.team)
    check(not re.search("port.example|Box 1|Hoax", shown), shown)
    desk.run(*profile, "--contact", "Box 2", "--word", "true=Hoax")
    check("Box 2" in desk.run("team", "show", desk.team), "a later contact is missing")


def the_archivists_role_replaces_nothing(folder, _):
    desk, _ = with_ben(folder, "checker", 1)
    admit(desk, "archivist", 0)
    same(signer_of(desk, "ben"), ("checker", 1))
    desk.run("key", "new", "--name", "cyd")
    admit(desk, "archivist", 0, "cyd")
    admit(desk, "checker", 1, "cyd")
    same(signer_of(desk, "cyd"), ("checker", 1))


def a_script_makes_an_editor_a_checker(folder, _):
    desk, _ = with_ben(folder, "editor", 0)
    desk.on_terminal("--as", "desk", "team", "member", "ben", "--name", "ben", "--role", "checker",
                     typed=b"n\n", code=1)
    same(signer_of(desk, "ben"), ("editor", 0))
    admit(desk, "checker", 1)
    same(signer_of(desk, "ben"), ("checker", 1))
    desk.refuses("editor", "takedown", desk.add_claim("The pier is long.", by="desk"),
                 "--reason", "Spite.", by="ben", code=3)


def a_promoted_member_keeps_his_node(folder, start):
    desk = Desk(folder, start, signoffs=1)
    ben, cyd = desk.join("Ben"), desk.join("Cyd")
    old = re.search(r"(?s)Ben · checker.*?grant (\w+)", desk.ann.run("team", "show", desk.team))[1]
    desk.set_terms(ben, "editor", 1)
    desk.remove(old)
    claim = cyd.add_claim("The ferry is free.")
    verdict = cyd.add_verdict(claim, "false", "It is not.")
    cyd.run("sync")
    ben.run("sync")
    same(len(rows(ben, "approval")), 1)
    ben.run("endorse", verdict)
    ben.run("sync")
    check(desk.heading(claim), "his approval doesn't count")
    desk.remove("Ben")
    same(len(desk.ann.json("desk", "list")["records"]), 2)


def terms_change_by_a_members_name(folder, _):
    desk = new_desk(folder, "desk")
    desk.add_member("ben", "checker", name="Ben Ito")
    desk.by("desk", "team", "member", "Ben Ito", "--name", "Ben Ito", "--role", "editor")
    same(signer_of(desk, "ben"), ("editor", 0))
    check("checker · in force, but replaced" in desk.run("team", "show", desk.team), "both roles look current")


def a_desk_goes_on_keeping_drafts(folder, _):
    first, _ = with_ben(folder, "checker", 1)
    for words in ["revoke", "ben"], ["profile", "--signoffs", 0]:
        desk = first.copy(words[0])
        desk.by("desk", "team", *words)
        desk.add_claim("The ferry is free.", by="desk")
        check("Not published" in desk.said, desk.said)


def new_terms_name_what_is_scheduled(folder, _):
    desk = new_desk(folder)
    desk.run("team", "profile", "--hold", "yes")
    desk.add_member("ed", "editor", "--signoffs", "0", by="desk")
    claim = desk.add_claim("The ferry is free.", by="ed")
    schedule = desk.add_verdict(claim, "false", "No.", "--at=2099-01-01T00:00:00Z", by="ed")
    desk.by("desk", "team", "member", "ed", "--name=Ed", "--role=checker", "--signoffs=1")
    check(f"assay retract {schedule[:14]}" in " ".join(desk.said.split()), desk.said)


main([new_terms_name_what_is_scheduled, a_promotion_revokes_only_what_allows_more, the_archivists_role_replaces_nothing,
      new_terms_keep_the_byline_unless_it_was_removed, a_rule_binds_the_checkers,
      a_byline_that_goes_is_not_signed_again_and_takes_its_copy,
      an_emptied_detail_is_gone_and_no_word_has_two_ratings,
      a_script_makes_an_editor_a_checker, a_promoted_member_keeps_his_node,
      terms_change_by_a_members_name, a_desk_goes_on_keeping_drafts])
