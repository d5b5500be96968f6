# SPDX-License-Identifier: Apache-2.0
"""The API gives what it describes, and nothing that the room does not show."""

import hashlib
import html
import itertools
import json
import re
import urllib.parse

import cbor2

from clients import serve
from described import Api
from driver import SOURCE, check, document, main, new_ledger, run, same

PNG = b"\x89PNG\r\n\x1a\n" + bytes(20)
SVG = b'<svg xmlns="http://www.w3.org/2000/svg"><script>1</script></svg>'


def a_chain_is_that_of_the_command_line(api, claim):
    path = f"claims/{claim}/chain.json"
    chain = api.get(path)
    printed = document(api.room.run("chain", claim, "--json"))
    same(chain["standing"], printed["standing"])
    same([one["rationale"] for one in chain["verdicts"]],
         [one["rationale"] for one in printed["verdicts"]])
    first = api.get(path, limit=1)
    second = api.get(path, limit=1, after=first["verdicts_next"])
    same(first["verdicts"] + second["verdicts"], chain["verdicts"][:2])
    api.get(path, 404, as_of="2001-01-01")
    for name, value in (("as_of", "today"), ("limit", 0), ("limit", 201),
                        ("after", -1), ("after", 99999)):
        same(api.get(path, 400, **{name: value})["detail"].split()[0], name)
    for wrong in claim[:13], claim + "q", chain["verdicts"][0]["record"]["id"]:
        api.get(f"claims/{wrong}/chain.json", 400)
    same(api.get(f"claims/{claim[:14]}/chain.json"), chain)
    found = api.get("/api/v1alpha1/claims:search", query=chain["claim"]["text"])
    same(found["claims"][0]["text"], chain["claim"]["text"])
    proof = api.room.write("proof", api.get(f"claims/{claim}/proof"))
    same(document(run("verify", proof, "--json"))["proof_of"], claim)


def googles_long_query_is_a_readers_search(room, claim):
    path, words = "/api/v1alpha1/claims:search", room.json("chain", claim)["claim"]["text"]

    def ask(query, address=path, **headers):
        return room.node.get(address, form={"query": query}, origin="https://other.example",
                             **headers)

    override = {"x_http_method_override": "GET"}
    for query in words, "नौका डूबी। " * 40:
        wanted = room.node.get(f"{path}?{urllib.parse.urlencode({'query': query})}")
        same((wanted[0], ask(query, **override)), (200, wanted))
    check(b"pageToken must" in ask(words, f"{path}?pageToken=0.x", **override)[1], "no token")
    same(ask("a" * 13000, **override)[0], 413)
    same(ask("\0", **override)[0], 400)
    same([ask(words)[0], ask(words, "/api/v1/claims", **override)[0]], [403, 403])


def a_page_links_its_json(room, claim):
    for query in "", "?as_of=4000000000":
        page = f"/de/claim/{claim}/{query}"
        (link,) = re.findall(
            r'<link rel="alternate" type="application/json" href="(.*?)"',
            room.node.request(page).data.decode())
        path = urllib.parse.urljoin(page, link)
        same(path, f"/api/v1/claims/{claim}/chain.json{query}")
        same(room.node.request(path).status, 200)


def records_are_as_signed(api, record):
    found = api.get(f"records/{record}/record.json")
    same(found, document(api.room.run("show", record, "--json")))
    head, _, payload, _ = cbor2.loads(api.get(f"records/{record}/envelope")).value
    for member, data in (
            ("id_hex", cbor2.dumps(["Signature1", head, b"assay/1", payload])),
            ("body_hash", api.get(f"records/{record}/body"))):
        same(hashlib.sha256(data).hexdigest(), found[member])


def a_team_has_the_history_of_its_keys(api, team):
    run = api.room.run
    run("key", "new", "--name", "ben")
    run("team", "member", "ben", "--name=Ben Secret", "--role=checker",
        "--as=harbor")
    claim = run("claim", "add", "--text", "Forged words.", "--as=ben")
    api.get(f"claims/{claim}/revocation", 404)
    run("team", "revoke", "ben", "--nothing-good", "--as=harbor")
    same(b"Forged" in api.get(f"claims/{claim}/revocation"), False)
    claim = run("claim", "add", "--text", "Private words.", "--as=harbor")
    api.get(f"claims/{claim}/takedown", 404)
    run("takedown", claim, "--as=harbor")
    same(b"Private" in api.get(f"claims/{claim}/takedown"), False)
    same(b"Private" in api.get(f"records/{claim}/changes"), False)
    run("team", "rotate", "--no-passphrase", "--as=harbor")
    same(team in [one["id"] for one in api.get("teams.json")["teams"]], True)
    grants = api.get(f"teams/{team}/team.json")["grants"]
    same([(grant["state"], grant["name"]) for grant in grants],
         [("ended", None), ("ended", None), ("in-force", None)])
    api.room.run("verify", api.room.write("desk.proof", api.get(f"teams/{team}/proof")))
    first = api.get(f"teams/{team}/keys.json", limit=2)
    rest = api.get(f"teams/{team}/keys.json", after=first["next"])
    same([record["kind"] for record in first["records"] + rest["records"]],
         ["found", "member", "revoke", "rotate"])
    same((rest["next"], "Secret" in str(first)), (None, False))


