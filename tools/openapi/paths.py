# SPDX-License-Identifier: Apache-2.0
"""The paths of web/api/api.c, with their parameters and answers."""

import json
import pathlib

import schemas

VECTORS = pathlib.Path(__file__).resolve().parents[2] / "tests/vectors"
RATINGS = json.loads((VECTORS / "ratings.json").read_text())["ratings"]
TEXT = {"type": "string"}
NUMBER = {"type": "integer", "minimum": 0}
ID = {"type": "string", "pattern": "^[a-z]+1[02-9ac-hj-np-z]{8,58}$"}
FILTERS = "q url topic speaker lang rating standing since until"
TIME = "2025-10-12, 2025-10-12T14:03:00Z or Unix seconds."


def query(name, description, schema=TEXT):
    return {"name": name, "in": "query", "description": description,
            "schema": schema}


def words(text):
    return {"type": "string", "enum": text.split()}


def having(properties):
    return {"type": "object", "required": list(properties),
            "properties": properties}


PARAMETERS = {
    "id": {"name": "id", "in": "path", "required": True, "schema": ID},
    "key": {"name": "key", "in": "path", "required": True,
            "schema": {"type": "string", "pattern": "^[0-9a-f]{24}$"}},
    "q": query("q", 'Words, "a phrase", a prefix*, or a whole post.'),
    "url": query("url", "A web address: who has checked it?"),
    "team": query("team", "Wrote the claim, or has a verdict on it.", ID),
    "topic": query("topic", "One of the claim's topics."),
    "speaker": query("speaker", "Who made the claim."),
    "lang": query("lang", "The claim's language; pt also finds pt-BR."),
    "rating": query("rating", "Of a current verdict; with team, that team's.",
                    words(" ".join(dict(RATINGS)))),
    "standing": query("standing", "What the verdicts amount to.",
                      words("checked none single agreed close contested")),
    "since": query("since", "Published at or after this time: " + TIME),
    "until": query("until", "Published before this time: " + TIME),
    "sort": query("sort", "The order.", words("best newest spread speaker")),
    "limit": query("limit", "Entries in a page.",
                   {"type": "integer", "minimum": 1, "maximum": 200}),
    "cursor": query("after", "The member next of the page before."),
    "after": query("after", "Where the page before has ended.", NUMBER),
    "afters": query("after", "A _next member for each list to continue.",
                    {"type": "array", "items": NUMBER, "maxItems": 8}),
    "takedowns": query("takedowns", "0, or takedowns_next of the page before."),
    "origin": query("url", "Where the text is from. It is not opened."),
    "page": query("url", "The address of a claim's page or card."),
    "format": query("format", "Any other gets status 501.", words("json")),
    "maxwidth": query("maxwidth", "In pixels.", NUMBER),
    "maxheight": query("maxheight", "In pixels.", NUMBER),
    "query": query("query", "Words; needed unless a site is given."),
    "languageCode": query("languageCode", "The claim's language."),
    "site": query("reviewPublisherSiteFilter", "The host of the review."),
    "maxAgeDays": query("maxAgeDays", "Of the newest check.", NUMBER),
    "pageSize": query("pageSize", "10 unless given; at most 200.", NUMBER),
    "pageToken": query("pageToken", "nextPageToken of the page before."),
    "offset": query("offset", "Claims to pass over, without a token.", NUMBER),
    "as_of": query("as_of", "Only what the node had by this time: " + TIME),
}

RESPONSES = {
    "Problem": {
        "description": "An error, by RFC 9457.",
        "content": {"application/problem+json": {"schema": having({
            "type": TEXT, "title": TEXT, "status": NUMBER, "detail": TEXT})}},
    },
}

REVIEW = having({"@type": {"const": "ClaimReview"}, "url": TEXT,
                 "claimReviewed": TEXT, "author": {"type": "object"},
                 "reviewRating": having({"alternateName": TEXT})})
FEED = having({"@type": {"const": "DataFeed"}, "dataFeedElement":
               schemas.array(having({"item": schemas.array(REVIEW)}))})
EMBED = having({"version": {"const": "1.0"}, "type": {"const": "rich"},
                "title": TEXT, "provider_name": TEXT, "provider_url": TEXT,
                "width": NUMBER, "height": NUMBER, "html": TEXT})


def allowing(texts, **others):
    return {"type": "object", "additionalProperties": False,
            "properties": dict.fromkeys(texts.split(), TEXT) | others}


ID_LIST = schemas.array(TEXT)
GOOGLE = allowing("nextPageToken", claims=schemas.array(allowing(
    "text claimant claimDate", claimReview=schemas.array(allowing(
        "url title reviewDate textualRating languageCode",
        publisher=allowing("name site"))))), replaced_in=ID_LIST, replaced_in_hex=ID_LIST)

