# SPDX-License-Identifier: Apache-2.0
"""A network namespace of the test's own, with a name server. No link leads out of
it, so that even a broken guard reaches nothing. "island.py COMMAND..." runs a
command there."""
import os
import socket
import struct
import subprocess
import sys
import tempfile
import threading

SKIPPED = 77
PUBLIC, PRIVATE = "11.0.0.1", "10.0.0.1"

# The addresses that a name has at one look-up after another; the last one stays.
# A name without addresses gets no answer.
names = {"news.test": [PUBLIC], "office.test": [PRIVATE]}
asked = []


def answer_names(server):
    while True:
        query, sender = server.recvfrom(512)
        labels, pos = [], 12
        while query[pos]:
            labels.append(query[pos + 1:pos + 1 + query[pos]].decode())
            pos += 1 + query[pos]
        asked.append(".".join(labels))
        addresses, answer = names.get(asked[-1]), b""
        if addresses == []:
            continue
        if addresses and query[pos + 1:pos + 3] == b"\0\1":
            address = addresses.pop(0) if addresses[1:] else addresses[0]
            answer = struct.pack("!HHHIH4s", 0xc00c, 1, 1, 0, 4,
                                 socket.inet_aton(address))
        head = query[:2] + struct.pack("!5H", 0x8180, 1, bool(answer), 0, 0)
        server.sendto(head + query[12:pos + 5] + answer, sender)


def set_up():
    # WebRTC ignores the loopback, so there is a cable with both ends in here.
    subprocess.run(["ip", "-batch", "-"], check=True, text=True, input=f"""
        link add near type veth peer name far
        link set near addrgenmode none
        link set far addrgenmode none
        link set lo up
        link set near up
        link set far up
        address add {PUBLIC}/24 dev near
        address add {PRIVATE}/24 dev near
        route add default dev near
""")
    for path, text in (("/etc/resolv.conf", "nameserver 127.0.0.1\nsearch .\n"
                                            "options timeout:30 attempts:5\n"),
                       ("/etc/nsswitch.conf", "hosts: files dns\n")):
        with tempfile.NamedTemporaryFile("w") as file:
            file.write(text)
            file.flush()
            subprocess.run(["mount", "--bind", file.name, path], check=True)
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind(("127.0.0.1", 53))
    threading.Thread(target=answer_names, args=(server,), daemon=True).start()


def enter():
    """Starts the script again inside, where this returns. Skips the test where
    there are no namespaces."""
    here = os.readlink("/proc/self/ns/net")
    if os.environ.pop("ISLAND_OFF", here) != here:
        set_up()
        return
    command = ["unshare", "--mount", "--net"]
    if os.geteuid() != 0:
        command.append("--map-root-user")
    if subprocess.run([*command, "true"], check=False).returncode != 0:
        print("no namespaces of our own: skipped")
        sys.exit(SKIPPED)
    os.environ["ISLAND_OFF"] = here
    os.execvp("unshare", [*command, sys.executable, "-B", *sys.argv])


if __name__ == "__main__":
    enter()
    sys.exit(subprocess.run(sys.argv[1:], check=False).returncode)
