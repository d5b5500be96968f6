#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Prints the figures of docs/engineers/performance.md, each below its command.
# That page says what the folder DATA holds. Without it, only the benchmarks
# that make their own data run.
#
#   all.sh [speed DATA | accuracy DATA]
#
# Needs a release build: cmake --preset release && cmake --build build/release
set -eu

data=$(realpath "${2:-.}")
claims=$data/checkthat2022/verified-claims.tsv
posts=$data/checkthat2022/train-dev-queries.tsv
answers=$data/checkthat2022/dev-qrels.tsv

cd "$(dirname "$0")/../.."
build=$PWD/build/release
export ASSAY_BIN="$build/cli/assay" ASSAYD_BIN="$build/node/assayd"
export PYTHONPATH="$PWD/tests"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
status=0

# One benchmark that fails doesn't cost the figures of the others.
measure()
{
    printf '\n$ %s\n' "$*"
    program=tests/bench/$1
    shift
    case $program in
    *.py) tools/python.sh "$program" "$@" ;;
    *js) tests/browser/run.sh "$program" "$@" ;;
    *) "$build/$program" "$@" ;;
    esac || status=1
}

speed_without_data()
{
    measure bench_protocol
    measure bench_ledger "$ASSAY_BIN" 10000 100000
    measure bench_lived_in.py
    measure bench_proof
    measure bench_viral.py
    measure bench_corrections.py
    measure bench_terms.py
    measure bench_stall.py
    measure bench_search "$scratch/ledger" 250000
    measure bench_archives.py "$build"
    measure bench_browser_import.js
    measure bench_media.js
    measure bench_quotes.py "$build"
    measure bench_http.py "$build" 100000 --seconds 2
    measure pages.mjs
    measure sync/bench_reconcile
    measure bench_gossip 1000
    measure bench_gossip 10000
    measure sync/bench_nodes.py "$build" --records 100000
    measure bench_alliance.py
}

speed()
{
    speed_without_data
    measure bench_thread.py "$ASSAY_BIN" "$claims" "$posts" "$answers" \
        "$data"/speeches/*.txt --pad 250000
    measure bench_night.py "$build" "$build" "$claims" "$posts" \
        --checks 250000 --new-checks 1000000 --keep "$data/ledgers" \
        --steps index room erase comeback
    measure bench_queries.py "$build" "$build" "$claims" "$posts" \
        --checks 250000
}

accuracy()
{
    measure bench_links.py "$data/test-pages"
    measure bench_quotes.py "$build" "$data"/test-pages/*/source.html
    measure bench_thread.py "$ASSAY_BIN" "$claims" "$posts" "$answers" \
        "$data"/speeches/*.txt
    set -- bench_similar.py "$ASSAY_BIN" "$claims" "$posts" "$answers"
    measure "$@" "$data/checkthat2022/train-qrels.tsv"
    measure "$@" --pad 100000
    measure "$@" --only with-reviews --model
    measure bench_similar.py "$ASSAY_BIN" "$data/headlines/claims.tsv" \
        "$data/headlines/queries.tsv" "$data/headlines/qrels.tsv" \
        --only alone --model
}

case $#:${1:-} in
0:) speed_without_data ;;
2:speed) speed ;;
2:accuracy) accuracy ;;
*)
    echo "Usage: tests/bench/all.sh [speed DATA | accuracy DATA]" >&2
    exit 2
    ;;
esac
exit $status
