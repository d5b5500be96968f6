# SPDX-License-Identifier: Apache-2.0
"""A correction stays at the top of its page, whatever follows, and the browser's
verifier requires it there."""

import html
import re

from driver import check, main, same
from stories.shared import room
from stories.shared.javascript import misjudged
from stories.shared.world import World

CORRECTED, UPDATED = "Corrected (our error)", "Updated (new facts)"
TAKEN_BACK = "Another rating was taken back"
UNTOLD = "This check was {} in a version that is no longer shown."


def plain(markup):
    text = html.unescape(re.sub(r"<[^>]+>", " ", markup))
    text = re.sub(r",? ?\d+ \w+ 20\d\d\.?", "", " ".join(text.split()))
    return " ".join(text.replace(" .", ".").split())


def notices_in(markup):
    found = re.findall(r'(?s)<div class="notice">(.*?)</div>|<p class="notice">(.*?)</p>', markup)
    return [plain(div or p) for div, p in found]


class Room(room.Room):
    """A desk with one check, which was rated False."""

    def __init__(self, folder, start):
        world = World(folder)
        world.start = start
        super().__init__(world.desk("harbor"))
        self.claim, self.first = self.check("The ferry is free on Sundays.")
        world.serve(self.desk)
        self.pages = []

    def check(self, text):
        claim = self.desk.add_claim(text, "--speaker", "Mayor Quill")
        return claim, self.desk.add_verdict(claim, "false", "The tariff has a price.")

    def edit(self, *words, claim=None):
        return self.desk.run("edit", claim or self.claim, *words, "--publish")

    def correct(self, rating, note, claim=None):
        return self.edit("--rating", rating, "--rationale", f"So it is {rating}.",
                         "--correction", note, claim=claim)

    def retract(self, verdict, reason, *options):
        self.desk.run("retract", verdict, "--reason", reason, *options)

    def expect(self, *notices):
        """The verifier gets the page, too."""
        page = self.text(f"/claim/{self.claim}/")
        self.pages.append(self.with_proof(f"page {len(self.pages)}", page))
        header = re.search(r"(?s)<main.*?<header(.*?)</header>", page)[1]
        same(notices_in(header), list(notices))

    def lie(self, pattern, other=""):
        honest = [page for page in self.pages if "isLie" not in page][-1]
        page, count = re.subn(pattern, other, honest["html"], count=1)
        check(count == 1, f"the page lacks {pattern}")
        self.pages.append({**honest, "name": pattern, "html": page, "isLie": True})

    def verify(self):
        same(misjudged(self, self.pages), {})


def a_correction_outlasts_an_update_a_rewording_and_a_retraction(folder, start):
    room = Room(folder, start)
    first = f"{CORRECTED} We misread the tariff. The rating was False."
    room.correct("true", "We misread the tariff.")
    room.expect(first)
    room.edit("--rationale", "The port confirms it.", "--update", "The port has answered.")
    room.expect(f"{UPDATED} The port has answered.", first)
    room.lie(r'(?s)<div class="notice"><b>Corrected.*?</div>')
    room.lie("The rating was <bdi>False", "The rating was <bdi>Mixed")
    room.lie(r'<p class="small">The rating was.*?</p>')
    entry = plain(room.text("/corrections/"))
    check(UPDATED in entry and CORRECTED in entry, entry)
    last = room.edit("--text", "The ferry is free on holidays.", "--correction", "We misquoted.")
    room.expect(f"{CORRECTED} We misquoted.", first, "Claim corrected Read the first wording")
    room.retract(last, "We can't tell.")
    room.expect(f"{CORRECTED} · Harbor We misquoted.", first.replace(" We", " · Harbor We"),
                "Claim corrected Read the first wording")
    room.verify()


def going_back_is_told_above_the_rating_that_returns(folder, start):
    room = Room(folder, start)
    room.retract(room.correct("true", "We misread the tariff."), "The new tariff was a draft.",
                 "--go-back")
    told = [f"{TAKEN_BACK} The new tariff was a draft. The rating was True.",
            f"{CORRECTED} We misread the tariff. The rating was False."]
    room.expect(*told)
    room.lie(r'(?s)<div class="notice"><b>Another.*?</div>')
    room.edit("--rationale", "The tariff has its price.", "--minor")
    room.expect(*told)
    room.correct("mixed", "It is free for children.")
    room.expect(f"{CORRECTED} It is free for children. The rating was False.", told[1])
    room.verify()


def going_back_to_the_same_rating_names_none(folder, start):
    room = Room(folder, start)
    update = room.edit("--rationale", "The port confirms it.", "--update", "It has answered.")
    room.retract(update, "That was another port.", "--go-back")
    room.expect(f"{TAKEN_BACK} That was another port.")
    room.verify()


def a_note_is_taken_after_a_retraction(folder, start):
    room = Room(folder, start)
    room.retract(room.first, "The clerk may have lied.")
    second = room.correct("true", "We first rated this wrongly.")
    check("left out" not in room.desk.said, room.desk.said)
    first = f"{CORRECTED} We first rated this wrongly. The rating was False."
    room.expect(first)
    room.retract(second, "We are unsure again.")
    room.desk.add_verdict(room.claim, "mixed", "It depends.", "--correction", "Both were wrong.")
    room.expect(f"{CORRECTED} Both were wrong. The rating was True.", first)
    room.verify()
    claim = room.desk.add_claim("The pier is closed.")
    room.desk.refuses("correct", "verdict", "add", claim, "--rating", "true", "--rationale",
                      "It is.", "--correction", "Nobody had this.", code=2)


