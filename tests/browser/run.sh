#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs a script that uses harness.js. Installs the pinned packages first, once
# for all scripts and presets.
#
#   run.sh SCRIPT ARGUMENT...
#
# Exits 77 where Node, the registry or Chromium is missing, except in CI.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
folder=$here/../../build/browser

mkdir -p "$folder"
flock "$folder" "$here/../../tools/npm_run.sh" "$folder" "$here/chromium.js"
exec node "$@"
