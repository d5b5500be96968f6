# SPDX-License-Identifier: Apache-2.0
"""Pages from WARC and WACZ files, sound and damaged. With --long, also the limit
of a million documents. With --real, only the files of other tools."""
import base64
import gzip
import hashlib
import json
import os
import random
import signal
import subprocess
import sys
import zipfile
from unittest import mock

from driver import check, main, real_data, until, web
from driver.helpers import files_of, stopped_helper
from integration.capture.archives import (PNG, SITE, record, response, screenshot, sha1,
                                          sha256, wacz)
from integration.capture.capturing import CaptureSetup

MIB = 1024 * 1024
A, B, C = (response("/" + name, name.encode()) for name in "abc")


def take(desk, archive, *options, code=0):
    """The documents that are saved, and what is said."""
    option = "--wacz" if archive.startswith(b"PK") else "--warc"
    ids, said = desk.run_capture(option, desk.write("archive", archive), *options,
                                 code=code)
    return [desk.bytes(desk.json("show", id)) for id in ids.split()], said


def check_named(said, reasons):
    for name, why in reasons.items():
        check(any(name in line and why in line for line in said.splitlines()),
              f"{name}, {why}: {said}")


def what_wget_wrote_goes_in(folder, _start):
    desk = CaptureSetup(folder, {
        "/old": web.redirect("news/../new"),
        "/new": web.answer(b"5\r\nFerry\r\n0\r\n\r\n", Content_Length=None,
                           Transfer_Encoding="chunked", Set_Cookie="a=secret",
                           Content_Type="text/html")})
    url = desk.web.url("/old")
    subprocess.run(["wget", "--no-config", "--no-proxy", "-q", "--warc-file=w",
                    url], cwd=folder, check=True)
    path = os.path.join(folder, "w.warc.gz")
    id, said = desk.run_capture("--warc", path, "--url", url)
    page, warc = desk.captures()
    check("Skipped" not in said and desk.bytes(page) == b"Ferry", said)
    check(page["body"]["url"] == desk.web.url("/new"), page)
    check("web archive by Wget/" in page["body"]["tool"], page)
    check(len(web.read_warc(desk.bytes(warc))) == 3, warc)
    check(b"secret" not in desk.bytes(warc), "a cookie was kept")
    # Neither the same file nor our own WARC file adds a second capture.
    for again in (path, desk.write("own.warc", desk.bytes(warc))):
        check(desk.run_capture("--warc", again)[0] == id, again)


def pages_are_chosen(folder, _start):
    desk = CaptureSetup(folder)
    archive = b"".join([
        response("/", b"new", WARC_Date="2025-01-01T00:00:00Z"),
        response("/", b"old"), response("/same", b"old", kind="revisit"),
        response("/style", b"p{}", "Content-Type: text/css"),
        response("/gone", b"gone", status=404),
        response("/part", b"pa", status=206),
        response("/loop", b"", "Location: loop", status=302),
        record("resource", SITE + "/fähre", b"text", Content_Type="text/plain")])
    for options, documents in (
            ((), b"new old old text"), (("--all",), b"new old old p{} text"),
            (("--url", "https://NEWS.example#top"), b"new"),
            (("--url", SITE, "--all"), b"new old"),
            (("--url", SITE + "/f%C3%A4hre"), b"text")):
        taken = take(desk, archive, *options)
        check(taken[0] == documents.split(), f"{options}: {taken}")
    body = desk.captures()[0]["body"]
    check(body["captured_at"] == "2025-01-01T00:00:00Z", body)
    said = take(desk, archive, "--url", SITE + "/gone", code=1)[1]
    check("no copy of" in said and SITE + "/\n" in said, said)
    said = take(desk, archive, "--url", SITE + "/loop", code=3)[1]
    check("20 redirects" in said, said)
    login = response("/in", b"", "Location: https://ann:madeup@a.example/",
                     status=302)
    said = take(desk, login, "--url", SITE + "/in", code=3)[1]
    check("password" in said, said)


def digests_and_codings_of_all_writers_are_read(folder, _start):
    chunks, chunked = b"1;x\r\na\r\n0\r\n\r\n", "Transfer-Encoding: chunked"
    forms = [(b"a", "X: y", f"{name}:" + encode(
        hashlib.new(name.replace("-", ""), b"a").digest()).decode())
        for name, encode in (("md5", base64.b32encode),
                             ("SHA-256", base64.b64encode),
                             ("sha512", base64.urlsafe_b64encode))]
    forms += [(chunks, chunked, sha1(chunks)), (chunks, chunked, sha1(b"a")),
              (b"a", chunked, sha1(b"a"))]
    forms += [(body, "Content-Encoding: " + name, sha256(body)) for name, body in (
        ("br", b"\x0b\0\x80a\x03"), ("zstd", b"\x28\xb5\x2f\xfd\x20\1\x09\0\0a"))]
    documents, said = take(CaptureSetup(folder), b"".join(
        response(f"/{i}", body, field, WARC_Payload_Digest=digest,
                 WARC_Block_Digest=None)
        for i, (body, field, digest) in enumerate(forms)))
    check(documents == [b"a"] * len(forms) and "digest" not in said, said)


