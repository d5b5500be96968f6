# SPDX-License-Identifier: Apache-2.0
"""Lists, feeds, previews and cards give a rating with its desk and its statement."""

import html
import json
import pathlib
import re
import time

from clients import serve
from described import Api
from driver import check, main, new_desk, same, until


class Desks:
    def __init__(self, folder):
        self.all = [new_desk(folder, name) for name in ("harbor", "valley", "coast")]
        for desk in self.all:
            desk.trust(*(other.team for other in self.all if other is not desk))

    def exchange(self):
        files = [desk.export("export", "--all") for desk in self.all]
        for desk, own in zip(self.all, files):
            for file in files:
                if file != own:
                    desk.run("import", file)

    def write(self, desk, *words):
        result = desk.run(*words)
        self.exchange()
        return result

    def checked(self, desk, text, rating, *more, speaker="Ada Roe"):
        claim = desk.add_claim(text, f"--speaker={speaker}")
        verdict = desk.add_verdict(claim, rating, f"We find it {rating}.", "--publish", *more)
        self.exchange()
        return claim, verdict


def raw(room, path):
    return room.node.request(path).data.decode()


def words_of(markup):
    return re.sub(r"\s+", " ", html.unescape(re.sub(r"<[^>]+>", "", markup)))


def entries(room, path="/feed.atom"):
    """Each entry's title, time and content, by the claim in its id."""
    found = {}
    for entry in raw(room, path).split("<entry>")[1:]:
        key, *values = (re.search(f"(?s)<{name}[^>]*>(.*?)</{name}>", entry)[1]
                        for name in ("id", "title", "updated", "content"))
        check(key[6:] not in found, f"{key} is there twice")
        found[key[6:]] = [words_of(value) for value in values]
    return found


def titles(room, path="/feed.atom"):
    return {claim: entry[0] for claim, entry in entries(room, path).items()}


def next_second():
    began = int(time.time())
    until(lambda: int(time.time()) > began, "the next second")


def the_rated_claim_stands_for_those_joined_to_it(folder, start):
    desks = Desks(folder)
    harbor, valley, coast = desks.all
    rated, _ = desks.checked(valley, "The town has no debts.", "false")
    next_second()
    unrated = desks.write(valley, "claim", "add", "--text=The town is debt-free.")
    desks.write(coast, "link", unrated, "same-as", rated)
    serve(harbor, start)
    for path in ("/feed.atom", f"/team/{valley.team}/feed.atom"):
        same(titles(harbor, path), {rated: "False (Valley) – Claim: The town has no debts."})
    # The room's own check of the joined claim leaves Valley's in Valley's feed.
    desks.write(harbor, "verdict", "add", unrated, "--rating=true", "--rationale=It is.",
                "--publish")
    same(list(titles(harbor)), [unrated])
    same(list(titles(harbor, f"/team/{valley.team}/feed.atom")), [rated])


