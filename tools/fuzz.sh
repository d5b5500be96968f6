#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the fuzzers, two at a time.
#
#   tools/fuzz.sh SECONDS [NAME]...       no name: every fuzzer
#   tools/fuzz.sh --seeded [NAME]...      a short run from a fixed seed
#
# Each starts from its seeds in tests/fuzz/corpus/NAME and keeps what it finds
# in build/fuzz/found/NAME, so that the next run goes on from there. An input
# that crashes is left in build/fuzz/crashes and makes this script fail; once
# the bug is mended, the input belongs among the seeds.
#
# A seeded run ignores what earlier runs found, and counts inputs, not seconds.
set -eu

if [ "${1:-}" != --seeded ] && ! [ "${1:-0}" -gt 0 ] 2>/dev/null; then
    echo "usage: tools/fuzz.sh SECONDS|--seeded [NAME]..." >&2
    exit 2
fi
length=$1
shift

root=$(cd "$(dirname "$0")/.." && pwd)
cd "$root"
out=$root/build/fuzz
mkdir -p "$out"

# The inputs of a seeded run: a few seconds' worth. The sample room has new ids in
# each run, so no seed would repeat a run of its fuzzers; the tests replay their
# corpus.
runs_of()
{
    case $1 in
    cbor | id) echo 200000 ;;
    manifest | record) echo 80000 ;;
    import | proof | quote | session) echo 20000 ;;
    desk_file | mirror | timestamp) echo 500 ;;
    desk_calls | marks | routes) echo 0 ;;
    *) echo 5000 ;;
    esac
}

fuzz_one()
{
    name=$1
    seeds=tests/fuzz/corpus/$name
    log=$out/$name.log
    if [ "$length" = --seeded ]; then
        found=$out/seeded/$name
        rm -rf "$found"
        set -- "$found" -seed=1 -reload=0 "-runs=$(runs_of "$name")"
    else
        found=$out/found/$name
        set -- "$found" "-max_total_time=$length"
    fi
    mkdir -p "$found" "$out/crashes" "$out/home"

    if [ -d "$seeds" ]; then
        set -- "$@" "$seeds"
    fi
    if [ -f "tests/fuzz/$name.dict" ]; then
        set -- "$@" "-dict=tests/fuzz/$name.dict"
    fi
    if HOME=$out/home "$out/tests/fuzz/fuzz_$name" -max_len=65536 -timeout=10 \
        -rss_limit_mb=2048 -print_final_stats=1 \
        -artifact_prefix="$out/crashes/$name-" "$@" >"$log" 2>&1 </dev/null
    then
        runs=$(sed -n 's/^stat::number_of_executed_units: *//p' "$log")
        covered=$(sed -n 's/.* cov: \([0-9]*\) .*/\1/p' "$log" | tail -n 1)
        echo "$name: $runs runs, $covered edges covered"
        return 0
    fi
    sed -n '/ERROR: /,/^Shadow bytes/p' "$log" | head -n 40
    tail -n 10 "$log"
    echo "$name: FAILED; the whole log is $log"
    return 1
}

# Takes each fuzzer that the other worker hasn't taken.
work()
{
    result=0
    for each in "$@"; do
        if mkdir "$taken/$each" 2>/dev/null; then
            (fuzz_one "$each") || result=1
        fi
    done
    return "$result"
}

if [ $# -eq 0 ]; then
    for seeds in tests/fuzz/corpus/*; do
        if [ "$length" != --seeded ] || [ "$(runs_of "${seeds##*/}")" -gt 0 ]; then
            set -- "$@" "${seeds##*/}"
        fi
    done
fi
if ! { cmake --preset fuzz && printf 'fuzz_%s\n' "$@" |
    xargs cmake --build build/fuzz --target; } >"$out/build.log" 2>&1 </dev/null; then
    cat "$out/build.log" >&2
    exit 4
fi

taken=$(mktemp -d)
trap 'rm -rf "$taken"' EXIT
status=0
work "$@" &
first=$!
work "$@" &
second=$!
wait "$first" || status=1
wait "$second" || status=1
exit "$status"
