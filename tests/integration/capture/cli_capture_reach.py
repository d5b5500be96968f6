# SPDX-License-Identifier: Apache-2.0
"""Which addresses and certificates "assay capture URL" accepts."""
from driver import check, island, main, web
from integration.capture.capturing import CaptureSetup

PAGE = web.answer(b"<p>The ferry takes 20 minutes.", Content_Type="text/html")


def private_addresses_are_closed(folder, _start):
    desk = CaptureSetup(folder, {"/": PAGE}, host="0.0.0.0")
    for host in ("127.0.0.1", "localhost", "2130706433", "0x7f.1", "0.0.0.0",
                 "[::ffff:127.0.0.1]", "[::1]", island.PRIVATE, "office.test"):
        said = desk.capture(desk.web.url("/", host), private=False, code=3)[1]
        check("--allow-private" in said, said)
    check(desk.web.requests == [], "a private address was asked")
    desk.capture(desk.web.url("/", "news.test"), private=False)
    desk.capture(desk.web.url("/", "office.test"))


def a_public_server_leads_to_no_private_one(folder, _start):
    """By a redirect, or by a name that is private at the second look-up."""
    office = web.Web({"/": PAGE}, host=island.PRIVATE)
    island.names["turn.test"] = [island.PUBLIC, island.PRIVATE]
    desk = CaptureSetup(folder, {"/a": web.redirect(office.url("/", "office.test")),
                                 "/b": web.redirect(office.url("/", "turn.test"))},
                        host=island.PUBLIC)
    for url in (desk.web.url("/a"), desk.web.url("/b", "turn.test")):
        said = desk.capture(url, private=False, code=3)[1]
        check(f"is at {island.PRIVATE}" in said, said)
    check(len(desk.web.requests) == 2 and not office.requests, office.requests)


def a_silent_name_server_is_left(folder, _start):
    island.names["silent.test"] = []
    said = CaptureSetup(folder).capture("http://silent.test/", "--timeout", "1", code=4)
    check("--timeout" in said[1], said)


def certificates_are_checked(folder, _start):
    own = web.make_certificate(folder, "news.test")
    desk = CaptureSetup(folder, {"/": PAGE}, host=island.PUBLIC, certificate=own)
    url = desk.web.url("/", "news.test")
    check("certificate" in desk.capture(url, code=4)[1], "an unknown authority")
    desk.capture(desk.web.url("/"), code=4, SSL_CERT_FILE=own)
    desk.capture(url, private=False, SSL_CERT_FILE=own)


if __name__ == "__main__":
    island.enter()
    main([
        private_addresses_are_closed,
        a_public_server_leads_to_no_private_one,
        a_silent_name_server_is_left,
        certificates_are_checked,
    ])
