# SPDX-License-Identifier: Apache-2.0
"""A desk looks again at the pages that its checks cite."""

import shlex
import signal
import subprocess
import threading

from driver import TIMEOUT_S, Clock, check, main, new_desk, same, until
from driver.ledger import files_with
from integration.website.sites import DAY, HTML, Site

QUOTE = "The crossing takes 35 minutes."
LOGIN = '<title>Sign in</title><form><input type="password"><button>Sign in</button></form>'


def article(title="Timetable", text=QUOTE):
    return 200, HTML, f"<title>{title}</title><article><p>{text}</p><p>Ferries run daily.</article>"


def pdf(text=QUOTE, stroke=""):
    drawn = f"BT /F1 12 Tf 72 700 Td ({text}) Tj ET {stroke}"
    return 200, {"Content-Type": "application/pdf"}, f"""%PDF-1.4
1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj
2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj
3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 4 0 R
/Resources<</Font<</F1<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>>endobj
4 0 obj<</Length {len(drawn)}>>stream
{drawn}
endstream endobj
trailer<</Root 1 0 R>>
%%EOF"""


class Story:
    """One check quotes a page at each path."""

    def __init__(self, folder, *paths):
        self.desk, self.site, self.clock = new_desk(folder), Site(), Clock(folder)
        self.desk.env = self.clock.env
        self.claim = self.desk.add_claim("The crossing takes 20 minutes.")
        self.sources = {path: self.cite(path) for path in paths}
        self.desk.add_verdict(self.claim, "false", "It takes longer.",
                              *(word for it in self.sources.values() for word in ("--cite", it)))
        self.site.asked.clear()

    def cite(self, path):
        self.site.routes[path] = pdf() if path.endswith(".pdf") else article()
        page = self.desk.run("capture", self.site.url + path, "--allow-private").split()[0]
        return self.desk.run("source", "add", self.claim, "--stance", "refutes",
                             "--capture", page, "--quote", QUOTE)

    def revisit(self):
        found = self.desk.json("cited", "--revisit", "--allow-private")["found"]
        return {each["url"].removeprefix(self.site.url): each["change"] for each in found}

    def rows(self):
        return {row["note"].removeprefix(self.site.url): row
                for row in self.desk.json("inbox")["desks"][0]["waiting"]
                if row["kind"] == "revisited"}

    def take(self, path, word):
        (command,) = (step["command"] for step in self.rows()[path]["steps"]
                      if word in step["command"])
        return self.desk.run(*shlex.split(command)[3:])


def what_has_happened_to_pages_waits_in_the_inbox(folder, _):
    it = Story(folder, "/same", "/gone", "/moved", "/away", "/cut", "/titled", "/wall", "/secret")
    desk, routes = it.desk, it.site.routes
    desk.refuses("--allow-private", "cited", "--revisit", code=4)
    same(it.site.asked, [])
    quiet = desk.attempt("cited", "--revisit", "--allow-private")
    same(quiet.stdout + quiet.stderr, "")
    log = desk.run("log")

    routes.update({"/gone": (410, HTML, "Gone"), "/new": article(),
                   "/moved": (301, {"Location": "/new"}, ""), "/away": (302, {"Location": "/new"}, ""),
                   "/cut": article(text=f"<del>{QUOTE}</del> It takes 30."),
                   "/titled": article("RETRACTED: Timetable"), "/wall": (200, HTML, LOGIN),
                   "/robots.txt": "User-agent: assay\nDisallow: /secret\n"})
    it.site.asked.clear()
    same(it.revisit(), {"/moved": "moved", "/cut": "lost-quote", "/titled": "retitled"})
    check("/secret" not in it.site.asked, it.site.asked)
    it.clock.set(DAY)
    same(desk.run("cited", "--revisit", "--allow-private"), f"{it.site.url}/gone is gone.")
    same(set(it.rows()), {"/gone", "/moved", "/cut", "/titled"})
    same(desk.run("log"), log)

    same({path: (row["was"], row["now"]) for path, row in it.rows().items()},
         {"/gone": (None, None), "/moved": (None, it.site.url + "/new"), "/cut": (QUOTE, None),
          "/titled": ("Timetable", "RETRACTED: Timetable")})
    check(f"was: {QUOTE}" in desk.attempt("inbox").stdout, "the lost quote")

    it.take("/titled", "--dismiss")
    routes.update({"/cut": article(), "/gone": (503, HTML, "Later")})
    same(it.revisit(), {})
    same(set(it.rows()), {"/gone", "/moved"})
    check(f"--moved {it.site.url}/new " in str(it.rows()["/moved"]), it.rows())
    it.take("/moved", "--moved")
    notice = it.take("/gone", "--gone")
    same(it.rows(), {})
    desk.run("retract", notice, "--reason", "Too early.", "--yes")
    same(set(it.rows()), {"/gone"})
    desk.run("takedown", it.claim, "--reason", "A complaint.", "--yes")
    same(it.rows(), {})
    same(desk.json("cited", "--revisit", "--allow-private")["pages"], 0)


