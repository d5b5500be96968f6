# SPDX-License-Identifier: Apache-2.0
"""One claim at several desks, from the command line."""
from driver import check, main
from integration.joining.desks import (claim_by, joined_with, joint_standing, new_desks,
                                       new_file, says, seen_on_terminal, verdict_by)


def two_desks_see_each_other(folder, _):
    desks = new_desks(folder, "Harbor", "Valley")
    desks.run("team", "profile", "--word", "true=Holds water", by="valley")
    one, two = claim_by(desks, "Harbor"), claim_by(desks, "Valley")
    verdict_by(desks, "Harbor", one, "false")
    verdict = verdict_by(desks, "Valley", two, "true")
    link = desks.run("link", two, "same-as", one, by="valley")
    chain = desks.json("chain", one)
    assert chain["standing"]["name"] == "single", chain
    assert chain["joint_standing"]["ratings"] == {"true": 1, "false": 1}, chain
    assert joint_standing(desks, two) == ("contested", 2, 0, 0)
    assert f"Valley: true (Holds water), on {two[:14]}" in says(desks, "chain", one)
    proof = new_file(desks, "prove", one)
    for words in (("chain", one, "--dot"), ("list", "verdicts"),
                  ("show", verdict), ("verify", proof)):
        assert "Holds water" in says(desks, *words), words
    for path in proof, new_file(desks, "export", one):
        told = desks.json("verify", path)["claims"][0]
        assert told["joint_standing"] == chain["joint_standing"], told
    desks.run("retract", two, "--reason", "Twice.", by="valley")
    assert "that claim was retracted: Twice." in says(desks, "chain", one)
    desks.run("retract", link, "--reason", "No.", by="valley")
    assert joint_standing(desks, one) == ("single", 1, 0, 0)


def echoes_count_once_and_are_told_of_a_correction(folder, _):
    desks = new_desks(folder, "Harbor", "Valley", "Hill")
    claim = claim_by(desks, "Harbor")
    first = verdict_by(desks, "Harbor", claim, "false")
    verdict_by(desks, "Harbor", claim, "false", "--rests-on", first, code=3)
    second = verdict_by(desks, "Valley", claim, "false", "--rests-on", first)
    third = verdict_by(desks, "Hill", claim, "false", "--rests-on", second)
    said = seen_on_terminal(desks, "chain", claim)
    assert "one check, repeated by two desks" in said and "stale" not in said
    better = verdict_by(desks, "Harbor", claim, "true", "--correction", "Misread.")
    assert joint_standing(desks, claim) == ("single", 1, 0, 2)
    said = seen_on_terminal(desks, "chain", claim)
    assert "rests on was corrected" in said and "assay list stale" in said, said
    assert "stale" not in seen_on_terminal(desks, "stats"), "told twice"
    assert desks.ids("stale") == [third, second]
    verdict_by(desks, "Valley", claim, "true", "--rests-on", first, code=3)
    verdict_by(desks, "Valley", claim, "true", "--rests-on", better)
    assert desks.ids("stale") == [third]
    desks.run("list", "stale", "--team", "Valley", code=1)


def a_second_verdict_replaces_the_first(folder, _):
    desks = new_desks(folder, "Harbor")
    claim = claim_by(desks, "Harbor")
    verdict_by(desks, "Harbor", claim, "false", "--update", "New.", code=2)
    verdict_by(desks, "Harbor", claim, "false", "--published", "2999", code=2)
    old = verdict_by(desks, "Harbor", claim, "false", "--published", "22 June 2019")
    verdict_by(desks, "Harbor", claim, "false", "--beside")
    chain = desks.json("chain", claim)
    assert chain["standing"]["current_count"] == 2, chain
    assert chain["joint_standing"]["name"] == "single", chain
    verdict_by(desks, "Harbor", claim, "true")
    assert desks.json("chain", claim)["standing"]["current_count"] == 1
    assert desks.ids("verdicts", "--since", "2019-06-22", "--until", "2020") == [old]
    assert "Published: 2019-06-22" in says(desks, "chain", claim)


def a_corrected_claim_takes_the_place(folder, _):
    desks = new_desks(folder, "Harbor", "Valley")
    old = claim_by(desks, "Harbor", "The ferry is fre.", "--speaker", "Ann",
                   "--url", "https://a.example/", "--topic", "ships")
    first = verdict_by(desks, "Harbor", old, "false")
    verdict_by(desks, "Valley", old, "false", "--rests-on", first)
    correct = ("claim", "correct", old, "--text", "The ferry is free.")
    desks.run("claim", "correct", old, "--speaker", "Ann", by="harbor", code=2)
    desks.run(*correct, by="valley", code=3)
    new = desks.run(*correct, "--note", "A typo.", by="harbor")
    desks.run(*correct, by="harbor", code=3)
    assert desks.json("show", new)["body"] == dict(
        desks.json("show", old)["body"], text="The ferry is free.")
    assert desks.json("chain", old)["replaced_by"] == new
    assert joint_standing(desks, new) == ("single", 1, 1, 0)
    verdict_by(desks, "Harbor", new, "true", "--correction", "Misread.")
    assert joint_standing(desks, old) == ("single", 1, 0, 1)


def a_draft_corrects_nothing_elsewhere(folder, _):
    desks, reader = new_desks(folder, "Harbor"), new_desks(folder, ledger="reader")
    old = claim_by(desks, "Harbor")
    desks.run("team", "profile", "--hold", "yes")
    new = desks.run("claim", "correct", old, "--speaker", "Bo")
    reader.run("import", new_file(desks, "export", "--all"))
    reader.run("trust", "add", "Harbor")
    assert joined_with(desks, old) == {new} and not joined_with(reader, old)
    desks.run("publish", new)
    last = desks.run("claim", "correct", new, "--no-speaker", "--publish")
    reader.run("import", new_file(desks, "export", "--all"))
    assert joined_with(reader, old) == {new, last}


def a_manifest_says_the_same(folder, _):
    desks = new_desks(folder, "Harbor", "Valley")

    def load(*verdicts, code=0):
        return desks.load(code, team="Harbor", claims=[{
            "key": "claim", "text": "It rains.", "verdicts": [
                {"rating": "true", "rationale": "Wet.", **more}
                for more in verdicts]}])

    ids = load({}, {"beside": True},
               {"key": "a", "published": "2019-06-22", "update": "A storm."},
               {"team": "Valley", "rests_on": "a"})
    chain = desks.json("chain", ids["claim"])
    ours, theirs = [one for one in chain["verdicts"] if one["is_current"]]
    check([ours[name] for name in ("published", "change_cause", "change")] ==
          ["2019-06-22", "new-facts", "A storm."], ours)
    check(theirs["rests_on"]["id"] == ids["a"], theirs)
    load({"correction": "Of nothing."}, code=3)
    load({}, {"correction": "A.", "update": "B."}, code=3)
    load({"key": "a"}, {"rests_on": "a"}, code=3)


main([two_desks_see_each_other, echoes_count_once_and_are_told_of_a_correction,
      a_second_verdict_replaces_the_first, a_corrected_claim_takes_the_place,
      a_draft_corrects_nothing_elsewhere, a_manifest_says_the_same])
