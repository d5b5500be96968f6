# SPDX-License-Identifier: Apache-2.0
"""What a ledger says, as a plain line for each record, check and decision.

    record verdict1xz9a29e3 | by: Harbor, Ben | state: stands, held | rating: false

A line has only the members of --json that are named here, so others may come and go.
"""

import html
import pathlib
import re
import tempfile

from driver import check

BODY = ("text speaker said topics lang rating label headline rationale review_url published "
        "change_cause change stance title author url quote text_quote note reason name node "
        "sha256 media_type signoffs").split()

# A field lists paths in the JSON. "LIST: PATHS" gives these paths for each entry of a list.
RECORD = {
    "kind": "kind", "time": "time",
    "by": "speaker.team_name speaker.member_name speaker.role",
    "state": "state.validity state.body state.is_waiting state.is_log_forked version.state",
    "retracted": "state.retraction.by", "reviewed": "state.review.by",
    "erased": "state.erasure.by state.erasure.reason",
    "about": "about: relation id", "grants": "grant.key grant.role grant.signoffs",
    **{name: f"body.{name}" for name in BODY},
    "places": "body.places: url capture quote text_quote",
}
CHECK = {
    "text": "claim.text", "state": "check_state standing.name", "replaced by": "replaced_by",
    "quotes": "claim.places.state",
    "verdicts": "verdicts: record.id rating word is_current is_published is_superseded "
                "endorsements.record.id challenges.record.id witnesses.name witnesses.state",
    "sources": "sources: record.id stance place.state is_cited",
    "links": "links: relation other.id", "parts": "parts.claim.record.id",
}
TEAM = {"name": "name", "counts as": "counts_as", "root": "root_key",
        "members": "grants: key name role signoffs state"}
PROOF = {"state": "is_good", "verified": "verified", "of": "proof_of",
         "claims": "claims: id text standing.name", "ratings": "claims.verdicts: team_name rating",
         "witnessed": "witnessed: id witnesses.name witnesses.state"}

# What doesn't travel with the records: the command, its list, and the fields.
LOCAL = {
    "waiting": ("list waiting", "records", {"for": "waits_for", "at": "publish_at"}),
    "hidden": ("room list", "hidden", {"reason": "reason"}),
    "released": ("room list", "released", {}),
    "taken-down": ("room list", "taken_down", {"by": "team_name", "reason": "reason"}),
    "late": ("room list", "late", {}),
    "report": ("room reports", "reports", {"on": "claim", "text": "text"}),
    "erasure": ("erasures list", "erasures", {"order": "order", "reason": "reason"}),
    "trusted": ("trust list", "teams", {}),
    "hosted": ("host list", "desks", {"name": "name", "state": "state is_guest"}),
    "desk": ("partner list", "desks", {"partners": "partners: name address has_left",
                                       "alliances": "alliances: name keeper.name members.name"}),
}

LONG_ID = re.compile(r"\b([a-z]+1[a-z0-9]{8})[a-z0-9]{50}\b")


def values(found, path):
    """All values at a path such as sources.place.state, through any lists."""
    if isinstance(found, list):
        return [value for each in found for value in values(each, path)]
    if not path or found is None:
        return [] if found in (None, "") or found is False else [found]
    name, _, rest = path.partition(".")
    return values(found.get(name), rest)


def words(entry, paths):
    """A member that is true gives its name."""
    if ": " in paths:
        path, paths = paths.split(": ")
        return "; ".join(words(each, paths) for each in values(entry, path))
    return ", ".join(path.rpartition(".")[2] if value is True else str(value)
                     for path in paths.split() for value in values(entry, path))


def line(subject, entry, fields):
    said = ((name, words(entry, paths)) for name, paths in fields.items())
    parts = [subject, *(f"{name}: {text}".replace("|", r"\x7c") for name, text in said if text)]
    return LONG_ID.sub(r"\1", " | ".join(parts)).replace("\n", r"\n")


def ask(ledger, *command):
    """An empty list exits with 1."""
    limit = ["--limit", "1000"] if command[0] in ("log", "chain") else []
    return ledger.json(*command, *limit, code=(0, 1))


def heading(page):
    found = re.search(r"<h1.*</h1>", page.read_text(encoding="utf-8"))[0]
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", found)).split())


def pages(ledger):
    """The heading that a reader gets, by claim."""
    with tempfile.TemporaryDirectory(prefix="assay-site.") as site:
        ledger.run("site", site)
        return {page.parent.name: heading(page)
                for page in pathlib.Path(site).glob("claim/*/index.html")}


def of_ledger(ledger):
    records, headings = ask(ledger, "log")["records"][::-1], pages(ledger)
    found = [line(f"record {each['id']}", each, RECORD) for each in records]
    for team in (each["id"] for each in records if each["kind"] == "found"):
        found.append(line(f"team {team}", ask(ledger, "team", "show", team), TEAM))
    for claim in (each["id"] for each in records if each["kind"] == "claim"):
        chain = {**ask(ledger, "chain", claim), "page": headings.get(claim, "none")}
        found.append(line(f"check {claim}", chain, {**CHECK, "page": "page"}))
    for kind, (command, path, fields) in LOCAL.items():
        found += [line(f"{kind} {each['id']}", each, fields)
                  for each in ask(ledger, *command.split())[path]]
    return found


def of_proof(ledger, file):
    return line(f"proof {file.name}", ask(ledger, "verify", file), PROOF)


def travelling(lines):
    """Without the pages and all else that depends on the operator's decisions."""
    return [each.partition(" | page: ")[0] for each in lines if each.split()[0] not in LOCAL]


def parse(lines):
    rows = (each.split(" | ") for each in lines)
    return {subject: dict(field.split(": ", 1) for field in fields) for subject, *fields in rows}


def differences(then, now):
    """A sentence for each line that is lost or new, and for each field that has changed."""
    old, new = parse(then), parse(now)
    found = [f"lost: {each}" for each in then if each.split(" | ")[0] not in new]
    found += [f"new: {each}" for each in now if each.split(" | ")[0] not in old]
    for subject in sorted(old.keys() & new.keys()):
        was, stands = old[subject], new[subject]
        found += [f"{subject}: {name} was {was.get(name)!r}, and is {stands.get(name)!r}"
                  for name in was | stands if was.get(name) != stands.get(name)]
    return found


def compare(then, now):
    found = differences(then, now)
    check(then and not found, "\n".join(found) or "no lines to compare")


def read(file):
    return file.read_text(encoding="utf-8").removesuffix("\n").split("\n")


def write(file, lines):
    file.write_text("".join(f"{each}\n" for each in lines), encoding="utf-8")
