#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The packages' version rises with each commit, however the sources came. This
# packs a small project with our packaging files, so nothing is compiled.
set -eu

root=$(cd "$(dirname "$0")/../../.." && pwd)
work=$(mktemp -d "${TMPDIR:-/tmp}/assay-versions.XXXXXX")
trap 'rm -rf "$work"' EXIT HUP INT TERM
cd "$work"

# commit COMMITTED WRITTEN
commit()
{
    GIT_COMMITTER_DATE="$1 +0000" git -C clone -c user.name=Test \
        -c user.email=test@desk.example commit -q --allow-empty -m Next \
        --date "$2 +0000"
}

# expect SOURCES RELATION: packs, and compares the version with the one before.
version=0.2.0
expect()
{
    [ -d "$1.build" ] || cmake -G Ninja -S "$1" -B "$1.build" >/dev/null
    (cd "$1.build" && cpack >/dev/null)
    before=$version
    version=$(dpkg-deb -f "$1.build"/assay_*.deb Version)
    echo "$1: $version must be $2 $before"
    dpkg --compare-versions "$version" "$2" "$before"
}

git init -q -b main clone
cp -R "$root/cmake" "$root/packaging" "$root/.gitattributes" clone
cat >clone/CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 4.4)
project(assay VERSION 0.2.0 LANGUAGES NONE)
install(FILES CMakeLists.txt TYPE DATA COMPONENT programs)
install(FILES CMakeLists.txt TYPE INCLUDE COMPONENT library)
include(cmake/AssayPackage.cmake)
END
git -C clone add .
commit 1700000010 1700000005
expect clone gt

# Two commits of one rebase.
commit 1700000020 1700000001
expect clone gt
commit 1700000020 1700000002
ninja -n -C clone.build | grep 'no work to do'
expect clone gt

git clone -q --depth 1 "file://$work/clone" shallow
expect shallow eq
git -C clone archive --prefix=archive/ HEAD | tar -x
expect archive eq
rm -rf shallow/.git
expect shallow lt 2>warning
grep -q 'commit of these sources is unknown' warning

# Changes come after their commit, and before the next.
expect clone gt
echo '# A fix' >>clone/CMakeLists.txt
SOURCE_DATE_EPOCH=1700000030 expect clone gt
echo '# Another' >>clone/CMakeLists.txt
SOURCE_DATE_EPOCH=1700000031 expect clone gt
git -C clone add .
commit 1700000040 1700000040
expect clone gt
