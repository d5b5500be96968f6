# SPDX-License-Identifier: Apache-2.0
"""Work that falls stands in the inbox, and one step signs it again."""

import re
import shutil

from driver import check, found_in, main, new_desk, same, until
from stories.life.desk import Desk, publish, rows, step

NAME = "Marlowe"
PAGE = "<title>Fares</title><p>A ticket for the ferry costs four euros on every day."


class Apart:
    """Ben works in a copy of the desk's ledger, which has his key alone."""

    def __init__(self, folder, name="desk", hold="yes"):
        self.ann = new_desk(folder, name)
        self.root = name
        self.ann.run("team", "profile", "--hold", hold)
        self.key = self.ann.add_member("ben", "editor")
        self.ben = self.ann.copy(f"{name}-ben", f"{name}*.key").trust(self.ann.team)
        (self.ann.path / "keys/ben.key").unlink()
        self.claim = publish(self.ann, f"{NAME} says that the ferry is free.")
        self.send(self.ann, self.ben)

    @staticmethod
    def send(giver, taker):
        taker.run("import", giver.export("export", "--all", "--unpublished", "--captures"))

    def fall(self):
        """Ann revokes him, and then gets what he had signed. Returns her rows."""
        self.ann.run("team", "revoke", self.key, "--nothing-good")
        self.send(self.ben, self.ann)
        return rows(self.ann, "fallen")

    def sign_all(self):
        while found := rows(self.ann, "fallen"):
            self.ann.run(*step(found[0], "again"))
            check(found[0] not in rows(self.ann, "fallen"), f"the row stays: {found[0]}")

    def site(self):
        folder = self.ann.folder / f"{self.root}.site"
        shutil.rmtree(folder, ignore_errors=True)
        self.ann.run("site", folder)
        return folder

    def titles(self):
        return sorted(re.findall(r"<entry>\s*<title>(.*?)</title>",
                                 (self.site() / "feed.atom").read_text()))

    def refuses(self, sentence, row):
        self.ann.refuses(sentence, *step(row, "again"), code=3)


def removals_and_corrections_come_first(folder, _):
    desk = Apart(folder)
    other = publish(desk.ann, "The tram is late.")
    desk.send(desk.ann, desk.ben)
    desk.ben.run("takedown", desk.claim, "--reason", "It names a minor.")
    desk.ben.run("edit", other, "--rating", "true", "--correction", "We erred.", "--publish")
    publish(desk.ben, "The pier is long.")
    found = desk.fall()
    same([row["cause"] for row in found], ["removal", "correction", "check"])
    check(all("thief" in row["detail"] for row in found), found)
    desk.sign_all()
    same(found_in(desk.site(), {NAME, "We erred."}), {"We erred."})
    same([title.split(",")[0] for title in desk.titles() if "Claim:" in title],
         ["False – Claim: The pier is long.", "True – Claim: The tram is late. – Corrected (our error)"])
    desk.ann.refuses("no invalid work", *step(found[2], "again"), code=3)


def a_check_comes_back_whole_in_its_last_version(folder, _):
    desk = Apart(folder)
    ben = desk.ben
    claim = ben.add_claim("The pier is lnog.")
    page = ben.run("capture", ben.write("fares.html", PAGE))
    source = ben.run("source", "add", claim, "--stance", "refutes", "--capture", page, "--quote", "four euros")
    gone = ben.run("source", "add", claim, "--stance", "context", "--url", "https://gone.example/")
    ben.run("retract", gone, "--reason", "It is off topic.")
    ben.add_verdict(claim, "false", "It is short.", "--cite", source, "--publish")
    ben.run("edit", claim, "--text", "The pier is long.", "--minor", "--publish")
    (row,) = desk.fall()
    chain = desk.ann.run("chain", desk.ann.run(*step(row, "again")))
    check("The pier is long." in chain and "quote found" in chain and "gone.example" not in chain, chain)
    same(rows(desk.ann, "fallen"), [])
    check("False – Claim: The pier is long." in desk.titles(), desk.titles())
    desk.ann.run("check")


