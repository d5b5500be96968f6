# SPDX-License-Identifier: Apache-2.0
"""Words leave a whole check, and everything else about it stays."""

import itertools
import json
import re
import shutil
import tempfile

from driver import Ledger, check, files_with, found_in, main, new_desk, next_second, same
from integration.publishing.drafts import (new_reader, ratings_of, staffed_desk,
                                           waiting_in, write_verdict)
from integration.publishing.rights import needs_editor, published, site_of, title_of
from integration.room.viral import Counter

NAME = "--words", "Zora Quill"
FORMS = {"Zora", "zora", "ZORA", "Quill", "quill"}
BAR = "█████"
THREAD = "https://forum.example/item?id=1"


def draft_check(desk):
    """The name is in every part. The source's quote has only half of it."""
    page = desk.write("post.html", "<title>On Zora Quill</title><p>Pupil ZORA <b>Quill</b> "
                      "took the bus.<p>They say Zora Quill was at home.")
    capture = desk.by("ben", "capture", page, "--url", "https://a.example/zora-quill")
    claim = desk.by("ben", "claim", "add", "--text", "Zora Quill took the bus.",
                    "--speaker", "Zora Quill's aunt", "--topic", "Zora Quill",
                    "--capture", capture, "--quote", "Pupil ZORA Quill took the bus.")
    source = desk.by("ben", "source", "add", claim, "--stance", "refutes", "--capture",
                     capture, "--quote", "Quill was at home.", "--note", "Alibi")
    plain = desk.by("ben", "source", "add", claim, "--stance", "context", "--url",
                    "https://b.example/", "--note", "Timetable")
    return claim, write_verdict(desk, claim, "false", "Zora Quill was ill.", "--cite", source, "--cite", plain)


def expect_whole(ledger, claim):
    site = site_of(ledger)
    same(found_in(site, FORMS), set())
    check(re.match(f"False.*{BAR} took the bus", title_of(ledger, claim)), title_of(ledger, claim))
    page = (site / "claim" / claim / "index.html").read_text("utf-8")
    for words in f"{BAR} was ill.", f"{BAR} was at home.", f"Pupil {BAR} took":
        check(words in page, words)
    same(page.count("Timetable"), 1)
    same(re.findall("(?i)retracted|withdrawn|reworded", page), [])
    ledger.run("verify", site / "api/v1/claims" / claim / "proof")
    ledger.run("check", "--complete")


def feed_entries(ledger):
    feed = (site_of(ledger) / "feed.atom").read_text("utf-8")
    return re.findall("<(?:id|published)>[^<]*", feed)


def a_published_check_keeps_its_verdict_and_address(folder, _):
    desk = staffed_desk(folder)
    claim, verdict = draft_check(desk)
    desk.by("cyd", "endorse", verdict, "--note", "I rang Zora Quill's school.")
    partner = new_reader(desk, "partner")
    partner.run("import", desk.export())
    entries = feed_entries(desk)
    next_second()
    needs_editor(desk, "blackout", claim, *NAME)
    desk.refuses("root key", "blackout", claim, *NAME, by="cyd", code=3)
    effect = desk.json("blackout", claim, *NAME, "--dry-run", by="harbor")
    same([effect["stays"], effect["warnings"]], [[], []])
    same(files_with(desk.path / "captures", BAR), [])
    current = desk.by("harbor", "blackout", claim, *NAME)
    partner.run("import", desk.export())
    for ledger in desk, partner:
        expect_whole(ledger, claim)
        expect_whole(ledger, current)
    same(feed_entries(desk), entries)
    same(found_in(partner, FORMS), set())
    same({file.relative_to(desk).parts[0] for file in files_with(desk, "Quill")}, {"aside"})
    same(waiting_in(desk), {})
    desk.refuses("no part", "blackout", claim, *NAME, by="harbor", code=1)
    desk.by("harbor", "blackout", claim, "--words", "aunt")
    expect_whole(desk, claim)
    same(feed_entries(desk), entries)
    desk.by("cyd", "retract", current, "--all", "--erase", "--reason", "An order.")
    same(found_in(desk.export(), {BAR, "Timetable"}), set())


