#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Lets lintian judge the Debian packages, and installs them on a bare system in a
# folder (steps.sh) and on booted ones (servers.sh). Needs root, and exits 77 where
# no system can be booted.
#
#   run.sh [BUILD]      the folder with the packages; by default build/package
set -eu

here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
cd "$root"
[ "$(id -u)" -eq 0 ] || {
    echo "Only root can install packages, even in a folder." >&2
    exit 4
}
build=${1:-build/package}
mkdir -p build
work=$(mktemp -d "$root/build/package-test.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

# quietly LOG COMMAND...: shows what the command printed only when it fails.
quietly()
{
    log=$work/$1.log
    shift
    "$@" >"$log" 2>&1 </dev/null || {
        cat "$log"
        echo "FAILED: $*" >&2
        return 1
    }
}

# Runs a command in namespaces, which end with it or with this script.
apart()
{
    exec unshare --mount --pid --fork --kill-child "$@"
}

# A program that uses the library: with pkg-config, with CMake, and with CMake
# from a git repository, which is this one.
embed()
{
    dpkg-deb -x "$build"/libassay-dev_*.deb "$work/dev"
    PKG_CONFIG_PATH=$(dirname "$(find "$work/dev" -name assay.pc)")
    export PKG_CONFIG_PATH
    # shellcheck disable=SC2046 # The flags are words.
    cc "$here/../library/embed/embed.c" -o "$work/embed" \
        $(pkg-config --cflags --libs assay) &&
        cmake -S "$here/../library/embed" -B "$work/found" \
            -D "CMAKE_PREFIX_PATH=$work/dev/usr" &&
        cmake --build "$work/found" || return 1

    # The repository may belong to another user.
    git config --file "$work/gitconfig" safe.directory '*'
    GIT_CONFIG_GLOBAL=$work/gitconfig cmake -G Ninja -S "$here/../library/embed" \
        -B "$work/fetched" -D "ASSAY_GIT=file://$root" \
        -D "ASSAY_COMMIT=$(git rev-parse HEAD)" &&
        cmake --build "$work/fetched" || return 1
    # It has not even looked for what only the programs need.
    ! grep -E 'esbuild|icu-i18n|jansson|libzip|seccomp|gdlib' \
        "$work/fetched/CMakeCache.txt" || return 1

    "$build"/cli/assay --ledger "$work/ledger" init || return 1
    for program in embed found/embed fetched/embed; do
        [ "$("$work/$program" "$work/ledger")" = "0 records" ] || return 1
    done
}

echo "-- check the packages"
quietly versions "$here/versions.sh"
# Uncommitted changes make the version longer than any that is published.
exception=
case $(echo "$build"/*.deb) in
*+changed*) exception=--suppress-tags=package-has-long-file-name ;;
esac
lintian --allow-root --fail-on error,warning $exception "$build"/*.deb
echo "-- build a program with the library"
quietly embed embed

mkdir "$work/root"
tar -C "$work/root" -xf "$(tools/bare_system.sh)"
cp "$here/steps.sh" "$work/root"
cp "$build"/assay_*.deb "$work/root/new.deb"
cp "$build"/libassay-dev_*.deb "$work/root/dev.deb"
# The version that is upgraded differs only in the time of its commit.
dpkg-deb -R "$work/root/new.deb" "$work/old"
sed -i '/^Version: /s/+[0-9]*/+1700000000/' "$work/old/DEBIAN/control"
dpkg-deb -Znone -b "$work/old" "$work/root/old.deb" >/dev/null

(cd "$work/root" && apart --mount-proc="$work/root/proc" chroot . sh /steps.sh \
    </dev/null)

echo "-- set up booted systems, and run an alliance on them"
export ASSAY_SOURCE_DIR="$root" RELEASED_DIR="$root/build/released/ea1367b3"
export RELEASED_ASSAY="$RELEASED_DIR/assay" RELEASED_ASSAYD="$RELEASED_DIR/assayd"
quietly released sh tests/releases/build.sh ea1367b3
for story in setup alliance; do
    "$here/servers.sh" "$build"/assay_*.deb "$here/$story.js" </dev/null
done
