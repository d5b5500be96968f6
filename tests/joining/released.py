# SPDX-License-Identifier: Apache-2.0
"""The released program reads joined and corrected claims as we do."""
import os
import sys

from desks import TESTS, Desks, main

sys.path.insert(0, os.path.join(TESTS, "releases"))
from records import check_file


def own_standings_are_the_same(folder, _):
    desks = Desks(folder, "Harbor", "Valley")
    one, two = desks.claim("Harbor"), desks.claim("Valley")
    first = desks.verdict("Harbor", one, "false", "--published", "2019-06-22")
    desks.verdict("Valley", one, "false", "--rests-on", first)
    desks("link", two, "apart", one, by="Valley")
    new = desks("claim", "correct", one, "--speaker", "Bo", by="Harbor")
    desks.verdict("Harbor", new, "true", "--correction", "Misread.")
    desks("source", "add", new, "--stance", "context", "--capture",
          desks("capture", __file__, by="Harbor"), by="Harbor")
    # It calls the new relations "unknown"; their numbers are compared.
    check_file(desks.file("export", "--all"), {"relation"})


main([own_standings_are_the_same])
