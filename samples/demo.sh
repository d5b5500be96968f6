#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Three newsrooms on one machine: each has a ledger and a node, one loads the
# sample thread, the others answer, and all three end up with the same records.
# However it ends, it stops its nodes and deletes its files.
#
#   demo.sh [--keep] [--long] [--sample DIR] ASSAY ASSAYD
#
# On a terminal, Harbor's reading room and desk app stay open until Ctrl-C.
# With --keep, the nodes keep running in their folder if all went well.
# With --sample, it leaves a ledger with the sample in DIR, unless DIR exists.
set -eu

keep=
sample=
story=short
while [ $# -gt 2 ]; do
    case $1 in
    --keep) keep=yes ;;
    --long) story=long ;;
    --sample)
        sample=$(realpath -sm "$2")
        shift
        ;;
    *) break ;;
    esac
    shift
done
if [ $# -ne 2 ]; then
    echo "usage: demo.sh [--keep] [--long] [--sample DIR] ASSAY ASSAYD" >&2
    exit 2
fi
assay=$(realpath -s "$1")
assayd=$2
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)

newsrooms="harbor coast valley"
patience_s=60 # For things that usually take less than a second.

is_watched=
if [ -t 0 ] && [ -t 1 ]; then
    is_watched=yes
fi

# No command may ask a question: nobody would see it.
exec </dev/null

# The stories look for signs such as ✓, which need UTF-8. A fresh system has no
# locale set.
if [ "$(locale charmap 2>/dev/null)" != UTF-8 ]; then
    export LC_ALL=C.UTF-8
fi

# Ledgers of their own, away from any that the user has.
unset ASSAY_LEDGER ASSAY_PASSPHRASE_FILE ASSAY_NEW_PASSPHRASE_FILE
scratch=
running=  # The nodes' process ids.
starting= # Set while the last one is not among them yet.

# ------------------------------------------------------------- how it ends

# Stops nodes by their process ids, with SIGKILL where one does not stop.
end_nodes()
{
    for pid in "$@"; do
        kill "$pid" 2>/dev/null || :
    done
    for pid in "$@"; do
        tries=0
        while kill -0 "$pid" 2>/dev/null; do
            tries=$((tries + 1))
            if [ "$tries" -eq 400 ]; then
                kill -KILL "$pid" 2>/dev/null || :
                break
            fi
            sleep 0.05
        done
        wait "$pid" 2>/dev/null || :
    done
}

clean_up()
{
    code=$?
    trap '' HUP INT QUIT PIPE TERM
    if [ -n "$starting" ]; then
        running="$running ${!-}"
    fi
    end_nodes $running
    if [ -n "$scratch" ]; then
        rm -rf -- "$scratch"
    fi
    exit "$code"
}
trap clean_up EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 131' QUIT
trap 'exit 141' PIPE
trap 'exit 143' TERM

fail()
{
    printf '\nThe demonstration failed: %s.\n' "$1" >&2
    for name in $newsrooms; do
        if [ -s "$scratch/$name.log" ]; then
            printf '\nThe last lines of the log of %s:\n' "$name" >&2
            tail -n 8 "$scratch/$name.log" >&2
        fi
    done
    exit 1
}

# Waits until a command succeeds: await WHAT-IS-WRONG COMMAND [WORD]...
await()
{
    what=$1
    shift
    until=$(($(date +%s) + patience_s))
    until "$@"; do
        for pid in $running; do
            kill -0 "$pid" 2>/dev/null || fail "a node has ended by itself"
        done
        if [ "$(date +%s)" -ge "$until" ]; then
            fail "after $patience_s seconds $what"
        fi
        sleep 0.05
    done
}

# ------------------------------------------------------------- how it looks

say()
{
    if [ -t 1 ]; then
        printf '\n\033[1m%s\033[0m\n' "$1"
    else
        printf '\n%s\n' "$1"
    fi
}

tell()
{
    printf '%s\n' "$*" | fold -s -w 78 | sed 's/ *$//'
}

