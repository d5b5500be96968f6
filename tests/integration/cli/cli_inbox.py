# SPDX-License-Identifier: Apache-2.0
"""assay inbox: who gets which row, that its commands deal with it, and what is
new. integration/desk/inbox.js compares its rows with the app's."""
import json
import re
import shlex

from driver import SOURCE, Clock, check, main, new_desk, new_ledger, same, until
from integration.cli.cli_join import Team

DAY_S = 86400
FILLED_IN = {"TEXT": "We have looked again.", "RATING": "true"}


def inbox(ledger, *options, **more):
    """That of its only desk."""
    done = ledger.attempt("--json", "inbox", *options, **more)
    [desk] = ledger.programs.document(done.stdout)["desks"]
    same(done.returncode, 0 if desk["waiting"] + desk["changes"] + desk["checks"] else 1)
    return desk


def kinds(ledger, *options, **more):
    return [row["kind"] for row in inbox(ledger, *options, **more)["waiting"]]


def row_of(ledger, kind, *options):
    return next(row for row in inbox(ledger, *options)["waiting"] if row["kind"] == kind)


def follow(ledger, step, **given):
    """Runs a command as it is printed."""
    words = shlex.split(step["command"])
    same(words[:2], ["assay", "--ledger"])
    ledger.run(*((FILLED_IN | given).get(word, word) for word in words[3:]))


def deal_with(ledger, kind, *options, stays=()):
    """Tries each command of a row on a copy, where it must end the row."""
    row = row_of(ledger, kind, *options)
    printed = ledger.run("inbox", *options)
    for step in row["steps"]:
        check(step["command"] in printed, printed)
        if step["command"].endswith(" desk"):  # It would open a browser.
            continue
        copy = ledger.copy("copy")
        follow(copy, step)
        rows = [each["row"] for each in inbox(copy, *options)["waiting"]]
        same((step, row["row"] in rows), (step, step["command"].split()[3] in ("chain", *stays)))
    return row


def send(source, target):
    target.run("import", source.export("export", "--all", "--unpublished"))


def rated(desk, text, rating="false", *options, **more):
    claim = desk.add_claim(text, **more)
    return claim, desk.add_verdict(claim, rating, "We asked.", *options, **more)


def partners(folder):
    harbor, inland = new_desk(folder, "harbor"), new_desk(folder, "inland")
    return harbor.trust(inland.team), inland.trust(harbor.team)


def news(ledger, *options):
    desk = inbox(ledger, *options)
    return [(each["event"], each["text"], each["rating"])
            for each in desk["changes"] + desk["checks"]]


def every_kind_has_a_command(_folder, _start):
    def names(file):
        code = (SOURCE / "present/inbox" / file).read_text()
        return set(re.findall(r"^ +\{?PRESENT_INBOX_(\w+),", code, re.M))

    same(names("steps.c"), names("inbox.h"))
    words = json.loads((SOURCE / "web/assets/desk/messages/en.json").read_text())
    keys = [f"inbox.{name.lower().replace('_', '-')}" for name in names("inbox.h")]
    same([key for key in keys if key not in words], [])


def rows_stand_under_what_a_person_does(folder, _start):
    harbor, inland = partners(folder)
    claim, verdict = rated(harbor, "The ferry is free.")
    send(harbor, inland)
    inland.add_verdict(claim, "true", "It is.")
    inland.run("challenge", verdict, "--reason=See the tariff.")
    send(inland, harbor)
    harbor.run("team", "profile", "--hold=yes")
    for n in range(2):
        rated(harbor, f"Pier {n} is long.")
    desk = inbox(harbor, "--limit=1")
    same([(row["action"], row["kind"]) for row in desk["waiting"]],
         [("publish", "publish"), ("answer", "objection"), ("look-again", "contradiction")])
    same([(each["action"], each["count"]) for each in desk["actions"]],
         [("publish", 2), ("answer", 1), ("look-again", 1)])
    lines = [line.split(" · ")[0].split(" - ")[0] for line in harbor.run("inbox").splitlines()]
    wanted = ["== Publish (2)", "Ready to publish", "Ready to publish", "== Answer (1)",
              "Objection", "== Look again (1)", "Another desk disagrees"]
    same([line for line in lines if line in wanted], wanted)


