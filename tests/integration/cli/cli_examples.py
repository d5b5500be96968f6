# SPDX-License-Identifier: Apache-2.0
"""Every example of "assay help" runs as it stands, in a home that has what it
speaks of: only ids, addresses and the folder of a stick are put in. What the
commands print as JSON there has, all together, every object of
docs/engineers/json.md."""
import os
import re
import shutil
import subprocess

from PIL import Image, ImageDraw, ImageFont

from driver import (ASSAY, TIMEOUT_S, Ledger, check, json_form, main,
                    new_ledger, run)

# Put in for ids, by their prefix. Another letter: another claim.
ID = re.compile(r"\b(claim1p|claim1|source1|verdict1|record1|team1|node1"
                r"|capture1)[a-z0-9]*(?:\.\.\.)?(@desk\.example\.org:7117)?")


def shell(home, line, code=0, **more):
    """What a line of a shell prints, in that home."""
    environment = dict(
        os.environ, HOME=home, TMPDIR=home,
        PATH=os.path.dirname(ASSAY) + ":" + os.environ["PATH"], **more)
    done = subprocess.run(["bash", "-c", line], cwd=home, env=environment,
                          stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=TIMEOUT_S, check=False)
    check(done.returncode == code, f"exit {done.returncode}: {line}: "
          f"{done.stdout}{done.stderr}")
    return done.stdout.strip()


def first_line(line):
    """The same for what would go on until it is ended."""
    return f'exec 3< <({line}); read -r -u 3 first; kill $!; echo "$first"'


def examples():
    """As help prints them, with the lines that go on joined."""
    commands = re.findall(r"^  ([a-z]+(?: [a-z]+)?)  ", run("help"), re.M)
    check(len(commands) > 40, commands)
    for command in commands:
        told = run("help", *command.split())
        example = told.split("\nExample:\n")[1].split("\n\n")[0]
        yield command, re.sub(r" \\\n +", " ", example).strip()


def furnish(home):
    """A desk with records of every kind, a team beside it, and files; the ids
    by prefix."""
    inland = new_ledger(home, "inland")
    inland.run("key", "new", "--name", "ida", stdin="")
    vouched = inland.run("team", "found", "--hold=no", "--name", "Inland Desk")
    ledger = Ledger(home, ".local/share/assay")

    def assay(line, **more):
        return shell(home, "assay " + line, **more)

    assay("--ledger inland export --all -o inland.assay")
    assay("init")
    for key in ("ann", "ben", "editor"):
        assay(f"key new --name {key} --no-passphrase")
    team = assay('team found --name "Harbor Desk" --hold no --as ann')
    for key, role in (("ben", "checker"), ("editor", "editor")):
        assay(f"team member {key} --name {key} --role {role} --as ann")
    assay("import inland.assay")
    for name in "page.html", "thread.txt":
        with open(os.path.join(home, name), "w", encoding="ascii") as file:
            file.write("The controls take effect on November 8.\n")
    capture = assay("capture page.html --as ann")
    claim = assay(f"claim add --text Early. --capture {capture} --quote "
                  "'take effect' --topic trade --as ann")
    other = assay("claim add --text Late. --url https://a.example/ --as ben")
    source = assay(f"source add {claim} --stance refutes --url "
                   "https://b.example/ --as ben")
    verdict = assay(f"verdict add {claim} --rating false --rationale 'Ask Ann Lee.' "
                    f"--cite {source} --as ben")
    assay(f"challenge {verdict} --reason No. --cite {source} --as ann")
    record = assay(f"challenge {claim} --reason No. --as ann")
    os.mkdir(os.path.join(home, "thread"))
    with open(os.path.join(home, "thread/manifest.json"), "w",
              encoding="ascii") as file:
        file.write('{"format": "assay-manifest/1", "claims": '
                   '[{"text": "It rains.", "team": "Harbor Desk"}]}')
    with open(os.path.join(home, "checks.csv"), "w", encoding="ascii") as file:
        file.write("Claim,Rating,Sources\nIt snows.,False,a phone call\n")
    for path in ("proof.assay", "claim.assay"):
        assay(f"export {claim} -o {path}")
    assay("backup copy")
    shutil.rmtree(inland)
    # Where an example names no key, one alone can be meant.
    os.mkdir(os.path.join(home, "drawer"))
    for key in ("ben", "editor"):
        os.rename(f"{ledger}/keys/{key}.key", f"{home}/drawer/{key}.key")
    return {"claim1": claim, "claim1p": other, "source1": source,
            "verdict1": verdict, "record1": record, "team1": vouched,
            "capture1": capture, "team": team}


