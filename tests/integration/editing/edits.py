# SPDX-License-Identifier: Apache-2.0
"""Edits each field of a check in each state, under the law of stories/newsroom/edit_law.py.

    edits.py            each field once, two at a time, as a minor edit if it can be one
    edits.py --all      each field alone, and as an update or a correction, too
    edits.py --many N   only one check, after N edits

Harbor has a check in each state, and its partner Valley follows it. Each round edits
every check. Both verifiers must pass the pages that come of it."""

import functools
import itertools
import json
import re
import sys
import time

from driver import check, main, same
from integration.editing.forged_edits import forged_pages
from integration.publishing.drafts import hire_staff
from integration.website.sites import HTML, Site, sitemap
from stories.newsroom import edit_law as law
from stories.runner.area import Fault, expect
from stories.shared.javascript import misjudged
from stories.shared.reading import answers, open_questions
from stories.shared.room import Room
from stories.shared.world import DAY_S, World

MINOR = "text note topic title headline url rationale lang review-url".split()
NEVER_MINOR = ["speaker", "said", "rating", "stance"]
IS_ALL = "--all" in sys.argv
OF_A_CLAIM = "text", "topic", "speaker", "said"
OF_A_SOURCE = "note", "title", "url", "stance"
OF_A_VERDICT = "rating", "headline", "rationale", "review-url", "lang"

# These fields have one of two values, which a pattern finds in all their spellings.
PAIRS = {"lang": ("nl", "sv", r"\b(nl|sv)\b"),
         "stance": ("supports", "refutes", r"(?i)\b(supports|refutes|(for|against) the claim)\b"),
         "rating": ("false", "true", r'(?i)\b(false|true)\b|"ratingValue": ?\d|"word": [^,]*'),
         "said": ("2019-05-06", "2019-05-07", r"[67] May 2019|2019-05-0[67]")}
# The others have a word that is found nowhere else, without digits.
WORDS = ("zq" + "".join(each) + "x" for each in itertools.product("bdfgklmnprstv", repeat=4))
# Of several wordings with the text that a partner has rated, a black-out may keep another one
# for its site. That one has its own topic, and its own place in the lists.
OF_A_WORDING = [r'<category term="\w+"/>', r'<a href="[^"]*topic=\w+">.*?</a>',
                r'"(topics|keywords)": \[.*?\]', ' class="lead"',
                r'(?<=</a>)\s*<p dir="auto" lang="">.*?</p>']
BAR = r"(█|\\u2588)+"


class Check:
    def __init__(self, story, state):
        self.story, self.desk, self.state = story, story.desk, state
        self.name = next(WORDS)  # Of a private person, in the claim.
        self.values = {field: PAIRS[field][0] if field in PAIRS else next(WORDS)
                       for field in MINOR + NEVER_MINOR}
        self.claim = self.source = self.verdict = None
        self.edited = set()  # The fields in which the newest source differs from that one.
        self.rooms = ["harbor"]  # Where the law is checked.
        self.is_shown = True
        self.is_refused = False
        self.is_down = False  # An edit is published, and stays as unseen as the check.
        self.is_waiting = False  # It is approved in the end.
        self.views = {}

    def typed(self, field):
        value = self.values[field]
        if field == "text":
            return f"{self.name} {value}."
        return f"https://a.example/{value}" if field.endswith("url") else value

    def options(self, *fields):
        return [f"--{field}={self.typed(field)}" for field in fields]

    def keep_only(self, *fields):
        self.values = {field: self.values[field] for field in fields}

    def enter(self):
        """The edited source has to stay before the other one."""
        by = functools.partial(self.desk.by, "ben")
        self.claim = by("claim", "add", *self.options(*OF_A_CLAIM))
        self.source = by("source", "add", self.claim, *self.options(*OF_A_SOURCE))
        by("source", "add", self.claim, "--stance=supports", "--url=https://b.example/")

    def judge(self):
        self.enter()
        self.verdict = self.desk.by("ben", "verdict", "add", self.claim, "--cite-all",
                                    *self.options(*OF_A_VERDICT))

    def approve(self):
        self.desk.by("cyd", "endorse", self.verdict)

    def publish(self):
        self.judge()
        self.approve()

    def change(self, field):
        """Gives the pattern of the old and the new value."""
        old = self.values[field]
        if field in PAIRS:
            first, second, pattern = PAIRS[field]
            self.values[field] = second if old == first else first
            return pattern
        self.values[field] = next(WORDS)
        return f"{old}|{self.values[field]}"

    def edit(self, fields, cause, key="harbor"):
        """Gives the fields' patterns. Only the root key needs no approval."""
        of_source = set(fields) & set(OF_A_SOURCE)
        if of_source & self.edited and not self.is_refused:
            self.find_source()
        self.edited |= of_source
        patterns = [self.change(field) for field in fields]
        self.verdict = self.desk.by(
            key, "edit", self.claim, *["--source", self.source] * bool(of_source),
            *self.options(*fields), cause, *["--publish"] * (key == "harbor"),
            *["--keep-headline"] * ("rating" in fields),
            code=(2, 3) if self.is_refused else 0)
        return patterns

    def find_source(self):
        """A second change of one field has to begin from the newest version."""
        self.source = next(each["id"] for each in self.desk.json("list", "sources")["records"]
                           if (each["body"] or {}).get("note") == self.values["note"] and
                           not each["state"]["retraction"])
        self.edited = set()

    def hide(self, is_refused):
        self.is_shown, self.is_refused = False, is_refused


