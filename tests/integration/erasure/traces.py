# SPDX-License-Identifier: Apache-2.0
"""A desk with one check, and a search of its folder byte by byte."""

from driver import Ledger, check, files_with

# Every text that must go has this word, also at its very end.
SECRET = "Quillfeather"
PAGE = f"<html><p>Mr <b>{SECRET}</b> lives at the quay.<p>He rows.</html>"


def keyless_copy(ledger, name):
    return ledger.copy(name, "keys")


def traces_in(ledger):
    """The folders in which a file has the secret."""
    return {file.relative_to(ledger).parts[0] for file in files_with(ledger, SECRET)}


def expect_clean(ledger):
    check(not traces_in(ledger), f"{ledger.path} has it in {traces_in(ledger)}")


class DeskWithSecret(Ledger):
    """A desk that writes a check with the secret in each of its parts."""

    def __init__(self, folder, name="desk"):
        super().__init__(folder, name)
        self.trust(self.init().new_team("Harbor"))

    def sign(self, *words, by="harbor", code=0):
        return self.run("--as", by, *words, code=code)

    def hire(self, name, role, signoffs=0):
        return self.add_member(name, role, "--signoffs", signoffs, by="harbor")

    def add_check(self):
        page = self.write(f"{self.path.name}.html", PAGE)
        self.capture = self.sign("capture", str(page), "--url",
                                 "https://a.example/")
        self.claim = self.sign("claim", "add", "--text", f"Ask {SECRET}",
                               "--url", "https://a.example/")
        self.source = self.sign("source", "add", self.claim, "--stance",
                                "supports", "--capture", self.capture,
                                "--quote", f"Mr {SECRET} lives")
        self.verdict = self.sign(
            "verdict", "add", self.claim, "--rating", "true", "--cite",
            self.source, "--rationale", " ".join([SECRET] * 700))
        self.run("chain", self.claim)  # Reading a page may leave its text.
        check({"db", "captures"} <= traces_in(self), "the search finds nothing")
        return self

    def erase_check(self):
        self.run("erase", self.claim, "--all", "--reason", "Order 12/34")
        expect_clean(self)
