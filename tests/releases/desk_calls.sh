#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A desk app that stays open while its node is upgraded keeps working. This runs
# the release's own client, with that release's tests, against today's programs.
set -eu

export PYTHONPATH="$RELEASED_DIR/source/tests"
folder=$RELEASED_DIR/source/tests/integration/desk
# Up to 0.3.0, these tests were in another folder.
test -d "$folder" || folder=$RELEASED_DIR/source/tests/desk

for script in work guards; do
    sh ../browser/run.sh "$folder/$script.js"
done
