# SPDX-License-Identifier: Apache-2.0
"""Pages from a web server on the loopback: what is kept of them, and servers
that redirect for ever, never end or lie."""
import gzip
import os
import re
import zlib

from driver import check, main, web
from integration.capture.capturing import CaptureSetup

PAGE = b"<title>Ferry</title><p>The ferry takes 20 minutes.</p>\n"
MIB = 1024 * 1024


def a_page_is_kept_with_its_answers(folder, _start):
    packed = gzip.compress(PAGE)
    desk = CaptureSetup(folder, {
        "/old": web.redirect("/new?a|b", "301 Moved Permanently"),
        "/new": web.answer(packed, Content_Encoding="gzip",
                           Content_Type="text/html; charset=utf-8",
                           Set_Cookie="session=secret", X_Served_By="a"),
    })
    id, said = desk.capture("/old#part", "--title", "Ferry")
    document, warc = desk.captures()
    check(document["id"] == id and desk.bytes(document) == PAGE, document)
    body = document["body"]
    check(body["url"] == desk.web.url("/new?a%7Cb"), body)
    check(body["media_type"] == "text/html; charset=utf-8", body)
    check(body["title"] == "Ferry" and body["captured_at"], body)
    check(re.fullmatch(r"assay/[\d.]+", body["tool"]), body)
    check(desk.web.url("/old") + " redirects (301)" in said, said)
    check(desk.web.url("/new?a%7Cb") in said and "WARC" in said, said)

    check(warc["body"]["media_type"] == "application/warc", warc)
    check([(about["relation"], about["id"]) for about in warc["about"]] ==
          [("belongs-to", id)], warc)
    records = web.read_warc(desk.bytes(warc))
    check([(fields["WARC-Type"], fields.get("WARC-Target-URI"))
           for fields, _ in records] ==
          [("warcinfo", None),
           ("response", desk.web.url("/old")),
           ("request", desk.web.url("/old")),
           ("response", body["url"]), ("request", body["url"])], records)
    answer = records[3][1]
    check(answer.endswith(b"\r\n\r\n" + packed), answer)
    check(b"\r\nX-Served-By: a\r\n" in answer, answer)
    check(b"secret" not in desk.bytes(warc), "a cookie was kept")
    check(records[4][1].startswith(b"GET /new?a%7Cb HTTP/1.1\r\n"), records[4])


def a_page_that_wants_its_cookie_back_is_reached(folder, _start):
    """The cookie is sent, but not kept."""
    def greet(connection):
        if "Cookie: seen=1" in desk.web.requests[-1]:
            web.answer(PAGE)(connection)
        else:
            web.answer(status="302 Found", Location="/",
                       Set_Cookie="seen=1")(connection)

    desk = CaptureSetup(folder, {"/": greet})
    desk.capture("/")
    document, warc = desk.captures()
    check(desk.bytes(document) == PAGE, document)
    check(document["body"]["media_type"] == "text/html; charset=utf-8",
          document)
    check(b"seen=1" not in desk.bytes(warc), "a cookie was kept")


def codings_are_taken_off(folder, _start):
    """Also "deflate" without zlib's header, and chunks."""
    bare = zlib.compressobj(wbits=-15)
    chunks = b"%x\r\n%b\r\n0\r\nX-Trailer: 1\r\n\r\n" % (len(PAGE), PAGE)
    desk = CaptureSetup(folder, {
        "/zlib": web.answer(zlib.compress(PAGE), Content_Encoding="deflate"),
        "/bare": web.answer(bare.compress(PAGE) + bare.flush(),
                            Content_Encoding="deflate"),
        "/twice": web.answer(gzip.compress(PAGE[:9]) + gzip.compress(PAGE[9:]),
                             Content_Encoding="gzip"),
        "/none": web.answer(PAGE, Content_Encoding="none"),
        "/chunks": web.answer(chunks, Content_Length=None,
                              Transfer_Encoding="chunked"),
    })
    for path in desk.web.answers:
        desk.capture(path)
        document, warc = desk.captures()[-2:]
        check(desk.bytes(document) == PAGE, path)
        check(len(web.read_warc(desk.bytes(warc))) == 3, path)


