# SPDX-License-Identifier: Apache-2.0
"""Pages in a real Chromium. With --long, also those that cost much CPU time or
must wait for a time limit."""
import gzip
import os
import select
import shutil
import socket
import struct
import subprocess
import sys
import threading

from driver import TIMEOUT_S, check, island, main, web
from integration.capture.capturing import CaptureSetup

MIB = 1024 * 1024
BROWSER = ("--browser", "--timeout", "600")

NEWS = """<title>Wait</title><p id=old>Nothing is here yet.</p><p id=new></p>
<div id=card style="height: 3000px"></div><script>
alert("Subscribe!");
console.log("\\ud83d");
fetch("/text").then(answer => answer.text()).then(text => {
  old.remove();
  document.getElementById("new").textContent = text;
  document.title = "Fähre ⛴ 🙂";
  card.attachShadow({mode: "closed"}).innerHTML = "<p>Tickets cost 3 euros.";
});</script>"""

# The page is loaded only after the call that WebRTC would make.
CURIOUS = """<p>Nothing to see.<img src="/held"><img src="/moved">
<img src="http://127.0.0.1:PORT/"><img src="http://localhost:PORT/">
<link rel=preconnect href="https://office.test:PORT/">
<iframe src="http://office.test:PORT/"></iframe>
<iframe src="file://SECRET"></iframe><script>
fetch("http://10.0.0.1:PORT/", {mode: "no-cors"});
new WebSocket("ws://office.test:PORT/");
new Worker(URL.createObjectURL(new Blob(['fetch("http://10.0.0.1:PORT/")'])));
const call = new RTCPeerConnection({iceServers: [{urls: "stun:10.0.0.1:PORT"},
  {urls: "turn:10.0.0.1:PORT?transport=tcp", username: "a", credential: "b"}]});
call.createDataChannel("a");
call.setLocalDescription().then(() => fetch("/release"));
</script>"""

# Each part is at a host of its own. More hosts are only hinted at than Chromium
# has connections.
SCATTERED = """<script>for (let i = 0; i < 150; i++) {
  document.write(`<link rel=preconnect href="http://hint${i}.test:PORT">`);
}</script><img src="/held"><img src="/moved">
<iframe src="http://frame.test:PORT/frame"></iframe>
<script src="/ask?page"></script><script>
new Worker("/ask?worker");
new SharedWorker("/ask?shared");
navigator.serviceWorker.register("/ask?service");
</script>"""
ASKING = """{
const who = (self.document?.currentScript.src ?? location.href).split("?")[1];
new WebSocket(`ws://ann:madeup@${who}-socket.test:PORT/part`);
(self.importScripts ?? fetch)(`http://${who}-http.test:PORT/part`);
}"""


def html(text, **fields):
    return web.answer(text.encode(), Content_Type="text/html; charset=utf-8",
                      **fields)


def go_to(url):
    return html(f'<script>location = "{url}"</script>')


def check_nothing_is_left(desk):
    check(os.listdir(desk.temporary) == [], os.listdir(desk.temporary))


def a_page_is_kept_as_its_scripts_left_it(folder, _start):
    """Over TLS, with an authority that the user has added."""
    own = web.make_certificate(folder, "news.test")
    store = os.path.join(folder, ".pki", "nssdb")
    os.makedirs(store)
    subprocess.run(["certutil", "-d", f"sql:{store}", "-A", "-t", "CP,,",
                    "-n", "own", "-i", own], check=True)
    desk = CaptureSetup(folder, {
        "/": go_to("/news#today"), "/news": html(NEWS),
        "/text": web.answer("Die Fähre braucht 20 Minuten.".encode()),
    }, host=island.PUBLIC, certificate=own)
    id = desk.capture(desk.web.url("/", "news.test"), *BROWSER, private=False,
                      SSL_CERT_FILE=own)[0]
    page, warc, picture, _ = desk.captures()
    body = page["body"]
    check(body["url"] == desk.web.url("/news#today", "news.test"), body)
    check(body["title"] == "Fähre ⛴ 🙂" and "Chrome/" in body["tool"], body)
    check(b"Nothing is here" not in desk.bytes(page), "the script did not run")
    check(b"location = " in web.read_warc(desk.bytes(warc))[1][1], warc)
    width, height = struct.unpack("!II", desk.bytes(picture)[16:24])
    check(width == 1280 and 3000 < height < 3200, (width, height))
    for quote in ("Die Fähre braucht 20 Minuten.", "Tickets cost 3 euros."):
        claim = desk.run("claim", "add", "--text", quote,
                         "--capture", id, "--quote", quote).strip()
        place = desk.json("chain", claim)["claim"]["places"][0]
        check(place["state"] == "found", place)
        check(place["picture"] == picture["id"], place)
    check(set(island.asked) == {"news.test"}, island.asked)
    check_nothing_is_left(desk)


