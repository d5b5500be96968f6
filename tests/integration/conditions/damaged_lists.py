# SPDX-License-Identifier: Apache-2.0
"""Every list against every kind of damage: it keeps the sound checks, leaves
the damaged one out, and says so."""

import io
import json
import os
import shutil
import zipfile
from xml.etree import ElementTree

from driver import check, found_in, main, new_desk, same, until
from integration.backup.ledgers import pages_of, quoted_claim
from integration.faults.ledgers import database, records

URL = "https://a.example/"
SOUND, DAMAGED, SAID = "The pier", "keeper earns", "damaged"

# The words in whose record one bit changes, whether that is in the envelope
# instead, and whether the check is lost with it.
DAMAGE = {
    "claim": ("The keeper earns 50 million.", False, True),
    "correction": ("The payroll says less.", False, True),
    "source": ("Payroll of the harbour", False, True),
    "claim's envelope": ("The keeper earns 50 million.", True, True),
    "correction's envelope": ("The payroll says less.", True, True),
    "first wording": ("The keeper earns 5 million.", False, True),
    "first wording's envelope": ("The keeper earns 5 million.", True, True),
    "partner's verdict": ("Our own count differs.", False, True),
    "profile": ("Call 555-1111", False, False),
}
# These cost no check, and not every list meets them.
DOWN, REASON = "The pilot drinks.", "A court has ordered it."
BYSTANDERS = [(REASON, False), (DOWN, False), (DOWN, True), ("Not ready yet.", False),
              ("Not ready yet.", True)]

# Each has the sound check, and the damaged one while that is sound.
PATHS = ["", "list/", "checks/", "corrections/", "search/?q=harbour", "search/?topic=harbour",
         "search/?speaker=Mayor", "team/{team}/", "team/{team}/checks/", "claim/{sound}/",
         "feed.atom", "feed.atom?topic=harbour", "team/{team}/feed.atom", "api/v1/claims",
         "api/v1/claims?q=harbour", "api/v1/teams/{team}/feed.json",
         "api/v1alpha1/claims:search?query=harbour"]
COMMANDS = [["search", "harbour"], ["list", "claims", "--sort=newest"], ["inbox"],
            ["export", "--csv"], ["export", "--csv", "--search=harbour"],
            ["export", "--feed", "Desk", "--url", URL]]
FILES = ["index.html", "list/index.html", "corrections/index.html", "feed.atom",
         "api/v1/teams/{team}/feed.json"]
# These only have to go on. Some list records, and keep the check's sound ones.
OTHER_PATHS = ["api/v1/changes?limit=200&takedowns=0", "sitemap-1.xml", "teams/",
               "api/v1/teams.json",
               "search/?q=They+say+that+the+keeper+earns+many+million+each+year"]
OTHER_COMMANDS = [["list", "claims"], ["list", "verdicts"], ["list", "sources"], ["log"],
                   ["--json", "log"], ["list", "waiting"], ["stats"],
                   ["similar", "The pier is long, and the keeper earns 50 million."]]


def add_check(desk, wordings, note, reasons):
    """It is corrected in its wording and its rating. Returns the current claim."""
    claim = desk.add_claim(wordings[0], "--topic=harbour", "--speaker=Mayor")
    source = desk.run("source", "add", claim, "--stance=refutes", "--url", URL, "--note", note)
    desk.add_verdict(claim, "true", "Rumour has it so.", "--cite", source)
    desk.run("edit", claim, "--text", wordings[1], "--rating=false", "--rationale", reasons,
             "--correction=We erred.")
    return desk.json("list", "claims")["records"][0]["id"]


def harbour_desk(folder):
    """Its database is compact, so the file has each record once."""
    desk = new_desk(folder, "desk")
    desk.run("team", "profile", "--contact=Call 555-1111")
    sound = add_check(desk, ("The pier is wide.", "The pier is long."), "Map", "It is short.")
    victim = add_check(desk, ("The keeper earns 5 million.", "The keeper earns 50 million."),
                       "Payroll of the harbour", "The payroll says less.")
    desk.run("link", victim, "repeats", sound)
    quoted_claim(desk, "The ferry is late.")
    partner = new_desk(folder, "partner")
    partner.run("import", desk.export())
    partner.add_verdict(victim, "false", "Our own count differs.")
    desk.run("import", partner.export())
    desk.trust(partner.team)
    down = desk.add_claim(DOWN, "--topic=harbour")
    desk.add_verdict(down, "true", "So they say.")
    desk.run("takedown", down, "--reason", REASON)
    desk.run("team", "profile", "--hold=yes")
    draft = desk.add_claim("The tunnel leaks.")
    desk.add_verdict(draft, "false", "Not ready yet.")
    desk.run("backup", desk.folder / "compact")
    os.replace(desk.folder / "compact", database(desk))
    (desk.path / "db/lock.mdb").unlink()
    return desk, {"team": desk.team, "sound": sound, "victim": victim}


