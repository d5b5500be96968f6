# SPDX-License-Identifier: Apache-2.0
"""Threads at an address, from stand-ins of the services on the loopback."""

import json
import signal
import subprocess
import threading
import time

from driver import check, files_with, main, new_desk, same
from integration.threads import standins
from integration.threads.samples import BOB, sample
from integration.threads.standins import SHELL, Site, redirect

PRIVATE = "--allow-private"
TOPIC = "/t/ferry/7"
LOGIN = "<form>Sign in <input type=password></form>"
GATES = (LOGIN, SHELL, "<p>Проверяем, что вы не робот. Это займёт секунду.</p><script>go()</script>",
         '<p>You are leaving this site.</p><a href="https://far.example/">Go on</a>',
         "<p>Please enable JavaScript</p>")


def serve(answer):
    return Site(lambda request: answer(request.path)).url


def forum_but(changes, total=65):
    """A forum whose paths are first looked up in changes(path)."""
    forum = standins.forum(total)
    return Site(lambda request: changes(request.path) or forum(request))


def fetch(desk, url):
    return desk.json("thread", url, "--allow-private")


def all_pages_are_fetched_and_kept(folder, start):
    desk, url = new_desk(folder), Site(standins.forum(65)).url + TOPIC
    desk.refuses("--allow-private", "thread", url, code=3)
    thread = fetch(desk, url)
    same((len(thread["posts"]), thread["missing_count"], thread["problem"]), (65, 0, None))
    same(desk.json("thread", desk.run("capture", url, "--allow-private"))["posts"], thread["posts"])
    claim = desk.run("claim", "add", "--text", "Late.", "--url", f"{url}/64?u=x", "--quote", "Thanks")
    same(desk.json("chain", claim)["claim"]["speaker"], "user64")
    check(files_with(desk.export("export", claim), "Ferry 65"), "the answers stay behind")


def each_service_is_asked_in_its_way(folder, start):
    desk = new_desk(folder)
    ann, bob = json.loads(sample("mastodon.json"))["descendants"]
    more = {"kind": "t1", "data": {"id": "d4", "parent_id": "t1_b2", "author": "di", "body": "*Hm*"}}
    pages = {
        "/api/v1/statuses/2": bob, "/api/v1/statuses/2/context": {"ancestors": [ann]},
        "/xrpc/app.bsky.feed.getPostThread": sample("bluesky.json"),
        "/r/port/comments/a1/ferry/": 403, "/r/port/comments/a1/ferry.json": sample("reddit.json"),
        "/api/morechildren.json": {"json": {"data": {"things": [more]}}},
        **{f"/v0/item/{item['id']}.json": item for item in json.loads(sample("firebase.json"))}}
    site = serve(lambda path: pages.get(path.split("?")[0], SHELL))
    for path in ("/@bob/2", "/profile/ann.example/post/1", "/v0/item/1.json",
                 "/r/port/comments/a1/ferry/"):
        thread = fetch(desk, site + path)
        same((path, thread["posts"][1]["text"], thread["problem"]), (path, BOB, None))
    same((thread["posts"][2]["text"], thread["missing_count"]), ("Hm", 0))


def refusals_are_named(folder, start):
    desk = new_desk(folder)
    for given, words in ((429, "too many requests"), (403, "login"), (404, "deleted"),
                         ("<form>Sign in <input type=password></form>", "login")):
        desk.refuses(words, "thread", serve(lambda _: given) + "/t/ferry/7", "--allow-private", code=3)
    refused = []
    url = forum_but(lambda path: "posts" in path and (refused.append(path) or 429)).url
    thread = fetch(desk, url + "/t/ferry/7")
    same((len(thread["posts"]), thread["missing_count"], len(refused)), (20, 45, 1))
    check("429" in thread["problem"], thread["problem"])
    said = desk.attempt("capture", url + "/t/ferry/7", "--allow-private").stderr
    check("429" in said and "45 more" in said, said)


def endless_paging_ends(folder, start):
    desk = new_desk(folder)

    def page(path, step):
        number = int(path.split("=")[-1]) + step
        return (sample("hn.html").replace("item?id=2", f"item?id={number}") +
                f'<a class="morelink" href="item?id=1&amp;p={number}">More</a>')

    for step, words in ((0, "no new posts"), (1, "don't end")):
        problem = fetch(desk, serve(lambda path: page(path, step)) + "/item?id=1&p=2")["problem"]
        check(words in problem, problem)


def texts(thread):
    return [post["text"] for post in thread["posts"]]


