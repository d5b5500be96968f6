# SPDX-License-Identifier: Apache-2.0
"""A ledger with a node that serves it over HTTP, and clients for that node."""

import socket

from driver import TIMEOUT_S

STYLE = "/assets/room.css"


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


def configure_http(room, *lines):
    return room.configure("[http]", "listen = 127.0.0.1:0", *lines)


def serve(room, start, *lines):
    start(room, configure_http(room, *lines)).ready()
    return room


def port_of(room):
    return int(room.node.http_address().split(":")[1])


def connect(room, data=b"", source="127.0.0.1"):
    connection = socket.create_connection(
        ("127.0.0.1", port_of(room)), TIMEOUT_S, (source, 0))
    try:
        connection.sendall(data)
    except (BrokenPipeError, ConnectionResetError):
        pass
    return connection


def status_of(room, target, *headers, method=b"GET", body=b""):
    """Sends bytes as they are. None: closed without an answer."""
    with connect(room, b"\r\n".join([
            b"%s %s HTTP/1.1" % (method, target), b"Host: localhost",
            b"Connection: close", *headers, b"", body])) as connection:
        answer = read_all(connection)
    return int(answer.split()[1]) if answer else None
