#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A program written with the installed headers of a released version compiles,
# links and runs with today's library.
#
#   api.sh SOURCE COMPILER [RUNTIME-FLAG]
set -eu

source=$1
compiler=$2
runtime=${3:-}
work=$(mktemp -d "${TMPDIR:-/tmp}/assay-api.XXXXXX")
trap 'rm -rf "$work"' EXIT HUP INT TERM

cmake --install "$ASSAY_BINARY_DIR" --prefix "$work/installed" >"$work/log"
PKG_CONFIG_PATH=$(dirname "$(find "$work/installed" -name assay.pc)")
export PKG_CONFIG_PATH

# The flags of pkg-config are words, meant to be split.
# shellcheck disable=SC2046
"$compiler" -std=c11 $runtime "$source" \
    -o "$work/program" $(pkg-config --cflags --libs assay)
"$work/program"
