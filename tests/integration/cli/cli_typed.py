# SPDX-License-Identifier: Apache-2.0
"""Options, standard input, manifests and pages go in as people, Windows and
spreadsheets write them, and every script comes out readable."""
import hashlib
import json
import os
import pathlib
import tempfile
import unicodedata

from driver import attempt

SENTENCE = "Le café coûte 5 € à l’été."
UNICODE = [("\ufeff", "utf-8"), ("\ufeff", "utf-16-le"), ("\ufeff", "utf-16-be")]
UNNAMED = [(SENTENCE, "cp1252"), (SENTENCE, "utf-16-le"), ("Vláda zvýšila daně", "cp1250"),
           ("Мост закрыт", "cp1251"), ("橋は閉鎖", "shift_jis")]


def run(*words, code=0, given=b""):
    done = attempt("--ledger", "ledger", *words, code=code, stdin=given, text=False)
    return done.stdout.decode().strip(), done.stderr.decode()


def assay(*words, **more):
    return run(*words, **more)[0]


def holds(record, **fields):
    body = json.loads(assay("--json", "show", record))["body"]
    assert {name: body.get(name) for name in fields} == fields, body


def save(name, text, mark="", encoding="utf-8"):
    data = (mark + text).replace("\n", "\r\n").encode(encoding)
    pathlib.Path(name).write_bytes(data)
    return data


def manifest(**lists):
    return json.dumps({"format": "assay-manifest/1", **lists},
                      ensure_ascii=False, indent=1)


def load(*options):
    out, said = run("load", "m.json", *options)
    return dict(line.split() for line in out.splitlines()), said


def options_are_converted():
    claim = assay("--as", "ann\r", "claim", "add", "--team", " Desk ", "--text",
                  "One.\r\nTwo. ", "--lang", "pt_BR", "--topic", " tax",
                  "--said", "2024-03-04T10:52+01:00", "--speaker", "Ana\u00a0")
    holds(f" {claim}\r", text="One.\nTwo.", lang="pt-BR", speaker="Ana",
          said="2024-03-04T09:52:00Z", topics=["tax"])
    holds(assay("verdict", "add", claim, "--rating", "Mostly False",
                "--rationale", "No.", "--review-url", "bücher.example/ä "),
          rating="mostly-false",
          review_url="https://xn--bcher-kva.example/%C3%A4")
    profile = assay("team", "profile", "--word", "Mostly False = Hardly ")
    assert '"Hardly"' in assay("--json", "show", profile)
    assert "One." in assay("list", "Claims", "--topic", "tax ", "--limit", "１",
                           "--since", "4 March 2004")
    _, said = run("list", "claims", "--since", "3/4/2024", code=2)
    assert "--since can mean 3 April 2024 or 4 March 2024" in said, said
    _, said = run("list", "claims", "--since", "2004-03-04 10:52")
    assert "read as UTC" in said, said


def quotes_and_paths_keep_their_spaces():
    claim = assay("claim", "add", "--text", "A", "--url", "a.example",
                  "--quote", "-", "--prefix", " before ", given=b" said \r\n")
    shown = assay("--json", "show", claim)
    assert '" before "' in shown and '" said "' in shown, shown
    save("a\\b ", "Text")
    save("m.json", manifest(captures=[{"key": "p", "file": "a\\b "}]))
    holds(load()[0]["p"], size=4)
    holds(assay("capture", "a\\b "), size=4)


def standard_input_is_decoded():
    for form in UNICODE:
        data = save("text", f"{SENTENCE}\nFin.\n", *form)
        holds(assay("claim", "add", "--text", "-", given=data),
              text=f"{SENTENCE}\nFin.")
    for text, encoding in UNNAMED:
        _, said = run("claim", "add", "--text", "-", code=3, given=text.encode(encoding))
        assert "Save it as UTF-8" in " ".join(said.split()), said


