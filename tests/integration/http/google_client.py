# SPDX-License-Identifier: Apache-2.0
"""Google's own Python client searches a room on the loopback."""
import httplib2
from googleapiclient import discovery, errors

from described import Api
from driver import check, fail, main, new_desk, same

TYPES = {"string": "query languageCode pageToken reviewPublisherSiteFilter",
         "integer": "maxAgeDays offset pageSize"}


def connect(endpoint):
    """Debian's client would download the method's description."""
    method = {
        "id": "factchecktools.claims.search", "httpMethod": "GET",
        "path": "v1alpha1/claims:search", "response": {"$ref": "Page"},
        "parameters": {name: {"type": kind, "location": "query"}
                       for kind, names in TYPES.items() for name in names.split()}}
    return discovery.build_from_document({
        "name": "factchecktools", "rootUrl": endpoint, "servicePath": "",
        "resources": {"claims": {"methods": {"search": method}}},
        "schemas": {"Page": {"type": "object", "properties": {
            "nextPageToken": {"type": "string"}}}},
    }, developerKey="any", http=httplib2.Http(proxy_info=None)).claims()


def texts(client, **query):
    """Of all pages."""
    found = []
    request = client.search(**query)
    while request:
        page = request.execute()
        found += [claim["text"] for claim in page.get("claims", [])]
        request = client.search_next(request, page)
    return found


def fill(desk):
    ids = desk.load(claims=[
        {"key": f"c{n}", "text": f"Ferry {n} is free on Sundays.", "verdicts": [
            {"key": f"v{n}", "rating": "false", "rationale": "No."}]} for n in range(32)])
    desk.run("hide", ids["c30"])
    desk.run("retract", ids["v31"], "--reason=No.")
    claim = desk.add_claim("The bridge is safe.", "--speaker=Ben", "--said=2020-03", "--lang=en")
    desk.add_verdict(claim, "mostly-false", "Rust.", "--headline=It rusts", "--lang=en",
                     "--published=2020-04-05", "--review-url=https://www.news.example/1")
    desk.add_claim("An unchecked ferry.")
    desk.run("team", "profile", "--hold=yes")
    desk.add_verdict(desk.add_claim("A ferry in a draft."), "true", "Yes.")


def the_client_finds_checks(folder, start):
    desk = new_desk(folder)
    fill(desk)
    client = connect(start(desk, "--http=127.0.0.1:0").url() + "api/")
    Api(desk).get("claims")  # Waits for the index.
    same(client.search(query="bridge", languageCode="en-US").execute(), {"claims": [{
        "text": "The bridge is safe.", "claimant": "Ben", "claimDate": "2020-03-01T00:00:00Z",
        "claimReview": [{
            "publisher": {"name": "Desk", "site": "news.example"},
            "url": "https://www.news.example/1", "title": "It rusts",
            "reviewDate": "2020-04-05T00:00:00Z", "textualRating": "Mostly false",
            "languageCode": "en"}]}]})
    for narrow in ({"languageCode": "de"}, {"maxAgeDays": 30},
                   {"reviewPublisherSiteFilter": "ews.example"}):
        same(client.search(query="bridge", **narrow).execute(), {})
    same(texts(client, reviewPublisherSiteFilter="News.example"), ["The bridge is safe."])

    ferries = texts(client, query="ferry", pageSize=500)
    same(sorted(ferries), sorted(f"Ferry {n} is free on Sundays." for n in range(30)))
    same(len(client.search(query="ferry").execute()["claims"]), 10)
    same(texts(client, query="ferry", pageSize=7, maxAgeDays=2), ferries)
    same(texts(client, query="ferry", pageSize=2, offset=25), ferries[25:])
    post = "They say ferry 3 is free on Sundays"
    similar = texts(client, query=post)
    same(similar[0], "Ferry 3 is free on Sundays.")
    same(texts(client, query=post, pageSize=1), similar)
    same(texts(client, query=post + " " * 3000, pageSize=1), similar)  # It is sent by POST.
    same(texts(client, query="The bridge is not safe."), [])

    for wrong, said in ({}, "query is needed"), ({"query": "a", "pageToken": "0.x"}, "pageToken must"):
        try:
            fail(client.search(**wrong).execute())
        except errors.HttpError as error:
            check(error.resp.status == 400 and said in str(error), error)


main([the_client_finds_checks])