def a_draft_stays_a_draft(folder, _):
    desk = Apart(folder)
    desk.ben.add_verdict(desk.ben.add_claim("The Wombat is coming."), "true", "We know.")
    desk.ann.run("team", "profile", "--hold", "no")
    desk.fall()
    desk.sign_all()
    same(found_in(desk.site(), {"Wombat"}), set())
    check("Wombat" in desk.ann.run("list", "waiting"), "the draft is lost")


def what_its_author_took_back_stays_away(folder, _):
    for index, command in enumerate((["takedown"], ["retract", "--all"])):
        desk = Apart(folder, f"desk{index}")
        claim = publish(desk.ben, "The Wombat set the fire.")
        desk.ben.run(command[0], claim, *command[1:], "--reason", "It names a minor.")
        (row,) = desk.fall()
        same(row["cause"], "removed-check")
        check("thief" in row["detail"] and "--again" not in str(row["steps"]), row)
        desk.ann.refuses("invalid work", "edit", claim, "--again", "--publish", code=3)


def stale_and_removed_text_is_refused(folder, _):
    meanwhile = {
        "colleague has changed|has changed": ["edit", "--rating", "mixed", "--correction", "No.", "--publish"],
        "has changed since": ["edit", "--text", "The ferry is dear.", "--correction", "No.", "--publish"],
        "taken down, hidden": ["takedown", "--reason", "A court."],
        "hidden, withdrawn": ["hide", "--all", "--reason", "A court."],
        "withdrawn or": ["retract", "--all", "--reason", "Wrong."],
        "blacked out": ["blackout", "--words", NAME]}
    for index, (sentence, command) in enumerate(meanwhile.items()):
        desk = Apart(folder, f"desk{index}")
        desk.ben.run("edit", desk.claim, "--rating", "true", "--rationale", f"{NAME} the Wombat is right.",
                     "--correction", "We erred.", "--publish")
        desk.ann.run(command[0], desk.claim, *command[1:])
        (row,) = desk.fall()
        check(desk.ann.attempt(*step(row, "again")).returncode == 3 and re.search(sentence, desk.ann.said),
              f"{command}: {desk.ann.said}")
        desk.ann.run(*step(row, "dismiss"))
        same(rows(desk.ann, "fallen"), [])


def a_first_verdict_does_not_replace_the_desks(folder, _):
    desk = Apart(folder)
    claim = desk.ann.add_claim("The tram is late.")
    desk.send(desk.ann, desk.ben)
    desk.ben.add_verdict(claim, "true", "It is.", "--publish")
    desk.ann.add_verdict(claim, "false", "It is not.", "--publish")
    (row,) = desk.fall()
    desk.refuses("has changed since", row)


def erasures_and_black_outs_are_repeated(folder, _):
    erased, blacked = Apart(folder, "erased"), Apart(folder, "blacked")
    erased.ben.run("retract", erased.claim, "--all", "--erase", "--reason", "A court.")
    same([row["cause"] for row in erased.fall()], ["removal"])
    erased.sign_all()
    same(found_in(erased.site(), {NAME}), set())
    blacked.ben.run("blackout", blacked.claim, "--words", NAME)
    (row,) = blacked.fall()
    blacked.ann.run(*(NAME if word == "WORDS" else word for word in step(row, "black")))
    same([rows(blacked.ann, "fallen"), found_in(blacked.site(), {NAME})], [[], set()])


def an_edited_source_and_a_link_come_back(folder, _):
    desk = Apart(folder)
    source = desk.ann.run("source", "add", desk.claim, "--stance", "refutes", "--url", "https://b.example/")
    desk.ann.run("publish", source)
    desk.send(desk.ann, desk.ben)
    desk.ben.run("edit", desk.claim, "--source", source, "--note", "The Wombat table.", "--minor", "--publish")
    other = publish(desk.ben, "The ferry costs nothing.")
    desk.ben.run("link", other, "same-as", desk.claim)
    desk.fall()
    desk.sign_all()
    chain = desk.ann.json("chain", desk.claim)
    same([len(chain["joined"]), found_in(desk.site(), {"Wombat"})], [1, {"Wombat"}])


