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

# Without a ledger it says what to do, once.
useradd --system --home-dir /var/lib/assay assay
! systemctl start assayd || fail 'it starts without a ledger'
says | grep -q 'no ledger yet.*assay host setup' || fail 'it names no remedy'
[ "$(systemctl show --property ActiveState --value assayd)" = failed ] ||
    fail 'it keeps trying'
userdel assay

sh -eux /steps/documented.sh
systemctl is-active assayd.socket assayd.service
as_assay status
node=$(assay --ledger /var/lib/assay status | head -n 1)

# Root and the service's user find the ledger. Root's files can be named.
chmod 700 /root
cd /root
[ "$(assay status | head -n 1)" = "$node" ] || fail 'root finds no ledger'
runuser -u assay -- assay status
(umask 077 && echo 'A page.' >page.txt && echo secret >passphrase)
export ASSAY_PASSPHRASE_FILE=/root/passphrase
assay key new --name eva
assay team found --name Own
assay capture page.txt
assay export --all --captures -o all.assay
assay export --all -o /dev/stdout | assay import -
assay import all.assay
assay key export eva -o eva.key
assay backup ledger.mdb
unset ASSAY_PASSPHRASE_FILE
[ -z "$(find /root ! -user root; find /var/lib/assay ! -user assay)" ] ||
    fail 'a file has the wrong owner'
# A link in the ledger leads no write to where the user has no right.
systemctl stop assayd.socket assayd.service
mv /var/lib/assay/db/lock.mdb lock.mdb
ln -s /etc/planted /var/lib/assay/db/lock.mdb
! assay trust list || fail 'the link is followed'
[ ! -e /etc/planted ] || fail 'root has written for the user'
mv lock.mdb /var/lib/assay/db/lock.mdb
systemctl start assayd.socket assayd.service
# A root with a ledger of their own, or another home, keeps that.
! HOME=/tmp assay status || fail 'another home finds the service'
assay --ledger /root/.local/share/assay init
assay stats | grep -qx /root/.local/share/assay
rm -r /root/.local
install -d -o nobody /tmp/theirs
assay --ledger /tmp/theirs stats 2>&1 | grep -q 'runuser -u nobody'
cd /

# Settings in conf.d count, and their errors name the file.
mkdir "${conf%/*}/conf.d"
echo nonsense >"${conf%/*}/conf.d/ours.conf"
! systemctl reload assayd || fail 'conf.d is not read'
says --priority err | grep -q 'conf.d/ours.conf:1:'
printf '[http]\ntitle = Ours\n' >"${conf%/*}/conf.d/ours.conf"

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
wget --no-proxy -O- "$(as_assay open)" | grep -q Ours

# A child that runs out of memory does not end the service.
systemctl show --property OOMPolicy assayd.service | grep -qx OOMPolicy=continue

# A killed node is started again.
pid=$(systemctl show --property MainPID --value assayd.service)
kill -KILL "$pid"
tail --pid="$pid" -f /dev/null
assay --ledger /root/desk sync "$node@127.0.0.1:7117"
says | grep -q 'status=9/KILL'

systemctl stop assayd.socket assayd.service
! systemctl is-active assayd.socket assayd.service ||
    fail 'it does not stop'
says | grep -q 'event=stopped' || fail 'it does not end in order'
