#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The unit under a real systemd: what docs/operators/operations.md tells an operator to
# type on a fresh machine is typed on one, a container that has this machine's
# /usr, little else, and no network. Skipped where none can be started, which
# needs root and systemd-nspawn(1).
#
#   systemd.sh STEPS      the script that is run there
set -eu

skip()
{
    echo "Skipped: $1"
    exit 77
}

[ "$(id -u)" -eq 0 ] || skip "only root starts a container"
command -v systemd-nspawn >/dev/null 2>&1 || skip "there is no systemd-nspawn"

work=$(mktemp -d "${TMPDIR:-/tmp}/assay-systemd.XXXXXX")
groups=
cleanup()
{
    for group in $groups; do
        find "$group" -depth -type d -exec rmdir {} + || true
    done
    rm -rf -- "$work"
}
trap cleanup EXIT
trap 'exit 1' HUP INT TERM

# A machine that has never run anything of ours.
root=$work/root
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
cat >"$root/etc/systemd/system/steps.service" <<'UNIT'
[Unit]
SuccessAction=exit
FailureAction=exit
[Service]
Type=oneshot
ExecStart=/bin/sh /steps/steps.sh
StandardOutput=file:/steps/log
StandardError=inherit
UNIT

# Where systemd runs, it gives the container a control group. Elsewhere we do,
# for the container would take the one that it is started in.
set -- systemd-nspawn --quiet --register=no --private-network --console=pipe \
    --kill-signal=SIGKILL --machine="${work##*/}" --directory="$root" \
    --bind-ro=/usr --bind="$local:/usr/local" --boot
if [ ! -d /run/systemd/system ]; then
    for place in $(awk '$3 == "cgroup2" || $4 ~ /name=systemd/ { print $2 }' \
        /proc/self/mounts); do
        group=$place/${work##*/}
        mkdir "$group" 2>/dev/null || skip "no control group can be made"
        groups="$groups $group"
    done
    set -- env SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 "$@" --keep-unit
fi
status=0
(
    for group in $groups; do
        sh -c 'echo "$PPID"' >"$group/cgroup.procs"
    done
    exec timeout 120 "$@" systemd.unit=steps.service
) >"$work/console" 2>&1 </dev/null || status=$?

if [ ! -e "$root/steps/log" ]; then
    cat "$work/console"
    skip "systemd does not start in a container here"
fi
cat "$root/steps/log"
[ "$status" -eq 0 ] || cat "$work/console"
exit "$status"
