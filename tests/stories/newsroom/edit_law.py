# SPDX-License-Identifier: Apache-2.0
"""The fourth law: an edit changes only what was edited.

A reader's view of a check is its page, its rows in lists, its entry in the feed,
its ClaimReview and its chain. After a minor edit, the view differs by the field
and one line of history. An update or a correction is a new verdict, so it may
also differ in what belongs to a verdict: date, credit, review and replies."""

import collections
import datetime
import difflib
import json
import re

from stories.newsroom.laws import MESSAGES, text_of
from stories.runner.area import expect
from stories.shared import reading

LISTS = "", "checks/", "corrections/"
ID = r"(claim|source|verdict|record|capture)1[a-z0-9]{50,}"
DATE = r"\d{1,2} [A-Z][a-z]+ \d{4}|\d{4}-\d\d-\d\d(T[\d:]+Z)?"
MINOR_EDIT, REVIEW = (MESSAGES[f"event.{kind}"].format(name="") for kind in ("minor-edit", "review"))

# The parts of a page that tell its history.
WAY = r'<ol class="way".*?</ol>'
HISTORY = (rf'<h2>{MESSAGES["claim.past"]}</h2>.*?(?=<section id="related">)',
           r'<section id="related">.*?(?=<section id="check"|<aside>)')
# The version of a check's picture, on which its word and its claim are stamped.
STAMP = r"\?v=\w{8}"
# Another desk's verdict says which words it has rated.
WORDING = rf'<p class="small">{MESSAGES["verdict.wording"]}.*?</p>'
# That of the page's article.
BYLINE = r'(?<=</div>\n<p class="said facts"><span>).*?(?=</span>)'
# An endorsement that is no approval stays with the version that it names.
AGREEMENT = (r'<p class="small" data-record="\w+">' +
             MESSAGES["verdict.agrees"].format(name="<bdi>[^<]*</bdi>") + ".*?</p>")
# In a list, with its summary on the front page, and in the feed, with its verdict's time.
HEADLINE = (r'<span class="finding.*?</span>', r"(?<=</a>)\s*<p[ >].*?</p>",
            r"(?<=<title>).*?(?= – Claim)", r"<published>.*?</published>")
NOTICES = r'<(div|p) class="notice">.*?</\1>'
# How ClaimReview and the feed's titles tell of a change.
CHANGES = "|".join(re.escape(words) for key, words in MESSAGES.items() if key.startswith("change."))
TOLD = (r'"dateModified": ?"[^"]*",', r'"correction": ?\{.*?\},', rf" – ({CHANGES}), ({DATE})",
        r'<p dir="auto"><strong>.*?</p>')
REVIEW_IN_TITLE = " – " + MESSAGES["verdict.review"].format(date=f"({DATE})")
# What belongs to one verdict: notices, replies, a review, dates and credit.
OF_A_VERDICT = (NOTICES, r'<div class="objection".*?(?=</article>|</li>|<h2)', *TOLD,
                REVIEW_IN_TITLE, DATE, AGREEMENT,
                r'(?<=</h3>)\s*<p class="small">.*?</p>', BYLINE, r"<small[ >].*?</small>",
                r'"of the verdict[^\n]*', '"creativeWorkStatus": "Under review",')
# A partner's verdict may be about other words now, or rest on one that is replaced.
OF_THE_PARTNER = (r'(<div class="verdicts">)?<article[^\n]*Valley.*?</article>\n(</div>)?',
                  r"<h2>What .*? found</h2>",
                  r'<ul class="desks.*?</ul>', r'\{"desk": "Valley"[^\n]*',
                  r"<p><strong>Valley.*?</p>.*?</p>", r'<p class="small">(Cited|Not cited).*?</p>',
                  r'<details id="cite">.*?</details>', " – Valley disagrees",
                  " – Valley rates another wording differently",
                  r'<small class="dissent".*?</small>', r'<p class="small related">.*?</p>',
                  r"<p>Related check:.*?</p>",
                  # Beside a partner's verdict, each desk is named with its rating.
                  r'<small class="by">.*?</small>', r" \(Harbor\)",
                  r"(?<=<bdi>Harbor</bdi>): .*?, <bdi>Valley</bdi>: .*?(?= · )")
# The number of verdicts decides how the page is divided.
LAYOUT = r'<div( class="(columns|verdicts)")?>|</div>'

# texts has the check's part of each surface, and places its position in each list.
View = collections.namedtuple("View", "texts places events page")


def without(patterns, text):
    for pattern in patterns:
        text = re.sub(pattern, "", text, flags=re.S)
    return text


def events_on(page):
    """A long history ends with the number of the events that it leaves out. A review
    is in it only while it is open, and the page's notice stands for that."""
    way = "".join(re.findall(WAY, page, re.S))
    events = [text_of(each) for each in re.findall(r"<bdi>.*?</(?:a|span)>", way)]
    left_out = re.search(r"<li><small>\D*(\d+)[^<]*</small></li>", way)
    return ([each for each in events if not each.endswith(REVIEW)] +
            ["?"] * int(left_out[1] if left_out else 0))


