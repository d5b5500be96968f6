# SPDX-License-Identifier: Apache-2.0
"""A desk signs one notice about a page, and every check that rests on it knows."""

import json
import shlex
import time

from driver import check, found_in, main, new_desk, new_ledger, same, until
from integration.publishing.origins import retract, source, stale

STUDY = "https://journal.example/study"
FORMS = [STUDY, "http://www.journal.example/study/", STUDY + "?utm_source=mail"]
REASON = "The data were invented."
STALE = b"that its publisher has since retracted"
TOLD = b"that the publisher has retracted this page"


def check_on(desk, text, url, **more):
    claim = desk.add_claim(text, **more)
    cited = desk.run("source", "add", claim, "--stance", "refutes", "--url", url,
                     "--title", "A study of " + text, **more)
    return claim, cited, desk.add_verdict(claim, "false", "No.", "--cite", cited, **more)


def notice(desk, *options, url=STUDY, **more):
    return desk.run("cited", url, *options, **more)


def events(desk, claim):
    return sorted((each["event"], each["reason"]) for it in desk.json("chain", claim)["sources"]
                  for each in it["page_notices"])


def rows(desk, kind, *signer):
    listed = desk.programs.document(desk.attempt("--json", *signer, "inbox").stdout)
    return [row for each in listed["desks"] for row in each["waiting"] if row["kind"] == kind]


def changed_claims(node, place):
    """Follows the room's changes to their end."""
    claims, has_more = set(), True
    while has_more:
        page = json.loads(node.get("/api/v1/changes?after={}&takedowns={}".format(*place))[1])
        place[:], has_more = (page["next"], page["takedowns_next"]), page["has_more"]
        claims |= set(page["claims"])
    return claims


def one_command_marks_ten_checks_in_three_rooms(folder, start):
    harbor, coast, inland = desks = [new_desk(folder, name, is_open=False)
                                     for name in ("harbor", "coast", "inland")]
    ten = [check_on(harbor, f"Claim {number}.", FORMS[number % 3]) for number in range(6)]
    for number in range(4):
        claim = harbor.add_claim(f"Report {number}.")
        report = source(harbor, claim, "--url", f"https://paper.example/{number}")
        harbor.run("link", report, "rests-on", ten[0][1])
        ten.append((claim, report, harbor.add_verdict(claim, "false", "No.", "--cite", report)))
    other = check_on(harbor, "Another.", STUDY + "-2")[0]
    theirs = check_on(coast, "Theirs.", STUDY)
    for desk in desks:
        desk.trust(*(each.team for each in desks if each is not desk))
    first = start(harbor, "--allow", "open", "--http", "127.0.0.1:0")
    nodes = [first] + [start(desk, "--allow", "open", "--http", "127.0.0.1:0", "--peer",
                             first.address()) for desk in (coast, inland)]
    marked = {claim for claim, *_ in ten}
    claims = marked | {other, theirs[0]}

    def having(words):
        return [{claim for claim in claims if words in node.get(f"/claim/{claim}/")[1]}
                for node in nodes]

    until(lambda: having(b"A study of") == [claims] * 3, "every room has every check")
    place = [0, 0]
    changed_claims(nodes[2], place)
    site = harbor.folder / "site"
    harbor.run("site", site, "--url", "https://a.example/")
    before = {file: file.stat().st_mtime_ns for file in site.glob("claim/*/index.html")}
    signed = notice(harbor, "--retracted", "--reason", REASON)
    began = time.monotonic()
    until(lambda: having(STALE) == [marked] * 3, "every room marks the ten, and no other")
    check(time.monotonic() - began < 10, "within seconds")
    same(having(TOLD), [marked | {theirs[0]}] * 3)
    same(having(b"A study of"), [claims] * 3)
    same(changed_claims(nodes[2], place), marked | {theirs[0]})
    harbor.run("site", site, "--url", "https://a.example/")
    same({file.parent.name for file, at in before.items() if file.stat().st_mtime_ns != at},
         marked | {theirs[0]})
    same(stale(harbor), {verdict: "page-retracted" for *_, verdict in ten})
    same(harbor.json("chain", ten[0][0])["joint_standing"]["ratings"], {"false": 1})
    same([[row["cause"] for row in rows(desk, "page-notice") + rows(desk, "stale")]
          for desk in desks], [["own"], ["retracted"], []])
    for words in ("chain", ten[9][0]), ("chain", ten[9][0], "--full"), \
            ("verify", harbor.export("prove", ten[9][0])):
        said = " ".join(harbor.run(*words).split())
        check(REASON in said and "stale" in said, said)

    check(signed in str(coast.json("chain", theirs[0], "--since", "2020")), "a partner's notice")
    key = harbor.json("chain", ten[0][0])["sources"][0]["page_key"]
    page = first.get(f"/cited/{key}/")[1]
    same((page.count(TOLD), page.count(STALE)), (1, 10))
    listed = json.loads(first.get(f"/api/v1/cited/{key}/verdicts.json")[1])["verdicts"]
    same([(it["verdict"]["has_stale_source"], it["page_notices"][0]["reason"]) for it in listed],
         [(True, REASON)] * 10 + [(False, REASON)])
    for asked, count in (STUDY, 1), ("journal.example", 11):
        said = " ".join(harbor.run("cited", asked).split())
        same((said.count(REASON), said.count("stale")), (count, 10))

    same(stale(coast), {})
    check(f"cited {STUDY} --adopt" in json.dumps(rows(coast, "page-notice")), "the step")
    adopted = notice(coast, "--adopt")
    same(stale(coast), {theirs[2]: "page-retracted"})
    coast.refuses("which your desk lacks", "cited", STUDY, "--adopt", code=3)
    retract(coast, adopted)
    retract(harbor, signed)
    until(lambda: having(TOLD) == having(STALE) == [set()] * 3, "withdrawing clears them")
    same((stale(harbor), rows(harbor, "page-notice")), ({}, []))
    check(b"retracted" not in first.get(f"/cited/{key}/")[1], "the list is clear, too")
    same(changed_claims(nodes[2], place), marked | {theirs[0]})
    for node in nodes:
        node.end()


