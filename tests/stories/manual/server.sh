#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Boots a minimal Debian, and lets operator_story.py follow the operator's pages
# there, with a package of this build. The system is kept in build/empty-server.
#
#   server.sh PATH-OF-SET-CLOCK
set -eu

. "$ASSAY_SOURCE_DIR/tests/driver/container.sh"
command -v debootstrap >/dev/null 2>&1 || skip "there is no debootstrap"
empty=$ASSAY_SOURCE_DIR/build/empty-server

# What a command mounts or starts ends with it.
apart()
{
    unshare --mount --pid --fork --kill-child --mount-proc "$@" \
        >"$work/log" 2>&1 || {
        cat "$work/log"
        exit 1
    }
}

# Besides systemd, it has only what the test itself needs.
if [ ! -e "$empty" ]; then
    rm -rf "$empty.new"
    mkdir "$empty.new"
    tar -C "$empty.new" -xf "$("$ASSAY_SOURCE_DIR/tools/bare_system.sh")"
    echo 'APT::Get::Assume-Yes "1"; APT::Install-Recommends "0";' \
        >"$empty.new/etc/apt/apt.conf.d/unattended"
    apart env -u TMPDIR DEBIAN_FRONTEND=noninteractive chroot "$empty.new" sh -c \
        "apt-get update && apt-get install systemd dbus ca-certificates"
    mv "$empty.new" "$empty"
fi

apart cpack --config "$ASSAY_BINARY_DIR/CPackConfig.cmake" -B "$work/package" \
    -D CPACK_COMPONENTS_ALL=programs
# The container has no network, so apt finds the packages in its cache.
cp "$work"/package/assay_*.deb "$empty/tmp/assay.deb"
apart env -u TMPDIR chroot "$empty" sh -c "apt-get update &&
    apt-get install --download-only /tmp/assay.deb nginx caddy"

cp -a "$empty" "$root"
"$ASSAY_SOURCE_DIR/tools/lend_tools.sh" "$root" cmake node python
mkdir "$root/steps" "$root/root/build" "$root/etc/systemd/system.conf.d"
cp "$work"/package/assay_*.deb "$root/steps"
cp "$1" "$root/steps/set_clock.so"
ln -s "$ASSAY_BINARY_DIR" "$root/root/build/release"
# The version that is upgraded differs in its number alone. The one that was set
# up by hand also lacks what assay host setup needs.
dpkg-deb -R "$root"/steps/assay_*.deb "$work/old"
sed -i 's/^Version: .*/Version: 0.0.1/' "$work/old/DEBIAN/control"
dpkg-deb -Znone -b "$work/old" "$root/steps/old.deb" >/dev/null
sed -i 's/, caddy | httpd//; s/, restic//' "$work/old/DEBIAN/control"
rm "$work/old/DEBIAN/preinst"
dpkg-deb -Znone -b "$work/old" "$root/steps/by-hand.deb" >/dev/null

# The test restarts faster than people do, and the unit forbids the sanitizer
# to look for leaks.
cat >"$root/etc/systemd/system.conf.d/test.conf" <<END
[Manager]
DefaultStartLimitIntervalSec=0
DefaultEnvironment=ASAN_OPTIONS=detect_leaks=0
END
cat >"$root/steps/steps.sh" <<END
export ASSAY_SOURCE_DIR="$ASSAY_SOURCE_DIR" PYTHONPATH="$PYTHONPATH"
systemctl start dbus
exec python3 -B "$ASSAY_SOURCE_DIR/tests/stories/manual/operator_story.py"
END
boot 1200 --bind-ro="$ASSAY_SOURCE_DIR" --bind="$ASSAY_BINARY_DIR"