def damaged_records_are_named_and_skipped(folder, _start):
    documents, said = take(CaptureSetup(folder), b"".join([
        A, response("/block", b"20 minutes").replace(b"20 m", b"30 m"),
        response("/payload", b"x", WARC_Payload_Digest=sha1(b"y")),
        response("/short", b"x", Content_Length=9), B,
        response("/long", b"x", Content_Length=99),
        response("/far", b"x", Content_Length=10**17),
        response("/huge", b"x", Content_Length=2**64 + 44),
        response("/minus", b"x", Content_Length=-1),
        response("/date", b"x", WARC_Date="2024-02-30T00:00:00Z"),
        response("/half", b"x", WARC_Truncated="length"),
        response("/chunks", b"9\r\nx", "Transfer-Encoding: chunked"),
        response("/gzip", b"xyz", "Content-Encoding: gzip"),
        response("/bomb", gzip.compress(bytes(MIB)) * 99, "Content-Encoding: gzip"),
        response("/lost", b"z", kind="revisit"), C,
        response("/cut", b"x" * 99)[:-50]]))
    check(documents == [b"a", b"b", b"c"], said)
    check_named(said, {
        "/block": "block digest", "/payload": "payload digest",
        "/short": "length", "/long": "length", "/far": "length",
        "/huge": "header", "/minus": "header", "/date": "its date",
        "/half": "only a part", "/chunks": "only a part", "/gzip": "damaged",
        "/bomb": "64 MiB", "/lost": "earlier copy", "/cut": "cut off",
        "/c ": "could be a part"})


def a_record_inside_a_page_is_no_record(folder, _start):
    outer = response("/outer", b"\r\n\r\n" + B, WARC_Block_Digest=sha1(b""))
    check(take(CaptureSetup(folder), outer + A)[0] == [b"a"], "a page made up another")


def damaged_gzip_members_are_named_and_skipped(folder, _start):
    desk = CaptureSetup(folder)
    noise = random.Random(1).randbytes(600000)
    large = response("/large", noise)
    a, middle, c = map(gzip.compress, (A, large, C))
    for archive, documents in (
            (a + middle[:300000] + c, [b"a", b"c"]),
            (a + middle[:-8] + bytes(8) + c, [b"a", b"c"]),
            (a + middle[:-9], [b"a"]),
            (gzip.compress(A + large)[:-99], [b"a"])):
        taken, said = take(desk, archive)
        check(taken == documents, said)
        check_named(said, {"/large": "Skipped"})
    check(take(desk, a + middle + c)[0] == [b"a", noise, b"c"], "sound members")


def a_wacz_file_gives_title_and_picture(folder, _start):
    desk = CaptureSetup(folder)
    members = {"archive/a.warc.gz": gzip.compress(A),
               "archive/0.warc": screenshot("/a"), "pages/pages.jsonl":
               b"{}\n" + json.dumps({"url": SITE + "/a", "title": "Ä"}).encode()}
    with mock.patch("zipfile.ZIP64_LIMIT", 0):
        zip64 = wacz(members)
    for archive in (zip64, wacz(members), wacz(members, (), zipfile.ZIP_DEFLATED)):
        documents, said = take(desk, archive)
        check(documents == [b"a"] and "Skipped" not in said, said)
    # Stored members are read where they are.
    desk.run_capture("--wacz", desk.write("stored", wacz({"archive/a.warc": A})),
                     TMPDIR=os.path.join(folder, "missing"))
    page, _, picture = desk.captures()
    check(page["body"]["title"] == "Ä" and desk.bytes(picture) == PNG, page)


def damaged_wacz_members_are_named_and_skipped(folder, _start):
    archive = wacz({"archive/changed.warc": B, "archive/lost.warc": B,
                    "archive/crc.warc": b"rotten", "archive/text.warc": b"Hi",
                    "archive/a.warc": A + B[:-9]},
                   {"archive/changed.warc": C, "archive/lost.warc": None,
                    "archive/../added.warc": C}).replace(b"rotten", b"ROTTEN")
    documents, said = take(CaptureSetup(folder), archive)
    check(documents == [b"a"], said)
    check_named(said, {"changed.warc": "its hash", "lost.warc": "missing",
                       "crc.warc": "checksum", "text.warc": "not a WARC",
                       "added.warc": "does not list", "2 of archive/a": "cut"})


