#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs a shell command as a newcomer would: in this source folder, on a minimal
# Debian system that is deleted afterwards. Needs root.
#
#   tools/on_bare_debian.sh bookworm|trixie COMMAND
#   tools/on_bare_debian.sh --cached COMMAND
#
# The system borrows this machine's GCC, CMake, Node.js and Python (lend_tools.sh).
# The command finds build/ empty, apart from the reports in build/ci. With
# --cached, the system is of this machine's release. If CCACHE_DIR is set, it also
# gets ccache, with this machine's cache and settings.
set -eu

if [ $# -ne 2 ] || [ "$(id -u)" -ne 0 ]; then
    echo "usage, as root:" \
        "tools/on_bare_debian.sh bookworm|trixie|--cached COMMAND" >&2
    exit 2
fi
cd "$(dirname "$0")/.."
suite=$1
cache=
if [ "$1" = --cached ]; then
    suite=
    cache=${CCACHE_DIR:-}
fi

archive=$(tools/bare_system.sh "$suite")
system=$(mktemp -d "$PWD/build/bare/system.XXXXXX")
trap 'rm -rf "$system"' EXIT
trap 'exit 1' HUP INT TERM
tar -C "$system" -xf "$archive"
# With the security updates it has this machine's headers, which ccache compares.
echo "deb http://deb.debian.org/debian-security $(basename "$archive" .tar)-security main" \
    >>"$system/etc/apt/sources.list"
tools/lend_tools.sh "$system" gcc cmake node python
# npm and pip reach their registries with the certificates that this machine trusts.
cp /etc/ssl/certs/ca-certificates.crt "$system/etc/host-certificates.crt"
export -p | grep '^export CCACHE_' >"$system/etc/host-ccache.sh" || :

# What the command mounts or starts ends with it. After chroot, Linux would refuse
# the user namespaces of Chromium's sandbox.
unshare --mount --pid --fork --kill-child env -i HOME=/root \
    PATH=/usr/local/bin:/usr/sbin:/usr/bin PIP_CERT=/etc/host-certificates.crt \
    ${CI:+"CI=$CI"} ${ASSAY_WERROR:+"ASSAY_WERROR=$ASSAY_WERROR"} \
    ${ASSAY_REPORT:+"ASSAY_REPORT=$ASSAY_REPORT"} \
    NODE_EXTRA_CA_CERTS=/etc/host-certificates.crt sh -ec '
    system=$0 source=$1 command=$2 cache=$3
    bind() { mkdir -p "$1" "$2" && mount --bind "$1" "$2"; }
    bind "$system" "$system"
    bind "$source" "$system$source"
    bind "$system/var/tmp/build" "$system$source/build"
    bind "$source/build/ci" "$system$source/build/ci"
    [ -z "$cache" ] || bind "$cache" "$system$cache"
    cd "$system"
    mount -t proc proc proc
    mount --rbind /dev dev
    mount --rbind /sys sys
    mkdir old-root
    pivot_root . old-root
    umount --lazy /old-root
    cd "$source"
    trap "exit 1" HUP INT TERM
    if [ -n "$cache" ]; then
        . /etc/host-ccache.sh
        apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends \
            ccache >/dev/null
        # The command must fetch the lists of packages itself.
        rm -r /var/lib/apt/lists/*
    fi
    sh -ec "$command"' "$system" "$PWD" "$2" "$cache"
