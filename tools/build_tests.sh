#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds a preset with its tests. A second call waits for the first.
#
#   tools/build_tests.sh PRESET TARGETS
set -eu

cd "$(dirname "$0")/.."
preset=$1
targets=$2
build=build/$preset
log=$build/build.log
jobs=${ASSAY_JOBS:-$(nproc)}

mkdir -p "$build"
exec 9>"$build/build.lock"
flock 9
echo "== building in $build; the first time takes a few minutes"
if ! { cmake --preset "$preset" -D ASSAY_TESTS=ON -D ASSAY_BENCH=OFF >"$log" 2>&1 &&
    tools/progress.sh "$log" cmake --build "$build" -j "$jobs" --target $targets; }; then
    cat "$log"
    echo "== building $preset failed"
    exit 1
fi
sed -n 's/^   off  \([^ ]*\) */Left out, without \1: /p' "$log"
