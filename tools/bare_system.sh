#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Prints the path of a tar file with a minimal Debian system, which it makes the
# first time. All tests that need such a system begin with it. Needs root.
#
#   tools/bare_system.sh [bookworm|trixie]      by default this machine's release
set -eu

suite=${1:-$(. /etc/os-release && echo "$VERSION_CODENAME")}
folder=$(cd "$(dirname "$0")/.." && pwd)/build/bare
mkdir -p "$folder"
cd "$folder"

exec 9>"$suite.lock"
flock 9
if [ ! -e "$suite.tar" ]; then
    rm -rf "$suite.new"
    # A system that is thrown away need not wait for the disk.
    mkdir -p "$suite.new/etc/dpkg/dpkg.cfg.d"
    echo force-unsafe-io >"$suite.new/etc/dpkg/dpkg.cfg.d/unsafe-io"
    # What debootstrap mounts or starts ends with it.
    if ! unshare --mount --pid --fork --kill-child --mount-proc \
        debootstrap --variant=minbase "$suite" "$suite.new" >"$suite.log" 2>&1; then
        cat "$suite.log" >&2
        exit 4
    fi
    tar -C "$suite.new" --exclude='*.deb' -cf "$suite.part" .
    mv "$suite.part" "$suite.tar"
    rm -rf "$suite.new"
fi
echo "$folder/$suite.tar"
