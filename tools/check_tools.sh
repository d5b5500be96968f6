#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Names the tools that are missing or too old, in one sentence, and then exits 4.
#
#   tools/check_tools.sh cc|gcc|cmake|node|python...
#
# cc is the compiler that CMake chooses: $CC, or else cc.
set -eu

cd "$(dirname "$0")/.."
lacking=

# need NAME OLDEST FOUND: FOUND is a version, or empty.
need()
{
    if [ -z "$3" ]; then
        lacking="$lacking, $1 $2 (found none)"
    elif ! printf '%s\n' "$2" "$3" | sort -C -V; then
        lacking="$lacking, $1 $2 (found $3)"
    fi
}

version_of()
{
    "$@" 2>/dev/null | sed -n '1s/^[^0-9]*\([0-9][0-9.]*\).*/\1/p'
}

need_compiler()
{
    case $("$@" --version 2>/dev/null) in
    *clang*) need clang 22 "$(version_of "$@" -dumpversion)" ;;
    *) need GCC 16 "$(version_of "$@" -dumpfullversion)" ;;
    esac
}

for tool in "$@"; do
    case $tool in
    cc) need_compiler ${CC:-cc} ;;
    gcc) need_compiler gcc ;;
    cmake) need CMake 4.4 "$(version_of cmake --version)" ;;
    node)
        need Node.js 26 "$(version_of node --version)"
        command -v npm >/dev/null || lacking="$lacking, npm (found none)"
        ;;
    python) need Python "$(cat .python-version)" "$(version_of python3 --version)" ;;
    *)
        echo "usage: tools/check_tools.sh cc|gcc|cmake|node|python..." >&2
        exit 2
        ;;
    esac
done

if [ -n "$lacking" ]; then
    lacking=$(echo "${lacking#, }" | sed 's/\(.*\), /\1 and /')
    echo "Assay needs $lacking on the PATH; see docs/engineers/building.md." >&2
    exit 4
fi
