# SPDX-License-Identifier: Apache-2.0
"""The acts of a desk, in steps. Each step yields what its acts have cost."""

import contextlib
import dataclasses
import enum
import itertools
import json
import pathlib
import resource
import subprocess
import time
import urllib.parse
from collections.abc import Callable, Iterator

from driver import SOURCE, Node, check, free_port

from .content import Content, name_of
from .ledgers import STUDY, URL, WAITING, Built, Desk

STEPS = ("inbox", "reads", "writes", "thread", "room", "app", "node", "removals", "imports",
         "exports", "whole", "matches", "site")
# These may find nothing.
MAY_LACK = "list", "search", "inbox", "imports", "partner", "matches"
APP = SOURCE / "tests/bench/bench_desk.js"


class Job(enum.Enum):
    """Which goals an act has."""

    DAILY = enum.auto()  # Its job doesn't grow with the ledger, and a person waits for it.
    UNATTENDED = enum.auto()  # The same, but nobody waits.
    WHOLE = enum.auto()


@dataclasses.dataclass
class Cost:
    act: str
    ms: float
    job: Job = Job.DAILY


type Costs = Iterator[Cost]


def children_ms() -> float:
    return 1000 * sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def node_ms(node: Node) -> float:
    """With the programs that it has started and waited for."""
    pid: int = node.process.pid
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")")[-1].split()
    process_clock = ~pid << 3 | 2
    return 1000 * time.clock_gettime(process_clock) + 10 * (int(fields[13]) + int(fields[14]))


def is_runnable(node: Node) -> bool:
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        return any(stat.read_text().rsplit(")")[-1].split()[0] == "R"
                   for stat in pathlib.Path(f"/proc/{node.process.pid}/task").glob("*/stat"))
    return True


def quiet_ms(node: Node) -> float:
    """Waits until the node's background work is over, and returns its time so far."""
    deadline, now = time.monotonic() + 120, node_ms(node)
    while time.monotonic() < deadline:
        time.sleep(0.25)
        before, now = now, node_ms(node)
        if now - before < 2 and not is_runnable(node):
            break
    return now


def served(act: str, node: Node, work: Callable[[], object], times: int = 5) -> Cost:
    marks = [quiet_ms(node)]
    for _ in range(times):
        work()
        marks.append(node_ms(node))
    return Cost(act, min(end - begin for begin, end in itertools.pairwise(marks)))


@contextlib.contextmanager
def running(ledger: Desk, *words: str) -> Iterator[Node]:
    address = f"127.0.0.1:{free_port()}"
    node = Node(ledger, *words, ledger.configure(
        "[http]", f"listen = {address}", f"url = http://{address}/", "requests-per-second = 100000",
        "[network]", "private-links = yes"))
    try:
        node.ready()
        yield node
        node.end()
    finally:
        node.kill()


