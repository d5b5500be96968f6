# SPDX-License-Identifier: Apache-2.0
"""The inbox tells a desk when a partner changes a check that the desk reports."""

import shlex
import tempfile

from integration.archives.importing import exported_rows
from driver import check, main, new_desk, new_ledger, same
from driver.ledger import files_with

FEE = "Zebrafinch has doubled the fee."
PIER = "The pier is for sale."


class Desks:
    """Both have imported Hill's article with two checks. Then Harbor trusts Hill."""

    def __init__(self, folder, site="https://hill.example/", url="https://hill.example/a/fee"):
        folder = tempfile.mkdtemp(dir=folder)
        self.harbor, self.hill = new_desk(folder, "harbor"), new_ledger(folder, "hill")
        self.hill.new_team("Hill", "--url", site)
        sheet = self.hill.write("hill.csv", "Claim,Rating,Speaker,URL,Desk,Rationale\n" + "".join(
            f"{claim},False,Lind,{url},Hill,{why}\n"
            for claim, why in ((FEE, "Waxwing says no."), (PIER, "It is not."))))
        self.hill.run("import", sheet, "--own", "--yes")
        self.harbor.run("import", sheet, "--yes")
        self.ours, self.theirs = (self.find(desk) for desk in (self.harbor, self.hill))
        self.harbor.trust(self.hill.team)

    @staticmethod
    def find(desk):
        return next(each["id"] for each in desk.json("list", "claims")["records"]
                    if FEE in str(each))

    def rows(self):
        self.harbor.run("import", self.hill.export())
        return [row for row in self.harbor.json("inbox")["desks"][0]["waiting"]
                if row["kind"] == "reported"]

    def change(self, cause, command, *words):
        self.hill.run(command, self.theirs, *words)
        (row,) = self.rows()
        same(row["cause"], cause)
        return row

    def follow(self, row, purpose, **values):
        (step,) = (step for step in row["steps"] if step["purpose"].startswith(purpose))
        self.harbor.run(*(values.get(word, word) for word in shlex.split(step["command"])[3:]))
        same(self.rows(), [])

    def reports(self):
        return {row["claim"]: (row["assay-rating"], row["speaker"])
                for row in exported_rows(self.harbor)}


def each_correction_can_be_taken_over(folder, _):
    desks = Desks(folder)
    same(desks.rows(), [])
    text = "The fee has tripled."
    for option, wanted in (("--rating=true", {FEE: ("true", "Lind")}),
                           ("--speaker=Roe", {FEE: ("true", "Roe")}),
                           (f"--text={text}", {text: ("true", "Roe")}),
                           ("--rating=false", {text: ("false", "Roe")})):
        desks.follow(desks.change("corrected", "edit", option, "--correction=We erred."),
                     "to update")
        same(desks.reports(), {**wanted, PIER: ("false", "Lind")})
    desks.follow(desks.change("erased", "retract", "--all", "--erase", "--reason=Private."),
                 "to erase")
    same(files_with(desks.harbor.path / "db", "Zebrafinch"), [])
    desks.harbor.run("check", "--complete")


def a_desk_with_drafts_publishes_the_update(folder, _):
    desks = Desks(folder)
    desks.harbor.run("team", "profile", "--hold=yes")
    for option, wanted in (("--rating=true", FEE), ("--text=It has tripled.", "It has tripled.")):
        desks.follow(desks.change("corrected", "edit", option, "--correction=We erred."),
                     "to update")
        same(desks.reports(), {wanted: ("true", "Lind"), PIER: ("false", "Lind")})


def a_dismissed_row_returns_with_the_next_correction(folder, _):
    desks = Desks(folder)
    row = desks.change("corrected", "edit", "--rating=true", "--correction=We erred.")
    same((row["author"], row["rating"], row["text"]), ("Hill", "true", FEE))
    desks.follow(row, "to dismiss")
    desks.change("corrected", "edit", "--rating=misleading", "--correction=Again.")


def a_withdrawal_spares_the_desks_own_verdict(folder, _):
    desks = Desks(folder)
    verdict = desks.harbor.add_verdict(desks.ours, "false", "We looked, too.")
    desks.follow(desks.change("withdrawn", "retract", "--all", "--reason=Wrong."), "to withdraw")
    check(not desks.harbor.state(verdict)["retraction"], "the verdict is withdrawn")


def removed_words_are_not_printed(folder, _):
    for cause, *act in (("taken-down", "takedown"),
                        ("blacked-out", "blackout", "--words=Zebrafinch"),
                        ("erased", "retract", "--all", "--erase", "--reason=Private.")):
        desks = Desks(folder)
        if cause == "taken-down":
            desks.rows()  # Afterwards, the article's address stays in Hill's desk.
        row = desks.change(cause, *act)
        check("Zebrafinch" not in str(row), row)
        desks.follow(row, "to erase")
        same(list(desks.reports()), [PIER])


def a_black_out_in_the_reasons_counts(folder, _):
    desks = Desks(folder)
    row = desks.change("blacked-out", "blackout", "--words=Waxwing")
    desks.harbor.run("blackout", row["claim"], "--words=Waxwing")
    same(desks.rows(), [])


def a_partner_speaks_only_for_its_website(folder, _):
    for site, url in (("https://other.example/", "https://hill.example/fee"),
                      ("https://hill.example/a", "https://hill.example/ab/fee"),
                      ("https://medium.com/", "https://medium.com/hill/fee")):
        desks = Desks(folder, site, url)
        desks.hill.run("edit", desks.theirs, "--rating=true", "--correction=We erred.")
        same(desks.rows(), [])
        desks.hill.run("retract", desks.theirs, "--all", "--erase", "--reason=Private.")
        same(desks.rows(), [])


main([each_correction_can_be_taken_over, a_desk_with_drafts_publishes_the_update,
      a_dismissed_row_returns_with_the_next_correction,
      a_withdrawal_spares_the_desks_own_verdict, removed_words_are_not_printed,
      a_black_out_in_the_reasons_counts, a_partner_speaks_only_for_its_website])
