#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the stages of .ci/run and .ci/release, which source this file.
#
# A stage is a function stage_NAME. It runs in a process of its own, stops at its
# first failure, and writes to NAME.log in build/ci/run or build/ci/release. No
# stage needs another one, and a failure stops no other stage.
#
# The stages in $foreground run in turn. Their tests often wait, so the stages in
# $background run meanwhile, in turn and at the lowest priority. When the
# foreground has ended, the lists $left and $right run side by side, each in turn.
#
# The script also defines prepare, which runs first.

root=$(cd "$(dirname "$0")/.." && pwd)
script=.ci/${0##*/}
logs=build/ci/${0##*/}
cd "$root" || exit
exec </dev/null

foreground=
left=
right=
background=

# Warnings are errors only here: a new library must not fail a user's build.
export CI=true ASSAY_WERROR=ON
# The clone may belong to another user than the one who runs this.
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=safe.directory GIT_CONFIG_VALUE_0="$root"
# All clones on a machine share the cache, also where a test has another home. In
# the depend mode a miss costs little, since the preprocessor doesn't run twice.
export CCACHE_DIR="${CCACHE_DIR:-${HOME:-/root}/.cache/ccache}"
export CCACHE_BASEDIR="$root" CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
export CCACHE_SLOPPINESS=locale

# print_result NAME OUTCOME START
print_result()
{
    seconds=$(($(date +%s) - $3))
    printf '%-14s %-8s %3d min %02d s\n' "$1" "$2" $((seconds / 60)) $((seconds % 60))
}

run_in_turn()
{
    for stage in "$@"; do
        start=$(date +%s)
        outcome=passed
        ASSAY_REPORT=$root/$logs/$stage "$script" --stage "$stage" \
            >"$logs/$stage.log" 2>&1 || outcome=FAILED
        print_result "$stage" $outcome "$start" | tee "$logs/$stage.result"
    done
}

need_root()
{
    if [ "$(id -u)" -ne 0 ]; then
        echo "Run $script as root: it makes bare systems. ./test needs no root." >&2
        exit 2
    fi
}

run_foreground()
{
    run_in_turn $1
    # The shell would let it ignore the SIGINT that tests send.
    env --default-signal=INT,QUIT "$script" --in-turn $2 &
    run_in_turn $3
    wait
}

# timeout makes a process group, so that one signal ends all of it.
run_all_lists()
{
    timeout 6h "$script" --foreground "$foreground" "$left" "$right" &
    groups=$!
    timeout 6h nice -n 19 "$script" --in-turn $background &
    groups="$groups $!"
    trap 'kill $groups 2>/dev/null || :; wait; exit 130' HUP INT TERM
    wait
}

print_log()
{
    printf '\n=== %s\n' "$logs/$1.log"
    grep -avE '^ +Start +[0-9]+: |  Passed +[0-9.]+ sec$|^  [a-z]+ +[0-9]+%$' \
        "$logs/$1.log" | tail -n 300
}

# Prints the failed stages' logs, the tests' report, and each stage's time.
sum_up()
{
    status=0
    reports=
    for stage in "$@"; do
        if ! grep -q ' passed ' "$logs/$stage.result"; then
            print_log "$stage"
            status=1
        fi
        [ ! -e "$logs/$stage.xml" ] || reports="$reports $logs/$stage.xml"
    done
    printf '\n=== Summary\n'
    if [ -n "$reports" ]; then
        python3 tools/test_report.py $reports || status=1
    fi
    echo
    for stage in "$@"; do
        cat "$logs/$stage.result"
    done
    return $status
}

print_usage()
{
    echo "usage, as root: $script [STAGE]..."
    echo "Without a stage, all of these run:" $foreground $left $right $background | fold -s
}

choose_stages()
{
    for stage in "$@"; do
        if ! command -v "stage_$stage" >/dev/null; then
            echo "Unknown stage $stage." >&2
            print_usage >&2
            exit 2
        fi
    done
    foreground=$*
    left=
    right=
    background=
}

run_stages()
{
    [ $# -eq 0 ] || choose_stages "$@"
    start=$(date +%s)
    mkdir -p "$logs"
    for stage in $foreground $left $right $background; do
        rm -f "$logs/$stage".*
        printf '%-14s did not end\n' "$stage" >"$logs/$stage.result"
    done
    prepare
    echo "Each stage writes its log to $logs/."
    print_result preparation passed "$start"
    run_all_lists
    outcome=passed
    sum_up $foreground $left $right $background || outcome=FAILED
    print_result "$script" $outcome "$start"
    [ $outcome = passed ]
}

main()
{
    case ${1:-} in
    --help) print_usage ;;
    --stage) "stage_$2" ;;
    --foreground) shift && run_foreground "$@" ;;
    --in-turn) shift && run_in_turn "$@" ;;
    *) run_stages "$@" ;;
    esac
}