def draft(it):
    it.enter()
    it.keep_only(*OF_A_CLAIM, *OF_A_SOURCE)
    it.hide(is_refused=False)


def waiting(it):
    it.judge()
    it.hide(is_refused=False)
    it.is_waiting = True


def scheduled(it):
    """Its hour comes between two rounds, and brings out no text that was edited."""
    waiting(it)
    hour = time.gmtime(it.story.now_s() + 6 * DAY_S)
    it.desk.by("cyd", "endorse", it.verdict, "--at", time.strftime("%Y-%m-%dT%H:%M:%SZ", hour))


def published(it):
    it.publish()
    it.rooms.append("valley")


def corrected(it):
    it.publish()
    it.edit(["text"], "--correction=We misheard.")


def corrected_by_name(it):
    """The black-out erases the version with the note, which minor edits have replaced."""
    it.publish()
    it.edit(["headline"], f"--correction=We misheard {it.name}.")


def minor_edited(it):
    it.publish()
    it.edit(["text"], "--minor")
    it.edit(["note"], "--minor")


def edit_discarded(it):
    """The draft of a source is left from it, and no later edit may take that along."""
    it.publish()
    uncited = it.desk.by("cyd", "source", "add", it.claim, "--stance=context", "--url=https://c.example/")
    it.desk.by("cyd", "publish", uncited)
    edit = it.desk.by("ben", "edit", it.claim, "--source", uncited, "--note=A hunch.", "--update=So.")
    it.desk.by("ben", "retract", edit, "--reason=No.")


def under_review(it):
    it.publish()
    it.desk.by("cyd", "verdict", "review", it.verdict, "--reason=We look again.")


def objected_to(it):
    it.publish()
    for id in it.claim, it.source, it.verdict:
        objection = it.story.at_valley("challenge", id, "--reason=Not so.")
        it.desk.by("cyd", "carry", objection, "--note=It is so.")


def disputed(it):
    it.publish()
    it.story.at_valley("verdict", "add", it.claim, "--rating=misleading", "--rationale=Not quite.")
    it.rooms.append("valley's own")


def relied_on(it):
    it.publish()
    it.story.at_valley("verdict", "add", it.claim, "--rating=false", "--rationale=They say so.",
                       "--rests-on", it.verdict, "--cite", it.source)
    it.rooms.append("valley's own")


def taken_down(it):
    it.publish()
    it.desk.by("cyd", "takedown", it.claim, "--reason=A complaint.")
    it.rooms.append("valley")
    it.is_down = True


def withdrawn(it):
    it.publish()
    it.desk.by("cyd", "retract", it.claim, "--all", "--reason=Never said.")
    it.hide(is_refused=True)


def verdict_withdrawn(it):
    """The version before its minor edit must not count again."""
    it.publish()
    it.edit(["text"], "--minor")
    it.desk.by("cyd", "retract", it.verdict, "--reason=Wrong.")
    state = it.desk.json("chain", it.verdict)["check_state"]
    expect(state == "retracted", "Edits: a withdrawn verdict comes back", state)
    it.keep_only(*OF_A_VERDICT)
    it.hide(is_refused=True)


def erased(it):
    it.publish()
    it.desk.by("cyd", "retract", it.claim, "--all", "--erase", "--reason=A child.")
    it.hide(is_refused=True)


def black_out(it):
    it.desk.by("harbor", "blackout", it.claim, "--words", it.name)
    name, it.name = it.name, "█████"
    return f"{name}|{BAR}"


def blacked_out(it):
    it.publish()
    black_out(it)


def part(it):
    it.publish()
    whole = it.desk.by("ben", "claim", "add", "--text=Two things were said.")
    it.desk.by("ben", "link", it.claim, "part-of", whole)
    it.desk.by("cyd", "publish", whole)
    it.story.wholes[whole] = it