def an_answer_to_our_objection_is_news(folder, _start):
    harbor, inland = partners(folder)
    claim, verdict = rated(inland, "The ferry sank twice.")
    send(inland, harbor)
    objection = harbor.run("challenge", verdict, "--reason=The log lists two sinkings.")
    send(harbor, inland)
    answer = inland.run("carry", objection, "--note=Those were other boats.")
    same(inbox(inland)["changes"], [])
    send(inland, harbor)
    [entry] = inbox(harbor)["changes"]
    same([entry[key] for key in ("event", "team_name", "claim", "note")],
         ["answered", "Inland", claim, "Those were other boats."])
    check("Those were other boats." in harbor.run("inbox"), "the answer is not printed")

    for act in ["takedown", claim], ["retract", answer, "--reason=Wrong."]:
        theirs, ours = inland.copy("theirs"), harbor.copy("ours")
        theirs.run(*act)
        send(theirs, ours)
        check("other boats" not in ours.run("inbox", code=(0, 1)), act)
    harbor.run("hide", claim)
    check("other boats" not in harbor.run("inbox", code=(0, 1)), "a hidden answer is news")


def a_colleagues_takedown_is_news(folder, _start):
    desk = new_desk(folder)
    claim, verdict = rated(desk, "Sam Reed lied.")
    desk.run("edit", claim, "--text=Sam Reed has lied.", "--minor")
    desk.add_member("cem", "editor", name="Cem Ay")
    desk.by("cem", "takedown", claim, "--reason=Reed is a minor.")
    [entry] = inbox(desk, by="desk")["changes"]
    same([entry[key] for key in ("event", "author", "text")], ["taken-down", "Cem Ay", None])
    printed = desk.run("inbox")
    check("Taken down" in printed and "Reed" not in printed, printed)
    desk.by("cem", "takedown", claim, "--undo")
    same(inbox(desk)["changes"], [])

    other, verdict = rated(desk, "The pier is long.", by="cem")
    desk.by("cem", "takedown", verdict)
    same([(each["event"], each["claim"]) for each in inbox(desk)["changes"]],
         [("part-taken-down", other)])


def an_objection_to_a_rating_that_is_now_ours_can_go(folder, _start):
    harbor, inland = partners(folder)
    claim, verdict = rated(inland, "The ferry is free.", "true")
    send(inland, harbor)
    harbor.add_verdict(claim, "false", "It costs money.")
    harbor.run("challenge", verdict, "--reason=See the tariff.")
    same(kinds(harbor), ["contradiction"])
    harbor.run("edit", claim, "--rating=mostly-true", "--correction=An old tariff.")
    same(inbox(harbor)["waiting"], [])
    harbor.run("edit", claim, "--rating=true", "--correction=Children, too.")
    row = deal_with(harbor, "objection")
    same([row["action"], row["cause"], row["note"]], ["remove", "agreed", "See the tariff."])


def an_objection_stays_unless_a_published_rating_has_changed(folder, _start):
    harbor, inland = partners(folder)
    checks = [rated(inland, f"The {word} is free.", "true") for word in ("ferry", "tram")]
    send(inland, harbor)
    (agreed, _), (drafted, _) = checks
    harbor.add_verdict(agreed, "true", "It is.")
    for _, verdict in checks:
        harbor.run("challenge", verdict, "--reason=Your source is forged.")
    harbor.run("edit", agreed, "--rationale=It still is.", "--update=We asked again.")
    harbor.run("team", "profile", "--hold=yes")
    harbor.add_verdict(drafted, "true", "Perhaps.")
    same(kinds(harbor), ["publish"])