DUNE = ("assay key new --name dora --no-passphrase && "
        "assay team found --name 'Dune Desk' --as dora")

# What must be done first, by the command.
BEFORE = {
    "erasures import": "assay erasures export erasures.list",
    "imports list": "assay import checks.csv --own --yes",
    "imports prepare": "printf '{{\"action\": \"import\", \"grant\": \"%s\", "
                       "\"files\": [{{\"name\": \"a\", \"size\": %d}}]}}' "
                       "$(assay --json log | sed -n 's/^ *\"log\": \"\\(.*\\)\",/\\1/p' | "
                       "head -1) $(wc -c <checks.csv) >request.json",
    "imports show": "id=$(assay import checks.csv --own --yes | sed -n '$s/.* //p')",
    "key new": "rm .local/share/assay/keys/ann.key",
    "key import": "assay key export ann -o stick/spare.key && "
                  "rm .local/share/assay/keys/ann.key",
    "desk list": "assay desk add",
    "desk remove": "assay desk add",
    "name remove": "assay team member ann --name 'Ben Ito' --role editor",
    "publish": "assay team profile --hold yes && assay verdict add {claim1} "
               "--rating true --rationale So. --beside",
    "matches": "assay key new --name ivo --no-passphrase && assay team found "
               "--name Hill --as ivo && assay claim add --text Late. --as ivo",
    "restore": "mv copy ledger.mdb",
    "desk restore": "assay desk backup harbor.desk",
    "trust list": "assay trust add {team1}",
    "trust remove": "assay trust add {team1}",
    "peer remove": "assay peer add {node1}",
    "peers": "assay peer add {node1}",
    "partner accept": "assay desk add && "
                      "assay --ledger ../asking partner add {own} --allow-private",
    "partner list": "assay partner add {link} --allow-private",
    "partner remove": "assay partner add {link} --allow-private",
    "host open": DUNE,
    "host list": DUNE + " && assay host open 'Dune Desk'",
    "host close": DUNE + " && assay host open 'Dune Desk'",
    "host remove": DUNE + " && assay host open 'Dune Desk' && "
                          "assay host close 'Dune Desk'",
}
# The answer is no: there is no web site, and no reader has written, and only a
# browser keeps an alliance (tests/integration/alliance/).
SAYS_NO = {"room confirm", "room reports", "alliance leave"}
NEEDS_NODE = {"follow", "open", "peer add", "peer remove", "peers", "status",
              "sync", "desk open", "partner accept", "partner add",
              "partner remove", "team invite"}
HTTP = ("--http", "127.0.0.1:0")


def serve_inland(folder, start):
    """The node of another desk, and its link."""
    ledger = new_ledger(folder, "asking")
    ledger.run("key", "new", "--name", "ida", stdin="")
    ledger.run("team", "found", "--hold=no", "--name", "Inland Desk")
    node = start(ledger, *HTTP)
    node.ready()
    ledger.run("desk", "add")
    return node, link_of(node)


def link_of(node):
    return f"http://{node.ready()['http'][0]}/"


