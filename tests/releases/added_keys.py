# SPDX-License-Identifier: Apache-2.0
"""Records have keys and relations that the released program doesn't know, with
right and with wrong values. It says the same of what stands as today's.

    added_keys.py MAKE_ADDED BODIES

The arguments are those of tests/conformance/interop/read_added.py.
"""

import os
import subprocess
import sys

from driver import main
from releases import records

# Today's program has words for more relations, reads a long title whole, and
# says what is wrong with a body in plainer words.
CORRECTED = {"relation", "title", "malformed_rule"}


def both_versions_say_what_stands(folder, _start):
    program, bodies = sys.argv[1:]
    file = os.path.join(folder, "added.assay")
    subprocess.run([program, bodies, file], check=True,
                   stdout=subprocess.DEVNULL)
    records.check_file(file, CORRECTED)


if __name__ == "__main__":
    main([both_versions_say_what_stands])