# Prints a command as a person would type it, in lines that fit; an option
# stays with its value.
print_command()
{
    line="$1\$ assay"
    option=
    shift
    for word in "$@"; do
        case $word in
        --*)
            option=$word
            continue
            ;;
        *[!A-Za-z0-9_./:=@%+-]*) word="\"$word\"" ;;
        esac
        word=${option:+$option }$word
        option=
        if [ $((${#line} + ${#word})) -gt 76 ]; then
            printf '%s \\\n' "$line"
            line="        $word"
        else
            line="$line $word"
        fi
    done
    printf '%s\n' "$line${option:+ $option}"
}

# Runs assay in a newsroom: at NEWSROOM WORD...
at()
{
    where=$1
    shift
    "$assay" --ledger "$scratch/$where" "$@"
}

# The same, but its notes are shown only if it fails.
quietly()
{
    at "$@" 2>"$scratch/notes" || {
        cat "$scratch/notes" >&2
        fail "that command was refused"
    }
}

# The same, and prints the command.
try()
{
    print_command "$@"
    quietly "$@"
}

# The first letters of an id, which are enough for a command.
short()
{
    printf '%s' "$1" | sed 's/^\([a-z]*1[a-z0-9]\{12\}\).*/\1/'
}

# The id of a key in the manifest.
id_of()
{
    short "$(sed -n "s/^$1 //p" "$scratch/ids")"
}

# ------------------------------------------------------- nodes and agreement

# A line of a node's ready file: ready harbor node
ready()
{
    sed -n "s/^$2=//p" "$scratch/$1.ready" | head -n 1
}

# Starts a node that dials others: start_node NEWSROOM [PEER]...
start_node()
{
    name=$1
    shift
    printf '%s$ assayd --listen 127.0.0.1:0 --allow open' "$name"
    for peer in "$@"; do
        printf ' \\\n        --peer %.17s...@%s' "$(ready "$peer" node)" \
            "$(ready "$peer" listen)"
        set -- "$@" --peer "$(ready "$peer" node)@$(ready "$peer" listen)"
        shift
    done
    printf '\n'
    rm -f "$scratch/$name.ready"
    starting=yes
    "$assayd" --ledger "$scratch/$name" --listen 127.0.0.1:0 --allow open \
        --config "$scratch/assayd.conf" \
        --ready-file "$scratch/$name.ready" "$@" \
        >>"$scratch/$name.log" 2>&1 </dev/null &
    running="$running $!"
    starting=
    await "the node of $name was not ready" test -s "$scratch/$name.ready"
    printf '  node %.17s... listens on %s\n' "$(ready "$name" node)" \
        "$(ready "$name" listen)"
}

has_record()
{
    at "$1" show "$2" >/dev/null 2>&1
}

# Waits until each newsroom has a record: await_record ID
await_record()
{
    for newsroom in $newsrooms; do
        await "$newsroom did not get $(short "$1")" has_record "$newsroom" "$1"
    done
}

# Whether the two other newsrooms vouch for each verdict and saved page of a
# claim, as far as one knows: is_witnessed NEWSROOM CLAIM
is_witnessed()
{
    at "$1" --json chain "$2" >"$scratch/witnessed" &&
        lists=$(grep -c '"witnesses": \[' "$scratch/witnessed") &&
        test "$(grep -c '"state": "sound"' "$scratch/witnessed")" -eq $((2 * lists))
}

# await_witnesses CLAIM
await_witnesses()
{
    for newsroom in $newsrooms; do
        await "$newsroom lacked receipts" is_witnessed "$newsroom" "$1"
    done
}

count_records()
{
    at "$1" --json stats | sed -n 's/^  "records": \([0-9]*\).*/\1/p'
}

has_count()
{
    test "$(count_records "$1")" -eq "$2"
}

# Waits until each newsroom has this many records: await_count COUNT
await_count()
{
    for newsroom in $newsrooms; do
        await "$newsroom did not get $1 records" has_count "$newsroom" "$1"
    done
}

# ------------------------------------------------------------- the sample

# A room is a desk's own site only if no other desk has its keys there. Inland's
# were needed to load its verdict: make_site NEWSROOM
make_site()
{
    inland=$(at "$1" team list | grep 'Inland Desk' | cut -d ' ' -f 1)
    rm "$scratch/$1"/keys/inland.*
    quietly "$1" trust add "$inland" >/dev/null
    quietly "$1" team profile --site-name "Harbor Desk (sample)" >/dev/null
}

# Lets readers open the sample's saved files: release_copies NEWSROOM IDS-FILE
release_copies()
{
    for key in thread usgs-table; do
        quietly "$1" room release "$(sed -n "s/^$key  *//p" "$2")" >/dev/null
    done
}

# Whatever somebody has added to an earlier sample stays.
leave_sample()
{
    [ ! -e "$sample" ] || return 0
    quietly sample init >/dev/null
    for name in Harbor Inland; do
        key=$(echo "$name" | tr HI hi)
        quietly sample key new --name "$key" >/dev/null
        quietly sample team found --name "$name Desk (sample)" --as "$key" \
            >/dev/null
    done
    quietly sample load "$here/rare-earths-thread/manifest.json" \
        >"$scratch/sample.ids"
    release_copies sample "$scratch/sample.ids"
    make_site sample
    rm -rf -- "$sample.new"
    mv "$scratch/sample" "$sample.new"
    mv "$sample.new" "$sample"
}

# ------------------------------------------------------------- what happens

tmp=${TMPDIR:-/tmp}
if [ "${#tmp}" -gt 60 ]; then
    tmp=/tmp # A node's control socket has a path of 107 bytes at most.
fi
scratch=$(mktemp -d "$tmp/assay-demo.XXXXXX")

# Nobody wants to wait ten minutes for a receipt here.
printf '[receipts]\nseconds = 1\n' >"$scratch/assayd.conf"

# shellcheck source=/dev/null
. "$here/story_$story.sh"
make_site harbor

# A path as it is typed where the demonstration was started.
typed()
{
    printf '%s\n' "${1#"$PWD"/}" | sed 's|[^A-Za-z0-9_./+-]|\\&|g'
}

# A word in single quotes, for a shell.
quoted()
{
    printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")"
}

show_hints()
{
    say "Try it yourself (./run --long shows every step):"
    echo "  $(typed "$assay") desk      # a desk of your own, in the browser"
    if [ -n "$sample" ]; then
        echo "After this line, the README's examples work with a sample ledger:"
        echo "  . $(typed "$sample.sh")"
    fi
    if [ -n "$keep$is_watched" ]; then
        ln -s "$assay" "$scratch/assay"
        echo "With the three newsrooms:"
        echo "  cd $(typed "$scratch")"
        echo "  ./assay --ledger valley chain $(id_of ai-roi-95)"
        echo "  ./assay --ledger coast peers"
    fi
}

# show_addresses HOW-LONG-THEY-WORK
show_addresses()
{
    room=$(quietly harbor open --port 0 --no-browser)
    setup_code=$(quietly harbor desk code)
    say "$1"
    echo "  room      $room"
    echo "  thread    ${room}thread/$(id_of thread)/"
    echo "  desk app  ${room}desk/#token=$setup_code"
}

if [ -n "$sample" ]; then
    leave_sample
    cat >"$sample.sh" <<END
# In this shell, assay is the program that ./run has built, with the sample.
export PATH=$(quoted "$(dirname "$assay")"):"\$PATH"
export ASSAY_LEDGER=$(quoted "$sample")
END
fi
show_hints
if [ -z "$keep" ]; then
    if [ -n "$is_watched" ]; then
        show_addresses "Open at Harbor, until Ctrl-C deletes the three ledgers:"
        wait "$(ready harbor pid)" || fail "a node has ended by itself"
    else
        show_addresses "These close now; ./run --keep leaves them open:"
    fi
    exit 0
fi

# A script that stops the nodes by their process ids, and deletes this folder.
cat >"$scratch/stop.sh" <<END
#!/bin/sh
# Stops the three nodes of this demonstration and removes its folder.
stop()
{
    tries=0
    kill "\$2" 2>/dev/null
    while kill -0 "\$2" 2>/dev/null &&
        ! tail -n 1 "$scratch/\$1.log" | grep -q event=stopped; do
        tries=\$((tries + 1))
        if [ "\$tries" -eq 400 ]; then
            echo "The node of \$1 does not stop: see $scratch/\$1.log" >&2
            exit 1
        fi
        sleep 0.05
    done
}
$(for name in $newsrooms; do echo "stop $name $(ready "$name" pid)"; done)
rm -rf -- "$scratch"
END

echo "  sh stop.sh      # stops the nodes, and deletes their ledgers and logs"
show_addresses "The three nodes keep running. Open at Harbor:"
running='' scratch='' # clean_up has nothing to do.
