# SPDX-License-Identifier: Apache-2.0
"""Which notices of stale verdicts are given, and where."""

import pathlib

from driver import check, found_in, main, new_desk, same, until
from integration.publishing.origins import ADDRESS, QUOTE, Story, retract, save, source, stale
from conformance.reading.small_pdf import pdf
from integration.quoting.pages import pdf_of
from integration.threads.samples import FOLDER


def judge_on(desk, capture, words):
    claim = desk.add_claim("It is so.")
    cited = source(desk, claim, "--capture", capture, "--quote", words)
    return claim, desk.add_verdict(claim, "false", "No.", "--cite", cited)


def partner_of(folder, desk):
    partner = new_desk(folder, "partner").trust(desk.team)
    partner.run("import", desk.export())
    return partner


def verified(desk, claim):
    return desk.run("verify", desk.export("prove", claim))


def a_post_is_compared_with_its_thread(folder, start):
    desk = new_desk(folder)
    page = (FOLDER / "hn.html").read_text()

    def save_with(old, new):
        return desk.run("capture", desk.write("hn.html", page.replace(old, new)),
                        "--url", "https://news.ycombinator.com/item?id=1")

    claim, verdict = judge_on(desk, save_with("", ""), "It never sank")
    partner = partner_of(folder, desk)
    partner.add_verdict(claim, "false", "So.", "--rests-on", verdict)
    gone = {verdict: "quote-gone"}
    missing = page[page.rindex("<table>"):], ""
    for change, expected in ((missing, {}), (("never sank", "sank"), gone), (missing, gone),
                             (("café", "pub"), {})):
        save_with(*change)
        same(stale(desk), expected)
    home = start(desk, "--allow", "open", "--http", "127.0.0.1:0")
    away = start(partner, "--peer", home.address())

    def is_told():
        return b"missing from a newer copy" in home.get(f"/claim/{claim}/")[1]

    same(is_told(), False)
    save_with("&gt; Ferries are safe.<p>It never sank, says the café &lt;b&gt;.", "[deleted]")
    check(verdict[:16] in desk.said, desk.said)
    until(is_told, "the cached page has the notice")
    partner.run("chain", f"http://{home.http_address()}/claim/{claim}/", "--allow-private")
    check("a verdict is stale" in partner.said, partner.said)
    until(lambda: stale(partner), "the partner is told")
    away.end()
    home.end()


def a_proof_leaves_out_what_was_taken_back(folder, _):
    desk = new_desk(folder)
    whole, part = desk.add_claim("A bus was stolen."), desk.add_claim("Zora drove it.")
    desk.run("link", part, "part-of", whole)
    verdict = desk.add_verdict(part, "false", "Zora was ill.")
    for words in ("hide", part), ("takedown", part), ("takedown", verdict):
        same(found_in(desk.export("prove", whole), {"Zora"}), {"Zora"})
        desk.run(*words)
        same(found_in(desk.export("prove", whole), {"Zora"}), set())
        desk.run(*words, "--undo")
    desk.run("takedown", desk.add_verdict(whole, "false", "Quill saw it."))
    same(found_in(desk.export("prove", whole), {"Quill"}), set())
    check("A bus was stolen." in verified(desk, whole), "the rest is sound")


def a_pdf_is_compared(folder, start):
    desk = new_desk(folder)

    def save_pdf(*lines):
        return desk.run("capture", desk.write("study.pdf", pdf(*lines)), "--url", ADDRESS)

    claim, verdict = judge_on(desk, save_pdf("Audit.", QUOTE), QUOTE)
    save_pdf("A new preface. It has", "four lanes.")
    save_pdf()
    same(stale(desk), {})
    save_pdf("It has two lanes.")
    home = start(desk, "--http", "127.0.0.1:0")
    check(b"missing from a newer copy" in home.get(f"/claim/{claim}/")[1], "the page")
    same(stale(desk), {verdict: "quote-gone"})
    home.end()


def a_newer_pdf_may_strike_the_quote_out(folder, _):
    desk = new_desk(folder)

    def save_pdf(*drawn):
        file = desk.write("law.pdf", pdf_of([(60, 700, QUOTE, 12), *drawn]))
        return desk.run("capture", file, "--url", ADDRESS)

    _, verdict = judge_on(desk, save_pdf(), QUOTE)
    save_pdf("60 698.5 200 0.8 re f")
    same(stale(desk), {})
    save_pdf("60 703.5 200 0.8 re f")
    same(stale(desk), {verdict: "quote-gone"})


def saving_once_more_is_no_news(folder, _):
    it = Story(folder)
    save(it.desk, "RETRACTED")
    it.judge("--update", "We counted them ourselves.")
    save(it.desk, "Still RETRACTED")
    same(stale(it.desk), {})


def a_partner_could_not_know_of_a_draft(folder, _):
    it = Story(folder)
    it.desk.run("team", "profile", "--hold", "yes")
    copy = save(it.desk, "RETRACTED")
    partner = partner_of(folder, it.desk)
    theirs = partner.add_verdict(it.claim, "false", "So.", "--rests-on", it.verdict)
    it.desk.run("publish", copy, "--yes")
    partner.run("import", it.desk.export("export", "--all", "--captures"))
    same(stale(partner), {theirs: "quote-gone"})


