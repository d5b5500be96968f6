# SPDX-License-Identifier: Apache-2.0
"""An operator follows every recipe, on the machine that server.sh boots.

Root runs the service. Eva's desk works there in the browser. Ann edits Harbor
Desk on the command line, Ida runs a partner's node, and there is a thief; each
of these three is a user with a ledger.
"""
import json
import re
import struct
import subprocess
from pathlib import Path

from driver import until
from recipes import append, block, follow, running, sh, unused

LEDGER = Path("/var/lib/assay")
CONF = "/etc/assay/conf.d/local.conf"
FILES = "/var/backups/assay"
SAFE = "/mnt/safe/assay"
PARTNER = {"HOST": "inland.example", "PORT": "7118"}
EDITOR = f"node {Path(__file__).parent}/editor.mjs"

# One black pixel.
LOGO = ("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACk"
        "lEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==")

AUTHORITY = "/usr/local/share/ca-certificates/test.crt"
AUTHORITY_KEY = "/etc/ssl/test.key"
NEW_KEY = "-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"

# Caddy issues certificates with the test's authority, and asks nobody.
CADDYFILE = f"""{{
    local_certs
    skip_install_trust
    pki {{
        ca local {{
            root {{
                cert {AUTHORITY}
                key {AUTHORITY_KEY}
            }}
        }}
    }}
}}
"""

PUBLIC = "Magnets need rare earths."
DRAFT = "The mayor owns the ferry."
HIDDEN = "A pupil broke the window."
ERASED = "A neighbour forged the will."
CONTACT = "reader5550123@mail.example"
PAGE = "<p>All about magnets."

ids = {}


def get(path):
    return sh(f"curl -sS 'https://desk.example/{path}'")


def holds(folder, text):
    assert Path(folder).is_dir(), folder
    return subprocess.call(["grep", "-rqsF", text, folder]) == 0


def node_id(user="root"):
    return sh("assay status", user).split()[0]


def service(name):
    return sh(f"systemctl show --value --property {name} assayd")


def journal():
    return sh("journalctl --sync; journalctl -o cat -u assayd")


def sync(user):
    sh(f"assay sync {node_id()}@desk.example:7117", user)


def claim(text, user="ann", place="--url https://example.org/"):
    return sh(f"assay claim add --text '{text}' {place}", user)


def nothing_is_lost_or_shown():
    assert node_id() == ids["node"]
    assert DRAFT in sh(EDITOR)
    claims = get("list/")
    assert PUBLIC in claims
    assert not any(text in claims for text in (DRAFT, HIDDEN, ERASED))
    assert get(f"api/v1/captures/{ids['page']}/bytes") == PAGE
    assert "Court order" in sh("assay erasures list")
    sync("ann")  # She still has the erased text.
    assert holds(LEDGER, HIDDEN) and not holds(LEDGER, ERASED)


def make_authority():
    append("/etc/hosts", "127.0.0.1 localhost desk.example inland.example new.example.org\n")
    sh(f"openssl req {NEW_KEY} -days 30 -subj /CN=Test -out {AUTHORITY} "
       f"-keyout {AUTHORITY_KEY} 2>&1; chmod a+r {AUTHORITY_KEY}\n"
       "update-ca-certificates")
    append("/root/.profile", f"export NODE_EXTRA_CA_CERTS={AUTHORITY}\n")


def set_up_the_server():
    sh("cp /steps/old.deb assay_0.deb")
    follow("server", "apt-get install")
    make_authority()
    Path("/etc/caddy/Caddyfile").write_text(CADDYFILE)
    link = follow("server", "assay host setup desk.example\n")
    assert link.startswith("https://desk.example/desk/#code="), link
    ids["node"] = node_id()
    assert "<script" in sh("curl -sSL http://desk.example/desk/")
    assert DRAFT in sh(f"{EDITOR} {link.split('=')[1]} '{DRAFT}'")
    assert not follow("server", "assay host setup desk.example --backup")
    assert "Finished" in follow("server", "systemctl start assay-backup\njournalctl")
    assert "assay-backup.timer" in sh("systemctl list-timers")