def verdict_facts(verdict):
    credit = verdict["credit"] or verdict
    return {"desk": verdict["record"]["speaker"]["team_name"],
            **{name: verdict[name] for name in (
                "rating", "word", "lang", "headline", "rationale", "review_url", "published")},
            "stale": verdict["stale_source"] and verdict["stale_source"]["cause"],
            "of the verdict": [
                verdict["public_since"], verdict["joint_part"], credit["record"]["key"],
                [each["record"]["key"] for each in credit["endorsements"] if each["counts"]],
                bool(verdict["record"]["state"]["review"]),
                verdict["rests_on"] and verdict["rests_on"]["state"]]}


def chain_facts(chain):
    """What a script reads in `assay chain --json`, one fact on each line."""
    wordings = [chain, *chain["joined"]]
    sources = {each["record"]["id"]: each for wording in wordings for each in wording["sources"]}
    facts = [
        {name: value for name, value in chain["claim"].items() if name not in ("record", "places")},
        {"state": chain["check_state"], "rating": chain["lead"] and chain["lead"]["rating"]},
        {"of the verdict": chain["joint_standing"]}, {"parts": len(chain["parts"])},
        *(verdict_facts(each) for wording in wordings if not wording["is_outdated"]
          for each in wording["verdicts"] if each["joint_part"]),
        *({"source": [each["stance"], each["title"], each["note"], each["place"]["url"],
                      each["doubt"] and each["doubt"]["cause"]]}
          for each in sources.values()
          if each["stance"] and (each["doubt"] or not each["record"]["state"]["retraction"]))]
    return "\n".join(json.dumps(each, ensure_ascii=False) for each in facts)


def find_in(entries, claim):
    """The entry that leads to a check, and its position."""
    at = next((at for at, each in enumerate(entries) if f"claim/{claim}/" in each), None)
    return at, "" if at is None else entries[at]


def view_of(get, team, claim):
    """get(path) reads a room. The claim is any wording that readers have had."""
    page = get(f"claim/{claim}/")
    shown, = re.findall(r'data-claim="(\w+)"', page) or [claim]
    chain = json.loads(get(f"api/v1/claims/{shown}/chain.json"))
    texts = {"page": without(HISTORY, page), "chain": "claim" in chain and chain_facts(chain) or ""}
    places = {}
    for path in LISTS:
        rows = reading.rows(get(path).partition("<aside")[0])
        places[f"/{path}"], texts[f"/{path}"] = find_in(rows, shown)
    places["feed"], entry = find_in(reading.feed_entries(get("feed.atom")), shown)
    texts["feed"] = re.sub(r"<id>assay:\D*1", "<id>", entry)  # This id must stay.
    reviews = [item for item in reading.reviews(get(f"api/v1/teams/{team}/feed.json"))
               if item["claimReviewed"] == chain.get("claim", {}).get("text")]
    for review in reviews:
        review.get("citation", []).sort(key=str)
    texts["ClaimReview"] = json.dumps(reviews, indent=0, ensure_ascii=False)
    return View(texts, places, events_on(page), page)


def lines_of(text, patterns):
    """Ids, a picture's hash and the standing of one wording differ with each record.
    A page's key follows from its address, which is compared itself."""
    text = re.sub(ID, r"\1", without(patterns, text))
    text = re.sub(r'preview-\w+|/cited/\w+|data-standing="\w+"', "", text)
    return [line for each in re.split(r"(?=<)|\n", text) if (line := each.strip())]


def expect_same_texts(before, after, patterns, left_out=()):
    for surface in before.texts.keys() - left_out:
        old, new = (lines_of(each.texts[surface], patterns) for each in (before, after))
        if surface == "chain":
            old, new = sorted(set(old)), sorted(set(new))
        expect(old == new, f"Edits: more than the field has changed in {surface}",
               old != new and "".join(difflib.unified_diff(old, new, n=1, lineterm=""))[:1500])


def expect_unchanged(before, after):
    expect_same_texts(before, after, ())
    expect(before.events == after.events, "Edits: the history has changed", after.events)


def expect_no_loss(before, after):
    words = "withdrawn", MESSAGES["finding.reworded"]
    expect(all(after.page.count(each) <= before.page.count(each) for each in words),
           "Edits: the page tells of a loss", re.findall(r".{0,60}withdrawn", after.page))
    replies = [set(re.findall(r'class="objection" data-record="(\w+)', each.page))
               for each in (before, after)]
    expect(replies[0] <= replies[1], "Edits: an objection or an answer is gone")


def added_events(before, after):
    lost = collections.Counter(before.events) - collections.Counter(after.events)
    expect(not lost or "?" in after.events, "Edits: the history has lost a line", lost)
    return after.events[:len(after.events) - len(before.events)]


def expect_minor(before, after, field):
    """field has the patterns of the old and the new value, wherever they stand."""
    expect_no_loss(before, after)
    expect_same_texts(before, after, (WORDING, AGREEMENT, *field))
    expect(before.places == after.places, "Edits: a place in a list has changed",
           before.places, after.places)
    events = added_events(before, after)
    expect(len(events) == 1 and events[0].endswith(MINOR_EDIT),
           "Edits: a minor edit is not one line of history", events)


