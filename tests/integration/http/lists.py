# SPDX-License-Identifier: Apache-2.0
"""Lists of claims as JSON and as Atom, and hostile text in them."""

import xml.etree.ElementTree as xml

import feedparser

from clients import serve
from described import Api
from driver import check, main, new_ledger, same

HOSTILE = ('</title></script><script>alert(1)</script> ]]> &amp; "\' '
           '<a href="javascript:alert(1)"> \u202eeslaf \uffff \ufffe \u2028 😀')


def claim(key, text, rating=None, **more):
    verdicts = [{"key": key + "-v", "rating": rating, "rationale": "Because."}]
    return {"key": key, "text": text, "verdicts": verdicts if rating else [],
            "places": [{"url": f"https://a.example/{key}"}], **more}


def ids_in(page):
    return [hit["id"] for hit in page["hits"]]


def read_feed(api, path):
    feed = feedparser.parse(api.get(path))
    same((feed.version, feed.get("bozo_exception")), ("atom10", None))
    for part in feed.feed, *feed.entries:
        check(part.id and part.title and part.updated_parsed, part)
    return feed


def each_filter_narrows_the_list(api, ids, team):
    everything = "rain snow wind"
    for query, keys in (
            ({}, everything), ({"team": team}, "snow"), ({"q": "rains"}, "rain"),
            ({"topic": "weather"}, "rain"), ({"lang": "de"}, "snow"),
            ({"speaker": "Ida"}, "wind"), ({"rating": "false"}, "rain"),
            ({"standing": "none"}, "wind"), ({"since": "2001"}, everything),
            ({"until": "2001-01-01"}, ""), ({"sort": "spread"}, everything),
            ({"url": "https://a.example/snow?utm_source=x"}, "snow"),
            ({"rating": "true", "lang": "en"}, ""), ({"team": ""}, everything)):
        same((query, set(ids_in(api.get("claims", **query)))),
             (query, {ids[key] for key in keys.split()}))
    for name in "team rating standing since until sort limit after typo".split():
        api.get("claims", 400, **{name: "nonsense"})
    api.get("claims?rating=true&rating=false", 400)


def a_cursor_outlasts_new_claims(api):
    whole = ids_in(api.get("claims"))
    first = api.get("claims", limit=2)
    api.room.load(team="Harbor", claims=[claim("new", "It hails.")])
    rest = api.get("claims", limit=2, after=first["next"])
    same((ids_in(first) + ids_in(rest), rest["next"]), (whole, None))


def a_feed_has_the_finding_first(api, ids, team):
    same(len(read_feed(api, "/feed.atom").entries), 2)
    entry, = read_feed(api, f"/team/{team}/feed.atom").entries
    same(entry.link, f"https://checks.example/room/claim/{ids['snow']}/")
    same("true" in entry.title.lower().split("es schneit")[0], True)
    api.room.run("verdict", "add", ids["snow"], "--rating=false", "--as=inland",
                 "--rationale=Pollen.", "--supersedes", ids["snow-v"],
                 "--correction=We erred.")
    corrected, = read_feed(api, f"/team/{team}/feed.atom").entries
    same(corrected.id, entry.id)
    same("false" in corrected.title.lower().split("es schneit")[0], True)
    same(("Pollen." in corrected.summary, "Because" in corrected.summary),
         (True, False))


def claims_are_listed(folder, start):
    room = serve(new_ledger(folder, "room"), start, "url = https://checks.example/room")
    api = Api(room)
    same(read_feed(api, "/feed.atom").entries, [])
    room.new_team("Harbor")
    team = room.new_team("Inland")
    ids = room.load(team="Harbor", claims=[
        claim("rain", "It rains.", "false", topics=["weather"], lang="en"),
        claim("wind", "The wind blows.", speaker="Ida")])
    ids |= room.load(team="Inland", claims=[
        claim("snow", "Es schneit.", "true", lang="de-AT")])
    each_filter_narrows_the_list(api, ids, team)
    a_cursor_outlasts_new_claims(api)
    a_feed_has_the_finding_first(api, ids, team)
    room.node.end()


def hostile_text_stays_text(folder, start):
    room = new_ledger(folder, "room")
    room.run("key", "new", "--name=key")
    team = room.run("team", "found", "--hold=no", "--name", HOSTILE)
    ids = room.load(claims=[
        claim(key, HOSTILE, speaker=HOSTILE, topics=['"/><b>'], verdicts=[
            {"rating": "false", "label": "<i>&", "rationale": rationale}])
        for key, rationale in (("markup", HOSTILE), ("long", "w" * 16384))])
    api = Api(serve(room, start))
    chain = f"claims/{ids['markup']}/chain.json"
    same(api.get(chain)["claim"]["text"], HOSTILE)
    same(api.get(f"claims/{ids['long']}/chain.json")["verdicts"][0]["rationale"],
         "w" * 16384)
    for path in (chain, "claims", "claims?q=script", "changes", "teams.json",
                 f"teams/{team}/feed.json"):
        same((path, "<script>" in str(api.get(path))), (path, True))
        same(b"<" in api.response.data, False)
    for path in "/feed.atom", f"/team/{team}/feed.atom":
        same(["<script>alert(1)</script> ]]> &amp;" in entry.title
              for entry in read_feed(api, path).entries], [True, True])
        tree = xml.fromstring(api.response.data)
        same({element.tag.split("}")[1] for element in tree.iter()}, set(
            "feed title author name id link updated entry published category "
            "content div p strong".split()))
        same("\u202e" in "".join(tree.itertext()), False)
    room.node.end()


if __name__ == "__main__":
    main([claims_are_listed, hostile_text_stays_text])
