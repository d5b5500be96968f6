#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the command of a JavaScript test: with Debian's Node if ASSAY_DEBIAN_NODE
# is set, as in CI, whichever Node is installed.
set -eu

if [ -n "${ASSAY_DEBIAN_NODE:-}" ]; then
    exec "$(dirname "$0")/../../tools/with_debian_node.sh" "$@"
fi
exec "$@"