def found_desks():
    for user in "ann", "ida", "thief":
        sh(f"useradd -m -s /bin/bash {user}")
        sh("assay init", user)
    for user, name in ("ann", "Harbor Desk"), ("ida", "Inland Desk"):
        sh(f"assay key new --name {user}", user)
        ids[user] = sh(f"assay team found --name '{name}' "
                       "--url https://desk.example --hold no", user)
    ids["page"] = sh(f"echo -n '{PAGE}' >a.html; assay capture a.html --whole", "ann")
    ids[PUBLIC] = claim(PUBLIC, place=f"--capture {ids['page']} --whole")
    sh(f"assay verdict add {ids[PUBLIC]} --rating true --rationale Yes.", "ann")
    ids.update({text: claim(text) for text in (HIDDEN, ERASED)})
    with running(block("http", "assay open"), "ann") as printed:
        address = until(lambda: printed(r"http://\S+/"), "the address")[0]
        assert PUBLIC in sh(f"curl -sS {address}")
    sh(f"assay team profile --hold yes; assay desk add {ids['node']}\n"
       "assay desk add", "ann")


def connect_a_partner():
    with running(block("operations", "assayd --sample"), "ida") as printed:
        line = until(lambda: printed(".*event=listening.*"), "the node listens")[0]
        assert (re.findall(r"\w+=", line) ==
                re.findall(r"\w+=", block("operations", "time=")))
        until(lambda: printed("event=ready"), "the node is ready")
        PARTNER["NODE"] = node_id("ida")
    head, peers, allow = block("by-hand", "[network]\npeers").splitlines(True)
    append("/home/ida/assayd.conf",
           head + allow.replace("node1...", ids["node"]))
    append(CONF, head + peers.replace("node1...", PARTNER["NODE"])
           .replace("7117", PARTNER["PORT"]))
    sh("systemd-run --uid ida -p Type=notify assayd --listen 127.0.0.1:7118 "
       "--config /home/ida/assayd.conf")
    follow("operations", "systemctl reload")
    follow("by-hand", "assay trust add", team=ids["ida"])
    until(lambda: "Inland Desk" in sh("assay team list"), "the partner's team")

    # Open to all, so that only the desk's records can keep the thief out.
    append(CONF, "allow = open\n")
    sh(f"systemctl reload assayd; assay trust add {ids['ann']}")
    until(lambda: "in step" in sh("assay peers || true"), "the partner is in step")
    with running("assay sync\nassay follow") as printed:
        def is_followed():
            claim("Wheat is dear.", "ida")
            return printed("claim1")
        until(is_followed, "the desk is followed")
        assert printed("In step")
    sync("ann")


def dress_and_translate_the_room():
    sh(f"base64 -d <<<{LOGO} >logo.png", "ann")
    follow("site", "assay team profile --site-name", "ann")
    sh("echo 'We read the timetables.' >method.md", "ann")
    follow("site", "assay team profile --about", "ann")
    follow("site", "assay site", "ann")
    assert all(holds(f"/home/ann/public/{tag}", "Harbor Facts") for tag in ("es", "ar"))
    assert holds("/home/ann/public", "We read the timetables.")
    for tag, start in ("it", '{"language"'), ("es", '{"rating.mixed"'):
        append(LEDGER / f"languages/{tag}.json", block("site", start))
    sh(f"chown -R assay: {LEDGER}/languages; chmod -R go= {LEDGER}/languages\n"
       "systemctl reload assayd")
    until(lambda: 'lang="it"' in get("it/"), "the new language")
    assert "A medias" in get("assets/messages/es.json")


