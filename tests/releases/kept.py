# SPDX-License-Identifier: Apache-2.0
"""Opens what a release has left, on the day when it was kept, and packs more of it."""

import json
import os
import shutil
import tarfile
import tempfile
import time

from driver import TODAY, Clock, Ledger, files_with, same
from releases import lines

PROOFS = ("proof.assay", "small.proof", "servers/receipts.proof", "edits/corrected.proof")


def set_time(clock, at):
    clock.set(at - int(time.time()))


def ledger_at(at, folder, name="desk", programs=TODAY):
    """A ledger, which need not exist, whose commands and node begin at that time."""
    clock = Clock(folder, f"{name}.clock")
    set_time(clock, at)
    ledger = Ledger(folder, name, programs, clock.env)
    ledger.clock = clock
    return ledger


def beside(ledger, name):
    """Another ledger with the same clock."""
    return Ledger(ledger.folder, name, ledger.programs, ledger.env)


def unpack(archive, folder, name="desk", programs=TODAY, into=None):
    """The ledger's clock is a minute after the archive's last change. The archive is
    the ledger's folder, unless into names another place for it."""
    with tarfile.open(archive) as packed:
        at = int(max(member.mtime for member in packed)) + 60
        ledger = ledger_at(at, folder, name, programs)
        packed.extractall(into or ledger.path, filter="fully_trusted")
    return ledger


def pack(folder, archive):
    """No file may have a path of the machine that made it."""
    for path in tempfile.gettempdir(), os.environ["RELEASED_DIR"]:
        same(files_with(folder, f"{path}/"), [])
    shutil.make_archive(str(archive.resolve()).removesuffix(".tar.gz"), "gztar", folder,
                        owner="root", group="root")


def write_made(part, **ids):
    (part / "made.json").write_text(json.dumps(ids, indent=1) + "\n", encoding="utf-8")


def read_made(part):
    return json.loads((part / "made.json").read_bytes())


def with_own_node(programs):
    """The environment in which assay sync starts that version's node."""
    return {**os.environ, "PATH": f"{os.path.dirname(programs.assayd)}:{os.environ['PATH']}"}


def main_ledger(release, folder, programs=TODAY):
    return unpack(release / "ledger.tar.gz", folder, "ledger", programs, into=folder)


def whole_backup(release, folder, programs=TODAY):
    backup = unpack(release / "servers/backup.tar.gz", folder, "backup", programs)
    restored = beside(backup, "restored")
    restored.run("restore", backup)
    restored.run("resume")
    return restored


def desks_file(release, folder, programs=TODAY):
    moved = beside(unpack(release / "servers/server.tar.gz", folder, "server", programs), "moved")
    moved.run("desk", "restore", release / "servers/harbor.desk")
    moved.run("resume")
    return moved


def proof_lines(release, folder, programs=TODAY):
    reader = beside(main_ledger(release, folder, programs), "none")
    return [lines.of_proof(reader, release / name) for name in PROOFS if (release / name).exists()]
