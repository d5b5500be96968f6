#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154 # demo.sh sets the variables.
#
# The story on one screen.

# Like try, but prints only some lines: excerpt SED-SCRIPT NEWSROOM WORD...
excerpt()
{
    script=$1
    shift
    print_command "$@"
    quietly "$@" >"$scratch/shown"
    sed -n -E "$script" "$scratch/shown"
}

# Leaves the chain in the file "shown": chain_has NEWSROOM CLAIM PATTERN
chain_has()
{
    at "$1" chain "$(id_of "$2")" >"$scratch/shown" &&
        grep -q "$3" "$scratch/shown"
}

# For awk: a sentence, cut behind a word if it is too long or not whole.
brief='
    function brief(text, max) {
        if (length(text) <= max && text ~ /[].]$/) return text
        text = substr(text, 1, max - 3)
        sub(/ [^ ]*$/, "", text)
        return text " ..."
    }'

# Each checked sentence of the thread, with the ratings beside it.
short_thread()
{
    print_command "$1" thread thread.txt --brief
    quietly "$1" thread "$here/rare-earths-thread/thread.txt" --brief \
        >"$scratch/shown"
    awk -v RS= -F '\n' "$brief"'
        /Checked here/ {
            ratings = ""
            for (i = 2; i <= NF; i++) {
                if (!match($i, /[A-Z][A-Z ]+ · /)) continue
                rating = substr($i, RSTART, RLENGTH)
                ratings = ratings rating
            }
            sub(/ · $/, "", ratings)
            print brief($1, 76)
            print "  Checked here: " ratings
        }' "$scratch/shown"
}

# The claim, its quote, its parts, the current verdicts, who else had them, and
# the sites of their sources and origins: short_chain NEWSROOM CLAIM WORDS
short_chain()
{
    words=$3
    [ -z "$no_search" ] || words=$(id_of "$2")
    print_command "$1" chain "$words"
    await "$1 did not get the saved page" chain_has "$1" "$2" '✓ quote'
    await_witnesses "$(id_of "$2")"
    quietly "$1" chain "$words" >"$scratch/shown"
    awk "$brief"'
        function list_sources() {
            if (sources != "") print "    " sources
            sources = ""
        }
        /· verdict1/ { list_sources() }
        NR == 2 { print brief($0, 76) }
        /Earlier verdicts|Sources that no/ { exit }
        /Current verdicts/ { is_part = 0 }
        is_part && sub(/.*─ /, "") { text = $0 }
        is_part && /Desk.*: / { print "  part, " $NF ": " brief(text, 58) }
        /Parts of this claim/ { is_part = 1 }
        /have one origin/ {
            list_sources()
            sub(/.*─ /, "")
            getline address
            split(address, part, "/")
            print "  " $0 ": the study, at " part[3]
            exit
        }
        sub(/.*✓ quote/, "✓ quote") { print "  " $0 }
        /· verdict1/ { sub(/.*─ /, ""); print "  " $0; witnesses = 2 }
        witnesses > 0 && / had this by / {
            sub(/.*✓ /, "")
            if (--witnesses > 0) first = $1 " had this by " $(NF - 1)
            else print "    ✓ " first ", and " $1 " by " $(NF - 1) " UTC"
        }
        /─ [a-z]+ · source1/ && !/shown above/ {
            sub(/.*─ /, "")
            getline address
            split(address, part, "/")
            if (sources != "") sources = sources " · "
            sources = sources $1 ": " part[3]
        }
        END { list_sources() }' "$scratch/shown"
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
excerpt '' coast verdict add "$claim" --as ben --rating misleading \
    --cite "$(id_of study-summary)" \
    --rationale "The study is small, and covers only generative AI."
grep 'Not published' "$scratch/notes"
excerpt '' coast endorse "$(short "$(cat "$scratch/shown")")" --as coast

verdict='MISLEADING · Coast.*'
for name in harbor valley; do
    await "$name lacked the verdict" chain_has "$name" ai-roi-95 "$verdict"
    echo "  now at $name: $(grep -o "$verdict" "$scratch/shown")"
done

say "3. The thread's checked sentences. A model wrote the verdicts."
# A build without the optional libraries can't search.
no_search=$(at valley search magnets 2>&1 | grep 'search is unavailable' || :)
if [ -z "$no_search" ]; then
    short_thread valley
else
    tell "Left out, because ${no_search#assay: }"
fi

say "4. Their evidence chains, in short."
short_chain harbor asml-magnets "ASML magnet usage"
short_chain valley ai-roi-95 "95% AI ROI statistic"
short_chain coast mountain-pass "Mountain Pass permit story"

say "5. A proof is a small file that anyone can verify, without a ledger."
(
    cd "$scratch" || exit
    try valley prove "$claim" -o ai.proof
    excerpt '1s/ All .*//p; /^What desks found/p' anyone verify ai.proof
)