def flip_bit(desk, words, is_in_envelope):
    """Returns the words as they then read. A takedown has none; it comes before the note that has
    its reason."""
    held = records(desk, "--unpublished")
    index = next(n for n, each in enumerate(held) if words.encode() in (each[1] or b""))
    envelope, body = held[index - (words == REASON)]
    data = bytearray(database(desk).read_bytes())
    at = data.index(envelope + body)
    data[at if is_in_envelope else at + len(envelope) + max(body.find(words.encode()), 0)] ^= 1
    database(desk).write_bytes(data)
    return chr(ord(words[0]) ^ 1) + words[1:]


def fetch(node, path):
    def look():
        status, data = node.get("/" + path)
        return b"still being indexed" not in data and b'"is_behind":true' not in data and (
            status, data.decode())

    return until(look, "the index")


def judge(name, text, is_lost, altered):
    """What is wrong with a list."""
    if name.partition("?")[0].endswith(".atom"):
        ElementTree.fromstring(text)
    elif "api/" in name:
        text = json.dumps({key: value for key, value in json.loads(text).items() if value})
    is_silent = "claims:search" in name or name.endswith(".xlsx")
    wrong = {"lacks the sound check": SOUND not in text,
             "has altered words": altered in text,
             "has the damaged check": is_lost and DAMAGED in text,
             "lacks a sound check": not is_lost and DAMAGED not in text,
             "says nothing": is_lost and not is_silent and SAID not in text.lower()}
    return [f"{name} {fault}" for fault, is_so in wrong.items() if is_so]


def try_node(node, ids, is_lost, altered):
    faults = []
    for path in PATHS + OTHER_PATHS:
        status, text = fetch(node, path.format(**ids))
        if status != 200 or altered in text or DOWN in text:
            faults.append(f"{path}: {status}, or altered words")
        elif path in PATHS:
            faults += judge(path, text, is_lost, altered)
    for path in ("claim/{}/", "card/{}/", "api/v1/claims/{}/chain.json", "api/v1/claims/{}/proof"):
        same(node.get("/" + path.format(ids["sound"]))[0], 200)
        status, data = node.get("/" + path.format(ids["victim"]))
        if status != (500 if is_lost else 200) or (is_lost and b"damaged" not in data):
            faults.append(f"{path}: {status} {data[-200:]}")
    return faults


def try_commands(desk, is_lost, altered):
    faults = []
    for words in COMMANDS + OTHER_COMMANDS:
        done = desk.attempt(*words)
        name = " ".join(words)
        if words in COMMANDS:
            faults += judge(name, done.stdout + done.stderr, is_lost, altered)
        if altered in done.stdout or "assay:" in done.stderr or (
                done.returncode not in ([4] if "--repair" in done.stderr else [0, 1])):
            faults.append(f"{name}: {done.returncode} {done.stderr}")
    desk.attempt("export", "--xlsx", "-o", desk.folder / "checks.xlsx")
    with zipfile.ZipFile(io.BytesIO((desk.folder / "checks.xlsx").read_bytes())) as book:
        text = "".join(book.read(name).decode() for name in book.namelist())
    (desk.folder / "checks.xlsx").unlink()
    return faults + judge("checks.xlsx", text, is_lost, altered)


def try_site(site, ids, is_lost, altered):
    faults = [fault for name in FILES
              for fault in judge(name, (site / name.format(**ids)).read_text(), is_lost, altered)]
    page = site / "claim" / ids["victim"] / "index.html"
    pages = "".join(path.read_text() for path in site.rglob("*.html"))
    if found_in(site, [altered]) or is_lost and (
            DAMAGED in pages or (page.exists() and "is damaged" not in page.read_text())):
        faults.append("the site still has the check")
    return faults


