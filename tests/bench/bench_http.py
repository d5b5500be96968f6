# SPDX-License-Identifier: Apache-2.0
"""Measures a claim's page and its JSON (10 sources, 4 verdicts) with wrk on the
loopback: from the node's cache, made anew for each request, and beside
libmicrohttpd on one thread with a constant answer of the same size."""

import argparse
import http.client
import json
import pathlib
import subprocess
import tempfile
import time

REPORT = """
function done(summary, latency)
  local errors = summary.errors
  print(summary.requests / summary.duration * 1e6, latency:percentile(50) / 1e3,
        latency:percentile(99) / 1e3, errors.connect + errors.read +
        errors.write + errors.status + errors.timeout)
end
"""

# Another claim and another address each time, so that no cache helps.
ANEW = """
local paths, count = {%s}, 0
function request()
  count = count + 1
  return wrk.format("GET", paths[count %% #paths + 1] .. "?%d-" .. count)
end
"""

PATHS = {"page": "/claim/%s/", "JSON": "/api/v1/claims/%s/chain.json"}


def output(*command):
    return subprocess.run(command, check=True, capture_output=True,
                          text=True).stdout


class Bench:
    def __init__(self, options, build, folder):
        self.options, self.build = options, build
        self.rates = {}  # Of what is never cached.
        self.folder = pathlib.Path(folder)
        self.tool = options.build / "tests/bench/bench_http"
        self.ledger = f"--ledger={folder}/ledger"

    def assay(self, *words):
        return output(self.build / "cli/assay", self.ledger, *words)

    def fill(self, count):
        """Returns the typical claims."""
        file = self.folder / "records"
        machine, *claims = output(self.tool, "records", str(count),
                                  file).splitlines()
        print(f"\n{count:,} records; {machine}", flush=True)
        self.assay("init")
        self.assay("import", file)
        file.unlink()
        for team in json.loads(self.assay("team", "list", "--json"))["teams"]:
            self.assay("trust", "add", team["id"])
        self.assay("search", "--reindex")  # The node need not make the index.
        return claims

    def add_quoted(self):
        """A typical claim whose sources quote saved pages of 100 KB."""
        teams = ["north", "east", "south", "west"]
        pages = [f"{number}.html" for number in range(10)]
        for team in teams:
            self.assay("key", "new", "--name", team, "--no-passphrase")
            self.assay("team", "found", "--hold=no", "--name", team, "--as", team,
                       "--no-passphrase")
        for page in pages:
            (self.folder / page).write_text("".join(
                f"<p>Paragraph {number} of {page}. " + "More words. " * 20
                for number in range(375)))
        manifest = self.folder / "manifest.json"
        manifest.write_text(json.dumps({
            "format": "assay-manifest/1", "team": teams[0],
            "captures": [{"key": page, "file": page, "whole": True} for page in pages],
            "claims": [{
                "key": "claim", "text": "The plant has no permit.",
                "sources": [{"capture": page, "quote": "Paragraph 200 of",
                             "stance": "refutes"} for page in pages],
                "verdicts": [{"team": team, "rating": "false", "rationale":
                              "It has one. " * 20} for team in teams]}]}))
        return self.assay("load", manifest).split()[-1]

    def wrk(self, name, url, connections, script=""):
        lua = self.folder / "wrk.lua"
        lua.write_text(REPORT + script)
        rate, p50, p99, errors = map(float, output(
            "wrk", "-t1", f"-c{connections}", f"-d{self.options.seconds}s",
            "-H", "Accept-Encoding: " + self.options.encoding, "-s", lua,
            url).splitlines()[-1].split())
        print(f"  {name:24} {connections:11} {rate:10,.0f} {p50:7.2f} "
              f"{p99:7.2f} {errors:6.0f}", flush=True)
        return rate

    def measure(self, at, name, paths):
        plain = len(get(at, paths[0]))
        size = len(get(at, paths[0], self.options.encoding))
        print(f"{name}: {plain:,} bytes, {size:,} as sent\n"
              f"{'':26} connections requests/s  p50 ms  p99 ms errors")
        self.wrk("cached", f"http://{at}{paths[0]}", 64)
        listed = ",".join(map(json.dumps, paths[::len(paths) // 5000 + 1]))
        for connections in 64, 1:
            self.rates[name, connections] = self.wrk(
                "never cached", f"http://{at}/", connections, ANEW % (listed, connections))
            get(at, paths[0] + "?last")  # Waits for the queue to empty.
        with subprocess.Popen([self.tool, "constant", str(size)], text=True,
                              stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as server:
            port = server.stdout.readline().strip()
            self.wrk("libmicrohttpd, constant", f"http://127.0.0.1:{port}/", 64)

    def run(self, count):
        claims = self.fill(count)
        quoted = self.add_quoted()
        ready = self.folder / "ready"
        with subprocess.Popen([
                self.build / "node/assayd", self.ledger, "--listen=",
                "--http=127.0.0.1:0", "--log=warn", "--ready-file", ready
        ]) as node:
            try:
                while not ready.exists() and node.poll() is None:
                    time.sleep(0.05)
                at = ready.read_text().split("http=")[1].split()[0]
                assert is_whole(at, claims[0]) and is_whole(at, quoted)
                for name, path in PATHS.items():
                    self.measure(at, name, [path % one for one in claims])
                self.measure(at, "page with ten quotes from saved pages",
                             [PATHS["page"] % quoted])
                page_through(at)
            finally:
                node.terminate()


def get(at, path, encoding="identity"):
    client = http.client.HTTPConnection(at)
    client.request("GET", path, headers={"Accept-Encoding": encoding})
    response = client.getresponse()
    assert response.status == 200, (path, response.status)
    return response.read()


def is_whole(at, claim):
    chain = json.loads(get(at, PATHS["JSON"] % claim))
    return (len(chain["sources"]), len(chain["verdicts"])) == (10, 4)


def page_through(at):
    paths = ["/api/v1/claims?after="]
    while after := json.loads(get(at, paths[-1]))["next"]:
        paths.append(paths[0] + after)
    # The newest 400 claims are still being worked on, and have shorter chains.
    times_ms = {1: [], 40: [], len(paths) - 1: []}
    for turn in range(1, 52):
        for page, times in times_ms.items():
            began = time.perf_counter()
            get(at, paths[page - 1] + "&" * turn)  # Never cached.
            times.append((time.perf_counter() - began) * 1000)
    print(f"list of claims, {len(paths):,} pages of 20, p50: " + ", ".join(
        f"page {page:,} {sorted(times)[25]:.1f} ms"
        for page, times in times_ms.items()))


def rates_of(options, build, count):
    with tempfile.TemporaryDirectory(prefix="assay-bench.") as folder:
        bench = Bench(options, build, folder)
        bench.run(count)
        return bench.rates


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=lambda text: pathlib.Path(text).resolve())
    parser.add_argument("records", type=int, nargs="*", default=[10000, 1000000])
    parser.add_argument("--seconds", type=int, default=5)
    parser.add_argument("--encoding", default="gzip, zstd")
    parser.add_argument("--beside", type=pathlib.Path, metavar="OLD",
                        help="also measure this build, and print the ratios")
    options = parser.parse_args()
    for count in options.records:
        old = rates_of(options, options.beside, count) if options.beside else {}
        new = rates_of(options, options.build, count)
        for (name, connections), rate in old.items():
            print(f"{name}, never cached, {connections} connections: "
                  f"{new[name, connections] / rate:.2f} times as fast")


if __name__ == "__main__":
    main()
