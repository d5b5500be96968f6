# SPDX-License-Identifier: Apache-2.0
"""Measures quotes.

    bench_quotes.py BUILD           the time of a chain with ten quotes
    bench_quotes.py BUILD PAGE...   how many sentences of UTF-8 pages can be quoted
    bench_quotes.py BUILD PDF...    the same for PDFs

Chromium shows each page without its scripts and without loading anything else,
and selects all of it. Of its sentences, a seeded sample goes to "assay claim add".
So does a sample of those that are only in comments and scripts. The sentences of a PDF
are taken from the output of pdftotext. Look at each refused one, which is printed, on its page.
"""
import collections
import contextlib
import html
import http.server
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import threading

SEEN_MAX = 50
UNSEEN_MAX = 10
OF_PDF_MAX = 8

SELECT = b"""<pre></pre><script>
function select(frame) {
  const page = frame.contentDocument, unseen = [];
  for (const walk = page.createTreeWalker(page); walk.nextNode();) {
    const node = walk.currentNode;
    if (node.nodeType == 8 || node.localName == "script") unseen.push(node.textContent);
  }
  page.getSelection().selectAllChildren(page.body);
  const seen = String(page.getSelection());
  page.querySelectorAll("script").forEach(script => script.remove());
  document.querySelector("pre").textContent =
    JSON.stringify([seen, unseen.join("\\n"), page.body.textContent]);
}
</script><iframe width=1200 src=/page onload=select(this)></iframe>"""


class Pages(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Content-Security-Policy",
                         "default-src 'none'; style-src 'unsafe-inline'"
                         if self.path == "/page" else "frame-src 'self'")
        self.end_headers()
        # Chromium may have left before it has its icon.
        with contextlib.suppress(ConnectionError):
            self.wfile.write(self.server.page if self.path == "/page" else SELECT)

    def log_message(self, *_):
        pass


def select(server, folder):
    dom = subprocess.run(
        ["chromium", "--headless", "--disable-gpu", "--no-first-run", "--no-proxy-server",
         "--disable-background-networking", "--disable-component-update",
         "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
         *["--no-sandbox"] * (os.geteuid() == 0), f"--user-data-dir={folder}/profile",
         "--dump-dom", f"http://127.0.0.1:{server.server_port}/"],
        capture_output=True, text=True, check=True, timeout=300).stdout
    return json.loads(html.unescape(re.search("<pre>(.*?)</pre>", dom, re.S)[1]))


def sample(sentences, count):
    fit = sorted({text for text in sentences if 30 <= len(text.encode()) <= 1000})
    return random.Random(1).sample(fit, min(count, len(fit)))


def letters(text):
    return re.sub(r"\W", "", text).casefold()


def result_of(done):
    if done.returncode == 0:
        return "signed"
    if "quote appears" in done.stderr:
        return "to choose"
    return "refused as not standing" if "words that stand" in done.stderr else "refused"


def measure_pages(assay, folder, paths):
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Pages)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    counts = {"seen": collections.Counter(), "unseen": collections.Counter()}
    for path in paths:
        server.page = pathlib.Path(path).read_bytes()
        seen, source, body = select(server, folder)
        body = letters(body)
        capture = assay("capture", path, "--whole", "--media-type", "text/html;charset=utf-8")
        unseen = [text for text in re.findall(r"\w+(?:,? \w+){5,}", source)
                  if letters(text) not in body]
        seen = re.split(r"(?<=[.!?])\s+|(?<=。)|[\n\t]", seen)
        for kind, quotes in (("seen", sample(seen, SEEN_MAX)),
                             ("unseen", sample(unseen, UNSEEN_MAX))):
            for quote in quotes:
                done = assay("claim", "add", "--text", "So.", "--capture",
                             capture.stdout.strip(), "--quote=" + quote, check=False)
                result = result_of(done)
                counts[kind][result] += 1
                if result.startswith("refused") == (kind == "seen"):
                    print(path, kind, repr(quote), done.stderr, file=sys.stderr)
    for kind, count in counts.items():
        print(f"{len(paths)} pages, {count.total()} {kind} sentences: {dict(count)}, "
              f"{(count['signed'] + count['to choose']) / max(count.total(), 1):.1%} found")


def measure_pdfs(assay, paths):
    count = collections.Counter()
    for path in paths:
        capture = assay("capture", path, "--whole").stdout.strip()
        text = subprocess.run(["pdftotext", path, "-"], capture_output=True, text=True,
                              errors="replace", check=False).stdout
        sentences = re.findall(r"[^\W\d_][^.!?。\f]*(?:[.!?](?=\s)|。)", re.sub("\n\n", "\f", text))
        for quote in sample([" ".join(each.split()) for each in sentences], OF_PDF_MAX):
            done = assay("claim", "add", "--text", "So.", "--capture", capture, "--quote=" + quote,
                         check=False)
            result = result_of(done)
            count[result] += 1
            if result.startswith("refused"):
                print(path, result, repr(quote), sep="\t", file=sys.stderr)
    print(f"{len(paths)} PDFs, {count.total()} sentences: {dict(count)}")


def measure_chain(assay, folder, build):
    names = [f"p{number}" for number in range(10)]
    for name in names:
        page = "".join(f"<p>This is <b>sentence</b> {line} of the page {name}.</p>\n"
                       for line in range(19_000))
        (folder / f"{name}.html").write_text(page)
    (folder / "m.json").write_text(json.dumps({
        "format": "assay-manifest/1",
        "captures": [{"key": name, "file": f"{name}.html", "whole": True} for name in names],
        "claims": [{"key": "c", "text": "So.", "places": [
            {"capture": name, "quote": "is sentence 18000 of"} for name in names]}]}))
    assay("load", folder / "m.json")
    subprocess.run([f"{build}/tests/bench/bench_quotes", folder / "ledger"], check=True)


def main(folder, build, *paths):
    def assay(*words, check=True):
        return subprocess.run([f"{build}/cli/assay", "--ledger", folder / "ledger", *words],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              check=check)

    assay("init")
    assay("key", "new", "--name", "desk", "--no-passphrase")
    assay("team", "found", "--hold=no", "--name", "Desk", "--no-passphrase")
    if paths and paths[0].endswith(".pdf"):
        measure_pdfs(assay, paths)
    elif paths:
        measure_pages(assay, folder, paths)
    else:
        measure_chain(assay, folder, build)


with tempfile.TemporaryDirectory(prefix="assay-bench.") as scratch:
    main(pathlib.Path(scratch), *sys.argv[1:])
