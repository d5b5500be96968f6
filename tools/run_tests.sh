#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds a preset and runs its tests.
#
#   tools/run_tests.sh PRESET TARGETS [CTEST-OPTION]...
#
# The results go to $ASSAY_REPORT.xml, by default build/PRESET/report.xml.
set -eu

cd "$(dirname "$0")/.."
preset=$1
targets=$2
shift 2

build=build/$preset
report=${ASSAY_REPORT:-$PWD/$build/report}
jobs=${ASSAY_JOBS:-$(nproc)}

rm -f "$report.xml"
tools/python.sh --install
tools/build_tests.sh "$preset" "$targets"

echo "== running the tests in $build"
# More tests than cores, since many wait for disks and timers.
status=0
ctest --test-dir "$build" --no-tests=error --no-label-summary \
    --progress --output-on-failure --output-junit "$report.xml" \
    --test-output-truncation head -j $((jobs * 3)) "$@" || status=1
python3 tools/test_report.py "$report.xml" || status=1
exit "$status"
