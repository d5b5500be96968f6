# SPDX-License-Identifier: Apache-2.0
"""What sources rest on, a claim's parts, and the verdicts that go stale."""

import time

from driver import check, main, new_desk, same, until
from driver.clock import next_second

ADDRESS = "https://audit.example/study"
QUOTE = "It has four lanes."


def save(desk, text):
    file = desk.write("page.html", f"<title>Audit</title><p>{text}</p>")
    return desk.run("capture", file, "--url", ADDRESS).split()[0]


def source(desk, claim, *place):
    return desk.run("source", "add", claim, "--stance", "refutes", *place)


def retract(desk, record):
    desk.run("retract", record, "--reason", "No.", "--yes")


def stale(desk):
    listed = desk.programs.document(desk.attempt("--json", "list", "stale").stdout)
    return {each["id"]: each["stale_source"]["cause"] for each in listed["records"]}


class Story:
    """A verdict cites two articles. The study behind them is found later."""

    def __init__(self, folder):
        self.desk = desk = new_desk(folder)
        self.claim = desk.add_claim("The bridge has two lanes.")
        self.blog, self.paper = (source(desk, self.claim, "--url", f"https://{name}.example/")
                                 for name in ("blog", "paper"))
        self.verdict = self.judge()
        self.page = save(desk, QUOTE)
        self.quoted = "--capture", self.page, "--quote", QUOTE
        self.study = source(desk, self.claim, *self.quoted, "--note", "By Kim Child.")
        desk.run("link", self.blog, "rests-on", self.paper)
        self.trace = desk.run("link", self.paper, "rests-on", self.study)

    def judge(self, *options):
        return self.desk.add_verdict(self.claim, "false", "Four.", "--cite", self.blog,
                                     "--cite", self.paper, *options)

    def origins(self):
        return {each["source"]: set(each["resting"])
                for each in self.desk.json("chain", self.claim)["origins"]}


def sources_lead_to_one_origin_and_circles_end(folder, _):
    it = Story(folder)
    same(it.origins(), {it.study: {it.blog, it.paper}})
    check("2 sources have one origin" in it.desk.run("chain", it.claim), "the tree")
    same(it.desk.run("chain", it.claim, "--dot").count('"rests on"'), 2)
    it.desk.refuses("to itself", "link", it.blog, "rests-on", it.blog, code=3)
    it.desk.run("link", it.study, "rests-on", it.blog)
    same([len(each) for each in it.origins().values()], [2])
    check("sources have one origin" in it.desk.run("verify", it.desk.export("prove", it.claim)), "the proof")
    retract(it.desk, it.trace)
    same(it.origins(), {it.paper: {it.blog, it.study}})


def a_withdrawn_origin_makes_stale_and_an_edited_one_does_not(folder, _):
    it = Story(folder)
    desk = it.desk
    other = desk.add_claim("The bridge is narrow.")
    second = desk.add_verdict(other, "false", "No.", "--cite", source(desk, other, *it.quoted))
    same(stale(desk), {})
    retract(desk, it.study)
    same(stale(desk), {it.verdict: "withdrawn", second: "withdrawn-elsewhere"})
    same(desk.json("chain", it.claim)["joint_standing"]["ratings"], {"false": 1})
    source(desk, it.claim, *it.quoted, "--note", "A better note.")
    same(stale(desk), {})
    retract(desk, it.page)
    same(stale(desk), {it.verdict: "withdrawn", second: "withdrawn"})


def the_inbox_names_the_citations_that_an_edit_drops(folder, _):
    it = Story(folder)
    desk = it.desk
    sound, better = (source(desk, it.claim, "--url", f"https://{name}.example/")
                     for name in ("sound", "better"))
    desk.run("edit", it.claim, "--cite", sound, "--update", "One more.")
    retract(desk, it.study)
    desk.refuses("not minor", "edit", it.claim, "--drop", it.blog, "--minor", code=2)
    desk.refuses("does not cite", "edit", it.claim, "--drop", it.study, "--update", "So.", code=3)
    desk.refuses("--update", "edit", it.claim, "--drop", it.blog, code=2)
    (row,) = desk.json("inbox")["desks"][0]["waiting"]
    (command,) = (step["command"] for step in row["steps"] if " edit " in step["command"])
    words = command[command.index(" edit "):].replace("RATING", "false").split()
    same(words.count("--drop"), 2)
    mended = desk.run(*words, "--cite", better)
    same(stale(desk), {})
    chain = desk.json("chain", it.claim)
    same([set(each["cites"]) for each in chain["verdicts"] if each["record"]["id"] == mended],
         [{sound, better}])
    check(it.study in (each["record"]["id"] for each in chain["sources"]), "the withdrawn study")


def the_chain_says_what_has_changed_since(folder, _):
    def changes(since):
        return [(each["subject"], each["id"], each["was"], each["now"])
                for each in desk.json("chain", it.claim, "--since", since)["changes"]]

    it = Story(folder)
    desk = it.desk
    since = str(int(time.time()))
    next_second()
    same(changes(since), [])
    check("Nothing has changed" in desk.run("chain", it.claim, "--since", since), "no change")
    notice = desk.run("cited", ADDRESS, "--corrected", "--reason", "Five lanes.")
    same(changes(since), [("page-notice", notice, None, "corrected")])
    check("Five lanes." in desk.run("chain", it.claim, "--since", since), "the reason")
    noticed = str(int(time.time()))
    next_second()
    retract(desk, notice)
    same(changes(noticed), [("page-notice", notice, "corrected", None)])
    retract(desk, it.study)
    check(("evidence", it.verdict, None, "stale") in changes(since), changes(since))
    verdict = desk.run("edit", it.claim, "--text", "The bridge has only two lanes.", "--rating",
                       "unproven", "--drop", it.blog, "--drop", it.paper, "--update", "No study.")
    for change in [("claim", it.claim, "published", "replaced"),
                   ("verdict", it.verdict, "published", "replaced"),
                   ("source", it.study, "published", "retracted"),
                   ("verdict", verdict, None, "published"), ("update", verdict, None, "given")]:
        check(change in changes(since), (change, changes(since)))
    check(it.blog not in str(changes(since)), changes(since))
    check("No study." in desk.run("chain", it.claim, "--since", since), "the note")
    check(("source", it.blog, None, "published") in changes("2020-01-01"), "before the check")
    desk.refuses("goes only with", "chain", it.claim, "--since", since, "--dot", code=2)


