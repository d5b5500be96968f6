# SPDX-License-Identifier: Apache-2.0
"""assay sync, when the other side doesn't follow the desk."""
from driver import check, main, new_desk, until

CLAIM = "The ferry sank twice last winter."


def sync_says_that_a_verdict_is_not_taken(folder, start):
    harbor, inland = new_desk(folder, "harbor"), new_desk(folder, "inland")
    claim = harbor.add_claim(CLAIM)
    address = start(harbor, "--allow=open").address()
    inland.trust(harbor.team).run("sync", address)
    verdict = inland.add_verdict(claim, "false", "No.")
    advice = "assay desk add LINK"
    for has_node in False, True:
        if has_node:
            start(inland, "--allow=open").ready()
        check(inland.json("sync", address)["skips_own_team"], "JSON doesn't say it")
        check(advice in inland.said and "partner add" in inland.said, inland.said)
    check(not harbor.has_record(verdict), "the verdict was taken")
    harbor.trust(inland.team)
    until(lambda: not inland.json("sync", address)["skips_own_team"], "Harbor follows Inland")
    check(advice not in inland.said, inland.said)
    until(lambda: harbor.has_record(verdict), "the verdict arrives")


main([sync_says_that_a_verdict_is_not_taken])
