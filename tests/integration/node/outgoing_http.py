# SPDX-License-Identifier: Apache-2.0
"""Every user of the HTTP client follows one rule for proxies and certificates,
and a node stops while its jobs wait for a server. All is on the loopback."""

import base64
import http.server
import os
import ssl
import subprocess
import threading
import urllib.parse

from driver import check, main, new_desk, same, until
from driver.fronts import Relay
from integration.search.word_model import WordModel

ENV = {name: value for name, value in os.environ.items()
       if not name.lower().endswith("_proxy") and
       not name.startswith(("SSL_CERT", "AWS_"))}
ENV.update(AWS_ACCESS_KEY_ID="key", AWS_SECRET_ACCESS_KEY="secret")


def make_certificate(path, *options):
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
         "ec_paramgen_curve:P-256", "-nodes", "-out", path, "-keyout",
         f"{path}.key", *options], check=True, capture_output=True)
    return path


def private_authority(folder):
    """Its certificate, and the TLS settings of a server that it has signed."""
    authority = make_certificate(f"{folder}/ca.pem", "-subj", "/CN=Authority")
    own = make_certificate(
        f"{folder}/server.pem", "-subj", "/CN=Server", "-CA", authority,
        "-CAkey", f"{authority}.key", "-addext", "subjectAltName=IP:127.0.0.1")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(own, f"{own}.key")
    return authority, tls


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self):
        self.rfile.read(int(self.headers["Content-Length"] or 0))
        self.server.requests.append(self.headers)
        status, fields, body = self.server.answer()
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **fields}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_CONNECT = do_GET = do_HEAD = do_POST = do_PUT = answer

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    """Notes each request's headers, and by default refuses it."""

    def __init__(self, tls=None, answer=lambda: (403, {}, b"")):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.url = f"http{'s' if tls else ''}://127.0.0.1:{self.server_port}"
        self.answer = answer
        self.requests = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        """Clients hang up on a certificate that they don't trust."""


class Proxy(Relay):
    """Makes tunnels, and passes plain requests on."""

    def __init__(self):
        super().__init__()
        self.url = f"http://127.0.0.1:{self.port}"

    def route(self, head):
        method, target, _ = head.split(" ", 2)
        if method == "CONNECT":
            return int(target.split(":")[1]), "", "HTTP/1.1 200 OK\r\n\r\n"
        return urllib.parse.urlsplit(target).port, head, ""


def save_page(desk, _start, url):
    desk.run("capture", url, "--allow-private", code=(3, 4))


def use_bucket(desk, _start, url):
    desk.run("files", "move", f"{url}/bucket", code=4)


def download_model(desk, _start, url):
    desk.run("model", "use", code=(3, 4), env={**desk.env, "HF_ENDPOINT": url})


def ask_model(desk, _start, url):
    desk.run("model", "use", f"{url}/v1/embeddings", code=4)


def start_stamping(desk, start, url):
    return start(desk, desk.configure("[receipts]", "seconds = 1",
                                      f"authority = {url}/"))


def ask_authority(desk, start, url):
    node = start_stamping(desk, start, url)
    node.wait("time-stamp-failed")
    node.end()


def desk_with_verdict(folder):
    desk = new_desk(folder)
    desk.env = ENV
    desk.add_verdict(desk.add_claim("The ferry is free."), "false", "It costs.")
    return desk


# The way that each takes with $ASSAY_PROXY, and with the standard variables.
USERS = [(save_page, "proxy", "direct"),
         (use_bucket, "proxy", "direct"),
         (ask_authority, "proxy", "direct"),
         (download_model, "proxy", "proxy"),
         (ask_model, "direct", "direct")]


def all_users_follow_one_rule(folder, start):
    desk = desk_with_verdict(folder)
    authority, tls = private_authority(folder)

    def way(user, tls, **variables):
        """A variable that is True names the proxy."""
        server, proxy = Server(tls), Proxy()
        desk.env = {**ENV, "SSL_CERT_FILE": authority}
        for name, value in variables.items():
            desk.env[name] = proxy.url if value is True else value
        user(desk, start, server.url)
        if not server.requests:
            return "none"
        return "proxy" if proxy.heads else "direct"

    for user, own, standard in USERS:
        print(user.__name__, flush=True)
        same(way(user, tls, ASSAY_PROXY=True), own)
        same(way(user, None, ASSAY_PROXY=True), own)
        same(way(user, tls, https_proxy=True), standard)
        same(way(user, None, ALL_PROXY=True), standard)
        same(way(user, tls, ASSAY_PROXY=True, no_proxy="127.0.0.0/8"), "direct")
        same(way(user, tls, SSL_CERT_FILE=""), "none")
        same(way(user, tls, ASSAY_PROXY="not a proxy"),
             "none" if own == "proxy" else "direct")