def has_partner(view):
    return '"desk": "Valley"' in view.texts["chain"]


def patterns_of_word(rating, word):
    """For a verdict that has the desk's own word in place of the usual one."""
    return [r'"word": [^,]*', r',\s*"identifier": ?"assay:[^"]*"', re.escape(word),
            re.escape(MESSAGES[f"rating.{rating}"]), STAMP]


def day_of(text):
    return datetime.datetime.strptime(text, "%d %B %Y")


def listed_without_partner(before, after):
    """A partner's newer verdict gives a check its date and place among the corrections.
    Without it, the check may fall back there, but not behind the date of the desk's own
    verdict. Gives before with that change."""
    surface = "/corrections/"
    rows = before.texts[surface], after.texts[surface], after.texts["/checks/"]
    if not all(rows):
        return before
    old, new, own = (re.search(DATE, row)[0] for row in rows)
    expect(day_of(own) <= day_of(new) <= day_of(old) and
           after.places[surface] >= before.places[surface],
           "Edits: a wrong date or place among the corrections", old, new, own)
    return before._replace(texts={**before.texts, surface: rows[0].replace(old, new, 1)},
                           places={**before.places, surface: after.places[surface]})


def without_headline(view, kept=f"{NOTICES}|{BYLINE}"):
    """Of the page, only what matches kept is left."""
    texts = {surface: without(HEADLINE, text) for surface, text in view.texts.items()}
    parts = re.finditer(kept, without(OF_THE_PARTNER, view.texts["page"]), re.S)
    return view._replace(texts={**texts, "page": "\n".join(each[0] for each in parts)})


def without_joined(view):
    """A desk's link extends its ratings only to the words that it named (records.md, 9.10).
    So new words may change the headline and its byline. The audit compares it with the model."""
    feed = without([r"<content.*?</content>"], view.texts["feed"])
    chain = re.sub(r'(\{"state": "\w+"), "rating": [^}]*', r"\1", view.texts["chain"])
    return without_headline(view._replace(texts={**view.texts, "feed": feed, "chain": chain}),
                            NOTICES)


def comparable(before, after):
    """If a desk's joined checks differ, their headline sums up all desks. Without the partner,
    that headline and the page's layout change. The audit compares the headline with the model."""
    if (has_partner(before) and not has_partner(after) and
            re.search(r'class="finding[^>]*>One desk', after.texts["/checks/"])):
        return without_headline(before), without_headline(after)
    return before, after


def expect_partner_set_apart(before, after, field):
    """A partner has rated other words, whatever the desk calls its edit. So that rating
    doesn't count for the new ones."""
    expect(not has_partner(after), "Edits: a partner's rating is on words that it hasn't rated")
    before, after = comparable(before, after)
    expect_minor(listed_without_partner(before, after), after,
                 (*field, *OF_THE_PARTNER, r'\{"of the verdict[^\n]*', r", <bdi>Valley</bdi>",
                  LAYOUT))


def expect_explained(before, after, field, note):
    """For an update or a correction, with its note for readers."""
    expect_no_loss(before, after)
    before, after = comparable(before, after)
    patterns = (*field, *OF_A_VERDICT, *OF_THE_PARTNER, *[LAYOUT] * has_partner(before))
    # It may come into a list, also in the place of a joined check.
    entered = [surface for surface, at in before.places.items() if at is None]
    expect_same_texts(before, after, (*patterns, ' class="lead"'), ["/", "/corrections/", *entered])
    expect(note in after.texts["page"], "Edits: the page lacks the note", note)
    expect(1 <= len(added_events(before, after)) <= 2, "Edits: a wrong history", after.events)


def expect_blacked_out(before, after, name):
    """It is listed as a change, and says so on the page."""
    expect_no_loss(before, after)
    words = MESSAGES["change.blacked-out"]
    told = (r'<div class="notice">[^\n]*blacked out.*?</div>', rf" · <b>{words}[^<]*</b>",
            *TOLD, r"<updated>.*?</updated>", WORDING, " " + MESSAGES["saved.excerpt"])
    expect_same_texts(before, after, (*told, *name), ["/corrections/"])


def expect_independent(before, after, is_minor, is_reworded):
    """For another desk's own check of the claim. It keeps the words that it has rated,
    and tells of the new ones. Its head names no rating of those."""
    expect_no_loss(before, after)
    if is_minor:
        patterns = [ID, r'data-standing="\w+"', *[r'<ul class="desks.*?</ul>\n'] * is_reworded]
        heads = [without(patterns, re.search("<header data.*?</header>", each.page, re.S)[0])
                 for each in (before, after)]
        expect(len({re.sub(r'<p class="kicker.*', "", head) for head in heads}) == 1,
               "Edits: a partner's check has changed", *heads)
        expect(not after.texts["/corrections/"], "Edits: a minor edit is among the corrections")