def lists_leave_out_only_the_damaged_check(folder, start):
    sound, ids = harbour_desk(folder)
    faults = []
    for kind, (words, is_in_envelope, is_lost) in DAMAGE.items():
        desk, site = sound.copy("work"), sound.folder / "site"
        shutil.rmtree(site, ignore_errors=True)
        write_site = "site", site, "--url", URL
        desk.run(*write_site)
        altered = flip_bit(desk, words, is_in_envelope)
        found = try_commands(desk, is_lost, altered)
        desk.refuses("may leave out", *write_site, "--full")
        same((kind, desk.said.count("is damaged"), "  record " in desk.said), (kind, 1, True))
        found += try_site(site, ids, is_lost, altered)
        node = start(desk, "--http", "127.0.0.1:0")
        found += try_node(node, ids, is_lost, altered)
        check("record" in node.wait_for_condition("ledger-damaged")["detail"].lower(), kind)
        desk.run("check", "--repair")
        desk.run(*write_site)
        found += [f"after the repair, {fault}" for fault in
                  try_node(node, ids, False, altered) + try_site(site, ids, False, altered)]
        node.end()
        faults += [f"{kind}: {fault}" for fault in found]
    check(not faults, "\n".join(faults))


def the_index_is_made_beside_damage(folder, start):
    sound, ids = harbour_desk(folder)
    for kind, (words, is_in_envelope, is_lost) in DAMAGE.items():
        desk = sound.copy("work", "search")
        flip_bit(desk, words, is_in_envelope)
        node = start(desk, "--http", "127.0.0.1:0")
        status, text = fetch(node, "")
        same((kind, status, SOUND in text, DAMAGED in text), (kind, 200, True, not is_lost))
        node.end()
        shutil.rmtree(desk.path / "search")
        check(SOUND in desk.run("search", "harbour", code=4), kind)


def takedowns_and_drafts_cost_no_check(folder, start):
    sound, ids = harbour_desk(folder)
    faults = []
    for number, (words, is_in_envelope) in enumerate(BYSTANDERS):
        desk, site = sound.copy("work"), sound.folder / f"site{number}"
        altered = flip_bit(desk, words, is_in_envelope)
        found = try_commands(desk, False, altered)
        check(SOUND in desk.attempt("similar", "The pier is long.").stdout, desk.said)
        desk.attempt("site", site, "--url", URL)
        found += try_site(site, ids, False, altered) + list(found_in(site, [DOWN]))
        node = start(desk, "--http", "127.0.0.1:0")
        found += try_node(node, ids, False, altered)
        node.end()
        faults += [f"{words} {is_in_envelope}: {fault}" for fault in found]
    check(not faults, "\n".join(faults))


def changes_keep_the_records_after_a_damaged_envelope(folder, start):
    sound, _ = harbour_desk(folder)
    for words in "It is short.", REASON:
        desk = sound.copy("work")
        flip_bit(desk, words, True)
        node = start(desk, "--http", "127.0.0.1:0")
        changes = fetch(node, "api/v1/changes?limit=200")[1]
        for text in changes, desk.run("--json", "log", code=4):
            check("The keeper earns 5 million." in text, text)
        check(DOWN not in changes + fetch(node, "")[1], "it is no longer taken down")
        node.end()


def messages_name_what_is_damaged(folder, _):
    desk, ids = harbour_desk(folder)
    other, corrected = desk.copy("other"), desk.copy("corrected")
    flip_bit(desk, "Our own count differs.", False)
    desk.refuses(f"on {ids['victim'][:14]}", "export", "--csv")
    flip_bit(corrected, "The payroll says less.", False)
    check("keeper earns 50" in corrected.run("list", "claims"), "the list is not complete")
    flip_bit(other, "Not ready yet.", False)
    waiting = other.run("list", "waiting", code=4)
    check("has a damaged verdict" in waiting and "assay publish" not in waiting, waiting)


def a_damaged_saved_file_costs_no_check(folder, start):
    desk, ids = harbour_desk(folder)
    page = desk.path / pages_of(desk)[0]
    page.chmod(0o600)
    page.write_bytes(page.read_bytes().replace(b"late", b"gone"))
    node = start(desk, "--http", "127.0.0.1:0")
    same(try_node(node, ids, False, "is gone") + try_commands(desk, False, "is gone"), [])
    check("The ferry is late" in fetch(node, "list/")[1], "its check is left out")
    node.end()


main([lists_leave_out_only_the_damaged_check, the_index_is_made_beside_damage,
      takedowns_and_drafts_cost_no_check, changes_keep_the_records_after_a_damaged_envelope,
      messages_name_what_is_damaged, a_damaged_saved_file_costs_no_check])
