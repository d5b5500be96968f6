# SPDX-License-Identifier: Apache-2.0
"""Reads which ratings a surface gives, as a reader would understand them."""

import html
import re
import typing

from stories.shared.reading import BADGE, RATING, claim_in, first, plain, rating_of, rows

from . import model

DESK = "|".join(each.title() for each in model.DESKS)
SPEAKER = "|".join(model.SPEAKERS)
WORDS = r"Tilda\s+\S+\s+(sank|lost|versenkte)\s+(\d+)\s+(baots|boats)\s+off\s"
# What an entry says of another check: a joined one, a translation's original, or a basis.
RELATED = r'(?s)(?:Related check|On the original):.*?</p>|<div class="basis">.*?</div>'


class Given(typing.NamedTuple):
    """What the surface doesn't tell is None."""
    desk: str
    rating: str
    words: tuple
    speaker: str
    count: int = None  # In "2 desks: false".

    def __str__(self):
        who = f"{self.count} desks" if self.count else self.desk or "no name"
        words = " ".join(map(str, self.words or ["no words"]))
        return f"{who}: {self.rating} for {words}, by {self.speaker or 'no speaker'}"


def words_in(text):
    found = re.search(WORDS, text or "")
    return found and (found[1], int(found[2]), found[3])


def desks_in(text):
    return [each.lower() for each in re.findall(DESK, text or "")]


def statement_in(markup):
    """The words and their speaker. A linked claim also names the speaker of the rated one."""
    text = " ".join(plain(markup).split())
    return words_in(text), first(f"(?<!ated as claimed by )({SPEAKER})", text)


def labelled(label, words, speaker, desks=()):
    """A label such as "False", "False (Valley, Coast)", "Valley: False" or "2 desks: false"."""
    label = plain(label or "")
    ratings = [rating_of(each) for each in re.findall(f"(?i){RATING}", label)]
    desks, count = desks_in(label) or desks, first(r"(\d) desks", label)
    if len(ratings) > 1:
        return [Given(None, each, words, speaker, 1) for each in ratings]
    counted = [Given(None, each, words, speaker, int(count)) for each in ratings if count]
    return counted + [Given(desk, each, words, speaker) for each in ratings
                      for desk in desks or ([] if count else [None])]


def badges(markup, words, speaker):
    """A rating is that of the desks in brackets after it, or else of those just before it."""
    found, pieces = [], re.split(BADGE, markup)
    for before, label, after in zip(pieces[::2], pieces[1::2], pieces[2::2]):
        desks = desks_in(first(r"^ ?\((.*?)\)", plain(after))) or desks_in(plain(before))
        found += labelled(label, words, speaker, desks)
    return found


def title(text):
    """Of a page, a link preview or a feed's entry."""
    before, _, rest = html.unescape(text).partition(" – Claim: ")
    return labelled(before.split(" – ")[-1], *statement_in(rest))


def about(markup, statement):
    """A part of a page or of an entry is about its statement, unless it names another."""
    own = statement_in(markup)
    if own[0] or "The text is not available" in markup:
        return own
    return statement[0], own[1] or statement[1]


def related(markup, statement):
    return [given for each in re.findall(RELATED, markup)
            for given in badges(each, *about(each, statement))]


def row(markup):
    own = re.sub(RELATED, "", markup)
    statement = words_in(claim_in(own)), statement_in(own)[1]
    return badges(own, *statement) + related(markup, statement)


def lost_by(markup):
    """The desks of which a row seems to say that their verdict is gone."""
    own = re.sub(RELATED, "", markup)
    _, is_lost, rest = plain(own).partition(first(BADGE, own) or "no badge")
    if not is_lost or not is_lost.startswith("Verdict "):
        return []
    facts = plain(first("<small>(.*?)</small>", own) or "")
    return desks_in(first(r"^ ?\((.*?)\)", rest)) + desks_in(re.sub(rf"({DESK}): ", "", facts))


def articles(markup):
    return re.findall(r'(?s)<article id="verdict.*?</article>', markup)


def writers(article):
    """Whose words an article has. Without a heading, the first is the room's desk: None."""
    heading = desks_in(first("<h3>(.*?)</h3>", article)) or [None]
    return heading + desks_in(" ".join(re.findall(r"(\w+) now writes", plain(article))))


