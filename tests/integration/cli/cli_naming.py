# SPDX-License-Identifier: Apache-2.0
"""A claim is named by what people have. Commands that sign never guess."""
import urllib.parse

from driver import SOURCE, Ledger, check, main, new_desk, new_ledger, same, web

PRIVATE = "--allow-private"
RATE = ("--rating=false", "--rationale=See the gazette.")


def load_the_sample(folder):
    """Loads the sample thread; returns its ledger and the ids by their keys."""
    ledger = new_ledger(folder, "sample")
    for desk in ("Harbor", "Inland"):
        ledger.run("key", "new", "--name", desk, stdin="")
        ledger.run("team", "found", "--hold=no", "--name",
                   f"{desk} Desk (sample)", "--as", desk)
    loaded = ledger.run("load", SOURCE / "samples/rare-earths-thread/manifest.json")
    return ledger, dict(map(str.split, loaded.splitlines()))


def named(ledger, text):
    return ledger.json("chain", *text.split())["claim"]["record"]["id"]


def add(desk, text, *options):
    return desk.run("claim", "add", "--text", text, *options)


def the_sample_is_found_by_a_few_words(folder, _start):
    ledger, ids = load_the_sample(folder)
    for words, key in (("ASML magnet usage", "asml-magnets"),
                       ("95% AI ROI statistic", "ai-roi-95"),
                       ("Mountain Pass permit story", "mountain-pass")):
        same(named(ledger, words), ids[key])
    for several in "export controls", ids["thread"]:
        same(ledger.run("chain", several, code=1), "")
        check(ids["effective-date"][:14] in ledger.said, ledger.said)
    for none in ("", "?!", "China moon cheese", "ASML does not use rare earths "
                 "for magnets in its lithography machines."):
        same(ledger.run("chain", none, code=2), "")
    same(ledger.run("search", "ASML magnet usage", code=1), "")
    check(ids["asml-magnets"][:14] in ledger.said, ledger.said)


def reading_commands_share_the_names(folder, _start):
    desk = new_desk(folder)
    post = "https://forum.example/t/7#post-11"
    whole = add(desk, "The quarry lost its permit and was sold.", "--url", post)
    part = add(desk, "The quarry lost its permit.")
    desk.refuses("several claims", "chain", "quarry permit", code=1)
    link = desk.run("link", "the quarry lost its permit", "part-of", "was sold")
    source = desk.run("source", "add", post, "--stance=context",
                      "--url=https://gazette.example/1")
    verdict = desk.run("verdict", "add", post, *RATE)
    check("--cite-all" in desk.said, desk.said)
    for text in ("quarry permit", "quarry permits story", post, verdict[:16],
                 source, "https://gazette.example/1", "gazette"):
        same(named(desk, text), whole)
    same(named(desk, "The quarry lost its permit."), part)
    same(desk.json("show", f"https://a.example/de/card/{part}/")["id"], part)
    same(desk.json("verify", desk.export("prove", verdict))["proof_of"], whole)
    desk.export("export", "quarry permit")
    desk.run("verify", "quarry permit")
    for file in "quarry permit.proof", "quarry permit proof", "my proof":
        desk.refuses("cannot be opened", "verify", file, code=4)
    desk.export("prove", "quarry permits story")
    check(whole[:14] in desk.said, desk.said)
    desk.run("retract", link, "--reason=No.")
    desk.refuses("several claims", "chain", "quarry permit", code=1)


def signing_takes_only_what_is_certain(folder, _start):
    desk = new_desk(folder)
    thread = "https://forum.example/t/7"
    old = add(desk, "The quarry has no permit.", "--url", thread + "#post-11")
    add(desk, "The quarry is closed.")
    stranger = new_desk(folder, "stranger")
    add(stranger, "The quarry")
    desk.run("import", stranger.export())
    source = desk.run("source", "add", "no permit", "--stance=context",
                      "--url=https://gazette.example/1")
    desk.refuses("several claims", "verdict", "add", "the quarry", *RATE, code=1)
    for unsure in ("", "quarry permit", "no permits", "no permi", source, thread,
                   thread + "#post-12", "https://gazette.example/1"):
        desk.run("verdict", "add", unsure, *RATE, code=2)
    desk.refuses("no source", "verdict", "add", "closed", "--cite-all", *RATE, code=3)
    desk.run("list", "verdicts", code=1)
    rumour = desk.run("source", "add", old, "--stance=context", "--url=https://rumour.example/")
    desk.run("retract", rumour, "--reason=No.")
    desk.run("hide", desk.run("source", "add", old, "--stance=context", "--url=https://libel.example/"))
    new = desk.run("claim", "correct", "no permit", "--text=The pit has no permit.")
    verdict = desk.run("verdict", "add", "no permit", "--cite-all", *RATE)
    same({one["id"] for one in desk.json("show", verdict)["about"]}, {new, source})


def signed_on(desk, text):
    return desk.json("show", desk.run("verdict", "add", text, *RATE))["about"][0]["id"]


