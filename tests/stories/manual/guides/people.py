# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/people.md."""
from driver import check, main, same
from driver.guide import Guide


class TeamGuide(Guide):
    """Starts Ann's node, and does what two people do while team join waits."""

    def __init__(self, name, folder, start):
        super().__init__(name, folder)
        self.start, self.node = start, None

    def type(self, command, person="ann"):
        if command.startswith("assayd --http "):
            self.node = self.start(self.ledger(person), "--http=127.0.0.1:0")
            self.node.ready()
            return ""
        if command.startswith("assay team join "):
            ledger = self.ledger(person)
            characters = ledger.run("team", "join", self.words["LINK"], "--name=Ben Ito",
                                    "--allow-private", code=5)
            self.ledger().run("team", "invite", "--confirm", characters)
        printed = super().type(command, person)
        if command.startswith("assay team invite "):
            self.words["LINK"] = printed.strip()
        return printed


def the_page_works(folder, start):
    guide = TeamGuide("people", folder, start)
    ann, cyd = guide.ledger(), guide.ledger("cyd")
    guide.begin_with_ferry_check()
    ferry, team = guide.ids["claim1"], guide.ids["team1"]
    (spare,) = (ann.path / "keys").glob("*.next-*")
    ann.run("key", "export", spare.stem, "-o", guide.folder / "spare.key")
    spare.unlink()
    guide.words["/media/stick"] = "."
    forged = []

    def ben_has_the_desk():
        check(guide.ledger("ben").has_record(ferry), "Ben lacks the check")

    def send_work_back():
        claim = cyd.add_claim("The city paid for the ferry.")
        verdict = cyd.add_verdict(claim, "true", "The budget lists it.")
        forged.append(cyd.add_claim("The thief wrote this."))
        guide.type("assay export --all --unpublished -o back.assay", "cyd")
        guide.type("assay import back.assay")
        check(ann.state(verdict)["is_waiting"], "the verdict needs no sign-off")
        ann.run("endorse", verdict)
        guide.words["RECORD"] = verdict

    def only_the_forgery_fell():
        same([ann.state(id)["validity"] for id in (guide.words["RECORD"], *forged)],
             ["stands", "revoked"])

    def lose_the_root_key():
        (ann.path / "keys/root.key").unlink()

    def the_desk_goes_on():
        guide.type(f"assay team profile --team {team} --signoffs 2 --skip-unreached")

    guide.follow(
        before={"A lost or stolen root key": lose_the_root_key},
        after={"Invite a colleague by a link": ben_has_the_desk,
               "Without a node": send_work_back,
               "Remove a member, or replace a lost laptop": only_the_forgery_fell,
               "A lost or stolen root key": the_desk_goes_on})


if __name__ == "__main__":
    main([the_page_works])
