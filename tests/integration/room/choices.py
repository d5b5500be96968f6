# SPDX-License-Identifier: Apache-2.0
"""The public gets the words that docs/operators/site.md promises, and no
others."""

import json

from driver import check, main
from integration.publishing.drafts import NAMES, Check, write_verdict
from integration.room.public import ReadingRoom


def drafts_and_names_stay_inside(folder, start):
    room = ReadingRoom(folder, start, ("--signoffs", "1"))
    draft = Check(room, "noon")
    room.shows([], but_not=[*draft.words, *NAMES.values()])
    room.by("cyd", "endorse", draft.verdict)
    room.shows(draft.texts, but_not=[draft.page, *NAMES.values()])


def a_verdict_needs_its_approvals(folder, start):
    room = ReadingRoom(folder, start, ("--signoffs", "1", "--hold", "no"))
    room.by("cyd", "challenge", Check(room, "open").verdict, "--reason",
            "open-remark")
    room.shows([], but_not=["open-verdict", "open-remark"])


def only_the_name_in_use_shows(folder, start):
    room = ReadingRoom(folder, start)
    Check(room, "a")
    for name in "Realname", "Penname":
        room.by("ben", "name", "set", name)
    room.shows(["Penname"], but_not=["Realname"])


def a_removed_name_is_gone_from_the_next_answer(folder, start):
    room = ReadingRoom(folder, start)
    path = f"/api/v1/claims/{Check(room, 'a').claim}/chain.json"
    removals = {
        "Hidden": lambda byline: room.run("hide", byline),
        "Downed": lambda byline: room.by("cyd", "takedown", byline, "--reason", "So."),
        "Erased": lambda byline: room.run("erase", byline, "--reason", "So."),
        "Revoked": lambda _: room.by("harbor", "team", "revoke", "ben", "--nothing-good")}
    for name, remove in removals.items():
        room.by("ben", "name", "set", name)
        byline = max(room.json("log")["records"], key=lambda each: each["lsn"])["id"]
        # The second answer is made of remembered names, and the third is new.
        for query in "?1", "?2":
            check(name.encode() in room.get(path + query)[1], f"{name} is missing")
        remove(byline)
        for query in "?2", f"?{name.lower()}":
            check(name.encode() not in room.get(path + query)[1], f"{name} stays")


def hiding_minds_other_versions(folder, start):
    room = ReadingRoom(folder, start)
    claim = Check(room, "a").claim
    capture = room.json("list", "captures")["records"][0]["id"]
    room.by("cyd", "capture", f"{room}.txt", "--title", "twin-title")
    room.run("hide", capture)
    room.shows(["a-claim"], but_not=["twin-title"])
    better = room.by("ben", "claim", "correct", claim, "--speaker", "B")
    told = room.attempt("hide", better.split()[0]).stderr
    check("assay hide " + claim[:14] in told, told)


def a_hidden_claim_takes_everything_along(folder, start):
    room = ReadingRoom(folder, start)
    gone, kept = Check(room, "gone"), Check(room, "kept")
    room.by("cyd", "link", kept.claim, "same-as", gone.claim, "--note",
            "gone-link")
    room.by("cyd", "challenge", gone.verdict, "--reason", "gone-objection")
    words = gone.texts | {"gone-link", "gone-objection"}
    room.shows(words)
    room.run("hide", gone.claim, "--reason", "secret-reason")
    room.shows(kept.texts, but_not=words | {"secret-reason"})
    room.run("hide", gone.claim, "--undo")
    room.shows(words)
    room.run("erase", gone.claim, "--reason", "secret-reason")
    room.shows(kept.texts, but_not=["gone-claim", "secret-reason"])


def a_hidden_correction_revives_nothing(folder, start):
    room = ReadingRoom(folder, start)
    first = Check(room, "first")
    second = write_verdict(room, first.claim, "true", "second-verdict", "--supersedes",
                           first.verdict)
    room.run("hide", second)
    room.shows([], but_not=["second-verdict"])
    chain = json.loads(room.get(f"/api/v1/claims/{first.claim}/chain.json")[1])
    check(chain["standing"]["current_count"] == 0, chain["standing"])


def the_owner_chooses_whose_words_show(folder, start):
    room = ReadingRoom(folder, start)
    ours = Check(room, "ours")
    team, objection, *_ = room.other_team(
        "Inland", ("challenge", ours.verdict, "--reason", "far-objection"),
        ("verdict", "add", ours.claim, "--rating", "true", "--rationale",
         "far-verdict"),
        ("source", "add", ours.claim, "--stance", "supports", "--url",
         "https://a.example/far-source"))
    work = ["far-verdict", "far-source"]
    room.shows(ours.texts, but_not=[*work, "far-objection"])
    room.run("trust", "add", team)
    room.shows([*work, "far-objection"])
    room.run("room", "show", team, "--only", "verdicts")
    room.shows(work, but_not=["far-objection"])
    room.run("room", "omit", team)
    room.by("cyd", "carry", objection)
    room.shows(["far-objection", "Inland"], but_not=work)
    room.run("hide", team)
    room.shows(ours.texts, but_not=["far-objection"])


def a_verdict_brings_a_strangers_claim_along(folder, start):
    room = ReadingRoom(folder, start)
    _, claim, _ = room.other_team("Inland", *(
        ("claim", "add", "--text", text, "--url", "https://a.example/")
        for text in ("judged-claim", "ignored-claim")))
    write_verdict(room, claim, "false", "So.")
    room.shows(["judged-claim"], but_not=["ignored-claim"])


def a_stolen_key_is_a_stranger(folder, start):
    room = ReadingRoom(folder, start)
    stolen = Check(room, "thief")
    room.by("harbor", "team", "revoke", "ben", "--nothing-good")
    room.shows([], but_not=stolen.words)


def a_whole_page_needs_a_release(folder, start):
    room = ReadingRoom(folder, start)
    ours = Check(room, "ours")
    capture = room.json("list", "captures")["records"][0]["id"]
    room.run("room", "release", capture)
    room.shows([ours.page])
    check(not list(room.site.rglob("bytes")), "a saved page could run")
    room.run("room", "release", capture, "--undo")
    room.shows(ours.texts, but_not=[ours.page])


main([drafts_and_names_stay_inside, a_verdict_needs_its_approvals,
      only_the_name_in_use_shows, a_removed_name_is_gone_from_the_next_answer,
      hiding_minds_other_versions,
      a_hidden_claim_takes_everything_along,
      a_hidden_correction_revives_nothing,
      the_owner_chooses_whose_words_show,
      a_verdict_brings_a_strangers_claim_along, a_stolen_key_is_a_stranger,
      a_whole_page_needs_a_release])