def a_manifest_is_read_however_it_was_saved():
    os.mkdir("pages")
    for form in UNICODE:
        page = save("pages/news.php", f"<!doctype html>\n<p>{SENTENCE}", *form)
        digest = hashlib.sha256(page).hexdigest()
        save("m.json", manifest(links=None, captures=[
            {"key": 1, "file": ".\\pages\\news.php", "sha256": digest.upper(),
             "published": 2024, "author": " ", "title": None}], claims=[
            {"key": "c ", "text": f" {SENTENCE}", "said": "25/3/2024",
             "lang": "fr_FR", "topics": ["prix ", ""],
             "places": [{"capture": 1, "quote": SENTENCE, "prefix": ""}],
             "verdicts": [{"key": "v", "rating": False, "rationale": "Non."}]}
        ]), *form)
        ids, said = load()
        assert "not checked" not in said, said
        holds(ids["1"], sha256=digest, published="2024", author=None)
        holds(ids["c"], text=SENTENCE, said="2024-03-25", lang="fr-FR",
              topics=["prix"])
    holds(ids["v"], rating="false")


def another_code_page_is_named():
    for text, encoding in UNNAMED:
        save("m.json", manifest(claims=[{"key": "c", "text": text}]), "",
             encoding)
        assert "--encoding" in run("load", "m.json", code=3)[1]
        holds(load("--encoding", encoding.replace("-le", "le"))[0]["c"], text=text)
    assert "windows-1251" in run("load", "m.json", "--encoding", "x", code=2)[1]
    save("note", "Мост закрыт", "", "cp1251")
    assert "charset=" in run("capture", "note")[1]
    save("note.txt", "It is 35.\nVláda zvýšila daně.\n", "", "cp1250")
    claim = ("claim", "add", "--text", "A", "--url", "a.example", "--capture")
    for typed in "zvýšila daně", "zvýšila danì":
        assert "charset=" in run(*claim, "note.txt", "--quote", typed, code=3)[1]
    page = assay("capture", "note.txt", "--url", "a.example")
    assay(*claim, page, "--quote", "It is 35.", "--whole")
    run(*claim, page, "--quote", "zvýšila danì", code=3)
    named = assay("capture", "note.txt", "--media-type", "text/plain; charset=cp1250")
    assay(*claim, named, "--quote", "zvýšila daně")
    assert "UTF-8" in run("thread", "note.txt", code=3)[1]


def a_manifest_is_told_what_is_wrong():
    for lists, why in [
        ({"claims": [{"text": "A", "said": "3/4/2024"}]}, "claims[0].said"),
        ({"claims": [{"Text ": "A"}]}, 'Did you mean "text"'),
        ({"captures": [{"file": "..\\text"}]}, "below the manifest's folder"),
    ]:
        save("m.json", manifest(**lists))
        _, said = run("load", "m.json", code=3)
        assert why in said, said


def a_headline_fits_in_every_script():
    for letter in ("कि", "𠮷"):
        holds(assay("capture", "-", "--title", letter * 200, given=b"Text"),
              title=letter * 200)


def columns(line):
    return sum(0 if unicodedata.category(c) in ("Mn", "Cf") else
               2 if unicodedata.east_asian_width(c) == "W" else 1 for c in line)


def lines_end_between_characters():
    for unit in ("👨\u200d👩\u200d👧", "क्षि", "橋", "o\u0323\u0302", "🇧🇷"):
        claim = assay("claim", "add", "--text", "x" + unit * 100)
        shown = assay("chain", claim)
        assert shown.count(unit) == 100, shown
        widths = [columns(line) for line in shown.splitlines() if unit in line]
        assert 72 < max(widths) <= 80, shown


def main():
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        assay("init")
        assay("key", "new", "--name", "ann", "--no-passphrase")
        assay("team", "found", "--hold=no", "--name", "Desk", "--as", "ann", "--no-passphrase")
        options_are_converted()
        quotes_and_paths_keep_their_spaces()
        standard_input_is_decoded()
        a_manifest_is_read_however_it_was_saved()
        another_code_page_is_named()
        a_manifest_is_told_what_is_wrong()
        a_headline_fits_in_every_script()
        lines_end_between_characters()


if __name__ == "__main__":
    main()
