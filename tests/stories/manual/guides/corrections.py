# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/corrections.md."""
from driver import check, main, same
from driver.guide import Guide


def the_page_works(folder, _start):
    guide = Guide("corrections", folder).begin_with_ferry_check()
    ann, claim = guide.ledger(), guide.ids["claim1"]

    def is_rated(rating):
        return lambda: check(f"Harbor Desk: {rating}\n" in ann.run("chain", claim), f"not {rating}")

    def is_erased():
        same([text for text in ("new ferry", "35 minutes") if text in ann.run("log")], [])
        check(claim[:14] in ann.run("erasures", "list"), "nothing is kept aside")

    guide.follow(after={"Correct a check": is_rated("mostly-false"),
                        "Withdraw a verdict": lambda: check("Harbor Desk: false" not in ann.run("chain", claim, "--brief"), "it is back"),
                        "Taking a check down": lambda: guide.type("assay prove claim1... -o proof"),
                        "Hide or erase on your own server": lambda: same(ann.hidden(), []),
                        "A whole check": is_erased})


if __name__ == "__main__":
    main([the_page_works])
