#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# What systemd.sh lets a fresh machine do, as root. documented.sh is from
# docs/operators/operations.md.
set -eux

export HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin
cd /
conf=/usr/local/etc/assay/assayd.conf

fail()
{
    echo "FAILED: $1"
    journalctl --no-pager --unit 'assayd.*'
    exit 1
}

says()
{
    journalctl --sync
    journalctl --no-pager --unit assayd.service "$@"
}

as_assay()
{
    runuser -u assay -- assay --ledger /var/lib/assay "$@"
}

# What the unit forbids would end the node instead of failing quietly. Looking
# for leaks, as sanitizers do, is forbidden.
mkdir /etc/systemd/system/assayd.service.d
cat >/etc/systemd/system/assayd.service.d/strict.conf <<'UNIT'
[Service]
RestartSec=100ms
SystemCallErrorNumber=kill
Environment=ASAN_OPTIONS=detect_leaks=0
UNIT

sh -eux /steps/documented.sh
systemctl is-active assayd.socket assayd.service
as_assay status
node=$(assay --ledger /var/lib/assay status | head -n 1)

# A wrong configuration is refused aloud, and the node goes on.
cp "$conf" /root/conf
echo 'nonsense = 1' >>"$conf"
! systemctl reload assayd || fail 'a wrong configuration is taken'
says --priority err | grep -q 'assayd.conf:[0-9]*: .*nonsense' ||
    fail 'the journal has no error that names the line'
systemctl is-active assayd.service
sed 's/^;allow = .*/allow = open/' /root/conf >"$conf"
# A reload lasts until the node has read the configuration.
pid=$(systemctl show --property MainPID --value assayd.service)
kill -STOP "$pid"
! timeout 1 systemctl reload assayd || fail 'the reload does not wait'
kill -CONT "$pid"
systemctl reload assayd
says | grep -q 'event=reloaded' || fail 'the node has not reloaded'

# Whoever connects starts it; it takes a record and keeps it.
systemctl stop assayd.service
assay --ledger /root/desk init
assay --ledger /root/desk key new --name ann --no-passphrase
team=$(assay --ledger /root/desk team found --name Desk --as ann \
    --no-passphrase)
as_assay trust add "$team"
assay --ledger /root/desk sync "$node@127.0.0.1:7117"
systemctl is-active assayd.service
as_assay show "$team"

# The unit allows what the reading room needs.
wget --no-proxy --compression=gzip -O- \
    "$(as_assay open --port 0)team/$team/feed.atom" | grep -q '<title>Desk'

# A killed one is started again.
pid=$(systemctl show --property MainPID --value assayd.service)
kill -KILL "$pid"
tail --pid="$pid" -f /dev/null
assay --ledger /root/desk sync "$node@127.0.0.1:7117"
says | grep -q 'status=9/KILL'

systemctl stop assayd.socket assayd.service
! systemctl is-active assayd.socket assayd.service ||
    fail 'it does not stop'
says | grep -q 'event=stopped' || fail 'it does not end in order'
