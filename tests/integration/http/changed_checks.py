# SPDX-License-Identifier: Apache-2.0
"""Pages, cards and JSON tell of a check as it stands after a change."""

import html
import re

from clients import serve
from described import Api
from driver import check, main, new_desk, same


def words_at(room, path):
    markup = room.node.request(path).data.decode().partition("<main")[2]
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", markup)).split())


def rated(desk, text, reasons="No."):
    claim = desk.add_claim(text)
    return claim, desk.add_verdict(claim, "false", reasons, "--publish")


def correct(desk, claim, *changes):
    return desk.run("edit", claim, "--rating=true", "--rationale=Yes.", *changes,
                    "--correction=We erred.", "--publish")


def only_todays_verdict_is_current_from_any_id(folder, start):
    desk = new_desk(folder)
    first, _ = rated(desk, "The toll rose.")
    verdict = correct(desk, first, "--text=The toll rose in May.")
    api = Api(serve(desk, start))
    for claim in first, desk.json("chain", first)["shown_wording"]:
        for chain in api.get(f"claims/{claim}/chain.json"), desk.json("chain", claim):
            same([each["record"]["id"] for part in (chain, *chain["joined"])
                  for each in part["verdicts"] if each["is_current"]], [verdict])


def a_mended_wording_keeps_its_verdict_until_a_correction(folder, _):
    desk = new_desk(folder)
    first, _ = rated(desk, "The toll roose.")

    def current():
        return [each["rating"] for each in desk.json("chain", first)["verdicts"] if each["is_current"]]

    desk.run("edit", first, "--text=The toll rose.", "--minor", "--publish")
    desk.run("edit", first, "--rationale=No!", "--minor", "--publish")
    same(current(), ["false"])
    correct(desk, first)
    same(current(), [])


def a_challenge_has_its_answer(folder, start):
    desk, other = new_desk(folder), new_desk(folder, "inland")
    desk.trust(other.team)
    claim, verdict = rated(desk, "The ferry sank twice.")
    other.run("import", desk.export("export", "--all"))
    objection = other.run("challenge", verdict, "--reason=The log has two sinkings.")
    desk.run("import", other.export("export", "--all"))
    api = Api(serve(desk, start))

    def answers():
        return [chain["verdicts"][0]["challenges"][0]["answer"]
                for chain in (api.get(f"claims/{claim}/chain.json"), desk.json("chain", claim))]

    same(answers(), [None, None])
    answer = desk.run("carry", objection, "--note=Those were other boats.")
    same([(each["id"], each["note"], each["time"]) for each in answers()],
         [(answer, "Those were other boats.", desk.json("show", answer)["time"])] * 2)
    desk.run("takedown", answer, "--reason=A lawyer wrote.")
    same(answers(), [None, None])
    for form in "--brief", "--full":
        text = desk.run("chain", claim, form)
        check("two sinkings" in text and "other boats" not in text, text)


def a_card_tells_of_a_corrected_part(folder, start):
    desk = new_desk(folder)
    whole = desk.add_claim("The pier is new and long.")
    part, _ = rated(desk, "The pier is new.")
    desk.run("link", part, "part-of", whole)
    serve(desk, start)
    check("A part was" not in words_at(desk, f"/card/{whole}/"), "a notice without a change")
    correct(desk, part)
    card = words_at(desk, f"/card/{whole}/")
    check("A part was corrected" in card, card)


def the_desks_own_search_marks_a_takedown(folder, _):
    desk = new_desk(folder)
    claim, _ = rated(desk, "The lock is shut.")

    def found():
        (hit,) = desk.json("search", "lock")["hits"]
        return hit["claim"]["check_state"], (hit["claim"]["lead"] or {}).get("rating")

    same(found(), ("rated", "false"))
    desk.run("takedown", claim, "--reason=A lawyer wrote.")
    same(found(), ("taken-down", None))


def a_retraction_stands_above_the_corrections(folder, start):
    desk = new_desk(folder)
    claim, _ = rated(desk, "The quay is shut.")
    desk.run("retract", correct(desk, claim), "--reason=We mixed up two quays.")
    page = words_at(serve(desk, start), f"/claim/{claim}/")
    check(re.search(r"Desk retracted its verdict on [^.]+\. We mixed up two quays\. Fact check "
                    r"Verdict retracted The quay is shut\..*We erred\.", page), page)
    desk.add_verdict(claim, "mixed", "At low tide.", "--publish")
    page = words_at(desk, f"/claim/{claim}/")
    check(re.match(r"[^.]*Fact check .*Mixed The quay is shut", page), page)


def a_black_out_keeps_the_earlier_rating_unless_it_erases_it(folder, start):
    desk = serve(new_desk(folder), start)
    for text, before, after, is_kept in (("Zed Quux ran.", "No.", "Yes.", True),
                                         ("She ran.", "No.", "Zed Quux did.", True),
                                         ("He ran.", "Zed Quux did.", "Yes.", False)):
        claim, _ = rated(desk, text, before)
        desk.run("edit", claim, "--rating=true", "--rationale", after, "--correction=We erred.",
                 "--publish")
        page = words_at(desk, f"/claim/{desk.run('blackout', claim, '--words=Zed Quux')}/")
        same((text, "We erred." in page, "The rating was False." in page), (text, True, is_kept))


main([only_todays_verdict_is_current_from_any_id,
      a_mended_wording_keeps_its_verdict_until_a_correction, a_challenge_has_its_answer,
      a_card_tells_of_a_corrected_part, the_desks_own_search_marks_a_takedown,
      a_retraction_stands_above_the_corrections,
      a_black_out_keeps_the_earlier_rating_unless_it_erases_it])
