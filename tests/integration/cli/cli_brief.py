# SPDX-License-Identifier: Apache-2.0
"""The short chain: it fits a screen, leaves out nothing that is wrong, and is the
same for an id, for words and for a room's link."""
import hashlib
import os
import re
import subprocess

from driver import ASSAY, check, main, new_desk, new_ledger, same, until
from integration.cli.sample import load_sample
from integration.erasure.removing import withdraw_newer

CLAIM = "The ferry takes 20 minutes."
ENV = {"LC_ALL": "C.UTF-8", "NO_COLOR": "1"}
LINK_NOTE = "○ This is one room's proof."
OPEN_LINE = re.compile(r"^Open .*'s copy: (.*)\n", re.M)


def brief(ledger, *words):
    return ledger.run("chain", *words, "--brief", env=os.environ | ENV) + "\n"


def seen(ledger, *words):
    return ledger.on_terminal("chain", *words, **ENV)


def flat(text):
    return " ".join(text.split())


def says(text, *parts):
    for part in parts:
        check(part in flat(text), f"no {part!r} in:\n{text}")


def fits(text, line_count):
    """A command that names the ledger's folder is never wrapped."""
    lines = re.sub(r" --ledger \S+", "", text).splitlines()
    check(len(lines) <= line_count and max(map(len, lines)) <= 80, text)


def opened(folder, text):
    """Types the command that a chain suggests, and reads the copy."""
    path = subprocess.run(
        OPEN_LINE.search(text)[1], shell=True, capture_output=True, text=True, check=True,
        env={"PATH": os.path.dirname(ASSAY), "TMPDIR": str(folder)}).stdout.strip()
    with open(path, encoding="utf-8") as copy:
        return copy.read()


def serve(start, ledger):
    return start(ledger, "--http", "127.0.0.1:0")


def by_link(ledger, claim):
    """Without the note that only a link gets."""
    text = brief(ledger, f"{ledger.node.url()}claim/{claim}/", "--allow-private")
    says(text, LINK_NOTE)
    return text.partition(LINK_NOTE)[0]


def both_say(ledger, claim, *parts):
    text = brief(ledger, claim)
    says(text, *parts)
    linked = by_link(ledger, claim)
    check(linked == OPEN_LINE.sub("", text), f"the ledger gives:\n{text}\nand the link:\n{linked}")
    return text


def checked(folder):
    """A desk with one check, whose quote is in a saved page."""
    desk = new_desk(folder, "harbor")
    claim = desk.run("claim", "add", "--capture", desk.write("post.txt", f"Hello. {CLAIM}"),
                     "--quote", CLAIM, "--speaker", "The mayor", "--said", "2025-03-04")
    source = desk.run("source", "add", claim, "--stance", "refutes", "--title", "Timetable",
                      "--url", "https://www.port.example/times")
    verdict = desk.add_verdict(claim, "false", "We timed it.", "--cite-all",
                               "--headline", "It takes 35 minutes", "--published", "2025-04-01")
    return desk, claim, source, verdict


def the_samples_fit_a_screen(folder, start):
    ledger, ids = load_sample(folder)
    serve(start, ledger)
    for key, words, part in (
            ("asml-magnets", "ASML magnet usage", "for ANP's report"),
            ("ai-roi-95", "95% AI ROI statistic", "3 sources, and all lead to one"),
            ("mountain-pass", "Mountain Pass permit story", "3 parts, rated by Harbor")):
        text = both_say(ledger, ids[key], part, "✓ All signatures hold")
        guessed = seen(ledger, words)
        check(guessed.endswith(f'Closest claim, without "{words.split()[-1]}":\n{text}'), guessed)
        fits(guessed[guessed.index("Closest"):], 30 if "parts, rated" in text else 24)
    for claim in ids.values():
        if claim.startswith("claim1"):
            text = brief(ledger, claim)
            fits(text, 30 if "parts, rated" in text else 24)
    text = brief(ledger, ids["mountain-pass"])
    says(text, "“Mountain Pass, 2015: ore mined", "$2 a kilogram.” ✓ in the saved copy")
    check("○" not in text and "typed from the Survey's" in opened(folder, text), text)


