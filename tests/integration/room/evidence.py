# SPDX-License-Identifier: Apache-2.0
"""Who gets a check's pictures and recordings, and what the commands refuse."""

import io
import json
import re
import subprocess

from PIL import Image

from driver import check, main
from integration.publishing.drafts import refuses_key
from integration.room.public import ReadingRoom

AUTHOR = "Pia Shutterby"


def picture(room, colour="blue"):
    """A photo that lies on its side, with its author in the metadata."""
    file = room.site.with_name(f"{colour}.jpg")
    exif = Image.Exif()
    exif[0x0112], exif[0x013B] = 6, AUTHOR
    Image.new("RGB", (900, 600), colour).save(file, exif=exif)
    return room.by("ben", "capture", str(file))


def video(room, *options):
    file = room.site.with_name("flood.webm")
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i",
                    "testsrc=s=64x48:d=3:r=2", *options, "-y", file], check=True)
    return room.by("ben", "capture", str(file))


def add_claim(room, *words):
    return room.by("ben", "claim", "add", "--text", "A.", *words)


def add_source(room, claim, *words):
    return room.by("ben", "source", "add", claim, "--stance", "refutes", *words)


def files_of(room, claim, query=""):
    """What a page loads, by the ends of the addresses."""
    html = room.get(f"/claim/{claim}/{query}")[1].decode()
    paths = re.findall(r'(?:src|poster)="[./]*(claim/[^"?#]*)', html)
    return {re.sub(r".*/capture1\w+", "", path): "/" + path for path in paths}


def the_checked_picture_never_goes_out_bare(folder, start):
    room = ReadingRoom(folder, start)
    meme, chart = picture(room), picture(room, "green")
    claim = add_claim(room, "--capture", meme, "--show", "picture")
    add_source(room, claim, "--capture", picture(room), "--show", "picture")
    add_source(room, claim, "--capture", chart, "--show", "picture")
    room.by("ben", "verdict", "add", claim, "--rating", "false", "--markdown",
            "--rationale", f"![The meme]({meme})")
    room.run("site", str(room.site))
    html = room.get(f"/claim/{claim}/")[1].decode()
    paths = re.findall(r'<img [^>]*src="[./]*(claim/[^"?]*)', html)
    check(len(paths) == 4, paths)
    check("Claim: \u2068A.\u2069" in html, "the band's quote has no direction of its own")
    for path in paths:
        status, body = room.get("/" + path)
        check(status == 200 and body == (room.site / path).read_bytes(), path)
        image = Image.open(io.BytesIO(body))
        red, green, _ = image.getpixel((4, image.height - 8))
        check(image.size == (600, 900) and (red > green + 50) == (chart not in path), path)
    room.shows([], but_not=[AUTHOR])
    for name in f"{meme}.jpeg", f"{meme}-1.jpg", f"{meme}-00.jpg", f"{meme}.", meme:
        check(room.get(f"/claim/{claim}/evidence/{name}")[0] == 404, name)
    check(not files_of(room, claim, "?as_of=2999-01-01"), "the past has pictures")
    room.by("cyd", "retract", claim, "--reason", "A minor.")
    check({room.get("/" + path)[0] for path in paths} == {404}, "a withdrawn check")


