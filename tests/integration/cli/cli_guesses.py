# SPDX-License-Identifier: Apache-2.0
"""Words that conflict with a claim don't get its chain, and a guess says so."""
import re

from driver import SOURCE, check, main, new_desk, same
from integration.cli.sample import load_sample
from integration.search.searching import ask

MAGNETS = "Norvane uses rare earths for magnets in its machines."
RETURN = "95% of US companies are not seeing a return on investment on AI."
TAX = "I never voted for the harbour tax."
FEVER = "Vaccines do not cause autism, but they cause fever."
TENDER = "The mayor signed the contract without a tender."
BALLOTS = "Fake ballots were counted in Springfield."
BRIDGE = "The bridge over the river cost 40 million."
FLUORIDE = "It is false that fluoride weakens bones."
BENCH = "The bench in the park cost 2000 euros."
TUNNEL = "The Hillport tunnel is 30km long."
CONFLICTS = {
    "fluoride weakens bones": 'That claim says "false"',
    "mayor signed contract with a tender": 'That claim says "without"',
    "bench park cost 5000 euros": 'another number than "5000"',
    "Hillport tunnel 30 mm long": 'another number than "30 mm"',
    "Norvane magnets without rare earths": 'Your words say "without"',
    "vaccines do not cause fever": 'Your words say "not"',
    "vaccines cause autism": 'That claim says "not"',
    "The mayor never signed the contract": 'Your words say "never"',
    "ballots not counted in Springfield": 'Your words say "not"',
    "Norvane does not use rare earths": 'Your words say "not"',
    "Norvane doesn't use magnets": "Your words say \"doesn't\"",
    "Quillco rare earth magnets": 'another name than "Quillco"',
    "Birch voted for the harbour tax": 'That claim says "never"',
    "Alder harbour tax": 'another name than "Alder"',
    "US companies are seeing a return": 'That claim says "not"',
    "85% of US companies return investment": 'another number than "85"',
    "-95% of US companies return investment": 'another number than "-95"',
    "9.5% of US companies return investment": 'another number than "9.5"',
}


def desk_with_claims(folder):
    desk = new_desk(folder)
    ids = {MAGNETS: desk.run("claim", "add", "--text", MAGNETS, "--url", "https://a.example/1"),
           RETURN: desk.run("claim", "add", "--text", RETURN, "--said", "2025-10"),
           TAX: desk.run("claim", "add", "--text", TAX, "--speaker", "Birch")}
    desk.add_verdict(ids[RETURN], "false", "It is from a study by MIT.")
    for text in FEVER, TENDER, BALLOTS, BRIDGE, FLUORIDE, BENCH, TUNNEL:
        desk.run("claim", "add", "--text", text)
    desk.run("source", "add", ids[TAX], "--stance", "context", "--url", "https://b.example/2")
    return desk, ids


def conflicting_words_only_list(folder, _):
    desk, _ = desk_with_claims(folder)
    for words, difference in CONFLICTS.items():
        same(desk.json("chain", "--", words, code=2)["claims"], [])
        for command in "chain", "show":
            same(desk.run(command, "--", words, code=2), "")
            said = " ".join(desk.said.split())
            check("Perhaps: claim1" in said and difference in said, f"{words}: {said}")


def a_denial_of_the_sample_lists_its_claim(folder, _):
    ledger, ids = load_sample(folder)
    for end in "", " for magnets", " for magnets in its machines":
        ledger.run("chain", f"ASML does not use rare earths{end}", code=2)
        check(f"Perhaps: {ids['asml-magnets'][:14]}" in ledger.said, ledger.said)


