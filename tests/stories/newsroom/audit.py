# SPDX-License-Identifier: Apache-2.0
"""Looks for every text wherever readers and partners can look.

check_rooms() follows each step and starts no program. audit() ends the week."""

import csv
import datetime
import functools
import io
import json
import pathlib
import re

from driver.ledger import read_files
from stories.newsroom.model import RATINGS
from stories.newsroom.pictures import check_pictures
from stories.newsroom.world import URL
from stories.runner.area import expect
from stories.shared.reading import plain, sheet_of
from stories.shared.world import DAY_S

MARKER = r"qz[a-j]*\d{8}x"


def found_on(text, markers):
    return markers.intersection(re.findall(MARKER, text))


def markers_at(path, without=None):
    """Those in a folder's files, as one text."""
    return b" ".join(marker for file, data in read_files(path) if without not in file.parts
                     for marker in re.findall(MARKER.encode(), data)).decode()


def check_secrets(text, secrets, where=""):
    seen = set(re.findall(MARKER, text))
    for kind, markers in secrets.items():
        expect(not seen & markers, kind + where, seen & markers)


def headline_in(page):
    """The finding and the claim of a page or card; None without them."""
    parts = re.search(r"<h1(.*?)</span>(.*?)</h1>", page, re.S)
    return parts and [plain(part).strip() for part in ("<" + parts[1], parts[2])]


def content_of(page):
    """Its texts, records, findings and history. Related checks, witnesses and
    saved pages arrive in their own time, and are left out."""
    page = re.sub(r'<section id="related".*?</section>|<details class="wordings".*?</details>', "",
                  page, flags=re.S)
    return set(re.findall(
        rf'{MARKER}|<h1.*?</h1>|data-record="\w+|class="finding.*?</|<ol class="way".*?</ol>',
        page, re.S))


def readers_view(world, model, check):
    """The pages of one check, or of all, in Harbor's room and in Valley's."""
    paths = [f"claim/{each.current().id}/" for each in ([check] if check else model.checks)]
    return {(machine.name, path): content_of(machine.get(path))
            for machine in (world.server, world.valley) for path in ["list/", *paths]}


def room_pages(get, model, room=""):
    paths = ["list/", *(f"claim/{each.current().id}/" for each in model.checks)]
    return "".join(get(room + path) for path in paths)


def check_date(verdict, page):
    day = datetime.date.fromisoformat(verdict.stated_day or verdict.day)
    byline = re.search(rf'<article id="{verdict.id}"[^>]*><h3>.*?<p class="small">(.*?)</p>', page, re.S)
    if not byline and f'<article id="{verdict.id}"' in page:
        byline = re.search(r'</div>\n<p class="said facts"><span>(.*?)</span>', page)
    expect(byline and re.search(rf"\b{day.day} {day:%B %Y}", byline[1]), "a wrong date",
           str(day), byline and byline[1])


def check_headline(check, page, where):
    expect(headline_in(page), f"a published check is missing {where}", check.current().marker)
    finding, claim = headline_in(page)
    expect(check.current().marker in claim, f"an old wording {where}", finding, claim)
    expect(check.is_headline(finding), f"a wrong headline {where}", finding, claim)


def starts_anew(check):
    """A new text that replaces a discarded draft of a dropped check has no public
    link to that check. For readers it is a new claim."""
    at = check.wordings.index(check.current())
    return check.is_dropped and not check.current().is_withdrawn and any(
        each.is_withdrawn and not each.is_public for each in check.wordings[:at][-1:])


def check_withdrawn_sources(check, page):
    """The reason takes the place of the source, for as long as that could be shown."""
    for source in (each for each in check.sources if each.reason):
        expect(source.marker not in page, "a withdrawn source is shown", source.marker)
        expect((source.reason in page) == check.may_show(source),
               "a withdrawn source's reason is missing, or outlasts it", source.reason)