def a_contradiction_has_the_words_that_were_rated(folder, _start):
    harbor, inland = partners(folder)
    claim, _ = rated(harbor, "It takes 20 minutes.")
    send(harbor, inland)
    inland.add_verdict(claim, "misleading", "Not quite.")
    send(inland, harbor)
    harbor.run("edit", claim, "--text=It takes 35 minutes.", "--rating=true", "--correction=A slip.")
    row = row_of(harbor, "contradiction")
    same([row["rating"], row["text"]], ["misleading", "It takes 20 minutes."])
    harbor.run("team", "profile", "--hold=yes")
    follow(harbor, next(step for step in row_of(harbor, "contradiction")["steps"]
                        if " edit " in step["command"]), RATING="misleading")
    same(kinds(harbor), [])


def news_has_the_rating_that_counts_now(folder, _start):
    harbor, inland = partners(folder)
    claim, _ = rated(inland, "The ferry is free.")
    inland.run("edit", claim, "--speaker=Bob Ray", "--rating=true", "--correction=A slip.")
    other, _ = rated(inland, "The tram is free.")
    inland.run("retract", inland.run("edit", other, "--rating=true", "--correction=A slip."),
               "--go-back", "--reason=It was right.")
    send(inland, harbor)
    same(sorted(news(harbor)), [("error", "The ferry is free.", "true"),
                                ("retracted", "The tram is free.", "false")])
    check("now FALSE" in harbor.run("inbox"), "the rating seems to be the retracted one")


def much_fallen_work_hides_no_draft(folder, _start):
    desk = new_desk(folder)
    for name in "eve", "ann":
        desk.add_member(name, "editor")
    desk.add_member("ben", "checker", "--signoffs=1")
    desk.load(by="eve", claims=[{"key": f"c{n}", "text": f"Ferry {n} sank."} for n in range(1001)])
    desk.run("team", "revoke", "eve", "--nothing-good", "--yes", "--as=desk")
    desk.add_verdict(desk.add_claim("The pier is sinking.", by="ben"), "false", "No.", by="ben")
    same(set(kinds(desk, "--as=ann")), {"fallen", "approval"})


def a_draft_waits_for_those_who_can_act(folder, _start):
    desk = new_desk(folder)
    desk.run("team", "profile", "--signoffs=1", "--hold=yes")
    desk.add_member("ben", "checker", name="Ben Ito")
    claim = desk.add_claim("The pier is sinking.", by="ben")
    desk.add_verdict(claim, "false", "It stands.", by="ben")
    same([kinds(desk, by="ben"), inbox(desk, by="ben")["colleagues_count"]], [[], 1])
    same(deal_with(desk, "approval")["author"], "Ben Ito")
    same(news(desk), [])

    desk.by("ben", "claim", "correct", claim, "--text=The old pier is sinking.")
    same([kinds(desk, by="ben"), kinds(desk, by="desk")], [["reworded"], []])
    follow(desk, deal_with(desk, "reworded")["steps"][-1])
    row = row_of(desk, "approval")
    desk.refuses("can't be dismissed", "inbox", "--dismiss", row["row"], code=3)
    follow(desk, row["steps"][-1])
    same(news(desk), [("published", "The old pier is sinking.", "false")])

    desk.add_verdict(desk.add_claim("The quay is new.", by="desk"), "true", "Yes.", by="desk")
    deal_with(desk, "publish")


def a_new_editor_has_an_inbox_before_signing(folder, _start):
    desk, laptop = new_desk(folder), new_ledger(folder, "laptop")
    desk.run("team", "profile", "--signoffs=1", "--hold=yes")
    desk.run("team", "member", laptop.new_key("cem"), "--name=Cem", "--role=editor")
    desk.add_member("ben", "checker", by="desk")
    desk.run("import", "--yes", desk.write("old.csv", "claim,rating\nIt sank.,false\n"),
             "--own", by="ben")
    send(desk, laptop)
    same(inbox(laptop)["team"], None)
    deal_with(laptop.trust(desk.team), "approval", stays=["imports"])