def a_colleagues_work_is_not_lost_with_his(folder, _):
    desk = Apart(folder)
    desk.ann.add_member("cyd", "checker", "--signoffs", 1)
    edit = desk.ann.by("cyd", "edit", desk.claim, "--rating", "true", "--correction", "We erred.")
    (desk.ann.path / "keys/cyd.key").unlink()
    desk.send(desk.ann, desk.ben)
    desk.ben.run("endorse", edit)
    claim = desk.ben.add_claim("The pier is long.")
    desk.send(desk.ben, desk.ann)
    desk.ann.add_verdict(claim, "false", "It is short.", "--publish")
    same([row["cause"] for row in desk.fall()], ["approval", "check"])
    desk.sign_all()
    same(len([title for title in desk.titles() if re.search("True – Claim|False – Claim: The pier", title)]), 2)


def a_fallen_removal_of_a_member_is_told(folder, _):
    desk = Apart(folder)
    last = desk.ann.json("log", "desk")["logs"][0]["heads"][0]["id"]
    desk.ann.run("team", "revoke", desk.key)
    desk.ann.run("team", "member", desk.ben.new_key("thief"), "--name", "Thief", "--role", "editor")
    desk.ann.run("team", "rotate", "--last", last)
    revocation, admission = rows(desk.ann, "fallen")
    same([admission["cause"], [each["purpose"] for each in admission["steps"]][-1:]],
         ["by-hand", ["to dismiss this"]])
    desk.ann.run(*step(revocation, "again"))
    same(rows(desk.ann, "fallen"), [admission])


def a_fallen_change_of_terms_is_no_removal_of_the_member(folder, _):
    for name, causes in ("stays", ["by-hand"]), ("leaves", ["revocation", "by-hand"]):
        desk = Apart(folder, name)
        last = desk.ann.json("log", name)["logs"][0]["heads"][0]["id"]
        desk.ann.run("team", "member", desk.key, "--name", "ben", "--role", "editor", "--signoffs", 1)
        if name == "leaves":
            desk.ann.run("team", "revoke", desk.key)
        desk.ann.run("team", "rotate", "--last", last)
        same([row["cause"] for row in rows(desk.ann, "fallen")], causes)


def several_corrections_come_back_with_all_notes(folder, _):
    desk = Apart(folder)
    for rating, option in ("true", "--correction"), ("mixed", "--update"), ("false", "--correction"):
        desk.ben.run("edit", desk.claim, "--rating", rating, option, f"Now {rating}.", "--publish")
    desk.fall()
    desk.sign_all()
    note = "Now true. Now mixed. Now false."
    same(found_in(desk.site(), {note}), {note})


def with_bens_check(folder, name):
    """Ann has it, but it falls with his key."""
    desk = Apart(folder, name)
    claim = desk.ben.add_claim("The pier is long.")
    verdict = desk.ben.add_verdict(claim, "true", "The Wombat knows.", "--publish")
    desk.send(desk.ben, desk.ann)
    return desk, claim, verdict


def words_removed_from_a_fallen_check_stay_away(folder, _):
    for name in "blackout", "retract", "takedown":
        desk, claim, verdict = with_bens_check(folder, name)
        desk.ann.run(name, *{"blackout": [claim, "--words", "Wombat"],
                             "retract": [verdict, "--erase", "--reason", "A court."],
                             "takedown": [verdict, "--reason", "A court."]}[name])
        desk.ben.run("edit", claim, "--headline", "The pier", "--minor", "--publish")
        for row in desk.fall():
            desk.ann.attempt(*step(row, "again"))
        same(found_in(desk.site(), {"Wombat"}), set())


def a_check_comes_back_as_it_was_blacked_out(folder, _):
    for index, (who, words) in enumerate((("ben", "Wombat"), ("ben", "The pier"), ("ann", "Wombat"))):
        desk, claim, _ = with_bens_check(folder, f"desk{index}")
        getattr(desk, who).run("blackout", claim, "--words", words)
        desk.fall()
        desk.sign_all()
        same(found_in(desk.site(), {words, " knows."}), {" knows."})


def an_editor_chooses_between_concurrent_edits(folder, _):
    desk, claim, _ = with_bens_check(folder, "desk")
    desk.ann.run("edit", claim, "--rating", "mixed", "--correction", "We erred.", "--publish")
    his = desk.ben.run("edit", claim, "--headline", "The pier", "--minor", "--publish")
    (row,) = desk.fall()
    desk.refuses("second verdict", row)
    desk.ann.run("retract", his, "--reason", "It has missed a correction.")
    desk.sign_all()
    check(any("Mixed – Claim: The pier" in title for title in desk.titles()), desk.titles())


