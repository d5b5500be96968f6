# SPDX-License-Identifier: Apache-2.0
"""A desk's look, link previews, markup for search engines, and error pages."""

import json
import os
import pathlib
import re
import struct
import zlib
from xml.etree import ElementTree

from driver import check, main, new_ledger, request
from integration.publishing.drafts import refuses_key, write_claim, write_verdict
from integration.room.public import ReadingRoom

URL = "https://a.example/checks/"
BROWSER = {"Accept": "text/html,*/*;q=0.8"}


def png(width, height, padding=0):
    def chunk(name, data):
        return (struct.pack(">I", len(data)) + name + data +
                struct.pack(">I", zlib.crc32(name + data)))
    head = struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", head) +
            chunk(b"tEXt", b"Comment\0" + b"x" * padding) +
            chunk(b"IDAT", zlib.compress(bytes((width + 1) * height))) +
            chunk(b"IEND", b""))


def ask(room, path, method="GET", headers=()):
    answer = request(room.address, path, method, headers=headers)
    answer.text = answer.data.decode(errors="replace")
    return answer


def meta(page, name):
    return re.search(f'property="og:{name}" content="(.*?)"', page)[1]


def preview_of(room, path):
    return meta(ask(room, path).text, "image").split(room.address)[1]


def reviews_in(page):
    return [json.loads(text) for text in
            re.findall(r'ld\+json">(.*?)</script>', page, re.DOTALL)]


def a_look_dresses_only_its_own_room(folder, start):
    room = ReadingRoom(folder, start)
    logo = pathlib.Path(folder, "logo.png")
    claim = write_claim(room, "Slow.")
    write_verdict(room, claim, "false", "No.")
    proof = f"/api/v1/claims/{claim}/proof"
    small = len(ask(room, proof).data)
    other, _ = room.other_team("Inland", (
        "team", "profile", "--site-name", "Intruder", "--colour", "00ff00"))
    room.run("trust", "add", other)
    check(meta(ask(room, "/").text, "site_name") == "Harbor", "dressed")

    for data, why in ((b"<svg><script>1</script></svg>", "not a whole PNG"),
                      (png(8, 8)[:-1], "not a whole PNG"),
                      (png(1025, 1), "too large"), (png(8, 8, 25000), "too large")):
        logo.write_bytes(data)
        refuses_key(room, why, "harbor", "team", "profile", "--logo", str(logo))
    refuses_key(room, "six hexadecimal", "harbor", "team", "profile", "--colour=red")
    logo.write_bytes(png(64, 64, 24000))
    room.by("harbor", "team", "profile", "--logo", str(logo), "--name", "Port")
    room.by("harbor", "team", "profile", "--site-name", "<b>Facts", "--colour=#ffff00")
    for path in "/", f"/desks/{room.team}/", f"/claim/{claim}/?as_of=2999-01-01":
        page = ask(room, path).text
        check("&lt;b&gt;Facts" in page and "colour-ffff00.css" in page, page)
    check("Facts" in ask(room, "/feed.atom").text, "the feed has another name")
    answer = ask(room, "/" + re.search(r"look/logo-\w+.png", page)[0])
    check(answer.data == logo.read_bytes(), "another logo")
    check(answer.getheader("Content-Type") == "image/png", answer.headers)
    check(len(ask(room, proof).data) < small + 1000, "the proof has the logo")

    room.run("site", str(room.site), "--title", "Set", "--team", room.team)
    page = (room.site / "index.html").read_text()
    check(meta(page, "site_name") == "Set", page)
    check(len(list(room.site.glob("look/*"))) == 3, "logo, colour and preview")
    room.by("harbor", "team", "profile", "--unset=logo", "--unset=site-name")
    page = ask(room, f"/desks/{room.team}/").text
    check(meta(page, "site_name") == "Port" and "<img" not in page, page)
    check(ask(room, "/look/logo-0.png").status == 404, "the logo stays")


def a_related_claim_shows_who_disagrees(folder, start):
    room = ReadingRoom(folder, start)
    claim, related = (write_claim(room, text) for text in ("One.", "Two."))
    write_verdict(room, related, "false", "No.")
    room.by("cyd", "link", claim, "repeats", related)
    other, _ = room.other_team("Inland", (
        "verdict", "add", related, "--rating", "true", "--rationale", "Yes."))
    room.run("trust", "add", other)
    section = ask(room, f"/claim/{claim}/").text.split(f"claim/{related}/")[1]
    check(re.search("False.*Inland.*disagrees", section.split("</li>")[0]), section)


