#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""pictures.py ASSAY PHOTO...: how often "assay similar" finds the saved photo
for a changed copy, and how long it takes. The photos must all be different."""
import json
import statistics
import subprocess
import sys
import tempfile
import time

from PIL import Image

from integration.joining.copies import COPIES


def measure(folder, program, photos):
    def assay(*words):
        done = subprocess.run([program, "--ledger", folder + "/ledger", *words],
                              capture_output=True, text=True, check=False)
        assert done.returncode <= 1, done
        return done.stdout.strip()

    def find(path):
        began = time.monotonic()
        hits = json.loads(assay("--json", "similar", path))["hits"]
        times.append(1000 * (time.monotonic() - began))
        return {hit["id"] for hit in hits}

    times = []
    assay("init")
    assay("key", "new", "--name", "key", "--no-passphrase")
    assay("team", "found", "--hold=no", "--name", "Desk", "--no-passphrase")
    ids = [assay("capture", photo, "--whole") for photo in photos]
    find(photos[0])
    print(f"first search: {times.pop() / len(photos):.0f} ms a saved photo")
    counts = {name: [0, 0] for name in COPIES}
    for photo, right in zip(photos, ids):
        picture = Image.open(photo).convert("RGB")
        picture.thumbnail((1200, 1200))
        for name, copy in COPIES.items():
            with open(folder + "/copy", "wb") as file:
                file.write(copy(picture))
            found = find(file.name)
            counts[name][0] += right in found
            counts[name][1] += len(found - {right})
    for name, (right, wrong) in counts.items():
        print(f"{name:24} found {right} of {len(photos)}, {wrong} wrong hits")
    print(f"later searches: p50 {statistics.median(times):.0f} ms")


if len(sys.argv) < 3:
    sys.exit(__doc__)
with tempfile.TemporaryDirectory() as temporary:
    measure(temporary, sys.argv[1], sys.argv[2:])
