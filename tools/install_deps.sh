#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Installs the distribution's packages that are missing, and nothing else.
#
#   tools/install_deps.sh [build] [test] [lint] [package]   no group: all
#
# Exits 4 when something is missing and the user may not install it.
set -eu

build="gcc libc6-dev cmake ninja-build pkg-config libsodium-dev nettle-dev
    liblmdb-dev libcbor-dev libjansson-dev libuv1-dev libinih-dev
    libmicrohttpd-dev libcurl4-openssl-dev zlib1g-dev libunistring-dev
    libidn2-dev uthash-dev scdoc
    libbrotli-dev libzstd-dev libsqlite3-dev libstemmer-dev
    esbuild libzip-dev libseccomp-dev libgd-dev"
test="git make binutils clang libclang-rt-dev llvm libcmocka-dev python3
    python3-pil fonts-noto-core
    python3-cbor2 python3-cryptography graphviz util-linux
    systemd systemd-container zsh poppler-utils chromium
    python3-feedparser python3-jsonschema python3-zstandard wrk
    iproute2 libnss3-tools openssl wget"
lint="git clang clang-format clang-tidy python3 python3-pyflakes
    shellcheck"
packaging="binutils ccache debootstrap dpkg-dev file git lintian util-linux"

# Whoever offers npm, offers node: the distribution's would be in its way.
if ! command -v npm >/dev/null 2>&1; then
    test="$test nodejs npm"
fi

wanted=
for group in "${@:-all}"; do
    case $group in
    build) wanted="$wanted $build" ;;
    test) wanted="$wanted $test" ;;
    lint) wanted="$wanted $lint" ;;
    package) wanted="$wanted $packaging" ;;
    all) wanted="$build $test $lint $packaging" ;;
    *)
        echo "usage: tools/install_deps.sh [build] [test] [lint] [package]" >&2
        exit 2
        ;;
    esac
done

if ! command -v dpkg-query >/dev/null 2>&1; then
    echo "No dpkg here: see to these packages, or their like, yourself:" >&2
    echo $wanted >&2
    exit 0
fi

is_installed()
{
    status=$(dpkg-query -W -f '${Status}' "$1" 2>/dev/null) || return 1
    test "$status" = "install ok installed"
}

missing=
for package in $wanted; do
    case " $missing " in
    *" $package "*) continue ;;
    esac
    is_installed "$package" || missing="$missing $package"
done
test -n "$missing" || exit 0

if [ "$(id -u)" -ne 0 ]; then
    echo "Some packages are missing. As root, run:" >&2
    echo "    apt-get install --no-install-recommends$missing" >&2
    exit 4
fi

export DEBIAN_FRONTEND=noninteractive

install_missing()
{
    # The list is words, and meant to be split.
    apt-get install -y -q --no-install-recommends $missing </dev/null
}

has_lists()
{
    for list in /var/lib/apt/lists/*_Packages*; do
        test -e "$list" && return 0
    done
    return 1
}

echo "Installing$missing"
if has_lists && install_missing; then
    exit 0
fi
# There were no lists yet, or they name versions that are gone.
apt-get update -q </dev/null
install_missing