def a_preview_follows_its_check(folder, start):
    room = ReadingRoom(folder, start)
    claims = [write_claim(room, text) for text in ("One.", "Two.")]
    verdicts = [write_verdict(room, claim, "false", "No.") for claim in claims]
    first, second = (preview_of(room, f"/claim/{claim}/") for claim in claims)
    false = ask(room, first).data
    check(struct.unpack(">II", false[16:24]) == (1200, 630), false[:24])
    check(ask(room, second).data == false, "it depends on the claim")
    check(ask(room, preview_of(room, "/")).data != false, "no neutral picture")

    write_verdict(room, claims[0], "true", "Yes.", "--supersedes", verdicts[0])
    now = preview_of(room, f"/claim/{claims[0]}/")
    check(now != first, "the address stays")
    check(ask(room, first).data == ask(room, now).data != false, "an old finding")
    check(ask(room, first + "?as_of=2999-01-01").status == 404, "a past one")
    room.run("site", str(room.site), "--url", URL, "--lang", "en")
    check([(room.site / at[1:]).exists() for at in (first, now)] == [False, True],
          "the files are others")

    room.run("hide", claims[0])
    room.run("erase", claims[1], "--reason", "Private.", "--yes")
    room.by("harbor", "team", "profile", "--hold", "yes")
    draft = write_claim(room, "Three.")
    for path in now, second, second.replace(claims[1], draft):
        check(ask(room, path).status == 404, path)
    check("claim1" not in ask(room, "/sitemap-1.xml").text, "it is listed")
    room.run("site", str(room.site), "--url", URL, "--lang", "en")
    check(not list(room.site.glob("claim/*/*.png")), "a picture stays")


def a_plain_picture_stands_in_until_one_can_be_drawn(folder, _):
    room = ReadingRoom(folder)
    pathlib.Path(folder, "libpangocairo-1.0.so.0").write_text("broken")
    done = room.attempt("site", str(room.site), "--lang=en",
                        env=dict(os.environ, LD_LIBRARY_PATH=folder))
    check(done.returncode == 0 and "libpangocairo-1.0-0" in done.stderr, done)
    [file] = room.site.glob("look/*.png")
    plain = file.read_bytes()
    room.run("site", str(room.site), "--lang=en")
    drawn = file.read_bytes()
    file.write_bytes(drawn[:-1])
    room.run("site", str(room.site), "--lang=en")
    check(file.read_bytes() == drawn != plain, "a stand-in or cut picture stays")


def search_engines_get_the_rooms_own_checks(folder, start):
    room = ReadingRoom(folder, start)
    own, article, theirs, withdrawn = (write_claim(room, f"{n}.") for n in "ABCD")
    write_verdict(room, own, "false", '</script> href="')
    write_verdict(room, article, "false", "No.", "--review-url", "https://paper.example/1")
    room.by("ben", "retract", withdrawn, "--reason", "Twice.")
    other, _ = room.other_team("Inland", (
        "verdict", "add", theirs, "--rating", "true", "--rationale", "So."))
    room.run("trust", "add", other)
    home = f"http://{room.address}/"
    [review] = reviews_in(ask(room, f"/es/claim/{own}/").text)
    check(review["url"] == f"{home}claim/{own}/", review)
    for path in f"{article}/", f"{theirs}/", f"{own}/?as_of=2999-01-01":
        check(not reviews_in(ask(room, "/claim/" + path).text), path)

    def places(path):
        return {place.text.removeprefix(home) for place in ElementTree.fromstring(
            ask(room, path).data).iterfind(".//{*}loc")}

    check(f"Sitemap: {home}sitemap.xml" in ask(room, "/robots.txt").text, "robots")
    check(places("/sitemap.xml") == {"sitemap-1.xml"}, "the index")
    check(places("/sitemap-1.xml") ==
          {"", *(f"claim/{claim}/" for claim in (own, article, theirs))}, "the map")
    for name in "0", "01", "2", "", "x":
        check(ask(room, f"/sitemap-{name}.xml").status == 404, name)


def a_static_site_keeps_its_owners_files(folder, _):
    room = ReadingRoom(folder)
    room.run("site", str(room.site), "--url", URL)
    check(f'href="{URL}assets/room.css"' in (room.site / "404.html").read_text(),
          "404.html depends on its address")
    check((room.site / "sitemap-1.xml").exists(), "no sitemap")
    names = "robots.txt", "404.html", "sitemap.xml"
    for name in names:
        (room.site / name).write_text("mine")
    room.run("site", str(room.site))
    check({(room.site / name).read_text() for name in names} == {"mine"}, "lost")


