#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154 # demo.sh sets the variables.
#
# The short story. What follows a command is all that the command has printed.

# The same as try, with the command's notes. Without --ledger, the commands that
# it suggests are as short as those shown here.
show()
{
    print_command "$@"
    where=$1
    shift
    ASSAY_LEDGER=$scratch/$where "$assay" "$@" 2>&1 ||
        fail "that command was refused"
}

# chain_has NEWSROOM CLAIM PATTERN
chain_has()
{
    at "$1" chain "$(id_of "$2")" --brief | grep -q "$3"
}

# show_chain NEWSROOM CLAIM WORDS
show_chain()
{
    words=$3
    [ -z "$no_search" ] || words=$(id_of "$2")
    await "$1 did not get the saved page" chain_has "$1" "$2" 'quote is in'
    echo
    show "$1" chain "$words" --brief
}

say "1. Three newsrooms run a node each. Harbor loads a real forum thread."
. "$here/story_setup.sh" >/dev/null
for name in $newsrooms; do
    printf '  %-7s %s... on %s has %s records\n' "$name" \
        "$(short "$(ready "$name" node)")" "$(ready "$name" listen)" \
        "$(count_records "$name")"
done

say "2. At Coast, Ben writes a verdict. It is a draft until his editor approves."
claim=$(id_of ai-roi-95)
quietly coast key new --name ben >/dev/null
quietly coast team member ben --name Ben --role checker --signoffs 1 \
    --as coast >/dev/null
show coast verdict add "$claim" --as ben --rating misleading \
    --cite "$(id_of study-summary)" \
    --rationale "The study is small, and covers only generative AI." \
    >"$scratch/shown"
cat "$scratch/shown"
show coast endorse "$(short "$(grep '^verdict1' "$scratch/shown")")" --as coast
for name in harbor valley; do
    await "$name lacked the verdict" chain_has "$name" ai-roi-95 'ING · Coast'
done
tell "Harbor and Valley have that verdict now."

say "3. Three evidence chains, at three newsrooms. A model wrote the verdicts."
# A build without the optional libraries can't search.
no_search=$(at valley search magnets 2>&1 | grep 'search is unavailable' || :)
[ -z "$no_search" ] || tell "Ids name the claims, because ${no_search#assay: }"
show_chain harbor asml-magnets "ASML magnet usage"
show_chain valley ai-roi-95 "95% AI ROI statistic"
await "coast did not get the table" chain_has coast mountain-pass '✓ in the'
show_chain coast mountain-pass "Mountain Pass permit story"

if [ -z "$no_search" ]; then
    say "4. Which checks rest on the US Geological Survey's figures?"
    show coast cited docslib.org/doc/1659904/mineral-commodity-summaries-2016
fi
