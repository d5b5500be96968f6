#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# For scripts that boot systemd in a container. They source this file and put a
# system into $root. Then they call run_system, or add /steps/steps.sh and call
# boot, which gives it no network.

skip()
{
    echo "Skipped: $1"
    exit 77
}

[ "$(id -u)" -eq 0 ] || skip "only root starts a container"
command -v systemd-nspawn >/dev/null 2>&1 || skip "there is no systemd-nspawn"

work=$(mktemp -d "${TMPDIR:-/tmp}/assay-systemd.XXXXXX")
root=$work/root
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

# Runs the system until it ends: run_system SECONDS [OPTION-OF-NSPAWN]...
run_system()
{
    seconds=$1
    shift
    # Where systemd runs, it gives the container a control group. Elsewhere we
    # do, for the container would take the one that it is started in.
    # A real machine has Landlock, which the node and the sandbox use.
    set -- systemd-nspawn --quiet --register=no --console=pipe \
        --kill-signal=SIGKILL --machine="${work##*/}" --directory="$root" \
        --system-call-filter='landlock_create_ruleset landlock_add_rule' \
        --system-call-filter=landlock_restrict_self \
        --boot "$@"
    if [ ! -d /run/systemd/system ]; then
        for place in $(awk \
            '$3 == "cgroup2" || $4 ~ /name=systemd/ { print $2 }' \
            /proc/self/mounts); do
            group=$place/${work##*/}
            mkdir "$group" 2>/dev/null || skip "no control group can be made"
            groups="$groups $group"
        done
        shift
        set -- env SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 systemd-nspawn \
            --keep-unit "$@"
    fi
    status=0
    (
        for group in $groups; do
            sh -c 'echo "$PPID"' >"$group/cgroup.procs"
        done
        exec timeout "$seconds" "$@"
    ) >"$work/console" 2>&1 </dev/null || status=$?
}

# Runs the steps, and exits as they do: boot SECONDS [OPTION-OF-NSPAWN]...
boot()
{
    seconds=$1
    shift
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

    run_system "$seconds" --private-network "$@" systemd.unit=steps.service

    if [ ! -e "$root/steps/log" ]; then
        cat "$work/console"
        skip "systemd does not start in a container here"
    fi
    cat "$root/steps/log"
    [ "$status" -eq 0 ] || cat "$work/console"
    exit "$status"
}
