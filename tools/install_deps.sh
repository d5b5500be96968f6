#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Installs the distribution's packages that are missing, and nothing else. GCC,
# CMake, Node.js and Python are not among them: see check_tools.sh.
#
#   tools/install_deps.sh [--list] [GROUP]...      no group: all but release
#
# minimal is what the programs can't be built without. build is for ./run, test
# for ./test, extra for ./test --all, lint for the checks of the source, fuzzers
# and benchmarks, package for the Debian packages, and release for .ci/release.
# --list only prints the packages.
#
# extra also unpacks WordPress and Prometheus's promtool below build/. Installing
# them would start servers.
#
# An optional package that the distribution doesn't offer is named and left out,
# except with CI=true. Uses sudo for a user who isn't root. Exits 4 when another
# package is missing and can't be installed.
set -eu

minimal="binutils libc6-dev ninja-build pkg-config esbuild libsodium-dev
    nettle-dev liblmdb-dev libcbor-dev libjansson-dev libuv1-dev
    libmicrohttpd-dev libunistring-dev libssl-dev libwslay-dev libidn2-dev
    uthash-dev libcmark-dev"
build_optional="scdoc libcurl4-openssl-dev zlib1g-dev libicu-dev libbrotli-dev
    libzstd-dev libsqlite3-dev libstemmer-dev libexpat1-dev libzip-dev
    libseccomp-dev libgd-dev libxlsxwriter-dev libheif-dev libpango1.0-dev"
test="fonts-noto-core iproute2 libcmocka-dev libnss3-tools netbase
    openssl poppler-utils util-linux"
test_optional="chromium chromium-headless-shell chromium-sandbox ffmpeg
    libheif-examples"
# What only the build of the last release needs.
last_release=libinih-dev
extra="clang-22 clang-tidy-22 debootstrap dpkg-dev file firefox-esr
    git graphviz haproxy make mariadb-server-core php-cli php-mysql php-xml systemd
    systemd-container tesseract-ocr tesseract-ocr-ara tesseract-ocr-deu
    nftables webkit2gtk-driver wget xvfb zsh
    containernetworking-plugins iptables podman restic runc
    $last_release"
wordpress="wordpress wordpress-theme-twentytwentythree libjs-underscore"
lint="git clang-22 clang-format-22 clang-tidy-22 clang-tools-22 libclang-rt-22-dev
    llvm-22 shellcheck wrk"
packaging="binutils ccache debootstrap dpkg-dev file git iproute2 lintian openssl
    systemd-container util-linux"
release="binutils-aarch64-linux-gnu clang-22 mmdebstrap qemu-user"

# From Debian 13 on, libheif's encoders and promtool are packages of their own.
promtool=prometheus
if ! grep -qs '^12\|^bookworm' /etc/debian_version; then
    test_optional="$test_optional libheif-plugin-aomenc libheif-plugin-x265"
    promtool=promtool
fi

build="$minimal $build_optional"
test="$test $test_optional"
optional="$build_optional $test_optional $extra $promtool $wordpress"

is_listing=
if [ "${1:-}" = --list ]; then
    is_listing=yes
    shift
fi

wanted=
for group in "${@:-all}"; do
    case $group in
    minimal) wanted="$wanted $minimal" ;;
    build) wanted="$wanted $build" ;;
    test) wanted="$wanted $test" ;;
    extra) wanted="$wanted $extra" ;;
    lint) wanted="$wanted $lint" ;;
    package) wanted="$wanted $packaging" ;;
    release) wanted="$wanted $release" ;;
    all) wanted="$wanted $build $test $extra $lint $packaging" ;;
    *)
        echo "usage: tools/install_deps.sh [--list] [GROUP]..." >&2
        echo "The groups are: minimal build test extra lint package release" >&2
        exit 2
        ;;
    esac
done

if [ -n "$is_listing" ]; then
    printf '%s\n' $wanted
    exit 0
fi

if ! command -v dpkg-query >/dev/null 2>&1; then
    echo "This is not Debian, so nothing is installed. Debian's packages are:" >&2
    echo $wanted | fold -s -w 78 >&2
    exit 0