def check_pages(check, get):
    """Every address that the check ever had leads to today's words and rating."""
    current = check.current()
    page = get(f"claim/{current.id}/")
    check_withdrawn_sources(check, page)
    if not check.is_shown():
        finding = (headline_in(page) or [None])[0]
        if check.verdicts and not starts_anew(check):
            expect(finding != "Not checked yet", "a check is called unchecked")
        if current.is_withdrawn or check.is_covered():
            expect(finding not in RATINGS.values(), "a rating outlasts its claim", finding)
        return
    check_headline(check, page, "on its page")
    sources = [each for each in check.sources if check.may_show(each) and not each.reason]
    for part in check.counting() + sources:
        expect(part.marker in page, "the page lacks a published text", part.marker)
    for verdict in check.last_readable():
        check_date(verdict, page)
    for wording in check.public_wordings():
        for id in wording.ids[wording.first_public:]:
            check_headline(check, get(f"card/{id}/"), "on a card")
            if id != current.id:
                check_headline(check, get(f"claim/{id}/"), "at an old address")


def check_rooms(world, model):
    get = functools.cache(world.server.get)
    check_secrets(room_pages(get, model), model.secrets())
    check_secrets(room_pages(world.valley.get, model), {
        "a draft is public": model.drafts() | model.refused | model.unquoted,
        "erased or taken-down text is public": model.erased() | model.taken_down()},
        " at the partner's")
    for check in model.checks:
        check_pages(check, get)


def public_paths(world, model):
    paths = ["", "list/", "corrections/", "open/", "feed.atom", "api/v1/claims",
             "api/v1/changes?limit=200", f"api/v1/teams/{world.team}/feed.json"]
    for check in model.checks:
        for id in check.addresses():
            paths += [f"claim/{id}/", f"card/{id}/", f"api/v1/claims/{id}/chain.json",
                      f"api/v1/claims/{id}/proof"]
    return paths + [f"api/v1/records/{id}/body" for text in model.texts() for id in text.ids]


def check_mirror(world, model):
    mirror = world.mirror
    if not mirror.node:
        return

    def difference(path):
        # A restored node erases a second time, and the mirror keeps the first.
        ours, theirs = (re.sub(rb'("erasure":\{[^}]*"at":)"[^"]*"', rb"\1", page)
                        for page in (world.server.fetch(path), mirror.node.get("/" + path)[1]))
        return ours != theirs and (path, set(ours.splitlines()) ^ set(theirs.splitlines()))

    for path in public_paths(world, model):
        world.wait(functools.partial(difference, path), "the mirror has other pages")
    inside = model.drafts() - model.operators_reasons | model.erased_at_harbor()
    world.wait(lambda: found_on(markers_at(mirror), inside), "the mirror has a secret")


def check_pasted(world, model):
    """A reader pastes every wording there ever was."""
    text = "\n".join(["Hello.", *(check.sentence(wording) for check in model.checks
                                  for wording in check.wordings)])
    status, body = world.server.node.get("/api/v1/thread", "POST", text.encode())
    expect(status == 200, "server error", "a pasted text", status)
    thread = json.loads(body)
    marks = [part["marks"] for part in thread["posts"][0]["parts"]]
    check_secrets(json.dumps([marks, thread["checks"]]), model.secrets(), " in a thread")


def check_answers(world, model):
    check_pasted(world, model)
    get, secrets = world.server.get, model.secrets()
    for path in public_paths(world, model):
        check_secrets(get(path), secrets, f" at /{re.sub(r'1[a-z0-9]{20,}', '', path)}")
    for marker in set().union(*secrets.values()):
        # The answer repeats the question, but not the full stop after it.
        expect(f"{marker}." not in get(f"api/v1/claims?q={marker}"), "a search finds a secret")
    for id in (id for check in model.checks for id in check.addresses()):
        # The cache may have this from the last audit, but no other spelling.
        world.asked_count += 1
        unseen = "".join(f"%{ord(letter):02x}" if world.asked_count >> at & 1 else letter
                         for at, letter in enumerate(id))
        paths = [f"api/v1/claims/{each}/chain.json" for each in (id, unseen)]
        answers = world.server.undisturbed(lambda paths=paths: set(map(get, paths)))
        expect(len(answers) == 1, "the cache is stale", id)
    check_secrets(room_pages(get, model, f"desks/{world.teams['dune']}/"),
                  {"a secret is public": model.drafts() | model.taken_down()},
                  " at the neighbour's")


