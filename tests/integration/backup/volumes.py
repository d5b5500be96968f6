# SPDX-License-Identifier: Apache-2.0
"""Ledgers on small and separate file systems, which only this test sees."""

import contextlib
import os
import shutil
import subprocess
import sys

from integration.backup.ledgers import check_whole, get, pages_of, quoted_claim, with_team
from driver import Ledger, check, free_port, main, until

if sys.argv[1:] != ["inside"]:
    if subprocess.run(["unshare", "-rm", "true"], check=False).returncode != 0:
        print("skipped: this system allows no mount namespaces")
        sys.exit(77)
    os.execvp("unshare", ["unshare", "-rm", sys.executable, __file__, "inside"])


@contextlib.contextmanager
def volume(path):
    path.mkdir(parents=True, mode=0o700)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=700,size=8m", "none",
                    path], check=True)
    (path / "lost+found").mkdir()
    try:
        yield
    finally:
        subprocess.run(["umount", "-l", path], check=True)


def pages_have_a_volume_of_their_own(folder, start):
    desk = with_team(Ledger(folder, "desk"))
    quoted_claim(desk, "The pier was rebuilt.")
    desk.run("export", "--all", "--captures", "-o", desk.folder / "file")
    partner, restored, imported = (Ledger(folder, name) for name in "abc")
    with contextlib.ExitStack() as stack:
        for each in partner, restored, imported:
            stack.enter_context(volume(each.path / "captures"))
        partner.init().trust(desk.team)
        home = start(desk, "--allow", "open")
        node = start(partner, "--peer", home.address())
        until(lambda: pages_of(partner) == pages_of(desk), "the page arrives")
        partner.run("backup", "--all", desk.folder / "backup")
        restored.run("restore", desk.folder / "backup")
        imported.run("import", desk.folder / "file")
        for each in partner, restored, imported:
            check(pages_of(each) == pages_of(desk), each.path)
            check_whole(each)
        node.end()
        home.end()


def a_node_starts_on_a_full_disk(folder, start):
    desk = with_team(Ledger(folder, "desk"))
    claim = quoted_claim(desk, "The ferry is fast.")
    desk.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.")
    start(desk).ready()
    for name in "without-index", "with 100% index?":
        disk, port = desk.folder / name, free_port()
        with volume(disk):
            shutil.copytree(desk.path, disk / "ledger",
                            ignore=shutil.ignore_patterns("control.sock", "*-journal", ".partial-*"))
            with contextlib.suppress(OSError):
                (disk / "filler").write_bytes(bytes(8 << 20))
            node = start(Ledger(disk, "ledger"), "--http", f"127.0.0.1:{port}",
                         "--ready-file", str(desk.folder / "ready"))
            node.wait("ready")
            for path in "", "feed.atom", "search/?q=ferry":
                check("is fast" in get(port, path), f"{name}: /{path}")
            node.end()
        desk.run("search", "ferry")


main([pages_have_a_volume_of_their_own, a_node_starts_on_a_full_disk])
