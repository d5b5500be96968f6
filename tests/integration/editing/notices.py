# SPDX-License-Identifier: Apache-2.0
"""What readers were told of a check's past outlasts minor edits, new addresses and
black-outs, in any order, and a repair.

With --all, each past gets each order of three steps."""

import itertools
import re
import sys

from driver import check, main, new_desk, new_ledger, same
from integration.editing.edits import WORDS, Story
from integration.faults.ledgers import database
from stories.newsroom import edit_law as law
from stories.shared.world import DAY_S

# Each step has its own names to black out.
IN_CLAIM, IN_NOTE = ("Cyra", "Cleo", "Cato"), ("Nils", "Nora", "Nemo")
CORRECTION = f"--correction=We misheard {' '.join(IN_NOTE)}."


class Check:
    def __init__(self, desk, past, steps):
        self.desk, self.past, self.steps = desk, past, steps
        self.state = " ".join(each.__name__ for each in (past, *steps))
        self.name, self.url = next(WORDS), f"https://a.example/{next(WORDS)}"
        self.words = [next(WORDS) for _ in range(4)]  # Of the reasons.
        self.step = 0
        self.claim = self.run("claim", "add", f"--text={self.name} {' '.join(IN_CLAIM)}.")

    def run(self, *words):
        return self.desk.by("harbor", *words)

    def page(self):
        return self.desk.node.get(f"/claim/{self.claim}/")[1].decode()

    def hits(self):
        return self.desk.node.get(f"/search/?q=%22{self.name}%22")[1].decode()

    def reasons(self):
        return f"--rationale={' '.join(self.words)}"

    def judge(self, rating, *more):
        return self.run("verdict", "add", self.claim, "--rating", rating, self.reasons(),
                        "--review-url", self.url, "--publish", *more)

    def judge_wrongly(self):
        return self.run("verdict", "add", self.claim, "--rating=true", "--rationale=Yes.",
                        "--publish")

    def black_out(self, place):
        word = [each for each in self.words if each.isalpha()][place]
        self.run("blackout", self.claim, "--words", word)
        self.words[self.words.index(word)] = "█████"


def published(it):
    yield it.judge("false")


def changed(it):
    yield it.judge_wrongly()
    yield it.judge("false")


def corrected(it):
    yield it.judge_wrongly()
    yield it.judge("false", CORRECTION)


def retracted(it):
    yield it.run("retract", it.judge_wrongly(), "--reason=Too early.")
    yield it.judge("false")


def retracted_and_corrected(it):
    yield it.judge_wrongly()
    yield it.run("retract", it.run("verdict", "add", it.claim, "--rating=misleading",
                                   "--rationale=Hardly.", "--publish"), "--reason=Too early.",
                 "--go-back")
    yield it.judge("false", CORRECTION)


def minor_edit(it):
    it.words.append(next(WORDS))
    return it.run("edit", it.claim, "--minor", it.reasons(), "--publish")


def move(it):
    it.url += "x"
    return it.judge("false")


def black_out_oldest(it):
    it.black_out(0)


def black_out_newest(it):
    it.black_out(-1)


def black_out_claim(it):
    it.claim = it.run("blackout", it.claim, "--words", IN_CLAIM[it.step])


def black_out_note(it):
    if it.past in (corrected, retracted_and_corrected):
        it.run("blackout", it.claim, "--words", IN_NOTE[it.step])


def black_out_while_hidden(it):
    verdict = re.search(r"verdict1\w+", law.without(law.HISTORY, it.page()))[0]
    it.desk.run("hide", verdict)
    black_out_oldest(it)
    it.desk.run("hide", verdict, "--undo")


PASTS = published, changed, corrected, retracted, retracted_and_corrected
STEPS = minor_edit, move, black_out_oldest, black_out_newest, black_out_claim, black_out_note
ORDERS = list(itertools.product(STEPS, repeat=3)) if "--all" in sys.argv else [
    (minor_edit, black_out_oldest, minor_edit),
    (minor_edit, minor_edit, black_out_newest),
    (minor_edit, move, black_out_newest),
    (move, black_out_oldest, black_out_newest),
    (move, minor_edit, black_out_note),
    (minor_edit, move, black_out_note),
    (move, black_out_claim, black_out_note),
    (minor_edit, black_out_while_hidden, move)]
