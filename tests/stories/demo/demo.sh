#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# The long demonstration: three newsrooms come to hold the same, three claims
# of the real thread, end to end, and nothing left behind.
set -eu

scratch=$(mktemp -d "${TMPDIR:-/tmp}/assay-demo-test.XXXXXX")
trap 'rm -rf -- "$scratch"' EXIT
TMPDIR=$scratch/tmp
export TMPDIR
mkdir "$TMPDIR"
cd "$ASSAY_BINARY_DIR"

"$ASSAY_SOURCE_DIR/samples/demo.sh" --long "$ASSAY_BIN" "$ASSAYD_BIN" \
    >"$scratch/out" </dev/null

fail()
{
    echo "FAILED: $1" >&2
    cat "$scratch/out" >&2
    exit 1
}

shows()
{
    # Text is wrapped for the terminal: compare with white space folded.
    tr -s ' \n' '  ' <"$scratch/out" | grep -qiF -- "$1" ||
        fail "the demonstration does not show: $1"
}

shows 'ASML uses rare earths for magnets in its lithography machines.'
shows '95% of US companies are not seeing a return on investment on AI.'
shows 'California refused a final permit for the Mountain Pass'
shows 'Harbor Desk (sample)'
shows 'Inland Desk (sample)'
shows '─ TRUE · Harbor Desk (sample)'
shows 'The GenAI Divide'
shows 'model-written'
shows 'misleading'
shows 'mostly-false'
shows 'unproven'
shows 'no copy was saved'
for key in asml-magnets ai-roi-95 mountain-pass; do
    shows "the same at harbor, coast and valley: $key"
done
shows 'MIXED · Coast Desk (sample)'
shows 'Challenged by Valley Desk (sample)'
shows '✓ Valley Desk (sample) had this by'

# Each claim is proven by a small file, which is read without a ledger.
test "$(grep -cE '^  [0-9]{4,5} bytes: ' "$scratch/out")" -eq 3 ||
    fail "the proofs of three claims are not there, or are large"
shows 'This is the proof of one claim.'

# Where a standing is shown at all three: agreed, valley behind, and agreed.
grep -E '^  (harbor|coast|valley) +the ratings .* \(3 teams\)' "$scratch/out" |
    awk '{print $1, / in degree/ ? "degree" : $4}' >"$scratch/standings"
for word in differ degree degree; do
    echo "harbor $word"
    echo "coast $word"
    echo "valley $word"
done | sed '6s/degree/differ/' | cmp -s - "$scratch/standings" ||
    fail "the newsrooms' standings are not those that were written"

if grep -q "$(printf '\033')" "$scratch/out"; then
    fail "colours without a terminal"
fi
# Ids and web addresses are long; all else fits a terminal of 80 columns.
width=$(grep -v '[a-z]1[a-z0-9]\{50\}\|https*://' "$scratch/out" | wc -L)
if [ "$width" -gt 80 ]; then
    fail "a line has $width columns"
fi

# The short story, on a system without a locale.
LC_ALL=C "$ASSAY_SOURCE_DIR/samples/demo.sh" "$ASSAY_BIN" "$ASSAYD_BIN" \
    >"$scratch/out" </dev/null
shows 'Not published'
shows 'MISLEADING · Coast Desk (sample)'
shows '├─ MOSTLY FALSE · California refused'
shows '3 sources, and all lead to one origin The GenAI Divide'
shows '$2 a kilogram.” ✓ in the saved copy'
shows '/thread/capture1'
test "$(grep -c '^✓ All signatures hold, and the claim' "$scratch/out")" -eq 3 ||
    fail "a chain lacks its signatures or its quote"

if [ -n "$(ls -A "$TMPDIR")" ]; then
    fail "the demonstration left something behind"
fi
