# SPDX-License-Identifier: Apache-2.0
"""A desk with a check in progress, and a search for its words."""

import pathlib

from driver import TODAY, found_in, new_ledger, until

NAMES = {"ben": "Benedikt Ito", "cyd": "Cydney Okafor"}


def refuses_key(ledger, why, key, *words):
    ledger.refuses(why, *words, by=key, code=(1, 2, 3, 4, 5))


def ratings_of(ledger, claim):
    return [verdict["rating"] for verdict in
            ledger.json("chain", claim)["verdicts"] if verdict["is_current"]]


def waiting_in(ledger):
    return {entry["id"]: entry
            for entry in ledger.json("list", "waiting", code=(0, 1))["records"]}


def name_on(ledger, record):
    return ledger.json("show", record)["speaker"]["member_name"]


def start_node(ledger, start, *peers, allow="open", **more):
    node = start(ledger, "--log=debug", f"--allow={allow}",
                 *(f"--peer={peer.node.address()}" for peer in peers), **more)
    node.ready()
    for _ in peers:
        node.wait("neighbour-up")


def words_at(ledger, words):
    """Those of the words that its folder or its node's log has."""
    log = "\n".join(ledger.node.drained()) if ledger.node else ""
    return found_in(ledger.path, words) | {w for w in words if w in log}


def wait_for_words(ledger, words):
    """They reach its files before they are committed, so a command may not see them yet."""
    until(lambda: found_in(ledger, words) == set(words), f"{ledger} has {words}")


def wait_for_record(ledger, record):
    until(lambda: ledger.has_record(record), f"{ledger} has {record}")


def hire_staff(desk, options, member_options=()):
    """The root key harbor, the checker ben and the editor cyd."""
    desk.new_team("Harbor", *options)
    for key, role in ("ben", "checker"), ("cyd", "editor"):
        desk.add_member(key, role, *member_options, name=NAMES[key], by="harbor")
    return desk


def staffed_desk(folder, options=("--signoffs", "1"), member_options=()):
    return hire_staff(new_ledger(folder, "desk"), options, member_options)


def new_reader(desk, name, programs=TODAY):
    return new_ledger(desk.folder, name, programs).trust(desk.team)


def write_claim(desk, text):
    return desk.add_claim(text, by="ben")


def write_verdict(desk, *words):
    return desk.add_verdict(*words, by="ben")


def load_check(desk, source_count):
    """A large check; returns its verdict and its sources' addresses."""
    urls = {f"https://a.example/{n}/" for n in range(source_count)}
    ids = desk.load(by="ben", claims=[{
        "text": "Large.", "places": [{"url": "https://b.example/"}],
        "sources": [{"url": url, "stance": "context"} for url in sorted(urls)],
        "verdicts": [{"key": "v", "rating": "true", "rationale": "So."}]}])
    return ids["v"], urls


class Check:
    """A check that waits for its sign-off. Each text is found nowhere else."""

    def __init__(self, desk, tag):
        self.page = f"{tag}-page-bytes"
        self.texts = {f"{tag}-{part}" for part in
                      ("title", "claim", "source", "verdict")}
        self.words = self.texts | {self.page}
        file = pathlib.Path(f"{desk}.txt")
        file.write_text(self.page, encoding="utf-8")
        self.capture = desk.by("ben", "capture", str(file), "--title",
                               f"{tag}-title")
        self.claim = desk.by("ben", "claim", "add", "--text", f"{tag}-claim",
                             "--capture", self.capture)
        self.source = desk.by("ben", "source", "add", self.claim, "--stance",
                              "refutes", "--url",
                              f"https://a.example/{tag}-source")
        self.verdict = write_verdict(desk, self.claim, "false", f"{tag}-verdict")
