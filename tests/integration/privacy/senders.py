# SPDX-License-Identifier: Apache-2.0
"""A shared link doesn't publish who has shared it."""

import gzip
import os
import sys

from driver import check, main, new_desk, new_ledger, same
from driver.ledger import found_in
from driver.web import Web, answer, redirect

CODES = "u_code=SENDERCODE&user_id=6800000000000000042"
SHORT = "/ZMshortlink/"
SECRETS = ["SENDERCODE", "6800000000000000042", SHORT, "203.0.113.9", "2001:db8"]
PAGE = b"<title>A video</title><p>The pier closes on Friday.</p><p>" + b"Other words. " * 60
TOLD, WARNED = "person who shared", "may identify the person"


def site(page=None):
    return Web({SHORT: redirect("/hop"),
                "/hop": answer(CODES.encode(), "301 Moved", Location=f"/video?a=1&{CODES}",
                               Set_Cookie="by=SENDERCODE; Path=/"),
                "/plain": redirect("/video?user_id=7"),
                "/video": page or answer(PAGE, Content_Type="text/html", X_Client_IP="203.0.113.9",
                                         X_Debug="edge=4,\r\n peer=[2001:db8::9]:443",
                                         Server="openresty/1.21.4.1")})


def save(desk, url, *options, **more):
    return desk.run("capture", url, "--allow-private", *options, **more)


def address_of(desk, claim):
    [place] = desk.json("chain", claim)["claim"]["places"]
    return place["url"] or place["archived"]["url"]


def listed(desk):
    return [row["kind"] for row in desk.json("inbox", code=(0, 1))["desks"][0]["waiting"]]


def a_typed_address_loses_its_sender(folder, _):
    desk, clean = new_desk(folder), "https://a.example/v?a=1"
    claim = desk.run("claim", "add", "--text", "So.", "--url", f"{clean}&{CODES}")
    check(TOLD in desk.said, desk.said)
    same(address_of(desk, claim), clean)
    check(claim in desk.run("--json", "search", f"{clean}&u_code=OTHER&user_id=1"), "not found")
    check("address has a part" in desk.said, desk.said)
    ids = desk.load(claims=[{"key": "c", "text": "And so.", "places": [{"url": f"{clean}&{CODES}"}]}])
    check(TOLD in desk.said, desk.said)
    same(address_of(desk, ids["c"]), clean)
    same(found_in(desk.export(), SECRETS), set())


def a_short_link_is_not_published(folder, _):
    desk, web = new_desk(folder), site()
    cite = ["claim", "add", "--text", "So.", "--url", web.url(SHORT)]
    claim = desk.run(*cite, "--save", "--allow-private", "--quote", "The pier closes on Friday.")
    check(TOLD in desk.said and WARNED not in desk.said, desk.said)
    same(address_of(desk, claim), web.url("/video?a=1"))
    check(not any("SENDERCODE" in request for request in web.requests), web.requests)
    desk.refuses("short link", *cite, code=3)
    desk.refuses("short link", "capture", desk.write("page.html", PAGE), "--url", web.url(SHORT), code=3)
    desk.load(code=3, claims=[{"key": "c", "text": "And so.", "places": [{"url": web.url(SHORT)}]}])
    claim = desk.run(*cite, "--capture", save(desk, web.url(SHORT)))
    same(address_of(desk, claim), web.url("/video?a=1"))
    kept = ["WARC/1.1", "openresty/1.21.4.1", "Host: 127.0.0.1"]
    same(found_in(desk.export(), SECRETS + kept), set(kept))


def a_short_link_is_known_though_its_page_is_refused(folder, _):
    desk, web = new_desk(folder), site(answer(status="403 Forbidden"))
    check(desk.attempt("capture", web.url(SHORT), "--allow-private").returncode != 0, desk.said)
    desk.refuses("short link", "claim", "add", "--text", "So.", "--url", web.url(SHORT), code=3)


def other_redirects_are_kept(folder, _):
    desk, web = new_desk(folder), site()
    claim = desk.run("claim", "add", "--text", "So.", "--url", web.url("/plain"), "--save", "--allow-private")
    check(TOLD not in desk.said, desk.said)
    same(address_of(desk, claim), web.url("/plain"))
    same(len(found_in(desk.export(), ["GET /plain", "GET /video?user_id=7"])), 2)


def a_page_with_its_sender_is_warned_of(folder, _):
    page = b"<title>From SENDERCODE</title>" + PAGE
    desk, web = new_desk(folder), site(answer(gzip.compress(page), Content_Type="text/html",
                                              Content_Encoding="gzip"))
    capture = save(desk, web.url(SHORT))
    check(WARNED in desk.said, desk.said)
    same(desk.ids("captures"), [capture])
    check("SENDERCODE" not in desk.run("show", capture), "the record has the title")
    file = desk.write("page.html", f"<!-- saved from https://a.example/v?{CODES} -->".encode() + PAGE)
    desk.run("capture", file, "--url", "https://a.example/v")
    check(WARNED in desk.said, desk.said)