def a_page_that_only_forwards_is_followed_or_named(folder, _start):
    def html(text, **fields):
        return web.answer(text.encode(), Content_Type="text/html", **fields)

    def refresh(content):
        return f'<META http-equiv=Refresh content="{content}">'

    desk = CaptureSetup(folder, {
        "/a/page": html(PAGE.decode()),
        "/a/short": html(refresh("0; URL = 'page'") + "Click here."),
        "/header": html("", Refresh="2,/a/short"),
        "/article": html(refresh("0;url=/a/page") + "Words. " * 99),
        "/later": html(refresh("300;url=/a/page") + "Results so far: none."),
        "/plea": html(f"<noscript>{refresh('0;url=/a/page')}</noscript>"),
        "/app": html("<script src=a.js></script><p>Please turn JavaScript on to see this page."),
        "/self": html(refresh("0;url=/self#top")),
        "/mail": html(refresh("0;url=mailto:ann@example.org")),
        "/script": html("<script>location.replace('/a/page')</script>"),
    })
    for path in ("/a/short", "/header"):
        said = desk.capture(path)[1]
        document, warc = desk.captures()[-2:]
        check(desk.bytes(document) == PAGE and b"Click here." in desk.bytes(warc), path)
        check("/a/short forwards" in said and "Warning" not in said, said)
    for path, warning in (("/article", None), ("/later", None), ("/plea", "no text"),
                          ("/app", "no text"), ("/self", "only forwards"),
                          ("/mail", "only forwards"), ("/script", "only forwards")):
        said = desk.capture(path)[1]
        check(f"Saved {desk.web.url(path)}:" in said, said)
        check(warning in said if warning else "Warning" not in said, said)


def an_interrupt_ends_it(folder, _start):
    desk = CaptureSetup(folder)
    desk.interrupt_at("/", desk.web.url("/"))


def libraries_are_loaded_only_when_needed(folder, _start):
    desk = CaptureSetup(folder, {"/": web.answer(PAGE)})
    for name in ("curl.so.4", "z.so.1", "brotlidec.so.1", "zstd.so.1"):
        desk.write("lib" + name, b"broken")
    said = desk.capture("/", code=4, LD_LIBRARY_PATH=folder)[1]
    check("the package libcurl4 is missing; install it." in said, said)
    desk.run_capture(desk.write("page.html", PAGE), LD_LIBRARY_PATH=folder)


def no_proxy_is_used(folder, _start):
    """It would connect for us, and judge nothing."""
    desk = CaptureSetup(folder, {"/": web.answer(PAGE)})
    proxy = web.Web({})
    variables = {name: proxy.url("/") for name in
                 ("http_proxy", "https_proxy", "all_proxy", "ALL_PROXY")}
    desk.capture("/", **variables)
    check(proxy.requests == [], "the proxy was asked")


