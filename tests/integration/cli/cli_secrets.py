# SPDX-License-Identifier: Apache-2.0
"""No secret is ever given away: of each key, neither the seed nor the whole
secret, in no spelling, is in what a command prints or in a file that it
writes; only the file of `key export` holds one. Nor is a passphrase."""
import base64
import os
import sys
import tempfile

import cbor2

from driver import Ledger

PASSPHRASES = (b"correct horse battery", b"a third staple to hold")
FIELD_NAME, FIELD_SEED, FIELD_PUBLIC = 4, 6, 3


def spellings(secret):
    """Base64's last character depends on what follows, so it is left out."""
    encoded = base64.b64encode(secret).rstrip(b"=")[:-1]
    return {
        "raw": secret,
        "hex": secret.hex().encode(),
        "HEX": secret.hex().upper().encode(),
        "base64": encoded,
        "base64url": encoded.replace(b"+", b"-").replace(b"/", b"_"),
    }


def secrets_of(keys):
    """What must not be seen, by what it is. The keys are all plain."""
    found = {}
    for name in os.listdir(keys):
        with open(os.path.join(keys, name), "rb") as file:
            fields = cbor2.load(file)
        seed, public = fields[FIELD_SEED], fields[FIELD_PUBLIC]
        for what, secret in (("seed", seed), ("secret", seed + public)):
            for form, spelt in spellings(secret).items():
                found[f"{fields[FIELD_NAME]}'s {what}, {form}"] = spelt
    return found


class RecordedLedger(Ledger):
    """Keeps all that its commands print."""

    def __init__(self, folder):
        super().__init__(folder, "ledger", env=dict(os.environ))
        self.outputs = []  # (words, all that they printed)

    def file(self, name):
        return str(self.folder / name)

    def run(self, *words, code=0):
        done = self.attempt(*words, code=code, text=False)
        self.outputs.append((words, done.stdout + done.stderr))
        return done.stdout.decode().strip()

    def both(self, *words, code=0):
        """With and without --json."""
        self.run("--json", *words, code=code)
        return self.run(*words, code=code)

    def passphrase(self, variable, words):
        self.env[variable] = self.write(variable, words + b"\n")


def use_keys(desk):
    """Every command on keys, in every outcome that reads a key's file."""
    desk.both("key", "list")
    for name in ("ann", "ben"):
        desk.both("key", "show", name)
        desk.run("key", "export", name, "-o", desk.file(name + ".plain"))
    desk.run("key", "import", desk.file("ben.plain"), code=3)
    desk.run("key", "import", desk.file("ben.plain"), "--name", "ben2")
    desk.passphrase("ASSAY_PASSPHRASE_FILE", PASSPHRASES[0])
    desk.passphrase("ASSAY_NEW_PASSPHRASE_FILE", PASSPHRASES[0])
    desk.run("key", "passphrase", "ben2")
    desk.passphrase("ASSAY_NEW_PASSPHRASE_FILE", PASSPHRASES[1])
    desk.run("key", "passphrase", "ben2")
    desk.run("key", "passphrase", "ben2", code=4)
    desk.both("key", "show", "ben2")
    desk.both("key", "list")
    desk.run("key", "export", "ben2", "-o", desk.file("ben2.sealed"))
    with open(desk.file("ledger/keys/ann.key"), "r+b") as file:
        whole = file.read()
        file.seek(0)
        file.truncate(len(whole) - 1)
    desk.both("key", "list")
    desk.run("key", "show", "ann", code=3)
    with open(desk.file("ledger/keys/ann.key"), "wb") as file:
        file.write(whole)


def use_records(desk):
    """A short thread, read and written out in every way."""
    with open(desk.file("page.html"), "w", encoding="ascii") as file:
        file.write("<p>The harbour closes.</p>")
    claim = desk.run("claim", "add", "--as", "ben", "--text", "It closes.",
                     "--url", "https://a.example/")
    desk.run("capture", "--as", "ben", desk.file("page.html"), "--url",
             "https://a.example/")
    verdict = desk.run("verdict", "add", claim, "--as", "ann", "--rating",
                       "true", "--rationale", "So it does.")
    for record in (claim, verdict):
        desk.both("show", record)
        desk.both("verify", record)
    for words in (("chain", claim), ("log",), ("log", "ann"), ("list", "claims"),
                  ("team", "show", "Desk"), ("team", "list"), ("stats",),
                  ("check",)):
        desk.both(*words)
    desk.run("chain", claim, "--dot")
    desk.run("export", claim, "-o", desk.file("claim.assay"))
    desk.run("export", "--all", "--captures", "-o", desk.file("all.assay"))
    desk.run("backup", desk.file("backup"))


def files_written(desk):
    """All but the keys themselves and what was exported of them."""
    for folder, _, names in os.walk(desk.folder):
        for name in names:
            if folder != desk.file("ledger/keys") and \
                    not name.endswith((".plain", ".sealed")):
                yield os.path.join(folder, name)


def refuse(secrets, where, data):
    for what, secret in secrets.items():
        assert secret not in data, f"{where} gives away {what}"


def main():
    with tempfile.TemporaryDirectory() as folder:
        desk = RecordedLedger(folder)
        desk.run("init")
        for name in ("ann", "ben"):
            desk.run("key", "new", "--name", name, "--no-passphrase")
        desk.run("team", "found", "--name", "Desk", "--as", "ann")
        desk.run("team", "member", "ben", "--name", "Ben", "--role",
                 "checker", "--as", "ann")
        secrets = secrets_of(desk.file("ledger/keys"))
        assert len(secrets) == 3 * 2 * 5, secrets.keys()
        use_keys(desk)
        use_records(desk)

        # What is looked for can be found: where it may be, it is.
        with open(desk.file("ann.plain"), "rb") as file:
            assert secrets["ann's seed, raw"] in file.read()
        with open(desk.file("ben2.sealed"), "rb") as file:
            refuse(secrets, "the sealed file", file.read())

        for words in PASSPHRASES:
            secrets[f"the passphrase {words}"] = words
        for words, output in desk.outputs:
            refuse(secrets, " ".join(words), output)
        for path in files_written(desk):
            if os.path.basename(path).endswith("PASSPHRASE_FILE"):
                continue
            with open(path, "rb") as file:
                refuse(secrets, path, file.read())


if __name__ == "__main__":
    sys.exit(main())
