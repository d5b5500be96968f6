// SPDX-License-Identifier: Apache-2.0
//
// What can go wrong in assay host setup. Each part leaves the server such that
// the same command can be run again.
import assert from "node:assert/strict";
import { createServer } from "node:http";

import { Desk } from "./desks.js";
import { CERTIFIED, OFFICE, Server, certify, step, tell, until } from "./servers.js";

const OWN_SITE = "http://office.example:8080 {\n\trespond Ours\n}\n";
const CADDYFILE = "/etc/caddy/Caddyfile";

const PDF = `%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 300 99]/Contents 4 0 R/Resources
  <</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
4 0 obj <</Length 45>> stream
BT /F 12 Tf 9 50 Td (The dike holds.) Tj ET
endstream endobj
trailer <</Root 1 0 R>>`;

async function fails(server, words, code, sentence) {
  const done = await server.attempt(`assay host setup ${words}`);
  assert.equal(done.code, code, done.errors);
  assert.match(done.errors, sentence);
  return done;
}

/** Kills setup with all that it has started, when it runs one more program. */
async function killAtEachProgram(server, words) {
  const names = "systemctl restic curl";
  server.write(
    "/root/killer",
    `#!/bin/sh
    echo >>/root/calls
    [ "$(wc -l </root/calls)" != "$(cat /root/last)" ] || kill -KILL 0
    exec "/usr/bin/\${0##*/}" "$@"`,
    0o755,
  );
  await server.sh(`mkdir bin; for n in ${names}; do ln -s ../killer bin/$n; done`);
  for (let last = 1; ; last += 3) {
    const { code, errors } = await server.attempt(
      `: >calls; echo ${last} >last
      PATH=/root/bin:$PATH setsid assay host setup ${words} --desks 0; exit`,
    );
    if (code === 0) return last;
    assert.equal(code, 137, errors);
  }
}

