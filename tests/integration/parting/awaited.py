# SPDX-License-Identifier: Apache-2.0
"""A removal doesn't wait behind its author's log.

Inland borrows Harbor's checks. Coast is only Inland's partner, and its operator's quota
keeps Harbor's archive out, so Coast gets nothing but proofs."""

import json

from newsroom import (AWAITED, NAME, Newsroom, has_heard, lend_one_for_each_way, newest_claim,
                      take_all_back)

from driver import check, files_with, free_port, main, new_ledger, same, until

QUOTA = ("[policy]", "named-quota = 60")


def scene(folder, start, *settings):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    coast = Newsroom(folder, start, "coast", *settings)
    inland.partner(harbor)
    coast.partner(inland)
    return harbor, inland, coast


def lend(harbor, inland, coast, **more):
    claim, verdict = harbor.check(f"{NAME} stole the bell.", **more)
    inland.borrow(claim, verdict)
    until(lambda: coast.is_rated(claim) and coast.shows(claim, NAME), "the borrowed check")
    return claim, verdict


def is_in_step(room):
    return any(peer["is_synced"] for peer in room.peers())


def every_way_of_taking_back_overtakes_the_log(folder, start):
    harbor, inland, coast = scene(folder, start, *QUOTA)
    checks = lend_one_for_each_way(harbor, inland)
    until(lambda: all(coast.is_rated(each[0]) for each in checks.values()), "the checks")
    harbor.archive(200)
    before = coast.json("stats")["records"]
    take_all_back(harbor, checks)
    for way, (claim, _, words) in checks.items():
        until(lambda: has_heard(coast, way, claim, words), f"Coast hears: {way}")
        coast.keeps_its_page(claim)
        check("Harbor corrected, updated or removed its part" in " ".join(
            coast.page(claim).replace("<bdi>", "").replace("</bdi>", "").split()), way)
    check(coast.json("stats")["records"] <= before + 2 * 60, "The two quotas are passed.")
    check(files_with(coast.ledger, checks["erase"][2]), "A proof has erased something.")
    check(not is_in_step(coast) and "records wait" in coast.run("peers"), "It says it is in step.")
    check("records still wait" in coast.sync(), "The sync doesn't tell.")

    coast.node.end()
    coast.start()
    until(lambda: coast.ledger.state(checks["erase"][0])["body"] == "erased", "the log")
    until(lambda: is_in_step(coast), "in step")
    for claim, _, _ in checks.values():
        until(lambda: AWAITED not in coast.page(claim), "the log takes over")


def a_takedown_that_is_undone_ends(folder, start):
    harbor, inland, coast = scene(folder, start, *QUOTA)
    claim, _ = lend(harbor, inland, coast)
    harbor.archive(200)
    for _ in range(2):
        harbor.by_root("takedown", claim, "--reason", "A minor.")
        until(lambda: not coast.shows(claim, NAME), "the takedown")
        harbor.by_root("takedown", claim, "--undo")
        until(lambda: coast.shows(claim, NAME) and coast.is_rated(claim), "its end")


def drafts_and_minor_edits_withhold_nothing_but_pass_a_takedown_on(folder, start):
    harbor, inland, coast = scene(folder, start, *QUOTA)
    harbor.ledger.add_member("ben", "checker", "--signoffs", "1", by="harbor")
    claim, _ = lend(harbor, inland, coast)
    other, verdict = harbor.check("The mill has burnt.")
    inland.borrow(other, verdict)
    until(lambda: coast.is_rated(other), "the other check")
    harbor.archive(200)
    harbor.by_root("edit", claim, "--text", f"{NAME} stole the  bell!", "--minor", "--publish")
    wording = newest_claim(harbor.ledger)
    harbor.ledger.add_verdict(wording, "true", "Second reasons.", "--correction", "No.", by="ben")
    harbor.by_root("retract", verdict, "--reason", "Wrong.")
    until(lambda: not coast.is_rated(other), "the later retraction")
    check(coast.is_rated(claim) and coast.shows(claim, NAME), "It is withheld.")
    harbor.by_root("takedown", wording, "--reason", "A minor.")
    until(lambda: not coast.shows(claim, NAME), "the takedown of the later wording")