def peoples_spellings_find_the_sample(folder, start):
    ledger, ids = load_sample(folder)
    node = start(ledger, "--http", "127.0.0.1:0")
    link = re.search(r"https://fortune\S*_bhlid=\w+",
                     (SOURCE / "samples/rare-earths-thread/thread.txt").read_text())[0]
    for words, key in (("chips 14nm", "chips-14nm"), ("batteries 300Wh/kg", "battery-300"),
                       ("export controls Nov 8", "effective-date"),
                       ("Nov. 8th export controls", "effective-date"), (link, "ai-roi-95")):
        same(ledger.json("chain", words)["claim"]["record"]["id"], ids[key])
        check(ids[key] in ledger.run("search", words, "--json"), words)
        same(ask(node, q=words)["hits"][0]["id"], ids[key])
    for words, key in (("14nm chips rule", "chips-14nm"),
                       ("Nov. 8 export controls story", "effective-date")):
        chain = ledger.json("chain", words)
        same((chain["claim"]["record"]["id"], chain["found"]["lacking_words"]), (ids[key], words.split()[-1:]))
    for words in "chips 7nm approval", "chips 14mm approval", "export controls effect Dec 8":
        ledger.run("chain", words, code=2)


def a_parameter_that_may_name_a_page_counts(folder, _):
    desk = new_desk(folder)
    for name in "cmpid", "ocid", "ncid", "smid", "ref_url":
        desk.run("claim", "add", "--text", f"The firm has no {name}.", "--url", f"https://reg.example/c?{name}=1")
        desk.run("chain", f"https://reg.example/c?{name}=1&_bhlid=7")
        desk.run("chain", f"https://reg.example/c?{name}=2", code=2)


def similar_speakers_are_suggested(folder, _):
    desk = new_desk(folder)
    for number, name in enumerate(["Pat O'Hara (@pat)"] * 2 + ["Robin Birchwood"]):
        desk.run("claim", "add", "--text", f"Robin saw {number} ships.", "--speaker", name)
    for command in ("list", "claims"), ("search",):
        for typed, option in (("pat o'hara", "'Pat O'\\''Hara (@pat)'"),
                              ("Robin Brichwood", "'Robin Birchwood'"),
                              ("Mayor Birchwood", "'Robin Birchwood'"), ("Ships", None)):
            same(desk.run(*command, "--speaker", typed, code=1), "")
            same(re.findall("^--speaker (.*)", desk.said, re.M), [option] if option else [])
    desk.run("search", "--speaker", "Robin Birchwood", "--rating", "true", code=1)
    check("Perhaps" not in desk.said, desk.said)


def json_says_how(folder, _):
    desk, ids = desk_with_claims(folder)
    same(desk.json("chain", ids[TAX])["found"], None)
    for words, text, by, lacking in (
            (MAGNETS, MAGNETS, "text", []),
            ("Norvane magnets", MAGNETS, "words", []),
            ("Birch never voted", TAX, "words", []),
            ("vaccines cause fever", FEVER, "words", []),
            ("vaccines do not cause autism", FEVER, "words", []),
            ("mayor contract tender", TENDER, "words", []),
            ("Springfield ballots", BALLOTS, "words", []),
            ("Norvane magnets hoax", MAGNETS, "some-words", ["hoax"]),
            ("bridge river cost 2019", BRIDGE, "some-words", ["2019"]),
            ("MIT study", RETURN, "some-words", ["MIT", "study"]),
            ("Birch harbour tax", TAX, "words", []),
            ("95% AI ROI statistic", RETURN, "some-words", ["statistic"]),
            ("US companies investment 2025", RETURN, "some-words", ["2025"]),
            ("quillco rare earth magnets", MAGNETS, "some-words", ["quillco"]),
            ("https://a.example/1", MAGNETS, "address", []),
            ("https://b.example/2", TAX, "source-address", [])):
        chain = desk.json("chain", words)
        same((words, chain["claim"]["text"], chain["found"]),
             (words, text, {"by": by, "lacking_words": lacking}))
        check(all(f'"{word}"' in desk.said for word in lacking), desk.said)


main([conflicting_words_only_list, a_denial_of_the_sample_lists_its_claim,
      peoples_spellings_find_the_sample, a_parameter_that_may_name_a_page_counts,
      similar_speakers_are_suggested, json_says_how])
