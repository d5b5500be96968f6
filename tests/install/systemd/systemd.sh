#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The unit under a real systemd: what docs/operators/operations.md tells an
# operator to type on a fresh machine is typed on one, a container that has this
# machine's /usr, little else, and no network. Skipped where none can be
# started, which needs root and systemd-nspawn(1).
#
#   systemd.sh STEPS      the script that is run there
set -eu

. "$ASSAY_SOURCE_DIR/tests/driver/container.sh"

# A machine that has never run anything of ours.
mkdir -p "$root/etc/systemd/system" "$root/usr" "$root/var/lib" "$root/steps"
for name in bin sbin lib lib32 lib64 libx32; do
    [ ! -e "/usr/$name" ] || ln -s "usr/$name" "$root/$name"
done
for name in ld.so.cache login.defs nsswitch.conf os-release pam.d security; do
    [ ! -e "/etc/$name" ] || cp -RL "/etc/$name" "$root/etc"
done
for name in passwd group; do
    grep -v '^assay:' "/etc/$name" >"$root/etc/$name"
done
# One that is known has booted before, and enables nothing by itself.
echo 0123456789abcdef0123456789abcdef >"$root/etc/machine-id"

# An administrator's umask keeps nobody from the configuration.
local=$work/installed/usr/local
mkdir -p "$local/bin" "$local/etc" "$local/lib/systemd/system"
(umask 077 && DESTDIR=$work/installed cmake --install "$ASSAY_BINARY_DIR" \
    --prefix /usr/local) >"$work/log"

# The first block of commands below "The service without the package".
awk '/^\*\*The service without the package\*\*/ { is_on = 1 }
    is_on && /^    / { print substr($0, 5); is_found = 1; next }
    is_found { exit }' "$ASSAY_SOURCE_DIR/docs/operators/operations.md" \
    >"$root/steps/documented.sh"
cp "$1" "$root/steps/steps.sh"
boot 120 --bind-ro=/usr --bind="$local:/usr/local"