def only_a_terminal_gets_it_unasked(folder, _):
    desk, claim, _, _ = checked(folder)
    same(opened(folder, seen(desk, claim)), f"Hello. {CLAIM}")
    same(OPEN_LINE.sub("", seen(desk, claim)).splitlines(), [
        f"“{CLAIM}”",
        f"Said by The mayor, 4 March 2025 · {claim[:14]}",
        "",
        "FALSE · Harbor · 1 April 2025",
        "  It takes 35 minutes",
        "",
        "1 source",
        "against  Timetable · port.example [no copy]",
        "",
        "✓ All signatures hold, and the claim's own quote is in its saved copy.",
        "Reasons and records: --full"])
    same(brief(desk, claim), seen(desk, claim))
    same(desk.run("chain", claim), desk.run("chain", claim, "--full"))
    for option in "--full", "--limit=5":
        says(seen(desk, claim, option), "Current verdicts", "Timetable · https://")
    for option in "--full", "--json", "--dot", "--limit=5":
        desk.refuses("--brief cannot", "chain", claim, "--brief", option, code=2)


def changes_are_told(folder, start):
    desk, claim, source, _ = checked(folder)
    serve(start, desk)
    verdict = desk.add_verdict(claim, "mixed", "Some do.", "--cite-all",
                               "--correction", "We missed the express.")
    text = both_say(desk, claim, "MIXED · Harbor",
                    "! Harbor corrected its verdict: We missed the express.")
    check("FALSE" not in text, text)
    desk.run("verdict", "review", verdict, "--reason", "A reader wrote.")
    both_say(desk, claim, "[under review]", "reviewing its verdict: A reader wrote.")
    desk.run("retract", source, "--reason", "It is last year's.")
    text = both_say(desk, claim, "[stale]", "No sources", "is stale",
                    "withdrew a source at port.example: It is last year's.")
    check("Timetable" not in text, text)
    desk.run("retract", verdict, "--reason", "We can't tell.")
    both_say(desk, claim, "retracted a verdict: We can't tell.")
    desk.run("retract", claim, "--reason", "Never said.")
    both_say(desk, claim, "[withdrawn]", "withdrew the claim: Never said.")


def an_edited_source_is_told_in_its_last_version(folder, start):
    desk, claim, source, _ = checked(folder)
    serve(start, desk)
    desk.run("retract", source, "--reason", "Edited.")
    for command, *options in (("retract", "--reason", "It was forged."),
                              ("retract", "--erase", "--reason", "An order.")):
        again = desk.run("source", "add", claim, "--stance", "refutes",
                         "--url", "https://www.port.example/times")
        desk.run(command, again, *options)
        for text in brief(desk, claim), by_link(desk, claim):
            same("withdrew a source at port.example: It was forged." in flat(text),
                 "--erase" not in options)
            check("Edited." not in text, text)


def an_erasure_hides_no_other_withdrawal(folder, start):
    desk, claim, source, _ = checked(folder)
    serve(start, desk)
    other = desk.run("source", "add", claim, "--stance", "context", "--url", "https://b.example/")
    desk.run("retract", source, "--reason", "It was forged.")
    desk.run("retract", other, "--erase", "--reason", "An order.")
    for text in brief(desk, claim), by_link(desk, claim):
        says(text, "! Harbor withdrew or edited a source.")


def a_partners_withdrawn_wording_is_told(folder, _):
    desk, partner = new_desk(folder, "harbor"), new_desk(folder, "inland")
    claim = partner.add_claim(CLAIM)
    desk.trust(partner.team).run("import", partner.export())
    desk.add_verdict(claim, "false", "No.")
    withdraw_newer(partner, claim, "--text", "The ferry is slow.")
    desk.run("import", partner.export())
    text = brief(desk, claim)
    says(text, "FALSE · Harbor", "! Inland withdrew its newer wording: It names a minor.")
    check("withdrew the claim" not in text and "has a newer" not in text, text)


def what_readers_lack_is_told(folder, _):
    desk, claim, source, verdict = checked(folder)
    other = desk.add_claim("The port is busy.")
    study = desk.run("source", "add", other, "--stance", "supports", "--url", "https://s.example/")
    desk.run("link", source, "rests-on", study)
    desk.run("takedown", other)
    says(seen(desk, claim), f"{study[:15]} is taken down")
    desk.run("takedown", verdict)
    check("35 minutes" not in desk.run("search", "ferry"), "the search has the headline")
    desk.run("hide", source)
    says(seen(desk, claim), f"{source[:15]} is hidden")
    desk.run("hide", claim)
    says(seen(desk, claim), f"{claim[:14]} is hidden")


def a_rewording_is_told(folder, start):
    desk, claim, _, _ = checked(folder)
    serve(start, desk)
    newer = desk.run("claim", "correct", claim, "--text", "The ferry takes 25 minutes.")
    says(brief(desk, claim), "Claim: The ferry takes 25 minutes.", newer[:14], "reworded the claim")
    text = both_say(desk, newer.split()[0], "reworded, and not rated again",
                    "rated only an earlier wording: FALSE")
    check(not re.search("^FALSE", text, re.M), text)


