# SPDX-License-Identifier: Apache-2.0
"""What keep_changes.py and stored_changes.py share."""

import os

from integration.archives.importing import row, sheet
from integration.website.sites import Site

NAME = "Zora Quill"
CHAT = f"""27/03/2026, 21:20 - Tilda Reed: {NAME} has poisoned the water.
27/03/2026, 21:21 - Otto Reed: The school is closed, says {NAME}.
27/03/2026, 21:22 - Tilda Reed: My door code is Featherstone.
"""
HILLS = sheet([row(2, Claim="Mount Wombat is rising.")])


def import_fares(desk, rating, *options, code=0):
    """The sheet has an address, because a waiting change remembers where it came from."""
    site = Site()
    site.routes["/fares.csv"] = 200, {"Content-Type": "text/csv"}, sheet([row(1, Rating=rating)])
    env = {**(desk.env or os.environ), "ASSAY_PROXY": site.url, "no_proxy": ""}
    return desk.json("import", "http://harbor.example/fares.csv", "--own", "--publish",
                     "--allow-private", "--yes", *options, env=env, code=code)