def take_in(it, *words):
    """Answers each question with import."""
    words = "import", "--yes", *words, "--own", "--publish"
    plan = it.desk.attempt("--json", *words, "--dry-run", by="harbor").stdout
    it.desk.by("harbor", *words, *answers(open_questions(plan)))
    it.claim = it.desk.json("search", it.values["text"])["hits"][0]["id"]


def from_a_sheet(it):
    fields = "text", "rating", "review-url", "rationale", "speaker"
    it.keep_only(*fields)
    take_in(it, it.desk.write("sheet.csv", "Claim,Rating,URL,Explanation,Speaker,Date\n" +
                              ",".join([*map(it.typed, fields), "2020-01-02\n"])))


def post_article(it):
    markup = json.dumps({
        "@type": "ClaimReview", "claimReviewed": it.typed("text"), "datePublished": "2021-03-04",
        "reviewBody": it.typed("rationale"), "name": it.typed("headline"),
        "reviewRating": {"alternateName": it.typed("rating").title()}})
    site = it.story.site
    site.routes["/check"] = 200, HTML, f'<html><script type="application/ld+json">{markup}</script>'
    site.routes["/sitemap.xml"] = sitemap([(f"{site.url}/check", it.story.now_s())])
    take_in(it, f"{site.url}/", "--allow-private")


def from_a_website(it):
    it.keep_only("text", "rating", "rationale", "headline")
    post_article(it)


def much_edited(it):
    it.publish()
    fields = itertools.cycle(MINOR)
    for count in range(it.story.many):
        it.edit([next(fields)], "--minor" if count % 7 else f"--update=Number {count}.")


STATES = (draft, waiting, scheduled, taken_down, withdrawn, verdict_withdrawn, erased,
          from_a_sheet, from_a_website, much_edited, published, corrected, corrected_by_name,
          minor_edited, edit_discarded, under_review, objected_to, disputed, relied_on,
          blacked_out, part)


class Story(World):
    def __init__(self, folder, start, many):
        super().__init__(folder)
        self.start, self.many = start, many
        self.pass_night()
        self.desk, self.valley = self.ledger("desk"), self.ledger("valley")
        hire_staff(self.desk, ("--signoffs", "1"))
        self.desk.trust(self.valley.new_team("Valley"))
        self.valley.trust(self.desk.team)
        self.site = Site()
        self.checks, self.wholes, self.faults, self.pages = [], {}, [], []

    def at_valley(self, *words):
        self.valley.run("import", self.desk.export())
        id = self.valley.run(*words)
        self.desk.run("import", self.valley.export())
        return id

    def serve(self, ledger):
        return super().serve(ledger, f"url = https://{ledger.path.name}.example/")

    def begin(self, states):
        for state in states:
            self.checks.append(Check(self, state.__name__))
            state(self.checks[-1])
            self.pass_time(5)
        self.serve(self.desk)
        self.serve(self.valley)
        self.look(self.checks)

    def look(self, checks):
        """Gives the views that the checks had before."""
        self.valley.run("import", self.desk.export())
        harbor, valley = (functools.cache(lambda path, at=each: at.node.get(f"/{path}")[1].decode())
                          for each in (self.desk, self.valley))
        rooms = {"harbor": (harbor, self.desk.team), "valley": (valley, self.desk.team),
                 "valley's own": (valley, self.valley.team)}
        before = {it: it.views for it in checks}
        for it in checks:
            it.views = {room: law.view_of(*rooms[room], it.claim) for room in it.rooms}
        return before

    def judge(self, before, what, holds):
        """Goes on after a fault, so that one run shows them all."""
        for it, views in before.items():
            for room, view in views.items():
                try:
                    holds(it, room, view, it.views[room])
                except Fault as fault:
                    print(f"{it.state}, {what(it)}, at {room}: {fault.args}", flush=True)
                    self.faults.append(fault)

    def expect_no_change(self, checks, what):
        self.judge(self.look(checks), lambda _: what,
                   lambda _, __, *views: law.expect_unchanged(*views))

    def play_round(self, fields, cause, key):
        """fields has those of each check. A checker's edit waits for approval."""
        self.pass_time(DAY_S)
        count = self.desk.json("stats")["records"]
        patterns = {it: it.edit(field, cause, key=key)
                    for it, field in fields.items() if it.is_refused}
        check(self.desk.json("stats")["records"] == count, "a refusal has written")
        for it, field in fields.items():
            if not it.is_refused:
                patterns[it] = it.edit(field, cause, key=key if it.is_shown else "ben")
        if key == "ben":
            self.expect_no_change(fields, "before the approval")
            for it in fields:
                if it.is_shown:
                    it.approve()
        self.judge(self.look(fields), lambda it: f"{fields[it]} {cause}",
                   lambda it, *views: obeys(it, fields[it], patterns[it], cause, *views))
        for whole, it in self.wholes.items():
            page = self.desk.node.get(f"/claim/{whole}/")[1].decode()
            check(re.search(rf'finding {it.values["rating"]}[^\n]*{it.values["text"]}', page),
                  "a whole claim has lost its part")

    def restore(self):
        """The rest of the story plays in a ledger that comes from a backup."""
        self.upheave("restore", self.desk)
        self.expect_no_change(self.checks, "restored")

    def shown(self):
        return [it for it in self.checks if it.is_shown and not it.is_down]

    def save_page(self, name, ledger, page):
        self.pages.append(Room(ledger).with_proof(name, page))
        told = ledger.run("verify", ledger.write("proof", bytes.fromhex(self.pages[-1]["proof"])))
        check("withdrawn" not in " ".join(told.split()).replace("check that was replaced or withdrawn", ""),
              f"{name}: {told}")

    def save_pages(self):
        for it in self.shown():
            for room, view in it.views.items():
                ledger = self.desk if room == "harbor" else self.valley
                self.save_page(f"{it.state} at {room}", ledger, view.page)

    def verify_in_browser(self):
        same(misjudged(Room(self.desk), self.pages), {})