def only_hosts_that_the_page_asks_are_contacted(folder, _start):
    hosts = {"frame.test", "moved.test"} | {
        f"{who}-{how}.test" for how in ("http", "socket")
        for who in ("page", "frame", "inner", "worker", "shared", "service")}
    island.names.update({host: ["127.0.0.1"] for host in hosts})
    island.asked.clear()
    desk = CaptureSetup(folder)  # Service workers need the loopback, or TLS.
    port, complete = str(desk.web.port), threading.Event()

    def missing():
        requests = "".join(desk.web.requests)
        return [host for host in hosts if f"Host: {host}" not in requests]

    def script(text):
        return web.answer(text.encode(), Content_Type="text/javascript")

    def part(connection):
        if not missing():
            complete.set()
        script("")(connection)

    desk.web.answers.update({
        "/": html(SCATTERED.replace("PORT", port)),
        "/ask": script(ASKING.replace("PORT", port)),
        "/frame": html('<script src="/ask?frame"></script>'
                       '<script>new Worker("/ask?inner")</script>'),
        "/held": lambda _: complete.wait(TIMEOUT_S / 2),
        "/moved": web.redirect(desk.web.url("/part", "moved.test")),
        "/part": part,
    })
    desk.capture("/", *BROWSER)
    check(not missing(), missing())
    check(set(island.asked) == hosts, set(island.asked) - hosts)


def no_request_reaches_a_private_address(folder, _start):
    office = socket.create_server(("0.0.0.0", 0))
    port = office.getsockname()[1]
    datagrams = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    datagrams.bind(("0.0.0.0", port))
    held, release = socket.socketpair()
    desk = CaptureSetup(folder, {
        "/moved": web.redirect(f"http://office.test:{port}/"),
        "/held": lambda _: held.recv(1, socket.MSG_PEEK),
        "/release": lambda _: release.send(b"."),
    }, host=island.PUBLIC)
    secret = desk.write("secret.txt", b"swordfish")
    desk.web.answers["/"] = html(
        CURIOUS.replace("PORT", str(port)).replace("SECRET", secret))
    said = desk.capture("/", *BROWSER, private=False, no_proxy="*")[1]
    check("private addresses" in said, said)
    reached = select.select([office, datagrams], [], [], 0)[0]
    check(reached == [], reached)
    check(b"swordfish" not in desk.bytes(desk.captures()[0]), "a file was read")


def the_second_look_up_is_judged_too(folder, _start):
    island.names["turn.test"] = [island.PUBLIC, island.PRIVATE]
    desk = CaptureSetup(folder, {"/": html("Hello")}, host="0.0.0.0")
    said = desk.capture(desk.web.url("/", "turn.test"), *BROWSER,
                        private=False, code=3)[1]
    check(f"is at {island.PRIVATE}" in said, said)
    check(len(desk.web.requests) == 1, desk.web.requests)


def an_interrupt_leaves_nothing(folder, _start):
    desk = CaptureSetup(folder, {"/": html('<script src="/wait"></script>')})
    desk.interrupt_at("/wait", desk.web.url("/"), *BROWSER)
    check_nothing_is_left(desk)


def a_missing_or_broken_chromium_is_explained(folder, _start):
    desk = CaptureSetup(folder, {"/": html("Hello"), "/text": web.answer(
        b"Hello", Content_Type="text/plain")})
    broken = desk.write("broken", b"#!/bin/sh\necho No usable sandbox\n", 0o700)
    stuck = desk.write("stuck", b"#!/bin/sh\ncat <&3\n", 0o700)
    for variables, words in (({"PATH": folder}, "Install the package chromium"),
                             ({"ASSAY_CHROMIUM": "./none"}, "not a program"),
                             ({"ASSAY_CHROMIUM": broken}, "No usable sandbox")):
        said = desk.capture("/", *BROWSER, code=4, **variables)[1]
        check(words in said, said)
    said = desk.capture("/", "--browser", "--timeout", "1", code=4,
                        ASSAY_CHROMIUM=stuck)[1]
    check("--timeout" in said, said)
    said = desk.capture("/text", *BROWSER, ASSAY_CHROMIUM=broken)[1]
    check("without Chromium" in said, said)
    check_nothing_is_left(desk)