fi

# is_among WORD LIST
is_among()
{
    for word in $2; do
        [ "$word" != "$1" ] || return 0
    done
    return 1
}

print_packages()
{
    echo "$@" | fold -s -w 76 | sed 's/^/  /; s/ $//'
}

installed=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' |
    sed -n 's/^installed //p')
missing=
for package in $wanted; do
    is_among "$package" "$missing $installed" || missing="$missing $package"
done

# Whether apt has the distribution's own list of packages.
has_lists()
{
    test -n "$(apt-cache madison gcc 2>/dev/null)"
}

# Takes the optional packages that apt can't get out of $missing, into $left_out.
leave_out_unavailable()
{
    left_out=
    [ "${CI:-}" != true ] && [ -n "$missing" ] && has_lists || return 0
    offered=$(LC_ALL=C apt-cache policy $missing | awk -F : '
        /^[^ ]/ { package = $1 }
        /^ *Candidate: [0-9]/ { print package }')
    kept=
    for package in $missing; do
        if is_among "$package" "$optional" && ! is_among "$package" "$offered"; then
            left_out="$left_out $package"
        else
            kept="$kept $package"
        fi
    done
    missing=$kept
    if [ -n "$left_out" ]; then
        echo "Going on without these optional packages, which this system doesn't offer:"
        print_packages $left_out
    fi
}

root=$(cd "$(dirname "$0")/.." && pwd)

# unpack NAME PACKAGE... fills build/NAME, unless that is there.
unpack()
(
    folder=$root/build/$1
    shift
    test ! -d "$folder" || exit 0
    missing=$*
    leave_out_unavailable
    [ -z "$left_out" ] || exit 0
    rm -rf "$folder.new" && mkdir -p "$folder.new" && cd "$folder.new" &&
        apt-get -qq -o "APT::Sandbox::User=$(id -un)" download "$@" || exit
    for package in *.deb; do
        dpkg-deb -x "$package" . && rm "$package" || exit
    done
    mv "$folder.new" "$folder"
)

# tests/browser/wordpress/ gives each site its own configuration.
unpack_servers()
{
    case " $wanted " in
    *" php-mysql "*) ;;
    *) return 0 ;;
    esac
    unpack prometheus "$promtool" && unpack wordpress $wordpress || return
    test ! -d "$root/build/wordpress" ||
        echo '<?php require getenv("WORDPRESS_CONFIG");' \
            >"$root/build/wordpress/usr/share/wordpress/wp-config.php"
}

leave_out_unavailable
if [ -z "$missing" ] && unpack_servers; then
    exit 0
fi

# sudo asks on the terminal, wherever the output goes.
as_root()
{
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    else
        sudo -p "Password of %p, to install missing packages with sudo: " \
            --preserve-env=DEBIAN_FRONTEND,http_proxy,https_proxy,no_proxy "$@"
    fi
}

echo "Installing the Debian packages that are missing:"
print_packages $missing
if ! as_root true; then
    echo "Some packages are missing. As root, run:" >&2
    echo "    apt-get install --no-install-recommends$missing" >&2
    exit 4
fi

export DEBIAN_FRONTEND=noninteractive

# Root writes the log, which Linux allows only outside a shared folder.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
log=$work/apt.log
: >"$log"

install_missing()
{
    # The list is words, and meant to be split. CI's machine is thrown away, and
    # need not wait for its disk.
    as_root "$root/tools/progress.sh" "$log" apt-get install -y -q \
        --no-install-recommends -o APT::Status-Fd=1 \
        ${CI:+-o Dpkg::Options::=--force-unsafe-io} $missing </dev/null &&
        unpack_servers
}

if has_lists && install_missing; then
    exit 0
fi
# There were no lists yet, or they name versions that are gone.
echo "Updating the list of packages."
if ! { as_root apt-get update -q >"$log" 2>&1 </dev/null &&
    leave_out_unavailable && install_missing; }; then
    tail -n 30 "$log" >&2
    echo "The packages could not be installed; apt-get says why above." >&2
    exit 4
fi
