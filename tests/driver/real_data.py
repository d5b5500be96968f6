# SPDX-License-Identifier: Apache-2.0
"""Other people's files, which lie beside the source and are no part of it."""
import os
import pathlib
import sys


def path(name):
    """Where that file is. Ends the test as skipped if it is missing."""
    file = pathlib.Path(os.environ["ASSAY_SOURCE_DIR"], "../shared/data", name)
    if not file.exists():
        print(f"Skipped: there is no {file}.")
        sys.exit(77)
    return file