def choose_what_the_room_shows():
    hide = "--reason 'names a minor'"
    for option, is_shown in (hide, False), ("--undo", True), (hide, False):
        sh(f"assay hide {ids[HIDDEN]} {option}")
        assert (HIDDEN in get("list/")) == is_shown
    assert get(f"api/v1/captures/{ids['page']}/bytes") != PAGE
    follow("site", "assay room release", capture=ids["page"])
    follow("site", "install -d")
    assert [holds("/var/www/checks", text)
            for text in (PUBLIC, HIDDEN, DRAFT)] == [True, False, False]
    until(lambda: PUBLIC in follow("api", "curl"), "the public claim")
    assert (json.loads(get("api/v1/claims?limit=0")) ==
            json.loads(block("api", '{"type"')))
    sample = json.loads(block("api", '{"format"'))
    changes = json.loads(get("api/v1/changes?after=0&takedowns=0"))
    for member, value in sample.items():
        assert isinstance(changes[member], type(value)), member

    sh("sed -i '/reverse_proxy/i respond /.well-known/* %s' "
       "/etc/caddy/assay.caddy; systemctl reload caddy" % ids["ann"])
    # The desk's site is on the loopback.
    sh(block("site", "assay room confirm").strip() + " --allow-private")
    assert "desk.example" in follow("site", "assay room list")

    sh(f"assay room show {ids['ann']} --ours")
    sh(f"curl -fsS -d team={ids['ann']} --data-urlencode 'text={CONTACT}' "
       f"https://desk.example/claim/{ids[PUBLIC]}/report/")
    assert holds(LEDGER, CONTACT)


def erase():
    def in_files(start, **values):
        sh(f"cd {FILES}\n" + block("backup", start, **values))

    sh(block("backup", "assay backup /mnt/safe/").replace("/mnt/safe", FILES))
    in_files("assay erase ", claim=ids[ERASED])
    sh(f"assay backup {FILES}/june.mdb")
    assert holds(FILES, ERASED)
    in_files("assay --ledger NEW")
    assert holds(f"{FILES}/NEW", PUBLIC) and not holds(f"{FILES}/NEW", ERASED)

    sh(f"assay trust add {ids['ann']}", "ida")
    sh("assay export --all -o /tmp/all; chmod a+r /tmp/all", "ann")
    sh("assay import /tmp/all", "ida")
    assert holds("/home/ida", ERASED)
    sh(f"install -o ida {FILES}/erasures.list /home/ida")
    follow("backup", "assay erasures import", "ida")
    until(lambda: not holds("/home/ida", ERASED), "the erasure")

    own = claim("A slip of the pen.", "ida")
    sync("ida")
    assert holds(LEDGER, "A slip of the pen.")
    take_down = f"assay takedown {own} --reason 'It names a minor.'"
    show_again = f"assay takedown {own} --undo"
    assert "It names a minor." in sh(f"{take_down}\nassay room list", "ida")
    assert "It names a minor." not in sh(f"{show_again}\nassay room list", "ida")
    sh(f"assay retract {own} --erase --all --reason 'It named a private person.'", "ida")
    sync("ida")
    until(lambda: "A slip of the pen." not in sh(f"assay show {own}"), "the text is gone")


def watch_metrics():
    append(CONF, block("operations", "[metrics]"))
    metrics = sh("systemctl restart assayd; curl -sS 127.0.0.1:9117/metrics")
    assert "assayd_ledger_blocked 0" in metrics
    append("/tmp/alarms.conf", block("operations", "[alarms]"))
    sh("assayd --check-config --config /tmp/alarms.conf")
    assert ids["node"] in follow("operations", "assay status")


def check_other_settings():
    for page, start in ("operations", "[policy]"), ("backup", "[backup]"), ("http", "[http]"):
        append(f"/tmp/{page}.conf", block(page, start))
        sh(f"assayd --check-config --config /tmp/{page}.conf")


def name_a_mail_server():
    setting = "/etc/assay/conf.d/mail.conf"
    append(setting, block("server", "[mail]"))
    sh("install -o assay -m 600 /dev/null /etc/assay/mail-password\n"
       "echo secret >/etc/assay/mail-password; systemctl reload assayd")
    # A node with a wrong setting would not start.
    sh("systemctl reset-failed assayd; systemctl restart assayd")
    assert service("ActiveState") == "active"
    sh(f"rm {setting} /etc/assay/mail-password; systemctl reload assayd\n"
       "systemctl reset-failed assayd")


def name_a_proxy():
    append("/etc/assay/conf.d/proxy.conf", "[network]\nproxy = http://proxy.example:3128\n")
    sh("systemctl restart assayd; rm /etc/assay/conf.d/proxy.conf\n"
       "systemctl restart assayd")


