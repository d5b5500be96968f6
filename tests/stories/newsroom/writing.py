# SPDX-License-Identifier: Apache-2.0
"""Actions that write and publish."""

import json
import time
import zlib

from stories.newsroom import forged
from stories.newsroom.model import MEMBERS, Check, Verdict
from stories.newsroom.pictures import make_video
from stories.newsroom.turn import action, any_check
from stories.runner.area import expect
from stories.shared.world import DAY_S

WRITERS = ("checker", "checker", *MEMBERS)
NIGHTS_MAX = 6  # Erased text is kept aside for seven days.


def may_draft(turn):
    return turn.is_member and not turn.is_smuggling()


def capture(turn, name, data, *options):
    machine = turn.machine()
    return machine.run(*turn.signer(), "capture", machine.write(name, data), *options)


def page_with(turn, quote):
    """Saves a page. Every third is a thread, whose post becomes a capture of its own.
    Without an address it would be a private original, which a black-out leaves."""
    text = f"{quote} No more."
    if turn.variant % 3 != 2:
        return capture(turn, "page.txt", text)
    status = {"id": "1", "account": {"acct": "ann"}, "content": text}
    address = f"https://forum.example/{zlib.crc32(text.encode())}"
    return capture(turn, "page.txt", json.dumps(status), "--url", address)


def chat_with(turn, quote):
    """Saves a chat. Nobody quotes its first message, so that must never get out."""
    secret = turn.model.marker()
    turn.model.unquoted.add(secret)
    return capture(turn, "chat.txt", f"Ann, [27.03.2026 21:20]\n{secret}\n\nBob, [27.03.2026 21:21]\n{quote}\n")


def name_of(turn, check):
    """The odd variants name the newest wording by a word of it."""
    wording = check.wordings[-1]
    return wording.marker if turn.variant % 2 == 1 else wording.id


def citing(turn, check):
    """Every third verdict cites all sources, if it is sure that there is one."""
    is_hidden = any(each.is_hidden for each in check.wordings)
    has_source = not (check.is_covered() or is_hidden) and any(
        source.wording is check.wordings[-1] and
        not (source.is_withdrawn or source.is_erased or source.is_wiped or source.is_hidden)
        for source in check.sources)
    return ["--cite-all"] if has_source and turn.variant % 3 == 0 else []


@action(1.5, WRITERS, commands="claim add", calls="write")
def add(turn):
    """A draft with a source and a verdict. Every eighth has a video."""
    wording = turn.text("claim")
    check = Check(turn.model, wording, turn.model.marker())
    sentence, place = check.sentence(wording), []
    if turn.variant % 8 == 1 and turn.is_member and turn.way == "command":
        check.video = capture(turn, "video.mp4", make_video(wording.marker))
        place = "--capture", check.video, "--moment", "1", "--show", "picture"
    if turn.attempt(may_draft(turn), ["claim", "add", "--text", sentence, *place],
                    ["claim", {"text": sentence}], [forged.claim(sentence)]):
        turn.model.checks.append(check)
        turn.check = check
        source(turn, check)
        judge(turn, check)


@action(1, WRITERS, any_check, "source add, capture", "upload save")
def source(turn, check):
    text = turn.text("source", check.wordings[-1])
    on, quote = text.wording.id, f"It says {check.sentence(text)}"
    if may_draft(turn) and check.is_whole():
        call, place = ["quote", on, quote], []
        if turn.way not in ("desk", "raw") and turn.variant % 6 == 4:
            place = "--capture", chat_with(turn, "It is so."), "--quote", "It is so.", "--note", quote
        elif turn.way not in ("desk", "raw"):
            place = "--capture", page_with(turn, quote), "--quote", quote
    else:  # A refusal would leave the saved page behind.
        url = "https://a.example/"
        place = "--url", url, "--note", text.marker
        call = ["source", {"claim": on, "stance": "refutes", "place": {"url": url},
                           "note": text.marker}]
    if turn.attempt(may_draft(turn),
                    ["source", "add", name_of(turn, check), "--stance", "refutes", *place], call,
                    [forged.source(on, text.marker)]):
        check.sources.append(text)


def new_verdict(turn, check):
    """With the same rating, it keeps the word and a stated date."""
    verdict = turn.text(turn.rating(), check.wordings[-1], sort=Verdict)
    verdict.label = turn.model.words.get(verdict.rating)
    for last in check.standing()[-1:]:
        verdict.repeats = last if last.rating == verdict.rating else None
        if last.rating == verdict.rating and not last.is_wiped:
            verdict.stated_day = last.stated_day
            verdict.label = last.label or verdict.label
    return verdict


