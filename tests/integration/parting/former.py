# SPDX-License-Identifier: Apache-2.0
"""After a parting, a room learns of corrections by asking the author's public room."""

import re
import shutil

from newsroom import (AWAITED, CUT_OFF, NAME, WAYS, Newsroom, has_heard, lend_one_for_each_way,
                      take_all_back)

from driver import check, files_with, main, same, until


def scene(folder, start, *settings):
    harbor = Newsroom(folder, start, "harbor")
    inland = Newsroom(folder, start, "inland", *settings)
    inland.partner(harbor)
    return harbor, inland


def lend(harbor, inland, reasons="We looked it up."):
    claim, verdict = harbor.check(f"{NAME} stole the bell.", reasons)
    inland.borrow(claim, verdict)
    return claim, verdict


def outlets_with(room, claim, verdict, words):
    """The commands that print or export the words."""
    commands = [("list", "claims"), ("show", claim), ("show", verdict), ("log",), ("chain", claim),
                ("chain", claim, "--full"), ("search", "bell"), ("similar", "stole bell"), ("inbox",)]
    commands += [("--json", *each) for each in commands]
    commands += [("export", "--csv", "--team", room.team), ("export", "--claimreview", verdict)]
    found = [each for each in commands if words in room.ledger.attempt(*each).stdout]
    file = room.ledger.folder / "outlet"
    for each in [("export", "--all"), ("export", "--all", "--unpublished"), ("export", claim),
                 ("prove", claim)]:
        file.unlink(missing_ok=True)
        room.ledger.attempt(*each, "-o", file)
        found += [each] if file.exists() and words.encode() in file.read_bytes() else []
    return found


def every_way_of_taking_back_arrives_and_nothing_else(folder, start):
    harbor, inland = scene(folder, start)
    coast = Newsroom(folder, start, "coast", "ask-former-partners = no")
    coast.partner(inland)
    checks = lend_one_for_each_way(harbor, inland)
    until(lambda: all(coast.is_rated(each[0]) for each in checks.values()), "the checks")
    inland.part_from(harbor)
    inland.sync()
    new, _ = harbor.check("The mill has burnt.")
    ours, _ = inland.check("The tide is high.")
    take_all_back(harbor, checks)
    inland.sync()
    for way, (claim, _, words) in checks.items():
        check(has_heard(inland, way, claim, words), f"Inland has not heard: {way}")
        inland.keeps_its_page(claim)
        check(harbor.link in inland.page(claim), "The page has no link to the author.")
        until(lambda: has_heard(coast, way, claim, words), f"Inland's partner hears: {way}")
    for cause in ("awaited", "words-removed"):
        check(("changed", cause) in inland.rows(), f"The inbox doesn't tell: {cause}")
    check(not inland.ledger.has_record(new) and not harbor.ledger.has_record(ours),
          "Records have passed.")
    inland.run("check")
    for way in ("erase", "black out"):
        claim, verdict, words = checks[way]
        same((way, outlets_with(inland, claim, verdict, words)), (way, []))
    claim, verdict, words = checks["correct"]
    check(len(outlets_with(inland, claim, verdict, words)) >= 6, "The outlets are not read.")
    late = Newsroom(folder, start, "late")
    late.partner(inland)
    until(lambda: files_with(late.ledger, words), "the corrected check")
    for way in ("erase", "black out", "take down"):
        until(lambda: late.ledger.has_record(checks[way][0]), way)
        same((way, files_with(late.ledger, checks[way][2])), (way, []))


