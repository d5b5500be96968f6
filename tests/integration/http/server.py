# SPDX-License-Identifier: Apache-2.0
"""What proxies, caches and browsers rely on."""

import gzip
from compression import zstd

from clients import STYLE, connect, port_of, read_all, serve, status_of
from driver import SOURCE, check, main, new_ledger, same

CSS = (SOURCE / "web/assets/room.css").read_bytes()
FORM = "application/x-www-form-urlencoded"


def answers_are_compressed_and_revalidated(room):
    tags = set()
    for accepted, coding, unpack in (
            ("br", None, bytes), ("gzip, zstd;q=0.0", "gzip", gzip.decompress),
            ("gzip, ZSTD; q=0.5", "zstd", zstd.decompress)):
        first = room.node.request(STYLE, accept_encoding=accepted)
        same(first.headers["Content-Encoding"], coding)
        same(first.headers["Vary"], "Accept-Encoding")
        same(unpack(first.data), CSS)
        tag = first.headers["ETag"]
        tags.add(tag)
        for named, status in (tag, 304), (f'"a", W/{tag}', 304), ('"a"', 200):
            same(room.node.request(STYLE, accept_encoding=accepted,
                                   if_none_match=named).status, status)
    same(len(tags), 3)
    same(room.node.request("/api/v1/teams.json").headers["Cache-Control"],
         "public, max-age=0, s-maxage=20, must-revalidate")
    same(room.node.request("/assets/none").headers["Cache-Control"], "no-store")


def ranges_are_of_the_plain_bytes(room):
    for wanted, status, data in (
            ("2-5", 206, CSS[2:6]), ("7-", 206, CSS[7:]), ("-3", 206, CSS[-3:]),
            ("1-" + "9" * 30, 206, CSS[1:]), ("-9999999", 206, CSS),
            (f"{len(CSS)}-", 416, b""), ("-0", 416, b""), ("5-2", 200, CSS),
            ("0-1,3-4", 200, CSS), ("-", 200, CSS), ("", 200, CSS)):
        got = room.node.request(STYLE, range="bytes=" + wanted, accept_encoding="gzip")
        same((wanted, got.status, got.data), (wanted, status, data))
    part = room.node.request(STYLE, range="bytes=2-5")
    same(part.headers["Content-Range"], f"bytes 2-5/{len(CSS)}")
    for tag, status in (part.headers["ETag"], 206), ('"old"', 200):
        same(room.node.request(STYLE, range="bytes=2-5", if_range=tag).status, status)


def requests_follow_each_other_on_a_connection(room):
    form = "%s %s?%d HTTP/1.1\r\nHost: localhost\r\n%s\r\n"
    requests = (form % ("HEAD", STYLE, 1, "") +
                form % ("GET", STYLE, 2, "If-None-Match: *\r\n") +
                form % ("GET", STYLE, 3, "Connection: close\r\n"))
    *heads, body = read_all(connect(room, requests.encode())).split(b"\r\n\r\n")
    same([int(head[9:12]) for head in heads], [200, 304, 200])
    same(body, CSS)


def only_configured_hosts_are_answered(room):
    for host in "checks.example", "DESK.lan:8420", "localhost", "[::1]:80":
        same((host, room.node.request(STYLE, host=host).status), (host, 200))
    for host in ("other.example", "desk.lan.other.example", "", "[::1",
                 "desk.lan:1@other.example", "localhost:<b>", "192.0.2.1"):
        same((host, room.node.request(STYLE, host=host).status), (host, 421))
    check(b"former-names" in room.node.request(STYLE, host="old.example").data, "no advice")
    same(status_of(room, STYLE.encode(), b"Host: desk.lan"), 400)
    same(status_of(room, b"http://other.example" + STYLE.encode()), 421)
    same(status_of(room, b"http://desk.lan" + STYLE.encode()), 421)


def other_sites_can_only_read(room):
    preflight = room.node.request("/api/v1/teams.json", "OPTIONS")
    same(preflight.status, 204)
    same(preflight.headers["Access-Control-Allow-Origin"], "*")
    for method in "POST", "PUT", "DELETE", "TRACE":
        refused = room.node.request("/api/v1/teams.json", method)
        same((refused.status, refused.headers["Allow"]),
             (405, "GET, HEAD, OPTIONS"))
    for headers in ({"origin": "https://other.example"}, {"origin": "null"},
                    {"origin": "http://127.0.0.1:1"},
                    {"sec_fetch_site": "same-site"}):
        same(room.node.request(STYLE, "POST", **headers).status, 403)
    for origin in "https://checks.example", f"http://127.0.0.1:{port_of(room)}":
        same(room.node.request(STYLE, "POST", origin=origin).status, 405)