def what_other_desks_say_waits_until_it_is_answered(folder, _start):
    harbor, inland = partners(folder)
    claim, verdict = rated(harbor, "The ferry is free.")
    send(harbor, inland)
    inland.add_verdict(claim, "true", "It is.")
    inland.run("challenge", verdict, "--reason=See the tariff.")
    send(inland, harbor)
    same(kinds(harbor), ["objection", "contradiction"])
    row = deal_with(harbor, "objection")
    same([row["author"], row["note"]], ["Inland", "See the tariff."])
    other = deal_with(harbor, "contradiction", stays=["challenge"])

    both = ("inbox", "--dismiss", row["row"], "--dismiss", other["row"])
    harbor.refuses("has no row", *both, "--dismiss=0123", code=1)
    same(len(kinds(harbor)), 2)
    harbor.run(*both)
    same(kinds(harbor), [])
    harbor.run("list", "waiting", code=1)
    check(b"done" not in open(harbor.export(), "rb").read(), "others learn of it")


def a_changed_basis_or_claim_waits(folder, _start):
    harbor, inland = partners(folder)
    claim, verdict = rated(inland, "The ferry is free.")
    other, _ = rated(inland, "The pier is long.")
    send(inland, harbor)
    own = harbor.add_claim("Ferries cost nothing.")
    harbor.run("link", own, "same-as", claim)
    harbor.add_verdict(own, "false", "Inland asked.", "--rests-on", verdict)
    harbor.add_verdict(other, "false", "It is short.")
    inland.run("edit", claim, "--rating=mostly-false", "--correction=Children ride free.")
    inland.run("edit", other, "--text=The old pier is long.", "--correction=Another pier.")
    send(inland, harbor)
    deal_with(harbor, "stale")
    deal_with(harbor, "changed")


def an_update_keeps_the_sources_that_are_not_in_doubt(folder, _start):
    desk = new_desk(folder)
    claim = desk.add_claim("The lighthouse is dark.")
    forged, good = [desk.run("source", "add", claim, "--stance=supports", "--url", url)
                    for url in ("https://b.example/", "https://c.example/")]
    desk.add_verdict(claim, "true", "It is.", "--cite-all")
    desk.run("retract", forged, "--reason=Forged.")
    follow(desk, deal_with(desk, "stale")["steps"][1])
    same(desk.json("chain", claim)["verdicts"][0]["cites"], [good])


def edits_that_have_crossed_wait(folder, _start):
    desk = new_desk(folder)
    desk.add_member("cem", "editor")
    claims = [desk.add_claim(f"Pier {n} is long.", by="desk") for n in range(3)]
    for claim in claims:
        desk.add_verdict(claim, "false", "It is short.", by="desk")
    laptop = desk.copy("laptop")
    for claim in claims[:2]:
        desk.by("desk", "edit", claim, "--rating=true", "--correction=We measured.")
    desk.by("desk", "retract", claims[2], "--all", "--reason=Private.")
    laptop.by("cem", "edit", claims[0], "--rating=mixed", "--correction=At low tide.")
    for claim in claims[1:3]:
        laptop.by("cem", "edit", claim, "--rationale=It is very short.", "--minor")
    send(laptop, desk)
    for kind in "concurrent", "overtaken", "late":
        deal_with(desk, kind)


def a_stopped_schedule_is_cancelled(folder, _start):
    desk = new_desk(folder)
    desk.run("team", "profile", "--hold=yes")
    claim, _ = rated(desk, "The zoo is closing.")
    laptop = desk.copy("laptop")
    desk.run("publish", claim, "--at=2200-01-01")
    laptop.run("claim", "correct", claim, "--text=The old zoo is closing.")
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    deal_with(desk, "stopped")


