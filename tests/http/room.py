# SPDX-License-Identifier: Apache-2.0
"""A ledger with a node that serves it over HTTP, and clients for that node."""

import http.client
import json
import pathlib
import socket
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(SOURCE / "tests/integration"))
import nodes  # noqa: E402

STYLE = "/assets/room.css"


def same(found, wanted):
    nodes.check(found == wanted, f"line {sys._getframe(1).f_lineno}: "
                f"{found!r:.600}, not {wanted!r:.600}")


until = nodes.until


def read_all(connection):
    data = bytearray()
    try:
        while piece := connection.recv(1 << 20):
            data += piece
    except ConnectionResetError:
        pass
    return bytes(data)


def is_closed(connection):
    """As far as TCP knows; nothing is read."""
    established = b"\x01"
    return connection.getsockopt(socket.SOL_TCP, socket.TCP_INFO, 1) != established


class Room:
    def __init__(self, folder, name="room"):
        self.ledger = nodes.new_ledger(folder, name)
        self.config = pathlib.Path(self.ledger + ".conf")
        self.node = None
        self.port = None

    def run(self, *words, **more):
        return nodes.run("--ledger", self.ledger, *words, **more)

    def file(self, name, data):
        path = pathlib.Path(f"{self.ledger}.{name}")
        path.write_bytes(data)
        return str(path)

    def load(self, **lists):
        """Loads a manifest; returns the ids by key."""
        text = json.dumps({"format": "assay-manifest/1", **lists})
        return dict(line.split() for line in self.run(
            "load", self.file("json", text.encode())).splitlines())

    def configure(self, *lines):
        self.config.write_text(
            "\n".join(["[http]", "listen = 127.0.0.1:0", *lines, ""]))

    def serve(self, start, *lines):
        self.configure(*lines)
        self.node = start(self.ledger, "--config", str(self.config))
        self.port = int(self.node.ready()["http"][0].split(":")[1])
        return self

    def connect(self, data=b"", source="127.0.0.1"):
        connection = socket.create_connection(
            ("127.0.0.1", self.port), nodes.PATIENCE_S, (source, 0))
        try:
            connection.sendall(data)
        except (BrokenPipeError, ConnectionResetError):
            pass
        return connection

    def status_of(self, target, *headers, method=b"GET", body=b""):
        """Sends bytes as they are. None: closed without an answer."""
        with self.connect(b"\r\n".join([
                b"%s %s HTTP/1.1" % (method, target), b"Host: localhost",
                b"Connection: close", *headers, b"", body])) as connection:
            answer = read_all(connection)
        return int(answer.split()[1]) if answer else None

    def ask(self, path, method="GET", body=None, source="127.0.0.1", **headers):
        """The response, with its bytes as data."""
        client = http.client.HTTPConnection(
            "127.0.0.1", self.port, nodes.PATIENCE_S, (source, 0))
        client.request(method, path, body, {
            name.replace("_", "-"): value for name, value in headers.items()})
        response = client.getresponse()
        response.data = response.read()
        client.close()
        return response