def a_gate_is_not_signed(folder, start):
    desk = new_desk(folder)
    urls = [serve(lambda path, page=page: page if path == TOPIC else 404) + TOPIC for page in GATES]
    urls.append(serve(lambda path: redirect("/hello") if "/t/" in path else "<p>Who?</p>") + TOPIC)
    urls.append(serve(lambda path: "<p>Halt.</p>" if path == TOPIC else 403) + TOPIC)
    for url in urls:
        desk.refuses("", "thread", url, PRIVATE, code=3)
        desk.refuses("assay capture FILE --url URL", "capture", url, PRIVATE, code=3)
    reddit = Site(standins.reddit).url + "/r/port/s/x"
    for words in (["thread", reddit], ["capture", reddit], ["capture", "--unsigned", reddit],
                  ["claim", "add", "--text", "Late.", "--save", "--url", reddit]):
        desk.refuses("only to browsers. Open the thread", *words, PRIVATE, code=3)
    desk.refuses("name the speaker", "thread", serve(lambda _: 401) + "/@ann/1", PRIVATE, code=3)
    desk.run("list", "captures", code=1)


def ordinary_pages_are_kept(folder, start):
    desk = new_desk(folder)
    article = f"<p>{'The ferry is late. ' * 40}</p>{LOGIN}<script>count()</script>"
    for path, page, other in ((TOPIC, article, 403), ("/@ann/123", "<p>It is late.</p>", 404),
                              ("/@ann/123", "<article>It is late.</article><form></form>", 403)):
        url = serve(lambda asked: page if asked == path else other) + path
        saved = desk.json("thread", desk.run("capture", url, PRIVATE))
        check("is late" in texts(saved)[0], saved)
        same(texts(fetch(desk, url)), texts(saved))
    for page in GATES:
        desk.run("capture", serve(lambda _: page) + "/news", PRIVATE)


def posts_are_saved_without_their_page(folder, start):
    desk = new_desk(folder)
    for page in (403, 429, LOGIN, redirect("/login")):
        site = forum_but({TOPIC: page, "/login": "<p>Who?</p>"}.get, 25)
        thread = fetch(desk, site.url + TOPIC)
        saved = desk.json("thread", desk.run("capture", site.url + TOPIC, PRIVATE))
        same((len(thread["posts"]), thread["problem"]), (25, None))
        same((saved["posts"], saved["url"]), (thread["posts"], site.url + "/t/7.json"))


def each_address_on_the_way_counts(folder, start):
    desk = new_desk(folder)
    home = Site(standins.mastodon({"11": None}, "ann@far.example"))
    short = serve(lambda _: redirect(home.url + "/@ann@far.example/11")) + "/x"
    post, = fetch(desk, short)["posts"]
    same((post["author"], post["url"]), ("ann@far.example", "https://far.example/@ann/11"))
    same(desk.json("thread", desk.run("capture", short, PRIVATE))["url"],
         home.url + "/api/v1/statuses/11")
    claim = desk.run("claim", "add", "--text", "A point.", "--url", short, "--quote", "Point 11.")
    same(desk.json("chain", claim)["claim"]["speaker"], "ann@far.example")
    short = serve(lambda path: "<p>It is late.</p>" if path == "/news" else redirect("/news")) + "/x"
    desk.run("capture", short, PRIVATE)
    claim = desk.run("claim", "add", "--text", "Late.", "--url", short, "--quote", "It is late.")
    check(desk.json("chain", claim)["claim"]["places"][0]["archived"], "the copy is not found")
    closed, api = serve(lambda _: 401), standins.mastodon({"11": None})
    site = Site(lambda asked: api(asked) if "/api/" in asked.path else redirect(closed + "/@ann/9"))
    same(texts(fetch(desk, site.url + "/@ann/11")), ["Point 11."])


def deep_threads_are_asked_again(folder, start):
    desk = new_desk(folder)
    site = Site(standins.bluesky(25))
    thread = fetch(desk, site.url + "/profile/ann.example/post/1")
    same((texts(thread), thread["missing_count"], len(site.asked)),
         ([f"Point {number}." for number in range(1, 26)], 0, 4))
    chain = {str(id): str(id - 1) if id > 1 else None for id in range(1, 51)}
    wide = {"1": None, "2": "1", **{str(id): "2" for id in range(3, 63)}}
    for parents in (chain, wide):
        thread = fetch(desk, Site(standins.mastodon(parents)).url + "/@ann/1")
        same((len(thread["posts"]), thread["missing_count"]), (len(parents), 0))


def withheld_replies_end_no_thread(folder, start):
    desk = new_desk(folder)

    def fetched(parents, **withheld):
        site = Site(standins.mastodon({str(id): parent and str(parent) for id, parent in parents.items()},
                                      **{key: [str(id) for id in ids] for key, ids in withheld.items()}))
        thread = fetch(desk, site.url + "/@ann/1")
        same(thread["problem"], None)
        return len(thread["posts"]), thread["missing_count"], len(site.asked)

    wide = {1: None, 2: 1, 3: 1, **dict.fromkeys(range(4, 44), 2), **dict.fromkeys(range(44, 84), 3)}
    same(fetched(wide, private=[4]), (82, 0, 4))
    # Five requests in a row bring nothing, and the sixth brings the rest.
    pairs = {1: None, **dict.fromkeys(range(2, 8), 1), **{id + 10: id for id in range(2, 7)},
             **dict.fromkeys(range(20, 75), 7)}
    same(fetched(pairs, suspended=range(12, 17)), (62, 5, 9))
    chain = {id: id - 1 or None for id in range(1, 31)}
    same(fetched(chain, private=[5])[:2], (29, 1))
    same(fetched(chain, suspended=[5])[:2], (29, 1))