def every_example_runs(folder, start):
    desk = os.path.join(folder, "desk")
    os.mkdir(desk)
    ids = furnish(desk)
    other = start(new_ledger(folder, "other"), "--allow", "open")
    ids["node1"] = other.address()
    inland, ids["link"] = serve_inland(folder, start)
    with open(os.path.join(folder, "secret"), "w", encoding="ascii") as file:
        file.write("secret\n")
    os.chmod(file.name, 0o600)

    for command, example in examples():
        home = os.path.join(folder, "home")
        shutil.copytree(desk, home)
        os.mkdir(os.path.join(home, "stick"))
        keys = os.path.join(home, ".local/share/assay/keys")
        for key in ("ben", "editor"):
            if key in example.replace("--role editor", "").split():
                os.rename(f"{home}/drawer/{key}.key", f"{keys}/{key}.key")
        after = next(name for name in os.listdir(keys) if ".next-" in name)
        line = ID.sub(lambda found: ids[found[1]] if found[2] or
                      found[1] != "node1" else ids["node1"].split("@")[0],
                      example)
        line = re.sub(r"ann\.next-\w+", after.removesuffix(".key"), line)
        line = line.replace("/media/stick", "stick")
        if command.split()[0] in ("partner", "alliance"):
            line = re.sub(r"https://\S+", ids["link"] + " --allow-private", line)
        if command == "alliance join":
            line += " 2>&1 | grep 'is not an alliance.s keeper'"
        if command in ("open", "desk open"):
            line += " --port 0 --no-browser"
        if command == "imports show":
            line = line.replace(ids["record1"], "$id")
        if command in ("host adopt", "host invite"):  # A home has no public address.
            line += " 2>&1 | grep 'no public address'"
        if command == "team join":  # cli_join.py has invitations.
            line += " 2>&1 | grep 'cut or mistyped'"
        if command == "imports visit":  # tests/integration/website/ has websites.
            line = re.sub(r"https://\S+", ids["link"], line)
            line += " 2>&1 | grep 'add --allow-private'"
        if command == "host setup":
            line += " --print nginx"  # tests/install/package/ has machines to set up.
        if command == "model use":  # tests/integration/search/ has models.
            line += " /dev/null 2>&1 | grep 'is a file'"
        if command == "follow":
            line = first_line(line)
        if command in NEEDS_NODE:
            more = HTTP if command in ("partner accept", "team invite") else ()
            node = start(Ledger(home, ".local/share/assay"), *more)
            node.ready()
            ids["own"] = more and link_of(node)
        before = BEFORE.get(command, "true").format(**ids)
        passphrase = {"ASSAY_NEW_PASSPHRASE_FILE": file.name} if (
            command == "key passphrase") else {}
        code = 5 if command == "import" else int(command in SAYS_NO)  # A new sheet waits.
        shell(home, f"{before} && {line}", code, **passphrase)
        if command in NEEDS_NODE:
            node.end()
        shutil.rmtree(home)
    other.end()
    inland.end()


