#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# samples/rate.c builds against the installed library. It publishes no draft,
# and gets no words that readers don't.
#
#   example.sh COMPILER [RUNTIME-FLAG]
set -eu

work=$(mktemp -d "${TMPDIR:-/tmp}/assay-example.XXXXXX")
trap 'rm -rf "$work"' EXIT HUP INT TERM
cd "$work"

cmake --install "$ASSAY_BINARY_DIR" --component library --prefix "$work" >log
PKG_CONFIG_PATH=$(dirname "$(find "$work" -name assay.pc)")
export PKG_CONFIG_PATH
# shellcheck disable=SC2046,SC2086 # The flags are words.
"$1" -std=c11 -Wall -Wextra -Werror ${2:-} "$ASSAY_SOURCE_DIR/samples/rate.c" \
    -o rate $(pkg-config --cflags --libs assay)

ledger=desk
assay()
{
    "$ASSAY_BIN" --ledger $ledger "$@" 2>log </dev/null || {
        cat log >&2
        exit 1
    }
}

# expect OUTPUT CLAIM [KEY RATING REASONS]
expect()
{
    wanted=$1
    shift
    found=$(./rate desk "$team" "$@" | head -n 1)
    [ "$found" = "$wanted" ] || {
        echo "FAILED: expected $wanted, but got $found"
        exit 1
    }
}

assay init
for key in ann ben eve; do
    assay key new --name $key
done
team=$(assay team found --name Harbor --hold yes --as ann)
assay team member ben --name Ben --role editor --as ann
claim=$(assay claim add --text 'The fery is free.' --as ann)

expect 'draft||||' "$claim" ann false 'Tickets cost money.'
assay export --all -o all.assay
if grep -aq 'Tickets cost' all.assay; then
    echo 'FAILED: the export has the reasons of a draft'
    exit 1
fi
expect 'the signer has no authority to write this record' "$claim" eve true No.

assay publish "$claim" --as ann
expect 'rated|The fery is free.|false|Tickets cost money.|' "$claim"
expect 'Publish the correction, or set an hour.' "$claim" ann true 'Oh.'

# A waiting wording is neither given, nor does it change what readers have.
next=$(assay claim correct "$claim" --text 'The ferry was free.' --as ann)
expect 'draft||||' "$next"
expect 'rated|The fery is free.|false|Tickets cost money.|' "$claim"

assay edit "$claim" --text 'The ferry is free.' --minor --publish --as ann
expect 'rated|The ferry is free.|false|Tickets cost money.|' "$claim"
verdict=$(assay edit "$claim" --rating mixed --correction 'Not on Sundays.' \
    --publish --as ann)
check='The ferry is free.|mixed|Tickets cost money.'
expect "error|$check|Not on Sundays." "$claim"
assay verdict review "$verdict" --reason 'We ask again.' --as ann
expect "review|$check|We ask again." "$claim"

assay takedown "$claim" --as ann
expect 'taken-down||||' "$claim"
assay takedown "$claim" --undo --as ann
expect "review|$check|We ask again." "$claim"
assay takedown "$verdict" --as ann
expect 'taken-down|The ferry is free.|||' "$claim"
assay hide "$claim" --reason 'A court order.'
expect 'hidden||||' "$claim"

# Ben rewords a check on a laptop, while Ann withdraws it.
claim=$(assay claim add --text 'The bridge is safe.' --as ann)
assay verdict add "$claim" --rating true --rationale Tested. --publish --as ann
cp -R desk laptop
assay retract "$claim" --all --reason 'Entered twice.' --as ann
expect 'withdrawn|The bridge is safe.|||Entered twice.' "$claim"
ledger=laptop
late=$(assay claim correct "$claim" --text 'It is safe.' --publish --as ben)
assay export --all -o laptop.assay
ledger=desk
assay import laptop.assay
expect 'late||||' "$late"

# The ledger has a stranger's claim, which the room does not show.
ledger=stranger
assay init --name Valley --no-passphrase
claim=$(assay claim add --text 'The dam leaks.' --publish)
assay export --all -o stranger.assay
ledger=desk
assay import stranger.assay
expect 'omitted||||' "$claim"
