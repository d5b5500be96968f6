# SPDX-License-Identifier: Apache-2.0
"""Other people's files, which lie beside the source and are no part of it.

    real_data.py NAME COMMAND...

runs the command with that file's path as its last word."""
import os
import pathlib
import sys

FOLDER = pathlib.Path(__file__).resolve().parents[3] / "shared/data"

# The start of a name, and where it is on GitHub: repository, commit and path.
# The first match counts.
ORIGINS = {
    "claimreview/google": ("hiteshmeta85/sih-web", "11197133",
                           "constants/sample-data/factCheckApiResponse.js (as JSON)"),
    "claimreview/": ("claimskg/claimskg-extractor", "523e9aa4",
                     "samples/output_sample_*.csv"),
    "html5lib": ("html5lib/html5lib-tests", "224991ec", "tokenizer/ and encoding/"),
    "rfc3161/": ("bellingcat/auto-archiver", "afbe4fac", "tests/data/timestamping/"),
    "wacz/": ("webrecorder/py-wacz", "1e8f724a", "tests/fixtures/"),
    "warc/": ("webrecorder/warcio", "2a797aa8", "test/data/"),
}


def path(name):
    """Where that file is. Ends the test as skipped if it is missing."""
    repository, commit, place = next(
        origin for start, origin in ORIGINS.items() if name.startswith(start))
    file = FOLDER / name
    if not file.exists():
        print(f"Skipped: there is no {file}. It comes from {place} "
              f"in github.com/{repository}, commit {commit}.")
        sys.exit(77)
    return file


if __name__ == "__main__":
    os.execvp(sys.argv[2], [*sys.argv[2:], path(sys.argv[1])])
