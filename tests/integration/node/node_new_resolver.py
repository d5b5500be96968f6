# SPDX-License-Identifier: Apache-2.0
"""A running node still finds names after /etc/resolv.conf has become a link, as
when a VPN starts. The test has its own network, /run, and layer over /etc."""

import os
import pathlib
import socket
import subprocess
import tempfile

from driver import TIMEOUT_S, check, island, main, new_desk, new_ledger, until

RESOLVER = pathlib.Path("/etc/resolv.conf")


def mount(*words):
    return subprocess.run(["mount", *words], check=False).returncode == 0


def has_own_folders():
    layer = "/run/layer"
    if not mount("-t", "tmpfs", "none", "/run"):
        return False
    os.makedirs(f"{layer}/upper")
    os.makedirs(f"{layer}/work")
    pathlib.Path(layer, "upper/nsswitch.conf").write_text("hosts: files dns\n")
    return mount("-t", "overlay", "none", "-o",
                 f"lowerdir=/etc,upperdir={layer}/upper,workdir={layer}/work", "/etc")


def use_plain_file():
    RESOLVER.unlink(missing_ok=True)
    RESOLVER.write_text("nameserver 127.0.0.1\n")


def use_link():
    """Only the new file completes the name "desk"."""
    target = pathlib.Path(tempfile.mkdtemp(dir="/run"), "resolv.conf")
    target.write_text("nameserver 127.0.0.1\nsearch vpn.test\n")
    RESOLVER.unlink()
    RESOLVER.symlink_to(target)


def peers_are_found(folder, start):
    use_plain_file()
    node, other = (start(new_ledger(folder, name), "--allow", "open") for name in "ab")
    node.ready()
    address = other.address()
    for _ in range(2):
        use_link()
        node.ledger.run("sync", address.replace("127.0.0.1", "desk"))
        node.wait("peer-closed")  # A sync over an open link would look no name up.
    node.ledger.run("sync", address.replace("127.0.0.1", "nobody"), code=4)
    RESOLVER.write_text("nameserver 127.0.0.2\n")  # Nobody listens there.
    node.ledger.refuses("no name server", "sync", address.replace("127.0.0.1", "desk"), code=4)
    node.end()
    other.end()


def the_http_client_finds_its_server(folder, start):
    use_plain_file()
    desk = new_desk(folder)
    with socket.create_server(("127.0.0.1", 0)) as authority:
        node = start(desk, desk.configure("[receipts]", "seconds = 1",
                                          f"authority = http://desk:{authority.getsockname()[1]}/"))
        node.ready()
        use_link()
        desk.add_verdict(desk.add_claim("The ferry is free."), "false", "It costs.")
        authority.settimeout(TIMEOUT_S)
        authority.accept()[0].close()
    node.end()


def a_lookup_is_confined_and_holds_up_no_stop(folder, start):
    use_plain_file()
    node = start(new_ledger(folder, "a"))
    node.ready()
    use_link()
    other = start(new_ledger(folder, "b"))
    node.ledger.run("peer", "add", other.address().replace("127.0.0.1", "silent"))
    until(lambda: "silent.vpn.test" in island.asked, "the name is asked for")
    pid = node.process.pid
    children = [pathlib.Path("/proc", child) for child in
                pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]
    (helper,) = (child for child in children if b"assay-lookup" in (child / "cmdline").read_bytes())
    check("NoNewPrivs:\t1" in (helper / "status").read_text(), "the helper is not confined")
    node.end()
    until(lambda: not (helper / "exe").exists(), "the helper ends")
    other.end()


island.enter()
if not has_own_folders():
    print("no layer over /etc: skipped")
    raise SystemExit(island.SKIPPED)
island.names.update({"desk.vpn.test": ["127.0.0.1"], "silent.vpn.test": []})
main([peers_are_found, the_http_client_finds_its_server, a_lookup_is_confined_and_holds_up_no_stop])