def every_object_is_as_documented(folder, start):
    """Each has its members, and there is one of each."""
    source = os.environ["ASSAY_SOURCE_DIR"]
    with open(os.path.join(source, "docs/engineers/json.md"), encoding="utf-8") as file:
        page = file.read()
    seen = set()

    def json(line, code=0, within="{}"):
        line = within.format("assay --json " + line)
        return json_form.check(shell(folder, line, code=code), page, seen)

    ids = furnish(folder)
    for key in ("ben", "editor"):
        shell(folder, f"mv drawer/{key}.key .local/share/assay/keys/")
    shell(folder, "assay name set Benny --as ben")
    for line in ('team profile --name "Harbor" --lang en --word false=Wrong',
                 'team vouch "Inland Desk"', "carry {record1}",
                 "endorse {verdict1}", "link {claim1} same-as {claim1p}",
                 "retract {claim1p} --reason Twice. --erase",
                 "desk add", "team profile --hold yes",
                 "verdict add {claim1} --rating true --rationale A. --publish",
                 "verdict add {claim1} --rating true --rationale B. --at 2999-01-01",
                 "team revoke ben --nothing-good", "trust add {team1}",
                 "team rotate --no-passphrase"):
        shell(folder, f"assay {line.format(**ids)} --as ann")
    json("import checks.csv --own --yes --as ann")
    for record in json("log")["records"]:
        json("show " + record["id"])
    picture = Image.new("L", (500, 100), "white")
    ImageDraw.Draw(picture).text((20, 20), "Purple zebras juggle", font=ImageFont.truetype(
        "/usr/share/fonts/truetype/noto/NotoSans-Regular.ttf", 40))
    picture.save(os.path.join(folder, "words.png"))
    json("similar words.png", code=1)
    json("list claims")
    json("erasures list")
    json("list waiting")
    json("retract {claim1} --as ann --dry-run".format(**ids))
    schedule = next(record for record in json("log")["records"]
                    if record["kind"] == "schedule")
    json(f"retract {schedule['id']} --as ann --dry-run")
    json("log ann")
    json("chain " + ids["claim1"])
    check(json(f"chain {ids['claim1']} --team Harbor")["lead"], "no verdict leads")
    json("verify " + ids["claim1"])
    json("chain purple zebras", code=2)
    json("verify proof.assay")
    json("verify --all")
    json("key list")
    json("key show ben")
    json("team list")
    json("trust list")
    json("team show Harbor")
    shell(folder, "assay hide " + ids["record1"])
    json("room list")
    json("room reports", code=1)
    json("stats")
    json("model status")
    json("check")
    ledger = Ledger(folder, ".local/share/assay")
    os.mkdir(f"{ledger}/bucket")  # tests/integration/bucket/ has a real one.
    with open(f"{ledger}/bucket/settings", "w", encoding="utf-8") as file:
        file.write('{"url": "http://127.0.0.1/a", "region": "", "key": "", '
                   '"secret": "", "owner": "", "cache_size": 0, "is_leaving": false}')
    json("files status")
    os.remove(f"{ledger}/bucket/settings")
    other = start(new_ledger(folder, "other"), "--allow", "open")
    node = start(ledger)
    node.ready()
    json("sync " + other.address())
    shell(folder, "assay peer add " + other.address())
    json("peers")
    json("status")
    json("follow --after 0", within=first_line("{}"))
    node.end()
    other.end()
    # Faults have a form, too.
    with open(os.path.join(folder, "proof.assay"), "r+b") as file:
        file.seek(-60, os.SEEK_END)
        file.write(b"\0")
    json("verify proof.assay", code=1)
    shell(folder, "mkdir -pm 700 .local/share/assay/captures && "
          "touch .local/share/assay/captures/odd")
    json("check", code=1)
    shell(folder, "assay key new --name ivo --no-passphrase && "
          "assay team found --name Hill --hold no --as ivo")
    shell(folder, "assay claim add --text Early. --as ivo")
    json("matches")
    basis = shell(folder, f"assay verdict add {ids['claim1']} --rating true "
                  "--rationale C. --as ivo")
    json("show " + shell(
        folder, f"assay verdict add {ids['claim1']} --rating true --rationale "
        f"D. --beside --rests-on {basis} --as editor"))
    shell(folder, f"assay verdict add {ids['claim1']} --rating true --rationale E. "
          "--correction F. --as ivo")
    shell(folder, f"assay carry $(assay challenge {basis} --reason G. --as editor) --note H. --as ivo")
    json(f"chain {ids['claim1']}")
    shell(folder, "echo Gulls >gulls.txt && assay capture gulls.txt --as ivo")
    json("inbox")
    json("search gulls")
    json("search")
    shell(folder, "assay link $(assay claim add --text 'Gulls fly backwards.' --as ivo) "
          f"translation-of {ids['claim1']} --as ivo")
    json("similar Gulls fly forwards")
    json("chain Gulls fly backwards")
    unseen = set(json_form.read_table(page)) - seen
    check(unseen <= NOT_SEEN, f"no test has {unseen - NOT_SEEN}")


