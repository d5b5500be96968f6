// SPDX-License-Identifier: Apache-2.0
//
// Two containers, as docs/operators/container.md starts them: one on a laptop,
// and one on a server behind a proxy for TLS. The server is lost and restored.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { connect } from "node:net";
import { pipeline } from "node:stream";
import { createServer } from "node:tls";

import { Person } from "../../browser/desk/person.js";
import { PAGES, SENTENCE, create, rate, startCheck, step } from "../../browser/desk/world.js";
import { launch } from "../../browser/harness.js";
import { scratch, until } from "../../driver/index.js";

const sh = (lines) => execFileSync("sh", ["-ec", lines], { cwd: scratch, stdio: "pipe" });

// Assay follows links only to public addresses. This one exists only in the
// test's namespace.
const PROXY = "11.0.0.1";
sh(`ip address add ${PROXY} dev lo
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 \\
    -subj /CN=harbor.test -addext subjectAltName=DNS:harbor.test -keyout tls.key -out tls.crt
  chmod 644 tls.crt
  mkdir -m 770 data backups`);

const CONFINED = ["--pull=never", "--read-only", "--cap-drop=all",
  "--security-opt=no-new-privileges"];
const BACKUPS = `--volume=${scratch}/backups:/backups`;
const laptop = {
  name: "Inland Desk",
  container: "inland",
  port: 8420,
  options: ["--volume=inland:/data", `--add-host=harbor.test:${PROXY}`,
    `--volume=${scratch}/tls.crt:/etc/ssl/certs/ca-certificates.crt:ro`,
    `--volume=${scratch}/tls.crt:/usr/lib/ssl/cert.pem:ro`],
};
// Its volumes are root's, and only their group lets the container write.
const server = {
  name: "Harbor Desk",
  container: "harbor",
  port: 8421,
  options: [`--volume=${scratch}/data:/data`, BACKUPS, "--read-only-tmpfs=false",
    "--env=ASSAYD_HTTP_URL=https://harbor.test/", "--env=ASSAYD_HTTP_PROXIES=10.88.0.1"],
};

function attempt(words, input = "") {
  return new Promise((resolve) => {
    execFile("podman", words, (error, out, errors) => {
      resolve({ code: error ? error.code : 0, out: out.trim(), all: out + errors });
    }).stdin.end(input);
  });
}

async function podman(words, input) {
  const { code, out, all } = await attempt(words, input);
  assert.equal(code, 0, `podman ${words.join(" ")}\n${all}`);
  return out;
}

const inside = ({ container }, lines) => podman(["exec", container, "sh", "-ec", lines]);
const json = async (desk, words) => JSON.parse(await inside(desk, `assay --json ${words}`));
const log = async ({ container }) => (await attempt(["logs", container])).all;
const logged = (desk, pattern) =>
  until(`${pattern} in the log`, async () => pattern.exec(await log(desk))?.[0]);
const once = (options, ...words) =>
  ["run", "--rm", "-i", "--no-healthcheck", ...CONFINED, ...options, "localhost/assay", ...words];
const isHealthy = async ({ container }) =>
  (await attempt(["healthcheck", "run", container])).code === 0;

async function start(desk) {
  await podman(["run", "--detach", `--name=${desk.container}`, ...CONFINED, ...desk.options,
    `--publish=127.0.0.1:${desk.port}:8420`, "localhost/assay"]);
  await until("its health", () => isHealthy(desk));
}

const pageWith = (sentence) => PAGES["/ferry"].replace(/The new <b>.*minutes\./, sentence);

async function draft(who, sentence) {
  await who.open("today");
  await who.field("intake.file").setInputFiles(
    { name: "page.html", mimeType: "text/html", buffer: Buffer.from(pageWith(sentence)) });
  await who.page.getByText(sentence).click({ position: { x: 60, y: 12 } });
  return startCheck(who);
}

async function publish(who, sentence) {
  const claim = await draft(who, sentence);
  await rate(who, "false");
  await who.fill({ "judge.reasons": "We measured it." });
  await who.press("publish.open");
  await who.confirm("publish");
  return claim;
}

const shows = (desk, claim) =>
  until(`the check at ${desk.name}`, async () => {
    const response = await fetch(`http://127.0.0.1:${desk.port}/claim/${claim}/`);
    return (await response.text()).includes("We measured it.");
  });

async function belongings(desk) {
  const ids = async (list) => (await json(desk, `list ${list} || [ $? = 1 ]`)).records.map(({ id }) => id).sort();
  return {
    node: (await json(desk, "status")).node,
    records: (await json(desk, "stats")).kinds,
    claims: await ids("claims"),
    waiting: await ids("waiting"),
    files: (await inside(desk, "sha256sum /data/ledger/captures/*/*")).match(/^\w+/gm),
  };
}

