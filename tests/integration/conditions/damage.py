# SPDX-License-Identifier: Apache-2.0
"""Damage becomes a condition, and never reaches the last good backup.

Usage: damage.py [CHANGED BYTES=3]
"""

import os
import random
import shutil
import sys

from driver import Clock, Ledger, check, found_in, main, same, until
from integration.backup.ledgers import pages_of, quoted_claim
from integration.faults.ledgers import database, desk_with_claims, records
from integration.publishing.drafts import staffed_desk, write_claim, write_verdict

COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 3
DAMAGED = "ledger-damaged"
PAGE = 4096


def damage(desk, old, new):
    database(desk).write_bytes(database(desk).read_bytes().replace(old, new))


def new_desk(folder, claims=3):
    """Its database is compact, so the file has each record once."""
    desk = desk_with_claims(folder, "desk", claims)
    desk.claim = quoted_claim(desk, "The bridge cost 50 million.")
    desk.add_verdict(desk.claim, "false", "We looked it up.")
    desk.run("backup", desk.folder / "compact")
    os.replace(desk.folder / "compact", database(desk))
    (desk.path / "db/lock.mdb").unlink()
    return desk


def write_at(path, at, data):
    """In place, since a node may have mapped the file."""
    with open(path, "r+b") as file:
        file.seek(at)
        file.write(data)


def change_a_text(desk):
    """By one bit, which a repair can mend."""
    write_at(database(desk), database(desk).read_bytes().index(b"Bridge 1 is"), b"F")


def conditions(ledger):
    return {each["name"]: each for each in ledger.json("status")["conditions"]}


def start_with_clock(start, ledger, *args, **variables):
    ledger.clock = Clock(ledger.folder)
    node = start(ledger, *args, env={**ledger.clock.env, **variables})
    node.ready()
    return node


def hurry(ledger, name):
    """Lets the node's timers run until it has a condition."""
    def look():
        ledger.clock.skip(61)
        return conditions(ledger).get(name)

    return until(look, f"the condition {name}")


def each_changed_byte_becomes_a_condition(folder, start):
    sound = new_desk(folder, 20)
    backup, data, before = sound.folder / "backup", database(sound).read_bytes(), records(sound)
    sound.run("backup", "--all", backup)
    rows = [b"".join(part or b"" for part in record) for record in before]
    for seed in range(COUNT):
        draw = random.Random(seed)
        # Every other byte is in one of the few records that are no plain claims.
        row = draw.choice(rows if seed % 2 else rows[:2] + rows[-3:])
        at = data.index(row) + draw.randrange(len(row))
        print(f"seed {seed}: record {rows.index(row) + 1}, byte {at - data.index(row)}", flush=True)
        desk = sound.copy("work")
        node = start_with_clock(start, desk)
        write_at(database(desk), at, bytes([data[at] ^ draw.randrange(1, 256)]))
        check(hurry(desk, DAMAGED)["is_lasting"], "it is no alarm")
        node.end()
        desk.refuses("is damaged", "backup", "--all", backup)
        rest = Ledger(folder, "rest")
        desk.run("backup", "--all", rest)
        same(pages_of(rest), pages_of(sound))
        shutil.rmtree(rest)
        restored = Ledger(folder, "restored")
        restored.run("restore", backup)
        same(records(restored), before)
        shutil.rmtree(restored)
    print(f"{COUNT} changed bytes: {COUNT} conditions, {COUNT} restores of the last good backup")


def the_node_checks_every_day_and_a_repair_clears_the_condition(folder, start):
    desk = new_desk(folder)
    node = start_with_clock(start, desk, "--http", "127.0.0.1:0")
    desk.clock.skip(61)
    node.wait("checked")
    check(DAMAGED not in conditions(desk), "a false alarm")
    change_a_text(desk)
    desk.clock.set(25 * 3600)
    check("Record " in hurry(desk, DAMAGED)["detail"], "it names no record")
    node.wait(DAMAGED)
    same([node.get(path)[0] for path in ("/health", f"/claim/{desk.claim}/")], [200, 200])
    desk.run("check", "--repair")
    node.wait_for_condition(DAMAGED, False)
    node.end()


