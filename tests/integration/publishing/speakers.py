# SPDX-License-Identifier: Apache-2.0
"""A corrected speaker doesn't stay on the parts of a split claim."""

from driver import check, main, new_desk, same

CORRECTIONS = ("edit", "--correction"), ("claim", "correct", "--note")
LATER = "--at=2099-01-01T00:00:00Z"


def add_part(desk, whole, text, speaker="Olm"):
    part = desk.add_claim(text, "--speaker", speaker)
    desk.add_verdict(part, "false", "We looked it up.")
    desk.run("link", part, "part-of", whole)
    return part


def split(folder, name="desk"):
    """A desk that keeps drafts from now on, a whole and two parts."""
    desk = new_desk(folder, name)
    whole = desk.add_claim("It is all.", "--speaker", "Olm")
    desk.add_verdict(whole, "mixed", "Some of it.")
    parts = [add_part(desk, whole, f"It is {word}.") for word in ("one", "two")]
    return desk, whole, *parts


def holding(folder, name="desk"):
    desk, *claims = split(folder, name)
    desk.run("team", "profile", "--hold", "yes")
    return desk, *claims


def correction(whole, words=CORRECTIONS[0]):
    return *words[:-1], whole, "--speaker", "Elm", words[-1], "It was zzelm."


def speakers(desk, *claims):
    """Those that readers get."""
    def newest(claim):
        chain = desk.json("chain", claim)
        later = chain["replaced_by"]
        if later and not desk.state(later)["is_waiting"]:
            return newest(later)
        return chain["claim"]["speaker"]
    return [newest(claim) for claim in claims]


def a_script_corrects_the_parts(folder, _):
    for words in CORRECTIONS:
        desk, whole, first, second = split(folder, words[0])
        other, deep = add_part(desk, whole, "It is hers.", "Ash"), add_part(desk, first, "It is deep.")
        desk.run(*correction(whole, words))
        same(speakers(desk, whole, first, second, deep, other), ["Elm"] * 4 + ["Ash"])
        text = desk.run("chain", second)
        check("zzelm" in text and "FALSE" in text, text)


def options_and_answers_keep_parts(folder, _):
    for words in CORRECTIONS:
        desk, whole, first, second = holding(folder, words[0])
        command = *correction(whole, words), "--publish"
        desk.refuses("no part", *command, "--keep", whole, code=2)
        desk.refuses("either", *command, "--keep-parts", "--with-parts", code=2)
        for name, options, typed, wanted in (
                ("one", ["--keep", first], b"y\n", ["Olm", "Elm"]),
                ("all", ["--keep-parts"], b"y\n", ["Olm", "Olm"]),
                ("proposed", [], b"\ny\n", ["Elm", "Elm"]),
                ("chosen", [], b"2\ny\n", ["Olm", "Elm"])):
            copy = desk.copy(words[0] + name)
            seen = copy.on_terminal(*command, *options, typed=typed)
            same(seen.count("Correct them, too"), 0 if options else 1)
            same(speakers(copy, whole, first, second), ["Elm", *wanted])


def a_part_with_drafts_needs_a_decision(folder, _):
    edit = "--rationale=It is zzunseen.", "--update=There is more."
    for name, (before, after) in enumerate((
            (["edit"], edit), (["edit"], [*edit, LATER]),
            (["claim", "correct"], ["--text=It is zzunseen."]))):
        desk, whole, first, second = holding(folder, f"desk{name}")
        editor = f"--as=desk{name}"
        desk.add_member("cy", "checker", "--signoffs", "1")
        draft = desk.run(editor if name else "--as=cy", *before, first, *after)
        command = editor, *correction(whole), "--publish"
        desk.refuses("--with-parts", *command, code=3)
        check(first[:14] in desk.said and second[:14] not in desk.said, desk.said)
        if name == 0:
            desk.refuses("colleague", *command, "--with-parts", code=3)
        for options in [["--keep", first], ["--with-parts"]][:2 if name else 1]:
            copy = desk.copy(f"desk{name}{options[0]}")
            copy.run(*command, *options)
            same(speakers(copy, whole, first, second), ["Elm", "Olm", "Elm"])
            check(copy.state(draft)["is_waiting"] and not copy.state(draft)["retraction"], name)

    desk, whole, first, second = holding(folder, "sourced")
    source = desk.run("source", "add", first, "--stance=context", "--url=https://a.example/")
    desk.run(*correction(whole), "--publish")
    same([speakers(desk, whole, first, second), desk.state(source)["is_waiting"]], [["Elm"] * 3, True])


