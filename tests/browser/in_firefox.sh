#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Like run.sh, but with Firefox. It runs in a network namespace without a way
# out, because Firefox asks its maker's servers by itself.
#
#   in_firefox.sh SCRIPT ARGUMENT...
set -eu

here=$(dirname "$0")

if ! ASSAY_IN_FIREFOX=$(command -v firefox-esr || command -v firefox); then
    echo "Firefox is missing. Install the package firefox-esr."
    test "${CI:-}" != true || exit 1
    exit 77
fi
export ASSAY_IN_FIREFOX

# npm needs the network, so the packages are installed first.
sh "$here/run.sh" --version
exec "${PYTHON3:-python3}" -B "$here/../driver/island.py" node "$@"