OF_THE_STEPS = "(?i)blacked out|minor edit|address|moved"


def told_of(it):
    """The page's notices and history, and the notice in a list, without those of the steps."""
    page, hits = it.page(), it.hits()
    found = {"page": re.findall(r'<div class="notice">.*?</div>',
                                law.without(law.HISTORY, page), re.S),
             "history": law.events_on(page),
             "list": re.findall(r" · <b>.*?</b>", hits)}
    return {where: [re.sub("misheard.*", "misheard", law.text_of(each))
                    for each in texts if not re.search(OF_THE_STEPS, each)]
            for where, texts in found.items()}


def the_past_stays_told(folder, start):
    story = Story(folder, start, 0)
    checks = [Check(story.desk, *each) for each in itertools.product(PASTS, ORDERS)]
    for _ in itertools.zip_longest(*(it.past(it) for it in checks)):
        story.pass_time(DAY_S)
    story.serve(story.desk)
    told = {it: told_of(it) for it in checks}
    check(all(each["list"] or it.past is published for it, each in told.items()), told)
    for at in range(3):
        story.pass_time(DAY_S)
        for it in checks:
            it.step = at
            it.steps[at](it)
            if (now := told_of(it)) != told[it]:
                story.faults.append(f"{it.state}, step {at + 1}: {told[it]} became {now}")
                told[it] = now
            events = law.events_on(it.page())
            if sum(each.endswith(law.MINOR_EDIT) for each in events) > it.steps.count(minor_edit):
                story.faults.append(f"{it.state}: {events}")
    check(not story.faults, "\n".join(story.faults))
    for it in checks:
        story.save_page(it.state, story.desk, it.page())
    story.verify_in_browser()


def past_versions_keep_what_is_theirs(folder, start):
    story = Story(folder, start, 0)
    story.serve(story.desk)
    replaced, hidden = checks = [Check(story.desk, corrected, ()) for _ in range(2)]
    noted = {it: list(corrected(it))[-1] for it in checks}

    move(replaced)
    replaced.judge_wrongly()
    black_out_note(replaced)
    check(replaced.words[0] in replaced.page(), "a past verdict is erased without cause")

    moved = move(hidden)
    for verdict in noted[hidden], moved:
        story.desk.run("hide", verdict)
    black_out_oldest(hidden)
    story.desk.run("hide", moved, "--undo")
    check(hidden.words[1] in hidden.page() and "misheard" not in hidden.page(), hidden.page())

    mended = Check(story.desk, published, ())
    mended.judge("false")
    mended.run("retract", minor_edit(mended), "--reason=Too early.")
    events = law.events_on(mended.page())
    check(sum("retracted" in each for each in events) == 1, events)


def a_lost_verdict_is_not_called_unchecked(folder, start):
    story = Story(folder, start, 0)
    it = Check(story.desk, published, ())
    it.judge("false")
    file = database(it.desk)
    file.write_bytes(file.read_bytes().replace(it.words[0].encode(), b"damaged"))
    it.desk.run("check", "--repair", code=1)
    check("the verdict is not available here" in it.desk.run("chain", it.claim), "the terminal")
    story.serve(it.desk)
    for page in it.page(), it.hits():
        check("Verdict not available here" in page and "No desk here has" not in page, page)
    story.save_page(it.state, it.desk, it.page())
    story.verify_in_browser()


def search_and_lists_tell_the_same(folder, start):
    """A search for a claim's words reads its sources only if they matter."""
    story = Story(folder, start, 0)
    story.serve(story.desk)
    for count in 1, 40:
        it = Check(story.desk, published, ())
        notes = [next(WORDS) for _ in range(count)]
        sources = [it.run("source", "add", it.claim, "--stance=refutes",
                          f"--url={it.url}/{number}", f"--note=Says {note}.")
                   for number, note in enumerate(notes)]
        it.judge("false", "--cite", sources[-1])
        for source in sources[:-1]:
            it.run("publish", source)
        check(it.name in story.desk.node.get(f"/search/?q=%22{notes[-1]}%22")[1].decode(),
              "a source's words find its claim")
        check("blacked out" not in it.hits().lower(), it.hits())
        story.pass_time(DAY_S)
        it.run("blackout", it.claim, "--words", notes[0])
        facts = re.search(r"<li>.*?(<small>.*?</small>)", it.hits())[1]
        check("blacked out" in facts.lower(), facts)
        check(facts in story.desk.node.get("/list/")[1].decode(), facts)