def untouched_checks_leave_the_lists_of_work(folder, start):
    harbor, inland = scene(folder, start)
    rated, verdict = harbor.check("The mill has burnt.")
    untouched, begun = (harbor.ledger.add_claim(f"The {it} is closed.") for it in ("pier", "road"))
    lent, their_verdict = lend(harbor, inland)
    inland.run("source", "add", begun, "--stance=context", "--url=https://b.example/")
    ours = inland.ledger.add_claim("The tide is high.")

    def listed(*words):
        text = inland.ledger.attempt(*words).stdout
        return {each for each in (rated, untouched, begun, lent, ours) if each[:14] in text}

    check(untouched in listed("search", "--standing=none"), "A partner's claim is not listed.")
    inland.part_from(harbor)
    same(listed("search", "--standing=none"), {begun, ours})
    for words in ["list", "claims"], ["list", "claims", "--sort=spread"], ["search"]:
        same((words, listed(*words)), (words, {begun, lent, ours}))
    verdicts = inland.ledger.ids("verdicts")
    check(their_verdict in verdicts and verdict not in verdicts, verdicts)
    check(not listed("inbox", "--since=1d") & {rated, untouched}, "The inbox has them.")
    page = inland.node.get("/open/")[1].decode()
    same([it for it in ("mill", "pier", "tide") if f"The {it} " in page], ["tide"])
    same(listed("search", "pier"), {untouched})
    same(listed("list", "claims", "--team", harbor.team), {rated, untouched, begun, lent})
    inland.ledger.trust(harbor.team)
    check(untouched in listed("list", "claims"), "A trusted team's claim is not listed.")


def a_node_asks_by_itself_and_at_its_start(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: not inland.shows(claim, NAME), "the takedown")
    inland.node.end()
    harbor.by_root("takedown", claim, "--undo")
    inland.start()
    until(lambda: inland.shows(claim, NAME) and inland.is_rated(claim), "its end")


def leave(harbor, inland):
    """Harbor ends it while Inland is away."""
    inland.node.end()
    harbor.by_root("partner", "remove", inland.team)
    inland.start()
    until(lambda: "refused" in [peer["reason"] for peer in inland.peers()], "the refusal")


def the_side_that_was_left_asks_too(folder, start):
    harbor, inland = scene(folder, start)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    until(lambda: inland.ledger.has_record(verdict), "the check")
    leave(harbor, inland)
    harbor.by_root("retract", claim, "--erase", "--all", "--reason", "A minor.")
    until(lambda: not inland.shows(claim, NAME), "the erasure")
    check(AWAITED in inland.page(claim) and harbor.link in inland.page(claim), "No notice.")


def the_side_that_was_left_tells_of_a_second_verdicts_change(folder, start):
    harbor, inland = scene(folder, start)
    claim, verdict = harbor.check("The bell is gone.")
    until(lambda: inland.ledger.has_record(verdict), "the check")
    inland.by_root("verdict", "add", claim, "--rating", "false", "--rationale", "Our own.")
    leave(harbor, inland)
    check("no new corrections" in inland.sync(), "The command doesn't tell.")
    harbor.by_root("edit", claim, "--rating", "true", "--correction", "No.", "--publish")
    inland.sync()
    check(AWAITED in inland.page(claim) and harbor.link in inland.page(claim), "No notice.")


def a_change_that_has_not_arrived_is_no_takedown(folder, start):
    harbor, inland = scene(folder, start)
    checks = [harbor.check(f"Bell {number} is gone.") for number in range(3)]
    until(lambda: inland.ledger.has_record(checks[2][1]), "the checks")
    leave(harbor, inland)
    (updated, _), (corrected, _), (down, verdict) = checks
    harbor.by_root("edit", updated, "--rationale", "More.", "--update", "News.", "--publish")
    harbor.by_root("edit", corrected, "--rating", "true", "--correction", "No.", "--publish")
    inland.sync()
    for claim in updated, corrected:
        check("<title>Verdict not available here" in inland.page(claim), "The title is wrong.")
        check(not inland.shows(claim, "aken down") and not inland.shows(claim, "taken-down"),
              "The room tells of a takedown.")
        proof = inland.ledger.write("a.proof", inland.node.get(f"/api/v1/claims/{claim}/proof")[1])
        for words in (("chain", claim, "--brief"), ("chain", claim, "--full"),
                      ("chain", claim, "--json"), ("search", "bell"), ("verify", proof)):
            text = inland.ledger.attempt(*words).stdout
            check("is gone" in text and not re.search("taken.down", text, re.I), text)
    harbor.by_root("edit", down, "--rationale", "More.", "--update", "News.", "--publish")
    harbor.by_root("takedown", verdict, "--reason", "Libel.")
    inland.sync()
    check("<title>Verdict taken down" in inland.page(down), "A takedown isn't told.")


