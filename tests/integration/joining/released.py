# SPDX-License-Identifier: Apache-2.0
"""The released program reads joined and corrected claims as we do."""
from driver import main
from integration.joining.desks import claim_by, new_desks, new_file, verdict_by
from releases.records import check_file


def own_standings_are_the_same(folder, _):
    desks = new_desks(folder, "Harbor", "Valley")
    one, two = claim_by(desks, "Harbor"), claim_by(desks, "Valley")
    first = verdict_by(desks, "Harbor", one, "false", "--published", "2019-06-22")
    verdict_by(desks, "Valley", one, "false", "--rests-on", first)
    desks.run("link", two, "apart", one, by="valley")
    new = desks.run("claim", "correct", one, "--speaker", "Bo", by="harbor")
    verdict_by(desks, "Harbor", new, "true", "--correction", "Misread.")
    desks.run("source", "add", new, "--stance", "context", "--capture",
              desks.run("capture", __file__, by="harbor"), by="harbor")
    # It calls the new relations "unknown"; their numbers are compared.
    check_file(new_file(desks, "export", "--all"), {"relation"})


main([own_standings_are_the_same])