def a_notice_is_corrected_and_reaches_later_checks(folder, _):
    desk = new_desk(folder, is_open=False)
    claim, _, verdict = check_on(desk, "Early.", STUDY)
    same(notice(desk, "--gone", "--reason", "Typo.", "--dry-run"), "")
    seen = desk.on_terminal("cited", STUDY, "--gone", "--reason", "Typo.", typed=b"n\n", code=1)
    check("rest on it: 1" in " ".join(seen.split()) and not events(desk, claim), seen)
    notice(desk, "--moved", "https://new.example/s", "--reason", "Sold.")
    check("https://new.example/s" in desk.run("chain", claim), "the new address")
    same(stale(desk), {})
    notice(desk, "--retracted", "--reason", "Invnted.")
    later = check_on(desk, "Late.", STUDY)[0]
    fixed = notice(desk, "--retracted", "--reason", REASON)
    desk.refuses("already", "cited", STUDY, "--retracted", "--reason", REASON, code=1)
    notice(desk, "--gone", "--reason", "404.", "--archive", "https://archive.example/1")
    same(events(desk, later), [("gone", "404."), ("retracted", REASON)])
    same(stale(desk), {verdict: "page-retracted"})
    check("stale" not in desk.run("verify", desk.export("prove", later)), "a later verdict")
    desk.run("takedown", fixed, "--yes")
    key, site = desk.json("chain", claim)["sources"][0]["page_key"], desk.folder / "site"
    desk.run("site", site, "--url", "https://a.example/")
    check("404." in (site / "cited" / key / "index.html").read_text(), "the list's notice")
    same(found_in(site, {REASON, "Invnted"}), set())
    same(found_in(desk.export("prove", claim), {REASON, "Invnted"}), set())
    desk.run("retract", fixed, "--erase", "--reason", "No.", "--yes")
    same((events(desk, claim), stale(desk)), ([("gone", "404.")], {}))
    same(found_in(desk.export(), {REASON, "Invnted"}), set())
    desk.run("check")
    for words in (["journal.example", "--gone"], [STUDY, "--gone", "--retracted"],
                  [STUDY, "--adopt"], [STUDY, "--moved", STUDY], [STUDY]):
        desk.run("cited", *words, "--reason", "So.", code=2)


def a_study_is_retracted_at_all_addresses_and_gone_at_one(folder, _):
    desk = new_desk(folder, is_open=False)
    urls = ["https://doi.org/10.1000/abc.1", "http://dx.doi.org/10.1000%2FABC.1",
            "https://journal.example/doi/10.1000/abc.1",
            "https://journal.example/doi/pdf/10.1000/abc.1"]
    checks = [check_on(desk, f"Claim {n}.", url) for n, url in enumerate(urls)]
    check_on(desk, "Other.", urls[0] + "0")
    same([each["verdicts"] for each in desk.json("cited")["ranking"]], [4, 1])
    for url in urls[2:]:
        said = desk.attempt("cited", url, "--gone", "--reason", "404.").stderr
        check("this page: 1," in str(said), said)
    notice(desk, "--retracted", "--reason", "Invnted.", url=urls[3])
    notice(desk, "--retracted", "--reason", REASON, url="doi:10.1000/ABC.1")
    same(stale(desk), {verdict: "page-retracted" for *_, verdict in checks})
    same([events(desk, claim) for claim, *_ in checks],
         [[("retracted", REASON)]] * 2 + [[("gone", "404."), ("retracted", REASON)]] * 2)
    for claim, *_ in checks[1:3]:
        said = " ".join(desk.run("verify", desk.export("prove", claim)).split())
        same((REASON in said, "stale" in said, "404." in said), (True, True, claim == checks[2][0]))
    desk.run("check")