def change_the_host_name():
    append("/tmp/names.conf", block("backup", "[http]") + "listen = 127.0.0.1:8420\n")
    sh("assayd --check-config --config /tmp/names.conf")
    follow("backup", "assay host setup new.example.org")
    assert "https://new.example.org/list/" in sh("curl -sSI https://desk.example/list/")


def host_a_guest():
    links = follow("hosting", "assay host invite").split()
    sh(f"mkdir guest; cd guest; {EDITOR} {links[0].split('=')[1]} 'A guest.'")
    [guest] = [desk["id"] for desk in
               json.loads(sh("assay host list --json"))["desks"] if desk["is_guest"]]
    assert "desks/" in follow("hosting", "assay host list")
    sh(f"assay host close {guest}")
    follow("backup", "assay host remove", TEAM=guest)
    assert guest not in sh("assay team list")
    follow("backup", "assay desk backup")
    assert DRAFT.encode() in Path("/root/dune.desk").read_bytes()
    # tests/install/package/alliance.js has a second server, and moves a desk.
    assert "old.example" in sh(f"! 2>&1 {block('backup', 'assay host adopt')}")


def upgrade():
    before = service("MainPID")
    sh("mv assay_0.deb old.deb; cp /steps/assay_*.deb .")
    follow("upgrading", "assay --ledger /var/lib/assay backup")
    follow("server", "systemctl start assay-backup\napt-get")
    assert service("MainPID") != before
    assert ids["node"] in follow("server", "assay --version")


def go_back_without_an_export():
    sh(f"systemctl stop assayd; systemctl reset-failed; rm -r {LEDGER}/db")
    follow("upgrading", "assay --ledger /var/lib/assay restore")
    sh("systemctl start assayd")
    until(lambda: "Wheat is dear." in get("list/"), "the node has caught up")
    assert PUBLIC not in get("list/")
    assert "The lighthouse" not in sh("assay list claims")


def go_back_after_the_upgrade():
    """No peer has the newer draft, or knows of the hiding."""
    draft = claim("The lighthouse is for sale.")
    sync("ann")
    sh(f"assay hide {ids[PUBLIC]} --reason 'a mistake'")
    follow("upgrading", "systemctl stop")
    follow("upgrading", "mv /var/lib/assay/db")
    assert sh("dpkg-query --show assay").split() == ["assay", "0.0.1"]
    assert "The lighthouse is for sale." in sh(f"assay show {draft}")
    claims = get("list/")
    assert "Wheat is dear." in claims
    assert PUBLIC not in claims and "The lighthouse" not in claims
    go_back_without_an_export()
    sh(f"assay hide {ids[PUBLIC]} --undo\n"
       f"cd {FILES}; rm -r before-upgrade db-after-upgrade newer.*")
    nothing_is_lost_or_shown()
    follow("server", "systemctl start assay-backup\napt-get")


def replace_a_stolen_node_key():
    def thief_gets(text):
        draft = claim(text)
        sync("ann")
        sync("thief")
        return text in sh(f"assay show {draft}", "thief")

    def replace_key():
        return follow("operations", "rm /var/lib/assay/node.key").split()[0]

    old = ids["node"]
    sh(f"install -o thief -m 600 {LEDGER}/node.key ~thief/.local/share/assay")
    sh(f"assay trust add {ids['ann']}", "thief")
    assert "new-node-key" not in journal()

    # A new key alone is not enough.
    sh(f"assay desk add {replace_key()}", "ann")
    assert "new-node-key" in journal()
    assert thief_gets("The harbour is for sale.")
    sh(f"cp ~thief/.local/share/assay/node.key {LEDGER}\n"
       "systemctl restart assayd")

    follow("operations", "assay desk remove", "ann", OLD=old)
    ids["node"] = replace_key()
    follow("operations", "assay desk add", "ann", NEW=ids["node"])
    assert not thief_gets("The bridge is closed.")
    assert holds(LEDGER, "The bridge is closed.")