def current(markup):
    """Without what is marked as past."""
    return re.sub(r'(?s)<article [^>]*class="[^"]*past.*?</article>'
                  r'|<details><summary>The text from before.*?</details>'
                  r'|<section id="history".*?</section>', "", markup)


def page(markup):
    """Yields each surface of a claim's page with its ratings."""
    main = current(markup[markup.index("<main"):])
    header = first(r"(<header.*?)</header>", main)
    top, _, others = header.partition('<ul class="desks"')
    statement = statement_in(top[top.index("<h1"):])
    # "Other desks rate this claim" means those that the list names.
    raters = desks_in(" ".join(each for each in rows(others) if "rates it" in each))
    yield "page's header", (labelled(first(BADGE, top), *statement, raters)
                            if "Other desks rate" in top else badges(top, *statement))
    yield "page's other desks", [
        given for each in rows(others) for given in badges(each, *about(each, statement))]
    for each in articles(main):
        yield "page's verdicts", badges(each, *about(each, statement))
    for each in re.findall(r'(?s)<ul class="claims.*?</ul>', main):
        yield "page's related claims", [given for item in rows(each) for given in row(item)]
    yield "page's title", title(first("<title>(.*?)</title>", markup))
    shared = first(r'id="share".*?<p class="copy">(.*?)</p>', main)
    yield "text to share", title(plain(shared or ""))
    tags = dict(re.findall(r'<meta property="og:(.*?)" content="(.*?)">', markup))
    yield "link preview", title(tags["title"])
    yield "link preview's picture", labelled(tags.get("image:alt"), words_in(tags["title"]), None)


def card(markup):
    top, _, others = markup[markup.index('<div id="card"'):].partition("</h1>")
    statement = statement_in(top)
    return badges(top, *statement) + [
        given for each in rows(others) for given in badges(each, *about(each, statement))]


def feed_entry(markup):
    heading = first("<title>(.*?)</title>", markup)
    statement = statement_in(heading)
    return title(heading) + related(markup, statement) + [
        given for each in re.sub(RELATED, "", markup).split("<p><strong>")[1:]
        for given in labelled(each.partition("</strong>")[0], *about(each, statement))]


def short_chain(text):
    head, _, rest = text.partition("\n\n")
    rest, _, original = rest.partition("On that original:")
    statement = statement_in(head)
    return [Given(desk.lower(), rating_of(label), *about(" ".join(more.split()), statement))
            for label, desk, more in re.findall(
                rf"(?im)^(?:Related check: )?({RATING})(?: [(\[].*?[)\]])* · ({DESK})"
                r"(.*(?:\n  .*)*)", rest)] + [
        Given(desk.lower(), rating_of(label), None, None)
        for label, desk in re.findall(rf"(?im)^({RATING}) · ({DESK})", original)]


def chain(document):
    """The verdicts that apply, and the one that leads. They are about the chain's claim, or the
    wording that has taken its place."""
    claims = [document, *document["joined"]]
    statements = {each["claim"]["record"]["id"]: (words_in(each["claim"].get("text")),
                                                  each["claim"].get("speaker")) for each in claims}
    own, shown = document["claim"]["record"]["id"], document["shown_wording"]
    wordings = [own]
    while later := next((each["replaced_by"] for each in claims
                         if each["claim"]["record"]["id"] == wordings[-1]), None):
        wordings.append(later)

    def about_which(name):
        return name if name in wordings else shown if document["replaced_by"] else own

    found = [Given(verdict["record"]["speaker"]["team_name"].lower(), verdict["rating"],
                   *statements[about_which(each["claim"]["record"]["id"])])
             for each in claims for verdict in each["verdicts"]
             if verdict["joint_part"] in ("check", "repeat") and verdict.get("applies", True)]
    if document["lead"]:
        found.append(Given(None, document["lead"]["rating"], *statements[shown]))
    return found


def called_current(document):
    """The wording, desk and rating of each verdict of a chain that has is_current."""
    return [(each["claim"]["record"]["id"], verdict["record"]["speaker"]["team_name"].lower(),
             verdict["rating"]) for each in [document, *document["joined"]]
            for verdict in each["verdicts"] if verdict["is_current"] and verdict.get("rating")]