def other_checks_are_served_and_taken_down_beside_damage(folder, start):
    sound = new_desk(folder)
    broken = sound.add_claim("The pier is 70 metres long.")
    envelope, body = records(sound)[-1]
    for name, at, byte in ("body", len(envelope) + body.index(b"70"), b"9"), ("envelope", 0, b"\xff"):
        desk = sound.copy(name)
        write_at(database(desk), database(desk).read_bytes().index(envelope + body) + at, byte)
        node = start(desk, "--http", "127.0.0.1:0")
        same([node.get(f"/claim/{claim}/")[0] for claim in (broken, sound.claim)], [500, 200])
        check(b"90 metres" not in node.get("/")[1], "the changed text is shown")
        check("request" in node.wait_for_condition(DAMAGED)["detail"], "only the check notices")
        desk.run("takedown", sound.claim)
        check(b"50 million" not in node.get(f"/claim/{sound.claim}/")[1], "it is still shown")
        node.end()


def a_changed_text_holds_up_no_takedown(folder, start):
    desk = new_desk(folder)
    broken, site = desk.add_claim("The pier is 70 metres long."), desk.folder / "site"
    write_site = "site", site, "--url", "https://a.example/"
    desk.run(*write_site)
    write_at(database(desk), database(desk).read_bytes().index(b"70 metres"), b"9")
    desk.refuses("damaged", "prove", broken, "-o", desk.folder / "proof")
    desk.refuses("damaged", "export", "--all", "-o", desk.folder / "export")
    reader = Ledger(folder, "reader")
    reader.run("import", desk.folder / "export")
    same((reader.has_record(broken), found_in(reader, ["90 metres"])), (True, set()))
    desk.run("takedown", desk.claim)
    desk.refuses("damaged", *write_site)
    same(found_in(site, ["90 metres", "50 million", "Bridge 1"]), {"Bridge 1"})
    desk.run("takedown", broken)
    same(start(desk, "--http", "127.0.0.1:0").get("/")[0], 200)


def a_changed_text_is_neither_printed_nor_signed_anew(folder, _):
    desk = new_desk(folder)
    desk.run("search", "bridge")
    verdict = desk.add_verdict(desk.claim, "false", "It was less.", "--update=New figures.")
    count = desk.json("stats")["records"]
    damage(desk, b"50 million", b"70 million")
    for words in (("list", "claims"), ("search", "million"), ("export", "--csv"),
                  ("export", "--feed", "Desk", "--url=https://a.example/"),
                  ("export", "--claimreview", verdict, "--url=https://a.example/"),
                  ("verdict", "add", desk.claim, "--rating=true", "--rationale=So."),
                  ("edit", desk.claim, "--rating=true", "--correction=We erred."),
                  ("edit", desk.claim, "--topic=roads", "--minor"),
                  ("claim", "correct", desk.claim, "--topic=roads")):
        printed = desk.run(*words, code=4)
        check("70 million" not in printed + desk.said and "damaged" in desk.said, (words, desk.said))
        check("taken down" not in desk.said, desk.said)
    same(desk.json("stats")["records"], count)
    for command in "show", "chain":
        check("SIGNATURE BAD" in desk.run(command, desk.claim) and "damaged" in desk.said, command)
    desk.run("verify", "--all", code=1)
    desk.run("blackout", desk.claim, "--words=bridge", code=4)
    desk.run("hide", desk.claim)
    desk.run("retract", desk.claim, "--all", "--reason=It is damaged.")


