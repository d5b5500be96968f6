#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs a command with Debian's own Node, also on a machine that has another.
# The packages are unpacked in build/debian-node; none is installed. Needs root.
#
#   tools/with_debian_node.sh COMMAND [WORD]...
set -eu

if [ $# -eq 0 ]; then
    echo "usage: tools/with_debian_node.sh COMMAND [WORD]..." >&2
    exit 2
fi
folder=$(cd "$(dirname "$0")/.." && pwd)/build/debian-node

# The installed one may be Debian's already.
if ldd "$(command -v node)" 2>/dev/null | grep -q libnode; then
    exec "$@"
fi

# Only Debian has a libnode, so its version tells which nodejs is Debian's.
download()
{
    version=$(apt-cache show --no-all-versions libnode108 |
        sed -n 's/^Version: //p')
    apt-get -qq -o APT::Sandbox::User=root download "nodejs=$version" \
        libnode108 libc-ares2 node-acorn node-cjs-module-lexer node-undici
}

if [ ! -e "$folder/usr" ]; then
    (
        rm -rf "$folder"
        mkdir -p "$folder"
        cd "$folder"
        download 2>/dev/null || { apt-get -qq update && download; }
        for package in *.deb; do
            dpkg-deb -x "$package" unpacked
        done
        mv unpacked/usr usr
    )
fi

# Node loads parts of itself from /usr/share. Only the command sees this mount.
PATH=$folder/usr/bin:$PATH exec unshare --mount sh -ec '
    mount -t overlay -o "lowerdir=/usr:$0/usr" overlay /usr
    version=$(node --version)
    echo "Node $version"
    exec "$@"' "$folder" "$@"