def signing_keeps_signs_and_negations(folder, _start):
    desk = new_desk(folder)
    for text, wrong, why, right in (
            ("No vaccines cause autism.", "vaccines cause autism", "negation", "no vaccines"),
            ("The mayor can't swim.", "The mayor can", "negation", "can't swim"),
            ("Growth was -5%.", "Growth was 5%.", "sign", "was \u22125%"),
            ("It made -$7 million.", "$7 million", "sign", "made -$7"),
            ("It costs $8.", "It costs \u20ac8.", "sign", "it costs"),
            ("Turnout was <9%.", "Turnout was >9%.", "sign", "turnout"),
            ("COVID-19 hit 2.6% of us.", "6% of us", "sign", "covid 19 hit 2.6")):
        claim = add(desk, text)
        desk.refuses(why, "verdict", "add", wrong, *RATE, code=2)
        same(signed_on(desk, right), claim)
    claim = add(desk, "Growth was 5%.")
    same(signed_on(desk, "growth was 5%"), claim)


def signing_is_wary_of_other_teams(folder, _start):
    desk, other = new_desk(folder), new_desk(folder, "other")
    text, post, review = "The mill is sold.", "https://post.example/1", "https://post.example/2"
    own, claim = add(desk, "The pit is deep."), add(other, text, "--url", post)
    other.run("import", desk.export())
    other.run("verdict", "add", own, *RATE, "--review-url", review)
    desk.run("import", other.export())
    for name in "mill", text, post, review:
        desk.run("verdict", "add", name, *RATE, code=2)
    desk.trust(other.team)
    desk.refuses("another team's", "verdict", "add", "mill", *RATE, code=2)
    for name in text, post:
        same(signed_on(desk, name), claim)
    second = desk.new_team("Second")
    desk.refuses("give its id", "--as=second", "--team", second,
                 "verdict", "add", "pit", *RATE, code=2)


def add_quoted_check(desk):
    page = desk.write("page.html", "<p>It cost 90 million, says the mayor.</p>")
    capture = desk.run("capture", page, "--url=https://post.example/1")
    claim = add(desk, "The bridge was dear.", "--capture", capture, "--quote=90 million")
    desk.run("source", "add", claim, "--stance=context", "--url=https://audit.example/")
    desk.run("verdict", "add", claim, *RATE)
    return claim


def shows_the_check(folder, url):
    nobody = Ledger(folder, "nobody")
    shown = nobody.run("chain", url, PRIVATE)
    for words in "gazette", "says the mayor", "audit.example":
        check(words in shown, shown)
    check(not nobody.path.exists(), "a ledger was made")


def a_page_needs_no_ledger(folder, start):
    desk = new_desk(folder)
    claim = add_quoted_check(desk)
    node = start(desk, "--http=127.0.0.1:0")
    for path in (f"claim/{claim}", f"de/claim/{claim[:14]}/?a=b#c", f"card/{claim}/",
                 f"desks/{desk.team}/ar/claim/{claim}/"):
        shows_the_check(folder, node.url() + path)
    desk.run("site", f"{folder}/site", "--url=https://a.example/checks/")
    path = f"api/v1/claims/{claim}/proof"
    static = web.Web({"/checks/" + path: web.answer((desk.folder / "site" / path).read_bytes())})
    shows_the_check(folder, static.url(f"/checks/fr/claim/{claim}/index.html"))
    page = f"{node.url()}claim/{claim}/"
    desk.refuses(PRIVATE, "chain", page, code=3)
    desk.run("takedown", claim)
    desk.refuses("taken this claim down", "chain", page, PRIVATE, code=1)


def a_room_is_not_believed(folder, start):
    desk = new_desk(folder)
    claim, other = add_quoted_check(desk), add(desk, "Another claim.")
    node = start(desk, "--http=127.0.0.1:0")
    proof = node.get(f"/api/v1/claims/{claim}/proof")[1]
    desk.run("verify", "-", stdin=proof, text=False)
    liar = web.Web({
        f"/api/v1/claims/{other}/proof": web.answer(proof),
        f"/api/v1/claims/{claim}/proof": web.answer(proof.replace(b"mayor", b"judge"))})
    desk.refuses("no valid proof", "chain", liar.url(f"/claim/{other}/"), PRIVATE, code=1)
    page = liar.url(f"/claim/{claim}/")
    shown = desk.run("chain", page, PRIVATE, code=1)
    check("was changed" in shown and "judge" not in shown, shown)
    found = desk.json("verify", page, PRIVATE, code=1)
    same([found["is_good"], found["passages"][0]["is_good"]], [False, False])


def a_short_id_tells_only_of_what_is_shown(folder, start):
    desk = new_desk(folder)
    claim, hidden = add(desk, "Shown."), add(desk, "Hidden.")
    desk.run("hide", hidden)
    desk.run("team", "profile", "--hold=yes")
    draft = add(desk, "A draft.")
    node = start(desk, "--http=127.0.0.1:0")
    for form, whole in (("/claim/{}/?a=b", claim), ("/de/claim/{}/report/", claim),
                        ("/team/{}/", desk.team)):
        path = form.format(whole[:14])
        location = node.request(path).headers["Location"]
        same(urllib.parse.urljoin(path, location), form.format(whole))
    for secret in hidden, draft, "claim1qqqqqqqq":
        for form in "/claim/{}/", "/api/v1/claims/{}/proof":
            same(node.request(form.format(secret[:14])).status, 404)


if __name__ == "__main__":
    main([the_sample_is_found_by_a_few_words, reading_commands_share_the_names,
          signing_takes_only_what_is_certain, signing_keeps_signs_and_negations,
          signing_is_wary_of_other_teams, a_page_needs_no_ledger,
          a_room_is_not_believed, a_short_id_tells_only_of_what_is_shown])
