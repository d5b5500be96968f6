#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Unpacks Debian's arm64 libraries in build/arm64-sysroot, unless they are
# there. Nothing is installed.
set -eu

cd "$(dirname "$0")/../../.."
sysroot=$PWD/build/arm64-sysroot
test ! -e "$sysroot" || exit 0

rm -rf "$sysroot.new"
mkdir -p build
# clang links with the start files that come with the package gcc.
mmdebstrap --quiet --variant=extract --architectures=arm64 --skip=check/qemu \
    --include=gcc --include="$(tools/install_deps.sh --list build test | grep -e '-dev$')" \
    "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$sysroot.new"

cd "$sysroot.new"
# Absolute links would lead to this machine's files.
find . -lname '/*' | while read -r link; do
    ln -sfnr ".$(readlink "$link")" "$link"
done
test -e lib || ln -s usr/lib lib
# qemu looks here first for every path that a program opens.
rm -rf dev etc proc run sys tmp var
mv "$sysroot.new" "$sysroot"