def the_side_that_was_left_says_when_the_author_is_gone(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    leave(harbor, inland)
    inland.sync()
    harbor.node.end()
    inland.node.end()
    inland.start()
    until(lambda: CUT_OFF in inland.page(claim), "the notice")


def a_restored_ledger_asks_about_everything_again(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    inland.part_from(harbor)
    inland.sync()
    inland.run("backup", inland.ledger.folder / "before.assay")
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    inland.node.end()
    (inland.ledger.path / "db").rename(inland.ledger.folder / "old-db")
    inland.run("restore", inland.ledger.folder / "before.assay")
    inland.ledger.attempt("site", inland.ledger.folder / "site")
    same(files_with(inland.ledger.folder / "site", NAME), [])
    inland.start()
    until(lambda: AWAITED in inland.page(claim), "the takedown")


def a_repaired_ledger_goes_on_asking(folder, start):
    """The upgrade's steps run again after a repair."""
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    inland.part_from(harbor)
    inland.node.end()
    inland.run("check", "--repair")
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.start()
    until(lambda: not inland.shows(claim, NAME), "the takedown")


def a_desks_file_has_the_proofs(folder, start):
    harbor, inland = scene(folder, start)
    checks = lend_one_for_each_way(harbor, inland)
    inland.part_from(harbor)
    take_all_back(harbor, checks)
    inland.sync()
    file = inland.ledger.folder / "inland.desk"
    inland.run("desk", "backup", file)
    harbor.node.end()
    inland.node.end()
    shutil.rmtree(inland.ledger.path)
    inland.run("desk", "restore", file)
    inland.run("resume")
    inland.start()
    for way, (claim, _, words) in checks.items():
        check(has_heard(inland, way, claim, words), f"The file has lost it: {way}")
    harbor.start()
    claim, _, words = checks["take down"]
    harbor.by_root("takedown", claim, "--undo")
    inland.sync()
    check(inland.shows(claim, words), "The file has lost the words.")


def an_update_with_the_same_rating_keeps_ours(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    inland.part_from(harbor)
    harbor.by_root("edit", claim, "--rationale", "We looked it up!", "--minor", "--publish")
    inland.sync()
    check(AWAITED not in inland.page(claim), "A minor edit is told.")
    harbor.by_root("edit", claim, "--rationale", "More is known.", "--update", "News.", "--publish")
    inland.sync()
    check(inland.is_rated(claim) and AWAITED in inland.page(claim), "The update is lost.")
    for words in (("--reason", "In doubt."), ("--undo",)):
        harbor.by_root("takedown", claim, *words)
        inland.sync()
    check(inland.is_rated(claim), "A takedown that was undone has cost the rating.")
    harbor.by_root("edit", claim, "--rating", "true", "--correction", "No.", "--publish")
    inland.sync()
    check(not inland.is_rated(claim), "The later correction is lost.")
    check("changed or removed by its team" in inland.run("list", "verdicts", "--team", harbor.team),
          "The list doesn't tell.")
    check("found it" not in inland.ledger.attempt("chain", claim, "--brief").stdout, "The old rating.")


def copied_reasons_and_cited_sources_go_with_their_original(folder, start):
    harbor, inland = scene(folder, start)
    reasons = "A neighbour says that Ulmar Reed was there at night."
    copied, verdict = harbor.check("The gate is broken.", reasons)
    inland.borrow(copied, verdict, reasons)
    claim, _ = harbor.check("The bell is gone.")
    source = harbor.by_root("source", "add", claim, "--stance", "refutes", "--title", NAME,
                            "--url", "https://port.example/").split()[0]
    until(lambda: inland.ledger.has_record(source), "the source")
    inland.by_root("verdict", "add", claim, "--rating", "false", "--rationale", "See there.",
                   "--cite", source, "--publish")
    inland.part_from(harbor)
    check(inland.shows(claim, NAME) and inland.shows(copied, "Ulmar"), "They are not shown.")
    harbor.by_root("takedown", source, "--reason", "A minor.")
    harbor.by_root("blackout", copied, "--words", "Ulmar Reed")
    inland.sync()
    check(not inland.shows(claim, NAME) and inland.is_rated(claim), "The source stays.")
    check(not inland.shows(copied, "Ulmar"), "The copy stays.")
    check(not files_with(inland.ledger.export(), "Ulmar"), "The copy is handed on.")


def a_sources_minor_edit_is_no_change(folder, start):
    harbor, inland = scene(folder, start)
    cited = {}
    for way in ("correct", "withdraw", "take down"):
        claim = harbor.ledger.add_claim(f"Bell {len(cited)} is gone.", by="harbor")
        source = harbor.by_root("source", "add", claim, "--stance", "refutes", "--title", "Reprot",
                                "--url", "https://port.example/").split()[0]
        for room in (harbor, inland):
            until(lambda: room.ledger.has_record(source), "the source")
            room.by_root("verdict", "add", claim, "--rating", "false", "--rationale", "See there.",
                         "--cite", source, "--publish")
        cited[way] = claim, source
    inland.part_from(harbor)

    def edit(claim, source, *words):
        harbor.by_root("edit", claim, "--source", source, "--title", *words, "--publish")
        return next(each["id"] for each in harbor.json("log")["records"] if each["kind"] == "source")

    def pages():
        inland.sync()
        return [("Reprot" in inland.page(claim), AWAITED in inland.page(claim))
                for claim, _ in cited.values()]
    for title in ("Report", "The report"):
        cited = {way: (claim, edit(claim, source, title, "--minor"))
                 for way, (claim, source) in cited.items()}
        same(pages(), [(True, False)] * 3)
    edit(*cited["correct"], "A witness", "--correction", "It was misnamed.")
    harbor.by_root("retract", cited["withdraw"][1], "--reason", "Wrong.")
    harbor.by_root("takedown", cited["take down"][1], "--reason", "A minor.")
    same(pages(), [(False, True)] * 3)


def copied_reasons_dont_cost_our_page(folder, start):
    harbor, inland = scene(folder, start)
    ways = {"before": ("blackout", "--words", "Ulmar before"),
            "after": ("blackout", "--words", "Ulmar after"),
            "erase": ("retract", "--erase", "--all", "--reason", "A minor."),
            "take down": ("takedown", "--reason", "A minor."),
            "claim": ("blackout", "--words", NAME)}
    claims = {}
    for way in ways:
        reasons = f"A neighbour says that Ulmar {way} was there at night."
        claims[way], verdict = harbor.check(f"{NAME} stole bell {len(claims)}.", reasons)
        inland.borrow(claims[way], verdict, reasons)
    for way, (command, *words) in ways.items():
        harbor.by_root(command, claims[way], *words)
        if way == "before":
            until(lambda: not inland.shows(claims[way], "Ulmar before"), "the black-out")
            inland.part_from(harbor)
    inland.sync()
    inland.run("site", inland.ledger.folder / "site")
    for way, claim in claims.items():
        page = inland.page(claim)
        same([way, inland.node.get(f"/claim/{claim}/")[0], AWAITED in page, harbor.link in page,
              inland.shows(claim, f"Ulmar {way}"), NAME in page, inland.is_rated(claim),
              (inland.ledger.folder / "site" / "claim" / claim).exists()],
             [way, 200, way != "before", way != "before", way == "claim",
              way in ("before", "after"), way == "claim", True])
    harbor.by_root("edit", claims["claim"], "--rating", "true", "--correction", "No.", "--publish")
    inland.sync()
    check(not inland.is_rated(claims["claim"]), "The correction of the copy is lost.")
    inland.run("hide", claims["after"], "--reason", "A court's order.")
    same(inland.node.get(f"/claim/{claims['after']}/")[0], 404)


def copied_reasons_are_outdated_by_an_update(folder, start):
    harbor, inland = scene(folder, start)
    reasons = "A neighbour says that the bell was there at night."
    copied, verdict = harbor.check("The gate is broken.", reasons)
    inland.borrow(copied, verdict, reasons)
    own, _ = lend(harbor, inland, reasons)
    inland.part_from(harbor)
    inland.sync()
    check("Unnamed desk" not in inland.page(own), "The former partner has lost its credit.")
    for claim in (copied, own):
        harbor.by_root("edit", claim, "--rationale", "We asked another.", "--correction",
                       "Wrong witness.", "--publish")
    inland.sync()
    same([("The text from before that change" in inland.page(claim), inland.is_rated(claim))
          for claim in (copied, own)], [(True, True), (False, True)])
    check(b"neighbour" not in inland.node.get("/feed.atom")[1], "The feed has the old reasons.")


def objections_and_notes_go_too(folder, start):
    harbor, inland = scene(folder, start)
    names = (NAME, "Ulmar Reed", "Zorba Quill")
    checks = [inland.check(f"Bell {number} is gone.") for number in range(4)]
    until(lambda: all(harbor.ledger.has_record(verdict) for _, verdict in checks), "the checks")
    erased, down = (harbor.by_root("challenge", verdict, "--reason", f"{name} says no.").split()[0]
                    for name, (_, verdict) in zip(names[:2], checks))
    note = harbor.by_root("link", checks[2][0], "contradicts", checks[3][0], "--note",
                          f"{names[2]} says so.").split()[0]

    def shown():
        return [inland.shows(claim, name) for name, (claim, _) in zip(names, checks)]
    until(lambda: all(shown()), "the remarks")
    leave(harbor, inland)
    inland.sync()
    same(shown(), [True] * 3)
    for record in (erased, note):
        harbor.by_root("retract", record, "--erase", "--reason", "A minor.")
    harbor.by_root("takedown", down, "--reason", "A minor.")
    inland.sync()
    same(shown(), [False] * 3)
    check(all(inland.is_rated(claim) for claim, _ in checks), "Our own checks have changed.")


def an_erasure_after_a_withdrawal_arrives(folder, start):
    """Of a record's retractions, the one with the smallest id counts, so it takes several."""
    harbor, inland = scene(folder, start)
    claims = [lend(harbor, inland)[0] for _ in range(6)]
    inland.part_from(harbor)
    for words in ((), ("--erase",)):
        for claim in claims:
            harbor.by_root("retract", claim, *words, "--reason", "A minor.")
        inland.sync()
    check(not any(inland.shows(claim, NAME) for claim in claims), "The name stays.")


def a_members_name_goes(folder, start):
    harbor, inland = scene(folder, start)
    coast = Newsroom(folder, start, "coast", "ask-former-partners = no")
    coast.partner(inland)
    harbor.ledger.add_member("eve", "editor", by="harbor")
    harbor.ledger.by("eve", "name", "set", NAME)
    claim, verdict = harbor.check("The bell is gone.", by="eve")
    inland.borrow(claim, verdict)
    until(lambda: coast.shows(claim, NAME), "the name")
    leave(harbor, inland)
    inland.sync()
    check(inland.shows(claim, NAME), "The parting has cost the name.")
    harbor.ledger.by("eve", "name", "remove")
    inland.sync()
    check(not inland.shows(claim, NAME), "The name stays.")
    until(lambda: not coast.shows(claim, NAME), "Inland's partner hears")
    for room in (inland, coast):
        check(room.is_rated(claim) and AWAITED not in room.page(claim), "The check has changed.")
        check("by an editor" in room.page(claim), "The member record's name is shown.")
    proof = inland.ledger.folder / "claim.proof"
    proof.write_bytes(inland.node.get(f"/api/v1/claims/{claim}/proof")[1])
    inland.run("verify", proof)


def a_third_desks_check_is_corrected_after_both_partings(folder, start):
    harbor, inland = scene(folder, start)
    coast = Newsroom(folder, start, "coast")
    coast.partner(inland)
    claim, verdict = lend(harbor, inland)
    until(lambda: coast.ledger.has_record(verdict), "the check")
    coast.by_root("verdict", "add", claim, "--rating", "false", "--rationale", "Our own.")
    coast.part_from(inland)
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    coast.sync()
    check(not coast.shows(claim, NAME) and coast.is_rated(claim), "The name stays.")
    harbor.by_root("takedown", claim, "--undo")
    inland.sync()
    coast.sync()
    check(coast.shows(claim, NAME), "The takedown stays.")


def the_desk_that_was_left_learns_of_a_third_desks_takedown(folder, start):
    harbor, inland = scene(folder, start)
    coast = Newsroom(folder, start, "coast")
    coast.partner(inland)
    claim, verdict = lend(harbor, inland)
    until(lambda: coast.ledger.has_record(verdict), "the check")
    coast.by_root("verdict", "add", claim, "--rating", "false", "--rationale", "Our own.")
    coast.node.end()
    inland.by_root("partner", "remove", coast.team)
    coast.start()
    until(lambda: "refused" in [peer["reason"] for peer in coast.peers()], "the refusal")
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    coast.sync()
    check(not coast.shows(claim, NAME), "The name stays.")


def a_third_desk_says_when_its_partner_does_not_ask(folder, start):
    harbor, inland = scene(folder, start, "ask-former-partners = no")
    coast = Newsroom(folder, start, "coast")
    coast.partner(inland)
    claim, _ = lend(harbor, inland)
    until(lambda: coast.is_rated(claim), "the check")

    def has_notice():
        inland.sync()
        coast.sync()
        return CUT_OFF in coast.page(claim)
    check(not has_notice(), "Nobody has parted yet.")
    inland.part_from(harbor)
    until(has_notice, "the notice")
    inland.node.end()
    inland.start()
    until(lambda: not has_notice(), "Inland asks")
    coast.part_from(inland)
    coast.by_root("verdict", "add", claim, "--rating", "false", "--rationale", "Our own.")
    check(not has_notice(), "Inland still hears from Harbor.")
    harbor.node.end()
    until(has_notice, "Harbor is gone")


def a_thiefs_changes_end_with_the_revocation(folder, start):
    harbor, inland = scene(folder, start)
    coast = Newsroom(folder, start, "coast", "ask-former-partners = no")
    coast.partner(inland)
    harbor.ledger.add_member("eve", "editor", by="harbor")
    good = harbor.ledger.add_claim("Eve's own work.", by="eve")
    checks = lend_one_for_each_way(harbor, inland)
    until(lambda: all(coast.is_rated(each[0]) for each in checks.values()), "the checks")
    inland.part_from(harbor)
    ways = ("correct", "withdraw", "take down", "erase")
    for way in ways:
        harbor.ledger.by("eve", *WAYS[way][0](*checks[way][:2]))
    inland.sync()
    until(lambda: not any(coast.is_rated(checks[way][0]) for way in ways), "the theft")
    harbor.by_root("team", "revoke", "eve", "--last", good)
    inland.sync()
    for room in (inland, coast):
        for way in ways:
            until(lambda: room.is_rated(checks[way][0]), f"the revocation: {way}")
    check(checks["erase"][2] in inland.run("list", "claims"), "A thief has erased the words.")


def a_page_says_when_no_path_is_left(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    ours, _ = inland.check("The tide is high.")
    inland.part_from(harbor)
    harbor.node.end()
    check("could not be asked" in " ".join(inland.sync().split()), "The command doesn't tell.")
    check(CUT_OFF in inland.page(claim) and harbor.link in inland.page(claim), "No notice.")
    check(CUT_OFF not in inland.page(ours) and inland.is_rated(claim), "Too much is marked.")
    harbor.start()
    inland.sync()
    until(lambda: CUT_OFF not in inland.page(claim), "the notice ends")


def one_setting_turns_it_off(folder, start):
    harbor, inland = scene(folder, start, "ask-former-partners = no")
    claim, _ = lend(harbor, inland)
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    check(inland.shows(claim, NAME) and CUT_OFF in inland.page(claim), "It has asked.")


def a_desk_without_checks_is_not_asked(folder, start):
    harbor, inland = scene(folder, start)
    inland.part_from(harbor)
    harbor.node.end()
    check("could not be asked" not in " ".join(inland.sync().split()), "It has tried to ask.")


def the_author_sees_a_former_partner_as_unknown(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    harbor.part_from(inland)
    harbor.by_root("edit", claim, "--rating", "true", "--correction", "No.", "--publish")
    harbor.run("chain", claim, "--full")
    check("One is unknown: Inland" in " ".join(harbor.ledger.said.split()), harbor.ledger.said)


def partners_again_get_the_correction_itself(folder, start):
    harbor, inland = scene(folder, start)
    claim, _ = lend(harbor, inland)
    inland.part_from(harbor)
    harbor.by_root("edit", claim, "--rating", "true", "--correction", "We erred.", "--publish")
    inland.sync()
    inland.by_root("partner", "add", harbor.link, "--allow-private", "--yes")
    until(lambda: "We erred." in inland.page(claim), "the correction")
    same([words in inland.page(claim) for words in (AWAITED, CUT_OFF)], [False, False])


def the_proof_of_changes_has_no_words_and_no_draft(folder, start):
    harbor = Newsroom(folder, start, "harbor")
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    harbor.by_root("team", "profile", "--hold", "yes")
    draft = harbor.ledger.add_claim("Unpublished zebra.", by="harbor")
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    for record in (claim, verdict):
        status, proof = harbor.node.get(f"/api/v1/records/{record}/changes")
        same([status, NAME.encode() in proof, b"looked" in proof], [200, False, False])
    same(harbor.node.get(f"/api/v1/records/{draft}/changes")[0], 404)


main([every_way_of_taking_back_arrives_and_nothing_else, a_node_asks_by_itself_and_at_its_start,
      the_side_that_was_left_asks_too, an_update_with_the_same_rating_keeps_ours,
      copied_reasons_and_cited_sources_go_with_their_original, a_page_says_when_no_path_is_left,
      the_desk_that_was_left_learns_of_a_third_desks_takedown,
      a_third_desks_check_is_corrected_after_both_partings,
      a_third_desk_says_when_its_partner_does_not_ask,
      a_thiefs_changes_end_with_the_revocation, objections_and_notes_go_too,
      an_erasure_after_a_withdrawal_arrives, a_members_name_goes,
      copied_reasons_dont_cost_our_page, copied_reasons_are_outdated_by_an_update,
      a_change_that_has_not_arrived_is_no_takedown,
      a_sources_minor_edit_is_no_change, the_side_that_was_left_tells_of_a_second_verdicts_change,
      the_side_that_was_left_says_when_the_author_is_gone,
      a_restored_ledger_asks_about_everything_again, a_desks_file_has_the_proofs,
      a_repaired_ledger_goes_on_asking, one_setting_turns_it_off, a_desk_without_checks_is_not_asked,
      the_author_sees_a_former_partner_as_unknown, partners_again_get_the_correction_itself,
      the_proof_of_changes_has_no_words_and_no_draft, untouched_checks_leave_the_lists_of_work])
