# SPDX-License-Identifier: Apache-2.0
"""The examples of docs/fact-checkers/search.md."""
import ctypes.util

from driver import check, main, new_ledger
from driver.guide import Guide
from stories.manual.samples import leave_out, spotted_png


def the_examples_work(folder, _):
    guide = Guide("search", folder).begin_with_ferry_check()
    harbor = guide.ledger()
    guide.words["OURS"] = guide.ids["claim1"]
    if not ctypes.util.find_library("gd"):
        leave_out(guide, "pier.png")

    def save_a_picture():
        (guide.folder / "pier.png").write_bytes(spotted_png())
        guide.type('assay source add "new ferry" --stance context --capture pier.png')

    def meet_valley_desk():
        valley = new_ledger(folder, "valley")
        team = valley.new_team("Valley Desk", key="valley")
        guide.words["THEIRS"] = claim = valley.add_claim(
            "The new ferry cuts the crossing to just 20 minutes.")
        valley.add_verdict(claim, "true", "We timed it.", "--label", "Holds water")
        guide.words["THEIR_VERDICT"] = valley.add_verdict(
            valley.add_claim("The port sells its pier."), "false", "The port authority denies it.")
        harbor.run("import", valley.export())
        harbor.trust(team)

    def chain_has(claim, words, *, is_there=True):
        def look():
            printed = guide.type(f"assay chain {claim}")
            check((words in printed) == is_there, printed)
        return look

    guide.follow(before={
        "Filter and sort the results": lambda: harbor.add_claim("The pier is for sale."),
        "Pictures": save_a_picture,
        "One claim at several desks": meet_valley_desk,
    }, after={
        "Separate two claims": chain_has("OURS", "Overall: the ratings contradict", is_there=False),
        "Rely on another desk's check": chain_has('"pier is for sale"', "repeated by one desk"),
    })


if __name__ == "__main__":
    main([the_examples_work])