def a_proxy_gets_its_password_and_is_named_if_it_refuses(folder, start):
    desk, hub = new_desk(folder), Server()
    proxy = Server(answer=lambda: (407, {}, b""))
    for password, scheme in ("a@b%2541", "http"), ("a%40b%2541", "https"):
        desk.env = {**ENV, "ASSAY_PROXY": proxy.url.replace("//", f"//ann:{password}@")}
        download_model(desk, start, hub.url.replace("http", scheme))
        login = proxy.requests.pop()["Proxy-Authorization"].split()[1]
        same(base64.b64decode(login), b"ann:a@b%41")
        check("the proxy answers 407" in desk.said, desk.said)
    desk.env = ENV
    download_model(desk, start, hub.url)
    check("403" in desk.said and "from $HF_ENDPOINT" in desk.said, desk.said)


def no_variable_opens_a_private_address(folder, _start):
    desk, server, proxy = new_desk(folder), Server(), Proxy()
    for listed in ("", "127.0.0.0/8"):
        desk.env = {**ENV, "ASSAY_PROXY": proxy.url, "no_proxy": listed}
        desk.refuses("private network", "capture", server.url, code=3)
    same((server.requests, proxy.heads), ([], []))


def a_download_resumes_through_a_redirect(folder, start):
    desk, proxy = new_desk(folder), Proxy()
    part = desk.path / "model" / "tokenizer.json"
    files = Server(answer=lambda: (200, {"Content-Length": 9}, b"abc"))
    hub = Server(answer=lambda: (302, {"Location": files.url}, b"Moved."))
    desk.env = {**ENV, "ASSAY_PROXY": proxy.url, "no_proxy": "localhost"}

    def download():
        download_model(desk, start, f"http://a:b@localhost:{hub.server_port}")
        return part.read_bytes()

    same(download(), b"abc")
    same([files.url in head for head in proxy.heads], [True])
    check(hub.requests[0]["Authorization"], "the hub got no password")
    same(files.requests[0]["Authorization"], None)

    files.answer = lambda: (
        206, {"Content-Length": 6, "Content-Range": "bytes 3-8/9"}, b"de")
    same(download(), b"abcde")
    files.answer = lambda: (200, {"Content-Length": 9}, b"anew")
    same(download(), b"anew")

    again = f"http://localhost:{hub.server_port}/again"
    hub.requests.clear()
    hub.answer = lambda: (302, {"Location": again}, b"")
    same(download(), b"anew")
    same([bool(each["Authorization"]) for each in hub.requests], [True] * 11)


def stop_while_waiting(node, is_asked):
    """A request that ran into its time limit would be logged as failed."""
    until(is_asked, "the node's request")
    node.end()
    lines = "\n".join(node.seen)
    check("-failed" not in lines.split("event=stopping")[1], lines)


def a_stop_ends_the_wait_for_an_authority(folder, start):
    server = Server(answer=threading.Event().wait)
    node = start_stamping(desk_with_verdict(folder), start, server.url)
    stop_while_waiting(node, lambda: server.requests)


def a_stop_ends_the_wait_for_a_model(folder, start):
    desk, model = desk_with_verdict(folder), WordModel()
    asked = threading.Event()

    def never_answer(_texts):
        asked.set()
        threading.Event().wait()

    desk.run("model", "use", model.url)
    desk.add_claim("The bridge is closed.")
    model.trouble = never_answer
    stop_while_waiting(start(desk), asked.is_set)


main([all_users_follow_one_rule,
      a_proxy_gets_its_password_and_is_named_if_it_refuses,
      no_variable_opens_a_private_address,
      a_download_resumes_through_a_redirect,
      a_stop_ends_the_wait_for_an_authority,
      a_stop_ends_the_wait_for_a_model])
