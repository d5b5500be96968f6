# SPDX-License-Identifier: Apache-2.0
"""The proof of a claim, as people use it: written by one desk, read by anybody
without a ledger, and refused where it was cut, changed or offered for import."""
import json
import os
import subprocess
import tempfile

import cbor2

from driver import attempt, check, document, new_ledger, run
from integration.node.hostile import id_of

OTHERS = 30  # Claims of the same key, which are nobody's business here.


def assay(*words, code=0, stdin=None):
    """What it prints on both outputs, in one line."""
    done = attempt(*words, code=code, stdin=stdin, text=False)
    return " ".join((done.stdout + done.stderr).decode().split())


def verified(path, code=0):
    return document(run("--json", "verify", path, code=code))


def it_shows_the_claim_and_no_other(proof, claim):
    text = assay("verify", proof)
    for words in ("This is the proof of one claim", "The tower is 90 m high.",
                  "MISLEADING · Harbor", "Why: It is 80 m high.",
                  "https://example.org/tower", "assay chain claim1"):
        check(words in text, f"{words}: {text}")
    with open(proof, "rb") as file:
        content = file.read()
    check(b"Other claim" not in content, "it speaks of other claims")
    check(len(content) < 3000, f"{len(content)} bytes")
    answer = verified(proof)
    check(answer["kind"] == "proof" and answer["is_good"], answer)
    check(answer["proof_of"] == claim, answer)
    check([c["text"] for c in answer["claims"]] == ["The tower is 90 m high."],
          answer)
    check(answer["claims"][0]["verdicts"][0]["team_name"] == "Harbor", answer)
    check(assay("verify", "/dev/stdin", stdin=content) == text, "from a pipe")


def a_file_that_was_changed_proves_nothing(proof, folder):
    with open(proof, "rb") as file:
        content = file.read()
    bad = os.path.join(folder, "bad.proof")
    flipped = content[:200] + bytes([content[200] ^ 1]) + content[201:]
    for change in (content[:-9], flipped, content + b"x"):
        with open(bad, "wb") as file:
            file.write(change)
        text = assay("verify", bad, code=1)
        check("Get the file again" in text or "Get it again" in text, text)
        answer = verified(bad, code=1)
        check(not answer["is_good"] and len(answer["faults"]) == 1, answer)


def strip(path, record, folder):
    """A copy of the file without that record's text."""
    stripped = os.path.join(folder, "stripped")
    wanted = bytes.fromhex(record)
    with open(path, "rb") as file, open(stripped, "wb") as out:
        while file.peek(1):
            item = cbor2.load(file)
            if isinstance(item[0], bytes) and id_of(item) == wanted:
                item[1] = None
            out.write(cbor2.dumps(item))
    return stripped


def a_missing_text_is_counted(ledger, proof, verdict, folder):
    """A file may leave texts out, but then nobody should read that there was
    no verdict."""
    export = os.path.join(folder, "export")
    shown = json.loads(assay("--ledger", ledger, "--json", "show", verdict))
    assay("--ledger", ledger, "export", "--all", "-o", export)
    for path in (proof, export):
        answer = verified(path)
        check((answer["bodiless"], answer["bodiless_verdicts"]) == (0, 0),
              answer)
        stripped = strip(path, shown["id_hex"], folder)
        answer = verified(stripped)
        check((answer["bodiless"], answer["bodiless_verdicts"]) == (1, 1),
              answer)
        check(answer["is_good"], answer)
        text = assay("verify", stripped)
        check("1 verdict doesn't count, because its text is missing" in text,
              text)


def it_is_not_imported(ledger, proof):
    text = assay("--ledger", ledger, "import", proof, code=3)
    check("the proof of a claim and cannot be imported" in text, text)
    text = assay("--ledger", ledger, "import", "-", code=3,
                 stdin=open(proof, "rb").read())
    check("assay verify" in text, text)


def only_claims_have_proofs(ledger, verdict, folder):
    out = os.path.join(folder, "none")
    team = json.loads(assay("--ledger", ledger, "show", verdict, "--json"))["speaker"]["team"]
    text = assay("--ledger", ledger, "prove", team, "-o", out, code=2)
    check("is not a claim" in text and not os.path.exists(out), text)
    text = assay("--ledger", ledger, "prove", "claim1qqqqqqqq", "-o", out,
                 code=1)
    check(not os.path.exists(out), text)


def what_it_is_written_to_stays_what_it_is(ledger, claim, folder):
    target = os.path.join(folder, "target")
    link = os.path.join(folder, "link")
    os.symlink(target, link)
    assay("--ledger", ledger, "prove", claim, "-o", link)
    check(os.path.islink(link) and os.path.getsize(target) > 0, "a link")
    text = assay("--ledger", ledger, "prove", claim, "-o", folder, code=4)
    check("cannot be written" in text, text)
    text = assay("--ledger", ledger, "prove", claim, "-o",
                 os.path.join(folder, "no", "file"), code=4)
    check("there is no such folder" in text, text)
    with open(os.path.join(folder, "piped"), "wb") as file:
        subprocess.run(ledger.command("export", claim, "-o",
                                      "/dev/stdout"), stdout=subprocess.PIPE, check=True,
                       stderr=file)


def main():
    with tempfile.TemporaryDirectory() as folder:
        ledger = new_ledger(folder, "ledger")
        ledger.new_team("Harbor")
        for number in range(OTHERS):
            ledger.add_claim(f"Other claim {number}.")
        claim = ledger.add_claim("The tower is 90 m high.")
        at = ("--ledger", ledger)
        source = assay(*at, "source", "add", claim, "--stance", "refutes",
                       "--url", "https://example.org/tower")
        verdict = assay(*at, "verdict", "add", claim, "--rating", "misleading",
                        "--cite", source, "--rationale", "It is 80 m high.")
        proof = os.path.join(folder, "tower.proof")
        text = assay(*at, "prove", claim, "-o", proof)
        check("bytes" in text and "assay verify" in text, text)
        it_shows_the_claim_and_no_other(proof, claim)
        a_file_that_was_changed_proves_nothing(proof, folder)
        a_missing_text_is_counted(ledger, proof, verdict, folder)
        it_is_not_imported(ledger, proof)
        only_claims_have_proofs(ledger, verdict, folder)
        what_it_is_written_to_stays_what_it_is(ledger, claim, folder)


if __name__ == "__main__":
    main()
