#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs a shell command as a newcomer would: on a minimal Debian system, in a
# clone of the current commit. Needs root.
#
#   tools/on_bare_debian.sh bookworm|trixie COMMAND
#
# The system stays in build/debian-SUITE for the next command. Delete that folder
# to begin with a bare one again. build/debian-SUITE.tar is the bare system, for
# the base image of tests/install/container/.
set -eu

if [ $# -ne 2 ] || [ "$(id -u)" -ne 0 ]; then
    echo "usage, as root: tools/on_bare_debian.sh bookworm|trixie COMMAND" >&2
    exit 2
fi
root=$(cd "$(dirname "$0")/.." && pwd)
system=$root/build/debian-$1
clone=$system/srv/assay

# What a command mounts or starts ends with it.
apart()
{
    unshare --mount --pid --fork --kill-child "$@"
}

if [ ! -e "$system" ] || [ ! -e "$system.tar" ]; then
    echo "Making a bare Debian $1."
    rm -rf "$system" "$system.new"
    mkdir -p "$system.new"
    apart --mount-proc debootstrap --variant=minbase "$1" "$system.new" \
        >"$system.log" 2>&1 || {
        cat "$system.log"
        exit 4
    }
    tar -C "$system.new" --exclude='*.deb' -cf "$system.tar" .
    mv "$system.new" "$system"
fi

git init -q "$clone"
git -C "$clone" fetch -q --depth 1 \
    --upload-pack "git -c safe.directory='*' upload-pack" "$root" HEAD
git -C "$clone" reset -q --hard FETCH_HEAD

# npm reaches its registry with the certificates that this machine trusts.
cp /etc/ssl/certs/ca-certificates.crt "$system/etc/host-certificates.crt"

# After chroot, Linux would refuse the user namespaces of Chromium's sandbox.
apart env -i HOME=/root PATH=/usr/sbin:/usr/bin ${CI:+"CI=$CI"} \
    ${ASSAY_WERROR:+"ASSAY_WERROR=$ASSAY_WERROR"} \
    NODE_EXTRA_CA_CERTS=/etc/host-certificates.crt sh -ec '
    mount --bind "$0" "$0"
    cd "$0"
    mount -t proc proc proc
    mount --rbind /dev dev
    mount --rbind /sys sys
    pivot_root . mnt
    umount --lazy /mnt
    cd /srv/assay
    trap "exit 1" HUP INT TERM
    sh -ec "$1"' "$system" "$2"
