# SPDX-License-Identifier: Apache-2.0
"""A ledger with the sample thread."""
from driver import SOURCE, new_ledger


def load_sample(folder):
    """Gives the ledger, and the ids by their keys in the manifest."""
    ledger = new_ledger(folder, "sample")
    for name in "Harbor", "Inland":
        ledger.new_team(f"{name} Desk (sample)", key=name.lower())
    ids = dict(line.split() for line in ledger.run(
        "load", SOURCE / "samples/rare-earths-thread/manifest.json").splitlines())
    return ledger, ids