# A kind that a later version may have, and damage within the ledger.
NOT_SEEN = {"body of unknown", "fault"}
# tests/integration/publishing/unsettled.py and whole_edits.py have these.
NOT_SEEN |= {"unsettled", "drafter"}
# tests/integration/node/node_delivery.py has these.
NOT_SEEN |= {"delivery", "recipient", "undelivered check"}
# tests/integration/parting/following.py has this one.
NOT_SEEN |= {"desk that is behind"}
# tests/integration/search/marks.py has these.
NOT_SEEN |= {"assay-thread/1", "post", "part of a post", "mark"}
# tests/integration/search/cited.py has these.
NOT_SEEN |= {"assay-cited/1", "resting verdict", "assay-cited-ranking/1", "ranked page"}
# tests/integration/publishing/page_notices.py and origins.py have these.
NOT_SEEN |= {"page notice", "body of page-notice", "assay-chain-changes/1", "change in a chain"}
# tests/integration/website/revisit.py has these.
NOT_SEEN |= {"assay-revisit/1", "changed page"}
# tests/integration/joining/picture_text.py has these.
NOT_SEEN |= {"read picture", "read word"}
# tests/integration/threads/working.py has these.
NOT_SEEN |= {"thread work", "progress"}
# tests/integration/threads/origins.py has this.
NOT_SEEN |= {"post origin"}
# tests/integration/publishing/origins.py has these.
NOT_SEEN |= {"origin", "trace", "part of a claim"}
# tests/integration/archives/doubts.py and tests/integration/website/signing.py have these.
NOT_SEEN |= {"imported file", "imported speaker", "offered link",
             "proposed finding", "question", "asked row"}
# tests/integration/archives/workbooks.py has this one.
NOT_SEEN |= {"changed field"}
# tests/integration/website/differences.py has this one.
NOT_SEEN |= {"removed part"}
# tests/integration/desk/takedowns.js has these.
NOT_SEEN |= {"body of takedown", "signed takedown"}
# tests/integration/room/desk_texts.py has this one.
NOT_SEEN |= {"proved desk"}
# tests/integration/erasure/late.py has this one.
NOT_SEEN |= {"late record"}
# Only over HTTP: tests/integration/http/api.py.
NOT_SEEN |= {"assay-changes/1", "takedown"}
# With partners' receipts: tests/integration/time/desks.js.
NOT_SEEN |= {"witness", "witnessed record", "files of a folder", "second opinion",
             "asked room", "omission", "withheld verdict"}
# With a room: cli_naming.py and cli_short_ways.py.
NOT_SEEN |= {"checked passage", "refused node"}
# With a website: tests/integration/website/visits.py.
NOT_SEEN |= {"assay-visit/1", "website"}
# tests/integration/publishing/blackout.py has these.
NOT_SEEN |= {"warning", "credit", "approved credit"}
# tests/integration/privacy/names.py and pictures.py have these.
NOT_SEEN |= {"other form", "lost file"}
# tests/integration/conditions/network.js has this one.
NOT_SEEN |= {"condition"}
# tests/integration/room/owner.py has these.
NOT_SEEN |= {"report", "closed report"}
# Only a browser writes these: tests/integration/desk/work.js.
NOT_SEEN |= {"body of note", "body of draft"}
# Only after the import of an archive: tests/integration/search/finding.py.
NOT_SEEN |= {"found check"}
# After a restore or a move: tests/integration/alliance/restores.js.
NOT_SEEN |= {"body of separation", "body of move", "body of site", "node not asked"}
# With an alliance, which only a browser keeps: tests/integration/alliance/roster.js.
NOT_SEEN |= {"body of roster", "assay-link/1", "linked desk", "assay-partners/1",
             "desk with partners", "partner", "alliance", "request of a desk",
             "assay-hosted/1", "hosted desk"}


if __name__ == "__main__":
    main([every_example_runs, every_object_is_as_documented])