def a_desks_feed_has_the_wording_that_it_rated(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    claim, _ = desks.checked(valley, "The marina has 300 bertths.", "true")
    desks.write(harbor, "verdict", "add", claim, "--rating=false", "--rationale=No.", "--publish")
    desks.write(valley, "edit", claim, "--text=The marina has 300 berths.", "--minor", "--publish")
    for room in (harbor, valley):
        serve(room, start)
        for desk, words in ((valley, "True.* 300 berths"), (harbor, "False.* 300 bertths")):
            [title] = titles(room, f"/team/{desk.team}/feed.atom").values()
            check(re.match(words, title), title)
            page = raw(room, f"/team/{desk.team}/checks/")
            first = words_of(re.search(r'(?s)<li><a href="[^"]*claim/.*?</a>', page)[0])
            check(re.match(words, first), first)


def disputed(desks, text):
    """Harbor's True, and Valley's Mostly false on the same claim."""
    harbor, valley, _ = desks.all
    claim, _ = desks.checked(harbor, text, "true", "--headline=Harbor counted")
    desks.write(valley, "verdict", "add", claim, "--rating=mostly-false", "--rationale=Fewer.",
                "--headline=Valley counted", "--publish")
    return claim


def live_and_static(room, start):
    """Two functions that give the markup at an address."""
    site = pathlib.Path(f"{room}.site")
    room.run("site", str(site), "--url=https://harbor.example/")
    serve(room, start)
    until(lambda: not Api(room).get("claims")["is_behind"], "the index")
    return (lambda path: raw(room, f"/{path}"),
            lambda path: (site / re.sub("/$", "/index.html", path)).read_text(encoding="utf-8"))


def rows(markup):
    """The entries of a list or a feed."""
    found = re.findall(r'(?s)<entry>.*?</entry>|<li><a href="[^"]*claim/.*?</li>', markup)
    return [words_of(html.unescape(row)) for row in found]


def a_correction_leaves_the_other_desks_check(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    changes = {"ferry": "--said=2026-03-02", "tram": "--text=No tram was late.",
               "bus": "--speaker=Bob Ray"}
    for word, change in changes.items():
        desks.write(harbor, "edit", disputed(desks, f"The {word} was late."), change,
                    "--correction=We erred.", "--publish")

    def are_valleys(found, where):
        same((where, len(found)), (where, len(changes)))
        for word in changes:
            (row,) = (row for row in found if f"The {word} was late." in row)
            first = re.search("Mostly false|True", row)[0], re.search(r"(\w+) counted", row)[1]
            same((where, word, first), (where, word, ("Mostly false", "Valley")))

    for get in live_and_static(harbor, start):
        for path in "", "feed.atom":
            markup = get(f"team/{valley.team}/{path}")
            are_valleys(rows(markup), path)
            links = set(re.findall(r'(claim/\w+/)#(verdict\w+)"', markup))
            same(len(links), len(changes))
            for page, verdict in links:
                check(f'id="{verdict}"' in get(page), (page, verdict))
    for path in f"/team/{valley.team}/checks/", f"/search/?team={valley.team}":
        are_valleys(rows(raw(harbor, path)), path)
    hits = [hit["claim"] for hit in Api(harbor).get("claims", team=valley.team)["hits"]]
    same(sorted((hit["text"], hit["check_state"], hit["lead"]["rating"]) for hit in hits),
         sorted((f"The {word} was late.", "rated", "mostly-false") for word in changes))


def a_black_out_leaves_the_other_desks_check(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    claim = disputed(desks, "Ann Lee and Bob Ray were late.")
    for words in "Ann Lee", "Bob Ray":
        desks.write(harbor, "blackout", harbor.json("chain", claim)["shown_wording"], "--words", words)
    for get in live_and_static(harbor, start):
        for desk, rating in (harbor, "True"), (valley, "Mostly false"):
            (row,) = rows(get(f"team/{desk.team}/"))
            same(re.search("Mostly false|True", row)[0], rating)
    for query in {"team": valley.team}, {"team": valley.team, "q": "late"}, {"rating": "mostly-false"}:
        (hit,) = Api(harbor).get("claims", **query)["hits"]
        check(re.fullmatch("█+ and █+ were late.", hit["claim"]["text"]), hit)


def a_withdrawal_is_not_the_other_desks_retraction(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    claim = disputed(desks, "The ferry was late.")
    desks.write(harbor, "retract", claim, "--all", "--reason=Nobody said that.")
    for get in live_and_static(harbor, start):
        (row,) = rows(get(f"team/{harbor.team}/corrections/"))
        for text in row, words_of(get(f"card/{claim}/")):
            check("Another rating was taken back" in text and "Verdict retracted" not in text, text)
        (row,) = rows(get(f"team/{valley.team}/corrections/"))
        check(row.startswith("Withdrawn"), row)


def corrections_have_the_correcting_desks_rating(folder, start):
    desks = Desks(folder)
    harbor, valley, coast = desks.all
    claim = disputed(desks, "The ferry was late.")
    desks.write(coast, "verdict", "add", claim, "--rating=true", "--rationale=Yes.", "--publish")
    desks.write(harbor, "edit", claim, "--text=The ferry was late in May.", "--rating=misleading",
                "--headline=Harbor recounted", "--correction=We erred.", "--publish")
    for get in live_and_static(valley, start):
        for path in "corrections/", "corrections/feed.atom":
            for desk in "", f"team/{harbor.team}/":
                (row,) = rows(get(desk + path))
                check("Harbor recounted" in row and "late in May." in row, (desk, path, row))
                same(re.search("Misleading|Mostly false|True", row)[0], "Misleading")
            for desk in valley, coast:
                same(rows(get(f"team/{desk.team}/{path}")), [])


def a_filter_looks_at_the_rating_that_leads(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    claim = disputed(desks, "The ferry was late.")
    theirs, _ = desks.checked(valley, "The tram was late.", "mostly-false")
    serve(harbor, start)
    api = Api(harbor)
    same({hit["id"] for hit in api.get("claims", rating="mostly-false")["hits"]}, {claim, theirs})
    for query, wanted in (("rating=mostly-false", ["tram"]), ("rating=true", ["ferry"]),
                          (f"rating=mostly-false&team={valley.team}", ["ferry", "tram"])):
        for path in "/search/", "/feed.atom":
            found = [re.search(r"The (\w+) was", row)[1]
                     for row in rows(raw(harbor, f"{path}?{query}"))]
            same((path, query, sorted(found)), (path, query, wanted))


def an_extended_rating_names_the_speaker_that_was_rated(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    rated, _ = desks.checked(valley, "Wolves killed 90 sheep.", "false", speaker="Farmer Fox")
    other = desks.write(harbor, "claim", "add", "--text=Wolves took 90 lambs.",
                        "--speaker=Senator Bell")
    desks.write(valley, "link", rated, "same-as", other)
    serve(harbor, start)
    page = raw(harbor, f"/claim/{other}/")
    for text in (re.search("<title>.*", page)[0], re.search('id="ratings">.*?</li>', page)[0],
                 raw(harbor, f"/card/{other}/"), raw(harbor, "/search/?q=lambs"),
                 entries(harbor, "/feed.atom?q=lambs")[other][2]):
        check("Rated as claimed by Farmer Fox" in words_of(text), text)
    check("Farmer Fox" in harbor.run("search", "lambs"), "the terminal lacks the speaker")


def a_filtered_feed_takes_an_extended_rating_back(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    serve(harbor, start)
    for word in ("verdict", "link", "apart"):
        rated, verdict = desks.checked(valley, f"The {word} is shut.", "false")
        other = valley.add_claim(f"Zu ist das {word}tor.")
        link = desks.write(valley, "link", other, "same-as", rated)
        path = f"/feed.atom?q={word}tor"
        before = until(lambda path=path, other=other: entries(harbor, path).get(other), "the entry")
        check(before[0].startswith("False (Valley)"), before)
        next_second()
        desks.write(valley, *{"verdict": ("retract", verdict, "--reason=Wrong."),
                              "link": ("retract", link, "--reason=Wrong."),
                              "apart": ("link", other, "apart", rated)}[word])
        after = entries(harbor, path).get(other, ["no entry"])
        check(after[0].startswith("Not checked yet") and after[1] > before[1], (word, after))


def a_related_check_brings_no_notice(folder, start):
    desks = Desks(folder)
    harbor, valley, coast = desks.all
    rated, _ = desks.checked(valley, "The pier is for sale.", "false")
    other = desks.write(harbor, "claim", "add", "--text=They sell the pier.")
    desks.write(coast, "link", other, "same-as", rated)
    desks.write(valley, "edit", rated, "--rating=true", "--correction=We erred.", "--publish")
    serve(harbor, start)
    top = raw(harbor, f"/claim/{other}/").partition("<h1")[2].partition("<h2")[0]
    check("Not checked yet" in top and "Corrected" not in top, top)


def an_original_stands_with_its_statement(folder, start):
    desks = Desks(folder)
    harbor, valley, _ = desks.all
    original, basis = desks.checked(valley, "The dam cost 40 million.", "false")
    ours, _ = desks.checked(harbor, "Building it took 40 million.", "false", "--rests-on", basis,
                            speaker="Senator Bell")
    serve(harbor, start)
    card = words_of(raw(harbor, f"/card/{ours}/"))
    check("Repeats the check by Valley;" in card, card)
    before = entries(harbor)[ours]
    next_second()
    desks.write(valley, "edit", original, "--rationale=The audit says 12.",
                "--correction=Wrong audit.", "--publish")
    _, updated, content = entries(harbor)[ours]
    check(updated > before[1], "the entry is not updated")
    statement = "False – On this wording: The dam cost 40 million. – Claimed by Ada Roe"
    check(f"Valley: {statement}" in content, content)
    preview = re.search('og:description" content="(.*?)"', raw(harbor, f"/claim/{ours}/"))[1]
    check(f"Valley now rates it {statement}" in preview, preview)
    claims = json.loads(raw(harbor, "/api/v1alpha1/claims:search?query=Building"))["claims"]
    same([[review["publisher"]["name"] for review in each["claimReview"]] for each in claims],
         [["Harbor"]])


def desks_of_one_name_can_be_told_apart(folder, start):
    desks = Desks(folder)
    harbor, valley, coast = desks.all
    desks.write(coast, "team", "profile", "--name=Harbor")
    ours, _ = desks.checked(harbor, "The lock is shut.", "false")
    theirs, _ = desks.checked(coast, "The quay is shut.", "true")
    partners, _ = desks.checked(valley, "The road is shut.", "true")
    serve(harbor, start)
    found = titles(harbor)
    check(found[ours].startswith("False – "), found)
    check(found[theirs].startswith(f"True (Harbor ({coast.team[:10]}"), found)
    preview = re.search('og:title" content="(.*?)"', raw(harbor, f"/claim/{partners}/"))[1]
    check(preview.startswith("True (Valley) – "), preview)


main([the_rated_claim_stands_for_those_joined_to_it, a_desks_feed_has_the_wording_that_it_rated,
      a_correction_leaves_the_other_desks_check, corrections_have_the_correcting_desks_rating,
      a_black_out_leaves_the_other_desks_check, a_withdrawal_is_not_the_other_desks_retraction,
      a_filter_looks_at_the_rating_that_leads, an_extended_rating_names_the_speaker_that_was_rated,
      a_filtered_feed_takes_an_extended_rating_back, a_related_check_brings_no_notice,
      an_original_stands_with_its_statement, desks_of_one_name_can_be_told_apart])