def a_preprint_is_retracted_in_all_versions_but_not_in_a_search(folder, _):
    desk = new_desk(folder, is_open=False)
    doi = "10.1101/2020.01.30.927871"
    urls = [f"https://preprints.example/content/{doi}{end}" for end in ("v1", "v2.full.pdf+html")]
    verdicts = [check_on(desk, f"Claim {n}.", url)[2] for n, url in enumerate(
        [*urls, f"https://journal.example/article?identifier={doi}", f"https://forum.example/search?q={doi}"])]
    notice(desk, "--retracted", "--reason", REASON, url=doi)
    same(set(stale(desk)), set(verdicts[:3]))


def a_notice_keeps_its_evidence_and_its_row(folder, _):
    desk, coast = new_desk(folder, is_open=False), new_desk(folder, "coast")
    one, cited, _ = check_on(desk, "One.", STUDY)
    notice(desk, "--gone", "--reason", "Gnoe.", "--archive", "https://archive.example/1")
    notice(desk, "--gone", "--reason", "Gone.")
    check("https://archive.example/1" in desk.run("chain", one), "the archive is lost")
    check_on(coast, "Theirs.", STUDY)
    notice(coast, "--gone", "--reason", "404.")
    desk.trust(coast.team).run("import", coast.export())
    notice(desk, "--moved", "https://new.example/s", "--reason", "Sold.")
    same(rows(desk, "page-notice"), [])

    two = desk.add_claim("Two.")
    report = source(desk, two, "--url", "https://paper.example/")
    traced = desk.add_verdict(two, "false", "No.", "--cite", report, "--publish")
    desk.run("link", report, "rests-on", cited)
    notice(desk, "--retracted", "--reason", REASON)
    desk.run("takedown", one, "--yes")
    same((list(stale(desk)), len(rows(desk, "page-notice"))), ([traced], 1))


def only_a_members_own_draft_lends_its_evidence(folder, _):
    desk = new_desk(folder, is_open=False)
    claim = check_on(desk, "One.", STUDY)[0]
    desk.add_member("ben", "checker", "--signoffs", "1")

    def gone(reason, by, archive=None):
        more = ["--archive", f"https://archive.example/{archive}"] if archive else []
        return notice(desk, "--gone", "--reason", reason, *more, by=by)

    gone("First.", "desk", "old")
    gone("Secnd.", "ben", "new")
    check("archive.example/new" in desk.run("show", gone("Second.", "ben")), "the newer is lost")
    gone("Third.", "desk")
    shown = desk.run("chain", claim)
    check("archive.example/old" in shown and "archive.example/new" not in shown, shown)


def no_notice_misleads_its_desk(folder, _):
    desk = new_desk(folder, is_open=False)
    claim, _, verdict = check_on(desk, "Early.", STUDY)
    new = "https://new.example/s"

    def told(*words):
        return " ".join(desk.attempt("cited", *words).stderr.split())

    retraction = notice(desk, "--retracted", "--reason", REASON)
    said = told(STUDY, "--corrected", "--reason", "A table.")
    check(f"assay retract {retraction[:14]}" in said, said)
    same(events(desk, claim), [("corrected", "A table."), ("retracted", REASON)])
    same(stale(desk), {verdict: "page-retracted"})
    desk.refuses("no source in this ledger", "cited", STUDY + "x", "--retracted", "--reason", "So.",
                 "--capture", desk.write("banner.txt", "A banner."), code=3)
    same(found_in(desk.export(), {STUDY + "x", "banner"}), set())
    move = notice(desk, "--moved", new, "--reason", "Sold.")
    check(f"assay cited {STUDY}" in told(new, "--retracted", "--reason", "So."), "the refusal")
    check_on(desk, "Late.", new)
    for words in [new], [new, "--retracted", "--reason", "So.", "--dry-run"]:
        check(f"assay cited {STUDY}" in told(*words), words)
    check(f"assay cited {new}" in told(STUDY), "the other way")
    retract(desk, move)
    same(told(new), "")


