# SPDX-License-Identifier: Apache-2.0
"""Programs that were built with none of the optional libraries.

It also runs on a bare Debian, so it uses only Python's standard library.
"""

import gzip
import pathlib
import re

from driver import SOURCE, check, free_port, main, new_desk, new_ledger, until

ROOT = pathlib.Path(SOURCE)
SAMPLE = ROOT / "samples/rare-earths-thread"
PICTURE = ROOT / "web/assets/pages/preview.png"
ZIP = ROOT / "tests/fuzz/corpus/thread/whatsapp.zip"


def check_names(package, said):
    advice = f"lacks the package {package}; install it and build Assay again"
    check(advice in " ".join(said.split()), f"no {package}: {said}")


def warc(coding):
    answer = ("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n"
              f"Content-Encoding: {coding}\r\n\r\npacked")
    return ("WARC/1.1\r\nWARC-Type: response\r\n"
            "WARC-Target-URI: https://example.org/\r\n"
            "WARC-Date: 2024-01-01T00:00:00Z\r\n"
            "Content-Type: application/http; msgtype=response\r\n"
            f"Content-Length: {len(answer)}\r\n\r\n{answer}\r\n\r\n").encode()


def three_nodes_sync_the_sample(folder, start):
    harbor = new_ledger(folder, "harbor")
    teams = [harbor.new_team(f"{key.title()} Desk (sample)", key=key)
             for key in ("harbor", "inland")]
    coast = new_ledger(folder, "coast").trust(*teams)
    valley = new_ledger(folder, "valley").trust(*teams)
    start(harbor, "--allow=open")
    start(coast, "--allow=open", "--peer", harbor.node.address())
    start(valley, "--allow=open", "--peer", coast.node.address())

    loaded = harbor.run("load", SAMPLE / "manifest.json")
    ids = dict(re.findall(r"^(\S+) +(\S+)$", loaded, re.M))
    harbor.run("room", "release", ids["thread"])

    for ledger, key in ((harbor, "asml-magnets"), (coast, "ai-roi-95"),
                        (valley, "mountain-pass")):
        ledger.node.wait_for_records(harbor.json("stats")["records"])
        until(lambda: "quote found" in ledger.run("chain", ids[key]),
              "the saved page arrives")
        chain = ledger.run("chain", ids[key])
        check("verdict1" in chain and "source1" in chain, chain)
        print(chain, end="\n\n")
    for ledger in harbor, coast, valley:
        ledger.node.end()


def commands_name_their_package(folder, _start):
    """Expat, libheif and Pango come into play only after another library."""
    desk = new_desk(folder)
    claim = desk.add_claim("The ferry is free.")
    url = f"http://127.0.0.1:{free_port()}/"
    gzipped = desk.write("a.warc.gz", gzip.compress(warc("identity")))
    brotli = desk.write("brotli.warc", warc("br"))
    zstd = desk.write("zstd.warc", warc("zstd"))
    desk.add_verdict(claim, "true", "The timetable says so.")

    for package, *words in (
            ("libcurl4-openssl-dev", "capture", url),
            ("libsqlite3-dev", "imports", "visit", url),
            ("zlib1g-dev", "capture", "--warc", gzipped),
            ("libbrotli-dev", "capture", "--warc", brotli),
            ("libzstd-dev", "capture", "--warc", zstd),
            ("libzip-dev", "import", desk.write("a.xlsx", ZIP.read_bytes())),
            ("libzip-dev", "thread", ZIP),
            ("libseccomp-dev", "thread", desk.write("a.pdf", b"%PDF-1.4\n")),
            ("libgd-dev", "similar", PICTURE),
            ("libstemmer-dev", "search", "ferry"),
            ("libstemmer-dev", "chain", "ferry is free"),
            ("libstemmer-dev", "thread", SAMPLE / "thread.txt"),
            ("libxlsxwriter-dev", "export", "--xlsx", "-o", f"{folder}/b.xlsx")):
        check(desk.attempt(*words).returncode > 1, f"{words}: {desk.said}")
        check_names(package, desk.said)
    check(not (desk.path / "search").exists(), "an index was made")


def a_proof_is_verified_although_no_room_can_be_asked(folder, _start):
    desk, proof = new_desk(folder), f"{folder}/a.proof"
    desk.run("prove", desk.add_claim("The ferry is free."), "-o", proof)
    report = desk.json("verify", proof, "--room", f"http://127.0.0.1:{free_port()}/", code=4)
    check(report["is_good"], report)
    check_names("libcurl4-openssl-dev", desk.said)


def a_refused_import_leaves_nothing_to_erase(folder, _start):
    desk = new_desk(folder)
    desk.attempt("import", f"http://127.0.0.1:{free_port()}/", "--allow-private")
    check_names("libsqlite3-dev", desk.said)
    desk.run("erase", desk.add_claim("The ferry is free."), "--reason", "A test.")
    check("may still be on the disk" not in desk.said, desk.said)


def commands_say_what_they_have_not_read(folder, _start):
    desk = new_desk(folder)
    desk.run("blackout", desk.add_claim("Ann Lee rides for free."), "--words", "Ann Lee")
    check_names("libseccomp-dev", desk.said)
    desk.run("capture", ZIP)
    check_names("libzip-dev", desk.said)
    check("0 posts" not in desk.said, desk.said)
    desk.attempt("chain", "rides for free")
    check("SQLite" in desk.said and "assay list claims" in desk.said, desk.said)


def a_node_names_its_packages(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")

    check_names("libstemmer-dev", node.wait("index-failed")["reason"])
    check_names("libseccomp-dev", str(node.wait_for_condition("sandbox")))
    check_names("libstemmer-dev", node.get("/search/?q=ferry")[1].decode())
    check("libseccomp2" not in desk.attempt("status").stdout, "the wrong package")
    node.end()


main([three_nodes_sync_the_sample, commands_name_their_package,
      a_proof_is_verified_although_no_room_can_be_asked,
      a_refused_import_leaves_nothing_to_erase, commands_say_what_they_have_not_read,
      a_node_names_its_packages])