def a_blackout_keeps_the_origin(folder, _):
    it = Story(folder)
    it.desk.run("blackout", it.claim, "--words", "Kim Child", "--yes")
    same(stale(it.desk), {})
    (copy, resting), = it.origins().items()
    check(copy != it.study and resting == {it.blog, it.paper}, resting)


def a_newer_copy_reaches_readers_and_partners_once_it_is_public(folder, start):
    it = Story(folder)
    desk = it.desk
    partner = new_desk(folder, "partner").trust(desk.team)
    partner.run("import", desk.export())
    theirs = partner.add_verdict(it.claim, "false", "So.", "--rests-on", it.verdict)
    home = start(desk, "--allow", "open", "--http", "127.0.0.1:0")
    away = start(partner, "--peer", home.address())

    def is_told():
        return b"missing from a newer copy" in home.get(f"/claim/{it.claim}/")[1]

    save(desk, "A new preface. It has <b>four</b><br>lanes.")
    same(stale(desk), {})
    desk.run("team", "profile", "--hold", "yes")
    copy = save(desk, "RETRACTED")
    same((stale(desk), is_told()), ({it.verdict: "quote-gone"}, False))
    desk.run("publish", copy, "--yes")
    until(is_told, "the page has the notice")
    until(lambda: stale(partner) == {theirs: "quote-gone"}, "the partner is told")
    it.judge("--update", "We counted them ourselves.", "--publish")
    same(stale(desk), {})
    away.end()
    home.end()


def a_stranger_changes_nothing(folder, _):
    it = Story(folder)
    stranger = new_desk(folder, "stranger")
    stranger.run("import", it.desk.export())
    save(stranger, "RETRACTED")
    made_up = source(stranger, it.claim, "--url", "https://made-up.example/")
    stranger.run("link", it.study, "rests-on", made_up)
    retract(stranger, made_up)
    stranger.run("link", stranger.add_claim("It is red."), "part-of", it.claim)
    it.desk.run("import", stranger.export())
    same((stale(it.desk), list(it.origins())), ({}, [it.study]))
    same(it.desk.json("chain", it.claim)["parts"], [])
    it.desk.trust(stranger.team)
    same(stale(it.desk), {it.verdict: "withdrawn"})


def parts_have_their_ratings(folder, _):
    it = Story(folder)
    desk = it.desk
    whole, speech = desk.add_claim("It is old, with two lanes."), desk.add_claim("All is bad.")
    for part, of in (it.claim, whole), (whole, speech), (speech, whole):
        desk.run("link", part, "part-of", of)
    same([desk.json("chain", each)["check_state"] for each in (whole, speech)], ["in-parts"] * 2)
    same(desk.json("chain", whole)["parts"][0]["verdicts"][0]["rating"], "false")
    check("Desk: false" in desk.run("chain", whole), "the tree")
    check("VERDICT: false" in desk.run("chain", whole, "--dot"), "the graph")
    proof = desk.export("prove", speech)
    told = desk.run("verify", proof)
    check("checked in parts" in told and "FALSE" in told, told)
    desk.run("claim", "correct", it.claim, "--text", "It has four lanes.", "--note", "A slip.")
    chain = desk.json("chain", whole)
    same((chain["check_state"], chain["parts"][0]["check_state"], chain["parts"][0]["verdicts"]),
         ("none", "reworded", []))


def a_verdict_is_stale_with_its_basis_on_another_claim(folder, _):
    it = Story(folder)
    partner = new_desk(folder, "partner").trust(it.desk.team)
    partner.run("import", it.desk.export())
    theirs = partner.add_verdict(partner.add_claim("Traffic is slow."), "mixed", "So.",
                                 "--rests-on", it.verdict)
    retract(it.desk, it.study)
    partner.run("import", it.desk.export())
    same(stale(partner), {theirs: "withdrawn"})


def a_reworded_draft_is_published_with_its_parts(folder, _):
    it = Story(folder)
    desk = it.desk
    desk.run("team", "profile", "--hold", "yes")
    draft = desk.add_claim("It is old, with too lanes.")
    desk.run("link", it.claim, "part-of", draft)
    whole = desk.run("claim", "correct", draft, "--text", "It is old, with two lanes.")
    desk.run("publish", whole, "--yes")
    told = desk.run("verify", desk.export("prove", whole))
    check("checked in parts" in told and "too lanes" not in told, told)


if __name__ == "__main__":
    main([
        sources_lead_to_one_origin_and_circles_end,
        a_withdrawn_origin_makes_stale_and_an_edited_one_does_not,
        the_inbox_names_the_citations_that_an_edit_drops,
        the_chain_says_what_has_changed_since,
        a_blackout_keeps_the_origin,
        a_newer_copy_reaches_readers_and_partners_once_it_is_public,
        a_stranger_changes_nothing,
        parts_have_their_ratings,
        a_verdict_is_stale_with_its_basis_on_another_claim,
        a_reworded_draft_is_published_with_its_parts,
    ])
