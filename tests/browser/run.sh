#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs a script that uses the pinned npm packages. Installs them first, once
# for all scripts and presets.
#
#   run.sh SCRIPT ARGUMENT...
#
# Exits 77 where Node or the registry is missing, except in CI.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
folder=$here/../../build/browser

mkdir -p "$folder"
flock "$folder" "$here/../../tools/npm_run.sh" "$folder" "$here/package.json"
exec node "$@"