def the_credit_stays(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("Zora Quill took the bus.", by="ben")
    article = "false", "It was parked.", "--review-url"
    verdict = write_verdict(desk, claim, *article, "https://d.example/1")
    desk.by("cyd", "endorse", verdict, "--note", "I rang Zora Quill.")
    for key, name in ("ben", "B. Ito"), ("cyd", "C. Okafor"):
        desk.by(key, "name", "set", name)
    desk.by("harbor", "blackout", claim, *NAME)
    claim = desk.by("harbor", "blackout", claim, "--words", "bus")
    moved = desk.add_verdict(claim, *article, "https://d.example/2", "--publish", by="harbor")
    site = site_of(desk)
    page = re.sub("<.*?>", "", (site / "claim" / claim / "index.html").read_text("utf-8"))
    same(re.findall(r"· by .*\)", page), ["· by B. Ito · approved by an editor (C. Okafor)"] * 2)
    now = desk.json("chain", claim)["verdicts"][0]
    same([now["record"]["speaker"]["is_root"], now["signoffs_count"]], [True, 0])
    same([now["credit"]["record"]["id"], len(now["credit"]["endorsements"])], [verdict, 1])
    same(desk.json("show", moved)["credit"]["record"]["id"], verdict)
    for words in ("chain", claim), ("verify", site / "api/v1/claims" / claim / "proof"):
        text = " ".join(desk.run(*words).split())
        check(re.search(r"Written by [^,]* \(checker\), signed off by", text), text)
    claim = desk.by("harbor", "blackout", claim, "--words", "took")
    same(desk.json("chain", claim)["verdicts"][0]["credit"]["record"]["id"], verdict)
    page = (site_of(desk) / "claim" / claim / "index.html").read_text("utf-8")
    same(set(re.findall("· by [^·]*", re.sub("<.*?>", "", page))), {"· by B. Ito "})


def a_draft_stays_a_draft(folder, _):
    desk = staffed_desk(folder)
    claim = desk.by("ben", "blackout", draft_check(desk)[0], *NAME)
    same(found_in(desk.export(), {BAR, "bus", "Timetable"}), set())
    verdict, = waiting_in(desk)
    desk.by("cyd", "endorse", verdict)
    expect_whole(desk, claim)


def a_draft_correction_stays_a_draft(folder, _):
    desk = staffed_desk(folder)
    claim, verdict = draft_check(desk)
    desk.by("cyd", "endorse", verdict)
    write_verdict(desk, claim, "true", "Wombat saw Zora Quill.", "--correction", "We erred.")
    current = desk.by("harbor", "blackout", claim, *NAME)
    expect_whole(desk, claim)
    same(found_in(desk.export(), {"Wombat"}), set())
    desk.by("cyd", "publish", *waiting_in(desk))
    same(ratings_of(desk, current), ["true"])


def earlier_versions_lose_the_words(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Zora Quill took the bus.")
    desk.add_verdict(claim, "mixed", "Unclear.")
    desk.add_verdict(claim, "true", "Zora Quill says so.", "--correction", "We asked.")
    better = desk.run("claim", "correct", claim, "--text", "A pupil took the bus.")
    desk.add_verdict(better, "false", "It was parked.", "--correction", "We looked.")
    before = title_of(desk, better)
    same(desk.run("blackout", claim, *NAME), better)
    same(found_in(site_of(desk), FORMS | {"Unclear.", "We looked."}), {"Unclear.", "We looked."})
    same([title_of(desk, claim), title_of(desk, better)], [before, before])


def what_is_hidden_stays_hidden(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Zora Quill took the bus.")
    desk.add_verdict(claim, "false", "It was parked.")
    source = desk.run("source", "add", claim, "--stance", "context", "--url",
                      "https://b.example/", "--note", "Wombat saw Zora Quill.")
    desk.run("hide", source)
    current = desk.run("blackout", claim, *NAME)
    same(found_in(site_of(desk), {"Wombat", "parked"}), {"parked"})
    desk.run("hide", current, "--all")
    current = desk.run("blackout", claim, "--words", "bus")
    same(found_in(site_of(desk), {"Wombat", "parked"}), set())
    desk.run("hide", current, "--all", "--undo")
    same(found_in(site_of(desk), {"Wombat", "parked"}), {"parked"})


def a_partners_choices_hold_for_the_copies(folder, _):
    desk = staffed_desk(folder)
    claim, verdict = draft_check(desk)
    desk.by("cyd", "endorse", verdict)
    source, = (each["record"]["id"] for each in desk.json("chain", claim)["sources"]
               if each["note"] == "Alibi")
    partner = new_reader(desk, "partner")
    partner.run("import", desk.export())
    partner.run("hide", verdict)
    partner.run("erase", source, "--reason", "An order.")
    next_second()
    desk.by("harbor", "blackout", claim, *NAME)
    partner.run("import", desk.export())
    same(found_in(site_of(partner), {"was ill", "Alibi"}), set())
    partner.run("hide", verdict, "--undo")
    same(found_in(site_of(partner), {"was ill", "Alibi"}), {"was ill"})


def revocations_reach_through_a_blackout(folder, _):
    desk = staffed_desk(folder, options=())
    claim = desk.add_claim("Zora Quill took the bus.", by="harbor")
    desk.add_verdict(claim, "true", "Wombat", by="ben")
    desk.by("cyd", "blackout", claim, *NAME)
    said = desk.by("harbor", "team", "revoke", "cyd", "--nothing-good", "--dry-run")
    check("would undo a black-out" in said, said)
    desk.by("harbor", "team", "revoke", "ben", "--nothing-good")
    same(found_in(site_of(desk), {"Wombat", "took the bus"}), {"took the bus"})


def a_draft_wording_stays_with_its_check(folder, _):
    desk = staffed_desk(folder)
    claim, _ = published(desk, "A pupil took the bus.", "false")
    desk.by("ben", "claim", "correct", claim, "--text", "Zora Quill took the tram.")
    desk.by("cyd", "publish", desk.by("ben", "blackout", claim, *NAME))
    check(f"{BAR} took the tram" in title_of(desk, claim), title_of(desk, claim))


def another_check_keeps_its_source_or_is_named(folder, _):
    desk = new_desk(folder)
    claim, other = desk.add_claim("Zora Quill took the bus."), desk.add_claim("It rains.")
    source = desk.run("source", "add", claim, "--stance", "context", "--url",
                      "https://b.example/", "--note", "Wombat")
    citing = desk.add_verdict(other, "true", "So.", "--cite", source)
    desk.run("blackout", claim, *NAME)
    same(found_in(site_of(desk) / "claim" / other, {"Wombat", "blacked out"}), {"Wombat"})
    stays = desk.json("blackout", claim, "--words", "Wombat", "--dry-run")["stays"]
    same([(each["id"], each["reason"]) for each in stays], [(citing, "cites")])


def write_thread(desk, posts):
    by = {"author": "ann", "created_at": "2025-10-09T10:00:00.000Z", "story_id": 1}
    children = [{"id": 2 + i, "type": "comment", "text": post, "parent_id": 1, "children": [], **by}
                for i, post in enumerate(posts)]
    story = {"id": 1, "type": "story", "title": "Bus", "children": children, **by}
    return desk.write("thread.json", json.dumps(story))


def it_covers_the_checks_that_share_a_file(folder, _):
    """A thread leads to a second check, and that one's source to two more."""
    desk = staffed_desk(folder)
    posts = "Zora Quill took the bus.", "It rains.", "It snows."
    thread = desk.by("ben", "capture", write_thread(desk, posts), "--url", THREAD)
    page = desk.by("ben", "capture", desk.write("page.txt", "Zora Quill was ill. It hails."),
                   "--url", "https://a.example/")
    bus, rain, snow, hail, sleet = claims = [
        desk.by("ben", "claim", "add", "--text", text, "--capture", file, "--quote", quote)
        for text, file, quote in (*((post, thread, post) for post in posts),
                                  ("It hails.", page, "It hails."), ("It sleets.", page, "was ill"))]
    desk.by("ben", "source", "add", rain, "--stance", "context", "--capture", page)
    verdicts = [write_verdict(desk, claim, "false", "Zora Quill says so.") for claim in claims]
    for verdict in verdicts[0], verdicts[1], verdicts[3]:
        desk.by("cyd", "endorse", verdict)
    unrelated, _ = published(desk, "Zora Quill sings.", "true")
    desk.by("harbor", "takedown", unrelated)
    entries = feed_entries(desk)
    next_second()
    needs_editor(desk, "blackout", snow, *NAME)
    desk.refuses("root key", "blackout", snow, *NAME, by="cyd", code=3)
    effect = desk.json("blackout", snow, *NAME, "--dry-run", by="harbor")
    same([{each["id"] for each in effect["other_checks"]}, effect["stays"]],
         [{bus, rain, hail, sleet}, []])
    said = desk.by("harbor", "blackout", snow, *NAME, "--dry-run")
    check(re.search("(?s)also covers.*It hails", said), said)
    desk.by("harbor", "blackout", snow, *NAME)
    same([files_with(desk.path / "captures", "Zora"), desk.state(unrelated)["body"]], [[], "held"])
    site = site_of(desk)
    same(found_in(site, FORMS | {"snows", "sleets"}), set())
    same(feed_entries(desk), entries)
    for claim in bus, rain, hail:
        text = (site / "claim" / claim / "index.html").read_text("utf-8")
        check(re.search("(?s)<title>False.*by a fact-checker · approved", text), text)
        desk.run("verify", site / "api/v1/claims" / claim / "proof")
    # A script names each check, by the id that it has.
    bus, _, hail, sleet = (desk.by("harbor", "blackout", claim, *NAME)
                           for claim in (bus, rain, hail, sleet))
    check("Warning" not in desk.said, desk.said)
    desk.refuses("no part", "blackout", hail, *NAME, by="harbor", code=1)
    same(desk.json("chain", hail)["claim"]["places"][0]["state"], "found")
    for verdict in waiting_in(desk):
        desk.by("harbor", "publish", verdict)
    for claim in snow, sleet:
        check(title_of(desk, claim).startswith("False"), title_of(desk, claim))
    desk.run("check", "--complete")


def it_takes_a_split_claim_from_any_of_its_checks(folder, _):
    for named in range(3):
        desk = staffed_desk(tempfile.mkdtemp(dir=folder), ("--signoffs", "0"))
        whole, *parts = claims = [desk.add_claim(f"Zora Quill {deed}.", by="harbor") for deed in
                                  ("stole and fled", "stole", "fled", "hid", "left")]
        for part, of in zip(parts, (whole, whole, parts[1])):
            desk.by("harbor", "link", part, "part-of", of)
        for claim in claims[:4]:
            desk.add_verdict(claim, "false", "Zora Quill was ill.", "--publish", by="harbor")
        effect = desk.json("blackout", claims[named], *NAME, "--dry-run", by="harbor")
        same([{each["id"] for each in effect["other_checks"]}, effect["stays"]],
             [set(claims[:4]) - {claims[named]}, []])
        desk.by("harbor", "blackout", claims[named], *NAME)
        same([desk.state(each)["body"] for each in claims], ["erased"] * 4 + ["held"])
        site = site_of(desk)
        page = (site / "claim" / whole / "index.html").read_text("utf-8")
        same([f"{BAR} stole." in page, f"{BAR} fled." in page, "Quill" in page], [True, True, False])
        for claim in claims[:4]:
            check(title_of(desk, claim).startswith("False"), title_of(desk, claim))
        desk.run("verify", site / "api/v1/claims" / whole / "proof")


def each_covered_check_holds_late_edits_back(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "0"))
    page = desk.by("harbor", "capture", desk.write("page.txt", "Zora Quill. Rain. Snow. Hail."),
                   "--url", "https://a.example/")
    claims = [desk.by("harbor", "claim", "add", "--text", text, "--capture", page, "--quote", text)
              for text in ("Rain.", "Snow.", "Hail.")]
    for claim in claims:
        desk.add_verdict(claim, "false", "Wombat", "--publish", by="harbor")
    desk.run("hide", claims[2], "--all")
    laptop = desk.copy("laptop")
    for claim in claims[:2]:
        laptop.by("cyd", "challenge", claim, "--reason", "Zora Quill whistled.")
    desk.new_team("Hill")
    theirs = desk.by("hill", "claim", "add", "--text", "Zora Quill ran.", "--capture", page)
    desk.by("harbor", "blackout", claims[0], *NAME)
    same(desk.state(theirs)["body"], "held")
    desk.run("import", laptop.export("export", "--all"))
    same(sum(each["needs_editor"] for each in desk.json("room", "list")["late"]), 2)
    same(found_in(site_of(desk), {"whistled", "Wombat", f"claim/{claims[2]}"}), {"Wombat"})


def the_cost_follows_the_checks_on_a_thread(folder, _):
    rows = []
    for count in 6, 60:
        desk = new_desk(folder, f"desk{count}")
        posts = [f"Zora Quill took bus number {i}." for i in range(count)]
        write_thread(desk, posts)
        claims = desk.load(captures=[{"key": "t", "file": "thread.json", "url": THREAD}], claims=[
            {"key": f"c{i}", "text": post, "places": [{"capture": "t", "quote": post}],
             "verdicts": [{"rating": "false", "rationale": "No."}]} for i, post in enumerate(posts)])
        counter = Counter(desk)
        for words in "Zora Quill", "bus":
            desk.run("blackout", claims["c0"], "--words", words, env=counter.env)
        rows.append(counter.read())
        same(files_with(desk.path / "captures", "Zora"), [])
    check(0 < rows[1] <= 12 * rows[0], rows)


def it_lists_what_it_cannot_reach(folder, _):
    desk = new_desk(folder)
    page = desk.run("capture", desk.write("post.txt", "Zora Quill took the bus. It rains."))
    scan = desk.run("capture", desk.write("scan.bin", b"\0\1\2"))
    claim, other = (desk.run("claim", "add", "--text", text, "--capture", page, "--quote", text)
                    for text in ("Zora Quill took the bus.", "It rains."))
    desk.run("source", "add", claim, "--stance", "context", "--capture", scan)
    verdict = desk.add_verdict(claim, "false", "No.", "--review-url",
                               "https://d.example/zora-quill")
    slip = desk.run("challenge", claim, "--reason", "A slip.")
    retraction = desk.run("retract", slip, "--reason", "Zora Quill asked us.")
    desk.new_team("Hill")
    theirs = desk.by("hill", "challenge", verdict, "--reason", "Zora Quill did, Numbat.")
    desk.by("hill", "team", "profile", "--hold", "yes")
    desk.add_verdict(claim, "true", "Zora Quill did.", by="hill")
    stays = desk.json("blackout", claim, *NAME, "--dry-run", by="desk")["stays"]
    same({each["id"]: each["reason"] for each in stays},
         {scan: "unread", verdict: "address", theirs: "other-desk"})
    desk.refuses("not part", "blackout", other, "--file", scan, by="desk", code=3)
    desk.by("desk", "blackout", claim, *NAME, "--file", scan)
    same([desk.state(each)["body"] for each in (page, scan, retraction)], ["erased"] * 3)
    same(found_in(site_of(desk) / "claim" / claim, {"Numbat"}), {"Numbat"})
    desk.by("desk", "blackout", other, *NAME)
    same(files_with(desk.path / "captures", "Zora"), [])


def an_import_does_not_bring_the_words_back(folder, _):
    rows = ("Zora Quill took the the bus,False,{},It was parked.",
            "A pupil took the the bus,False,{},Zora Quill was ill.")
    for number, (row, url) in enumerate(itertools.product(rows, ("https://d.example/1", ""))):
        desk = new_desk(folder, f"desk{number}")
        sheet = "Claim,Rating,URL,Explanation\n" + row.format(url)
        desk.run("import", "--yes", desk.write("sheet.csv", sheet), "--own")
        desk.run("blackout", *desk.claims(), *NAME)
        for text in sheet, sheet.replace("the the", "the"), sheet.replace("False", "True"):
            desk.run("import", desk.write("sheet.csv", text), "--own", code=(0, 5))
            same(found_in(site_of(desk), FORMS | {BAR}), {BAR})


def it_warns_of_what_may_not_be_meant(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("Zora Quill took the bus.", by="ben")
    verdict = write_verdict(desk, claim, "false", "See #FindZoraQuill.")
    desk.by("cyd", "endorse", verdict, "--at", "2099-01-01")
    needs_editor(desk, "blackout", claim, *NAME)
    effect = desk.json("blackout", claim, *NAME, "--words", "Tpyo", "--keep-forms", "--dry-run", by="cyd")
    same([(each["sort"], each["words"]) for each in effect["warnings"]],
         [("not-found", "Tpyo"), ("new-author", None)])
    same([each["goes_out"] for each in effect["schedules"]], [False])
    desk.by("cyd", "blackout", claim, *NAME, "--with-forms")
    same([each["waits_for"] for each in waiting_in(desk).values()], ["signoff"])


def a_number_beside_a_quote_gives_a_warning(folder, _):
    desk = new_desk(folder)
    text = f"It rains. Ring 07700 900456. {'Other news. ' * 99}Imprint: 020 7946 0000"
    page = desk.run("capture", desk.write("post.txt", text))
    desk.run("claim", "add", "--text", "Rain.", "--capture", page, "--quote", "It rains.")
    check("900456" in desk.said and "7946" not in desk.said, desk.said)


def an_older_backup_is_told_how_to_get_the_copies(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Zora Quill took the bus.")
    desk.add_verdict(claim, "false", "It was parked.")
    desk.run("backup", "--all", desk.folder / "backup")
    desk.run("blackout", claim, *NAME)
    restored = Ledger(folder, "restored")
    restored.run("restore", desk.folder / "backup", "--erasures", desk)
    check("export --all --captures" in restored.said, restored.said)
    same(found_in(site_of(restored), FORMS), set())
    restored.run("import", desk.export())
    same(title_of(restored, claim), title_of(desk, claim))


def a_restore_names_all_takedowns_or_stops(folder, _):
    desk = new_desk(folder)
    desk.run("backup", "--all", desk.folder / "backup")
    claim = desk.add_claim("Zora Quill took the bus.")
    desk.run("takedown", claim)
    words = "restore", desk.folder / "backup", "--erasures", desk
    Ledger(folder, "restored", env={"TMPDIR": f"{folder}/missing"}).refuses(
        "TMPDIR", *words, code=4)
    restored = Ledger(folder, "restored")
    restored.run(*words)
    check(claim.removeprefix("claim")[:20] in restored.said, restored.said)


def beside_a_laptop(folder, act):
    """An editor acts on a node that hasn't got the black-out. Then the two meet."""
    desk = staffed_desk(folder, ("--signoffs", "0"))
    claim = desk.add_claim("Zora Quill took the bus.", by="harbor")
    verdict = desk.add_verdict(claim, "false", "It was parked.", by="harbor")
    laptop = Ledger(folder, "laptop")
    shutil.copytree(desk.path, laptop.path)
    laptop.by("cyd", *act(claim, verdict))
    copy = desk.by("harbor", "blackout", claim, *NAME)
    check(title_of(desk, claim).startswith("False"), "the site has the copy")
    desk.run("import", laptop.export())
    same(found_in(site_of(desk), FORMS), set())
    return desk, copy


def an_unsynced_retraction_holds(folder, _):
    desk, claim = beside_a_laptop(folder, lambda _, verdict: (
        "retract", verdict, "--reason", "Wrong."))
    check("retracted" in title_of(desk, claim), title_of(desk, claim))
    for listed in desk.run("search", "bus"), desk.run("chain", claim):
        check("retracted" in listed and "false" not in listed.lower(), listed)


def an_unsynced_correction_waits_for_an_editor(folder, _):
    desk, claim = beside_a_laptop(folder, lambda claim, _: (
        "verdict", "add", claim, "--rating", "true", "--rationale", "It ran.",
        "--correction", "We erred."))
    same(found_in(site_of(desk), {"It ran."}), set())
    desk.by("harbor", "publish", claim, "--late")
    check(title_of(desk, claim).startswith("True"), title_of(desk, claim))
    same(re.findall("(?i),(true|false),", desk.run("export", "--csv").lower())[:1], ["true"])


def a_withdrawn_correction_takes_no_copy_away(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Zora Quill took the bus.")
    desk.add_verdict(claim, "false", "It was parked.")
    slip = desk.add_verdict(claim, "true", "It ran.", "--correction", "We erred.")
    desk.run("retract", slip, "--reason", "A slip.", "--go-back")
    desk.run("blackout", claim, *NAME)
    check(title_of(desk, claim).startswith("False"), title_of(desk, claim))


def the_same_blackout_on_two_nodes_keeps_the_check(folder, _):
    desk, claim = beside_a_laptop(folder, lambda claim, _: ("blackout", claim, *NAME))
    check(title_of(desk, claim).startswith("False"), title_of(desk, claim))


def two_blackouts_do_not_undo_each_other(folder, _):
    other = "--words", "took the bus"
    desk, claim = beside_a_laptop(folder, lambda claim, _: ("blackout", claim, *other))
    same(found_in(site_of(desk), {other[1]}), set())
    desk.run("show", claim)
    check("black out the words of both" in " ".join(desk.said.split()), desk.said)
    claim = desk.by("harbor", "blackout", claim, *NAME, *other)
    check(re.match(f"False.*{BAR} {BAR}", title_of(desk, claim)), title_of(desk, claim))


def references_linked_claims_and_old_ids(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("A pupil took the bus.")
    verdict = desk.add_verdict(claim, "false", "Tom &amp; Z&#111;ra&nbsp;Quill were ill.")
    twin = desk.add_claim("Zora Quill nahm den Bus.")
    for relation in "translation-of", "same-as":
        desk.run("link", twin, relation, claim)
    stays = desk.json("blackout", claim, *NAME, "--dry-run")["stays"]
    same([(each["id"], each["reason"]) for each in stays], [(twin, "other-check")])
    desk.run("blackout", claim, *NAME)
    check(f"Tom &amp; {BAR} were ill." in desk.run("export", "--csv"), "the name is there")
    desk.refuses("If you meant the copy", "retract", verdict, "--reason", "No.", code=1)


def it_takes_other_captures_of_the_same_file(folder, _):
    desk = new_desk(folder)
    log = desk.write("log.txt", "Zora Quill wrote that the bus left.")
    earlier, cited, later = (desk.run("capture", log, "--title", title) for title in "ABC")
    claim = desk.add_claim("The bus left.", "--capture", cited, "--quote=the bus left")
    same(desk.json("blackout", claim, *NAME, "--dry-run")["stays"], [])
    desk.run("blackout", claim, *NAME)
    same([desk.state(each)["body"] for each in (earlier, later)], ["erased"] * 2)
    desk.run("search", "Zora", code=1)
    same(found_in(desk.path / "captures", FORMS), set())


def the_source_of_a_page_is_searched(folder, _):
    desk = new_desk(folder)
    page = desk.run("capture", desk.write("post.html", "<p>A bus.<!-- Zora Quill -->"))
    claim = desk.run("claim", "add", "--text", "Zora Quill took it.", "--capture", page)
    desk.run("blackout", claim, *NAME)
    same(desk.state(page)["body"], "erased")


def publishing_warns(folder, _):
    desk = staffed_desk(folder)
    claim, _ = published(desk, "Zora Quill took the bus.", "false")
    desk.by("harbor", "blackout", claim, *NAME)
    claim = desk.by("harbor", "blackout", claim, "--words", "bus")
    verdict = write_verdict(desk, claim, "true", "Ring her on 07700 900456.",
                            "--correction", "We rang.")
    check("Warning" not in desk.said, desk.said)
    same(desk.json("endorse", verdict, "--dry-run", by="cyd")["warnings"],
         [{"sort": "phone", "kind": "verdict", "words": "07700 900456"}])
    seen = desk.on_terminal("--as", "cyd", "endorse", verdict, typed=b"n\n", code=1)
    check(re.search("(?s)phone number.*Go ahead", seen), seen)
    desk.by("cyd", "challenge", claim, "--reason", "Ring 07700 900456.")
    check("phone number" in desk.said, desk.said)


main([
    a_published_check_keeps_its_verdict_and_address,
    the_credit_stays,
    a_draft_stays_a_draft,
    a_draft_correction_stays_a_draft,
    earlier_versions_lose_the_words,
    what_is_hidden_stays_hidden,
    a_partners_choices_hold_for_the_copies,
    revocations_reach_through_a_blackout,
    a_draft_wording_stays_with_its_check,
    another_check_keeps_its_source_or_is_named,
    it_covers_the_checks_that_share_a_file,
    it_takes_a_split_claim_from_any_of_its_checks,
    each_covered_check_holds_late_edits_back,
    the_cost_follows_the_checks_on_a_thread,
    it_lists_what_it_cannot_reach,
    an_import_does_not_bring_the_words_back,
    it_warns_of_what_may_not_be_meant,
    a_number_beside_a_quote_gives_a_warning,
    an_older_backup_is_told_how_to_get_the_copies,
    a_restore_names_all_takedowns_or_stops,
    an_unsynced_retraction_holds,
    an_unsynced_correction_waits_for_an_editor,
    a_withdrawn_correction_takes_no_copy_away,
    the_same_blackout_on_two_nodes_keeps_the_check,
    two_blackouts_do_not_undo_each_other,
    references_linked_claims_and_old_ids,
    it_takes_other_captures_of_the_same_file,
    the_source_of_a_page_is_searched,
    publishing_warns,
])
