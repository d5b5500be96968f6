#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds the image on a bare Debian, and runs story.js in a network that has
# no way out. The images stay in build/container.
#
#   run.sh            as a user builds it, from the source on Debian 13
#   run.sh PACKAGE    from a package for this machine, without the image's extras
#
# Exits 77 where no container can start.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
work=$root/build/container

skip()
{
    echo "Skipped the container's test: $1."
    exit 77
}

# What a command mounts or starts ends with it, and so does podman's state. The
# first word is --net for a network of its own, or else --.
apart()
{
    option=$1
    shift
    unshare --mount --pid --fork --kill-child --mount-proc "$option" sh -ec '
        mkdir -p /run/netns /run/assay-container-test
        for folder in /run/netns /run/assay-container-test /var/lib; do
            mount -t tmpfs none $folder
        done
        [ "$0" != --net ] || ip link set lo up
        "$@"; exit' "$option" "$@"
}

[ "$(id -u)" -eq 0 ] || skip "it needs root"
for program in debootstrap iptables podman runc; do
    command -v $program >/dev/null || skip "$program is not installed"
done
[ $# -gt 0 ] || command -v micromamba >/dev/null || skip "micromamba is not installed"
apart --net true || skip "this system allows no namespaces"
"$root/tests/browser/run.sh" --eval ''

mkdir -p "$work"
export CONTAINERS_CONF="$here/containers.conf" CONTAINERS_STORAGE_CONF="$work/storage.conf"
cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "overlay"
graphroot = "$work/images"
runroot = "/run/assay-container-test"
END
apart -- podman info >/dev/null || skip "podman doesn't work here"

suite=trixie
[ $# -eq 0 ] || suite=
archive=$("$root/tools/bare_system.sh" "$suite")
base=localhost/$(basename "$archive" .tar)
apart -- podman image exists "$base" ||
    apart -- podman import --quiet "$archive" "$base" >/dev/null
apart --net podman run --rm --pull=never --publish 127.0.0.1:8420:8420 "$base" true ||
    skip "podman can't start a container with a published port here"

if [ $# -gt 0 ]; then
    install -D -m 644 "$1" "$work/package/assay.deb"
    set -- --build-context "compiled=$work/package" --build-arg EXTRAS=
else
    # The build reaches conda-forge with the certificates that this machine trusts.
    install -D "$(command -v micromamba)" "$work/micromamba/bin/micromamba"
    set -- --build-context "micromamba=$work/micromamba" --volume \
        /etc/ssl/certs/ca-certificates.crt:/usr/local/share/ca-certificates/host.crt:ro
fi
echo "-- build the image"
apart -- podman build --format docker --pull-never --network=host --tag localhost/assay \
    --build-arg BASE="$base" "$@" "$root" >"$work/build.log" 2>&1 || {
    tail -n 40 "$work/build.log"
    exit 1
}
apart -- podman image prune --force --filter until=24h >/dev/null
# A container's link would get an IPv6 address a moment after its start, and
# Chromium cancels its requests when an address changes.
apart --net sh -ec '
    mode=/proc/sys/net/ipv6/conf/default/addr_gen_mode
    [ ! -e $mode ] || echo 1 >$mode
    node "$0"' "$here/story.js"