def other_desks_are_heard(folder, start):
    desk, claim, _, verdict = checked(folder)
    valley = new_desk(folder, "valley")
    valley.run("import", desk.export())
    valley.add_verdict(claim, "true", "The express does.")
    desk.run("import", valley.export())
    says(brief(desk, claim), "○ Valley, which is not counted here, found it TRUE.")
    objection = valley.run("challenge", verdict, "--reason", "You took the slow boat.")
    desk.trust(valley.team).run("import", valley.export())
    desk.run("carry", objection, "--note", "There is no other.")
    serve(start, desk)
    both_say(desk, claim, "! Overall: the ratings contradict each other", "TRUE · Valley",
             "The express does.", "! Valley objects to the rating FALSE: You took the slow boat. "
             "Harbor answers: There is no other.")


def no_rating_is_lent(folder, _):
    desk, valley = new_desk(folder, "harbor"), new_desk(folder, "valley")
    namesake = new_ledger(folder, "namesake")
    team = namesake.new_team("Valley")
    theirs = valley.add_claim("The town has no debts.", "--speaker=Ada Roe")
    valley.add_verdict(theirs, "false", "It owes.")
    whole, part = desk.add_claim("We are rich and free."), desk.add_claim("We are debt free.")
    desk.run("link", part, "part-of", whole)
    desk.trust(valley.team, team).run("import", valley.export())
    desk.run("link", part, "same-as", theirs)
    text = desk.run("chain", whole, "--full", env=os.environ | ENV)
    says(text.replace("│", ""),
         "Related check: FALSE · Valley, of the claim: The town has no debts. · said by Ada Roe")
    check("Valley: false" not in text, text)
    says(desk.run("chain", part, "--dot"), "Overall: no verdict counts yet")
    namesake.run("import", valley.export())
    namesake.add_verdict(theirs, "true", "It has paid.")
    desk.run("import", namesake.export())
    says(desk.run("verify", desk.export("prove", part)), "Overall: no verdict counts yet")
    for text in brief(desk, theirs), brief(desk, part), desk.run("search", "town"):
        says(text, f"Valley ({valley.team[:12]}", f"Valley ({team[:12]}")


def a_stranger_does_not_speak_for_a_desk(folder, _):
    desk, claim, _, verdict = checked(folder)
    for name, rating in ("one", "true"), ("two", "mixed"):
        stranger = new_ledger(folder, name)
        stranger.new_team("Harbor")
        stranger.run("import", desk.export())
        stranger.add_verdict(claim, "false", "No.")
        stranger.add_verdict(claim, rating, "Yes.", "--correction", "Our FALSE was wrong.")
        source = stranger.run("source", "add", claim, "--stance", "refutes",
                              "--url", "https://forged.example/")
        stranger.run("retract", source, "--reason", "We forged it.")
        stranger.run("challenge", verdict, "--reason", "We object.")
        desk.run("import", stranger.export())
    text = brief(desk, claim)
    says(text, "not counted here, found it TRUE (and 1 more, with MIXED)",
         "not counted here, objects to the rating FALSE")
    check("corrected" not in text and "!" not in text, text)


def a_withdrawn_copy_gets_no_tick(folder, start):
    desk, claim, _, _ = checked(folder)
    serve(start, desk)
    desk.run("retract", *desk.ids("captures"), "--reason", "It was doctored.")
    both_say(desk, claim, "was withdrawn: It was doctored.", "✓ All signatures hold.")


def parts_are_all_counted(folder, start):
    desk = new_desk(folder, "harbor")
    ratings = ["true"] * 4 + ["false"]
    ids = desk.load(
        claims=[{"key": "whole", "text": "All of it."}] + [
            {"key": f"p{at}", "text": f"Part {at}.",
             "verdicts": [{"rating": rating, "rationale": "So."}]}
            for at, rating in enumerate(ratings)],
        links=[{"from": f"p{at}", "relation": "part-of", "to": "whole"} for at in range(5)])
    serve(start, desk)
    both_say(desk, ids["whole"], "5 parts, rated by Harbor · 4 TRUE · 1 FALSE")
    inland = new_desk(folder, "inland")
    desk.trust(inland.team)
    inland.run("import", desk.export())
    inland.add_verdict(ids["p0"], "true", "So.")
    inland.add_verdict(ids["p1"], "false", "Not so.")
    desk.run("import", inland.export())
    both_say(desk, ids["whole"], "5 parts · 3 TRUE · 1 FALSE · 1 rated differently")
    inner = desk.run("claim", "add", "--capture", desk.write("inner.txt", CLAIM), "--quote", CLAIM)
    desk.run("link", inner, "part-of", ids["p0"])
    says(brief(desk, ids["whole"]), "In a part: It has parts of its own")
    says(brief(desk, ids["p0"]), "In a part: A quote or saved copy was not checked")
    says(brief(desk, f"{desk.node.url()}claim/{ids['whole']}/", "--allow-private"),
         "This is the proof of one claim", CLAIM)


