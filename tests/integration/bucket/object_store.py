# SPDX-License-Identifier: Apache-2.0
"""SeaweedFS on the loopback, behind a proxy that can misbehave."""

import http.server
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import xml.etree.ElementTree as tree

from integration.bucket.object_format import NAME_LEN
from driver import check, request, until

KEYS = {"AWS_ACCESS_KEY_ID": "desk", "AWS_SECRET_ACCESS_KEY": "se/cr+et"}
SEAWEEDFS = pathlib.Path(os.environ["ASSAY_SOURCE_DIR"], "build", "seaweedfs")


def find_program():
    program = SEAWEEDFS / "bin" / "weed"
    if not program.exists() and shutil.which("micromamba"):
        subprocess.run(["micromamba", "create", "-qy", "-p", SEAWEEDFS,
                        "--override-channels", "-c", "conda-forge", "seaweedfs"],
                       check=True)
    found = str(program) if program.exists() else shutil.which("weed")
    if not found:
        print("SeaweedFS is missing. Install it, or micromamba.")
        sys.exit(1 if os.environ.get("CI") == "true" else 77)
    return found


def free_ports(count):
    """Below those that the system hands out, so that no other test gets one."""
    found = []
    for port in range(20000 + os.getpid() % 500 * 20, 32000):
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        found.append(port)
        if len(found) == count:
            return found
    raise AssertionError("no port is free")


def ask(port, method, path, body=None, headers=()):
    answer = request(f"127.0.0.1:{port}", path, method, body, headers=headers)
    return answer.status, answer.headers, answer.data


def is_file(request):
    return len(request.path.rsplit("/", 1)[-1]) in (64, NAME_LEN)


class Proxy(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def send(self, status, headers, body):
        self.send_response(status)
        for name, value in headers.items():
            if name.lower() not in ("content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    def refuse(self, status, code):
        self.send(status, {}, f"<Error><Code>{code}</Code></Error>".encode())

    def pass_on(self):
        store = self.server.store
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        store.methods.append(self.command)
        store.heads.append(f"{self.path}\n{self.headers}")
        if not store.is_quick.is_set() and store.is_slow(self):
            store.held.add(self)
            store.is_quick.wait()
        try:
            self.answer(store, body)
        finally:
            store.held.discard(self)

    def answer(self, store, body):
        if store.fault == "down":
            self.close_connection = True
        elif store.fault == "busy" or store.busy_count > 0:
            store.busy_count -= 1
            self.refuse(*((400, "RequestTimeout") if store.busy_count == 0 else (503, "SlowDown")))
        elif store.fault == "full" and self.command == "PUT":
            self.refuse(507, "StorageFull")
        else:
            status, headers, answer = ask(store.port, self.command, self.path,
                                          body, self.headers)
            if store.fault == "lying" and is_file(self) and status == 200:
                answer = answer[::-1]
            self.send(status, headers, answer)

    do_GET = do_PUT = do_HEAD = do_DELETE = pass_on


class Store:
    """With the buckets "files", "public" and "versions"."""

    def __init__(self):
        self.folder = tempfile.mkdtemp(prefix="assay-store.")
        self.fault, self.busy_count, self.held = None, 0, set()
        self.methods, self.heads, self.is_slow = [], [], is_file
        self.is_quick = threading.Event()
        self.is_quick.set()
        names = [part + ending for part in ("s3", "filer", "master", "volume")
                 for ending in (".port", ".port.grpc")]
        ports = dict(zip(names, free_ports(len(names))))
        self.port, self.filer = ports["s3.port"], ports["filer.port"]
        rights = pathlib.Path(self.folder, "rights.json")
        rights.write_text(json.dumps({"identities": [
            {"name": "desk", "actions": ["Admin", "Read", "Write", "List"],
             "credentials": [dict(zip(("accessKey", "secretKey"), KEYS.values()))]},
            {"name": "anonymous", "actions": [
                "Read:public", "Admin:versions", "Write:versions"]}]}))
        self.process = subprocess.Popen(
            [find_program(), f"-logdir={self.folder}", "server", "-s3", f"-dir={self.folder}",
             "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false",
             "-s3.port.iceberg=0", f"-s3.config={rights}", "-volume.max=100",
             "-master.volumeSizeLimitMB=100", "-volume.minFreeSpace=0",
             *(f"-{name}={port}" for name, port in ports.items())],
            cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.proxy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy)
        self.proxy.socket.listen(128)
        self.proxy.store = self
        self.proxy.handle_error = lambda *_: None  # Clients hang up.
        threading.Thread(target=self.proxy.serve_forever, daemon=True).start()

    def __enter__(self):
        deadline = time.monotonic() + 300
        while not self.is_up():
            if self.process.poll() is not None or time.monotonic() > deadline:
                self.__exit__()
                raise AssertionError("SeaweedFS does not start")
            time.sleep(0.2)
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        shutil.rmtree(self.folder)

    def is_up(self):
        try:
            ask(self.port, "GET", "/")
            return all(self.put(f"{name}/first", b"x") for name in
                       ("files", "public", "versions"))
        except OSError:
            return False

    def keep_versions(self):
        root = tree.Element("VersioningConfiguration")
        tree.SubElement(root, "Status").text = "Enabled"
        answer = ask(self.port, "PUT", "/versions?versioning", tree.tostring(root))
        check(answer[0] == 200, answer)

    def url(self, path):
        return f"http://127.0.0.1:{self.proxy.server_port}/{path}"

    def put(self, path, content):
        return ask(self.filer, "PUT", f"/buckets/{path}", content)[0] < 300

    def get(self, path, headers=()):
        return ask(self.filer, "GET", f"/buckets/{path}", headers=headers)[2]

    def delete(self, path):
        ask(self.filer, "DELETE", f"/buckets/{path}")

    def names(self, path):
        status, _, body = ask(self.filer, "GET", f"/buckets/{path}/?limit=9999",
                              headers={"Accept": "application/json"})
        entries = json.loads(body)["Entries"] if status == 200 else []
        return {entry["FullPath"].rsplit("/", 1)[1] for entry in entries or []}

    def hold(self, is_slow=is_file):
        """Some requests wait from now on."""
        self.is_slow = is_slow
        self.is_quick.clear()

    def wait_for_request(self, count):
        until(lambda: len(self.held) >= count, "a file is asked for")

    def mend(self):
        """Returns when the held requests are done, so that none comes late."""
        self.fault, self.busy_count = None, 0
        self.is_quick.set()
        until(lambda: not self.held, "the held requests are answered")