def a_schedule_needs_a_decision(folder, _):
    desk, whole, first, second = holding(folder)
    desk.refuses("--with-parts", *correction(whole), LATER, code=3)
    desk.run(*correction(whole), LATER, "--with-parts")
    same(speakers(desk, whole, first, second), ["Olm"] * 3)
    desk.run("publish", desk.json("chain", first)["replaced_by"])
    same(speakers(desk, whole, first, second), ["Olm", "Elm", "Olm"])
    text = desk.run("chain", first)
    check("zzelm" in text and "FALSE" in text, text)


def a_part_does_not_go_out_before_an_hour_that_is_kept(folder, _):
    desk, whole, first, second = split(folder)
    desk.run("edit", whole, "--rationale=Less of it.", "--correction", "It was zzelm.", LATER)
    desk.refuses("--with-parts", *correction(whole), code=3)
    desk.run(*correction(whole), "--with-parts")
    same(speakers(desk, whole, first, second), ["Olm"] * 3)


def the_whole_is_not_approved_before_its_parts(folder, _):
    desk, whole, first, second = holding(folder)
    desk.add_member("cy", "checker", "--signoffs", "1", by="desk")
    edit = desk.by("cy", *correction(whole), "--keep", second)
    for command in "endorse", "publish":
        desk.by("desk", command, edit, code=3)
    same(speakers(desk, whole), ["Olm"])
    desk.refuses("still waits", "endorse", edit, by="desk", code=3)
    [part] = {it["id"] for it in desk.json("list", "waiting")["records"]
              if it["kind"] == "verdict"} - {edit}
    desk.by("desk", "endorse", part)
    desk.by("desk", "endorse", edit)
    same(speakers(desk, whole, first, second), ["Elm", "Elm", "Olm"])


def a_part_that_is_a_draft_stays_one(folder, _):
    desk, whole, *_ = holding(folder)
    draft = add_part(desk, whole, "It is zzdraft.")
    desk.run(*correction(whole), "--publish")
    chain = desk.json("chain", desk.json("chain", draft)["replaced_by"])
    same(chain["claim"]["speaker"], "Elm")
    same([it["record"]["state"]["is_waiting"] for it in (chain["claim"], *chain["verdicts"])],
         [True, True])


def a_removed_part_is_no_obstacle(folder, _):
    desk, whole, first, second = split(folder)
    desk.run("retract", first, "--all", "--reason=Entered twice.")
    desk.run("takedown", second)
    desk.run(*correction(whole))
    check(second[:14] in desk.run("room", "list") and desk.json("chain", whole)["replaced_by"], "gone")
    same(speakers(desk, first, second), ["Olm", "Elm"])


def an_import_leaves_the_speaker_of_a_split_claim_to_an_edit(folder, _):
    desk = new_desk(folder)
    row = "claim,rating,url,speaker,rationale\nIt is all.,False,https://desk.example/a,{},No.\n"
    desk.run("import", "--yes", desk.write("checks.csv", row.format("Ann Olm")), "--own")
    whole, = desk.claims()
    part = add_part(desk, whole, "It is one.", "Ann Olm")
    sheet = desk.write("checks.csv", row.format("Ben Elm"))
    said = desk.run("import", sheet, "--own", code=5) + desk.said
    check("assay edit" in " ".join(said.split()), said)
    same(speakers(desk, whole, part), ["Ann Olm"] * 2)
    desk.run("edit", whole, "--speaker", "Ben Elm", "--correction", "Not Olm.")
    desk.run("import", sheet, "--own")
    same(speakers(desk, whole, part), ["Ben Elm"] * 2)


main([an_import_leaves_the_speaker_of_a_split_claim_to_an_edit, a_script_corrects_the_parts, options_and_answers_keep_parts,
      a_part_with_drafts_needs_a_decision, a_schedule_needs_a_decision,
      a_part_does_not_go_out_before_an_hour_that_is_kept,
      the_whole_is_not_approved_before_its_parts, a_part_that_is_a_draft_stays_one,
      a_removed_part_is_no_obstacle])