class Acts:
    """Changes the ledgers in a folder. Each of STEPS is a method."""

    def __init__(self, folder: pathlib.Path, seed: int) -> None:
        self.folder, self.built, self.desk = folder, Built.read(folder), Desk(folder, "desk")
        self.content = Content(seed)
        self.content.dice.seed(f"the acts of {seed}")
        self.sentence = self.content.sentence
        self.sample = self.built.recent[23]  # It has a PDF.
        self.unchanged = (each for each in self.built.recent[30:-WAITING] if each.number % 10)
        self.printed = ""  # The first word of the last command's output.

    def once(self, act: str, *words: object, by: str | None = "ed", job: Job = Job.DAILY) -> Cost:
        before = children_ms()
        printed = self.desk.run(*words, by=by, code=(0, 1, 5) if words[0] in MAY_LACK else 0)
        self.printed = printed.split(maxsplit=1)[0] if printed else ""
        return Cost(act, children_ms() - before, job)

    def repeated(self, act: str, *words: object, by: str | None = None) -> Cost:
        """The quickest run is the one that other work has disturbed least."""
        return Cost(act, min(self.once(act, *words, by=by).ms for _ in range(5)))

    def whole_job(self, act: str, *words: object, by: str | None = None) -> Cost:
        return self.once(act, *words, by=by, job=Job.WHOLE)

    def add_check(self, *options: str, by: str = "ed") -> tuple[str, str]:
        claim = self.desk.by(by, "claim", "add", "--text", self.sentence())
        return claim, self.desk.add_verdict(claim, "false", self.sentence(80), *options, by=by).split()[0]

    def baseline(self) -> Costs:
        yield self.repeated("chain", "chain", self.sample.claim)

    def inbox(self) -> Costs:
        yield self.once("inbox, first", "inbox", "--since", int(time.time()))
        yield self.repeated("inbox", "inbox", "--since", int(time.time()), by="ed")
        yield self.whole_job("inbox, with all checks as news", "inbox", "--since", "2000-01-01", by="ed")

    def reads(self) -> Costs:
        sample, team = self.sample, self.built.team
        for words in ("list claims", "list claims --topic topic3", "list claims --sort spread",
                      "list verdicts --rating satire", "list verdicts --since 3d",
                      "list sources --stance supports", "list waiting --as ed", "list stale --as ed",
                      "search harbour bridge", "search --corrected",
                      "cited study.example", "stats", "log", "log ann", "team list", "room list",
                      "partner list"):
            yield self.repeated(words, *words.split())
        for act, *more in (("chain, joined", "chain", self.built.joined),
                           ("chain WORDS", "chain", sample.text[:60]),
                           ("chain --since", "chain", sample.claim, "--since", "3d"),
                           ("list claims --speaker", "list", "claims", "--speaker", "Speaker 77"),
                           ("search ADDRESS", "search", f"https://post.example/{sample.number}"),
                           ("cited ADDRESS", "cited", STUDY), ("similar", "similar", sample.text),
                           ("team show", "team", "show", team),
                           ("imports list", "imports", "list", "--team", team),
                           ("verify RECORD", "verify", sample.verdict)):
            yield self.repeated(act, *more)
        yield self.once("prove", "prove", sample.claim, "-o", "a.proof", by=None)
        yield self.once("prove --html", "prove", sample.claim, "--html", "-o", "a.html", by=None)
        yield self.repeated("verify PROOF", "verify", "a.proof")

    def write_check(self) -> Costs:
        quote = self.content.quote()
        page = self.desk.write("page.html", self.content.page([quote], 100000))
        yield self.once("claim add", "claim", "add", "--text", self.sentence(), "--url",
                        "https://post.example/new", by="ann")
        claim = self.printed
        yield self.once("capture", "capture", page, "--url", "https://news.example/new", by="ann")
        yield self.once("source add", "source", "add", claim, "--stance", "refutes", "--capture",
                        self.printed, "--quote", quote, by="ann")
        yield self.once("verdict add", "verdict", "add", claim, "--rating", "false", "--rationale",
                        self.sentence(80), "--cite-all", by="ann")
        yield self.once("endorse", "endorse", self.printed)
        _, verdict = self.add_check()
        yield self.once("publish --at", "publish", verdict, "--at", "2095-10-09T06:00:00Z")
        yield self.once("publish --at, moved", "publish", verdict, "--at", "2096-10-09T06:00:00Z")
        yield self.once("publish", "publish", self.add_check()[1])

    def write_chat_check(self) -> Costs:
        said = [self.sentence() for _ in range(40)]
        chat = self.desk.write("WhatsApp Chat with Street.txt", "".join(
            f"12/03/2026, 10:{n:02} - {name_of(900000 + n % 3)}: {each}\n" for n, each in enumerate(said)))
        yield self.once("claim add, from a chat", "claim", "add", "--capture", chat, "--quote", said[9])
        verdict = self.desk.add_verdict(self.printed, "false", self.sentence(80), by="ed").split()[0]
        yield self.once("publish, from a chat", "publish", verdict)

    def writes(self) -> Costs:
        yield from self.write_check()
        yield from self.write_chat_check()
        one, two, three, four, five, six, seven = itertools.islice(self.unchanged, 7)
        yield self.once("edit --correction", "edit", one.claim, "--rationale", self.sentence(60),
                        "--correction", "A date.", "--publish")
        yield self.once("edit --minor", "edit", two.claim, "--text", two.text[:-1] + "!", "--minor",
                        "--publish")
        yield self.once("link", "link", three.claim, "repeats", four.claim)
        yield self.once("retract", "retract", five.verdict, "--reason", "Wrong.")
        yield self.once("takedown", "takedown", six.claim, "--reason", "A complaint.")
        yield self.once("hide", "hide", seven.claim, by=None)
        yield self.once("cited --retracted", "cited", STUDY, "--retracted", "--reason", "Made up.")
        self.desk.new_key("dee")
        yield self.once("team member", "team", "member", "dee", "--name", "Dee", "--role", "checker",
                        "--signoffs", "0", by="root")
        self.add_check("--publish", by="dee")
        yield self.once("team revoke, a newcomer", "team", "revoke", "dee", "--nothing-good", by="root")
        yield self.repeated("inbox, with invalid and stale work", "inbox", "--since", int(time.time()), by="ed")

    def add_thread(self, author: str) -> str:
        """Five of its sentences have a check that waits."""
        said = [self.sentence() for _ in range(40)]
        thread: str = self.desk.by(author, "capture", self.desk.write("thread.txt", "\n".join(said)))
        for each in said[:5]:
            claim = self.desk.by(author, "claim", "add", "--text", each, "--capture", thread, "--quote", each)
            self.desk.add_verdict(claim, "false", self.sentence(80), by=author)
        return thread

    def thread(self) -> Costs:
        speech = self.desk.write("speech.txt", " ".join(
            self.content.stock[:150] + [each.text for each in self.built.recent[:10]]))
        yield self.repeated("thread, 160 sentences", "thread", speech)
        for author, act in ("ann", "endorse"), ("ed", "publish"):
            thread = self.add_thread(author)
            if act == "endorse":
                yield self.repeated("thread, with five drafts", "thread", thread)
            yield self.once(f"{act} --thread", act, "--thread", thread)

    def room(self) -> Costs:
        known = {"CLAIM": self.sample.claim, "JOINED": self.built.joined, "TEAM": self.built.team,
                 "TEXT": urllib.parse.quote(self.sample.text)}
        known["PAGE"] = self.desk.json("chain", self.sample.claim)["sources"][0]["page_key"]
        numbers = itertools.count(1)

        def get(path: str) -> None:
            """The number makes the address new to the cache."""
            path += f"{'&' if '?' in path else '?'}{'since' if path == '/api/v1/claims' else 'n'}={next(numbers)}"
            for name, value in known.items():
                path = path.replace(name, value)
            check(node.get(path)[0] == 200, f"no answer to {path}")

        with running(self.desk) as node:
            for path in ("/ /claim/CLAIM/ /claim/JOINED/?joined /card/CLAIM/ /teams/ /team/TEAM/ /list/ "
                         "/cited/PAGE/ /checks/ /differ/ /corrections/ /open/ /search/?q=harbour+bridge /search/?q=TEXT "
                         "/search/?sort=spread /feed.atom /feed.atom?topic=topic3 /corrections/feed.atom "
                         "/team/TEAM/feed.atom /sitemap.xml /api/v1/claims /api/v1/claims/CLAIM/chain.json "
                         "/api/v1/claims/CLAIM/proof /api/v1/teams/TEAM/feed.json "
                         "/api/v1/changes?after=0&takedowns=0 "
                         "/api/v1alpha1/claims:search?query=harbour").split():
                yield served(f"GET {path}", node, lambda: get(path))

    def app(self) -> Costs:
        def call(*words: object) -> None:
            assert app.stdin and app.stdout
            print(json.dumps(words), file=app.stdin, flush=True)
            check(app.stdout.readline() == "done\n", f"the app's call has failed: {words}")

        edited, taken_down, blacked_out = itertools.islice(self.unchanged, 3)
        reads = {"Today": ("overview", {"wholeImports": True}), "inbox": ("inbox",),
                 "inbox count": ("inbox", {"countOnly": True}), "All work": ("work", {}),
                 "All work, waiting": ("work", {"state": "waiting"}),
                 "All work, by topic": ("work", {"topic": "topic3"}),
                 "a check": ("chain", edited.claim), "similar": ("similar", self.sample.text),
                 "stale": ("stale",), "news": ("news",), "matches": ("matches",), "network": ("network",)}
        writes = {"add a claim": ("claim", {"text": self.sentence()}),
                  "inbox count after a write": reads["inbox count"],
                  "edit": ("edit", {"claim": edited.claim, "from": edited.verdict, "cause": "error",
                                    "verdict": {"rationale": self.sentence(60)}, "what": "A date.",
                                    "publish": True}),
                  "take down": ("takeDown", taken_down.claim, "A complaint."),
                  "plan a black-out": ("planBlackout", {"claim": blacked_out.claim,
                                                        "words": [name_of(blacked_out.number)]})}
        with running(self.desk) as node:
            self.desk.run("desk", "--team", self.built.team, "--no-browser")
            with subprocess.Popen(["node", APP, node.http_address(), self.desk.path / "keys/eve.key"],
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as app:
                call("network")
                for act, words in (reads | writes).items():
                    yield served(f"app: {act}", node, lambda: call(*words), 3 if act in reads else 1)

    def node(self) -> Costs:
        with running(self.desk) as node:
            before = quiet_ms(node)
            yield Cost("node: start", before, Job.UNATTENDED)
            self.add_check("--publish")
            time.sleep(3)  # Both pauses are spans that are measured.
            yield Cost("node: follow a new check", quiet_ms(node) - before, Job.UNATTENDED)
            yield self.repeated("status", "status")
            before = quiet_ms(node)
            time.sleep(10)
            yield Cost("node: 10 s idle", node_ms(node) - before, Job.UNATTENDED)
        with running(Desk(self.folder, "partner"), "--allow", "open") as partner:
            self.desk.run("sync", partner.address())
            yield self.repeated("sync, in step", "sync", partner.address())

    def removals(self) -> Costs:
        named, erased = itertools.islice(self.unchanged, 2)
        words = "blackout", named.claim, "--words", name_of(named.number)
        self.desk.complete_index()
        yield self.whole_job("search --withdrawn NAME", "search", "--withdrawn", name_of(named.number))
        yield self.repeated("blackout --dry-run", *words, "--dry-run", by="ed")
        yield self.once("blackout", *words)
        yield self.once("retract --erase --all", "retract", erased.claim, "--erase", "--all", "--reason",
                        "Private.")
        yield self.once("search after that", "search", "harbour", by=None)
        yield self.whole_job("team revoke --dry-run, a third of all work", "team", "revoke", "ben",
                             "--nothing-good", "--dry-run", by="root")

    def imports(self) -> Costs:
        self.content.write_sheet(self.folder / "ten.csv", "harbor.example/new", 10)
        self.desk.complete_index()
        yield self.once("import, ten new rows", *self.desk.import_words("ten.csv", by="ed"))
        yield self.whole_job("import again, a tenth of the checks", "import", "own.csv", "--own",
                             "--publish", by="ed")

    def exports(self) -> Costs:
        sheet = "export", "--csv", "--team", self.built.team, "--since", "3d"
        yield self.whole_job("export CLAIM, with its authors' logs", "export", self.sample.claim, "-o",
                             "a.assay")
        yield self.repeated("export --claimreview", "export", "--claimreview", self.sample.verdict)
        yield self.repeated("export --csv --since 3d", *sheet)
        for rows in "citations", "versions":
            yield self.repeated(f"the same with --rows {rows}", *sheet, "--rows", rows)

    def whole(self) -> Costs:
        team = self.built.team
        yield self.whole_job("export --csv", "export", "--csv", "--team", team)
        yield self.whole_job("export --csv --rows citations", "export", "--csv", "--team", team,
                             "--rows", "citations")
        yield self.whole_job("export --feed", "export", "--feed", team, "--url", URL)
        yield self.whole_job("cited, which ranks all pages", "cited")
        yield self.whole_job("check", "check")
        yield self.whole_job("backup --all", "backup", "--all", "backup")

    def matches(self) -> Costs:
        yield self.whole_job("matches --list", "matches", "--list", by="ed")

    def site(self) -> Costs:
        words = "site", "site", "--url", URL
        yield self.whole_job("site, first", *words)
        yield self.once("site, unchanged", *words, by=None, job=Job.UNATTENDED)
        claim, _ = self.add_check("--publish")
        yield self.once("site after a new check", *words, by=None, job=Job.UNATTENDED)
        self.desk.by("ed", "takedown", claim, "--reason", "A complaint.")
        yield self.once("site after a takedown", *words, by=None, job=Job.UNATTENDED)