@action(4, WRITERS, any_check, "verdict add")
def judge(turn, check):
    """Only the root key needs no sign-off. Now and then others try without."""
    publishes = turn.who == "root" or (turn.step.action == "judge" and turn.variant % 8 == 7)
    if turn.who == "root":
        clear_hour(turn, check)
    verdict = new_verdict(turn, check)
    on, why, cites = verdict.wording.id, f"{verdict.marker}.", citing(turn, check)
    if turn.attempt(
            turn.who == "root" if publishes else may_draft(turn),
            ["verdict", "add", name_of(turn, check), "--rating", verdict.rating,
             "--rationale", why, *cites,
             *["--publish"] * publishes, *["--markdown", "--headline", why] * bool(check.video)],
            ["verdict", {"claim": on, "rating": verdict.rating, "rationale": why,
                         "publish": publishes}],
            turn.is_smuggling() and [forged.verdict(on, why, [it.id for it in check.verdicts])]):
        if cites and turn.way != "desk":
            verdict.cited = [each for each in check.sources if not each.is_hidden]
        check.drafts.append(verdict)
        check.pending, check.planned = verdict, []
        if publishes:
            check.publish([verdict, *check.going_with(verdict.wording, verdict)], turn.world.today())


@action(3, WRITERS, any_check, "claim correct")
def reword(turn, check):
    """The odd variants also publish the new wording of a published claim."""
    old = check.wordings[-1]
    publishes = turn.variant % 2 == 1 and check.current().is_public and turn.way != "desk"
    may = turn.is_editor if publishes else may_draft(turn)
    if may and publishes:
        clear_hour(turn, check)
    wording = turn.text("claim")
    sentence = check.sentence(wording) if may else wording.marker
    if turn.attempt(
            may, ["claim", "correct", old.id, "--text", sentence, *["--publish"] * publishes],
            not publishes and ["reword", old.id, {"text": sentence}],
            [forged.claim(sentence), forged.link(None, forged.REPLACES, check.current().id)],
            is_foreseen=publishes):
        if not old.is_public and old in check.planned:
            check.planned = []
        check.wordings.append(wording)
        if publishes:
            check.publish(check.going_with(wording), turn.world.today())


@action(1, fits=lambda check: check.current() is not check.wordings[-1], commands="publish")
def publish(turn, check):
    """A new wording that has waited. One with a verdict goes out when that is approved."""
    wording = check.wordings[-1]
    if check.pending and check.pending.wording is wording:
        approve(turn, check)
        return
    if turn.is_editor:
        clear_hour(turn, check)
    if turn.attempt(turn.is_editor, ["publish", wording.id], ["publish", wording.id],
                    [forged.release(wording.id)], is_foreseen=True):
        check.publish(check.going_with(wording), turn.world.today())


def sign_off(turn, check, at_s=None):
    """Gives what goes out. A draft that the root key signed only needs publishing."""
    verdict = check.pending
    going = [verdict, *check.going_with(verdict.wording, verdict)]
    is_roots = verdict.author == turn.world.people["root"].key
    may = (turn.is_editor and not check.is_stale(verdict) and
           (is_roots or not turn.has_written(verdict)))
    if turn.is_editor:
        clear_hour(turn, check)
    hour = ["--at", time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(at_s))] if at_s else []
    records = [forged.signoff(verdict.id), forged.release(None, *(it.id for it in going))]
    return turn.attempt(
        may, ["publish" if is_roots else "endorse", verdict.id, *hour],
        ["publish" if is_roots else "approve", verdict.id, {"at": at_s}],
        turn.is_smuggling() and records, is_foreseen=not at_s) and going


@action(7, fits=lambda check: check.pending, commands="endorse")
def approve(turn, check):
    if going := sign_off(turn, check):
        check.publish(going, turn.world.today())