def a_changed_text_holds_up_no_other_work(folder, _):
    desk = new_desk(folder)
    root = desk.json("key", "list")["keys"][0]["name"]
    desk.run("key", "new", "--name=ben")
    desk.by(root, "team", "member", "ben", "--name=Ben", "--role=checker")
    desk.by("ben", "claim", "add", "--text=The pier is 70 metres long.")
    other = desk.by("ben", "claim", "add", "--text=Jane Roe keeps owls.")
    damage(desk, b"70 metres", b"90 metres")
    desk.by(root, "endorse", desk.by("ben", "verdict", "add", other, "--rating=true", "--rationale=So."))
    shutil.rmtree(desk.path / "search", ignore_errors=True)
    for words in ("search", "owls"), ("list", "claims"):
        check("Jane Roe" in desk.run(*words, code=4), words)
    desk.by(root, "blackout", other, "--words=Jane Roe")
    desk.by(root, "import", "--yes", desk.write("a.csv", "claim,rating\nBats sing.,False\n"),
            "--own")
    desk.by(root, "team", "revoke", "ben", "--nothing-good")


def a_changed_draft_is_not_published_nor_a_changed_profile_shown(folder, _):
    desk = staffed_desk(folder)
    claim = write_claim(desk, "It is free.")
    desk.by("cyd", "endorse", write_verdict(desk, claim, "false", "It costs money."))
    draft = write_verdict(desk, claim, "true", "It has 33 posts.")
    desk.by("harbor", "team", "profile", "--contact=Call 555-1111")
    damage(desk, b"33 posts", b"99 posts")
    desk.by("cyd", "endorse", draft, code=4)
    check(desk.json("show", draft)["state"]["is_waiting"], "it is published")
    damage(desk, b"555-1111", b"555-9999")
    check("555-9999" not in desk.run("team", "show", desk.team, code=4), "it is shown")


def a_verdict_on_a_changed_claim_is_not_approved(folder, _):
    desk = staffed_desk(folder)
    claim = write_claim(desk, "It has 33 posts.")
    desk.by("cyd", "endorse", write_verdict(desk, claim, "false", "It has more."))
    draft = write_verdict(desk, claim, "true", "We counted them.")
    damage(desk, b"33 posts", b"99 posts")
    desk.by("cyd", "endorse", draft, code=4)
    check(desk.json("show", draft)["state"]["is_waiting"], "it is published")