# Path, name, summary, parameters, and the answer: a shape of
# docs/engineers/json.md, a schema of oEmbed or JSON-LD, or media types.
OPERATIONS = [
    ("claims", "listClaims", "List and search claims",
     "q url team topic speaker lang rating standing since until sort limit "
     "cursor as_of", "assay-hits/1"),
    ("claims/{id}/chain.json", "getChain", "A claim with all its evidence",
     "id limit afters as_of", "assay-chain/1"),
    ("claims/{id}/proof", "getProof", "A claim's small proof, with passages",
     "id as_of", ["application/cbor-seq"]),
    ("claims/{id}/revocation", "getRevocation",
     "The proof that a claim's key was revoked", "id", ["application/cbor-seq"]),
    ("claims/{id}/takedown", "getTakedownProof",
     "The proof that a claim was taken down", "id", ["application/cbor-seq"]),
    ("verdicts/{id}/claimreview.json", "getClaimReview",
     "A current verdict as ClaimReview", "id", REVIEW),
    ("teams.json", "listTeams", "The teams whose verdicts the room shows",
     "as_of", "assay-teams/1"),
    ("teams/{id}/team.json", "getTeam", "A team with its past and present keys",
     "id as_of", "assay-team/1"),
    ("teams/{id}/proof", "getTeamProof", "The proof of a team's name and texts",
     "id as_of", ["application/cbor-seq"]),
    ("teams/{id}/keys.json", "listKeyRecords",
     "The records that granted, rotated and revoked a team's keys",
     "id limit after as_of", "assay-list/1"),
    ("teams/{id}/feed.json", "getDataFeed",
     "A team's verdicts as DataFeed; the header Link names the next page",
     "id limit after as_of", FEED),
    ("records/{id}/record.json", "getRecord", "A record of any kind",
     "id as_of", "assay-record/1"),
    ("records/{id}/envelope", "getEnvelope", "A record's signed COSE_Sign1",
     "id", ["application/cose"]),
    ("records/{id}/body", "getBody", "The body whose hash the envelope has",
     "id", ["application/cbor"]),
    ("records/{id}/changes", "getChangeProof",
     "The proof of what a record's own desk has done to it", "id", ["application/cbor-seq"]),
    ("captures/{id}/bytes", "getCapture", "A saved page that was released",
     "id", ["application/octet-stream"]),
    ("captures/{id}/picture", "getPicture", "The picture of a saved page",
     "id", ["image/png", "image/jpeg", "image/webp", "image/gif"]),
    ("cited/{key}/verdicts.json", "listResting",
     "The verdicts that rest on a source's page, by its page_key",
     "key limit after as_of", "assay-cited/1"),
    ("changes", "listChanges", "The records since the page before, and takedowns",
     "limit after takedowns as_of", "assay-changes/1"),
    ("oembed", "getEmbed", "The card of the claim at url, by oEmbed",
     "page format maxwidth maxheight", EMBED),
    ("/claim/{id}/oembed.json", "getClaimEmbed", "A claim's card, by oEmbed",
     "id page format maxwidth maxheight", EMBED),
    ("/api/v1alpha1/claims:search", "searchAsGoogle",
     "Search checks as in Google's Fact Check Tools API",
     "query languageCode site maxAgeDays pageSize pageToken offset", GOOGLE),
    ("openapi.json", "getDescription", "This description", "",
     ["application/json"]),
    ("/feed.atom", "getFeed", "The newest checks", "team " + FILTERS,
     ["application/atom+xml"]),
    ("/team/{id}/feed.atom", "getTeamFeed", "A team's newest checks",
     "id " + FILTERS, ["application/atom+xml"]),
    ("/corrections/feed.atom", "getCorrections", "The newest corrections",
     "team " + FILTERS, ["application/atom+xml"]),
    ("/team/{id}/corrections/feed.atom", "getTeamCorrections",
     "A team's newest corrections", "id " + FILTERS, ["application/atom+xml"]),
]


def content(answer, types):
    if isinstance(answer, str):
        return {"application/json": {"schema": types.refer(answer)}}
    if answer in (EMBED, GOOGLE):
        return {"application/json": {"schema": answer}}
    if isinstance(answer, dict):
        return {"application/ld+json": {"schema": answer}}
    described = {media_type: {} for media_type in answer}
    if "application/json" not in answer:
        # Generated clients take an answer of a type unknown to them for an error.
        described["application/octet-stream"] = {
            "schema": {"type": "string", "format": "binary"}}
    return described


def describe_posting(name, summary, answer, types):
    return {"post": {
        "operationId": name,
        "summary": summary,
        "parameters": [{"$ref": "#/components/parameters/origin"}],
        "requestBody": {
            "description": "A text, a page, or a service's thread in JSON.",
            "required": True,
            "content": {"application/octet-stream": {
                "schema": {"type": "string", "format": "binary"}}}},
        "responses": {
            "200": {"description": "OK", "content": content(answer, types)},
            "default": {"$ref": "#/components/responses/Problem"},
        },
    }}


def describe(types):
    return describe_reading(types) | {
        "/api/v1/thread": describe_posting(
            "markThread", "The checked sentences of a text", "assay-thread/1", types),
        "/api/v1/thread/annotations": describe_posting(
            "annotateThread", "The same as W3C Web Annotations",
            having({"type": {"const": "AnnotationPage"},
                    "items": schemas.array({"type": "object"})}), types),
    }


def describe_reading(types):
    return {
        path if path.startswith("/") else "/api/v1/" + path: {"get": {
            "operationId": name,
            "summary": summary,
            "parameters": [{"$ref": "#/components/parameters/" + parameter}
                           for parameter in parameters.split()],
            "responses": {
                "200": {"description": "OK", "content": content(answer, types)},
                "304": {"description": "If-None-Match has the current ETag."},
                "default": {"$ref": "#/components/responses/Problem"},
            },
        }} for path, name, summary, parameters, answer in OPERATIONS}
