# SPDX-License-Identifier: Apache-2.0
"""Ledgers to do harm to, and what is in them afterwards."""

import io
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import cbor2

sys.path.append(str(Path(__file__).resolve().parents[1] / "integration"))
import nodes


def attempt(ledger, *words, **more):
    """Runs a command that may fail."""
    return subprocess.run([nodes.ASSAY, "--ledger", ledger, *words],
                          stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, errors="replace", check=False,
                          timeout=nodes.PATIENCE_S, **more)


def run(ledger, *words, code=0):
    return nodes.run("--ledger", ledger, *words, code=code)


def manifest(folder, count):
    path = Path(folder, f"{count}.json")
    path.write_text(json.dumps({"format": "assay-manifest/1", "claims": [
        {"key": f"c{i}", "text": f"Bridge {i} is closed.", "topics": ["roads"],
         "places": [{"url": f"https://a.example/{i}"}]} for i in range(count)]}))
    return str(path)


def desk(folder, name, count):
    """A ledger with a team and so many claims; its folder and the team."""
    ledger = nodes.new_ledger(folder, name)
    team = nodes.new_team(ledger, name)
    run(ledger, "load", manifest(folder, count))
    return ledger, team


def copy(ledger, to):
    """The same records and keys, for another node."""
    shutil.rmtree(to, ignore_errors=True)
    return shutil.copytree(ledger, to, ignore=shutil.ignore_patterns(
        "node.key", "control.sock"))


def database(ledger):
    return Path(ledger, "db", "data.mdb")


def records(ledger):
    """The envelope and the body of each record, in the order of arrival."""
    run(ledger, "export", "--all", "-o", ledger + ".assay")
    data = Path(ledger + ".assay").read_bytes()
    stream, items = io.BytesIO(data), []
    while stream.tell() < len(data):
        items.append(cbor2.load(stream))
    return [tuple(item) for item in items if isinstance(item[0], bytes)]


def failing(folder, call, number, how):
    """The environment in which that call fails; see fail_call.c."""
    return dict(os.environ, LD_PRELOAD=os.environ["ASSAY_FAIL_CALL"],
                FAIL_CALL=call, FAIL_N=str(number), FAIL_HOW=how,
                FAIL_COUNT=os.path.join(folder, "count"),
                ASAN_OPTIONS=os.environ.get("ASAN_OPTIONS", "") +
                ":verify_asan_link_order=0:detect_leaks=0")
