#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# What run.sh does as root in a bare system: installs the packages, works with
# them, upgrades, removes and purges them, and looks at what is left. /old.deb
# is upgraded to /new.deb, and /dev.deb has the library.
set -eu

# The first process of a namespace ends by no signal that it does not handle.
trap 'exit 1' HUP INT TERM

export LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive HOME=/root
ledger=/var/lib/assay
conf=/etc/assay/assayd.conf

say()
{
    echo "-- $*"
}

fail()
{
    echo "FAILED: $*" >&2
    exit 1
}

install()
{
    apt-get install -y -qq --no-install-recommends -o Dpkg::Use-Pty=0 "$@" \
        >/log 2>&1 || {
        cat /log
        fail "installing $*"
    }
}

as_assay()
{
    runuser -u assay -- "$@"
}

at()
{
    as_assay assay --ledger "$ledger" "$@"
}

say "install"
apt-get update -qq
install /old.deb
[ "$(stat -c '%U:%G %a' $ledger)" = 'assay:assay 700' ] ||
    fail "$ledger is not the user's own"
dpkg -L assay >/files
for name in bin/assay bin/assayd lib/systemd/system/assayd.service \
    share/bash-completion/completions/assay \
    share/zsh/vendor-completions/_assay share/man/man1/assay.1.gz \
    share/man/man5/assayd.conf.5.gz share/man/man8/assayd.8.gz; do
    grep -qx "/usr/$name" /files || fail "there is no /usr/$name"
done

say "keep a ledger"
at init
at key new --name ann --no-passphrase
team=$(at team found --hold no --name "Harbor Desk" --as ann --no-passphrase)
echo "95% of US companies see no return on AI." >/page
page=$(at capture /page --whole --title "A page")
claim=$(at claim add --text "Most companies see no return on AI." \
    --capture "$page" --whole --quote "95% of US companies")
at verdict add "$claim" --rating misleading --rationale "It was a pilot."
at chain "$claim" >/before
grep -q misleading /before

# A line of the node's ready file: ready node
ready()
{
    sed -n "s/^$1=//p" $ledger/ready
}

say "run a node, and take its records"
mkfifo /node.log
as_assay assayd --config $conf --ledger $ledger --listen 127.0.0.1:0 --allow open \
    --ready-file $ledger/ready 2>/node.log &
node=$!
# The log stays open, and ends if the node does.
exec 3</node.log
grep -m 1 'event=ready' <&3 || fail "the node does not start"
at status >/dev/null
assay --ledger /desk init
assay --ledger /desk trust add "$team"
assay --ledger /desk sync "$(ready node)@$(ready listen)"
assay --ledger /desk chain "$claim" >/dev/null
kill "$(ready pid)"
wait "$node"
exec 3<&-
rm "$ledger/ready"

say "upgrade"
echo '; ours' >>$conf
dpkg --compare-versions "$(dpkg-deb -f /new.deb Version)" gt \
    "$(dpkg-deb -f /old.deb Version)" || fail "the version does not rise"
install /new.deb
[ "$(dpkg-query -W -f '${Version}' assay)" = \
    "$(dpkg-deb -f /new.deb Version)" ] || fail "it is still the old version"
grep -qx '; ours' $conf || fail "the upgrade has changed the configuration"
at check
at chain "$claim" | cmp - /before

say "install the library, with all that it needs"
install /dev.deb
pkg-config --print-errors --libs assay

say "remove"
apt-get remove -y -qq -o Dpkg::Use-Pty=0 assay libassay-dev >/log
[ ! -e /usr/bin/assay ] || fail "the program is still there"
[ -e $conf ] || fail "the configuration is gone"

# left: files of the package that are still there.
left()
{
    while IFS= read -r file; do
        [ -d "$file" ] || [ ! -e "$file" ] || echo "$file"
    done </files
}

say "purge, which keeps the ledger"
apt-get purge -y -qq -o Dpkg::Use-Pty=0 assay >/log 2>&1
[ -z "$(left)" ] || fail "left: $(left)"
[ ! -e /etc/assay ] || fail "/etc/assay is left"
[ "$(stat -c %U $ledger/keys/ann.key)" = assay ] ||
    fail "the ledger's keys are not as they were"

say "delete the ledger, as the purge tells"
command=$(sed -n 's/^    //p' /log)
[ -n "$command" ] || fail "the purge does not tell how"
sh -c "$command"
[ ! -e $ledger ] || fail "the ledger is left"
! getent passwd assay || fail "the user is left"
! getent group assay || fail "the group is left"

say "install and purge without a ledger"
install /new.deb
apt-get purge -y -qq -o Dpkg::Use-Pty=0 assay >/log 2>&1
[ ! -e $ledger ] || fail "an empty $ledger is left"
! getent passwd assay || fail "the user is left"