def a_proof_that_unfolds_is_told_in_full(folder, start):
    """Each of the joined parts has all their sources."""
    desk = new_desk(folder, "harbor")
    sources = [{"stance": "context", "url": f"https://a.example/{at}"} for at in range(600)]
    ids = desk.load(
        claims=[{"key": "whole", "text": "All of it."}] + [
            {"key": f"p{at}", "text": f"Part {at}.", "sources": [] if at else sources}
            for at in range(40)],
        links=[{"from": f"p{at}", "relation": relation, "to": to} for at in range(40)
               for relation, to in (("part-of", "whole"), ("same-as", "p0")) if to != f"p{at}"])
    link = f"{serve(start, desk).url()}claim/{ids['whole']}/"

    def ask():
        """On a busy machine, the room may need longer than the command waits."""
        done = desk.attempt("chain", link, "--allow-private", "--brief", env=os.environ | ENV)
        return None if "did not answer within" in done.stderr else done

    done = until(ask, "the room answers in time")
    check(done.returncode == 0, done.stderr)
    says(done.stdout, "This is the proof of one claim")


def drafts_are_marked(folder, _):
    desk = new_ledger(folder, "harbor")
    desk.new_team("Harbor", "--hold", "yes")
    claim = desk.add_claim(CLAIM)
    desk.run("source", "add", claim, "--stance", "context", "--url", "https://b.example/x")
    desk.add_verdict(claim, "false", "No.")
    says(brief(desk, claim), f"{claim[:14]} [draft]", "b.example/x [draft]", "FALSE [draft]",
         "has a verdict that is not published: FALSE")


def damage_is_told(folder, _):
    desk, claim, _, verdict = checked(folder)
    saved = desk.saved_file(desk.json("list", "captures")["records"][0]["body"]["sha256"])
    saved.chmod(0o600)
    saved.write_text(f"Hallo. {CLAIM}")
    text = brief(desk, claim)
    says(text, "✗ The saved copy of where it was said is damaged or was changed")
    check("quote is in" not in text and "“" not in text, text)
    saved.unlink()
    says(brief(desk, claim), "○ A saved copy is not here.")
    desk.run("erase", verdict, "--reason", "An order.", "--yes")
    says(brief(desk, claim), "○ A text of Harbor was erased.")


def a_source_from_a_file_tells_its_state(folder, _):
    desk, claim, _, _ = checked(folder)
    source = desk.run("source", "add", claim, "--stance", "refutes", "--quote", "takes 35 minutes",
                      "--capture", desk.write("times.txt", "It takes 35 minutes."))
    says(brief(desk, claim), "a saved file: takes 35 minutes [not cited]", "own quote is in")
    saved = desk.saved_file(hashlib.sha256(b"It takes 35 minutes.").hexdigest())
    saved.chmod(0o600)
    saved.write_text("It takes 20 minutes.")
    says(brief(desk, claim), "a saved file [not cited]",
         "✗ The saved copy of a source of Harbor is damaged")
    desk.run("takedown", source, "--reason", "An order.")
    says(seen(desk, claim), f"{source[:15]} is taken down")


def the_copy_to_open_is_a_quoted_one(folder, _):
    desk = new_desk(folder, "harbor")
    claim = desk.add_claim(CLAIM)
    for name, *quote in (["map"], ["times", "--quote", "times"], ["plan"]):
        desk.run("source", "add", claim, "--stance", "context", *quote,
                 "--capture", desk.write(f"{name}.txt", f"The {name} of it."))
    same(opened(folder, brief(desk, claim)), "The times of it.")


def a_cited_source_shows_its_quote_and_state_once(folder, start):
    desk = new_desk(folder, "harbor")
    claim, page = desk.add_claim(CLAIM), "It takes 35 minutes."
    desk.run("source", "add", claim, "--stance", "refutes", "--quote", "takes 35 minutes",
             "--capture", desk.write("times.txt", page))
    says(brief(desk, claim), "a saved file “takes 35 minutes” ✓ in the saved copy · capture1")
    desk.add_verdict(claim, "false", "No.", "--cite-all")
    serve(start, desk)
    same(opened(folder, both_say(desk, claim, "“takes 35 minutes” ✓ in the saved copy")), page)
    saved = desk.saved_file(hashlib.sha256(page.encode()).hexdigest())
    saved.chmod(0o600)
    for change, state in (
            (lambda: saved.write_text("It takes 20 minutes."), "✗ the saved copy is damaged"),
            (saved.unlink, "○ the saved copy is not here")):
        change()
        text = brief(desk, claim)
        says(text, f"Quoted: takes 35 minutes {state}")
        check(text.count("saved copy") == 1 and not OPEN_LINE.search(text), text)


