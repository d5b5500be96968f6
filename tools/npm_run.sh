#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Installs what the package-lock.json beside a script pins into a build folder,
# then runs a copy of the script there.
#
#   npm_run.sh FOLDER SCRIPT ARGUMENT...
#   npm_run.sh FOLDER PATH/package.json      only installs
#
# Exits 77, which ctest shows as skipped, where Node.js is missing or too old, or
# the registry cannot be reached; with CI=true that is a failure. A package that is
# not the pinned one always is.
set -eu

here=$(cd "$(dirname "$2")" && pwd)
folder=$1
script=$(basename "$2")
shift 2

skip()
{
    if [ "${CI:-}" = true ]; then
        echo "FAILED: $1, and CI does not skip this test."
        exit 1
    fi
    echo "Skipped: $1, so the test did not run."
    exit 77
}

lacking=$("$(dirname "$0")/check_tools.sh" node 2>&1) || {
    echo "$lacking"
    skip "Node.js is missing or too old"
}

install()
{
    rm -rf "$folder/node_modules" "$folder/installed.json"
    cp "$here/package.json" "$here/package-lock.json" "$folder/"
    if (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund) \
        >"$folder/npm.log" 2>&1; then
        cp "$here/package-lock.json" "$folder/installed.json"
        return 0
    fi
    if grep -q -E 'code (ENOTFOUND|EAI_AGAIN|ECONN[A-Z]*|ENETUNREACH|EHOSTUNREACH|E?TIMEDOUT|ERR_SOCKET_TIMEOUT|ENOTCACHED)' \
        "$folder/npm.log"; then
        skip "npm cannot reach its registry"
    fi
    cat "$folder/npm.log"
    return 1
}

mkdir -p "$folder"
if ! cmp -s "$here/package-lock.json" "$folder/installed.json"; then
    install
fi
[ "$script" != package.json ] || exit 0
cp "$here"/*.js "$folder/"
exec node "$folder/$script" "$@"