def a_form_is_text(room):
    for form, status in ((b"a=b+%C3%A4", 405), (b"a" * 65536, 405),
                         (b"a=\0", 400), (b"a=%E4", 400), (b"a&" * 33, 400)):
        same(room.node.request(STYLE, "POST", form, content_type=FORM).status, status)


def only_the_card_can_be_framed(room):
    room.new_team("Harbor")
    claim = room.add_claim("It rains.")
    for path in ("/", f"/claim/{claim}/", f"/card/{claim}/", STYLE, "/none",
                 "/api/v1/teams.json", "/operator/"):
        headers = room.node.request(path).headers
        policy = headers["Content-Security-Policy"]
        same((path, "frame-ancestors 'none'" in policy),
             (path, "/card/" not in path))
        same("default-src 'none'" in policy and "inline" not in policy, True)
        same(headers["X-Content-Type-Options"], "nosniff")
    same(room.node.request("/").headers["Access-Control-Allow-Origin"], None)


def a_path_has_one_meaning(room):
    for path in (b"/assets/../node.key", b"/assets/%2e%2E/node.key", b"/..",
                 b"/assets/./room.css", b"/assets%2Froom.css", b"//assets/",
                 b"/assets/room.css%00.js", b"/assets\\room.css", b"*",
                 b"/assets/%c0%ae%c0%ae/", b"/a%0d%0aSet-Cookie:x", b"/\xff",
                 b"assets/room.css", b"/?q=%00", b"/?q=%ff", b"?"):
        same((path, status_of(room, path)), (path, 400))
    for path in (b"/node.key", b"/assets/%252e%252e/node.key", b"/assets/",
                 b"/metrics/", b"/assets/room.css/", b"/%", b"/a" * 3000):
        same((path, status_of(room, path)), (path, 404))
    same(status_of(room, b"/assets/%72oom.css?q=100%&&=&a"), 200)


def oversized_requests_are_refused(room):
    same(status_of(room, b"/assets/room.css?" + b"a" * 12000), 200)
    same(status_of(room, b"/" + b"a" * 13000), 414)
    same(status_of(room, b"/", *[b"A: b"] * 63), 431)
    same(status_of(room, b"/", b"A: " + b"b" * 21000), 431)
    same(status_of(room, b"/?" + b"a&" * 33), 400)
    same(status_of(room, b"/", b"Content-Length: 1"), 413)
    same(status_of(room, b"/", b"Content-Length: 65537", method=b"POST"), 413)
    chunked = b"Transfer-Encoding: chunked"
    same(status_of(room, b"/", b"Content-Length: 0", chunked), 400)
    same(status_of(room, b"/", b"Content-Length : 5"), 400)
    same(status_of(room, b"/", chunked, method=b"POST", body=b"20000\r\n" +
                   b"a" * 0x20000 + b"\r\n0\r\n\r\n"), None)
    # These do not even fit into the memory of a connection.
    for flood in ([b"/", *[b"A: b"] * 50000], [b"/" + b"a" * 10**6],
                  [b"/?" + b"a&" * 5000], [b"/", b"Cookie: " + b"a=b;" * 4000]):
        status = status_of(room, *flood)
        check(status in (None, 400, 414, 431), status)
    same(room.node.request(STYLE).status, 200)


def cookies_count_as_any_header(room):
    def status(count, size):
        """Of a request whose head has so many cookies, and so many bytes in all."""
        header = b"Cookie: " + b"a=b; " * (count - 1) + b"z="
        rest = len(f"GET {STYLE} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n\r\n")
        return status_of(room, STYLE.encode(), header.ljust(size - rest, b"z"))

    for count in 1, 200:
        for size in *range(2048, 20480, 1024), 20480:
            same((count, size, status(count, size)), (count, size, 200))
        for size in range(20481, 60000, 397):
            same((count, size, status(count, size)), (count, size, 431))
    for count in range(200, 1200, 7):
        check(status(count, 8192) in (200, 431), count)


def the_server_speaks_http(folder, start):
    room = serve(new_ledger(folder, "room"), start, "url = https://checks.example/room",
                 "hosts = desk.lan")
    cookies_count_as_any_header(room)
    answers_are_compressed_and_revalidated(room)
    ranges_are_of_the_plain_bytes(room)
    requests_follow_each_other_on_a_connection(room)
    only_configured_hosts_are_answered(room)
    other_sites_can_only_read(room)
    a_form_is_text(room)
    a_path_has_one_meaning(room)
    oversized_requests_are_refused(room)
    only_the_card_can_be_framed(room)
    room.node.end()


if __name__ == "__main__":
    main([the_server_speaks_http])
