# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/partners.md. Inland is a partner, and Coast is synced by hand."""
from driver import check, free_port, main, new_ledger, until
from driver.guide import Guide


def the_page_works(folder, start):
    guide = Guide("partners", folder).begin_with_ferry_check()
    ann, ivo, ferry = guide.ledger(), guide.ledger("ivo"), guide.ids["claim1"]
    coast = new_ledger(folder, "coast")
    guide.words["TEAM"] = coast.new_team("Coast Desk", key="coast")
    coast.trust(guide.ids["team1"])
    theirs = guide.words["THEIRS"] = coast.add_claim("Captain Lee sails all winter.")
    guide.ids["verdict1"] = coast.add_verdict(theirs, "true", "A study says so.")
    guide.words["node1...@coast.example.org:7117"] = start(coast, "--allow", "open").address()

    guide.type('assay init --name "Inland Desk"', "ivo")
    guide.type("assay desk add", "ivo")
    address = f"127.0.0.1:{free_port()}"
    start(ivo, ivo.configure("[http]", f"listen = {address}", f"url = http://{address}/")).ready()
    guide.words["https://inland.example.org/"] = f"http://{address}/ --allow-private"

    def checks_have_travelled():
        check(ann.has_record(theirs), "Harbor lacks Coast's check")
        until(lambda: coast.has_record(ferry), "Coast has Harbor's check")
        node = start(ann)
        until(lambda: ivo.has_record(ferry), "Inland has Harbor's check")
        node.end()

    def the_objection_is_shown():
        check("from 2019" in ann.run("chain", theirs), "no objection")

    def the_verdict_is_carried_over():
        check("We saw it sail." in ann.run("show", guide.ids["verdict1"]), "other reasons")

    def nobody_is_a_partner():
        check("Inland" not in ann.run("partner", "list", code=1), "Inland is still a partner")

    changes = "When a check of yours changes"
    guide.follow(
        before={changes: lambda: ann.add_verdict(theirs, "true", "We saw it sail.")},
        after={"On the command line": checks_have_travelled,
               "Read other desks' verdicts and objections": the_objection_is_shown,
               changes: the_verdict_is_carried_over,
               "Leave an alliance, or end a partnership": nobody_is_a_partner})


if __name__ == "__main__":
    main([the_page_works])