def a_draft_and_its_file_stay_in_the_desk(folder, _):
    desk = new_ledger(folder, "desk").keep_files()
    desk.new_team("Harbor", is_open=False)
    claim = check_on(desk, "Early.", STUDY)[0]
    desk.add_member("ben", "checker", "--signoffs", "1")
    file = desk.write("banner.txt", "A private banner.")
    notice(desk, "--retracted", "--reason", "Draft.", by="ben")
    draft = notice(desk, "--retracted", "--reason", "Zora invented it.", "--capture", file,
                   by="ben")
    same((events(desk, claim), len(rows(desk, "publish", "--as", "harbor"))), ([], 1))
    row = json.dumps(rows(desk, "publish", "--as", "harbor"))
    check("has retracted this page" in row and " endorse " in row, row)
    same(found_in(desk.export(), {"Zora"}), set())
    desk.by("harbor", "endorse", draft)
    same(events(desk, claim), [("retracted", "Zora invented it.")])
    same(found_in(desk.export("export", "--all", "--captures"), {"Zora", "banner"}), {"Zora"})
    desk.run("retract", draft, "--reason", "No.", by="ben", code=3)
    desk.by("harbor", "blackout", claim, "--words", "Zora", "--yes")
    same([event for event, _ in events(desk, claim)], ["retracted"])
    same(found_in(desk.export(), {"Zora"}), set())
    same(list(stale(desk).values()), ["page-retracted"])


def a_notice_goes_with_the_last_source_of_its_page(folder, start):
    desk = new_desk(folder, is_open=False)
    home, words = "https://private.example/zora-home", {"zora-home", "Zora"}
    (one, *_), (two, cited, _) = (check_on(desk, text, home) for text in ("One.", "Two."))
    notice(desk, "--gone", "--reason", "Zora has left.", url=home)
    signed = notice(desk, "--gone", "--reason", "Zora removed her page.", url=home)
    node = start(desk, "--http", "127.0.0.1:0")

    def public():
        return found_in(desk.export("export", "--all"), words) | {
            word for word in words if word.encode() in node.get("/api/v1/changes")[1]}

    def named(*command):
        return signed in [it["id"] for it in desk.json(*command, "--dry-run")["records"]]

    same(named("takedown", one), False)
    desk.run("takedown", one, "--yes")
    same((public(), named("takedown", two), named("takedown", cited)), (words, True, True))
    desk.run("takedown", two, "--yes")
    same(public(), set())
    for undone in two, one:
        desk.run("takedown", "--undo", undone, "--yes")
        same(events(desk, undone), [("gone", "Zora removed her page.")])
        same(public(), words)
        desk.run("takedown", undone, "--yes")
        same(public(), set())
    desk.run("takedown", "--undo", two, "--yes")
    for undo in [], ["--undo"]:
        desk.run("hide", two, *undo)
        same(b"Zora" in node.get("/api/v1/changes")[1], bool(undo))
    desk.run("takedown", "--undo", one, "--yes")
    for words_of_hide, is_shown in ([one], True), ([two], False), ([two, "--undo"], True):
        desk.run("hide", *words_of_hide)
        same(b"Zora" in node.get("/api/v1/changes")[1], is_shown)
    desk.run("hide", one, "--undo")
    desk.run("takedown", one, "--yes")
    erase = "--erase", "--reason", "Private."
    same([named("erase", two, "--reason", "So."), named("retract", cited, *erase),
          named("retract", two, "--all", "--reason", "No.")], [True, True, False])
    desk.run("retract", two, "--all", *erase, "--yes")
    same(public(), set())
    node.end()


def an_adopted_notice_follows_its_original(folder, _):
    harbor, coast = (new_desk(folder, name, is_open=False) for name in ("harbor", "coast"))
    check_on(harbor.trust(coast.team), "Ours.", STUDY)
    claim = check_on(coast.trust(harbor.team), "Theirs.", STUDY)[0]

    def causes(desk, sender):
        desk.run("import", sender.export())
        return sorted(row["cause"] for row in rows(desk, "page-notice"))

    notice(harbor, "--retracted", "--reason", "Smith fakd it.")
    same(causes(coast, harbor), ["retracted"])
    notice(coast, "--adopt")
    signed = notice(harbor, "--retracted", "--reason", "Smith faked it.")
    same(causes(coast, harbor), ["original-corrected", "own", "retracted"])
    notice(coast, "--adopt")
    notice(coast, "--retracted", "--reason", "Smith faked it.", "--archive", "https://a.example/")
    same((causes(coast, harbor), causes(harbor, coast)), (["own"], ["own"]))
    check("Smith faked" in coast.run("verify", coast.export("prove", claim)), "the proof")
    harbor.run("takedown", signed, "--yes")
    check("original-removed" in causes(coast, harbor), "a takedown")
    same(found_in(coast.export(), {"Smith"}), set())
    harbor.run("takedown", "--undo", signed, "--yes")
    retract(harbor, signed)
    same((causes(coast, harbor), causes(harbor, coast)), (["original-withdrawn", "own"], []))
    same(found_in(coast.export(), {"Smith"}), {"Smith"})
    harbor.run("retract", signed, "--erase", "--reason", "No.", "--yes")
    same(causes(coast, harbor), ["original-removed"])
    for words in (), ("prove", claim):
        same(found_in(coast.export(*words), {"Smith"}), set())
    take_step(coast, "page-notice", "to erase yours")
    same(rows(coast, "page-notice"), [])