def repair_damage():
    def damage():
        sh("systemctl stop assayd")
        database = LEDGER / "db/data.mdb"
        database.write_bytes(database.read_bytes().replace(
            PUBLIC.encode(), b"x" * len(PUBLIC)))

    def is_whole():
        return PUBLIC in sh(f"assay show {ids[PUBLIC]}")

    sh(f"assay backup --all {FILES}/good")
    damage()
    *failing, fetch = block("operations", "assay check  ",
                            **PARTNER).splitlines()
    for line in failing:
        sh(f"set +e; {line}\ntest $? = 1")
    assert not is_whole()
    sh(fetch)
    assert is_whole()
    for start in "assay sync", "assay --ledger rescue":
        damage()
        sh("! assay check --repair")
        follow("operations", start, BACKUP=f"{FILES}/good", **PARTNER)
        assert is_whole()
    sh("systemctl start assayd")


def repair_the_clock():
    def is_there_as_of_tomorrow(text):
        record = claim(text, "ida")
        sync("ida")
        day = sh("date -u -d '+2 days' +%F")
        return text in get(f"api/v1/claims/{record}/chain.json?as_of={day}")

    claim("Written while the clock was ahead.")
    sh("assay export --all -o /tmp/ahead; chmod a+r /tmp/ahead", "ann")
    Path("/tmp/clock").write_bytes(struct.pack("=q", 5 * 365 * 86400))
    sh("LD_PRELOAD=/steps/set_clock.so ASSAY_TEST_CLOCK=/tmp/clock "
       "ASAN_OPTIONS=verify_asan_link_order=0 assay import /tmp/ahead")
    sh("assay check --repair")
    assert not is_there_as_of_tomorrow("Rye is cheap.")
    follow("operations", "assay check --repair --reset")
    assert is_there_as_of_tomorrow("Oats are cheap.")


def use_the_socket_unit():
    follow("operations", "systemctl stop assayd.service")
    sh("systemctl stop assayd.service")
    sh(f"assay sync {ids['node']}@desk.example:7117", "ann")
    assert service("ActiveState") == "active"
    follow("operations", "systemctl stop assayd.socket")


def remove_everything():
    follow("operations", "apt-get remove")
    assert holds(LEDGER, PUBLIC) and not Path("/etc/assay/assayd.conf").exists()
    sh("! command -v caddy || caddy adapt --config /etc/caddy/Caddyfile 2>&1")
    sh(f"rm -rf {LEDGER} /etc/assay {FILES}*; deluser --system assay")


def get_a_new_server():
    """On it, the user assay has another number."""
    number = sh("id -u assay")
    remove_everything()
    sh(f"useradd --system --uid {number} other{number}")
    follow("server", "apt-get install")


def back_up_and_restore():
    sh("mkdir /mnt/safe")
    follow("backup", "assay backup --all")
    assert holds(SAFE, CONTACT) and not holds(SAFE, "SQLite format")
    assert not sh(f"find {SAFE} -perm /077")
    follow("backup", "assay restore --rehearse")
    get_a_new_server()
    follow("backup", f"assay --ledger {LEDGER} restore")
    sh("assay host setup desk.example")


def bring_back_a_snapshot():
    sh("systemctl stop assayd")
    before = sh("assay --json list claims")
    follow("backup", f"assay --ledger {LEDGER} backup")
    assert sh("assay --json list claims") == before
    sh("rm -r /var/tmp/snapshot.db /var/tmp/db-of-snapshot; systemctl start assayd")


def restore_a_folder_by_setup():
    password = LEDGER / "settings/backup.password"  # As a container has it.
    append(password, "secret\n")
    sh(f"chown -R assay: {password.parent}")
    follow("backup", "assay backup --all")
    get_a_new_server()
    sh("assay host setup desk.example")
    restore = f"assay host setup desk.example --restore {SAFE}"
    refusal = sh(f"! {restore} 2>&1")
    sh(re.search("systemctl stop .*", refusal)[0])
    sh(restore)
    assert list(password.parent.iterdir()) == [password]
    assert "allow = open" in Path(CONF).read_text()
    [report] = json.loads(sh("assay room reports --json"))["reports"]
    assert CONTACT in follow("site", "assay room reports", REPORT=report["id"])
    assert not holds(LEDGER, CONTACT)


