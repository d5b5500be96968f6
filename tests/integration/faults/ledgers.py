# SPDX-License-Identifier: Apache-2.0
"""Ledgers to do harm to, and what is in them afterwards."""

import io
import json
import os
from pathlib import Path

import cbor2

from driver import new_desk, preloading


def manifest(folder, count):
    path = Path(folder, f"{count}.json")
    path.write_text(json.dumps({"format": "assay-manifest/1", "claims": [
        {"key": f"c{i}", "text": f"Bridge {i} is closed.", "topics": ["roads"],
         "places": [{"url": f"https://a.example/{i}"}]} for i in range(count)]}))
    return str(path)


def desk_with_claims(folder, name, count):
    ledger = new_desk(folder, name)
    ledger.run("load", manifest(folder, count))
    return ledger


def database(ledger):
    return Path(ledger, "db", "data.mdb")


def records(ledger, *options):
    """The envelope and the body of each record, in the order of arrival."""
    data = Path(ledger.export("export", "--all", *options)).read_bytes()
    stream, items = io.BytesIO(data), []
    while stream.tell() < len(data):
        items.append(cbor2.load(stream))
    return [tuple(item) for item in items if isinstance(item[0], bytes)]


def failing(folder, call, number, how):
    """The environment in which that call fails; see fail_call.c."""
    return preloading(os.environ["ASSAY_FAIL_CALL"], "detect_leaks=0",
                      FAIL_CALL=call, FAIL_N=str(number), FAIL_HOW=how,
                      FAIL_COUNT=os.path.join(folder, "count"))
