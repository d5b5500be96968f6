# SPDX-License-Identifier: Apache-2.0
"""The effect of a write is shown before it is signed."""

import os
import pathlib
import pty
import select
import subprocess

from driver import TIMEOUT_S, check, main, next_second
from driver.terminal import read_some
from integration.publishing.drafts import Check, ratings_of, staffed_desk, waiting_in


def published(desk, tag):
    """A check, and the sign-off that published it."""
    one = Check(desk, tag)
    return one, desk.by("cyd", "endorse", one.verdict)


def tried(desk, key, *words):
    return desk.json("--as", key, *words, "--dry-run")


def changes(effect):
    return {each["id"]: each["change"] for each in effect["records"]}


def on_terminal(desk, words, answer, meanwhile=lambda: None):
    """Answers the question, if there is one. The exit code, and the screen."""
    ours, theirs = pty.openpty()
    process = subprocess.Popen(desk.command(*words),
                               stdin=theirs, stdout=theirs, stderr=theirs)
    os.close(theirs)
    screen = ""
    while select.select([ours], [], [], TIMEOUT_S)[0] and (part := read_some(ours)):
        screen += part.decode(errors="replace")
        if screen.endswith("(y/n)? "):
            meanwhile()
            os.write(ours, answer)
    os.close(ours)
    return process.wait(TIMEOUT_S), screen


def a_dry_run_needs_no_secret_and_leaves_nothing(folder, _):
    desk = staffed_desk(folder)
    one, _ = published(desk, "a")
    secret = pathlib.Path(folder, "secret")
    secret.write_text("a pass phrase\n", encoding="utf-8")
    secret.chmod(0o600)
    done = desk.attempt("key", "passphrase", "cyd",
                        env=dict(os.environ, ASSAY_NEW_PASSPHRASE_FILE=str(secret)))
    check(done.returncode == 0, done)

    def files():
        return {path: path.read_bytes() for path in pathlib.Path(desk.path).rglob("*")
                if path.is_file() and path.name != "lock.mdb"}

    before = files()
    effect = tried(desk, "cyd", "retract", one.claim, "--all", "--erase")
    check(changes(effect)[one.source] == "erased", effect)
    check(effect["checks"][0]["after"].startswith("Withdrawn"), effect)
    check(changes(tried(desk, "cyd", "erase", one.verdict)) == {one.verdict: "erased"},
          "an operator's erasure")
    check(tried(desk, "harbor", "team", "rotate")["checks"] == [], "a rotation")
    check(files() == before, f"a dry run has changed {set(dict(files().items() ^ before.items()))}")


def a_terminal_is_asked_first(folder, _):
    desk = staffed_desk(folder)
    one = Check(desk, "a")
    words = "--as", "cyd", "endorse", one.verdict
    for answer in b"n\n", b"\n", b"\x04":
        code, screen = on_terminal(desk, words, answer)
        check(code == 1 and "a-source" in screen and "no page" in screen, screen)

    def add_source():
        desk.by("ben", "source", "add", one.claim, "--stance", "context",
                "--url", "https://a.example/unseen")

    code, screen = on_terminal(desk, words, b"y\n", add_source)
    check(code == 3 and "has changed" in screen, screen)
    check(one.verdict in waiting_in(desk), "it was published unseen")
    code, screen = on_terminal(desk, words, b"y\n")
    check(code == 0 and not waiting_in(desk), screen)
    words = "--as", "cyd", "retract", one.verdict, "--reason", "No.", "--yes"
    code, screen = on_terminal(desk, words, b"n\n")
    check(code == 0 and "(y/n)" not in screen and "retracted" in screen, screen)


def a_revocation_names_what_it_takes_down(folder, _):
    desk = staffed_desk(folder)
    kept, signoff = published(desk, "a")
    lost, _ = published(desk, "b")
    later = Check(desk, "c")
    schedule = desk.by("cyd", "endorse", later.verdict, "--at", "2099-01-01")
    effect = tried(desk, "harbor", "team", "revoke", "cyd", "--last", signoff)
    check([(each["claim"], each["after"]) for each in effect["checks"]] ==
          [(lost.claim, None)], effect)
    check([(each["id"], each["goes_out"]) for each in effect["schedules"]] ==
          [(schedule, False)], effect)
    check(changes(effect)[lost.source] == "unpublished", effect)
    said = desk.attempt("--as", "harbor", "team", "revoke", "cyd", "--last", signoff).stderr
    check(lost.claim[:14] in said and kept.claim[:14] not in said, said)
    check(ratings_of(desk, kept.claim) == ["false"], "a write was cut in two")


def a_rotation_names_what_it_takes_down(folder, _):
    desk = staffed_desk(folder)
    one, _ = published(desk, "a")
    ben = desk.json("show", one.claim)["log"]
    effect = tried(desk, "harbor", "team", "rotate", "--last", ben)
    check([each["claim"] for each in effect["checks"]] == [one.claim], effect)


def an_objection_mentions_the_hour(folder, _):
    desk = staffed_desk(folder)
    one = Check(desk, "a")
    schedule = desk.by("cyd", "endorse", one.verdict, "--at", "2099-01-01")
    said = desk.attempt("--as", "harbor", "challenge", one.verdict, "--reason", "Wait.")
    check("2099-01-01" in said.stderr and schedule[:14] in said.stderr, said)


def erasing_lists_what_stays(folder, start):
    desk = staffed_desk(folder)
    one, _ = published(desk, "a")
    status, _ = start(desk, "--http", "127.0.0.1:0").get(
        f"/claim/{one.claim}/report/", form={"team": desk.team, "text": "Wrong."})
    check(status < 400, status)
    desk.new_team("Valley")
    objection = desk.by("valley", "challenge", one.verdict, "--reason", "Old.",
                        "--cite", one.source)
    answer = desk.by("cyd", "carry", objection, "--note", "We asked.")
    words = "retract", one.claim, "--erase", "--reason", "A minor."
    reasons = {each["id"]: each["reason"] for each in tried(desk, "cyd", *words)["stays"]}
    check([reasons.get(id) for id in (one.verdict, answer, one.source, objection)] ==
          [None, None, "shared", "other-desk"], reasons)
    said = desk.attempt("--as", "cyd", *words).stderr
    check(one.source[:14] in said and objection[:14] in said, said)
    check("assay room reports" in said, said)
    check("a-claim" not in said, "the erased words were printed")
    check(desk.json("show", answer)["state"]["body"] == "erased", "the answer stays")


def an_effect_is_the_same_each_time(folder, _):
    """Of a verdict's two retractions, a random id decides which is shown."""
    desk = staffed_desk(folder, ("--signoffs", "1"))
    one, _ = published(desk, "a")
    desk.by("cyd", "retract", one.verdict, "--reason", "Wrong.")
    next_second()
    for id in one.claim, one.verdict:
        words = "retract", id, "--all", "--erase", "--reason", "A minor."
        effects = [tried(desk, "cyd", *words) for _ in range(12)]
        check(len({each["digest"] for each in effects}) == 1,
              {str(each["checks"]) for each in effects})


if __name__ == "__main__":
    main([
        a_dry_run_needs_no_secret_and_leaves_nothing,
        a_terminal_is_asked_first,
        a_revocation_names_what_it_takes_down,
        a_rotation_names_what_it_takes_down,
        an_objection_mentions_the_hour,
        erasing_lists_what_stays,
        an_effect_is_the_same_each_time,
    ])