def chromium_gets_no_secrets(folder, _start):
    desk = CaptureSetup(folder, {"/": html("Hello")})
    seen = desk.folder / "seen"
    program = desk.write("chromium", f"#!/bin/sh\nenv >'{seen}'\n".encode(), 0o700)
    secrets = ("RESTIC_PASSWORD", "AWS_SECRET_ACCESS_KEY", "ASSAYD_ALARMS_HEARTBEAT")
    desk.capture("/", *BROWSER, code=4, ASSAY_CHROMIUM=program, **dict.fromkeys(secrets, "sesame"))
    check("PATH=" in seen.read_text() and "sesame" not in seen.read_text(), "wrong variables")


def hostile_pages_are_left(folder, _start):
    def reading(path):
        return html(f'<script>fetch("{path}").then(answer => '
                    'answer.body.pipeTo(new WritableStream()))</script>')

    desk = CaptureSetup(folder, {
        "/loop": html("<script>location.reload()</script>"),
        "/gone": go_to("/404"), "/404": html("Gone.", status="404 Not Found"),
        "/login": html('<script>location = location.href.replace("//", '
                       '"//ann:madeup@").replace("login", "in")</script>'),
        "/in": html("Welcome."),
        "/inside": go_to("http://office.test/"),
        "/endless": reading("/e"), "/e": web.for_ever(bytes(MIB)),
        "/bomb": reading("/b"), "/b": web.answer(
            gzip.compress(bytes(300 * MIB), 1), Content_Encoding="gzip"),
        "/busy": html("<script>for (;;);</script>"),
    }, host=island.PUBLIC)
    for path, words in (("/loop", "20 redirects"), ("/gone", "answered 404"),
                        ("/inside", "--allow-private"), ("/login", "password"),
                        ("/endless", "too large"), ("/bomb", "too large")):
        said = desk.capture(path, *BROWSER, private=False, code=3)[1]
        check(words in said, said)
    said = desk.capture("/busy", "--browser", "--timeout", "10", code=4)[1]
    check("--timeout" in said, said)
    check_nothing_is_left(desk)


def a_long_page_that_never_rests_is_kept(folder, _start):
    """Its server answers only to browsers."""
    def serve(connection):
        if "Chrome" in desk.web.requests[-1]:
            html('<p style="height: 50000px">Live<script src="/ticker" async>'
                 '</script><script>document.title = "a\\ud83d"</script>'
                 )(connection)
        else:
            html("No.", status="403 Forbidden")(connection)

    desk = CaptureSetup(folder, {"/": serve, "/ticker": web.for_ever(b" ", 0.1)})
    said = desk.capture("/", "--browser")[1]
    check("still loading" in said and "top 16384 pixels" in said, said)
    types = [capture["body"]["media_type"] for capture in desk.captures()]
    check(types == ["multipart/related", "image/png", "image/png"], types)


def an_opened_page_runs_and_loads_nothing(folder, _start):
    desk = CaptureSetup(folder)
    url = desk.web.url("/told")
    page = desk.write("page.html", (
        f'"></iframe><meta http-equiv=refresh content="0;{url}"><img src={url}>'
        f'<iframe src={url}></iframe><script>fetch("{url}")</script>'
        '<p>Ferry').encode())
    copy = desk.run_capture("--open", desk.run_capture(page)[0])[0]
    with open(os.path.join(os.path.dirname(copy), "view.html")) as file:
        desk.web.answers["/"] = html(file.read())
    desk.capture("/", *BROWSER)
    check(b"<p>Ferry</p>" in desk.bytes(desk.captures()[1]).replace(
        b"=\r\n", b""), "the page is not shown")
    check("/told" not in "".join(desk.web.requests), desk.web.requests)


if __name__ == "__main__":
    if not shutil.which("chromium"):
        print("no chromium: skipped")
        sys.exit(island.SKIPPED)
    island.enter()
    main([
        a_page_is_kept_as_its_scripts_left_it,
        only_hosts_that_the_page_asks_are_contacted,
        no_request_reaches_a_private_address,
        the_second_look_up_is_judged_too,
        an_interrupt_leaves_nothing,
        a_missing_or_broken_chromium_is_explained,
      chromium_gets_no_secrets,
        an_opened_page_runs_and_loads_nothing,
    ] + ([
        hostile_pages_are_left,
        a_long_page_that_never_rests_is_kept,
    ] if "--long" in sys.argv else []))
