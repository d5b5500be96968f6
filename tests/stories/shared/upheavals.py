# SPDX-License-Identifier: Apache-2.0
"""Changes of a desk's people and machines, as the manual has them. They are the steps desk.* of
any area's stories, and none may change what readers get."""

import re
import shutil

from driver import check


def restore(ledger, _):
    """The disk is lost just after a backup."""
    backup = f"{ledger}.backup"
    ledger.run("backup", "--all", backup)
    shutil.rmtree(ledger)
    ledger.run("restore", backup)
    ledger.run("resume")
    shutil.rmtree(backup)


def move(ledger, _):
    """Only the desk's own file and its keys come to the new machine."""
    file, keys = ledger.folder / "moved.desk", ledger.folder / "moved-keys"
    ledger.run("desk", "backup", file, "--team", ledger.team)
    shutil.copytree(ledger.path / "keys", keys, dirs_exist_ok=True)
    shutil.rmtree(ledger)
    ledger.run("desk", "restore", file)
    shutil.copytree(keys, ledger.path / "keys", dirs_exist_ok=True)
    ledger.trust(ledger.team).run("resume")
    file.unlink()


def repair(ledger, _):
    ledger.run("check", "--repair")


def rotate(ledger, root):
    ledger.by(root, "team", "rotate", "--keep-nodes", "--skip-unreached")


def revoke(ledger, whom, *options, by=None):
    """Removes a member and keeps their work, by the hint. Returns all that was said."""
    first = ledger.attempt("team", "revoke", whom, "--skip-unreached", *options, by=by)
    if first.returncode == 0:
        return first.stderr
    check(first.returncode == 2, first.stderr)
    lasts = re.findall(r"--last (\w{20,})", first.stderr)
    ledger.by(by, "team", "revoke", whom, *(f"--last={each}" for each in lasts))
    return first.stderr + ledger.said


def leave(ledger, root):
    """The editor Eve leaves. Her successor's key gets the same name."""
    revoke(ledger, "eve", by=root)
    (ledger.path / "keys/eve.key").unlink()
    ledger.add_member("eve", "editor", "--signoffs", 0, by=root)


UPHEAVALS = {each.__name__: each for each in (restore, move, repair, rotate, leave)}