def changes_come_once_and_in_order(api):
    page = {"next": 0, "has_more": True}
    records = []
    while page["has_more"]:
        page = api.get("changes", after=page["next"], limit=7)
        records += page["records"]
    same([record["lsn"] for record in records], list(range(1, page["next"] + 1)))
    same(api.get("changes", after=page["next"])["records"], [])
    return records


def reviews_come_in_pages(api, team, verdict):
    review = api.get(f"verdicts/{verdict}/claimreview.json")
    whole = api.get(f"teams/{team}/feed.json")["dataFeedElement"]
    same(review["url"] in [one["item"][0]["url"] for one in whole], True)
    link, elements = "<feed.json?limit=1>", []
    while link:
        path = f"teams/{team}/{re.match('<(.*)>', link)[1]}"
        elements += api.get(path)["dataFeedElement"]
        link = api.response.headers["Link"]
    same(elements, whole)


def a_saved_page_is_released_and_never_runs(api):
    room = api.room
    for data in SVG, PNG:
        capture = room.run("capture", room.write("bin", data), "--as=harbor",
                           "--media-type=image/png")
        api.get(f"captures/{capture}/bytes", 403)
        api.get(f"captures/{capture}/picture", 403)
        room.run("room", "release", capture)
        same(api.get(f"captures/{capture}/bytes"), data)
        same(api.response.headers["Content-Disposition"], "attachment")
        same("sandbox" in api.response.headers["Content-Security-Policy"], True)
        api.get(f"captures/{capture}/picture", 200 if data == PNG else 404)
    room.run("erase", capture, "--reason=Gone.")
    api.get(f"captures/{capture}/bytes", 404)


def a_page_leads_to_its_card(api, team, claim):
    home = api.get(f"/claim/{claim}/oembed.json")["provider_url"]
    for root, language in itertools.product(("", f"desks/{team}/"), ("", "de/")):
        room = root + language
        page = api.ask(f"/{room}claim/{claim}/").data.decode()
        link, = re.findall(r'json\+oembed"[^>]* href="([^"]*)"', page)
        found = json.loads(api.ask(
            "/" + html.unescape(link).removeprefix(home)).data)
        check(f'<iframe src="{home}{room}card/{claim}/' in found["html"], found)
        same(json.loads(api.ask(
            f"/{root}api/v1/oembed?url="
            f"{home}{room}claim/{claim}%3Futm_source=chat").data), found)
    url = f"{home}claim/{claim}/"
    for limit, size in (0, (640, 340)), (300, (300, 300)), (500, (500, 340)):
        found = api.get("oembed", url=url, maxwidth=limit, maxheight=limit)
        same((found["width"], found["height"]), size)
        check(f'height="{size[1]}"' in found["html"] and
              f"max-width:{size[0]}px" in found["html"], found)
    api.get("oembed", 400)
    api.get("oembed", 400, url=url, maxwidth="wide")
    api.get("oembed", 400, url=url, as_of="2999-01-01")
    api.get("oembed", 501, url=url, format="xml")
    for other in (home, "://", "claim", url + "report/", url[:-2],
                  f"https://other.example/claim/{claim}/"):
        api.get("oembed", 404, url=other)
    api.get(f"/claim/{claim}/oembed.json", url=f"https://old.example/claim/{claim}")
    api.get(f"/claim/{claim}/oembed.json", 404, url=home)