@action(3, fits=lambda check: check.pending)
def schedule(turn, check):
    """For one o'clock in the coming night."""
    if going := sign_off(turn, check, (turn.world.now_s() // DAY_S + 1) * DAY_S + 3600):
        check.schedule, = turn.new_ids("schedule")
        check.planned = going


@action(5, fits=lambda check: check.schedule)
def cancel(turn, check):
    id = check.schedule
    if turn.attempt(turn.is_editor, ["retract", id, "--reason", "Later."],
                    ["retract", id, "Later."], [forged.retraction(id)], is_same=True):
        check.schedule, check.planned = None, []


def clear_hour(turn, check):
    if check.schedule:
        cancel(turn.by("editor"), check)


@action(3)
def night(turn):
    world = turn.world
    if turn.week.nights == NIGHTS_MAX:
        return
    turn.week.nights += 1
    world.close_laptop()
    world.pass_time(DAY_S)
    for check in turn.model.checks:
        if check.planned:
            id = check.planned[0].id
            world.wait(lambda id=id: world.office.records()[id]["state"]["is_waiting"],
                       "a set hour is not kept")
            check.publish(check.planned, world.today())
            check.schedule, check.planned = None, []


@action(2, fits=lambda check: check.current().is_public, commands="link")
def join(turn, check):
    """Editors join pairs. Others also try to replace one claim with another."""
    others = [each for each in turn.model.checks if each.current().is_public and
              each is not check and len(each.joined + check.joined) == 2]
    if not others:
        return
    other = turn.pick(others)
    ours, theirs = check.current().id, other.current().id
    word, relation = "same-as", forged.SAME_AS
    if turn.variant % 2 and not turn.is_editor:
        word, relation = "replaces", forged.REPLACES
    if turn.attempt(turn.is_editor, ["link", theirs, word, ours], ["link", theirs, word, ours],
                    [forged.link(theirs, relation, ours)], is_same=True,
                    is_sure=other.is_whole()):
        check.joined = other.joined = [check, other]
        check.linked, other.linked = check.current(), other.current()


@action(1, fits=Check.standing, commands="challenge, verdict review")
def doubt(turn, check):
    """An objection to the desk's own verdict; in odd variants a review of it."""
    text, on, reviews = turn.text("challenge"), check.standing()[-1].id, turn.variant % 2
    words = ["verdict", "review"] if reviews else ["challenge"]
    if turn.attempt(turn.is_editor, [*words, on, "--reason", text.marker],
                    [words[-1], on, text.marker], [forged.objection(on, text.marker, reviews)],
                    is_same=True, is_sure=not reviews or not check.replies):
        text.is_public = True
        check.replies.append(text)


def write_at_valley(turn, check, text, *words):
    text.ids.append(turn.world.valley.by("valley", *words, f"{text.marker}."))
    text.is_public = True
    turn.new_texts.remove(text)
    check.theirs.append(text)
    turn.world.settle()


@action(2, fits=lambda check: check.current().is_public and not check.is_dropped and
        not check.theirs)
def partner_judges(turn, check):
    verdict = turn.text(turn.rating(), check.current(), sort=Verdict, desk="valley")
    write_at_valley(turn, check, verdict, "verdict", "add", verdict.wording.id,
                    "--rating", verdict.rating, "--rationale")


@action(1, fits=Check.standing, commands="carry")
def answer(turn, check):
    """Valley objects, and somebody answers."""
    objection = turn.text("challenge", desk="valley")
    write_at_valley(turn, check, objection, "challenge", check.standing()[-1].id, "--reason")
    text = turn.text("carry")
    if turn.attempt(turn.is_editor, ["carry", objection.id, "--note", text.marker],
                    ["answer", objection.id, text.marker],
                    [forged.answer(objection.id, text.marker)], is_same=True):
        text.is_public = True
        check.replies.append(text)


def public_sources(check):
    return [each for each in check.sources if each.is_public and not each.is_withdrawn]


@action(1, fits=lambda check: len(public_sources(check)) > 1)
def trace(turn, check):
    """One source rests on another."""
    source, basis = (each.id for each in public_sources(check)[-2:])
    turn.attempt(turn.is_editor, ["link", source, "rests-on", basis], ["trace", source, basis],
                 [forged.trace(source, basis)], is_same=True, is_sure=False)


@action(1, ["root"], commands="team profile")
def choose_word(turn):
    """Older verdicts keep their word."""
    rating, word = turn.rating(), f"Word {turn.variant}"
    if turn.attempt(turn.who == "root", ["team", "profile", "--word", f"{rating}={word}"],
                    records=[forged.profile(turn.model.marker())]):
        turn.model.words[rating] = word


@action(0.5)
def name_site(turn):
    """Only an editor's site record names the site. No command signs one."""
    world = turn.world
    if turn.who == "operator":
        return
    records = world.office.records()
    name = f"Site number {len(records)} of {turn.who}"
    earlier = [id for id, each in records.items() if each["kind"] == "site"]
    turn.way = "altered" if turn.way in ("node", "altered") else "raw"
    is_done = turn.attempt(turn.is_editor, None, is_same=True,
                           records=[forged.site(world.team, name, earlier)])
    expect((name in world.server.get("list/")) == is_done, "the site has a wrong name", name)