def a_changed_claim_holds_up_no_black_out_in_its_verdict(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("The pier is 70 metres long.")
    desk.add_verdict(claim, "false", "Jane Roe measured it.")
    damage(desk, b"70 metres", b"90 metres")
    desk.run("blackout", claim, "--words=Jane Roe")
    same(found_in(database(desk), ["Jane Roe", "measured it"]), {"measured it"})


def a_black_out_names_the_text_in_which_damage_hides_the_words(folder, _):
    desk = new_desk(folder)
    for rationale, code in ("Jane Roe did not.", 0), ("No.", 1):
        claim = desk.add_claim(f"Jane Roe stole pier {code}.")
        desk.add_verdict(claim, "false", rationale)
        damage(desk, b"Roe stole", b"Rod stole")
        done = desk.attempt("blackout", claim, "--words=Jane Roe", "--keep-forms")
        said = " ".join((done.stdout + done.stderr).split())
        same(done.returncode, code)
        check("texts are damaged" in said and "black out the words again" in said, said)
        desk.run("check", "--repair")
        desk.run("blackout", claim, "--words=Jane Roe")
        check("Jane Ro" not in desk.run("export", "--csv"), "the name is back")


def a_black_out_names_a_damaged_claim_that_is_linked(folder, _):
    desk = new_desk(folder)
    claim, twin = (desk.add_claim(f"Jane Roe {verb} it.") for verb in ("stole", "took"))
    desk.run("link", twin, "repeats", claim)
    damage(desk, b"Roe took", b"Rod took")
    stays = desk.json("blackout", claim, "--words=Jane Roe", "--keep-forms", "--dry-run")["stays"]
    same([(each["id"], each["reason"]) for each in stays], [(twin, "damaged")])


def a_black_out_copies_no_damaged_verdict(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Jane Roe stole it.")
    desk.add_verdict(claim, "false", "It was lent.")
    count = desk.json("stats")["records"]
    damage(desk, b"was lent", b"was sent")
    desk.refuses("damaged", "blackout", claim, "--words=Jane Roe")
    same(desk.json("stats")["records"], count)
    desk.run("takedown", claim)


def a_verdict_that_is_back_after_a_black_out_keeps_its_sources(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Jane Roe and Al Poe stole it.")
    source = desk.run("source", "add", claim, "--stance=refutes", "--url=https://log.example/",
                      "--note=Log of Jane Roe and Al Poe")
    desk.add_verdict(claim, "false", "Secondly, Jane Roe was away.", "--cite", source)
    good = desk.export("export", "--all", "--unpublished")
    damage(desk, b"Secondly", b"Secondla")
    desk.run("check", "--repair", code=1)
    for words in "Jane Roe", "Al Poe":
        desk.run("blackout", claim, "--words", words)
    desk.run("import", good)
    copy = desk.run("blackout", claim, "--words=Jane Roe")
    chain, sheet = desk.run("chain", copy), desk.run("export", "--csv")
    check("another wording" not in chain and "no verdict cites" not in chain, chain)
    check("https://log.example/ [refutes] Log of" in sheet and "Jane" not in sheet, sheet)


def an_export_leaves_out_only_the_changed_check(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("The pier is long.")
    sources = [desk.run("source", "add", claim, "--stance=refutes", "--note", note,
                        f"--url=https://a.example/{note}") for note in ("Timetable", "Logbook")]
    desk.add_verdict(claim, "false", "It is short.", *(f"--cite={each}" for each in sources))
    damage(desk, b"Timetable", b"Timecable")
    for form in ["--csv"], ["--feed", "Desk", "--url=https://a.example/"]:
        printed = desk.run("export", *form, code=4)
        same({word for word in ("Timecable", "Logbook", "50 million") if word in printed},
             {"50 million"})


def a_repair_says_that_it_has_not_looked_at_saved_pages(folder, _):
    desk = new_desk(folder)
    desk.run("check", "--repair")
    check("leaves saved pages as they are" in desk.said, desk.said)


def a_mended_text_is_found_again(folder, _):
    desk = new_desk(folder)
    shutil.rmtree(desk.path / "search", ignore_errors=True)
    change_a_text(desk)
    desk.run("search", "bridge", code=4)
    desk.run("check", "--repair")
    same(len(desk.json("search", '"Bridge 1"')["hits"]), 1)


def a_failed_check_is_a_condition_until_one_passes(folder, start):
    desk = new_desk(folder)
    node = start(desk)
    page = desk.path / pages_of(desk)[0]
    whole = page.read_bytes()
    page.chmod(0o600)
    page.write_bytes(whole.replace(b"50", b"70"))
    desk.run("check", code=1)
    check("saved copy" in node.wait_for_condition(DAMAGED)["detail"], "it names no file")
    page.write_bytes(whole)
    desk.run("check")
    node.wait_for_condition(DAMAGED, False)
    node.end()


def a_page_that_crashes_the_check_is_damage(folder, start):
    desk = new_desk(folder, 60)
    desk.run("backup", "--all", desk.folder / "backup")
    page = database(desk).read_bytes().index(b"Bridge 30 is") // PAGE * PAGE
    write_at(database(desk), page + 10, b"\x01\x00")  # A leaf becomes a branch.
    desk.run("check", "--background", code=4)
    check((desk.path / "cache/memos/damage").exists(), "there is no note")
    check(desk.attempt("backup", "--all", desk.folder / "backup").returncode != 0, "it is good")
    desk.run("restore", "--rehearse", desk.folder / "backup")


def what_is_left_can_be_saved_elsewhere(folder, start):
    desk = new_desk(folder)
    good, rest = desk.folder / "good", desk.folder / "rest"
    desk.run("backup", "--all", good)
    change_a_text(desk)
    node = start(desk, desk.configure("[backup]", f"folder = {good}"))
    desk.refuses("new folder", "backup", "--all", good)
    node.wait_for_condition(DAMAGED)
    node.wait_for_condition("backup-failed")
    node.end()
    for words in ("--all", rest), (desk.folder / "file",):
        desk.refuses("so is its copy", "backup", *words, code=0)
    desk.run("restore", "--rehearse", rest, code=1)
    repository = desk.folder / "repository"
    desk.refuses("without --restic", "backup", "--all", "--restic", desk.folder / "copy",
                 env={**os.environ, "RESTIC_REPOSITORY": str(repository)})
    check(not repository.exists(), "restic has run")
    shutil.rmtree(desk.path / "db")
    desk.run("restore", good)
    check(not (desk.path / "cache/memos/damage").exists(), "the note outlives its database")


def a_backup_stays_while_it_has_what_a_repair_has_lost(folder, start):
    sound = new_desk(folder)
    sound.add_claim("The pier is 70 metres long.")
    envelope, body = records(sound)[-1]
    for name, at in ("text", len(envelope) + body.index(b"70")), ("record", len(envelope) - 20):
        desk, rescue = sound.copy(name), Ledger(folder, f"rescue-{name}")
        good, other, export = (desk.folder / f"{name}.{end}" for end in ("good", "other", "assay"))
        desk.run("backup", "--all", good)
        write_at(database(desk), database(desk).read_bytes().index(envelope + body) + at, b"xxxxxx")
        desk.run("check", "--repair", code=1)
        if name == "text":  # Either trace of the repair is enough.
            shutil.rmtree(desk.path / "cache")
            (desk.path / "db/damaged-1.mdb").rename(desk.path / "db/damaged-2.mdb")
        else:
            (desk.path / "db/damaged-1.mdb").unlink()
        for _ in range(2):
            desk.run("backup", "--all", other)
            desk.refuses("lost in a repair", "backup", "--all", good, code=4)
        rescue.run("restore", good)
        rescue.run("export", "--all", "--unpublished", "-o", export)
        desk.run("import", export)
        desk.run("erase", sound.claim, "--reason", "What is erased is not lost.")
        desk.run("backup", "--all", good)
        same(found_in(good, ["70 metres"]), {"70 metres"})


def the_daily_backup_of_a_damaged_ledger_fails(folder, start):
    desk = new_desk(folder)
    change_a_text(desk)
    node = start(desk, desk.configure("[backup]", f"folder = {desk.folder}/first"))
    check("damaged" in node.wait("backup-failed")["reason"], "it gives no reason")
    node.wait_for_condition(DAMAGED)
    node.end()


def a_check_that_cannot_run_is_no_pass(folder, start):
    desk = new_desk(folder)
    program = desk.folder / "assay-later"
    node = start_with_clock(start, desk, ASSAY_PROGRAM=str(program))
    hurry(desk, "ledger-unchecked")
    program.symlink_to(desk.programs.assay)
    desk.clock.skip(3600)
    node.wait("checked")
    node.wait_for_condition("ledger-unchecked", False)
    node.end()


main([a_changed_text_is_neither_printed_nor_signed_anew, a_changed_text_holds_up_no_other_work,
      a_mended_text_is_found_again, a_changed_draft_is_not_published_nor_a_changed_profile_shown,
      a_changed_claim_holds_up_no_black_out_in_its_verdict,
      a_black_out_names_the_text_in_which_damage_hides_the_words,
      a_black_out_names_a_damaged_claim_that_is_linked, a_black_out_copies_no_damaged_verdict,
      a_verdict_that_is_back_after_a_black_out_keeps_its_sources,
      an_export_leaves_out_only_the_changed_check,
      a_repair_says_that_it_has_not_looked_at_saved_pages,
      a_verdict_on_a_changed_claim_is_not_approved, each_changed_byte_becomes_a_condition,
      the_node_checks_every_day_and_a_repair_clears_the_condition,
      other_checks_are_served_and_taken_down_beside_damage,
      a_changed_text_holds_up_no_takedown,
      a_failed_check_is_a_condition_until_one_passes,
      a_page_that_crashes_the_check_is_damage,
      what_is_left_can_be_saved_elsewhere,
      a_backup_stays_while_it_has_what_a_repair_has_lost,
      the_daily_backup_of_a_damaged_ledger_fails,
      a_check_that_cannot_run_is_no_pass])