def notices_of(it):
    """On the page, in the list, in the feed, beside a pasted text and in an export."""
    def get(path, **more):
        return it.desk.node.get(path, **more)[1].decode()

    listed = re.search(f"{it.name}.*", get("/list/"))[0]
    marked = get("/thread/", form={"text": re.search(rf"{it.name}.*?\.", listed)[0]})
    row = re.search(f"{it.name}.*", it.desk.run("export", "--csv"))[0]
    return [told_of(it)["page"], re.findall(r" · <b>.*?</b>", listed),
            *(set(re.findall("Corrected|Changed|retracted", text))
              for text in (get("/feed.atom"), marked)),
            re.findall(r",verdict,[a-z]+,[^,]+", row)]


def many_moves_keep_the_notice(folder, start):
    """More versions than a page of verdicts has room for, at last on an old wording."""
    story = Story(folder, start, 0)
    story.serve(story.desk)
    it = Check(story.desk, corrected, (move,))
    for _ in corrected(it):
        story.pass_time(DAY_S)
    before = notices_of(it)
    check(all(before), before)
    for _ in range(55):
        move(it)
    same(notices_of(it), before)
    story.save_page(it.state, it.desk, it.page())
    black_out_claim(it)
    same(notices_of(it), before)
    story.verify_in_browser()


def many_moves_keep_the_notice_of_a_part(folder, start):
    """A part's page of verdicts is shorter."""
    desk = new_desk(folder)
    whole, part = desk.add_claim("It is free and fast."), desk.add_claim("It is free.")
    desk.run("link", part, "part-of", whole)
    desk.add_verdict(part, "true", "So.")
    for number in range(45):
        desk.add_verdict(part, "false", "No.", f"--review-url=https://a.example/{number}",
                         *([] if number else [CORRECTION]))
    feed = start(desk, "--http=127.0.0.1:0").get("/feed.atom")[1].decode()
    check(re.search(f"{part}/.*Corrected", feed), feed)


def many_desks_keep_the_notice(folder, start):
    """Their current verdicts fill a page."""
    story = Story(folder, start, 0)
    desk, others = story.desk, new_ledger(folder, "others")
    story.serve(desk)
    checks = [Check(desk, past, ()) for past in (changed, retracted)]
    for _ in itertools.zip_longest(*(it.past(it) for it in checks)):
        story.pass_time(DAY_S)
    before = [notices_of(it) for it in checks]
    check(all(each[1] for each in before), before)
    others.run("import", desk.export())
    teams = [others.new_team(f"desk{number}") for number in range(101)]
    theirs = others.by("desk0", "claim", "add", "--text=Theirs is wet.")
    others.by("desk0", "verdict", "add", theirs, "--rating=true", "--rationale=Yes.")
    for number in range(len(teams)):
        for claim in theirs, *(it.claim for it in checks):
            others.by(f"desk{number}", "verdict", "add", claim, "--rating=false", "--rationale=No.")
    desk.trust(*teams).run("import", others.export())
    same([notices_of(it) for it in checks], before)

    desk.by("ben", "verdict", "add", theirs, "--rating=true", "--rationale=It is a draft.")
    first = desk.node.get(f"/claim/{theirs}/")[1].decode()
    second = desk.node.get(f"/claim/{theirs}/" + re.search(r"\?after=\d+", first)[0])[1].decode()
    check("Changed" in first and "It is a draft" not in first, first[:3000])
    listed = [set(re.findall(r'data-record="(verdict1\w+)"', page)) for page in (first, second)]
    same((len(listed[0] | listed[1]), listed[0] & listed[1]), (len(teams) + 1, set()))


main([many_moves_keep_the_notice, many_moves_keep_the_notice_of_a_part,
      many_desks_keep_the_notice,
      search_and_lists_tell_the_same, the_past_stays_told,
      past_versions_keep_what_is_theirs, a_lost_verdict_is_not_called_unchecked])
