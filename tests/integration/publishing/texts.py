# SPDX-License-Identifier: Apache-2.0
"""Every text begins with the check as it is now, and a replaced address has no
rating. The short stories of stories/history read the full chain after other acts."""

import json
import re
import urllib.parse

from driver import check, main, new_desk, same, until

EARLIER = "You named an earlier version."
REVERSAL = "--rating=true", "--correction=We misread it."
WRONG, RIGHT = "https://social.example/bystander/1", "https://social.example/mayor/2"
WORDS = "The new school on the hill costs nine million."


def rated(desk, text=WORDS, url=WRONG):
    claim = desk.run("claim", "add", "--text", text, "--url", url, "--speaker", "Mayor Olm")
    return claim, desk.add_verdict(claim, "false", "The budget says otherwise.")


def section(text, heading):
    found = re.search(rf"(?ms)^[├└]─ {heading}(.*?)(?=^[├└]─ |\Z)", text)
    return re.findall(r"(?i)\b(true|false)\b", found[1]) if found else []


def the_full_chain_is_todays_from_every_id(folder, _):
    desk = new_desk(folder)
    claim, first = rated(desk, "The fery is free.")
    second = desk.run("edit", claim, "--text=The ferry is free.", "--minor").split()[0]
    middle = desk.json("chain", claim)["shown_wording"]
    last = desk.run("edit", claim, "--speaker=Deputy Marsh", *REVERSAL).split()[0]
    today = desk.json("chain", claim)["shown_wording"]
    for name in claim, middle, first, second, WRONG, today, last:
        text = desk.run("chain", name)
        head = " ".join(text.split("├─")[0].split())
        check("The ferry is free." in head and "Deputy Marsh" in head, text)
        same(EARLIER in head, name not in (WRONG, today, last))
        same(section(text, "Overall"), ["true"])
        same(section(text, "Current verdicts"), ["TRUE"])
        boxes = re.findall(r'label="(VERDICT: \w+\\l(?:✗ an earlier version)?)',
                           desk.run("chain", name, "--dot"))
        same(sorted(boxes), 2 * ["VERDICT: false\\l✗ an earlier version"] + ["VERDICT: true\\l"])
    same([each["rating"] for each in desk.json("chain", claim)["verdicts"]], ["false"])


def a_verdict_stays_current_beside_a_new_place(folder, _):
    desk = new_desk(folder)
    claim, verdict = rated(desk)
    desk.run("claim", "correct", claim, "--add-place", "--url", RIGHT)
    text = desk.run("chain", verdict)
    check(RIGHT in text and EARLIER not in text, text)
    same((section(text, "Current verdicts"), section(text, "Joined claims")), (["FALSE"], []))
    for url in WRONG, RIGHT:
        found = desk.json("search", url)
        same(([hit["claim"]["lead"]["rating"] for hit in found["hits"]], found["replaced_in"]),
             (["false"], []))


def a_rating_that_was_retracted_on_a_later_wording_is_not_current(folder, _):
    desk = new_desk(folder)
    claim, _ = rated(desk)
    later = desk.run("claim", "correct", claim, "--speaker", "Deputy Marsh")
    desk.run("retract", desk.add_verdict(later, "true", "It does."), "--reason", "Unsure.")
    text = desk.run("chain", claim)
    same((section(text, "Overall"), section(text, "Current verdicts")), ([], []))
    check("penwidth=2" not in desk.run("chain", claim, "--dot"), "a verdict counts")
    text = desk.run("verify", desk.export("prove", claim))
    same((section(text, "Current verdicts"), section(text, "Earlier verdicts")), ([], ["TRUE"]))
    check("Overall: the verdict was retracted" in text, text)


def a_verdict_that_is_taken_down_is_not_current(folder, _):
    desk = new_desk(folder)
    claim, verdict = rated(desk)
    desk.run("takedown", verdict, "--reason", "A lawyer wrote.")
    text = desk.run("chain", claim)
    same([section(text, each) for each in ("Overall", "Current", "Verdicts that readers don't")],
         [[], [], ["FALSE"]])


def the_short_chain_keeps_each_note(folder, _):
    desk = new_desk(folder)
    claim, _ = rated(desk)
    desk.run("edit", claim, *REVERSAL)
    desk.run("edit", claim, "--rating=mixed", "--correction=It is both.")
    desk.run("claim", "correct", claim, "--url", RIGHT, "--note", "The wrong post.")
    same(sorted(re.findall(r"(?m)^! Desk (.*)", desk.run("chain", claim, "--brief"))),
         ["corrected its verdict: It is both.", "corrected its verdict: We misread it.",
          "reworded the claim: The wrong post."])


