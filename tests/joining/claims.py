# SPDX-License-Identifier: Apache-2.0
"""One claim at several desks, from the command line."""
from desks import Desks, check, main


def two_desks_see_each_other(folder, _):
    desks = Desks(folder, "Harbor", "Valley")
    desks("team", "profile", "--word", "true=Holds water", by="Valley")
    one, two = desks.claim("Harbor"), desks.claim("Valley")
    desks.verdict("Harbor", one, "false")
    verdict = desks.verdict("Valley", two, "true")
    link = desks("link", two, "same-as", one, by="Valley")
    chain = desks.json("chain", one)
    assert chain["standing"]["name"] == "single", chain
    assert chain["joint_standing"]["ratings"] == {"true": 1, "false": 1}, chain
    assert desks.joint(two) == ("contested", 2, 0, 0)
    assert f"Valley: true (Holds water), on {two[:14]}" in desks.says("chain", one)
    proof = desks.file("prove", one)
    for words in (("chain", one, "--dot"), ("list", "verdicts"),
                  ("show", verdict), ("verify", proof)):
        assert "Holds water" in desks.says(*words), words
    for path in proof, desks.file("export", one):
        told = desks.json("verify", path)["claims"][0]
        assert told["joint_standing"] == chain["joint_standing"], told
    desks("retract", two, "--reason", "Twice.", by="Valley")
    assert "that claim was retracted: Twice." in desks.says("chain", one)
    desks("retract", link, "--reason", "No.", by="Valley")
    assert desks.joint(one) == ("single", 1, 0, 0)


def echoes_count_once_and_are_told_of_a_correction(folder, _):
    desks = Desks(folder, "Harbor", "Valley", "Hill")
    claim = desks.claim("Harbor")
    first = desks.verdict("Harbor", claim, "false")
    desks.verdict("Harbor", claim, "false", "--rests-on", first, code=3)
    second = desks.verdict("Valley", claim, "false", "--rests-on", first)
    third = desks.verdict("Hill", claim, "false", "--rests-on", second)
    said = desks.on_terminal("chain", claim)
    assert "one check, repeated by two desks" in said and "stale" not in said
    better = desks.verdict("Harbor", claim, "true", "--correction", "Misread.")
    assert desks.joint(claim) == ("single", 1, 0, 2)
    said = desks.on_terminal("chain", claim)
    assert "rests on was corrected" in said and "assay list stale" in said, said
    assert "stale" not in desks.on_terminal("stats"), "told twice"
    assert desks.ids("stale") == [third, second]
    desks.verdict("Valley", claim, "true", "--rests-on", first, code=3)
    desks.verdict("Valley", claim, "true", "--rests-on", better)
    assert desks.ids("stale") == [third]
    desks("list", "stale", "--team", "Valley", code=1)


def a_second_verdict_replaces_the_first(folder, _):
    desks = Desks(folder, "Harbor")
    claim = desks.claim("Harbor")
    desks.verdict("Harbor", claim, "false", "--update", "New.", code=2)
    desks.verdict("Harbor", claim, "false", "--published", "2999", code=2)
    old = desks.verdict("Harbor", claim, "false", "--published", "22 June 2019")
    desks.verdict("Harbor", claim, "false", "--beside")
    chain = desks.json("chain", claim)
    assert chain["standing"]["current_count"] == 2, chain
    assert chain["joint_standing"]["name"] == "single", chain
    desks.verdict("Harbor", claim, "true")
    assert desks.json("chain", claim)["standing"]["current_count"] == 1
    assert desks.ids("verdicts", "--since", "2019-06-22", "--until", "2020") == [old]
    assert "Published: 2019-06-22" in desks.says("chain", claim)


def a_corrected_claim_takes_the_place(folder, _):
    desks = Desks(folder, "Harbor", "Valley")
    old = desks.claim("Harbor", "The ferry is fre.", "--speaker", "Ann",
                      "--url", "https://a.example/", "--topic", "ships")
    first = desks.verdict("Harbor", old, "false")
    desks.verdict("Valley", old, "false", "--rests-on", first)
    correct = ("claim", "correct", old, "--text", "The ferry is free.")
    desks("claim", "correct", old, "--speaker", "Ann", by="Harbor", code=2)
    desks(*correct, by="Valley", code=3)
    new = desks(*correct, "--note", "A typo.", by="Harbor")
    desks(*correct, by="Harbor", code=3)
    assert desks.json("show", new)["body"] == dict(
        desks.json("show", old)["body"], text="The ferry is free.")
    assert desks.json("chain", old)["replaced_by"] == new
    assert desks.joint(new) == ("single", 1, 1, 0)
    desks.verdict("Harbor", new, "true", "--correction", "Misread.")
    assert desks.joint(old) == ("single", 1, 0, 1)


def a_draft_corrects_nothing_elsewhere(folder, _):
    desks, reader = Desks(folder, "Harbor"), Desks(folder, ledger="reader")
    old = desks.claim("Harbor")
    desks("team", "profile", "--hold", "yes")
    new = desks("claim", "correct", old, "--speaker", "Bo")
    reader("import", desks.file("export", "--all"))
    reader("trust", "add", "Harbor")
    assert desks.joined(old) == {new} and not reader.joined(old)
    desks("publish", new)
    last = desks("claim", "correct", new, "--no-speaker", "--publish")
    reader("import", desks.file("export", "--all"))
    assert reader.joined(old) == {new, last}


def a_manifest_says_the_same(folder, _):
    desks = Desks(folder, "Harbor", "Valley")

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