def hopeless_archives_are_refused(folder, _start):
    desk = CaptureSetup(folder)
    members = {"archive/a.warc": A}
    for archive, words in (
            (b"", "not a WARC"), (gzip.compress(b"<p>Hi"), "not a WARC"),
            (wacz(members)[:-30], "cut off"),
            (wacz(members, {"datapackage.json": None}), "missing or damaged"),
            (wacz(members, {"datapackage.json": '{"resources":[]}'}), "changed"),
            (wacz({str(i): b"" for i in range(10001)}), "10,000 files"),
            (b"WARC/1.1\r\n\r\n" * 10**6, "1,000 damaged"),
            (gzip.compress(bytes(MIB)) * 1000, "100 times"),
            (A * 10001, "10,000 documents")):
        said = take(desk, archive, code=3)[1]
        check(words in said, said[-500:])
    path = desk.write("sparse", A)
    os.truncate(path, 10**10)
    check("4 GiB" in desk.run_capture("--warc", path, code=3)[1], "10 GB were read")
    check(desk.count() == 0 and not os.listdir(desk.temporary), "leftovers")


def a_million_tiny_records_are_passed(folder, _start):
    tiny = b"WARC/1.1\r\nContent-Length:0\r\n\r\n\r\n\r\n"
    check(take(CaptureSetup(folder), tiny * 10**6 + A)[0] == [b"a"], "the page is lost")


def the_reader_has_no_ledger_and_may_be_ended(folder, _start):
    """The command's messages fill a pipe, and its reader's another, so both wait."""
    desk = CaptureSetup(folder)
    damaged = response("/" + "x" * 200, b"sound").replace(b"sound", b"wrong")
    path = desk.write("archive", damaged * 999 + A)
    for is_interrupted, words in (True, "interrupted"), (False, "ended early"):
        with desk.spawn("capture", "--warc", path) as command:
            reader = until(lambda: stopped_helper(command.pid, "assay-archive"),
                           "the reader is confined")
            files = files_of(reader)
            if is_interrupted:
                command.send_signal(signal.SIGINT)
            else:
                os.kill(int(reader.name), signal.SIGKILL)
            said = " ".join(command.communicate()[1].split())
        check(".mdb" not in files, files)
        check("libz.so" in files, "in the sandbox, only the system's zlib would be found")
        check(words in said and command.returncode and not reader.exists(), said[-500:])
    check(desk.count() == 0, "a page was saved")


def a_million_documents_are_the_limit(folder, _start):
    tiny = record("resource", SITE, b"", WARC_Block_Digest=None)
    said = take(CaptureSetup(folder), tiny * 10**6 + A, code=3)[1]
    check("1,000,000 documents" in said, said)


def files_of_other_tools_go_in(folder, _start):
    """The test files of warcio and py-wacz."""
    desk = CaptureSetup(folder)
    for name, words, skipped in (
            ("warc/example.warc", b"Example Domain", 0),
            ("warc/example.warc.gz", b"Example Domain", 0),
            ("warc/example-resource.warc.gz", b"Example Domain", 0),
            ("warc/example-wget-bad-target-uri.warc.gz", b"Example Domain", 0),
            ("warc/example-iana.org-chunked.warc", b"Assigned Numbers", 0),
            ("warc/example-digest.warc", None, 1),
            ("warc/example-trunc.warc", None, 1),
            ("wacz/example-iana.warc", b"Example Domain", 0),
            ("wacz/valid_example_1.wacz", b"Example Domain", 0),
            ("wacz/valid_signed_example_1.wacz", b"Example Domain", 0),
            ("wacz/invalid_example_1.wacz", None, 1)):
        documents, said = take(desk, real_data.path(name).read_bytes(),
                               code=0 if words else 3)
        check(said.count("Skipped") == skipped, f"{name}: {said}")
        check(words is None or words in documents[0], name)


if __name__ == "__main__":
    main([files_of_other_tools_go_in] if "--real" in sys.argv else [
        what_wget_wrote_goes_in,
        pages_are_chosen,
        digests_and_codings_of_all_writers_are_read,
        damaged_records_are_named_and_skipped,
        a_record_inside_a_page_is_no_record,
        damaged_gzip_members_are_named_and_skipped,
        a_wacz_file_gives_title_and_picture,
        damaged_wacz_members_are_named_and_skipped,
        hopeless_archives_are_refused,
        the_reader_has_no_ledger_and_may_be_ended,
        a_million_tiny_records_are_passed,
    ] + [a_million_documents_are_the_limit] * ("--long" in sys.argv))
