# SPDX-License-Identifier: Apache-2.0
"""A script gets whole answers: uncut text, its letters, and JSON for every outcome."""
import os
import stat

from driver import check, main, new_desk, same

LONG = "The council has secretly sold " + "the old, " * 200 + "fish market to a casino."
RATE = ("--rating=false", "--rationale=The register shows no sale.")


def with_locale(**variables):
    return {name: value for name, value in os.environ.items()
            if not name.startswith(("LC_", "LANG"))} | variables


def a_pipe_gets_whole_texts(folder, _start):
    desk = new_desk(folder)
    name = "The Joint Verification Desk of the Harbor Newspapers"
    desk.run("team", "profile", "--name", name)
    claim = desk.add_claim(LONG)
    verdict = desk.run("verdict", "add", claim, *RATE)
    for words, record in ((("list", "claims"), claim), (("list", "verdicts"), verdict),
                          (("log",), verdict),
                          (("retract", verdict, "--dry-run", "--reason=No."), verdict)):
        lines = desk.run(*words).splitlines()
        check(any(line.startswith(record[:14]) and line.endswith(LONG) for line in lines), lines)
    check(name in desk.run("list", "claims"), "the team's name")
    for words, text in ((("chain", claim), LONG), (("verify", desk.export()), LONG),
                        (("list", "claims", "--sort=newest"), LONG),
                        (("search", "casino"), LONG.replace("casino", "[casino]"))):
        check(text in " ".join(desk.run(*words).split()), words)
    sheet = desk.write("checks.csv", f'claim,rating,url\n"{LONG}",False,https://a.example/1\n')
    check("casino" in desk.run("import", "--yes", sheet, "--dry-run"), "an import's preview")
    seen = desk.on_terminal("list", "verdicts", NO_COLOR="1")
    check("…" in seen and max(map(len, seen.splitlines())) <= 80, seen)


def letters_stay_unless_the_locale_lacks_them(folder, _start):
    desk = new_desk(folder)
    desk.add_claim("Die Fähre nach 上海 fährt.")
    for variables in {}, {"LANG": "", "LC_ALL": ""}, {"LANG": "xx_XX.UTF-8"}:
        env = with_locale(**variables)
        check("Fähre nach 上海" in desk.run("list", "claims", env=env), variables)
        desk.refuses("Mühle", "chain", "Mühle", code=2, env=env)
    for variables in {"LC_ALL": "C", "LANG": "C.UTF-8"}, {"LANG": "POSIX"}, {"LANG": "xx_XX"}:
        listed = desk.run("list", "claims", env=with_locale(**variables))
        check(listed.isascii() and "F<U+00E4>hre" in listed, listed)


def outcome(desk, *words, code):
    answer = desk.json(*words, code=code)
    same(answer["format"], "assay-candidates/1")
    return (answer["fit"], {claim["id"] for claim in answer["claims"]},
            {claim["id"] for claim in answer["suggestions"]})


def json_says_that_no_claim_or_several_fit(folder, _start):
    desk = new_desk(folder)
    closed = desk.add_claim("The quarry is closed.")
    sold = desk.add_claim("The quarry is not for sale.")
    output = ("-o", os.path.join(folder, "out"))
    for command, *options in (
            ("chain",), ("show",), ("open",), ("prove", *output), ("export", *output),
            ("edit", "--topic=x", "--minor"), ("link", "same-as", closed),
            ("verdict add", *RATE), ("claim correct", "--text=It is open."),
            ("source add", "--stance=context", "--url=https://a.example/")):
        for text, code, wanted in (("The quarry", 1, ("several", {closed, sold})),
                                   ("moon cheese", 2, ("none", set())),
                                   ("https://a.example/post", 2, ("none", set())),
                                   ("claim1qqqqqqqqqq", 1, ("none", set()))):
            same(outcome(desk, *command.split(), text, *options, code=code)[:2], wanted)
    same(outcome(desk, "verify", "The quarry", code=4)[0], "several")
    fit, claims, suggestions = outcome(desk, "chain", "The quarry is not closed.", code=2)
    check(fit == "none" and not claims and closed in suggestions, suggestions)
    same(outcome(desk, "verdict", "add", "for sale", *RATE, code=2), ("doubtful", {sold}, set()))
    same(desk.run("--json", "chain", "claim1q", code=2), "")
    for number in range(9):
        desk.add_claim(f"The quarry has {number} owners.")
    answer = desk.json("chain", "quarry", code=1)
    same((len(answer["claims"]), answer["has_more"]), (10, True))


def only_a_proof_follows_the_umask(folder, _start):
    desk = new_desk(folder)
    claim = desk.add_claim("The quarry is closed.")
    path = os.path.join(folder, "out")
    for words, umask, mode in ((("prove", claim), 0o022, 0o644),
                               (("prove", claim, "--html"), 0o027, 0o640),
                               (("prove", claim), 0o077, 0o600),
                               (("export", "--all", "--unpublished"), 0o022, 0o600)):
        desk.run(*words, "-o", path, umask=umask)
        same(stat.S_IMODE(os.stat(path).st_mode), mode)


if __name__ == "__main__":
    main([a_pipe_gets_whole_texts, letters_stay_unless_the_locale_lacks_them,
          json_says_that_no_claim_or_several_fit, only_a_proof_follows_the_umask])