def a_retracted_correction_brings_no_error_back(folder, _):
    desk, claim, _ = with_bens_check(folder, "desk")
    later = desk.ben.run("edit", claim, "--rating", "mixed", "--correction", "We erred.", "--publish")
    desk.ben.run("retract", later, "--reason", "We don't know.")
    desk.fall()
    desk.sign_all()
    check(not any("True" in title for title in desk.titles()), desk.titles())


def a_new_rating_follows_its_authors_retraction(folder, _):
    desk = Apart(folder)
    desk.ben.run("retract", re.search(r"verdict1\w+", desk.ben.run("--json", "chain", desk.claim))[0],
                 "--reason", "It is wrong.")
    desk.ben.add_verdict(desk.claim, "true", "We looked again.", "--publish")
    desk.fall()
    desk.sign_all()
    check(any("True – Claim" in title for title in desk.titles()), desk.titles())


def drafts_beside_published_work_stay_drafts(folder, _):
    desk, claim, _ = with_bens_check(folder, "desk")
    desk.ben.run("edit", desk.claim, "--rating", "true", "--correction", "We erred.", "--publish")
    for ledger, on, word in (desk.ben, claim, "Numbat"), (desk.ann, claim, "Quokka"), (desk.ben, desk.claim, "Dingo"):
        ledger.run("source", "add", on, "--stance", "context", "--url", f"https://b.example/{word}")
    desk.fall()
    desk.sign_all()
    same(found_in(desk.site(), {"Numbat", "Quokka", "Dingo", "Wombat", "We erred."}), {"Wombat", "We erred."})
    kept = desk.ann.run("chain", "pier is long") + desk.ann.run("chain", desk.claim)
    check(all(word in kept for word in ("Numbat", "Quokka", "Dingo")), kept)


def an_unapproved_correction_is_called_a_draft(folder, _):
    desk = Apart(folder)
    desk.ann.run("team", "member", desk.key, "--name", "ben", "--role", "editor", "--signoffs", 1)
    desk.send(desk.ann, desk.ben)
    desk.ben.run("edit", desk.claim, "--rating", "true", "--correction", "We erred.")
    (row,) = desk.fall()
    check(row["cause"] == "draft-correction" and "a draft" in row["detail"], row)
    desk.ann.run(*step(row, "which publishes it"))
    same(found_in(desk.site(), {"We erred."}), {"We erred."})


def a_thiefs_takedown_blocks_nobody_elses_correction(folder, _):
    desk = Apart(folder)
    desk.ben.run("takedown", desk.claim, "--reason", "Forged.")
    desk.ann.run(*step(*desk.fall(), "dismiss"))
    key = desk.ann.add_member("cyd", "editor")
    cyd = desk.ann.copy("cyd", "desk*.key").trust(desk.ann.team)
    (desk.ann.path / "keys/cyd.key").unlink()
    cyd.by("cyd", "edit", desk.claim, "--rating", "true", "--correction", "We erred.", "--publish")
    desk.ann.run("team", "revoke", key)
    desk.send(cyd, desk.ann)
    desk.sign_all()
    same(found_in(desk.site(), {"We erred."}), {"We erred."})


def an_erasure_of_fallen_work_is_repeated(folder, _):
    desk, claim, verdict = with_bens_check(folder, "desk")
    desk.ben.run("retract", claim, "--all", "--erase", "--reason", "A court.")
    same([row["cause"] for row in desk.fall()], ["removal"])
    desk.sign_all()
    shown = desk.ann.run("show", claim) + desk.ann.run("show", verdict)
    check("pier" not in shown and "Wombat" not in shown, shown)


def a_removed_earlier_version_leaves_the_last_alone(folder, _):
    for name, options in ("retracted", []), ("erased", ["--erase"]):
        desk = Apart(folder, name)
        first = desk.ben.run("edit", desk.claim, "--rating", "true", "--correction", "Wombat.", "--publish")
        desk.ben.run("edit", desk.claim, "--rating", "mixed", "--correction", "We erred.", "--publish")
        desk.ben.run("retract", first, "--reason", "It is wrong.", *options)
        desk.fall()
        desk.sign_all()
        check(any("Mixed" in title for title in desk.titles()), desk.titles())
        same(found_in(desk.site(), {"Wombat"}), set())


