#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154 # demo.sh sets the variables.
#
# Every step, with an objection, a node that is down, and whole chains.

# The same with a text on standard input, into $id: write TEXT NEWSROOM WORD...
write()
{
    text=$1
    shift
    print_command "$@"
    printf '%s\n' "$text" | fold -s -w 74 | sed 's/^/  > /; s/ *$//'
    id=$(printf '%s\n' "$text" | at "$@" 2>"$scratch/notes") || {
        cat "$scratch/notes" >&2
        fail "that command was refused"
    }
    printf '%s\n' "$id"
}

forget_node()
{
    rest=
    for pid in $running; do
        test "$pid" = "$1" || rest="$rest $pid"
    done
    running=$rest
}

# A chain as JSON, in a form to compare: each line with its record, sorted since
# a newsroom lists records as it received them. What differs between them is
# left out: when a record was received, its number there, and whether the saved
# page is there.
facts_of()
{
    at "$1" --json chain "$2" >"$scratch/chain.json" || return 1
    awk '
        /^ ? ? ? ?[^ ]/ { about = "" }
        /^ *"id": / { about = $2 }
        /^ *"(received|lsn|quote_offset)":/ || /^ *"state": "/ { next }
        { sub(/,$/, ""); print about, $0 }
    ' "$scratch/chain.json" | LC_ALL=C sort
}

# Whether all newsrooms have the same chain of a claim.
agree_on()
{
    facts_of harbor "$1" >"$scratch/harbor.facts" &&
        facts_of coast "$1" >"$scratch/coast.facts" &&
        facts_of valley "$1" >"$scratch/valley.facts" &&
        cmp -s "$scratch/harbor.facts" "$scratch/coast.facts" &&
        cmp -s "$scratch/harbor.facts" "$scratch/valley.facts"
}

show_standing()
{
    for newsroom in $newsrooms; do
        printf '  %-7s ' "$newsroom"
        at "$newsroom" chain "$1" | sed -n 's/.*Overall: //p'
    done
}

. "$here/story_setup.sh"

claim=$(id_of ai-roi-95)
source=$(id_of study-summary)
say "5. Coast adds a verdict of its own, and Valley challenges it."
write "The study exists, and it does say that 95% of organisations get no \
return. But its findings are preliminary." \
    coast verdict add "$claim" --rating mixed --cite "$source" --rationale -
verdict=$(short "$id")
await_record "$id"
echo
write "\"Mixed\" reads as if half of the claim were right. The study is about \
generative AI in a small sample, not all AI at US companies." \
    valley challenge "$verdict" --cite "$source" --reason -
await_record "$id"

say "6. Do the three newsrooms agree? We compare the chain of each claim there."
print_command NEWSROOM chain CLAIM --json
for key in asml-magnets ai-roi-95 mountain-pass; do
    await "the newsrooms had different chains of $key" \
        agree_on "$(id_of "$key")"
    printf '  the same at harbor, coast and valley: %s\n' "$key"
done
tell "They have the same records and the same result. (Not compared: when each" \
    "received a record, its number there, and whether the saved page is there.)" \
    "Three teams now have a verdict on $claim:"
show_standing "$claim"

say "7. The evidence chains of three claims, each at another newsroom."
show_chain()
{
    print_command "$1" chain "$(id_of "$2")" --full
    at "$1" chain "$(id_of "$2")" --full
    echo
}
show_chain harbor asml-magnets
show_chain coast ai-roi-95
show_chain valley mountain-pass

say "8. Valley's node stops. Meanwhile, Coast revises its verdict."
end_nodes "$(ready valley pid)"
forget_node "$(ready valley pid)"
tell "Valley's node has stopped: its last line is" \
    "$(tail -n 1 "$scratch/valley.log" | sed 's/.*\(event=[a-z-]*\).*/\1/')."
write "The challenge is right. The claim turns a small study of generative AI \
into a fact about all US companies, which misleads." \
    coast verdict add "$claim" --rating misleading --supersedes "$verdict" \
    --cite "$source" --rationale -
revised=$id
await "harbor did not get $(short "$revised")" has_record harbor "$revised"
if has_record valley "$revised" || agree_on "$claim"; then
    fail "valley has what was written while its node was stopped"
fi
show_standing "$claim"

say "9. Valley's node starts again, and asks for what it missed."
start_node valley harbor coast
await_record "$revised"
await "the newsrooms had different chains of $claim" agree_on "$claim"
tell "The same at harbor, coast and valley:"
show_standing "$claim"

say "10. Each claim has a proof: a small file that anyone can check alone."
# prove NEWSROOM CLAIM
prove()
{
    print_command "$1" prove "$(id_of "$2")" -o "$2.proof"
    at "$1" prove "$(id_of "$2")" -o "$scratch/$2.proof" 2>"$scratch/notes" ||
        fail "$2 was not proven"
    print_command anyone verify "$2.proof"
    at nobody verify "$scratch/$2.proof" >"$scratch/$2.shown" ||
        fail "the proof of $2 was not accepted"
    printf '  %s bytes: ' "$(wc -c <"$scratch/$2.proof")"
    sed -n '/ Overall: /{s/.* Overall: //p;q;}' "$scratch/$2.shown" | grep . ||
        fail "the proof of $2 has no overall result"
}
prove harbor asml-magnets
prove coast ai-roi-95
prove valley mountain-pass
tell "That needed no ledger and no node. The last one in full:"
echo
cat "$scratch/mountain-pass.shown"