def the_sample_thread_is_served(folder, start):
    room = new_ledger(folder, "room")
    for key in "inland", "harbor":
        room.run("key", "new", "--name", key)
        team = room.run("team", "found", "--hold=no", "--as", key,
                        f"--name={key.title()} Desk (sample)")
    ids = dict(line.split() for line in room.run("load", str(
        SOURCE / "samples/rare-earths-thread/manifest.json")).splitlines())
    api = Api(serve(room, start))
    verdict = next(one["id"] for one in changes_come_once_and_in_order(api) if
                   one["kind"] == "verdict" and one["speaker"]["team"] == team)
    a_chain_is_that_of_the_command_line(api, ids["ai-roi-95"])
    a_page_links_its_json(api.room, ids["ai-roi-95"])
    googles_long_query_is_a_readers_search(api.room, ids["ai-roi-95"])
    a_page_leads_to_its_card(api, team, ids["ai-roi-95"])
    records_are_as_signed(api, verdict)
    reviews_come_in_pages(api, team, verdict)
    a_saved_page_is_released_and_never_runs(api)
    a_team_has_the_history_of_its_keys(api, team)
    key = room.json("chain", ids["ai-roi-95"])["sources"][0]["page_key"]
    api.get(f"cited/{key}/verdicts.json")
    for path in ("claims", "openapi.json", "/feed.atom", f"/team/{team}/feed.atom",
                 "/corrections/feed.atom", f"/team/{team}/corrections/feed.atom"):
        api.get(path)
    same(api.unasked, set())
    room.node.end()


def paths_with(api, word, *ids):
    """The paths whose answer has the word, for any of the ids."""
    return {path for path in api.description["paths"] for one in ids
            if word in api.ask(path.replace("{id}", one)).data}


def words_are_served_only_while_public(folder, start):
    room = new_ledger(folder, "room")
    team = room.new_team("Harbor")
    room.run("team", "profile", "--hold=yes")
    api = Api(serve(room, start))
    claim = room.add_claim("Zebras fly.")
    verdict = room.run("verdict", "add", claim, "--rating=false",
                       "--rationale=Zebras walk.")
    ids = team, claim, verdict
    same(paths_with(api, b"Zebras", *ids), set())
    embed = f"/claim/{claim}/oembed.json"
    api.get(embed, 404)
    before = api.get("changes")
    same(before["claims"], [])
    room.run("publish", verdict)
    same(api.get("changes", after=before["next"])["claims"], [claim])
    public = paths_with(api, b"Zebras", *ids)
    same(len(public), 10)
    api.get(embed)
    room.run("hide", claim)
    api.get(embed, 404)
    same(paths_with(api, b"Zebras", *ids), set())
    room.run("hide", claim, "--undo")
    same(paths_with(api, b"Zebras", *ids), public)
    room.run("erase", claim, "--all", "--reason=Zebras have sued.")
    api.get(embed, 404)
    same(paths_with(api, b"Zebras", *ids), set())
    room.node.end()


def a_follower_learns_of_takedowns(folder, start):
    room = new_ledger(folder, "room")
    team = room.new_team("Harbor")
    one, two, three = (room.add_claim(f"Claim {n}.") for n in range(3))
    verdict = room.run("verdict", "add", three, "--rating=false", "--rationale=No.")
    room.run("team", "profile", "--hold=yes")
    hidden_draft, erased_draft = (room.add_claim(text) for text in "AB")
    api = Api(serve(room, start))
    page = {"next": 0, "takedowns_next": 0}

    def ask():
        page.update(api.get("changes", after=page["next"], limit=1,
                            takedowns=page["takedowns_next"]))
        return {each["id"]: (each["claim"], each["change"]) for each in page["takedowns"]}

    def follow():
        told = ask()
        while page["has_more"]:
            told |= ask()
        return told

    same(follow(), {})
    for record in one, verdict, hidden_draft:
        room.run("hide", record, "--reason=Secret")
    for record in two, erased_draft:
        room.run("erase", record, "--reason=Secret")
    wanted = {one: (one, "hidden"), two: (two, "erased"), verdict: (three, "hidden")}
    same(follow(), wanted)
    same(follow(), {})
    same(api.get("changes")["takedowns"], [])
    same(b"Secret" in room.node.request("/api/v1/changes?takedowns=0").data, False)

    room.run("hide", one, "--undo")
    ask()
    room.run("hide", verdict, "--undo")  # In the middle of a pass.
    wanted |= {one: (one, "restored"), verdict: (three, "restored")}
    same(follow(), wanted)
    room.run("team", "profile", "--hold=no")
    room.run("key", "new", "--name", "ben")
    room.run("--as", "harbor", "team", "member", "ben", "--name", "Ben", "--role", "editor")
    old_name, _ = (room.run("--as", "ben", "name", "set", name) for name in ("Real Name", "Staff"))
    room.run("erase", old_name, "--reason=Secret")
    same(follow()[old_name], (None, "erased"))
    room.run("hide", team)
    same(follow()[team], (None, "hidden"))
    for wrong in "", "1", page["takedowns_next"][:-2], page["takedowns_next"] + "00":
        same(api.get("changes", 400, takedowns=wrong)["detail"].split()[0], "takedowns")
    room.node.end()


if __name__ == "__main__":
    main([the_sample_thread_is_served, words_are_served_only_while_public,
          a_follower_learns_of_takedowns])