def a_source_takes_no_draft_verdict_along(folder, _):
    desk = Apart(folder)
    claim = desk.ann.add_claim("The tram is late.")
    desk.ann.run("publish", claim)
    desk.send(desk.ann, desk.ben)
    desk.ben.run("publish", desk.ben.run("source", "add", claim, "--stance", "context", "--url", "https://b.example/Numbat"))
    desk.ann.add_verdict(claim, "true", "The Wombat knows.")
    desk.fall()
    desk.sign_all()
    same(found_in(desk.site(), {"Numbat", "Wombat"}), {"Numbat"})


def published_work_comes_back_before_a_later_draft(folder, _):
    desk, claim, _ = with_bens_check(folder, "desk")
    desk.ben.run("edit", desk.claim, "--rating", "true", "--correction", "We erred.", "--publish")
    desk.ann.add_member("cyd", "checker", "--signoffs", 1)
    desk.ann.by("cyd", "edit", claim, "--rating", "mixed", "--correction", "Quokka.")
    (desk.ann.path / "keys/cyd.key").unlink()
    desk.ann.run("team", "member", desk.key, "--name", "ben", "--role", "editor", "--signoffs", 1)
    desk.send(desk.ann, desk.ben)
    desk.ben.run("edit", desk.claim, "--text", "The Numbat is free.", "--correction", "Numbat.")
    for row in desk.fall():
        check(row["cause"] in ("correction", "check"), row)
        desk.ann.run(*step(row, "again"))
    same(found_in(desk.site(), {"We erred.", "Wombat", "Numbat", "Quokka"}), {"We erred.", "Wombat"})
    same([row["cause"] for row in rows(desk.ann, "fallen")], ["draft-correction"] * 2)
    desk.sign_all()
    same(found_in(desk.site(), {"Numbat", "Quokka"}), {"Numbat", "Quokka"})


def a_replaced_drafts_note_stays_away(folder, _):
    desk = Apart(folder)
    desk.ann.run("team", "member", desk.key, "--name", "ben", "--role", "editor", "--signoffs", 1)
    desk.send(desk.ann, desk.ben)
    first = desk.ben.run("edit", desk.claim, "--rating", "true", "--correction", "The Numbat lied.")
    desk.ben.run("edit", desk.claim, "--from", first, "--rating", "mixed", "--update", "New facts.")
    desk.fall()
    desk.sign_all()
    same(found_in(desk.site(), {"Numbat", "New facts."}), {"New facts."})


def a_claim_whose_rating_was_retracted_comes_back_as_a_draft(folder, _):
    desk, _, verdict = with_bens_check(folder, "desk")
    desk.ben.run("retract", verdict, "--reason", "We erred.")
    desk.fall()
    desk.sign_all()
    same(found_in(desk.site(), {"pier is long"}), set())


def a_later_erasure_takes_the_fallen_original(folder, _):
    for name, options in ("blackout", ["--words", "Wombat"]), ("retract", ["--all", "--erase", "--reason", "A court."]):
        desk, _, verdict = with_bens_check(folder, name)
        desk.fall()
        desk.sign_all()
        desk.ann.run(name, desk.ann.json("chain", "pier is long")["claim"]["record"]["id"], *options)
        check("Wombat" not in desk.ann.run("show", verdict), "the original keeps the words")


def nobody_waits_for_fallen_records(folder, start):
    desk = Desk(folder, start)
    claim = publish(desk.ann, "The tram is late.")
    ben, cyd = desk.join("Ben"), desk.join("Cyd", "editor")
    for rating in "mixed", "true":
        cyd.run("edit", claim, "--rating", rating, "--correction", "We erred.", "--publish")
    desk.set_terms(cyd, "editor", 1)
    cyd.run("sync")
    start(ben).wait("peer-in-step")
    ben.run("sync")
    until(lambda: ben.json("stats")["missing"] == 0, "both fallen verdicts arrive")
    same(ben.json("status")["waiting"], 0)