def take_step(desk, kind, purpose):
    (row,) = rows(desk, kind)
    (command,) = (step["command"] for step in row["steps"] if step["purpose"] == purpose)
    words = shlex.split(command.replace("RATING", "unproven"))[1:]
    desk.run(*(words[2:] if words[0] == "--ledger" else words), "--yes")


def a_verdict_on_a_retracted_page_is_warned_of(folder, _):
    desk = new_desk(folder, is_open=False)
    (one, cited, _), (two, _, down) = (check_on(desk, text, STUDY) for text in ("One.", "Two."))
    three = desk.add_claim("Three.")
    report = source(desk, three, "--url", "https://paper.example/")
    desk.run("link", report, "rests-on", cited)
    notice(desk, "--retracted", "--reason", REASON)
    check(down in stale(desk), "it is stale")
    desk.run("takedown", two, "--yes")
    check(down not in stale(desk), "readers don't get it")
    warning = f"rests on {STUDY}, which its publisher has retracted"
    edit = "edit", one, "--speaker", "Bob", "--correction", "It was Bob.", "--publish"
    seen = " ".join(desk.on_terminal(*edit, typed=b"n\n", code=1).split())
    check(warning in seen, seen)
    desk.add_verdict(three, "false", "No.", "--cite", report)
    check(warning in " ".join(desk.said.split()), desk.said)
    take_step(desk, "page-notice", "to update it without that evidence")
    check("Warning" not in desk.said, desk.said)
    same((stale(desk), rows(desk, "page-notice")), ({}, []))


def only_judging_again_answers_a_retraction(folder, _):
    desk = new_desk(folder, is_open=False)
    (kept, *_), (rated, _, first) = (check_on(desk, text, STUDY) for text in ("One.", "Two."))
    notice(desk, "--retracted", "--reason", REASON)

    def is_stale_after(claim, *changes):
        desk.run("edit", claim, *changes, "--publish", "--yes")
        said = desk.run("verify", desk.export("prove", claim))
        proved = "stale" in said.split("Joined claims")[0]
        same(len(stale(desk)), proved + (claim == kept))
        return proved

    for changes in (["--speaker", "Bob", "--correction", "It was Bob."],
                    ["--rationale", "Noo.", "--minor"],
                    ["--rationale", "It was 12, not 21.", "--correction", "A number."],
                    ["--text", "One more.", "--update", "It was said again."]):
        check(is_stale_after(kept, *changes), changes)
    check(not is_stale_after(kept, "--rationale", "It holds anyway.", "--update", "We looked."),
          "new reasons")
    check(not is_stale_after(kept, "--speaker", "Ann", "--correction", "Ann."), "it stays answered")
    check(is_stale_after(rated, "--rationale", "Not so.", "--correction", "A word."), "a word")
    desk.run("retract", first, "--erase", "--reason", "Rude.", "--yes")
    same(len(stale(desk)), 1)
    check(not is_stale_after(rated, "--rating", "unproven", "--correction", "No study."), "a rating")


if __name__ == "__main__":
    main([one_command_marks_ten_checks_in_three_rooms,
          a_notice_is_corrected_and_reaches_later_checks,
          a_study_is_retracted_at_all_addresses_and_gone_at_one,
          a_preprint_is_retracted_in_all_versions_but_not_in_a_search,
          a_notice_keeps_its_evidence_and_its_row,
          only_a_members_own_draft_lends_its_evidence,
          no_notice_misleads_its_desk,
          a_draft_and_its_file_stay_in_the_desk,
          a_notice_goes_with_the_last_source_of_its_page,
          an_adopted_notice_follows_its_original,
          a_verdict_on_a_retracted_page_is_warned_of,
          only_judging_again_answers_a_retraction])
