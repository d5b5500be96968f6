#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the command of a test with the label "once". CI doesn't repeat it with
# Debian's Node, so it sets ASSAY_DEBIAN_NODE to have that Node do the only run.
set -eu

if [ -n "${ASSAY_DEBIAN_NODE:-}" ]; then
    exec "$(dirname "$0")/../../tools/with_debian_node.sh" "$@"
fi
exec "$@"
