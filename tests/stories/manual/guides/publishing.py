# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/publishing.md, in a desk on two computers."""
from driver import main, same, until
from stories.manual.guides.people import TeamGuide


def the_page_works(folder, start):
    guide = TeamGuide("publishing", folder, start)
    ann = guide.ledger()
    for command in ('assay init --name "Harbor Desk"', "assay team profile --signoffs 1",
                    "assayd --http ADDRESS &", "assay team invite --role checker"):
        guide.type(command)
    guide.type('assay team join LINK --name "Ben Ito" --allow-private', "ben")
    (guide.folder / "reasons.md").write_text("It has **cracks**.\n", encoding="ascii")
    guide.words["SCHEDULE"] = "record1..."

    def waiting(*kinds):
        return [ann.state(guide.ids[kind])["is_waiting"] for kind in kinds]

    def the_draft_arrives():
        until(lambda: "has cracks" in ann.attempt("show", guide.ids["verdict1"]).stdout,
              "Ann has Ben's draft")
        same(waiting("claim1", "verdict1"), [True, True])

    def the_check_is_public():
        same(waiting("claim1", "verdict1", "source1"), [False, False, False])

    def the_check_waits_for_its_hour():
        [verdict] = ann.json("chain", guide.ids["claim1"])["verdicts"]
        same([*waiting("claim1"), verdict["record"]["state"]["is_waiting"]], [True, True])

    guide.follow(
        after={"Writing the reasons": the_draft_arrives,
               "Publish a check": the_check_is_public,
               "Schedule a publication": the_check_waits_for_its_hour})


if __name__ == "__main__":
    main([the_page_works])
