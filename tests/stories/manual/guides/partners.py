# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/partners.md. Inland becomes a partner."""
from driver import check, free_port, main, until
from driver.guide import Guide


def the_page_works(folder, start):
    guide = Guide("partners", folder).begin_with_ferry_check()
    ann, ivo, ferry = guide.ledger(), guide.ledger("ivo"), guide.ids["claim1"]
    guide.type('assay init --name "Inland Desk"', "ivo")
    theirs = guide.words["THEIRS"] = ivo.add_claim("Captain Lee sails all winter.")
    guide.ids["verdict1"] = ivo.add_verdict(theirs, "true", "A study says so.")
    address = f"127.0.0.1:{free_port()}"
    start(ivo, ivo.configure("[http]", f"listen = {address}", f"url = http://{address}/")).ready()
    guide.words["https://inland.example.org/"] = f"http://{address}/ --allow-private"

    def checks_have_travelled():
        start(ann)
        until(lambda: ivo.has_record(ferry) and ann.has_record(guide.ids["verdict1"]),
              "each desk has the other's check")

    def the_objection_arrives():
        until(lambda: "from 2019" in ivo.run("chain", theirs), "Inland has the objection")

    def the_answer_arrives():
        until(lambda: "was repeated" in ann.run("chain", theirs), "Harbor has the answer")

    def the_verdict_is_carried_over():
        check("We saw it sail." in ann.run("show", guide.ids["verdict1"]), "other reasons")

    def nobody_is_a_partner():
        check("Inland" not in ann.run("partner", "list", code=1), "Inland is still a partner")

    changes = "When a check of yours changes"
    guide.follow(
        before={changes: lambda: ann.add_verdict(theirs, "true", "We saw it sail.")},
        after={"On the command line": checks_have_travelled,
               "Object to a verdict": the_objection_arrives,
               "Answer an objection": the_answer_arrives,
               changes: the_verdict_is_carried_over,
               "Leave an alliance, or end a partnership": nobody_is_a_partner})


if __name__ == "__main__":
    main([the_page_works])