const holdsAllFiles = (desk) =>
  until("the saved files", async () => {
    const report = await json(desk, "check");
    return report.missing_own_captures + report.missing_other_captures === 0;
  });

const removeAll = () => sh("podman rm --all --force --time=0; podman volume rm --all");
removeAll();
process.prependListener("exit", () => {
  if (process.exitCode) console.log(String(sh("podman logs -n --tail=25 inland harbor 2>&1 || :")));
  removeAll();
});

const [key, cert] = ["key", "crt"].map((end) => fs.readFileSync(`${scratch}/tls.${end}`));
createServer({ key, cert }, (client) => {
  pipeline(client, connect(server.port, "127.0.0.1"), client, () => {});
}).listen(443);

const browser = await launch();
const ida = await Person.arrive(browser, "Ida Roth");
const ann = await Person.arrive(browser, "Ann Lee", { ignoreHTTPSErrors: true });
const published = [];
let password, before;

await step("one command leads from an empty volume to a desk in the browser", async () => {
  for (const [who, desk] of [[ida, laptop], [ann, server]]) {
    await start(desk);
    await who.page.goto(await logged(desk, /http\S+desk\/#\S+/));
    await create(who, desk, "", 0);
    await logged(desk, /event=backed-up/);
    await until("no conditions", async () => (await json(desk, "status")).conditions.length === 0);
  }
});

await step("it has no root, capabilities, web server or zombies", async () => {
  await inside(server, `test "$(id -u)" != 0; grep -E '^CapBnd:\\s0+$' /proc/1/status
    test ! -w /tmp; test ! -e /usr/bin/caddy`);
  const states = "cat /proc/[0-9]*/status 2>/dev/null || :";
  await until("no zombies", async () => !(await inside(server, states)).includes("zombie"));
});

await step("a wrong setting, a closed volume and half a restore are named", async () => {
  const wrong = await attempt(once(["--env=ASSAYD_HTTP_URL=harbor"]));
  assert.match(`${wrong.code} ${wrong.all}`, /^3 assayd: ASSAYD_HTTP_URL: "harbor" must/);
  const closed = await attempt(once([`--volume=${scratch}:/data`]));
  assert.match(`${closed.code} ${closed.all}`, /^4 .* can't write to \/data/);
  const halfRestored = "mkdir /data/ledger; touch /data/ledger/node.key; assay-container serve";
  assert.match((await attempt(once([], "sh", "-c", halfRestored))).all, /but no database/);
});

await step("the desks become partners and share their checks", async () => {
  await ida.open("partners");
  await ida.fill({ "link.field": "https://harbor.test/" });
  await ida.press("link.do");
  await ida.confirm("link.choose");
  await ann.open("today");
  await ann.press("inbox.partner", "partner.accept.do");
  await ann.confirm("partner.accept");
  await ida.sees("state.connected");
  published.push(await publish(ann, SENTENCE), await publish(ida, "The pier was built in a day."));
  await shows(laptop, published[0]);
  await shows(server, published[1]);
});

await step("a backup is made and rehearsed, and work goes on", async () => {
  await draft(ann, "The mayor owns the ferry and the pier.");
  await inside(server, "assay backup --all --restic /data/copy");
  assert.match(await inside(server, "assay restore --rehearse"), /Harbor Desk\n.*\nclaims +3\n/);
  password = await inside(server, "cat /data/ledger/settings/backup.password");
  const late = "The lighthouse has been sold abroad.";
  published.push(await publish(ann, late));
  await shows(laptop, published[2]);
  await Promise.all([laptop, server].map(holdsAllFiles));
  before = await belongings(server);
  // Only an excerpt of an upload is published, and this upload is in no backup.
  const upload = createHash("sha256").update(pageWith(late)).digest("hex");
  assert.ok(!(await belongings(laptop)).files.includes(upload));
  before.files = before.files.filter((hash) => hash !== upload);
});

await step("the server is destroyed with its volume, and comes back whole", async () => {
  await podman(["rm", "--force", "--time=0", server.container]);
  sh("rm -r data; mkdir -m 770 data");
  await podman(once(server.options, "assay", "restore", "/backups/restic"), password);
  await start(server);
  for (const claim of published) await shows(server, claim);
  await holdsAllFiles(server);
  assert.deepEqual(await belongings(server), before);
  await logged(server, /event=backed-up/);
  assert.doesNotMatch(await log(server), /#code=/);
  await ann.page.reload();
  await shows(laptop, await publish(ann, "The harbour has frozen over in May."));
});

await step("a container stops cleanly, and starts again with its desk", async () => {
  await podman(["stop", "--time=120", laptop.container]);
  assert.equal(await podman(["inspect", "--format={{.State.ExitCode}}", laptop.container]), "0");
  await podman(["rm", laptop.container]);
  await start(laptop);
  await shows(laptop, published[1]);
  assert.doesNotMatch(await log(laptop), /#token=/);
});

await browser.close();
process.exit();
