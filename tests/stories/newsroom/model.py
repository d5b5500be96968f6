# SPDX-License-Identifier: Apache-2.0
"""What the desks have written, who may read it, and what each headline says.

The model knows checks, not records, and shares no code with the product."""

RATINGS = {"true": "True", "mostly-false": "Mostly false", "false": "False"}

EDITORS = ("root", "editor")
MEMBERS = (*EDITORS, "checker", "archivist")
ROLES = (*MEMBERS, "neighbour", "removed", "operator")


class Text:
    """Words that are found nowhere else, and the record that has them."""

    def __init__(self, marker, kind, wording=None, desk="harbor"):
        self.marker = marker
        self.kind = kind
        self.wording = wording  # The one that it is on.
        self.desk = desk
        self.ids = []  # A black-out adds that of a copy.
        self.first_public = 0  # The index of the first that readers got.
        self.author = None  # The key that signed the last of these.
        self.is_public = False
        self.is_withdrawn = False
        self.is_erased = False  # By a retraction, so everywhere.
        self.is_wiped = False  # By `assay erase`, so on Harbor's nodes.
        self.is_hidden = False
        self.mends = None  # The text of which it is a minor edit.
        self.reason = None  # The marker in the public reason for withdrawing a source.

    @property
    def id(self):
        return self.ids[-1]

    def unmended(self):
        """Its versions before its minor edits, the newest first."""
        return [self.mends, *self.mends.unmended()] if self.mends else []

    def may_reach_partners(self):
        return self.is_public and not self.is_erased


class Verdict(Text):
    def __init__(self, marker, rating, wording, desk="harbor"):
        super().__init__(marker, "verdict", wording, desk)
        self.rating = rating
        self.label = None  # The word of its desk, sheet or article.
        self.own_day = None  # On which it became public.
        self.stated_day = None  # Of an import.
        self.cited = []  # The sources that it cites.
        self.repeats = None  # The published verdict whose rating it was written with.

    @property
    def word(self):
        return self.label or RATINGS[self.rating]

    @property
    def day(self):
        """A minor edit keeps the day, unless the version before it is withdrawn."""
        return self.mends.day if self.mends and not self.mends.is_withdrawn else self.own_day