def check_exports(world, model):
    office = world.office
    check_secrets(markers_at(office.export()),
                  {"a secret is exported": model.drafts() | model.unquoted |
                   model.erased_at_harbor()})
    sheet = sheet_of(office, world.team)
    feed = office.run("export", "--feed", world.team, "--url", URL, code=(0, 1))
    check_secrets(sheet + feed, model.secrets(), " in an export")
    for check in model.checks:
        for verdict in filter(check.is_outdated, check.verdicts):
            expect(verdict.marker not in sheet + feed, "an outdated verdict is exported")
        for verdict in check.last_readable():
            if check.is_shown():
                rows = [row for row in csv.reader(io.StringIO(sheet))
                        if verdict.marker in "".join(row)]
                expect(len(rows) == 1 and verdict.wording.marker in rows[0][0],
                       "the spreadsheet is outdated", rows)
                day = verdict.stated_day or verdict.day
                expect(rows[0][3] == day, "a wrong date in the spreadsheet", rows, day)
                expect(verdict.wording.marker in feed and day in feed, "ClaimReview is outdated")


def check_lists(check, site):
    first, current = check.public_wordings()[0], check.current()
    if not check.verdicts or any(each.is_hidden for each in check.verdicts):
        return
    if any(not each.mends for each in check.verdicts[1:] + check.public_wordings()[1:]):
        expect(current.marker in markers_at(site / "corrections"),
               "a correction is not listed", current.marker)
    if len(check.joined) == 1:
        feed = (site / "feed.atom").read_text(encoding="utf-8")
        expect(f"<id>assay:{first.ids[first.first_public]}<" in feed, "the feed has lost an entry")


def check_site(world, model):
    site = pathlib.Path(f"{world.server}.site")

    def get(path):
        file = site / path / "index.html"
        return file.read_text(encoding="utf-8") if file.exists() else ""

    def write(*more):
        return world.server.run("site", site, "--url", URL, *more)

    if site.exists():
        _, said = world.server.undisturbed(lambda: (write(), write("--full")))
        expect(" 0 written" in said and " 0 removed" in said, "the static site was stale", said)
    else:
        write()
    check_secrets(markers_at(site), model.secrets(), " on the static site")
    check_pictures(world, model, site)
    for check in model.checks:
        check_pages(check, get)
        if check.is_shown():
            check_lists(check, site)


def check_disks(world, model, without):
    found = found_on(markers_at(world.valley), model.drafts() | model.unquoted)
    expect(not found, "the partner has a draft", found)
    world.wait(lambda: found_on(markers_at(world.valley), model.erased()),
               "the partner keeps erased text")
    for machine in world.office, world.server:
        world.wait(lambda at=machine: found_on(markers_at(at, without), model.erased_at_harbor()),
                   "the desk keeps erased text")


def audit(world, model):
    world.compare(world.valley)
    check_answers(world, model)
    check_exports(world, model)
    check_site(world, model)
    check_mirror(world, model)
    check_disks(world, model, without="aside")


def check_leftovers(world, model):
    """Eight days on, nothing is aside, and nothing is there that a backup would miss."""
    machines = world.running()
    for machine in world.machines:
        machine.stop()
    world.pass_time(8 * DAY_S)
    for machine in machines:
        unlisted = machine.json("check")["unlisted"]
        expect(not unlisted, "state that is not on the list", unlisted)
    check_disks(world, model, without=None)
