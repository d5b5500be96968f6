# SPDX-License-Identifier: Apache-2.0
"""Likely pairs across desks, listed and answered."""
import json
import os
import pty
import signal
import termios

from driver import ASSAY, main, terminal
from integration.joining.desks import (claim_by, joined_with, joint_standing, new_desks,
                                       says, verdict_by)

FLU = "Drinking hot water cures the flu within a day."
FERRY = "The city paid 30 million for the new harbour ferry."


def pairs(desks, *words, code=0):
    return [(pair["newer"]["id"], pair["older"]["id"])
            for pair in desks.json("matches", *words, code=code)["matches"]]


def answer(desks, *keys):
    """Types each key when it is asked for; the exit code and what was seen."""
    pid, fd = pty.fork()
    if pid == 0:
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        os.execl(ASSAY, "assay", "--ledger", desks, "--as", "harbor", "matches")
    seen = b""
    for count, key in enumerate(keys, 1):
        while seen.count(b"[q]uit: ") < count:
            seen += os.read(fd, 4096)
        os.write(fd, key)
    seen += terminal.read_all(fd)
    code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    assert termios.tcgetattr(fd)[3] & termios.ECHO, "the terminal stays mute"
    os.close(fd)
    return code, seen.decode()


def each_pair_is_asked_once(folder, _):
    desks = new_desks(folder, "Harbor", "Valley")
    post = "https://post.example/17"
    ours = [claim_by(desks, "Harbor", *words) for words in (
        ["The mayor has resigned.", "--url", post], [FERRY], [FLU])]
    for text in ("Bees can count to four.",) * 2:
        claim_by(desks, "Harbor", text)
    theirs = [claim_by(desks, "Valley", *words) for words in (
        ["Der Bürgermeister tritt zurück.", "--url", post + "?utm_source=x"],
        [FERRY.replace("30", "3")], ["Hot water cures the flu within a day"])]
    claim_by(desks, "Valley", "The city has no water for the new pool.")
    wanted = list(zip(theirs, ours))[::-1]
    assert pairs(desks) == wanted
    after = desks.json("matches", "--limit", "1")["next"]
    assert pairs(desks, "--after", str(after)) == wanted[1:]

    assert answer(desks, b"s", b"q")[0] == 0 and pairs(desks) == wanted
    code, seen = answer(desks, b"x\x1b[Aj", b"a", b"\x03")
    assert code == -signal.SIGINT and "except for a number" in seen, seen
    assert joined_with(desks, ours[2]) == {theirs[2]} and not joined_with(desks, ours[1])
    assert pairs(desks) == wanted[2:]
    assert "No more likely pairs" in answer(desks, b"j")[1]

    twin = claim_by(desks, "Valley", FERRY.replace("30", "3"))
    desks.run("link", twin, "same-as", theirs[1], by="valley")
    assert pairs(desks, code=1) == [], "its group was set apart"


def archives_are_desks_too(folder, _):
    desks = new_desks(folder, "Harbor", "Hill")
    desks.run("import", desks.write("checks.json", json.dumps([{
        "@type": "ClaimReview", "claimReviewed": text,
        "url": f"https://{name.lower()}.example/1", "author": {"name": name},
        "datePublished": "2019-06-22", "reviewRating": {"alternateName": "Fake"},
    } for name, text in (("Hill", FLU), ("Lake", FLU[9:]))]).encode()),
              by="harbor")
    (newer, older), = pairs(desks)
    desks.run("link", newer, "same-as", older, by="harbor")
    said = "found false (Fake) by Hill on 2019-06-22"
    assert says(desks, "chain", newer).count(said) == 2, "summary and source"
    assert joint_standing(desks, newer) == ("none", 0, 0, 0)
    verdict_by(desks, "Hill", newer, "false", "--review-url", "https://hill.example/1")
    assert says(desks, "chain", older).count(said) == 1, "Hill has signed it"


main([each_pair_is_asked_once, archives_are_desks_too])