def a_browser_is_not_led_to_the_sender(folder, _):
    desk, web = new_desk(folder), site()
    browser = ["--browser", "--timeout", "600"]
    save(desk, web.url(SHORT), *browser)
    check(TOLD in desk.said and WARNED not in desk.said, desk.said)
    same(found_in(desk.export(), SECRETS), set())
    web.answers["/script"] = answer(f"<script>location = '/video?{CODES}'</script>".encode(),
                                    Content_Type="text/html")
    capture = save(desk, web.url("/script"), *browser)
    check(WARNED in desk.said and "SENDERCODE" not in desk.run("show", capture), desk.said)
    same(found_in(desk.export(), ["/script"]), set())


def a_web_archive_loses_its_sender(folder, _):
    def record(url, message):
        return (f"WARC/1.1\r\nWARC-Type: response\r\nWARC-Target-URI: {url}\r\n"
                "WARC-Date: 2024-05-06T07:08:09Z\r\nContent-Type: application/http;msgtype=response\r\n"
                f"Content-Length: {len(message)}\r\n\r\n{message}\r\n\r\n")

    short, long = f"https://s.example{SHORT}", f"https://a.example/v?{CODES}"
    desk = new_desk(folder)
    file = desk.write("crawl.warc", record(short, f"HTTP/1.1 301 Moved\r\nLocation: {long}\r\n\r\n") +
                      record(long, "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n"
                                   f"X-Real-IP: 203.0.113.9\r\n\r\n{PAGE.decode()}"))
    capture = desk.run("capture", "--warc", file, "--url", short)
    check(WARNED in desk.said, desk.said)
    same(desk.run("capture", "--warc", file, "--url", long), capture)
    same(found_in(desk.export(), SECRETS), set())


def a_text_loses_its_senders(folder, _):
    desk = new_desk(folder)
    tip, clean = (f"See https://www.instagram.com/p/N1/?img_index=2{code}, now." for code in ("&new=SENDERCODE", ""))
    claim = desk.add_claim(tip)
    desk.run("source", "add", claim, "--stance", "context", "--url", "https://a.example/",
             "--title", tip, "--note", f"a.example/?{CODES}")
    check(TOLD in desk.said, desk.said)
    desk.run("verdict", "add", claim, "--rating", "false", "--rationale", "-", "--cite-all", stdin=tip)
    desk.load(claims=[{"key": "c", "text": f"Again: {tip}"}])
    sheet = desk.write("checks.csv", "claim,rating,url,rationale,speaker\n"
                       f'"Pigs fly? {tip}",false,https://desk.example/1,"{tip}",a.example/?{CODES}\n')
    desk.run("import", sheet, "--own", "--yes")
    size = os.path.getsize(desk.export())
    desk.run("import", sheet, "--own", "--yes")
    same(os.path.getsize(desk.export()), size)
    kept = [clean, f"Again: {clean}", f"Pigs fly? {clean}"]
    same([found_in(desk.export(), SECRETS + kept), listed(desk)], [set(kept), []])


def a_page_that_forwards_by_script_is_warned_of(folder, _):
    desk, web = new_desk(folder), site()
    web.answers["/script"] = answer(f"<script>location = '/video?{CODES}'</script>".encode(),
                                    Content_Type="text/html")
    save(desk, web.url("/script"))
    check(WARNED in desk.said, desk.said)


def an_import_leaves_a_known_short_link_out(folder, _):
    desk, web = new_desk(folder), site()
    save(desk, web.url(SHORT))
    sheet = desk.write("checks.csv", "claim,rating,url,rationale,appearances,sources\n"
                       f"Pigs fly,false,https://desk.example/1,No.,{web.url(SHORT)},{web.url(SHORT)}\n")
    said = desk.run("import", sheet, "--own", "--yes") + desk.said
    check("short link is left out" in said, said)
    same(found_in(desk.export(), [SHORT, "Pigs fly"]), {"Pigs fly"})


def a_page_that_adds_a_sender_to_itself_is_no_short_link(folder, _):
    desk, web = new_desk(folder), Web({"/post": redirect("/post?igshid=SENDERCODE")})
    desk.attempt("capture", web.url("/post"), "--allow-private")
    desk.run("claim", "add", "--text", "So.", "--url", web.url("/post"))


def a_short_link_is_known_though_only_a_browser_gets_its_page(folder, _):
    desk, web = new_desk(folder), site(answer(status="403 Forbidden"))

    def for_browsers(given):
        refusal = answer(status="403 Forbidden")
        return lambda connection: (given if "Chrome" in web.requests[-1] else refusal)(connection)

    web.answers["/video"] = for_browsers(answer(PAGE, Content_Type="text/html"))
    web.answers["/t/shut"] = for_browsers(redirect(f"/video?{CODES}"))
    # Only the browser follows the second link, so its copy is warned of.
    for link, secrets, is_warned in (SHORT, SECRETS, False), ("/t/shut", ["/t/shut"], True):
        capture = save(desk, web.url(link), "--browser", "--timeout", "600")
        same(WARNED in desk.said, is_warned)
        desk.run("claim", "add", "--text", "So.", "--url", web.url(link), "--capture", capture)
        same(found_in(desk.export(), secrets + ["403 Forbidden"]), set())