class Check:
    def __init__(self, model, wording, name):
        self.model = model
        self.wordings = [wording]
        self.name = name  # Of a private person, in the wordings and sources.
        self.video = None  # The capture whose still readers get.
        self.article = None  # On the website from which it was signed.
        self.sources = []
        self.verdicts = []  # Harbor's published ones, the oldest first.
        self.pending = None  # Harbor's newest draft.
        self.drafts = []
        self.replies = []  # Harbor's objections and answers.
        self.theirs = []  # Valley's verdict and objections.
        self.joined = [self]  # Of a pair, the link is on the second.
        self.linked = None  # The wording that this link names.
        self.schedule = None
        self.planned = []  # What goes out at the set hour.
        self.takedowns = []
        self.is_dropped = False  # The claim is retracted.
        self.is_blacked_out = False
        self.unsearched = []  # Wordings in which the black-out couldn't find the name.
        self.wiped_at = None  # "office" or "elsewhere"; "for good" once nothing is aside.

    def sentence(self, text):
        return f"{text.marker}." if self.is_blacked_out else f"{self.name} {text.marker}."

    def own_texts(self):
        return [*self.wordings, *self.sources, *self.verdicts, *self.drafts, *self.replies]

    def public_wordings(self):
        return [each for each in self.wordings if each.is_public]

    def current(self):
        """The wording that readers have, or else the newest draft."""
        return (self.public_wordings() or self.wordings)[-1]

    def addresses(self):
        return [id for wording in self.wordings for id in wording.ids]

    def is_filmed(self, text):
        """The video has the first wording's marker, and goes out with any wording."""
        return self.video and text is self.wordings[0] and self.current().is_public

    def is_whole(self):
        return not self.is_dropped and not self.wiped_at

    def is_covered(self):
        """The hiding of a draft passes to the wording that is published in its place."""
        return bool(self.takedowns) or (
            self.current().is_public and any(each.is_hidden for each in self.wordings))

    def is_shown(self):
        return self.current().is_public and self.is_whole() and not self.is_covered()

    def may_show(self, text):
        """In Harbor's room."""
        if text.desk == "harbor" and any(each.is_wiped for each in self.public_wordings()):
            return False  # The order covers later records, too.
        if text.desk == "valley" and text.kind == "verdict" and not self.model.counts_valley():
            return False
        return (text.may_reach_partners() and not text.is_wiped and not text.is_hidden and
                not self.is_covered())

    def states(self):
        found = {
            "draft": not self.current().is_public, "scheduled": self.planned,
            "published": self.is_shown() and self.standing(),
            "corrected": len(self.verdicts) > 1 or len(self.public_wordings()) > 1,
            "retracted": self.is_dropped or self.standing() != self.verdicts,
            "hidden": any(each.is_hidden for each in self.wordings),
            "taken down": self.takedowns, "blacked out": self.is_blacked_out,
            "erased": self.wiped_at or self.current().is_erased}
        return [state for state, holds in found.items() if holds]

    def is_stale(self, verdict):
        """On a draft that was reworded since, or it would bring back a rating that was
        retracted since (records.md, 12.13)."""
        wording = verdict.wording
        return (not wording.is_public and wording is not self.wordings[-1] or
                bool(verdict.repeats and verdict.repeats.is_withdrawn))

    def going_with(self, wording, verdict=None):
        """A wording, and the sources that go out with it or its verdict (records.md, 12.1)."""
        cited = verdict.cited if verdict else []
        is_first = not (cited or self.verdicts if verdict else
                        any(each.is_public for each in self.wordings))
        return [wording, *(source for source in self.sources
                           if not (source.is_withdrawn or source.is_wiped) and
                           (source in cited or
                            is_first and source.author == (verdict or wording).author and
                            wording in (source.wording, self.wordings[-1])))]

    def publish(self, texts, day):
        for text in texts:
            if not text.is_public:
                text.is_public, text.first_public = True, len(text.ids) - 1
            if isinstance(text, Verdict):
                text.own_day = day
                self.drafts.remove(text)
                self.verdicts.append(text)
                self.pending = None

    def standing(self):
        """Harbor's verdicts that are not withdrawn; the last one counts."""
        return [each for each in self.verdicts if not each.is_withdrawn]

    def is_outdated(self, verdict):
        """Reworded since, and all newer verdicts are withdrawn (records.md, 12.13)."""
        later = self.wordings[self.wordings.index(verdict.wording) + 1:]
        rated = [each for each in self.verdicts if each.wording in later]
        return bool(rated) and all(each.is_withdrawn for each in rated)

    def last_readable(self):
        """If the last verdict is hidden, no earlier one counts (records.md, 9.7)."""
        return [each for each in self.standing()[-1:]
                if self.may_show(each) and not self.is_outdated(each)]

    def counting(self):
        """A retracted or erased claim stays joined (records.md, 9.6)."""
        return [verdict for check in self.joined
                for verdict in check.last_readable() + check.theirs
                if isinstance(verdict, Verdict) and check.may_show(verdict)]

    def headlines_without_verdict(self, wordings=None):
        """Why there is none. If there are several reasons, any may be named."""
        joined = [check for check in self.joined if check is self or not check.is_covered()]
        verdicts = [each for check in joined for each in check.verdicts
                    if wordings is None or each.wording in wordings]
        reasons = {"Verdict retracted": any(each.is_withdrawn for each in verdicts),
                   "Verdict taken down": any(each.is_hidden for each in verdicts),
                   "Removed": any(each.is_wiped for each in verdicts),
                   "Not checked yet": not self.verdicts and wordings is None}
        return [words for words, holds in reasons.items() if holds]

    def alike(self):
        return [self.current(), *self.current().unmended()]

    def is_headline(self, words):
        current = [wording for check in self.joined for wording in check.alike()]
        # Harbor's link extends only its own ratings, and only to the words that it names
        # (records.md, 9.10).
        holds = all(check.linked in check.alike() for check in self.joined)
        counting = [each for each in self.counting()
                    if each.wording in self.wordings or each.desk == "harbor" and holds]
        if any(check.verdicts for check in (self.joined if holds else [self])):
            # Then no other desk's stands in.
            counting = [each for each in counting if each.desk == "harbor"]
        verdicts = [each for each in counting if each.wording in current]
        if verdicts:  # A partner's verdict doesn't follow a minor edit of the words.
            verdicts += [each for each in self.counting()
                         if each not in counting and each.wording is self.current()]
        if counting and not verdicts:
            return words in (self.headlines_without_verdict(current)
                             or ["Reworded, not rated again"])
        desks = {each.desk for each in verdicts}
        ratings = {each.rating for each in verdicts}
        if not verdicts:
            return words in self.headlines_without_verdict()
        own = [each for each in verdicts if each.desk == "harbor"]
        if len({each.rating for each in own}) == 1:
            return words in {each.word for each in own}
        if len(desks) == 1:
            if len(ratings) == 1:
                return words in {each.word for each in verdicts}
            return words == ("One desk, contradicting verdicts" if "true" in ratings
                             else "One desk: mostly false to false")
        if "true" in ratings and len(ratings) > 1:
            return words == "Desks differ"
        return words.startswith("2 desks: ")


