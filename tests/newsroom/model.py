# SPDX-License-Identifier: Apache-2.0
"""What two desks have written, who may read it, and what each headline says.

The model knows checks, not records, and shares no code with the product."""

RATINGS = {"true": "True", "mostly-false": "Mostly false", "false": "False"}


class Text:
    """Words that are found nowhere else, and the record that has them."""

    def __init__(self, marker, is_public=False):
        self.marker = marker
        self.id = None
        self.is_public = is_public
        self.is_erased = False
        self.is_withdrawn = False
        self.is_hidden = False

    def may_reach_partners(self):
        return self.is_public and not self.is_erased

    def may_reach_readers(self):
        return self.may_reach_partners() and not self.is_hidden


class Verdict(Text):
    def __init__(self, marker, desk, rating, wording, word=None):
        super().__init__(marker)
        self.desk = desk
        self.rating = rating
        self.wording = wording
        self.word = word or RATINGS[rating]
        self.is_expelled = False  # Its desk is.

    def may_reach_readers(self):
        return super().may_reach_readers() and not self.is_expelled


class Check:
    def __init__(self, wording):
        self.wordings = [wording]
        self.video = None  # The capture whose still readers get.
        self.sources = []  # Pairs of a text and the wording that it is on.
        self.verdicts = []  # Harbor's published ones, the oldest first.
        self.pending = None  # Harbor's newest draft.
        self.drafts = []
        self.answers = []
        self.theirs = []  # Valley's verdict and objections.
        self.joined = [self]
        self.schedule = None  # Its id, and the verdict that it is for.
        self.planned = []
        self.is_closed = False  # Hidden or erased: nobody works on it.

    def own_texts(self):
        return [*self.wordings, *(text for text, _ in self.sources),
                *self.verdicts, *self.drafts, *self.answers]

    def public_wordings(self):
        return [each for each in self.wordings if each.is_public]

    def is_stale(self, verdict):
        """On a draft that was reworded since."""
        wording = verdict.wording
        return not wording.is_public and wording is not self.wordings[-1]

    def going_with(self, wording):
        """A wording's sources, and all others if it is the newest."""
        return [wording, *(text for text, on in self.sources
                           if wording in (on, self.wordings[-1]))]

    def publish(self, texts):
        for text in texts:
            text.is_public = True
            if isinstance(text, Verdict):
                self.drafts.remove(text)
                self.verdicts.append(text)
                self.pending = None

    def standing(self):
        """Harbor's verdicts that are not withdrawn; the last one counts."""
        return [each for each in self.verdicts if not each.is_withdrawn]

    def counting(self):
        return [verdict for check in self.joined
                for verdict in check.standing()[-1:] + check.theirs
                if isinstance(verdict, Verdict) and not verdict.is_expelled]

    def is_headline(self, words):
        current = [wording for check in self.joined
                   for wording in check.public_wordings()[-1:]]
        verdicts = [each for each in self.counting() if each.wording in current]
        if self.counting() and not verdicts:
            return words == "Reworded, not rated again"
        desks = {each.desk for each in verdicts}
        ratings = {each.rating for each in verdicts}
        if not verdicts:
            was_checked = any(check.verdicts for check in self.joined)
            return words == ("Verdict retracted" if was_checked
                             else "Not checked yet")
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
        self.is_valley_expelled = False
        self.words = {}  # Harbor's own, by rating.

    def marker(self):
        """Too long to be part of an id or a signature by chance."""
        self.count += 1
        return f"qz{self.count:08}x"

    def texts(self):
        return [text for check in self.checks
                for text in check.own_texts() + check.theirs]