def only_what_the_author_chose_is_served(folder, start):
    room = ReadingRoom(folder, start)
    flood = video(room)
    claim = add_claim(room, "--capture", flood, "--moment", "0:02", "--show", "picture")
    files = files_of(room, claim)
    check(list(files) == ["-2.jpg"] and room.get(files["-2.jpg"])[0] == 200, files)
    whole = files["-2.jpg"].replace("-2.jpg", ".webm")
    for path in whole, files["-2.jpg"].replace("-2.", "-1."):
        check(room.get(path)[0] == 404, path)
    refuses_key(room, "ends at 0:03", "ben", "claim", "add", "--text", "B.",
                "--capture", flood, "--moment", "3")
    source = add_source(room, claim, "--capture", flood, "--show", "player")
    check(room.get(whole)[1] == room.site.with_name("flood.webm").read_bytes(), whole)
    room.by("cyd", "retract", source, "--reason", "Too much.")
    check(room.get(whole)[0] == 404, "a withdrawn source has its player")
    room.by("ben", "verdict", "add", claim, "--rating", "false", "--rationale", "No.")
    better = room.by("ben", "claim", "correct", claim, "--url", "https://a.example/",
                     "--add-place")
    check(len(room.json("chain", better)["claim"]["places"]) == 2, "a place is lost")
    check(room.get(files["-2.jpg"])[0] == 200, "the old link has lost its still")
    still = files_of(room, better)["-2.jpg"]
    old, new = (room.get(f"/claim/{id}/")[1] for id in (claim, better))
    check(b'"ClaimReview"' in new and old == new, "the old address has another page")
    room.by("cyd", "retract", flood, "--reason", "Not ours.")
    check(room.get(still)[0] == 404, "a withdrawn copy has its still")


def a_takedown_brings_no_picture_back(folder, start):
    room = ReadingRoom(folder, start)

    def corrected(colour):
        meme = picture(room, colour)
        old = add_claim(room, "--capture", meme, "--show", "picture")
        path = files_of(room, old)["-0.jpg"]
        better = room.by("ben", "claim", "correct", old, "--url", f"https://{colour}.example/")
        return old, better, meme, path

    for colour, *words in ("red", "hide"), ("blue", "retract", "--reason", "Wrong."):
        old, better, _, path = corrected(colour)
        listed = room.get("/sitemap.xml")[1] + room.get("/sitemap-1.xml")[1]
        check(old.encode() not in listed and better.encode() in listed, listed)
        room.by("cyd", words[0], better, *words[1:])
        check(not files_of(room, old) and room.get(path)[0] == 404, words)
    old, better, meme, _ = corrected("green")
    add_source(room, better, "--capture", meme, "--show", "picture")
    path = files_of(room, better)["-0.jpg"]
    room.run("hide", old)
    check(not files_of(room, better) and room.get(path)[0] == 404, "it goes out bare")


def another_copy_of_the_checked_file_gets_the_finding(folder, start):
    room = ReadingRoom(folder, start).keep_files()
    film = video(room, "-metadata", "title=Filmed by Pia")
    claim = add_claim(room, "--capture", film, "--moment", "0", "--show", "player")
    add_source(room, claim, "--capture", film, "--moment", "2", "--show", "picture")
    room.by("ben", "verdict", "add", claim, "--rating", "false", "--rationale", "Old.")
    html = room.get(f"/claim/{claim}/")[1].decode()
    path, = re.findall(r'<img [^>]*src="[./]*(claim/[^"?]*)', html)
    check(film not in html and "The picture that was checked" in html, html)
    check(room.get("/" + path)[0] == 200, path)
    check(room.get("/" + path.replace("-0.jpg", ".jpeg"))[0] == 404, "it goes out bare")


def a_copy_leaves_the_page_with_its_original(folder, start):
    room = ReadingRoom(folder, start).keep_files()
    for number, (command, *options) in enumerate([
            ("hide",), ("erase", "--reason", "Asked."), ("retract", "--reason", "Asked.")]):
        film = video(room, "-metadata", f"title=Take {number}")
        claim = add_claim(room, "--capture", film, "--show", "player")
        paths = files_of(room, claim).values()
        check(paths and all(film not in path for path in paths), paths)
        if command == "retract":
            room.by("ben", command, film, *options)
        else:
            room.run(command, film, *options)
        check({room.get(path)[0] for path in paths} == {404}, command)