def files_are_read_and_an_erased_address_is_forgotten(folder, _):
    it = Story(folder, "/same.pdf", "/cut.pdf", "/struck.pdf", "/consent", "/named")
    it.site.routes.update({
        "/cut.pdf": pdf("The crossing takes 30 minutes."),
        "/struck.pdf": pdf(stroke="72 703.5 170 0.8 re f"),
        "/consent": (200, HTML, "<title>Privacy</title><p>We use cookies.</p><button>OK</button>"),
        "/named": (308, {"Location": "/kimchild"}, ""), "/kimchild": article()})
    it.site.routes["/kimchild"] = article("Of kimchild")
    same(set(it.revisit()), {"/cut.pdf", "/struck.pdf", "/named"})
    it.desk.run("retract", it.sources["/named"], "--erase", "--reason", "A child.", "--yes")
    same(files_with(it.desk.path, "kimchild"), [])
    same(set(it.rows()), {"/cut.pdf", "/struck.pdf"})


def only_a_later_notice_on_the_matter_answers_a_finding(folder, _):
    def causes():
        return sorted(row["cause"] for row in desk.json("inbox")["desks"][0]["waiting"]
                      if row["kind"] == "revisited")

    def sign(*event):
        desk.run("cited", url, *event, "--reason", "So it says.")

    it = Story(folder, "/other")
    desk, url = it.desk, it.site.url + "/bare"
    claim = desk.add_claim("Ferries are rare.")
    for quote in QUOTE, QUOTE, "It never stood there.":
        desk.run("source", "add", claim, "--stance", "refutes", "--url", url, "--quote", quote)
    desk.add_verdict(claim, "false", "No.")
    it.site.routes["/bare"] = article()
    same(it.revisit(), {})
    sign("--retracted")
    it.clock.set(60)
    it.site.routes["/bare"] = article("Fares", "It costs more.")
    same(desk.run("cited", "--revisit", "--allow-private").splitlines(),
         [f"{url} has lost a quote.", f"was: {QUOTE}",
          f"{url} has changed its title.", "was: Timetable", "now: Fares"])
    same(it.revisit(), {})
    sign("--moved", "https://ferry.example/")
    same(causes(), ["lost-quote", "retitled"])
    sign("--corrected")
    same(causes(), [])
    it.clock.set(120)
    it.site.routes["/bare"] = article("New fares", "It costs more.")
    same((it.revisit(), causes()), ({"/bare": "retitled"}, ["retitled"]))


def a_stopped_run_goes_on_and_a_host_gets_its_pause(folder, _):
    def stall(request):
        if len(it.site.asked) == 3:
            is_over.wait(TIMEOUT_S)
        return article()

    it = Story(folder, "/a", "/b", "/c")
    is_over = threading.Event()
    it.site.routes.update(dict.fromkeys(it.sources, stall))
    run = subprocess.Popen(it.desk.programs.command(
        "--ledger", it.desk, "cited", "--revisit", "--allow-private"), stderr=subprocess.PIPE,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
    until(lambda: len(it.site.asked) == 3, "the second page")
    it.desk.refuses("another revisit", "cited", "--revisit", code=1)
    run.send_signal(signal.SIGINT)
    check(b"goes on" in run.communicate()[1] and run.returncode == -signal.SIGINT, run)
    is_over.set()
    first = it.site.asked[1]
    it.site.asked.clear()
    it.revisit()
    same(sorted(it.site.asked), sorted({"/robots.txt", *it.sources} - {first}))

    it.site.routes.update(dict.fromkeys(it.sources, (429, {"Retry-After": 3600}, "")))
    it.site.asked.clear()
    it.revisit()
    it.revisit()
    same(len(it.site.asked), 2)


if __name__ == "__main__":
    main([
        what_has_happened_to_pages_waits_in_the_inbox,
        files_are_read_and_an_erased_address_is_forgotten,
        only_a_later_notice_on_the_matter_answers_a_finding,
        a_stopped_run_goes_on_and_a_host_gets_its_pause,
    ])
