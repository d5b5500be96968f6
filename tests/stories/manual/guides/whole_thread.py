# SPDX-License-Identifier: Apache-2.0
"""A new desk checks five claims of the sample's thread, as docs/fact-checkers/threads.md shows it."""
import re
import shutil

from driver import check, main, same, terminal
from driver.guide import Guide, html
from driver.programs import SOURCE

# Words of a sentence, the claim, the source's words and the rating. The sources are made up.
CHECKS = [
    ("on November 8", "The controls take effect on 8 November.", "in force from 8 November", "true"),
    ("above 300 Wh/kg", "Batteries above 300 Wh/kg are controlled.", "cells from 300 Wh/kg", "true"),
    ("0.1% or more", "Goods with 0.1% of rare earths need a licence.", "a share of 0.1%", "mostly-true"),
    ("95% of US companies", "95% of US firms gain nothing from AI.", "only pilots were counted", "misleading"),
    ("refused to issue", "California refused the mine a permit.", "the mine had its permits", "false"),
]
QUESTION = re.compile(r"^(.*\)):(?: |$)", re.M)


def five_checks_take_few_commands_and_no_id(folder, start):
    guide = Guide("threads", folder)
    desk = guide.ledger().keep_files()
    file = shutil.copy(SOURCE / "samples/rare-earths-thread/thread.txt", folder)
    guide.site.answers["/notice"] = html(". ".join(source for _, _, source, _ in CHECKS))
    desk.init().new_team("Harbor", "--signoffs", "1")
    desk.add_member("ben", "checker", "--signoffs", "1", name="Ben Ito", by="harbor")
    desk.add_member("eve", "editor", name="Eve Roth", by="harbor")

    # The first command. Its questions are those of the manual, in their order.
    questions = QUESTION.findall(guide.fenced("$ assay thread thread.txt --enter"))
    ben = terminal.Session(desk.command("--as", "ben", "thread", file, "--enter", "--allow-private"))
    for words, claim, source, rating in CHECKS:
        answers = [words, "", claim, guide.site.url("/notice"), "context", source, "", rating,
                   f"The notice says: {source}."]
        for question, answer in zip(questions, answers, strict=True):
            ben.expect(re.escape(question))
            ben.seen = b""
            ben.type(answer)
    ben.type("")
    seen = ben.end()
    check("5 claims from this text: 5 waiting for approval." in seen, seen)

    # The second is the one that the first has printed.
    check(f"endorse --thread {file}" in seen, seen)
    eve = terminal.Session(desk.command("--as", "eve", "endorse", "--thread", file))
    eve.expect("Go ahead with 5 checks")
    eve.type("y")
    link = eve.end().split()[-1]
    check(re.fullmatch(r"/thread/capture1\w+/", link), f"the last word is no link: {eve.text()}")

    status, page = start(desk, "--http", "127.0.0.1:0").get(link)
    marked = re.findall(r"<mark[^>]*>([^<]*)", page.decode())
    same((status, len(marked)), (200, 5))
    for words, claim, _, _ in CHECKS:
        check(claim in page.decode() and any(words in each for each in marked), f"no {claim}")
    check(b"Guancha" not in page and b"Our enemy" not in page, "the page has more than the quotes")
    for claim in desk.claims():
        chain = desk.json("chain", claim)
        (source,), (verdict,) = chain["sources"], chain["verdicts"]
        same([source["place"]["state"], len(verdict["cites"]), len(verdict["endorsements"])],
             ["found", 1, 1])


if __name__ == "__main__":
    main([five_checks_take_few_commands_and_no_id])