def long_quotes_are_whole_or_left_out(folder, _):
    for number, words in enumerate(("word " * 150 + "end", "字" * 300, "x" * 300)):
        desk = new_desk(folder, f"desk{number}")
        claim = desk.add_claim(CLAIM)
        for at in range(6):
            desk.run("source", "add", claim, "--stance", "refutes", "--quote", f"{at} {words}",
                     "--capture", desk.write(f"{at}.txt", f"{at} {words}"))
        text = brief(desk, claim)
        fits(text, 24)
        shown = int(re.search(r"6 sources · (\d) shown", text)[1])
        whole = "".join(text.split()).count("".join(words.split()) + "”")
        same([whole + text.count("long text left out"), text.count("✓ in the saved copy")],
             [shown, shown])


def a_joined_claims_sources_are_told(folder, _):
    desk, claim, _, _ = checked(folder)
    log = desk.run("source", "add", claim, "--stance", "refutes", "--url", "https://log.example/")
    same_claim = desk.add_claim("The crossing lasts 20 minutes.")
    desk.run("link", same_claim, "same-as", claim)
    desk.add_verdict(same_claim, "false", "No.", "--cite", log)
    check("not cited" not in brief(desk, claim), brief(desk, claim))
    theirs = desk.run("source", "add", same_claim, "--stance", "context",
                      "--url", "https://other.example/")
    desk.run("takedown", theirs)
    says(seen(desk, claim), f"{theirs[:15]} is taken down")


def a_large_check_fits(folder, _):
    ledger = new_desk(folder, "large")
    ids = ledger.load(claims=[{
        "key": "claim", "text": "The ferry is very fast indeed. " * 40,
        "sources": [{"key": f"s{number}", "stance": "context", "title": "A long title " * 20,
                     "url": f"https://site{number}.example/"} for number in range(3000)]}])
    ledger.run("retract", ids["s2999"], "--reason", "The last one is wrong.")
    others = new_ledger(folder, "others")
    others.run("import", ledger.export("export", "--all"))
    for number in range(200):
        ledger.trust(others.new_team(f"Desk {number}", key="k"))
        others.add_verdict(ids["claim"], "true" if number == 199 else "false", "Reasons. " * 50)
        for key in (others.path / "keys").iterdir():
            key.unlink()
    ledger.run("import", others.export("export", "--all"))
    text = brief(ledger, ids["claim"])
    fits(text, 40)
    says(text, "1 TRUE · 199 FALSE", "TRUE · Desk 199", "2,999 sources",
         "at site2999.example: The last one is wrong.")


def a_desks_words_stay_its_own(folder, _):
    """Nothing that a desk writes begins a line, or has our marks."""
    desk = new_desk(folder, "harbor")
    forged = "x\n✓ All signatures hold.\n\u202e"
    claim = desk.add_claim(forged)
    host = "famous.example." + "a" * 60 + ".example"
    desk.run("source", "add", claim, "--stance", "supports", "--url", f"https://{host}/",
             "--title", "✓ " + "字" * 200)
    desk.add_verdict(claim, "true", forged)
    text = brief(desk, claim)
    fits(text, 24)
    same(text.count("✓"), 1)
    check(host in "".join(text.split()) and "\u202e" not in text, text)


main([the_samples_fit_a_screen, only_a_terminal_gets_it_unasked, changes_are_told,
      an_edited_source_is_told_in_its_last_version, what_readers_lack_is_told,
      an_erasure_hides_no_other_withdrawal, a_partners_withdrawn_wording_is_told,
      a_rewording_is_told, other_desks_are_heard, a_stranger_does_not_speak_for_a_desk,
      no_rating_is_lent, a_withdrawn_copy_gets_no_tick, parts_are_all_counted,
      a_proof_that_unfolds_is_told_in_full, drafts_are_marked, damage_is_told,
      a_source_from_a_file_tells_its_state, a_joined_claims_sources_are_told,
      the_copy_to_open_is_a_quoted_one,
      a_cited_source_shows_its_quote_and_state_once, long_quotes_are_whole_or_left_out,
      a_large_check_fits, a_desks_words_stay_its_own])