class Model:
    def __init__(self):
        self.checks = []
        self.count = 0
        self.is_valley_partner = True
        self.is_parting_signed = False
        self.is_valley_allied = False
        self.words = {}  # Harbor's own, by rating.
        self.unquoted = set()  # The markers of chats' messages that nobody has quoted.
        self.refused = set()  # The markers of what nobody had the right to publish.
        self.reasons = set()  # The markers of reasons that stay in the desk.
        self.operators_reasons = set()  # Those of them that a mirror gets.

    def marker(self, mends=None):
        """Too long to be part of an id or a signature by chance. That of a minor edit
        has the number of the earlier one."""
        self.count += 1
        if mends:
            return f"qz{''.join('abcdefghij'[int(it)] for it in str(self.count))}{mends.marker[-9:]}"
        return f"qz{self.count:08}x"

    def counts_valley(self):
        return self.is_valley_partner or self.is_valley_allied

    def texts(self):
        return [text for check in self.checks for text in check.own_texts() + check.theirs]

    def markers(self, fits):
        """Of the texts for which fits(check, text) holds, and the names that only
        such texts have."""
        found = set()
        for check in self.checks:
            found |= {text.marker for text in check.own_texts() + check.theirs
                      if fits(check, text)}
            named = check.unsearched if check.is_blacked_out else check.wordings + check.sources
            if all(fits(check, text) for text in named):
                found.add(check.name)
        return found

    def erased(self):
        return self.markers(lambda _, text: text.is_erased)

    def erased_at_harbor(self):
        return self.markers(lambda _, text: text.is_erased or text.is_wiped)

    def drafts(self):
        found = self.markers(lambda check, text: not text.is_public and not check.is_filmed(text))
        return found - self.erased() | self.reasons

    def taken_down(self):
        return self.markers(lambda check, text: check.takedowns and text.desk == "harbor")

    def secrets(self):
        """What Harbor's readers must not get, by the name of the fault."""
        return {
            "a draft is public": self.drafts(),
            "erased text is public": self.erased_at_harbor(),
            "a chat is public": self.unquoted,
            "refused text is public": self.refused,
            "a former partner counts": {
                text.marker for text in self.texts() if not self.counts_valley() and
                (text.desk, text.kind) == ("valley", "verdict")},
            "hidden text is public": self.markers(lambda check, text: not check.may_show(text))}
