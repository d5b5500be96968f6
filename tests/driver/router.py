# SPDX-License-Identifier: Apache-2.0
"""Machines that each have a network namespace, with the script as their router.

The script runs in namespaces of its own, and no link leads outside. Its processes,
mounts and files exist only there, so the kernel removes them however it ends.
"""

import json
import os
import pathlib
import signal
import subprocess
import sys

SKIPPED = 77
FOLDER = pathlib.Path("/run/machines")


def system(*words, stdin=None):
    subprocess.run(words, check=True, text=True, input=stdin)


def enter():
    """Starts the script again inside, where this returns."""
    if os.environ.pop("ROUTER_INSIDE", None) and os.getpid() == 1:
        system("mount", "-t", "tmpfs", "none", "/run")
        FOLDER.mkdir()
        os.environ["TMPDIR"] = str(FOLDER)
        pathlib.Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        return
    os.environ["PATH"] += ":/usr/sbin"
    inside = ["setpriv", "--pdeathsig=KILL", "unshare", "--net", "--pid", "--mount-proc",
              "--kill-child", *(["--map-root-user"] if os.geteuid() else [])]
    trial = "ip link add type veth && nft add table ip trial"
    if subprocess.run([*inside, "sh", "-c", trial], check=False).returncode != 0:
        print("skipped: this needs namespaces, iproute2 and nftables")
        sys.exit(SKIPPED)
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    sys.exit(subprocess.run([*inside, sys.executable, "-Bu", *sys.argv], check=False,
                            env=dict(os.environ, ROUTER_INSIDE="1"),
                            start_new_session=True).returncode)


class Host:
    """A machine's place in the network. Numbers go up to 255."""

    def __init__(self, number):
        self.name = f"n{number}"
        self.host, self.router = f"10.77.{number}.2", f"10.77.{number}.1"
        self.inside = ["nsenter", f"--net=/run/netns/{self.name}"]
        system("ip", "-batch", "-", stdin=f"""
            netns add {self.name}
            link add name {self.name} type veth peer name eth0 netns {self.name}
            address add {self.router}/24 dev {self.name}
            link set dev {self.name} up\n""")
        system("ip", "-netns", self.name, "-batch", "-", stdin=f"""
            address add {self.host}/24 dev eth0
            link set dev lo up
            link set dev eth0 up
            route add default via {self.router}\n""")

    def remove(self):
        system("ip", "link", "delete", self.name)
        system("ip", "netns", "delete", self.name)

    def __repr__(self):
        return self.name


def addresses(hosts):
    return "{" + ", ".join(each.host for each in hosts) + "}"


class Faults:
    """What the router does to packets between machines."""

    def __init__(self):
        self.rules = []

    def drop(self, side, percent=100):
        """Drops packets between these machines and the rest; returns how to end that."""
        chance = f"numgen random mod 100 < {percent}" if percent < 100 else ""
        return self._separate(side, f"{chance} drop")

    def refuse(self, side):
        """The same, but both ends learn of it at once."""
        return self._separate(side, "meta l4proto tcp reject with tcp reset")

    def _separate(self, side, action):
        hosts = addresses(side)
        rule = (f"ip saddr {hosts} ip daddr != {hosts} {action}\n"
                f"ip daddr {hosts} ip saddr != {hosts} {action}\n")

        def mend():
            self.rules.remove(rule)
            self._load()

        self.rules.append(rule)
        self._load()
        return mend

    def _load(self):
        system("nft", "-f", "-", stdin=f"""
            table ip faults
            delete table ip faults
            table ip faults {{
                chain between {{
                    type filter hook forward priority 0
                    {"".join(self.rules)}
                }}
            }}\n""")


class Meter:
    """Counts, from now on, what these machines send to other machines."""

    def __init__(self, hosts):
        system("nft", "-f", "-", stdin=f"""
            table ip traffic
            delete table ip traffic
            table ip traffic {{
                chain between {{
                    type filter hook forward priority 1
                    ip saddr {addresses(hosts)} counter
                    ip saddr {addresses(hosts)} tcp flags == syn counter
                }}
            }}\n""")

    def read(self):
        """The bytes with their TCP and IP headers, and the attempts to connect."""
        listed = json.loads(subprocess.run(["nft", "-j", "list", "table", "ip", "traffic"],
                                           check=True, capture_output=True).stdout)
        sent, dials = [each["rule"]["expr"][-1]["counter"]
                       for each in listed["nftables"] if "rule" in each]
        return sent["bytes"], dials["packets"]
