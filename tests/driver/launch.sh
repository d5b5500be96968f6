#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the command of a script test, or skips it if something in ASSAY_NEEDS is
# missing. Its python3 has the pinned packages.
set -eu

for name in ${ASSAY_NEEDS:-}; do
    if ! PATH=$PATH:/usr/sbin command -v "$name" >/dev/null; then
        echo "$name is missing."
        test "${CI:-}" != true || exit 1
        exit 77
    fi
done

"$ASSAY_SOURCE_DIR/tools/python.sh" --install
PATH=${PYTHON3%/*}:$PATH
exec "$@"
