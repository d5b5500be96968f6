# SPDX-License-Identifier: Apache-2.0
"""Names, schedules, takedowns and checkers' records that a release has signed."""

from driver import Scene, check, found_in, main, same, until
from integration.erasure.removing import public
from integration.publishing.drafts import (NAMES, name_on, new_reader, ratings_of, start_node,
                                           wait_for_record, waiting_in)
from integration.publishing.rights import needs_editor, site_of, title_of
from integration.publishing.takedowns import WORDS, is_out
from integration.publishing.waiting import LATER, WHY, shown

V0_1, V0_2, V0_4, V0_5 = (f"{commit}/publishing"
                          for commit in ("d3d3196", "9f9045c", "88bb042", "3eb75266"))


def an_old_public_name_is_taken_out(folder, start):
    """The first release has published Ben's name with his membership, and his check."""
    scene = Scene(folder, V0_1, "name")
    desk, claim = scene.ledger(), scene.claim
    before, reader = desk.export(), new_reader(desk, "reader")
    start_node(desk, start)
    start_node(reader, start, desk)
    until(lambda: [ratings_of(reader, claim), name_on(reader, claim)] == [["false"], NAMES["ben"]],
          "the reader has the check with its name")
    wait_for_record(reader, desk.by("cyd", "name", "remove", NAMES["ben"]))
    reader.run("import", before)
    for ledger in desk, reader:
        same([ratings_of(ledger, claim), name_on(ledger, claim)], [["false"], None])


def old_plans_go_out_move_and_give_their_text_back(folder, start):
    """0.2.0 has scheduled updates of five checks for an hour later, and retracted the
    stale one's first verdict."""
    scene = Scene(folder, V0_2, "plans")
    clock, claims, plans = scene.clock(), scene.claims, scene.plans
    desk = scene.ledger(env=clock.env)
    desk.by("harbor", "publish", claims["moved"], "--at", LATER)
    desk.by("harbor", "retract", plans["cancelled"], WHY)
    desk.by("harbor", "blackout", claims["barred"], "--words=It is")
    for name in "cancelled", "moved", "barred":
        check(f"Numbat{name}" in desk.run("chain", claims[name], "--full"), f"{name}: the text is lost")
    clock.set(7200 - scene.age_s())
    start(desk).wait("published", schedule=plans["kept"])
    desk.node.end()
    same([name for name, claim in claims.items() if "Numbat" in shown(desk, claim)], ["kept"])
    desk.by("harbor", "publish", claims["cancelled"])
    check("Numbat" in shown(desk, claims["cancelled"]), "the draft can't be published")


def a_checkers_old_records_are_drafts_in_every_ledger(folder, _):
    """In a desk of 0.6.0, Ben needs a sign-off. With 0.2.0, which lets anybody publish, he
    has joined its two checks, objected ("Wombat") and retracted a verdict ("Numbat").
    laptop.assay has these records."""
    scene = Scene(folder, V0_2, "checker")
    desk, pier = scene.ledger(), scene.claim
    standing = desk.json("verify", desk.export("prove", pier))["claims"][0]["joint_standing"]
    partner = new_reader(desk, "partner")
    partner.run("import", desk.export())
    for ledger, rating in (desk, "False"), (partner, "False (Harbor)"):
        ledger.run("import", scene.folder / "laptop.assay")
        same(title_of(ledger, pier), f"{rating} – Claim: The pier sinks.")
        same(found_in(site_of(ledger), {"Wombat", "Numbat", "Reasons for The pier"}),
             {"Reasons for The pier"})
    for proof in desk.export("prove", pier), f"{desk}.site/api/v1/claims/{pier}/proof":
        claim, = desk.json("verify", proof)["claims"]
        same(claim["joint_standing"], standing)
    same(set(waiting_in(desk)), {scene.link, scene.objection})
    desk.by("cyd", "publish", scene.objection)
    same(found_in(site_of(desk), {"Wombat"}), {"Wombat"})


