# SPDX-License-Identifier: Apache-2.0
"""Whoever keeps a record keeps what corrects it."""

from newsroom import NAME, newest_claim

from driver import check, files_with, main, new_desk, same


def pass_on(author, holder):
    holder.run("import", author.export())


def scene(folder):
    guest, host = new_desk(folder, "guest"), new_desk(folder, "host")
    claim = guest.add_claim(f"{NAME} stole the bel.")
    verdict = guest.add_verdict(claim, "false", f"{NAME} was abroad.").split()[0]
    pass_on(guest, host.trust(guest.team))
    return guest, host, claim, verdict


def a_drop_keeps_the_removals_of_what_stays(folder, _):
    guest, host, claim, verdict = scene(folder)
    host.add_verdict(claim, "false", "We agree.", "--rests-on", verdict)
    guest.run("takedown", claim, "--reason", "A minor.")
    pass_on(guest, host)
    host.run("trust", "remove", guest.team, "--drop", "--drafts")
    check("published records and files stay" in " ".join(host.said.split()), host.said)
    host.run("site", host.folder / "site")
    same(files_with(host.folder / "site", NAME), [])
    host.run("check")


def a_team_whose_work_nobody_uses_still_goes(folder, _):
    guest, host, claim, _ = scene(folder)
    host.run("team", "vouch", guest.team)
    host.run("trust", "remove", guest.team, "--drop")
    same([host.has_record(guest.team), host.has_record(claim)], [True, False])


def an_order_for_a_claim_erases_later_minor_edits(folder, _):
    guest, host, claim, _ = scene(folder)
    host.run("erase", claim, "--reason", "A court's order.", "--yes")
    for end in ("bell.", "bell!"):
        guest.run("edit", claim, "--text", f"{NAME} stole the {end}", "--rationale",
                  f"{NAME} was abroad{end[-1] * 2}", "--minor")
        claim = newest_claim(guest)
        pass_on(guest, host)
        same(host.state(claim)["body"], "erased")
    same(files_with(host, NAME), [])
    host.run("check")


main([a_drop_keeps_the_removals_of_what_stays, a_team_whose_work_nobody_uses_still_goes,
      an_order_for_a_claim_erases_later_minor_edits])