def browsers_get_errors_as_pages(folder, start):
    room = ReadingRoom(folder, start)
    room.by("harbor", "team", "profile", "--site-name", "Facts")
    desk = f"/desks/{room.team}"
    for status, method, path in ((400, "GET", "/fr/?as_of=x"),
                                 (400, "GET", f"{desk}/fr/%ff"),
                                 (400, "GET", "/fr/search/?q=%e9"),
                                 (404, "GET", "/assets/nothing.js"),
                                 (405, "DELETE", "/list/"),
                                 (414, "GET", "/fr/?" + "x" * 13000)):
        french = {} if "/fr/" in path else {"Accept-Language": "xx, fr-CA;q=0.5"}
        page = ask(room, path, method, BROWSER | french)
        check(page.status == status and '<html lang="fr"' in page.text and
              "Facts" in page.text, page.text)
        check(json.loads(ask(room, path, method).text)["status"] == status, path)
    answer = ask(room, "/api/v1/claims?utm=%e9", headers=BROWSER)
    check(json.loads(answer.text)["status"] == 400, answer.text)
    check(ask(room, "/?utm=caf%E9&%E9", headers=BROWSER).status == 200, "Latin-1")

    for _ in range(11):
        answer = ask(room, "/ar/", "POST", BROWSER | {"X-Forwarded-For": "192.0.2.1"})
    check(answer.status == 429 and 'dir="rtl"' in answer.text, answer.text)
    check(30 < int(answer.getheader("Retry-After")) <= 61, answer.headers)


def a_language_is_one_file(folder, start):
    room = new_ledger(folder, "room")
    files = pathlib.Path(room.path, "languages")
    site = pathlib.Path(folder, "site")
    files.mkdir()

    def languages(*options):
        room.run("site", str(site), *options)
        return {file.stem for file in site.glob("assets/messages/*")}

    for name, text, why in (
            ("it.json", '{\n"language": }', "it.json: Line 2"),
            ("it.json", "[]", "one object"),
            ("it.json", "{}", 'Add "language"'),
            ("es.json", '{"quoted": "{texto}"}', '"quoted" must have the same'),
            ("es.json", '{"quoted": 1}', '"quoted" must be a text'),
            ("es.json", '{"search": "\\u202e"}', "control character"),
            ("es.json", '{"language.direction": "up"}', '"ltr" or "rtl"'),
            ("api.json", '{"language": "API"}', "its language's tag")):
        (files / name).write_text(text)
        done = room.attempt("site", str(site))
        check(done.returncode == 3 and why in done.stderr, done)
        (files / name).unlink()
    (files / "pt-BR.json").write_text('\ufeff{"language": "<i>", "newer": "x"}')
    check(languages() == {"en", "de"}, "a language came unasked")
    check(languages("--lang=ar", "--lang=pt-BR") == {"en", "ar", "pt-BR"}, "others")
    check("Latest checks" in (site / "pt-BR/index.html").read_text(), "no English")
    check("pt-BR" in room.attempt("site", str(site), "--lang=it").stderr, "no list")
    for tag, own, one in (("it", {}, "What one desk found"), ("ru", {}, None),
                          ("nl", {"claim.found": "{count} redacties"}, None)):
        (files / f"{tag}.json").write_text(json.dumps({"language": tag, **own}))
        languages(f"--lang={tag}")
        words = json.loads((site / f"assets/messages/{tag}.json").read_text())
        check(words.get("claim.found.one") == one, tag)

    (files / "es.json").write_text('{"front.title": "Nuevo", "quoted": "x"}')
    node = start(room, "--http", "127.0.0.1:0")
    room.address = node.http_address()
    node.wait("language-wrong", file=str(files / "es.json"))
    page = ask(room, "/es/").text
    check(all(text in page for text in ("Nuevo", "Buscar", "&lt;i&gt;")), page)
    (files / "es.json").write_text('{"front.title": "Otro"}')
    node.reload()
    check("Otro" in ask(room, "/es/").text, "the file was not read again")


main([a_look_dresses_only_its_own_room, a_preview_follows_its_check,
      a_related_claim_shows_who_disagrees,
      a_plain_picture_stands_in_until_one_can_be_drawn,
      search_engines_get_the_rooms_own_checks,
      a_static_site_keeps_its_owners_files, browsers_get_errors_as_pages,
      a_language_is_one_file])
