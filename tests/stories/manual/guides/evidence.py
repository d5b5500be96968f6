# SPDX-License-Identifier: Apache-2.0
"""The examples of docs/fact-checkers/evidence.md."""
import shutil
import subprocess

from conformance.reading.small_pdf import pdf
from driver import check, main
from driver.guide import Guide, html
from stories.manual.samples import leave_out, spotted_png

REPORT = "We’ve timed 40 crossings. The fastest took 36 minutes, and we had hoped to beat 36 minutes."


def warc(url, text):
    block = f"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<p>{text}</p>"
    return (f"WARC/1.1\r\nWARC-Type: response\r\nWARC-Target-URI: {url}\r\n"
            "WARC-Date: 2025-03-14T09:00:00Z\r\nContent-Type: application/http;msgtype=response\r\n"
            f"Content-Length: {len(block)}\r\n\r\n{block}\r\n\r\n").encode()


def write_files(guide):
    files = {"fares.html": b"<!doctype html><p>A ticket costs four crowns.</p>",
             "crawl.warc": warc("https://port.example/old", "The old steamer is retired."),
             "study.pdf": pdf("No crossing took less than 35 minutes."),
             "pier.png": spotted_png(),
             "notes.txt": b"We never make it in 20. The current is too strong.\n"}
    for name, data in files.items():
        (guide.folder / name).write_bytes(data)
    if not shutil.which("pdftotext"):
        leave_out(guide, "study.pdf")
    if shutil.which("ffmpeg"):
        subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=s=64x48:d=3:r=2",
                        "-pix_fmt", "yuv420p", guide.folder / "crossing.mp4"], check=True)
    else:
        leave_out(guide, "crossing.mp4")


def the_examples_work(folder, _):
    guide = Guide("evidence", folder).begin_with_ferry_check()
    guide.site.answers["/report"] = html('<meta charset="utf-8">' + REPORT)
    guide.words["https://example.org/fares"] = "example.org/fares"  # Never fetched.
    write_files(guide)

    def prints(command, words):
        def look():
            printed = guide.type(command)
            check(words in printed, printed)
        return look

    def add_two_sources():
        for word in ("ARTICLE", "STUDY"):
            guide.words[word] = guide.type('assay source add "new ferry" --stance context '
                                           f"--url https://example.org/{word.lower()}").strip()

    chain = 'assay chain "new ferry"'
    whole = "The fare has doubled and the pier is closed."
    guide.follow(before={
        "What a source rests on": add_two_sources,
        "Split a claim into parts": lambda: guide.type(
            f'assay claim add --text "{whole}" --url https://example.org/fares'),
        "Check whether a source has changed": lambda: guide.site.answers.update(
            {"/timetable": html("Every crossing takes 20 minutes.")}),
    }, after={
        "Save pages from a web archive": prints("assay show capture1... --json", "2025-03-14"),
        "Quote a source at the command line": prints(chain, "We’ve timed 40 crossings"),
        "Show a picture": prints(chain, "The clock on the pier"),
        "Cite an interview": prints(chain, "Captain Berg"),
        "Split a claim into parts": prints(f'assay chain "{whole}"', "The fare has doubled."),
    })


if __name__ == "__main__":
    main([the_examples_work])