def obeys(it, fields, pattern, cause, room, before, after):
    if not it.is_shown or it.is_down:
        law.expect_unchanged(before, after)
    elif room == "valley's own":
        law.expect_independent(before, after, cause == "--minor", "text" in fields)
    else:
        expect(all(it.values[field] in after.texts["chain"] for field in fields),
               "Edits: readers don't get the new value")
        if cause == "--minor" and "text" in fields and "valley's own" in it.rooms:
            law.expect_partner_set_apart(before, after, pattern)
        elif cause == "--minor":
            law.expect_minor(before, after, pattern)
        else:
            law.expect_explained(before, after, pattern, cause.partition("=")[2])


def in_groups(fields):
    size = 1 if IS_ALL else 2
    return [fields[at:at + size] for at in range(0, len(fields), size)]


def rounds(story, groups, cause):
    """Each check begins with another group of fields."""
    for at in range(len(groups)):
        chosen = {it: [field for field in groups[(at + n) % len(groups)] if field in it.values]
                  for n, it in enumerate(story.checks)}
        yield ({it: fields for it, fields in chosen.items() if fields},
               cause(at), "ben" if at == 1 else "harbor")


def explained(at):
    return f"--{('correction', 'update')[at % 2]}={next(WORDS)}"


def minor_rounds(story):
    for at, round in enumerate(rounds(story, in_groups(MINOR), lambda _: "--minor")):
        story.play_round(*round)
        if at == 1:
            story.restore()


def black_outs(story):
    named = [it for it in story.shown() if it.name.isalpha()]
    story.pass_time(DAY_S)
    patterns = {it: black_out(it) for it in named}
    story.judge(story.look(named), lambda _: "black-out",
                lambda it, room, *views: law.expect_blacked_out(
                    *views, [patterns[it], *OF_A_WORDING * (room == "valley's own")]))


def changed_article(story, it):
    """Released versions list it as a change, so it is no minor edit."""
    for field in "headline", "rationale":
        story.pass_time(DAY_S)
        pattern = it.change(field)
        post_article(it)
        story.judge(story.look([it]), lambda _, field=field: f"the article's {field}",
                    lambda _, __, *views, pattern=pattern, field=field:
                    law.expect_explained(*views, [pattern], it.values[field]))


def approve_drafts(story):
    """Readers get the last version of each field, and hear of no edit."""
    for it in story.checks:
        if it.is_waiting:
            it.approve()
            it.claim = story.desk.json("chain", it.verdict)["claim"]["record"]["id"]
            story.look([it])
            view = it.views["harbor"]
            check(all(value in view.texts["chain"] for value in it.values.values()),
                  f"{it.state}: an edit of a draft is lost")
            check(len(view.events) == 2 and not view.texts["/corrections/"], view.events)


def each_field_in_each_state(folder, start):
    many = int(sys.argv[-1]) if "--many" in sys.argv else 0
    story = Story(folder, start, many or 9)
    story.begin([much_edited] if many else STATES)
    for it in story.checks:
        if it.state == "from_a_website":
            changed_article(story, it)
    minor_rounds(story)
    story.save_pages()
    black_outs(story)
    for round in rounds(story, in_groups(NEVER_MINOR + MINOR * IS_ALL), explained):
        story.play_round(*round)
    story.save_pages()
    approve_drafts(story)
    story.pages += forged_pages(story.desk, story.ahead_s)
    story.verify_in_browser()
    check(not story.faults, "an edit changes more than was edited")


if __name__ == "__main__":
    main([each_field_in_each_state])
