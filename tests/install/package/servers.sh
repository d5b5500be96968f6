#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs a story on booted systems that have systemd, and get the package with its
# declared dependencies alone. They have a network of their own, with no way out.
# Exits 77 where no container can start.
#
#   servers.sh PACKAGE STORY
set -eu

here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/driver/container.sh
. "$here/../../driver/container.sh"
source=$(cd "$here/../../.." && pwd)
system=$source/build/bare/with-systemd

# What a command mounts or starts ends with it.
apart()
{
    unshare --mount --pid --fork --kill-child --mount-proc "$@"
}

apt_in()
{
    folder=$1
    shift
    apart env -u TMPDIR DEBIAN_FRONTEND=noninteractive chroot "$folder" sh -c \
        "apt-get update && apt-get install $*" >"$work/log" 2>&1 || {
        cat "$work/log"
        exit 1
    }
}

if [ ! -e "$system" ]; then
    mkdir "$root"
    tar -C "$root" -xf "$("$source/tools/bare_system.sh")"
    echo 'APT::Get::Assume-Yes "1"; APT::Install-Recommends "0";' \
        >"$root/etc/apt/apt.conf.d/unattended"
    apt_in "$root" systemd
    rm -f "$root"/var/cache/apt/archives/*.deb
    mv "$root" "$system"
fi

# Without a way out, apt finds the dependencies in its cache.
cp "$1" "$system/root/assay.deb"
apt_in "$system" --download-only /root/assay.deb

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 \
    -subj '/CN=The test' -keyout "$work/authority.key" \
    -out "$work/authority.crt" 2>"$work/log"
status=0
apart --net env "SERVERS_SYSTEM=$system" "SERVERS_WORK=$work" "TMPDIR=$work" \
    "NODE_EXTRA_CA_CERTS=$work/authority.crt" sh -c 'node "$0"; exit' "$2" ||
    status=$?
exit $status
