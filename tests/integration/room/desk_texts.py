# SPDX-License-Identifier: Apache-2.0
"""A desk's text about itself, its method and its corrections policy."""

import base64
import json
import pathlib

from driver import check, files_with, main, new_desk, same

TEXTS = {"about": "We are **independent**.",
         "method": "## Sources\n\n- We ask twice.\n- See <https://a.example/code>.",
         "corrections": "We correct in the open."}
OPTIONS = [f"--{name}={text}" for name, text in TEXTS.items()]


def texts_in(document):
    return {name: document[name] for name in TEXTS}


def texts_of(ledger, team=None):
    return texts_in(ledger.json("team", "show", team or ledger.team))


def get(node, path):
    status, data = node.get(path)
    same(status, 200)
    return data


def a_text_changes_alone(folder, _start):
    desk = new_desk(folder)
    same(texts_of(desk), dict.fromkeys(TEXTS))
    records = desk.run("team", "profile", *OPTIONS).split()
    same([desk.json("show", each)["body"][name] for each, name in zip(records, TEXTS)],
         list(TEXTS.values()))
    desk.run("team", "profile", "--name=Pier Desk", "--colour=123456")
    desk.run("team", "rotate")
    same(texts_of(desk), TEXTS)

    desk.run("team", "profile", "--about=We are new.", "--method", "")
    same(texts_of(desk), {**TEXTS, "about": "We are new.", "method": None})
    shown = desk.run("team", "show", desk.team)
    check("We are new." in shown and "in the open" in shown and "Method" not in shown, shown)


def files_are_read_as_people_save_them(folder, _start):
    desk = new_desk(folder)
    text = "## Grüße\n\nنتحقق مرتين."
    for encoding in "utf-8-sig", "utf-16":
        saved = (text + "\n").replace("\n", "\r\n").encode(encoding)
        desk.run("team", "profile", "--method=Earlier.")
        desk.run("team", "profile", "--method", "-", stdin=saved, text=False)
        same(texts_of(desk)["method"], text)


def a_wrong_text_changes_nothing(folder, _start):
    desk = new_desk(folder)
    desk.run("team", "profile", *OPTIONS)
    before = desk.run("log")
    desk.refuses("16384", "team", "profile", "--name=Other", "--about=New.",
                 "--method", "a" * 16385, code=2)
    desk.refuses("--method", "team", "profile", "--method", "-", stdin="\n", code=2)
    desk.refuses("--about - < FILE", "team", "profile", "--about", desk.write("about.md", "We."), code=2)
    same(desk.run("log"), before)
    desk.run("team", "profile", *(f"--{name}=" + "a" * 16384 for name in TEXTS))


def only_the_desks_proof_has_them(folder, start):
    desk = new_desk(folder)
    claim = desk.add_claim("The ferry is free.")
    desk.add_verdict(claim, "false", "It costs two euros.")
    node = start(desk, "--http", "127.0.0.1:0")
    desk.run("desk", "add", node.address().split("@")[0])
    desk.run("team", "profile", *OPTIONS, "--name=Pier", "--url=https://a.example/",
             "--word=false=Wrong")
    check(b"independent" not in get(node, f"/api/v1/claims/{claim}/proof"), "the claim's proof")
    contact = json.loads(get(node, f"/desks/{desk.team}/contact.json"))
    check(b"independent" not in base64.b64decode(contact["proof"]), "the contact")

    desk.run("team", "profile", "--about=", "--corrections=We correct at once.")
    desk.run("team", "rotate")
    proof = get(node, f"/api/v1/teams/{desk.team}/proof")
    check(b"independent" not in proof and b"in the open" not in proof, "a replaced text")
    file = desk.write("desk.proof", proof)
    report = desk.json("verify", file)
    same([report["is_good"], report["proof_of"], report["desk"]["name"]], [True, desk.team, "Pier"])
    same(texts_in(report["desk"]), {**TEXTS, "about": None, "corrections": "We correct at once."})
    check("We ask twice." in desk.run("verify", file), "no text")
    desk.refuses("only be asked about a claim", "verify", file, "--ask", code=2)
    changed = desk.write("changed.proof", proof.replace(b"twice", b"never"))
    desk.refuses("changed or damaged", "verify", changed, code=1)


def the_page_follows_the_texts(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    path = f"/team/{desk.team}/"
    bare = get(node, path)
    site = pathlib.Path(folder, "site")
    desk.run("site", site, "--lang=ar")

    desk.run("team", "profile", *OPTIONS)
    desk.run("site", site, "--lang=ar")
    for page in get(node, path), (site / f"ar{path}index.html").read_bytes():
        for wanted in (*(f'<h3 id="{name}">' for name in TEXTS), "<strong>independent</strong>",
                       "<h4>Sources</h4>", 'href="https://a.example/code"', 'id="check"'):
            check(wanted.encode() in page, wanted)
    desk.run("verify", site / f"api/v1/teams/{desk.team}/proof")
    team = get(node, f"/api/v1/teams/{desk.team}/team.json")
    same(texts_in(desk.programs.document(team)), TEXTS)

    desk.run("hide", desk.run("team", "profile", "--about=A slander."))
    for each in path, f"/api/v1/teams/{desk.team}/team.json", f"/api/v1/teams/{desk.team}/proof":
        check(b"slander" not in get(node, each), each)

    desk.run("team", "profile", *(f"--{name}=" for name in TEXTS))
    desk.run("site", site, "--lang=ar")
    same(get(node, path), bare)
    check(not files_with(site, "We ask twice"), "a removed text")


if __name__ == "__main__":
    main([a_text_changes_alone, files_are_read_as_people_save_them,
          a_wrong_text_changes_nothing, only_the_desks_proof_has_them,
          the_page_follows_the_texts])
