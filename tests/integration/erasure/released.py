# SPDX-License-Identifier: Apache-2.0
"""What the released program erased is listed and wiped, too."""

from driver import RELEASED, Ledger, check, main, new_desk, new_ledger
from integration.erasure.traces import DeskWithSecret, expect_clean, traces_in


def its_erasures_last(folder, _):
    desk = DeskWithSecret(folder, programs=RELEASED).add_check()
    desk.run("backup", f"{folder}/older.mdb")
    for record in (desk.capture, desk.claim, desk.source):
        desk.run("erase", record, "--reason", "Order 12/34")
    desk.sign("retract", desk.verdict, "--erase", "--reason", "Private")
    desk.run("backup", f"{folder}/newer.mdb")
    restored = Ledger(folder, "restored")
    restored.run("restore", f"{folder}/older.mdb", "--erasures",
                 f"{folder}/newer.mdb")
    expect_clean(restored)
    today = Ledger(folder, "desk")
    if RELEASED.commit == "d3d3196":
        check(traces_in(desk) == {"db"}, "the release left nothing to wipe")
        today.run("check")
    else:
        # Later releases wipe as they erase, but keep retracted words aside.
        check(traces_in(desk) == {"aside"}, f"the release left {traces_in(desk)}")
        today.run("erase", desk.verdict, "--reason", "Order 12/34")
    expect_clean(desk)
    desk.add_claim("The released program goes on.")
    desk.run("check")


def it_passes_on_takedowns_and_articles(folder, _):
    desk = Ledger(folder, "desk")
    desk.run("init")
    desk.run("key", "new", "--name", "ann", "--no-passphrase")
    desk.run("team", "found", "--name", "Harbor", "--no-passphrase")
    claim = desk.run("claim", "add", "--text", "It rains.").strip()
    verdict = desk.run("verdict", "add", claim, "--rating", "false", "--rationale",
                       "No.", "--review-url", "https://harbor.example/1").strip()
    desk.run("takedown", claim, "--reason", "A minor.")
    retraction = desk.run("retract", verdict, "--erase", "--reason", "Private").strip()
    old, new = Ledger(folder, "old", programs=RELEASED), Ledger(folder, "new")
    for step, (giver, taker) in enumerate([(desk, old), (old, new)]):
        giver.run("export", "--all", "-o", f"{folder}/{step}.assay")
        taker.run("init")
        taker.run("import", f"{folder}/{step}.assay")
    check("Private" in old.run("show", retraction), "it can't read the retraction")
    check(claim in new.run("room", "list"), "the takedown was lost on the way")


def it_passes_on_removals_and_the_terms_of_orders(folder, _):
    desk = new_desk(folder)
    claims = [desk.add_claim(text) for text in ("It rains.", "It snows.")]
    laptop = desk.copy("laptop")
    wordings = [laptop.run("claim", "correct", claim, "--text", "It hails.").split()[0]
                for claim in claims]
    desk.run("retract", claims[0], "--all", "--reason", "Private")
    desk.run("erase", claims[1], "--all", "--reason", "Order 12/34")
    old = new_ledger(folder, "old", RELEASED)
    for giver, taker in (desk, old), (old, laptop):
        taker.run("import", giver.export("export", "--all"))
    desk.run("erasures", "export", f"{folder}/list")
    laptop.run("erasures", "import", f"{folder}/list")
    Ledger(folder, "desk", RELEASED).run("check")
    late = {each["id"] for each in laptop.json("room", "list")["late"]}
    check(late >= set(wordings), f"only these are late: {late}")


main([its_erasures_last, it_passes_on_takedowns_and_articles,
      it_passes_on_removals_and_the_terms_of_orders])
