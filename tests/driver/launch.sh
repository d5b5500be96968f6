#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the command of a script test, or skips it if something in ASSAY_NEEDS is
# missing. JavaScript gets Debian's Node if ASSAY_DEBIAN_NODE is set, as in CI.
set -eu

for name in ${ASSAY_NEEDS:-}; do
    if ! PATH=$PATH:/usr/sbin command -v "$name" >/dev/null; then
        echo "$name is missing."
        test "${CI:-}" != true || exit 1
        exit 77
    fi
done

case "${ASSAY_DEBIAN_NODE:+debian}:$* " in
*" tools/eslint/"* | *" openapi/validate.js "*)
    # These development tools need a newer Node: see their package.json.
    ;;
debian:*".js "* | debian:*".mjs "*)
    exec "$ASSAY_SOURCE_DIR/tools/with_debian_node.sh" "$@"
    ;;
esac
exec "$@"