def a_basis_on_another_claim_loses_a_cited_source(folder, _):
    it = Story(folder)
    partner = partner_of(folder, it.desk)
    claim = partner.add_claim("Traffic is slow.")
    theirs = partner.add_verdict(claim, "mixed", "So.", "--rests-on", it.verdict)
    retract(it.desk, it.blog)
    partner.run("import", it.desk.export())
    same(stale(partner), {theirs: "withdrawn"})
    check("perhaps stale" in verified(partner, claim), "the proof")


def retract_and_verify_name_the_verdict(folder, _):
    it = Story(folder)
    for *options, is_stale in ("--dry-run", "--erase", False), ("--yes", True):
        told = it.desk.attempt("retract", it.study, "--reason", "No.", *options).stderr
        check(f"This makes {it.verdict[:14]}" in told, told)
        same("! stale" in verified(it.desk, it.claim), is_stale)
    source(it.desk, it.claim, *it.quoted)
    check("stale" not in verified(it.desk, it.claim), "an edit is no withdrawal")
    retract(it.desk, it.page)
    check("! stale" in verified(it.desk, it.claim), "the page is withdrawn")


def a_proof_says_whose_links_it_shows(folder, _):
    it = Story(folder)
    other = partner_of(folder, it.desk)
    made_up = source(other, it.claim, "--url", "https://made-up.example/")
    other.run("link", it.study, "rests-on", made_up)
    retract(other, made_up)
    other.run("link", other.add_claim("It is red."), "part-of", it.claim)
    whole = verified(other, it.claim).lower().split("part 1 of 1")[0]
    sources, links = whole.split("linked claims")
    check("stale" not in whole and "traced by partner" in sources, whole)
    check("part-of" in links and "signed for partner" in links, links)


def a_blacked_out_article_keeps_its_origin(folder, _):
    it = Story(folder)
    data = source(it.desk, it.claim, "--url", "https://data.example/")
    it.desk.run("link", it.study, "rests-on", data)
    it.desk.run("blackout", it.claim, "--words", "Kim Child", "--yes")
    same(list(it.origins()), [data])
    check("stale" not in verified(it.desk, it.claim), "a black-out is no withdrawal")
    retract(it.desk, data)
    same(stale(it.desk), {it.verdict: "withdrawn"})
    check("! stale" in verified(it.desk, it.claim), "the proof")


def a_blackout_reaches_newer_copies_and_traces_from_other_checks(folder, _):
    it = Story(folder)
    desk = it.desk
    save(desk, "Retracted by Kim Child.")
    other = desk.add_claim("It is narrow.")
    article = source(desk, other, "--url", "https://news.example/")
    desk.run("link", article, "rests-on", it.study, "--note", "It names Kim Child.")
    desk.run("blackout", it.claim, "--words", "Kim Child", "--yes")
    same(found_in(desk.export("export", "--all", "--captures"), ["Kim Child"]), set())
    same([each["resting"] for each in desk.json("chain", other)["origins"]], [[article]])


def a_trace_goes_with_the_check_of_its_basis(folder, start):
    it = Story(folder)
    desk = it.desk
    other = desk.add_claim("It is narrow.")
    article = source(desk, other, "--url", "https://news.example/")
    verdict = desk.add_verdict(other, "false", "No.", "--cite", article)
    desk.run("link", article, "rests-on", it.study, "--note", "It names Kim Child.")
    told = desk.attempt("retract", it.claim, "--all", "--reason", "No.", "--dry-run").stderr
    check(f"This makes {verdict[:14]}" in told and told.count("This makes") == 1, told)
    home = start(desk, "--http", "127.0.0.1:0")

    def is_in_proof():
        status, body, *_ = home.get(f"/api/v1/claims/{other}/proof")
        same(status, 200)
        return b"Kim Child" in body

    same(is_in_proof(), True)
    desk.run("takedown", it.claim, "--reason", "No.", "--yes")
    until(lambda: not is_in_proof(), "the note has left the proof")
    home.end()


def a_memo_keeps_old_causes_and_takes_new_ones(folder, _):
    it = Story(folder)
    save(it.desk, "RETRACTED")
    for number in range(64):
        it.desk.add_claim(f"It has {number} lamps.")
    for _ in range(2):
        same(stale(it.desk), {it.verdict: "quote-gone"})
    memo, = pathlib.Path(folder).rglob("doubt-causes")
    retract(it.desk, it.blog)
    same(stale(it.desk), {it.verdict: "withdrawn"})
    memo.write_bytes(memo.read_bytes()[:-8])
    same(stale(it.desk), {it.verdict: "withdrawn"})


if __name__ == "__main__":
    main([
        a_post_is_compared_with_its_thread,
        a_proof_leaves_out_what_was_taken_back,
        a_newer_pdf_may_strike_the_quote_out,
        a_pdf_is_compared,
        saving_once_more_is_no_news,
        a_partner_could_not_know_of_a_draft,
        a_basis_on_another_claim_loses_a_cited_source,
        retract_and_verify_name_the_verdict,
        a_proof_says_whose_links_it_shows,
        a_blacked_out_article_keeps_its_origin,
        a_blackout_reaches_newer_copies_and_traces_from_other_checks,
        a_trace_goes_with_the_check_of_its_basis,
        a_memo_keeps_old_causes_and_takes_new_ones,
    ])
