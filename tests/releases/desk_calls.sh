#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A desk app that stays open while its node is upgraded keeps working. This runs
# the release's own client, with that release's tests, against today's programs.
set -eu

for script in work guards; do
    sh ../browser/run.sh "$RELEASED_DIR/source/tests/desk/$script.js"
done
