#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154 # demo.sh sets the variables.
#
# How both stories begin: three nodes that have the sample thread.

say "1. Three newsrooms. Each has a ledger, and desks with keys to sign with."
tell "Harbor has two desks. All desks here are samples, with model-written verdicts."
# new_desk NEWSROOM KEY NAME
new_desk()
{
    try "$1" key new --name "$2"
    try "$1" team found --name "$3" --as "$2" >"$scratch/shown"
    cat "$scratch/shown"
    tail -n 1 "$scratch/shown" >"$scratch/$2.team"
}
for name in $newsrooms; do
    try "$name" init
done
new_desk harbor harbor "Harbor Desk (sample)"
new_desk harbor inland "Inland Desk (sample)"
new_desk coast coast "Coast Desk (sample)"
new_desk valley valley "Valley Desk (sample)"

say "2. Each newsroom says whose verdicts count there: those of all four desks."
tell "They have told each other their teams' ids, on the telephone or in print."
trust()
{
    for desk in harbor inland coast valley; do
        team=$(cat "$scratch/$desk.team")
        if ! at "$1" team list | grep -q "$team  *own "; then
            try "$1" trust add "$team"
        fi
    done
}
trust harbor
trust coast >"$scratch/shown"
trust valley >"$scratch/shown"
tell "Coast and Valley do the same, each with the desks that are not its own."

say "3. Each newsroom starts a node. Coast dials Harbor, Valley dials both."
tell "Their connections are encrypted. Ids are shortened here."
start_node harbor
start_node coast harbor
start_node valley harbor coast
tell "Each names its node, which can then vouch for the time of the others' work."
for name in $newsrooms; do
    try "$name" desk add --as "$name" >"$scratch/shown"
done
await_count 7
tell "All three know all four desks now."

say "4. Harbor loads a thread from a forum, with nine claims made in it."
print_command harbor load manifest.json
at harbor load "$here/rare-earths-thread/manifest.json" \
    >"$scratch/ids" 2>"$scratch/notes" || {
    cat "$scratch/notes" >&2
    fail "the thread was refused"
}
cat "$scratch/ids"
release_copies harbor "$scratch/ids"
await_count "$(count_records harbor)"
tell "All three newsrooms now have the thread, the claims, their sources and" \
    "the verdicts. Each has checked every signature itself."
for key in asml-magnets ai-roi-95 mountain-pass; do
    await_witnesses "$(id_of "$key")"
done
