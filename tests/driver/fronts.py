# SPDX-License-Identifier: Apache-2.0
"""What stands between two nodes, on the loopback: a web server that ends TLS
in front of a room, and an outgoing proxy."""

import asyncio
import base64
import ssl
import threading


async def copy(reader, writer):
    try:
        while data := await reader.read(1 << 16):
            writer.write(data)
            await writer.drain()
    except OSError:
        pass
    writer.close()


class Relay:
    """Reads the head of a request, and then joins two connections."""

    def __init__(self, tls=None):
        self.heads = []
        self.loop = asyncio.new_event_loop()
        self.server = self.loop.run_until_complete(
            asyncio.start_server(self._take, "127.0.0.1", 0, ssl=tls))
        self.port = self.server.sockets[0].getsockname()[1]
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def route(self, head):
        """The port to connect to or None, what to say there, and what to
        answer."""
        raise NotImplementedError

    async def _take(self, reader, writer):
        try:
            head = (await reader.readuntil(b"\r\n\r\n")).decode()
            self.heads.append(head)
            port, onward, answer = self.route(head)
            if port is not None:
                far_reader, far_writer = await asyncio.open_connection(
                    "127.0.0.1", port)
                far_writer.write(onward.encode())
        except (OSError, asyncio.IncompleteReadError):
            port, answer = None, "HTTP/1.1 502 Bad Gateway\r\n\r\n"
        writer.write(answer.encode())
        if port is not None:
            await asyncio.gather(copy(reader, far_writer),
                                 copy(far_reader, writer))
        writer.close()


class Front(Relay):
    """Serves a room with a certificate, perhaps in a folder."""

    def __init__(self, room_port, certificate, folder=""):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, certificate + ".key")
        self.room_port = room_port
        self.folder = folder
        self.client = "192.0.2.1"
        self.passes_upgrade = True
        super().__init__(tls)

    def route(self, head):
        first, *fields = head.split("\r\n")[:-2]
        if f" /{self.folder}" not in first:
            return None, "", "HTTP/1.1 404 Not Found\r\n\r\n"
        lines = [first.replace(f" /{self.folder}", " /", 1),
                 f"X-Forwarded-For: {self.client}",
                 *(field for field in fields if self.passes_upgrade or
                   not field.startswith(("Upgrade", "Connection")))]
        return self.room_port, "\r\n".join(lines) + "\r\n\r\n", ""


class Proxy(Relay):
    """Makes tunnels for ann. Every host is the loopback."""

    LOGIN = base64.b64encode(b"ann:p@ss").decode()

    def url(self, password="p%40ss"):
        return f"http://ann:{password}@127.0.0.1:{self.port}"

    def route(self, head):
        if f"Proxy-Authorization: Basic {self.LOGIN}\r\n" not in head:
            return None, "", "HTTP/1.1 407 Who are you\r\n\r\n"
        method, target, _ = head.split(" ", 2)
        assert method == "CONNECT", head
        return int(target.rsplit(":", 1)[1]), "", "HTTP/1.1 200 OK\r\n\r\n"
