# SPDX-License-Identifier: Apache-2.0
"""Every command heeds --team, refuses it, or has no use for it. The
commands come from the help, so a new one is tested without being named here."""
import json
import re
import subprocess

from driver import Ledger, main, new_ledger, run, same

REFUSAL = "can't be limited to one team"

# Their result is the same for every team. Add a command only if that is so.
NEEDLESS = {
    "backup", "check", "completion", "desk code", "help", "imports prepare",
    "imports show", "init",
    "key export", "key import", "key list", "key new", "key passphrase",
    "key show", "partner show", "peer add", "peer remove", "peers", "prove",
    "show", "status", "sync", "team found", "team list", "team show", "verify"}


def add_desk(ledger, name):
    """A desk with an import, a draft and a report; returns the report's id."""
    key, team = name.lower(), ledger.new_team(name)
    own = ["--team", name, "--as", key]
    ledger.run(*own, "import", "--yes", "--publish", ledger.write(
        "old.csv",
        f"claim,rating,url\nThe old ferry has sunk.,false,https://{key}.example/\n"))
    ledger.run(*own, "team", "profile", "--hold", "yes")
    claim = ledger.add_claim(f"A secret of {key}.", *own)
    reports = ledger.path / "reports" / team
    reports.mkdir(parents=True)
    report = f"{len(name):016}"
    (reports / report).write_text(json.dumps(
        {"id": report, "team": team, "claim": claim,
         "time": "2026-01-01T00:00:00Z", "text": f"A letter to {key}."}))
    return report


def two_desks(folder):
    """The ledger, and Harbor's report."""
    ledger = new_ledger(folder, "ledger")
    report = add_desk(ledger, "Harbor")
    add_desk(ledger, "Dune")
    return ledger, report


def completed(script, words):
    ask = ('eval "$1"; shift; COMP_WORDS=(assay "$@" --tea); COMP_CWORD=$(($# + 1));'
           '_assay; echo "${COMPREPLY[@]}"')
    return subprocess.check_output(["bash", "-c", ask, "", script, *words],
                                   text=True).split()


def no_command_ignores_it_silently(folder, _start):
    ledger, _ = two_desks(folder)
    script = run("completion", "bash")
    names = re.findall(r"^  ([a-z]+(?: [a-z]+)?)  ", run("help"), re.M)
    same(NEEDLESS - set(names), set())
    ledger.run("--team", "Harbor", "key", "list")
    for name in names:
        text = run("help", *name.split())
        is_offered = "\n  --team TEAM" in text
        assert completed(script, name.split()) == ["--team"] * is_offered, name
        if is_offered or name in NEEDLESS:
            continue
        usage = re.sub(r"\[.*?\]", "", text.split("\n\n")[0]).split()[2:]
        words = [{"URL": "https://desk.example/"}.get(it, it) for it in usage]
        ledger.refuses(REFUSAL, *words, "--team", "Dune", code=2)


def a_nightly_backup_covers_the_whole_ledger(folder, _start):
    ledger, _ = two_desks(folder)
    ledger.run("--team", "Dune", "backup", f"{folder}/night.mdb")
    restored = Ledger(folder, "restored")
    restored.run("restore", f"{folder}/night.mdb")
    same(restored.claims(), ledger.claims())


def the_only_desk_may_be_named(folder, _start):
    ledger = new_ledger(folder, "ledger")
    team = ledger.new_team("Harbor")
    for name in "Harbor", team, team[:15]:
        ledger.run("--team", name, "files", "status")
        ledger.run("--team", name, "stats")
        same(ledger.said, "")


def lists_have_one_desk(folder, _start):
    ledger, harbors_report = two_desks(folder)
    for words in ["list", "waiting"], ["room", "reports"], ["imports", "list"], ["log"]:
        both, one = ledger.run(*words), ledger.run(*words, "--team", "Dune")
        assert "Dune" in both and "Harbor" in both, both
        assert "dune" in one.lower() and "harbor" not in one.lower(), one
    ledger.run("room", "reports", "--done", harbors_report, "--team", "Dune", code=1)
    assert "to harbor" in ledger.run("room", "reports")


def pairs_have_a_claim_of_the_team(folder, _start):
    ledger, _ = two_desks(folder)
    ledger.new_team("Third")
    assert "old ferry" in ledger.run("matches", "--list", "--team", "Dune")
    ledger.run("matches", "--list", "--team", "Third", code=1)


main([no_command_ignores_it_silently, a_nightly_backup_covers_the_whole_ledger,
      the_only_desk_may_be_named, lists_have_one_desk,
      pairs_have_a_claim_of_the_team])
