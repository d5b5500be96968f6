#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Boots a copy of a system in a network namespace, and deletes the copy when it
# has ended. Prints the copy's path first.
#
#   machine.sh SYSTEM NAMESPACE
set -eu

# shellcheck source=tests/driver/container.sh
. "$(dirname "$0")/../../driver/container.sh"

cp -a "$1" "$root"
echo "$root"
run_system 1800 --network-namespace-path="/run/netns/$2" --resolv-conf=off
[ -e "$root/booted" ] || {
    cat "$work/console"
    skip "systemd does not start in a container here"
}