def restore_a_chosen_day():
    restore = block("backup", "RESTIC_PASSWORD_FILE").strip()
    listed = sh(f"! {restore} 2>&1")
    newest = max(re.findall(r"^ +(\d{4}-\d\d-\d\d)T", listed, re.M))
    sh(restore.replace("2026-03-04", newest))
    assert PUBLIC in sh(f"assay --ledger earlier show {ids[PUBLIC]}; rm -r earlier")


def bring_the_server_back():
    follow("server", "systemctl start assay-backup\njournalctl")
    sh("cp /etc/assay/backup.password password")
    restore_a_chosen_day()
    get_a_new_server()
    assert not follow("server", "RESTIC_PASSWORD_FILE")
    assert "allow = open" in Path(CONF).read_text()


def upgrade_a_server_that_was_set_up_by_hand():
    """The first steps are those of the manual of 48cc4dc."""
    remove_everything()
    sh("apt-get purge caddy restic\n"
       "apt-get install /steps/by-hand.deb nginx")
    alias = "alias assay='runuser -u assay -- env ASSAY_LEDGER=%s assay'\n" % LEDGER
    append("/etc/assay/assayd.conf",
           "[http]\nlisten = 127.0.0.1:8420\nurl = https://desk.example/\n")
    sh(f"openssl req {NEW_KEY} -subj /CN=desk.example -CA {AUTHORITY} "
       f"-CAkey {AUTHORITY_KEY} -addext subjectAltName=DNS:desk.example "
       "-out /etc/ssl/desk.crt -keyout /etc/ssl/private/desk.key 2>&1")
    append("/etc/nginx/conf.d/assay.conf", """server {
        listen 443 ssl;
        ssl_certificate /etc/ssl/desk.crt;
        ssl_certificate_key /etc/ssl/private/desk.key;
        location / {
            proxy_pass http://127.0.0.1:8420/;
            proxy_set_header Host $http_host;
        }
    }""")
    sh(alias + "assay init; systemctl enable --now assayd; systemctl restart nginx")
    before = node_id()

    follow("server", "apt-get install")
    assert not Path("/usr/bin/caddy").exists()
    assert "<script" in get("desk/") and before in sh(alias + "assay status")
    assert "WebSockets" in sh("! assay host setup desk.example 2>&1")
    link = follow("server", "assay host setup desk.example --print")
    assert PUBLIC in sh(f"mkdir anew; cd anew; {EDITOR} {link.split('=')[1]} '{PUBLIC}'")
    assert node_id() == before

    # The page's own lines for nginx do the same.
    site = Path("/etc/nginx/conf.d/assay.conf").read_text()
    assert (block("server", "proxy_http_version").splitlines() ==
            re.findall(r"proxy_(?!pass ).*", site))


def protect_the_node_key():
    setting = Path("/etc/systemd/system/assayd.service.d/override.conf")
    append(setting, block("operations", "[Service]"))
    sh("umask 077; echo right >/etc/assay/passphrase; systemctl daemon-reload")
    follow("operations", "rm /var/lib/assay/node.key")
    sh("echo wrong >/etc/assay/passphrase; ! systemctl restart assayd")
    setting.unlink()


def do_without_the_package():
    remove_everything()
    follow("operations", "cmake --install")
    follow("operations", "useradd")
    assert node_id().startswith("node1")
    follow("operations", "xargs rm")
    assert not sh("find /usr/local -type f -path '*assay*'")


def main():
    set_up_the_server()
    found_desks()
    connect_a_partner()
    choose_what_the_room_shows()
    dress_and_translate_the_room()
    for step in (erase, watch_metrics, name_a_proxy, name_a_mail_server,
                 host_a_guest, upgrade, go_back_after_the_upgrade,
                 repair_damage, replace_a_stolen_node_key, repair_the_clock,
                 use_the_socket_unit, bring_the_server_back,
                 back_up_and_restore, bring_back_a_snapshot,
                 restore_a_folder_by_setup):
        step()
        nothing_is_lost_or_shown()
    check_other_settings()
    change_the_host_name()
    protect_the_node_key()
    upgrade_a_server_that_was_set_up_by_hand()
    do_without_the_package()
    assert not unused, f"no test follows these blocks: {unused}"


if __name__ == "__main__":
    try:
        main()
    except AssertionError:
        subprocess.run(["journalctl", "-n20", "-u", "assayd"], check=False)
        raise
