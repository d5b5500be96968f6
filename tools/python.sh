#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs Python with the packages that tools/requirements.txt pins. They are in the
# virtual environment build/python, which is made again when the pins change.
#
#   tools/python.sh ARGUMENT...
#   tools/python.sh --install        only makes the environment
set -eu

root=$(cd "$(dirname "$0")/.." && pwd)
folder=$root/build/python

print_pins()
{
    cat "$root/.python-version" "$root/tools/requirements.txt"
}

is_current()
{
    [ -x "$folder/bin/python3" ] && print_pins | cmp -s - "$folder/installed.txt"
}

install()
(
    mkdir -p "$root/build"
    cd "$root"
    exec 9>"$folder.lock"
    flock 9
    ! is_current || exit 0
    rm -rf "$folder"
    tools/check_tools.sh python
    echo "Installing the Python packages of tools/requirements.txt in build/python."
    if ! { python3 -m venv "$folder" && "$folder/bin/python3" -m pip install \
        --only-binary :all: --requirement tools/requirements.txt; } >"$folder.log" 2>&1; then
        tail -n 20 "$folder.log"
        echo "The Python packages could not be installed; the reason is above."
        exit 4
    fi
    print_pins >"$folder/installed.txt"
)

is_current || install </dev/null >&2
[ "${1:-}" = --install ] || exec "$folder/bin/python3" "$@"