def a_short_link_that_is_known_later_is_listed(folder, _):
    desk, web = new_desk(folder), site()
    claim = desk.run("claim", "add", "--text", "So.", "--url", web.url(SHORT))
    for each in claim, desk.add_claim(f"A reader sent {web.url(SHORT)} to us."):
        desk.add_verdict(each, "false", "No.")
    same(listed(desk), [])
    save(desk, web.url(SHORT))
    same(listed(desk), ["sender"] * 2)
    desk.refuses(web.url(SHORT), "claim", "correct", claim, "--text", "So, so.", "--yes", code=3)


def the_inbox_names_what_to_black_out(folder, _):
    desk, web = new_desk(folder), site()
    for claim in (desk.run("claim", "add", "--text", "So.", "--url", web.url(SHORT)),
                  desk.add_claim(f"See {web.url(SHORT)}.")):
        desk.add_verdict(claim, "false", "No.")
    save(desk, web.url(SHORT))
    rows = desk.json("inbox", code=(0, 1))["desks"][0]["waiting"]
    same(sorted(row["note"] for row in rows), [web.url(SHORT)] * 2)
    for row in rows:
        desk.run("blackout", row["claim"], "--words", row["note"])
    same([listed(desk), found_in(desk.export(), [SHORT])], [[], set()])


def a_known_short_link_is_refused_in_drafts_and_texts(folder, _):
    desk, web = new_ledger(folder, "desk"), site()
    desk.new_team("Harbor", "--hold", "yes")
    link = web.url(SHORT)
    bare = link.removeprefix("http://")
    drafts = {desk.run("claim", "add", "--text", "So.", "--url", link): link,
              desk.add_claim(f"A tip:{link}, and more."): link,
              desk.add_claim(f"See 1/2 of “{bare}”."): bare}
    save(desk, link)
    for draft, words in drafts.items():
        desk.refuses(f"by: {words}", "publish", draft, code=3)
        desk.run("publish", desk.run("blackout", draft, "--words", words))
    same(found_in(desk.export(), [SHORT, "A tip"]), {"A tip"})


def a_quote_with_a_sender_waits_for_its_black_out(folder, _):
    desk = new_ledger(folder, "desk").keep_files()
    desk.run("team", "found", "--name", "Harbor", by=desk.new_key("root") and "root")
    for name, code in ("igsh", "SENDERCODE"), ("next_years_name", "SENDERCODE7"):
        quote = f"Look: https://www.instagram.com/p/N1/?{name}={code}"
        place = ["--capture", desk.write("tip.txt", f"{quote}\n"), "--quote", quote]
        desk.refuses(f"by: {code}", "claim", "add", "--text", "So.", *place, "--publish", code=3)
        claim = desk.add_claim("So.", *place)
        rate = ["--rating", "false", "--rationale", "No."]
        for later in [], ["--at", "2099-01-01T00:00Z"]:
            desk.refuses(f"by: {code}", "verdict", "add", claim, *rate, *later, code=3)
        desk.run("verdict", "add", desk.run("blackout", claim, "--words", code), *rate)
    same(found_in(desk.export(), ["SENDERCODE", "next_years_name="]), {"next_years_name="})


def a_short_link_is_never_forgotten(folder, _):
    desk, web = new_desk(folder), site()
    save(desk, web.url(SHORT))
    for memo in (desk.path / "cache" / "memos").iterdir():
        os.utime(memo, (0, 0))
    web.answers["/other"] = redirect("/hop")
    save(desk, web.url("/other"))
    desk.refuses("short link", "claim", "add", "--text", "So.", "--url", web.url(SHORT), code=3)


def one_sites_codes_are_dropped_only_from_its_links(folder, _):
    desk = new_desk(folder)
    desk.add_claim("[Tip](https://x.substack.com/p/a?r=1abcde), pinterest.de/pin/1/?invite_code=abcdef12&sender=x2345678 "
                   "and https://a.example/substack.com?r=plain1&sender=plain2&u_code=plain3")
    kept = ["plain1", "plain2", "plain3"]
    same(found_in(desk.export(), ["1abcde", "abcdef12", "x2345678", *kept]), set(kept))


if "--browser" in sys.argv:
    main([a_short_link_is_known_though_only_a_browser_gets_its_page, a_browser_is_not_led_to_the_sender])

main([a_short_link_that_is_known_later_is_listed, a_quote_with_a_sender_waits_for_its_black_out,
      a_known_short_link_is_refused_in_drafts_and_texts, a_short_link_is_never_forgotten,
      one_sites_codes_are_dropped_only_from_its_links, the_inbox_names_what_to_black_out,
      a_text_loses_its_senders, a_page_that_forwards_by_script_is_warned_of,
      an_import_leaves_a_known_short_link_out, a_page_that_adds_a_sender_to_itself_is_no_short_link,
      a_typed_address_loses_its_sender, a_short_link_is_not_published,
      a_short_link_is_known_though_its_page_is_refused, other_redirects_are_kept,
      a_page_with_its_sender_is_warned_of, a_web_archive_loses_its_sender])