def hostile_servers_are_left(folder, _start):
    """Each is refused in words, and nothing of it is kept."""
    # 10 GB in 160 members.
    bomb = gzip.compress(bytes(64 * MIB)) * 160
    desk = CaptureSetup(folder, {
        "/loop": web.redirect("/loop"),
        "/file": web.redirect(f"file://{folder}/page"),
        "/long": web.redirect("/" + "a" * 2048),
        "/trickle": web.for_ever(b".", pause_s=0.02),
        "/endless": web.for_ever(bytes(MIB)),
        "/huge": web.answer(b"x", Content_Length=10**10),
        "/bomb": web.answer(bomb, Content_Encoding="gzip"),
        "/short": web.answer(PAGE, Content_Length=10 * len(PAGE)),
        "/cut": web.answer(gzip.compress(PAGE)[:-9], Content_Encoding="gzip"),
        "/false": web.answer(PAGE, Content_Encoding="gzip"),
        "/other": web.answer(PAGE, Content_Encoding="compress"),
        "/fields": lambda connection: connection.sendall(
            b"HTTP/1.1 200 OK\r\n" + b"A: b\r\n" * 100000 + b"\r\n"),
        "/field": web.answer(PAGE, X_Long="a" * 110_000),
        "/none": web.answer(b"Gone.", status="404 Not Found"),
        "/part": web.answer(PAGE, status="206 Partial Content"),
        "/noise": lambda connection: connection.sendall(bytes(1000)),
        "/silence": lambda connection: None,
    })
    for path, code, words in (
            ("/loop", 3, "more than 20 redirects"),
            ("/file", 3, "must begin with http"),
            ("/long", 3, "at most 2048 characters"),
            ("/trickle", 4, "--timeout"),
            ("/endless", 3, "too large"),
            ("/huge", 3, "too large"),
            ("/bomb", 3, "too large"),
            ("/short", 4, "could not be fetched"),
            ("/cut", 3, "ends too early"),
            ("/false", 3, "malformed"),
            ("/other", 3, "packed"),
            ("/fields", 3, "headers"),
            ("/field", 3, "headers"),
            ("/none", 3, "404"),
            ("/part", 3, "206"),
            ("/noise", 4, "could not be fetched"),
            ("/silence", 4, "could not be fetched")):
        options = ["--timeout", "1"] if path == "/trickle" else []
        said = desk.capture(path, *options, code=code)[1]
        check(words in said, f"{path}: {said}")
    kept = [name for _, _, names in os.walk(
        os.path.join(desk, "captures")) for name in names]
    check(kept == [], kept)


def more_than_was_announced_is_no_part_of_the_page(folder, _start):
    desk = CaptureSetup(folder, {"/": web.answer(PAGE + b"more",
                                                 Content_Length=len(PAGE))})
    desk.capture("/")
    check(desk.bytes(desk.captures()[0]) == PAGE, "more was kept")


def odd_types_do_no_harm(folder, _start):
    """A record holds a media type of the right form only."""
    desk = CaptureSetup(folder, {
        "/odd": web.answer(PAGE, Content_Type="text html"),
        "/long": web.answer(PAGE, Content_Type="text/" + "x" * 9000),
        "/end": web.answer(PAGE, Content_Type="text/html;"),
    })
    for path, kind in (("/odd", "text/html; charset=utf-8"),
                       ("/long", "text/html; charset=utf-8"),
                       ("/end", "text/html")):
        desk.capture(path)
        found = desk.captures()[-2]["body"]["media_type"]
        check(found == kind, f"{path}: {found}")


def mistakes_are_explained(folder, _start):
    desk = CaptureSetup(folder, {"/": web.answer(PAGE)})
    page = os.path.join(folder, "page.html")
    with open(page, "wb") as file:
        file.write(PAGE)
    for words, said in (
            ((desk.web.url("/"), "--url", "https://a.example/"), "--url"),
            ((page, "--allow-private"), "--allow-private"),
            ((), "give one file"),
            ((page, "--browser"), "is for fetching, not for a file"),
            ((page, "--all"), "--warc"),
            (("--warc", page, desk.web.url("/")), "--url"),
            (("--warc", page, "--title", "A"), "one page"),
            ((page, "--timeout", "3"), "--timeout"),
            ((desk.web.url("/"), "--timeout", "0"), "--timeout")):
        done = desk.attempt("capture", *words)
        check(done.returncode == 2 and said in done.stderr, f"{words}: {done}")
    said = desk.capture(f"http://ann:secret@127.0.0.1:{desk.web.port}/",
                        code=3)[1]
    check("user name" in said and "secret" not in said, said)
    check(desk.web.requests == [], "the server was asked")


if __name__ == "__main__":
    main([
        a_page_is_kept_with_its_answers,
        a_page_that_wants_its_cookie_back_is_reached,
        codings_are_taken_off,
        a_page_that_only_forwards_is_followed_or_named,
        an_interrupt_ends_it,
        libraries_are_loaded_only_when_needed,
        no_proxy_is_used,
        hostile_servers_are_left,
        more_than_was_announced_is_no_part_of_the_page,
        odd_types_do_no_harm,
        mistakes_are_explained,
    ])