def a_source_outlasts_a_wording_but_is_never_the_bare_picture(folder, start):
    room = ReadingRoom(folder, start)

    def loads(claim):
        return re.findall(r"evidence/(capture1\w+)", room.get(f"/claim/{claim}/")[1].decode())

    meme, twin, chart = picture(room), picture(room), picture(room, "green")
    claim, other = (add_claim(room, "--capture", meme, "--show", "picture",
                              "--speaker", name) for name in ("Mia", "Ole"))
    for each in claim, other:
        add_source(room, each, "--capture", twin, "--show", "picture")
    add_source(room, claim, "--capture", chart, "--show", "picture")
    hiding = room.attempt("hide", other).stderr
    check(f"assay hide {meme[:16]}" in hiding, hiding)
    room.run("hide", "--undo", other)
    better = room.by("ben", "claim", "correct", claim, "--speaker", "Max")
    room.by("cyd", "retract", better, "--reason", "Wrong.", "--go-back")
    check(loads(claim) == [chart] and twin in loads(other), loads(claim))
    room.run("erase", meme, "--reason", "Asked.")
    path = f"/claim/{other}/evidence/{twin}-0.jpg"
    check(not loads(other) and room.get(path)[0] == 404, "it goes out bare")


def hiding_names_a_file_that_stays_elsewhere(folder, start):
    room = ReadingRoom(folder, start)
    meme, twin = picture(room), picture(room)
    claim = add_claim(room, "--capture", meme, "--show", "picture")
    add_source(room, claim, "--capture", twin)
    check("Another check" not in room.attempt("hide", claim).stderr, "a false alarm")
    room.run("hide", "--undo", claim)
    add_source(room, add_claim(room, "--speaker", "Ole"), "--capture", twin)
    told = room.attempt("hide", claim).stderr
    check(f"assay hide {meme[:16]}" in told, told)


def a_late_source_has_its_picture(folder, start):
    room = ReadingRoom(folder, start)
    sources = [{"url": f"https://a.example/{n}", "stance": "context"} for n in range(100)]
    manifest = room.site.with_name("many.json")
    manifest.write_text(json.dumps({
        "format": "assay-manifest/1", "claims": [{"text": "A.", "sources": sources}]}))
    room.by("ben", "load", str(manifest))
    claim = room.json("list", "claims")["records"][0]["id"]
    picture(room)
    chart = room.by("ben", "capture", str(room.site.with_name("blue.jpg")),
                    "--media-type", "image/jpg; charset=binary")
    add_source(room, claim, "--capture", chart, "--show", "picture")
    check(room.get(f"/claim/{claim}/evidence/{chart}-0.jpg")[0] == 200, "no picture")


def a_wrong_option_is_explained(folder, _):
    room = ReadingRoom(folder)
    claim, meme = add_claim(room), picture(room)
    url = "--url", "https://a.example/"
    cut = room.site.with_name("cut.jpg")
    cut.write_bytes(room.site.with_name("blue.jpg").read_bytes()[:900])
    huge = room.site.with_name("huge.png")
    Image.new("1", (12000, 12000)).save(huge)
    for why, *words in (
            ("120 megapixels", "--capture", room.by("ben", "capture", str(huge)),
             "--show", "picture"),
            ("needs --capture", *url, "--show", "picture"),
            ("needs --capture", *url, "--interview", "Ida Roe"),
            ("needs --interview", "--capture", meme, "--interview-by", "phone"),
            ("a video or a recording", "--capture", meme, "--show", "player"),
            ("cut short", "--capture", room.by("ben", "capture", str(cut)),
             "--show", "picture"),
            ("picture or player", "--capture", meme, "--show", "all"),
            ("like 1:23", *url, "--moment", "1:75"),
            ("number from 1", *url, "--page", "0")):
        refuses_key(room, why, "ben", "source", "add", claim,
                    "--stance", "refutes", *words)
    add_source(room, claim, "--capture", meme, "--interview", "Ida Roe",
               "--interview-by", "phone", "--interview-on", "2025-05-03", "--page", "4")
    text = room.run("chain", claim)
    check("Phone call with: Ida Roe" in text and "On page: 4" in text, text)