def a_new_members_removal_counts_and_a_thiefs_ends(folder, start):
    harbor, inland, coast = scene(folder, start, *QUOTA)
    claim, _ = lend(harbor, inland, coast)
    harbor.archive(200)
    harbor.ledger.add_member("eve", "editor", by="harbor")
    good = harbor.ledger.add_claim("Eve's own work.", by="eve")
    harbor.ledger.by("eve", "takedown", claim, "--reason", "Stolen.")
    until(lambda: not coast.shows(claim, NAME), "the takedown")
    harbor.by_root("team", "revoke", "eve", "--last", good)
    coast.node.end()
    coast.start()
    until(lambda: coast.shows(claim, NAME) and coast.is_rated(claim), "the revocation")


def a_stolen_keys_check_falls_before_the_log_comes(folder, start):
    harbor, inland, coast = scene(folder, start, *QUOTA)
    harbor.ledger.add_member("eve", "editor", by="harbor")
    good = harbor.ledger.add_claim("Eve's own work.", by="eve")
    claim, _ = lend(harbor, inland, coast, by="eve")
    harbor.archive(200)
    harbor.by_root("team", "revoke", "eve", "--last", good)
    until(lambda: not coast.shows(claim, NAME) and not coast.is_rated(claim), "the fall")


def mirrors_followers_and_static_files_withhold_too(folder, start):
    mirror = new_ledger(folder, "mirror")
    mirror_id = start(mirror).ready()["node"][0]
    mirror.node.end()
    harbor, inland, coast = scene(folder, start, f"mirrors = {mirror_id}", *QUOTA)
    start(mirror, mirror.configure("[http]", f"listen = 127.0.0.1:{free_port()}", "[network]",
                                   f"mirror-of = {coast.node.address()}"), listen=())
    claim, _ = lend(harbor, inland, coast)
    until(lambda: NAME.encode() in mirror.node.get(f"/claim/{claim}/")[1], "the mirror's page")
    site = coast.ledger.folder / "site"
    coast.run("site", site)
    seen = json.loads(coast.node.get("/api/v1/changes?after=0&takedowns=0&limit=200")[1])
    harbor.archive(200)
    harbor.by_root("retract", claim, "--erase", "--all", "--reason", "A minor.")
    until(lambda: not coast.shows(claim, NAME), "the erasure")
    until(lambda: mirror.node.get(f"/claim/{claim}/")[0] == 200
          and NAME.encode() not in mirror.node.get(f"/claim/{claim}/")[1], "the mirror")
    coast.run("site", site)
    same(files_with(site, NAME), [])
    check((site / "claim" / claim / "index.html").exists(), "The site has lost the page.")
    news = json.loads(coast.node.get(
        f"/api/v1/changes?after={seen['next']}&takedowns={seen['takedowns_next']}")[1])
    check(claim in [each["id"] for each in news["takedowns"]], f"Followers don't hear: {news}")


def other_desks_checks_dont_wait_behind_an_archive(folder, start):
    harbor, inland, coast = scene(folder, start, "[policy]", "named-quota = 200")
    dune = Newsroom(folder, start, "dune")
    inland.partner(dune)
    harbor.archive(400)
    before = coast.json("stats")["records"]
    inland.borrow(*harbor.check("The school is closed."))
    until(lambda: coast.json("stats")["records"] >= before + 170, "Harbor's share")
    until(lambda: not is_in_step(coast), "records wait")
    claim, verdict = dune.check("The mill has burnt.")
    inland.borrow(claim, verdict)
    until(lambda: coast.is_rated(claim), "the small desk's check")
    check(coast.json("stats")["records"] <= before + 210, "The quota is passed.")


def an_ordinary_archive_fits_the_default_quota(folder, start):
    harbor, inland, coast = scene(folder, start)
    for _ in range(3):
        harbor.archive(3500)
    lend(harbor, inland, coast)


main([every_way_of_taking_back_overtakes_the_log, a_takedown_that_is_undone_ends,
      drafts_and_minor_edits_withhold_nothing_but_pass_a_takedown_on,
      a_new_members_removal_counts_and_a_thiefs_ends,
      a_stolen_keys_check_falls_before_the_log_comes,
      mirrors_followers_and_static_files_withhold_too,
      other_desks_checks_dont_wait_behind_an_archive, an_ordinary_archive_fits_the_default_quota])