def editors_on_laptops_hear_of_fallen_work(folder, start):
    desk = Desk(folder, start)
    partner = desk.add_partner()
    claim = publish(desk.ann, f"{NAME} stole the bell.")
    ben, cyd, dan = (desk.join(name, "editor") for name in ("Ben", "Cyd", "Dan"))
    ben.add_claim("The pier is long.")
    ben.run("takedown", claim, "--reason", "It names a minor.")
    desk.set_terms(ben, "editor", 1)
    start(dan).wait("peer-in-step")
    ben.run("sync")
    cyd.run("sync")
    same([row["cause"] for row in rows(cyd, "fallen")], ["removal"])
    until(lambda: [row["cause"] for row in rows(dan, "fallen")] == ["removal"], "a running node hears")
    partner.run("sync")
    check("takedown" not in [each["kind"] for each in partner.json("log")["records"]], "it left the desk")
    cyd.run(*step(rows(cyd, "fallen")[0], "again"))
    cyd.run("sync")
    until(lambda: not rows(dan, "fallen"), "the row ends everywhere")


def a_members_own_sync_signs_drafts_again(folder, start):
    desk = Desk(folder, start)
    desk.ann.run("team", "profile", "--hold", "no")
    old = publish(desk.ann, "The tram is late.")
    ben = desk.join("Ben", "editor")
    desk.set_terms(ben, "editor", 1)
    for text in "The ferry is free.", "The pier is long.":
        ben.add_verdict(ben.add_claim(text), "false", "It is not.")
    ben.run("takedown", old, "--reason", "It names a minor.")
    same(len(ben.run("--json", "sync").splitlines()), 1)
    check("2 pieces" in ben.said and "See: assay inbox" in ben.said, ben.said)
    same([row["cause"] for row in rows(desk.ann, "fallen")], ["removal"])
    waiting = rows(desk.ann, "approval")
    same([desk.heading(row["claim"]) for row in waiting], [None, None])
    ben.run(*step(*rows(ben, "fallen"), "again"))
    ben.run("sync")
    same([ben.said, desk.heading(old), rows(desk.ann, "approval")], ["", None, waiting])


def work_that_was_cut_on_purpose_is_not_signed_again(folder, start):
    desk = Desk(folder, start)
    ben = desk.join("Ben")
    (grant,) = (log["grant"] for log in desk.ann.json("log", ben.key)["logs"])
    last = desk.ann.json("log", ben.key)["logs"][0]["heads"][0]["id"]
    ben.add_claim("The mayor is a crook.")
    ben.run("sync")
    desk.set_terms(ben, "checker", 1)
    desk.ann.run("team", "revoke", grant, "--last", last)
    ben.run("sync")
    check("signed its" not in ben.said, ben.said)
    same(len(rows(ben, "fallen")), 1)


main([removals_and_corrections_come_first, a_check_comes_back_whole_in_its_last_version,
      a_draft_stays_a_draft, what_its_author_took_back_stays_away, stale_and_removed_text_is_refused,
      a_first_verdict_does_not_replace_the_desks, erasures_and_black_outs_are_repeated,
      an_edited_source_and_a_link_come_back, a_colleagues_work_is_not_lost_with_his,
      a_fallen_removal_of_a_member_is_told, a_members_own_sync_signs_drafts_again,
      work_that_was_cut_on_purpose_is_not_signed_again,
      a_fallen_change_of_terms_is_no_removal_of_the_member, several_corrections_come_back_with_all_notes,
      words_removed_from_a_fallen_check_stay_away, a_check_comes_back_as_it_was_blacked_out,
      an_editor_chooses_between_concurrent_edits, a_retracted_correction_brings_no_error_back,
      a_new_rating_follows_its_authors_retraction, drafts_beside_published_work_stay_drafts,
      an_unapproved_correction_is_called_a_draft, a_thiefs_takedown_blocks_nobody_elses_correction,
      an_erasure_of_fallen_work_is_repeated, nobody_waits_for_fallen_records,
      editors_on_laptops_hear_of_fallen_work,
      a_removed_earlier_version_leaves_the_last_alone, a_source_takes_no_draft_verdict_along,
      published_work_comes_back_before_a_later_draft, a_replaced_drafts_note_stays_away,
      a_claim_whose_rating_was_retracted_comes_back_as_a_draft, a_later_erasure_takes_the_fallen_original])
