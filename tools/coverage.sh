#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs tests, and prints the line and branch coverage of each source folder.
#
#   tools/coverage.sh [CTEST-OPTION]...      no option: the tests of ./test
set -eu

cd "$(dirname "$0")/.."
if [ "${1:-}" = --help ]; then
    echo "usage: tools/coverage.sh [CTEST-OPTION]..."
    echo "Without options it measures the tests of ./test; -R . measures all."
    exit 0
fi
[ $# -gt 0 ] || set -- -LE '^extra$'
build=build/coverage

tools/install_deps.sh build test extra lint
mkdir -p $build
find $build -name '*.gcda' -delete
status=0
tools/run_tests.sh coverage all "$@" || status=1
test -e $build/report.xml

echo "== counting; $build/files.csv will have each file's figures"
tools/python.sh -m gcovr -j "$(nproc)" --exclude tests/ --exclude build/ \
    --exclude-directories $build/tests --csv $build/files.csv $build
# The columns are the file, and total, covered and ratio for lines and branches.
awk -F , '
    function add(name) {
        lines[name] += $2; lines_run[name] += $3
        branches[name] += $5; branches_run[name] += $6
    }
    function show(name) {
        printf "%-10s %8d %7.1f%% %9d %7.1f%%\n", name,
            lines[name], 100 * lines_run[name] / lines[name],
            branches[name], 100 * branches_run[name] / branches[name]
    }
    NR > 1 {
        sub("/.*", "", $1)
        if (!($1 in lines)) folders[++count] = $1
        add($1); add("all")
    }
    END {
        print "folder        lines  covered  branches  covered"
        for (at = 1; at <= count; at++) show(folders[at])
        show("all")
    }' $build/files.csv
exit $status