def reasons_are_plain_unless_they_say_otherwise(folder, start):
    room = ReadingRoom(folder, start)
    reasons = "**No.** See [the log](https://port.example/log)."
    pages = []
    for words in (), ("--markdown", "--headline", "It <never> ran"):
        claim = room.by("ben", "claim", "add", "--text", f"Ferry {len(words)} ran.")
        room.by("ben", "verdict", "add", claim, "--rating", "false",
                "--rationale", reasons, *words)
        pages.append(room.get(f"/claim/{claim}/")[1].decode())
    check("**No.** See [the log](<a" in pages[0], pages[0])
    check("<strong>No.</strong>" in pages[1] and ">the log</a>" in pages[1], pages[1])
    check('description" content="It &lt;never&gt; ran"' in pages[1], pages[1])
    check(re.search(r"ran –\s+No. See the log.", room.get("/feed.atom")[1].decode()),
          "the feed has marks")
    check('"No. See the log.' in pages[1], "the ClaimReview has marks")
    found = room.get("/search/?q=log")[1].decode()
    check("No. See the <mark>log</mark>." in found, found)
    check(room.json("search", "never")["hits"], "the headline is not found")

    feed = room.run("export", "--feed", room.team, "--url", "https://harbor.example/")
    check('"It <never> ran"' in json.dumps(json.loads(feed)), feed)
    for name, text in ("a.json", feed), ("a.csv", room.run("export", "--csv")):
        file = room.site.with_name(name)
        file.write_text(text, encoding="utf-8")
        room.by("cyd", "import", str(file), "--own")
        check(len(room.json("chain", claim)["verdicts"]) == 1, f"{name} came in again")


def an_import_keeps_what_a_sheet_lacks(folder, start):
    room = ReadingRoom(folder, start)
    claim = add_claim(room, "--capture", picture(room), "--show", "picture",
                      "--url", "https://a.example/", "--speaker", "Mia Qill")
    room.by("ben", "verdict", "add", claim, "--rating", "false", "--markdown",
            "--headline", "A montage", "--rationale", "**Two** photos.",
            "--review-url", f"https://harbor.example/claim/{claim}/")
    file = room.site.with_name("a.csv")
    file.write_text(room.run("export", "--csv").replace("Qill", "Quill")
                    .replace("photos", "old photos"), encoding="utf-8")
    room.by("cyd", "import", str(file), "--own")
    better = room.json("chain", claim)["replaced_by"]
    html = room.get(f"/claim/{better}/")[1].decode()
    check(files_of(room, better) and "Quill" in html, html)
    check(">A montage</p>" in html and "<strong>Two</strong> old" in html, html)
    file.write_text(room.run("export", "--csv").replace("A montage", "A collage"),
                    encoding="utf-8")
    room.by("cyd", "import", str(file), "--own")
    check(">A collage</p>" in room.get(f"/claim/{better}/")[1].decode(), "no headline")
    file.write_text(room.run("export", "--csv").replace("A collage", "A fake")
                    .replace("old photos", "stills"), encoding="utf-8")
    room.by("cyd", "import", str(file), "--own")
    check(">A fake</p>" in room.get(f"/claim/{better}/")[1].decode(), "it is lost")


main([an_import_keeps_what_a_sheet_lacks, a_takedown_brings_no_picture_back,
      a_late_source_has_its_picture, hiding_names_a_file_that_stays_elsewhere,
      a_source_outlasts_a_wording_but_is_never_the_bare_picture,
      the_checked_picture_never_goes_out_bare,
      another_copy_of_the_checked_file_gets_the_finding,
      a_copy_leaves_the_page_with_its_original,
      only_what_the_author_chose_is_served, a_wrong_option_is_explained,
      reasons_are_plain_unless_they_say_otherwise])