def a_replaced_address_has_no_rating(folder, start):
    desk = new_desk(folder)
    claim, _ = rated(desk)
    today = desk.run("claim", "correct", claim, "--url", RIGHT, "--note", "The wrong post.")
    for words in ("search", WRONG), ("similar", WRONG), ("similar", "Look:", WRONG):
        found = desk.json(*words, code=1)
        same((found["hits"], found["replaced_in"]), ([], [today]))
        same(desk.run(*words, code=1), "")
        check("That address was replaced" in desk.said, desk.said)
    desk.refuses("That address was replaced", "chain", WRONG, code=2)
    same(desk.json("chain", WRONG, code=2)["replaced_in"], [today])
    post = desk.write("post.txt", WORDS)
    same(len(desk.json("thread", post, "--url", RIGHT)["checks"]), 1)
    found = desk.json("thread", post, "--url", WRONG, code=(0, 1))
    same((found["checks"], found["replaced_in"]), ([], [today]))

    node = start(desk, desk.configure("[http]", "listen = 127.0.0.1:0"))

    def get(path, url):
        return node.get(path + urllib.parse.quote(url, safe=""))[1].decode()

    until(lambda: "school" in get("/search/?q=", RIGHT), "the index")
    page = get("/search/?q=", WRONG).split("<main")[1]
    check("has replaced the link" in page and f"claim/{today}/" in page, page)
    check("school" not in page and "No check found" not in page, page)
    for path in "/api/v1/claims?url=", "/api/v1/claims?q=", "/api/v1alpha1/claims:search?query=":
        check("false" in get(path, RIGHT).lower() and today in get(path, WRONG), path)
        found = json.loads(get(path, WRONG))
        same((found.get("hits") or found.get("claims") or [], found["replaced_in"]), ([], [today]))


def an_address_that_is_back_or_in_a_copy_is_not_replaced(folder, _):
    desk = new_desk(folder)
    claim, _ = rated(desk)
    later = desk.run("claim", "correct", claim, "--url", RIGHT)
    desk.run("claim", "correct", later, "--add-place", "--url", WRONG)
    for _ in range(2):
        found = desk.json("search", WRONG)
        same((len(found["hits"]), found["replaced_in"]), (1, []))
        desk.attempt("blackout", claim, "--words", "on the hill")
    check("█" in found["hits"][0]["claim"]["text"], found)


def a_draft_replaces_no_address(folder, _):
    desk = new_desk(folder)
    claim, _ = rated(desk)
    desk.add_member("cy", "checker", "--signoffs", 1, by="desk")
    desk.by("cy", "claim", "correct", claim, "--url", RIGHT)
    found = desk.json("search", WRONG)
    same(([hit["id"] for hit in found["hits"]], found["replaced_in"]), ([claim], []))


def a_withdrawn_check_is_found_by_its_words(folder, _):
    desk = new_desk(folder)
    rated(desk, "The mayor owns a villa in Spain.")
    yacht, _ = rated(desk, "The mayor owns a yacht in Spain.", RIGHT)
    desk.run("retract", yacht, "--all", "--reason", "Nobody said it.")
    found = desk.json("chain", "mayor owns yacht in spain")
    same((found["shown_wording"], found["check_state"]), (yacht, "withdrawn"))


def the_sources_of_parts_are_not_denied(folder, _):
    desk = new_desk(folder)
    whole, part = desk.add_claim("It is big and new."), desk.add_claim("It is big.")
    desk.run("link", part, "part-of", whole)
    check("No sources\n" in desk.run("chain", whole, "--brief"), "no heading")
    desk.run("source", "add", part, "--stance", "refutes", "--url", RIGHT)
    check("No sources but those of its parts" in desk.run("chain", whole, "--brief"), "denied")


if __name__ == "__main__":
    main([the_full_chain_is_todays_from_every_id, a_verdict_stays_current_beside_a_new_place,
          a_rating_that_was_retracted_on_a_later_wording_is_not_current,
          a_verdict_that_is_taken_down_is_not_current, the_short_chain_keeps_each_note,
          a_replaced_address_has_no_rating, an_address_that_is_back_or_in_a_copy_is_not_replaced,
          a_draft_replaces_no_address, a_withdrawn_check_is_found_by_its_words,
          the_sources_of_parts_are_not_denied])