def requests_reports_and_trouble_wait(folder, start):
    harbor, inland = new_desk(folder, "harbor"), new_desk(folder, "inland")
    claim, _ = rated(harbor, "The ferry is free.")
    harbor.add_member("ben", "checker")
    harbor.run("backup", "--failed", "The tape has torn.")
    settings = ("--http=127.0.0.1:0", harbor.configure("[network]", "private-links = yes"))
    node = start(harbor, *settings)
    inland.run("desk", "add", start(inland, *settings).ready()["node"][0])
    harbor.by("harbor", "desk", "add", node.ready()["node"][0])
    node.wait_for_condition("backup-failed")
    inland.run("partner", "add", node.url(), "--allow-private")
    node.request(f"/claim/{claim}/report/", form={"team": harbor.team, "text": "Not\x1b[2J so."})
    until(lambda: kinds(harbor) == ["report", "partner", "condition"], "three rows")
    check("\x1b" not in harbor.run("inbox"), "a reader moves the cursor")
    [report] = inbox(harbor, by="ben")["waiting"]
    same(len(report["steps"]), 1)

    row = row_of(harbor, "condition")
    harbor.refuses("no key here may", "inbox", "--dismiss", row["row"], by="ben", code=3)
    for step in row["steps"]:
        follow(harbor, step)
    same(kinds(harbor), ["report", "partner"])
    check("No node answers" not in harbor.run("inbox"), "the node is not noticed")
    node.end()
    check("No node answers" in harbor.run("inbox"), "no word of the missing node")
    same(deal_with(harbor, "partner")["author"], "Inland")
    deal_with(harbor, "report")


def a_colleague_who_asks_to_join_waits(folder, start):
    team = Team(folder, start)
    characters = team.join(team.ann.run("team", "invite"), 5)
    row = row_of(team.ann, "join")
    same(row["author"], "Ben O'Ito")
    follow(team.ann, row["steps"][0], CHARACTERS=characters)
    same(kinds(team.ann), [])


def each_desk_has_its_own(folder, _start):
    ledger = new_desk(folder, "harbor")
    dune = ledger.new_team("Dune")
    ledger.by("dune", "team", "profile", "--hold=yes")
    ledger.add_verdict(ledger.add_claim("Sand moves.", by="dune"), "true", "Yes.", by="dune")
    same({desk["team_name"]: desk["waiting_count"] for desk in ledger.json("inbox")["desks"]},
         {"Harbor": 0, "Dune": 1})
    same(inbox(ledger, by="dune")["team"], dune)
    deal_with(ledger, "publish", "--team=Dune")
    ledger.refuses("not a member", "inbox", "--team=Dune", by="harbor", code=1)


def news_goes_by_arrival(folder, _start):
    clock = Clock(folder)
    desk = new_desk(folder)
    reader = new_ledger(folder, "reader").trust(desk.team)
    texts = ["Corrected.", "Mended.", "Retracted.", "Withdrawn.", "Reviewed.", "Sam Reed lied."]
    old = [rated(desk, text, "true", "--published=2020-03-01") for text in texts]
    send(desk, reader)
    desk.run("edit", old[0][0], "--rating=mixed", "--correction=First try.")
    desk.run("edit", old[0][0], "--rating=false", "--correction=We read an old tariff.")
    desk.run("edit", old[1][0], "--rationale=We asked them.", "--minor")
    desk.run("retract", old[2][1], "--reason=Unsure.")
    desk.run("retract", old[3][0], "--all", "--reason=Nobody said it.")
    desk.run("verdict", "review", old[4][1], "--reason=Doubts.")
    desk.run("blackout", old[5][0], "--words=Reed")
    rated(desk, "Fresh.", "true", "--published=2019-01-01")
    desk.add_claim("Unchecked.")

    reader.env = clock.env
    clock.set(3 * DAY_S)
    same(news(reader), [])
    send(desk, reader)
    wanted = [("review", "Reviewed.", "true"), ("withdrawn", "Withdrawn.", None),
              ("retracted", "Retracted.", None), ("error", "Corrected.", "false"),
              ("published", "Fresh.", "true")]
    same([news(reader), news(reader, "--since=2h")], [wanted, wanted])
    same(inbox(reader, "--since=1w")["check_count"], 3)
    check("We read an old tariff." in reader.run("inbox"), "no note")
    clock.set(3 * DAY_S + 3 * 3600)
    same([news(reader, "--since=2h"), news(reader, "--since", "4 hours ago")], [[], wanted])