def a_draft_after_a_retraction_keeps_its_note(folder, start):
    room = Room(folder, start)
    room.retract(room.first, "The clerk may have lied.")
    room.desk.run("team", "profile", "--hold", "yes")
    room.desk.run("edit", room.claim, "--rating", "true", "--rationale", "It is fre.",
                  "--correction", "We first rated this wrongly.")
    room.expect()
    room.edit("--rationale", "It is free.")
    room.expect(f"{CORRECTED} We first rated this wrongly. The rating was False.")
    room.verify()


def the_notes_of_all_rewordings_stay(folder, start):
    room = Room(folder, start)
    room.correct("true", "We misread the tariff.")
    wording = room.claim
    for speaker in ("Deputy Marsh", "Judge Alder"):
        wording = room.desk.run("claim", "correct", wording, "--speaker", speaker,
                                "--note", f"It was {speaker}.")
    room.expect(f"{CORRECTED} We misread the tariff. The rating was False.",
                "Claim corrected Read the first wording It was Judge Alder. It was Deputy Marsh.")
    room.lie(r'<p class="prose" dir="auto">It was Deputy Marsh.</p>')
    room.verify()
    feed = room.text(f"/api/v1/teams/{room.desk.team}/feed.json")
    check("We misread the tariff." in feed, feed)


def a_notice_has_nothing_of_a_version_that_is_withheld(folder, start):
    room = Room(folder, start)
    second = room.correct("true", "Ann Quillfeather misled us.")
    room.correct("mixed", "It is free for children.")
    last = f"{CORRECTED} It is free for children."
    for words, undoing, told in ((["hide"], ["hide", "--undo"], "corrected"),
                                 (["takedown"], ["takedown", "--undo"], "corrected"),
                                 (["erase", "--reason", "A court order."], None, "changed")):
        room.desk.run(*words, second)
        room.expect(last, UNTOLD.format(told))
        check("Quillfeather" not in room.pages[-1]["html"], f"{words} leaves the note")
        if undoing:
            room.desk.run(*undoing, second)
            room.expect(f"{last} The rating was True.",
                        f"{CORRECTED} Ann Quillfeather misled us. The rating was False.")
    room.verify()


def a_newest_correction_that_is_down_is_still_told(folder, start):
    room = Room(folder, start)
    room.desk.run("takedown", room.correct("true", "Ann Quillfeather misled us."))
    room.expect(UNTOLD.format("corrected"))
    room.verify()


def an_erased_wording_takes_its_note_along(folder, start):
    room = Room(folder, start)
    middle = room.desk.run("claim", "correct", room.claim, "--text", "It is free.", "--note", "Ann.")
    room.desk.run("claim", "correct", middle, "--text", "It is dear.", "--note", "We misheard.")
    room.desk.run("erase", middle, "--keep-check", "--reason", "A court order.")
    room.expect("Claim corrected Read the first wording We misheard.")
    room.verify()


def a_correction_of_a_part_shows_on_its_whole(folder, start):
    room = Room(folder, start)
    part, _ = room.check("The ferry runs on Sundays.")
    room.desk.run("link", part, "part-of", room.claim)
    room.expect()
    room.correct("true", "We had the winter timetable.", claim=part)
    room.edit("--rationale", "It runs twice.", "--update", "There is a second boat.", claim=part)
    room.expect(f"{CORRECTED} · In a part of this claim")
    parts = re.search(r'(?s)<h2 id="parts">.*?</ul>', room.pages[-1]["html"])[0]
    same(notices_in(parts), [
        f"{UPDATED} · Harbor There is a second boat.",
        f"{CORRECTED} · Harbor We had the winter timetable. The rating was False."])
    room.lie(r'(?s)<div class="notice"><b>Corrected.*?</div>')
    check("A part was corrected" in room.text("/"), "the front page doesn't tell")
    room.verify()


def the_history_has_the_corrections_that_dont_fit(folder, start):
    room = Room(folder, start)
    ratings = ["True", "False"] * 6
    for number, rating in enumerate(ratings):
        room.correct(rating.lower(), f"Error {number}.")
    room.expect(*[f"{CORRECTED} Error {number}. The rating was {ratings[number - 1]}."
                  for number in range(11, 1, -1)], "Earlier changes are in the history.")
    room.verify()


main([a_correction_outlasts_an_update_a_rewording_and_a_retraction,
      going_back_is_told_above_the_rating_that_returns,
      going_back_to_the_same_rating_names_none, a_note_is_taken_after_a_retraction,
      a_draft_after_a_retraction_keeps_its_note, the_notes_of_all_rewordings_stay,
      a_notice_has_nothing_of_a_version_that_is_withheld,
      a_newest_correction_that_is_down_is_still_told, an_erased_wording_takes_its_note_along,
      a_correction_of_a_part_shows_on_its_whole, the_history_has_the_corrections_that_dont_fit])
