# SPDX-License-Identifier: Apache-2.0
"""What waits and what goes out, seen through commands and files."""

from driver import check, found_in, main, new_ledger
from integration.publishing.drafts import (NAMES, Check, name_on, new_reader,
                                           ratings_of, refuses_key, staffed_desk,
                                           waiting_in, words_at, write_claim,
                                           write_verdict)

LATER = "2999-01-01T06:00:00Z"


def files_have_only_what_was_published(folder, _start):
    desk = staffed_desk(folder)
    one, other = Check(desk, "first"), Check(desk, "other")
    tip = desk.by("ben", "source", "add", one.claim, "--stance", "context",
                  "--url", "https://a.example/dropped-tip")
    desk.by("ben", "retract", tip, "--reason", "dropped-reason")
    desk.by("cyd", "challenge", one.verdict, "--reason", "inner-doubt")
    desk.by("ben", "link", one.claim, "repeats", other.claim, "--note",
            "link-to-draft")
    verdict = write_verdict(desk, one.claim, "mixed", "better-verdict", "--supersedes",
                            one.verdict)
    public = one.words - {"first-verdict"} | {"better-verdict", "cyd-remark"}
    words = public | one.words | other.words | {
        "dropped-tip", "dropped-reason", "inner-doubt", "link-to-draft",
        *NAMES.values()}
    check(not found_in(desk.export(), words), "a draft was exported")
    for command in "prove", "export":
        refuses_key(desk, "not published", "ben", command, one.claim, "-o",
                    folder + "/none")
    refuses_key(desk, "replaced", "cyd", "endorse", one.verdict)
    desk.by("cyd", "endorse", verdict, "--note", "cyd-remark")

    check(found_in(desk.export(), words) == public, "the whole export")
    proof = desk.export("prove", one.claim)
    check(found_in(proof, words) == public - {one.page}, "the proof")
    desk.run("verify", proof)
    reader = new_reader(desk, "reader")
    reader.run("import", desk.export("export", one.claim))
    check(words_at(reader, words) == public, "the claim's export")
    check(ratings_of(reader, one.claim) == ["mixed"], "the reader's verdict")
    check(found_in(reader.export(), words) == public, "passing it on")

    # Words that reach another ledger wait there, too.
    reader.run("import", desk.export("export", "--all", "--captures",
                                     "--unpublished"))
    check(words_at(reader, words) == words, "--unpublished")
    check(found_in(reader.export(), words) == public, "a copy leaks")


def the_list_says_for_whom_a_check_waits(folder, _start):
    desk = staffed_desk(folder, ("--signoffs", "2"))
    one = Check(desk, "first")
    (entry,) = waiting_in(desk).values()
    check((entry["id"], entry["waits_for"], entry["record_count"],
           entry["editors"]) ==
          (one.verdict, "signoff", 4, ["the root key", NAMES["cyd"]]), entry)
    refuses_key(desk, "2 more sign-offs", "cyd", "publish", one.claim)
    refuses_key(desk, "1 more sign-off", "cyd", "endorse", one.verdict, "--at",
                LATER)
    refuses_key(desk, "published first", "cyd", "publish", one.source)
    desk.by("harbor", "endorse", one.verdict, "--note", "first-remark")
    refuses_key(desk, "already", "harbor", "endorse", one.verdict)
    check(f"1 sign-off by {NAMES['cyd']}" in desk.run("list", "waiting"), "who")
    refuses_key(desk, "in the past", "cyd", "endorse", one.verdict, "--at", "2020")
    schedule = desk.by("cyd", "endorse", one.verdict, "--at", LATER)
    (entry,) = waiting_in(desk).values()
    check((entry["schedule"], entry["publish_at"]) == (schedule, LATER), entry)
    refuses_key(desk, "Cancel that first", "cyd", "endorse", one.verdict)
    words = one.words | {"first-remark"}
    check(not found_in(desk.export(), words), "out before the last sign-off")
    desk.by("cyd", "retract", schedule, "--reason", "Now.")
    desk.by("cyd", "endorse", one.verdict)
    check(found_in(desk.export(), words) == words, "not out")
    check(not waiting_in(desk), "still waiting")
    refuses_key(desk, "Ask an editor", "ben", "publish", write_claim(desk, "Alone."))


def a_team_without_signoffs_chooses(folder, _start):
    ledger = new_ledger(folder, "solo")
    ledger.run("key", "new", "--name", "ann")
    add = "claim", "add", "--url", "https://a.example/", "--text"
    check("public and stay so" in
          ledger.attempt("team", "found", "--name", "Solo", "--hold=no").stderr, "no warning")
    check("stay so" not in ledger.attempt(*add, "at-once").stderr, "twice")
    refuses_key(ledger, "yes or no", "ann", "team", "profile", "--hold", "maybe")
    ledger.run("team", "profile", "--hold", "yes")
    done = ledger.attempt(*add, "held-claim")
    check("only your desk can read" in done.stderr, done)
    claim = done.stdout.strip()
    judge = "verdict", "add", claim, "--rating", "true", "--rationale"
    verdict = ledger.run(*judge, "held-verdict")
    words = {"at-once", "held-claim", "held-verdict", "correction"}
    check(found_in(ledger.export(), words) == {"at-once"}, "before")
    check(not ledger.json("chain", claim)["verdicts"][0]["is_published"], "JSON")
    publish = ledger.run("publish", claim)
    refuses_key(ledger, "public already", "ann", "publish", claim)
    refuses_key(ledger, "can't be undone", "ann", "retract", publish, "--reason", "x")
    correct = *judge, "correction", "--supersedes", verdict
    refuses_key(ledger, "Add --publish", "ann", *correct)
    ledger.run(*correct, "--publish")
    check(found_in(ledger.export(), words) == words, "after")


def members_go_by_role_until_they_choose_a_name(folder, _start):
    desk = staffed_desk(folder, ())
    claim = write_claim(desk, "The bridge is safe.")
    reader = new_reader(desk, "reader")
    names = {*NAMES.values(), "Pen Name"}
    reader.run("import", desk.export())
    check("by a checker" in " ".join(reader.run("show", claim).split()), "role")
    desk.by("ben", "name", "set", "Pen Name")
    reader.run("import", desk.export("export", claim))
    check(words_at(reader, names) == {"Pen Name"}, "only the chosen name")
    check(name_on(reader, claim) == "Pen Name", "outside")
    check(name_on(desk, claim) == NAMES["ben"], "inside")
    check("Pen Name" in " ".join(
        desk.run("verify", desk.export("prove", claim)).split()), "the proof")
    refuses_key(desk, "only your own", "ben", "name", "remove", NAMES["cyd"])
    refuses_key(desk, "no member", "cyd", "name", "remove", "Nobody")
    desk.by("ben", "name", "remove")
    reader.run("import", desk.export())
    check(name_on(reader, claim) is None is name_on(desk, claim), "a name stays")
    check(not words_at(reader, names), "a name is still on the disk")
    check(reader.json("show", claim)["state"]["stands"], "the claim fell")
    desk.run("check")


if __name__ == "__main__":
    main([
        files_have_only_what_was_published,
        the_list_says_for_whom_a_check_waits,
        a_team_without_signoffs_chooses,
        members_go_by_role_until_they_choose_a_name,
    ])