def removed_words_are_no_news(folder, _start):
    harbor, inland = partners(folder)
    made = [rated(inland, f"Secret {n}.")[0] for n in range(4)]
    for claim in made:
        inland.run("edit", claim, "--rating=true", "--correction=A Secret note.")
    send(inland, harbor)
    same(inbox(harbor)["change_count"], 4)
    inland.run("takedown", made[0])
    inland.run("retract", made[1], "--all", "--erase", "--reason=Private.")
    inland.run("blackout", made[2], "--words=Secret")
    send(inland, harbor)
    harbor.run("hide", made[3])
    for form in [], ["--json"]:
        printed = harbor.run("inbox", *form)
        check("Secret" not in printed, printed)


def an_import_is_counted_and_buries_no_correction(folder, _start):
    desk = new_desk(folder)
    claim, _ = rated(desk, "The ferry is free.")
    desk.run("edit", claim, "--rating=true", "--correction=It is.")
    desk.run("team", "profile", "--hold=yes")
    rows = "".join(f"Ferry {n} has sunk.,false\n" for n in range(1200))
    desk.run("import", "--yes", desk.write("old.csv", "claim,rating\n" + rows),
             "--own", "--publish")
    printed = desk.run("inbox")
    for words in "1,200 new checks", "The ferry is free.", "--limit 1200":
        check(words in printed, printed)
    check(len(printed.splitlines()) < 40, printed)
    same(len(inbox(desk, "--limit=1200")["checks"]), 1200)


def every_since_takes_relative_times(folder, _start):
    clock = Clock(folder)
    desk = new_desk(folder)
    rated(desk, "The old ferry.")
    desk.add_member("ben", "checker")
    desk.env = clock.env
    clock.set(3 * DAY_S)
    late = [desk.add_claim(f"The new ferry {n}.", by="desk") for n in range(3)]
    for since in "yesterday", "2h", "90 min", "1 Day ago", "2d":
        same(desk.ids("claims", "--since", since), late[::-1])
    same(len(desk.ids("claims", "--since=999999999w", "--until=2d")), 1)
    desk.run("search", "old ferry", "--since=1w")
    desk.refuses("yesterday", "log", "--since=2 fortnights", code=2)
    desk.run("claim", "add", "--text=When?", "--said=yesterday", by="desk", code=2)

    def pages(*words):
        after, found = [], []
        while True:
            page = desk.json("log", *words, "--since=2h", "--limit=1", *after)
            [log] = page.get("logs", [page])
            found += [record["id"] for record in log["records"]]
            if page["next"] is None:
                return found
            after = ["--after", str(page["next"])]

    same([pages(), pages(desk.team)], [late[::-1]] * 2)


main([
    every_kind_has_a_command,
    rows_stand_under_what_a_person_does,
    an_answer_to_our_objection_is_news,
    a_colleagues_takedown_is_news,
    an_objection_to_a_rating_that_is_now_ours_can_go,
    an_objection_stays_unless_a_published_rating_has_changed,
    a_contradiction_has_the_words_that_were_rated,
    news_has_the_rating_that_counts_now,
    much_fallen_work_hides_no_draft,
    a_draft_waits_for_those_who_can_act,
    a_new_editor_has_an_inbox_before_signing,
    what_other_desks_say_waits_until_it_is_answered,
    a_changed_basis_or_claim_waits,
    an_update_keeps_the_sources_that_are_not_in_doubt,
    edits_that_have_crossed_wait,
    a_stopped_schedule_is_cancelled,
    requests_reports_and_trouble_wait,
    a_colleague_who_asks_to_join_waits,
    each_desk_has_its_own,
    news_goes_by_arrival,
    removed_words_are_no_news,
    an_import_is_counted_and_buries_no_correction,
    every_since_takes_relative_times,
])
