# SPDX-License-Identifier: Apache-2.0
"""A web server on the loopback that answers as a test wants it to, and a reader
of the WARC files that are made of the answers."""
import hashlib
import os
import select
import socket
import ssl
import subprocess
import threading


class Web:
    """Calls answers[path](connection) for each request; path is without its
    query. What was asked for is in requests."""

    def __init__(self, answers, host="127.0.0.1", certificate=None):
        self.host = host
        self.tls = None
        if certificate:
            self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            self.tls.load_cert_chain(certificate, certificate + ".key")
        self.answers = answers
        self.requests = []
        self.listener = socket.create_server((host, 0))
        self.port = self.listener.getsockname()[1]
        self.thread = threading.Thread(target=self._serve, daemon=True)
        self.thread.start()

    def url(self, path, host=None):
        scheme = "https" if self.tls else "http"
        return f"{scheme}://{host or self.host}:{self.port}{path}"

    def _serve(self):
        while True:
            try:
                connection = self.listener.accept()[0]
            except OSError:
                return
            threading.Thread(target=self._take, args=(connection,),
                             daemon=True).start()

    def _take(self, connection):
        try:
            if self.tls:
                connection = self.tls.wrap_socket(connection, server_side=True)
            self._answer(connection)
        except (ConnectionError, ssl.SSLError):
            pass  # The client has seen enough.

    def _answer(self, connection):
        with connection:
            request = b""
            while b"\r\n\r\n" not in request:
                more = connection.recv(65536)
                if not more:
                    return
                request += more
            self.requests.append(request.decode("latin-1"))
            path = self.requests[-1].split(" ")[1].split("?")[0]
            self.answers.get(path, answer(status="404 Not Found"))(connection)

    def close(self):
        self.listener.close()


def make_certificate(folder, name):
    """The path of a new, self-signed certificate."""
    path = os.path.join(folder, name + ".pem")
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
         "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}", "-addext",
         f"subjectAltName=DNS:{name}", "-out", path, "-keyout", path + ".key"],
        check=True, capture_output=True)
    return path


def answer(body=b"", status="200 OK", **fields):
    """An answer that ends with its connection; fields in the order given, with
    "_" for "-"."""
    head = [f"HTTP/1.1 {status}", "Connection: close"]
    fields.setdefault("Content_Length", len(body))
    head += [f"{name.replace('_', '-')}: {value}"
             for name, value in fields.items() if value is not None]
    message = "\r\n".join(head).encode("latin-1") + b"\r\n\r\n" + body
    return lambda connection: connection.sendall(message)


def redirect(to, status="302 Found"):
    return answer(status=status, Location=to)


def for_ever(piece, pause_s=0):
    """Sends piece again and again, until the client has gone."""
    def send(connection):
        connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n")
        while not select.select([connection], [], [], pause_s)[0]:
            connection.sendall(piece)
    return send


def read_warc(data):
    """The records of a WARC file as (fields, block), with every rule of ISO
    28500 checked that a reader depends on."""
    records = []
    while data:
        head, data = data.split(b"\r\n\r\n", 1)
        version, *lines = head.decode("utf-8").split("\r\n")
        assert version == "WARC/1.1", version
        fields = dict(line.split(": ", 1) for line in lines)
        assert len(fields) == len(lines), lines
        size = int(fields["Content-Length"])
        block, data = data[:size], data[size:]
        assert len(block) == size and data[:4] == b"\r\n\r\n", fields
        data = data[4:]
        digest = "sha256:" + hashlib.sha256(block).hexdigest()
        assert fields["WARC-Block-Digest"] == digest, fields
        if fields["WARC-Type"] == "response":
            payload = block.split(b"\r\n\r\n", 1)[1]
            digest = "sha256:" + hashlib.sha256(payload).hexdigest()
            assert fields["WARC-Payload-Digest"] == digest, fields
        records.append((fields, block))
    return records