def a_date_before_the_grant_frees_nothing(folder, _):
    """Ben's objection in laptop.assay is dated a day before his grant and the desk's drafts."""
    scene = Scene(folder, V0_2, "backdated")
    desk = scene.ledger()
    desk.run("import", scene.folder / "laptop.assay")
    same(found_in(desk, {"Wombat"}), {"Wombat"})
    same(found_in(site_of(desk), {"Wombat", "It stands."}), {"It stands."})


def what_a_checker_published_before_the_upgrade_stays(folder, _):
    """With 0.2.0, Ben has joined two checks that contradict each other. 0.6.0 has
    admitted him again, and in laptop.assay he retracts the link with 0.2.0."""
    scene = Scene(folder, V0_2, "joined")
    desk = scene.ledger()
    before = title_of(desk, scene.claim)
    check("contradicting" in before, before)
    needs_editor(desk, "retract", scene.link, "--reason", "No.")
    desk.run("import", scene.folder / "laptop.assay")
    check(desk.has_record(scene.retraction), "The retraction has not come.")
    same(title_of(desk, scene.claim), before)


def old_takedowns_cover_minor_edits_until_they_are_undone(folder, _):
    """A verdict has two minor edits, and its first version is taken down. For that, 0.4.0
    has signed one takedown, and 0.5.0 one for each version."""
    for archive, name in (V0_4, "one_takedown"), (V0_5, "three_takedowns"):
        scene = Scene(folder, archive, name)
        for undone in scene.versions:
            desk = scene.ledger().copy("copy")
            check(not is_out(desk), "an edit stays")
            desk.run("takedown", undone, "--undo")
            check(is_out(desk), "it is not shown again")
            same(desk.json("room", "list")["taken_down"], [])


def an_edit_that_was_shown_again_stays(folder, _):
    """0.4.0 has taken down a verdict and its minor edit ("Numbat"), and undone the latter."""
    same(public(Scene(folder, V0_4, "shown_again").ledger(), WORDS, "Numbat"), {"Numbat"})


def an_old_takedown_covers_the_later_versions_of_a_source(folder, _):
    """0.4.0 has taken down the first of a source's two versions."""
    scene = Scene(folder, V0_4, "source")
    desk = scene.ledger()
    same(public(desk, "Wombat"), set())
    desk.run("takedown", scene.last, "--undo")
    same(public(desk, "Wombat"), {"Wombat"})


def an_old_blackout_uncovers_no_twin(folder, _):
    """0.4.0 has withheld the file of the first check of twins() in takedowns.py, and then
    blacked out a name in the first or the second."""
    for command in "takedown", "hide":
        for at in 0, 1:
            scene = Scene(folder, V0_4, f"twins_{command}{at}")
            desk = scene.ledger()
            same((command, at, public(desk, WORDS)), (command, at, set()))
            desk.run(command, scene.file, "--undo")
            same(public(desk, WORDS), {WORDS})


def nor_a_post_of_a_withheld_thread(folder, _):
    """0.4.0 has withheld a thread, and then blacked out a name in its quoted post."""
    for command in "takedown", "hide":
        desk = Scene(folder, V0_4, f"thread_{command}").ledger()
        same((command, found_in(desk, {WORDS}), public(desk, WORDS)), (command, {WORDS}, set()))


main([an_old_public_name_is_taken_out, old_plans_go_out_move_and_give_their_text_back,
      a_checkers_old_records_are_drafts_in_every_ledger, a_date_before_the_grant_frees_nothing,
      what_a_checker_published_before_the_upgrade_stays,
      old_takedowns_cover_minor_edits_until_they_are_undone, an_edit_that_was_shown_again_stays,
      an_old_takedown_covers_the_later_versions_of_a_source, an_old_blackout_uncovers_no_twin,
      nor_a_post_of_a_withheld_thread])