def other_forms_of_addresses_are_known(folder, start):
    desk, id = new_desk(folder), "01JABCDEFGHJKMNPQRSTVWXYZ0"
    site = Site(standins.mastodon({id: None}))
    for path in (f"/@ann/statuses/{id}", f"/notice/{id}", f"/@ann/{id}"):
        same(texts(fetch(desk, site.url + path)), [f"Point {id}."])
    url = Site(standins.bluesky(3)).url
    desk.run("capture", url + "/profile/ann.example/post/1", PRIVATE)
    claim = desk.run("claim", "add", "--text", "A point.", "--quote", "Point",
                     "--url", url + "/profile/did:web:ann.example/post/2")
    same(desk.json("chain", claim)["claim"]["speaker"], "ann.example")


def a_look_alike_keeps_its_host(folder, start):
    desk = new_desk(folder)
    site = Site(standins.bluesky(1))
    url = site.url + "/profile/ann.example/post/1"
    same(fetch(desk, url)["posts"][0]["url"], url)
    site = Site(standins.mastodon({"1": None}))
    post, = fetch(desk, site.url + "/@ann/1")["posts"]
    same((post["author"], post["url"]), (f"ann@{site.host}", site.url + "/@ann/1"))


def the_original_is_asked_for(folder, start):
    thread = fetch(new_desk(folder), Site(standins.forum(2, translates=True)).url + "/t/7")
    same(texts(thread), ["Ferry 1 is late. Thanks!", "Ferry 2 is late. Thanks!"])


def the_rate_is_kept(folder, start):
    desk, site = new_desk(folder), Site(standins.forum(1500))
    said = desk.attempt("capture", site.url + TOPIC, PRIVATE, "--timeout", "10").stderr
    check("980 posts" in said and "longer timeout" in said, said)
    same(site.statuses, [200] * 50)


def retry_after_is_obeyed(folder, start):
    desk, times = new_desk(folder), []

    def busy_once(path):
        if "posts" in path:
            times.append(time.monotonic())
        return len(times) == 1 and (429, "", {"Retry-After": 1})

    thread = fetch(desk, forum_but(busy_once, 25).url + TOPIC)
    same((len(thread["posts"]), thread["problem"]), (25, None))
    check(times[1] - times[0] >= 1, times)
    for seconds, count in ((0, 4), (3600, 1)):
        site = forum_but(lambda path: "posts" in path and (429, "", {"Retry-After": seconds}))
        check("429" in fetch(desk, site.url + TOPIC)["problem"], seconds)
        same(site.statuses.count(429), count)


def waiting_can_be_interrupted(folder, start):
    desk, asked = new_desk(folder), threading.Event()
    site = forum_but(lambda path: "posts" in path and (asked.set() or (429, "", {"Retry-After": 50})))
    run = desk.spawn("capture", site.url + TOPIC, PRIVATE, stderr=subprocess.DEVNULL)
    check(asked.wait(30), "nothing was asked")
    run.send_signal(signal.SIGINT)
    same(run.wait(20), -signal.SIGINT)
    desk.run("list", "captures", code=1)


def a_gate_makes_no_source_stale(folder, start):
    desk = new_desk(folder)

    def save(page, day, name="page.html"):
        return desk.run("capture", desk.write(name, page), "--url", "https://port.example/a",
                        "--captured-at", f"2025-01-{day:02}T10:00:00Z")

    claim = desk.add_claim("The ferry is late.")
    desk.run("source", "add", claim, "--stance", "supports", "--quote", "It is late.",
             "--capture", save("<p>It is late.</p>", 1))
    verdict = desk.add_verdict(claim, "true", "The port says so.", "--cite-all")
    for day, page in enumerate(GATES, 2):
        save(page, day)
    save("MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary=Cut\r\n\r\n--Cut\r\n"
         "Content-Type: text/html\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n"
         f"{LOGIN.replace('=', '=3D')}\r\n--Cut--\r\n", 19, "page.mhtml")
    check("verdict1" not in desk.attempt("list", "stale").stdout, "a gate counts")
    save("<p>It is on time.</p>", 20)
    check(verdict[:14] in desk.attempt("list", "stale").stdout, "a change doesn't count")


main([all_pages_are_fetched_and_kept, each_service_is_asked_in_its_way, refusals_are_named,
      endless_paging_ends, a_gate_is_not_signed, ordinary_pages_are_kept,
      posts_are_saved_without_their_page, each_address_on_the_way_counts,
      withheld_replies_end_no_thread,
      deep_threads_are_asked_again, other_forms_of_addresses_are_known, a_look_alike_keeps_its_host,
      the_original_is_asked_for, the_rate_is_kept, retry_after_is_obeyed,
      waiting_can_be_interrupted, a_gate_makes_no_source_stale])
