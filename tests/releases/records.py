# SPDX-License-Identifier: Apache-2.0
"""The released program takes the records of a file that today's wrote, and says
the same of each record and check.
"""

import tempfile

from driver import RELEASED, TODAY, new_ledger
from releases import lines


def take(version, folder, file):
    """All that a version says of a file's records, with all teams trusted."""
    ledger = new_ledger(folder, version.name, version)
    ledger.run("import", file)
    teams = lines.ask(ledger, "team", "list")["teams"]
    ledger.trust(*(team["id"] for team in teams))
    return lines.of_ledger(ledger)


def check_file(file):
    """The file comes from assay export."""
    with tempfile.TemporaryDirectory(prefix="assay-records.") as folder:
        lines.compare(take(RELEASED, folder, file), take(TODAY, folder, file))
