# SPDX-License-Identifier: Apache-2.0
"""Options that change what is signed or what is shown do so: each is given on
a command line, and its effect is looked up in what --json prints."""
import os
import sys
import tempfile
import time

from driver import Ledger, next_second


def body_of(desk, record):
    return desk.json("show", record)["body"]


def a_capture_says_what_it_is_and_when(desk):
    path = os.path.join(desk.folder, "page")
    with open(path, "w", encoding="ascii") as file:
        file.write("The harbour closes.")
    body = body_of(desk, desk.run("capture", path, "--as", "ann"))
    assert body["media_type"] != "application/x-harbour", body
    body = body_of(desk, desk.run(
        "capture", path, "--as", "ann", "--media-type", "application/x-harbour",
        "--published", "2024-02-29", "--captured-at", "2024-03-01T10:20:30Z"))
    assert body["media_type"] == "application/x-harbour", body
    assert body["published"] == "2024-02-29", body
    assert body["captured_at"] == "2024-03-01T10:20:30Z", body


def a_verdict_names_its_article_and_language(desk, claim):
    body = body_of(desk, desk.run(
        "verdict", "add", claim, "--as", "ann", "--rating", "false",
        "--rationale", "Nee.", "--review-url", "https://desk.example/1",
        "--lang", "nl"))
    assert body["review_url"] == "https://desk.example/1", body
    assert body["lang"] == "nl", body


def source(desk, claim, number):
    return desk.run("source", "add", claim, "--as", "ann", "--stance",
                    "refutes", "--url", f"https://b.example/{number}")


def a_chain_is_shown_as_of_a_time(desk, claim, before):
    """before: sources that were received already."""
    middle = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    next_second()
    late = source(desk, claim, "late")
    then = desk.json("chain", claim, "--as-of", middle)
    now = desk.json("chain", claim)
    assert then["as_of"] == middle and now["as_of"] is None, (then, now)
    assert then["sources_total"] == len(before), then
    assert now["sources_total"] == len(before) + 1, now

    def ids(chain):
        return {entry["record"]["id"] for entry in chain["sources"]}

    assert ids(then) == set(before), then
    assert ids(now) == set(before) | {late}, now
    assert then["verdicts"] == [] and now["verdicts"] == [], (then, now)
    return late


def a_chain_is_shown_in_pages(desk, claim, sources):
    seen = []
    words = ["chain", claim, "--limit", "2"]
    after = []
    while True:
        page = desk.json(*words, *after)
        entries = [entry["record"]["id"] for entry in page["sources"]]
        assert page["sources_total"] == len(sources), page
        assert 0 < len(entries) <= 2, page
        seen += entries
        if page["sources_next"] is None:
            break
        after = ["--after", str(page["sources_next"])]
    assert seen == sources, (seen, sources)


def each_list_goes_on(desk, claim):
    """A challenge to a verdict on the second page: what the text, the graph
    and the document name leads there."""
    verdicts = [desk.run("verdict", "add", claim, "--as", "ann", "--rating",
                         "true", "--rationale", text, "--beside")
                for text in "abc"]
    replies = [desk.run("challenge", verdicts[2], "--as", "ben", "--reason",
                        text) for text in "def"]
    words = ["chain", claim, "--limit", "2"]
    first = desk.json(*words)
    after = ["--after", str(first["verdicts_next"])]
    assert first["verdicts_more"] == 1, first
    for form in ([], ["--dot"]):
        text = " ".join(desk.run(*words, *form).split())
        assert "For 1 more verdict " in text and " ".join(after) in text, text
    second = desk.json(*words, *after)["verdicts"]
    shown = [entry["record"]["id"] for entry in second[0]["challenges"]]
    behind = ["--after", str(second[0]["challenges_next"])]
    assert " ".join(["add", *behind]) in desk.run(*words, *after)
    third = desk.json(*words, *after, *behind)["verdicts"]
    shown += [entry["record"]["id"] for entry in third[0]["challenges"]]
    assert shown == replies, (shown, replies)
    # The verdict that they answer is not on the first page.
    desk.run(*words, *behind, code=2)
    desk.run(*words, "--after", "99999", code=2)


def nothing_good_fells_all_of_a_key(desk):
    def stands(record):
        return desk.json("show", record)["state"]["stands"]

    mine, his = [desk.run("claim", "add", "--as", key, "--text", "It rains.",
                          "--url", "https://a.example/")
                 for key in ("ann", "ben")]
    assert stands(mine) and stands(his)
    desk.run("team", "revoke", "ben", "--as", "ann", code=2)
    revocation = desk.run("team", "revoke", "ben", "--as", "ann",
                          "--nothing-good")
    assert desk.json("show", revocation)["grant"]["last"] == []
    assert stands(mine) and not stands(his)


def main():
    with tempfile.TemporaryDirectory() as folder:
        desk = Ledger(folder)
        desk.run("init")
        for key in ("ann", "ben"):
            desk.run("key", "new", "--name", key, "--no-passphrase")
        desk.run("team", "found", "--name", "Desk", "--as", "ann")
        desk.run("team", "member", "ben", "--as", "ann", "--name", "Ben",
                 "--role", "checker")
        claim = desk.run("claim", "add", "--as", "ann", "--text",
                         "The sea is dry.", "--url", "https://a.example/")
        sources = [source(desk, claim, number) for number in range(4)]
        sources.append(a_chain_is_shown_as_of_a_time(desk, claim, sources))
        a_chain_is_shown_in_pages(desk, claim, sources)
        each_list_goes_on(desk, claim)
        a_capture_says_what_it_is_and_when(desk)
        a_verdict_names_its_article_and_language(desk, claim)
        nothing_good_fells_all_of_a_key(desk)


if __name__ == "__main__":
    sys.exit(main())