await tell(async () => {
  const server = await Server.boot("north");
  await server.install();
  const { domain, url } = server;
  const right = `${domain} ${CERTIFIED}`;

  await step("the package alone starts no web server", async () => {
    const { out } = await server.attempt("systemctl is-enabled caddy; :");
    assert.equal(out, "disabled\n");
    await server.sh("! systemctl is-active caddy");
    assert.match((await server.attempt("assay stats")).errors, /host setup/);
  });

  await step("a full disk stops setup with a sentence", async () => {
    for (const folder of ["/var/lib/assay", "/etc/assay/conf.d", "/var/backups"]) {
      await server.sh(`mkdir -p ${folder}
        mount -t tmpfs -o size=4k,mode=755 none ${folder}
        head -c 4096 /dev/zero >${folder}/lost+found`);
      await fails(server, right, 4, /(space|full).*same command again/is);
      await server.sh(`umount ${folder}`);
    }
  });

  await step("setup is killed again and again", async () => {
    await server.sh(`systemctl disable --now assayd caddy
      rm -r /var/lib/assay /etc/assay/conf.d /etc/assay/backup.* \\
        /etc/assay/tls.pem /etc/caddy/assay.caddy`);
    server.write(CADDYFILE, OWN_SITE);
    assert.ok((await killAtEachProgram(server, right)) > 10);
    assert.equal((await fetch(url)).status, 200);
  });

  await step("the operator's own site stays", async () => {
    const ours = "curl -sS --connect-to ::127.0.0.1: office.example:8080";
    assert.equal(await server.sh(ours), "Ours");
    const added = server.read(CADDYFILE).replace(OWN_SITE, "");
    assert.match(added, /^\nimport .*\n$/);
    const plain = await fetch(`http://${domain}/`, { redirect: "manual" });
    assert.equal(plain.headers.get("location"), url);
  });

  await step("a wrong certificate is named, and breaks nothing", async () => {
    const [certificate, key] = certify("other.example");
    server.write("/root/other.crt", certificate);
    server.write("/root/other.key", key);
    const before = server.read("/etc/assay/tls.pem");
    await fails(server, `${domain} --cert site.key --key site.key`, 3, /no certificate/);
    await fails(server, `${domain} --cert site.crt --key other.key`, 4, /not match/);
    assert.equal(server.read("/etc/assay/tls.pem"), before);
    const other = `${domain} --cert other.crt --key other.key --desks 0`;
    await fails(server, other, 1, /doesn't accept the certificate/);
    await server.sh(`assay host setup ${right} --desks 0`);
  });

  await step("a repository that fails doesn't replace the last", async () => {
    const before = server.read("/etc/assay/backup.env");
    await fails(server, `${domain} --backup /proc/none`, 4, /repository/);
    assert.equal(server.read("/etc/assay/backup.env"), before);
  });

  await step("the link creates the one desk, which reads a PDF", async () => {
    const link = await server.sh(`assay host setup ${domain}`);
    const { app } = await Desk.create(server, link, "Dune Desk");
    const file = new Blob([PDF], { type: "application/pdf" });
    const [capture] = await app.captureFile(file);
    assert.match(JSON.stringify(await app.captureText(capture)), /dike holds/);
    assert.equal(await server.sh(`assay host setup ${domain}`), "");
  });

  await step("a new name keeps the old one, until it is dropped", async () => {
    const ask = (name) => server.sh(`curl -s --connect-to ::127.0.0.1: -o /dev/null \\
      -w '%{http_code} %{redirect_url}' https://${name}/feed.atom || :`);
    await server.sh("echo 127.0.0.1 other.example >>/etc/hosts");
    await fails(server, "other.example --cert other.crt --key other.key", 0, /former name north/);
    assert.equal(await ask(domain), "301 https://other.example/feed.atom");
    await server.sh(`systemctl stop assayd.socket assayd
      rm -r /var/lib/assay/* /etc/assay/conf.d
      assay host setup ${domain} --restore /var/backups/assay/latest`);
    await until("the way back", async () => (await ask("other.example")) === `301 ${url}feed.atom`);
    const [both, key] = certify(`${domain},DNS:other.example`);
    server.write("/root/both.crt", both);
    server.write("/root/both.key", key);
    await server.sh(`assay host setup ${domain} --cert both.crt --key both.key
      cp /etc/assay/tls.pem /etc/assay/tls-former-other.example.pem
      assay host setup ${domain}`);
    assert.equal(await ask("other.example"), `301 ${url}feed.atom`);
    await server.sh(`assay host setup ${right} --drop other.example; ! ls /etc/assay/tls-*`);
    assert.equal(await ask("other.example"), "000");
  });

  await step("readers behind a CDN have a limit each", async () => {
    const conf = "/etc/assay/conf.d/60-cdn.conf";
    server.write(conf, `[http]\nproxies = 127.0.0.1\n  ${OFFICE}/32\nrequests-per-second = 1\n`);
    await server.sh(`assay host setup ${domain}`);
    const status = async (reader) =>
      (await fetch(url, { method: "HEAD", headers: { "X-Forwarded-For": reader } })).status;
    await until("the limit", async () => (await status("198.51.100.1")) === 429);
    assert.equal(await status("198.51.100.2"), 200);
    await server.sh(`rm ${conf}`);
  });

  await step("root's commands take the node's way out", async () => {
    const asked = [];
    const proxy = createServer().on("connect", (request, socket) => {
      asked.push([request.url, request.headers["proxy-authorization"]]);
      socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    });
    proxy.listen(3128, OFFICE);
    await server.sh(`assay host setup ${domain} --proxy http://a:b@${OFFICE}:3128
      ! runuser -u nobody cat /etc/assay/conf.d/50-proxy.conf`);
    await server.attempt("assay alliance join https://south.example/");
    assert.deepEqual(asked[0], ["south.example:443", `Basic ${btoa("a:b")}`]);
    await server.sh(`pid=$(systemctl show --value --property=MainPID caddy)
      grep -qz ^HTTPS_PROXY=http://a:b@ /proc/$pid/environ
      ! runuser -u nobody cat /etc/caddy/assay.env`);
    await server.sh("! journalctl -u caddy | grep HTTPS_PROXY=");
    assert.match(server.read("/etc/assay/backup.env"), /^HTTPS_PROXY='http:..a:b@/m);
    await fails(server, `${domain} --backup rest:https://walled.example/`, 4, /Forbidden/);
    assert.ok(asked.some(([host]) => host === "walled.example:443"));
  });

  await step("root writes a site, and follows no link of the service's", async () => {
    await server.sh(`assay site /root/site; test -f /root/site/index.html
      mkdir /root/empty; runuser -u assay -- ln -s /root/empty /var/backups/assay/link
      ! assay backup --all /var/backups/assay/link || exit 1
      rmdir /root/empty`);
  });

  await step("a nightly backup that fails is in the status until one works", async () => {
    const isListed = async () => (await server.sh("assay status")).includes("backup-failed");
    await server.sh(`mv /var/backups/assay-restic /var/backups/aside
      ! systemctl start assay-backup || exit 1
      mv /var/backups/aside /var/backups/assay-restic`);
    await until("the condition", isListed);
    await server.sh("systemctl start assay-backup");
    await until("its end", async () => !(await isListed()));
  });

  await step("a new node doesn't bury the backups, which root restores", async () => {
    const { node } = JSON.parse(await server.sh("assay status --json"));
    const destroy = `systemctl stop assayd.socket assayd; rm -r /var/lib/assay/*`;
    await server.sh(`systemctl start assay-backup; ${destroy}`);
    await fails(server, `${domain} --backup /var/backups/assay-restic`, 4, /another node/);
    await server.sh(`${destroy} /etc/assay/conf.d
      assay restore /var/backups/assay/latest --config /etc/assay
      systemctl start assayd`);
    await until("the room", async () => (await fetch(url)).ok);
    assert.equal(JSON.parse(await server.sh("assay status --json")).node, node);
  });

  const restic = "restic --no-cache -p /etc/assay/backup.password -r /var/backups/assay-restic";

  await step("a rehearsal leaves the server and its repository alone", async () => {
    const look = () => server.sh(`systemctl show -p MainPID assayd; ls /var/tmp
      find /var/backups /etc/assay -type f -exec sha256sum {} +`);
    const before = await look();
    assert.match(await server.sh("assay restore --rehearse"), /Dune Desk/);
    assert.equal(await look(), before);
  });

  await step("the server comes back as it was on a chosen day", async () => {
    const destroy = "systemctl stop assayd.socket assayd; rm -r /var/lib/assay/*";
    await server.sh(`${restic} backup --host assay --time '2021-03-04 03:00:00' \\
        /var/backups/assay/latest /etc/assay
      assay host close 'Dune Desk'; systemctl start assay-backup; ${destroy}
      assay restore /var/backups/assay-restic </etc/assay/backup.password
      assay host list | grep closed; ${destroy}`);
    const restore = `${domain} --restore /var/backups/assay-restic </etc/assay/backup.password`;
    await fails(server, `${restore} --day 2021-03-05`, 4, /^ +2021-03-04T03:00:00\S+$/m);
    const said = await server.sh(`assay host setup ${restore} --day 2021-03-04 2>&1`);
    assert.match(said, /--rehearse.*assay model use/s);
    assert.doesNotMatch(said, /--config/);
    assert.match(await server.sh("assay host list"), /open/);
  });

  await step("the backups on this machine expire when they go elsewhere", async () => {
    const times = async () =>
      JSON.parse(await server.sh(`${restic} snapshots --json`)).map(({ time }) => time);
    const [oldest, ...recent] = await times();
    assert.match(oldest, /^2021/);
    await server.sh(`assay host setup ${domain} --backup /srv/far`);
    assert.deepEqual(await times(), recent);
  });

  await step("the node reloads, with no kill program", async () => {
    await server.sh("test ! -e /bin/kill; systemctl reload assayd");
    await until("the reload", () => server.sh("journalctl -u assayd | grep reloaded"));
  });
});
