// SPDX-License-Identifier: Apache-2.0
//
// A marker stands beside the quoted words of every kind of file, in its name and
// metadata, in uncited drafts and in addresses. A script, a terminal and the app
// publish with the defaults. No reader and no partner gets the marker.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { basename, join } from "node:path";

import { assay, scratch, source, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { addPage, create, rate, site, startCheck, startDesk, step, takeIn } from "./world.js";
import { launch } from "../harness.js";

const MARKER = "Zqmarker";
const QUOTE = "The ferry sank twice.";
const SHARED = `https://www.instagram.com/p/N1/?next_years_name=${MARKER}`;
const REASONS = `It never sank. See https://youtu.be/N1?si=${MARKER}&t=9, too.`;
const ON_TERMINAL = `import sys, driver.terminal
code, seen = driver.terminal.run(sys.argv[1:], b"y\\n" * 3)
print(seen)
sys.exit(code)`;

const python = (...words) => execFileSync("python3", ["-B", ...words],
  { encoding: "utf8", env: { ...process.env, PYTHONPATH: join(source, "tests") } });
const hashOf = (path) => createHash("sha256").update(fs.readFileSync(path)).digest("hex");
const isQuoted = (file) => basename(file).startsWith("quoted-");

function markedFiles() {
  const folder = fs.mkdtempSync(join(scratch, "files-"));
  python(join(source, "tests/integration/privacy/marked_files.py"), folder);
  return fs.readdirSync(folder).map((name) => {
    const path = join(folder, name.replace(".", `-${MARKER}.`));
    fs.renameSync(join(folder, name), path);
    assert.ok(fs.readFileSync(path).includes(MARKER), name);
    return path;
  });
}

/** All that a reader gets who follows each link, and asks for each chain and proof. */
async function readEverything({ node }, claims) {
  const urls = new Set([node.url, ...claims.flatMap((claim) =>
    [`claim/${claim}/`, `api/v1/claims/${claim}/chain.json`, `api/v1/claims/${claim}/proof`].map((path) => node.url + path))]);
  const named = urls.size;
  const answers = [];
  for (const url of urls) {
    const answer = await fetch(url);
    assert.ok(answer.ok || answers.length >= named, url);
    const text = Buffer.from(await answer.arrayBuffer()).toString("latin1");
    // A proof has its records in base64.
    const decoded = (text.match(/[\w+/-]{40,}/g) ?? []).map((word) => Buffer.from(word, "base64").toString("latin1"));
    answers.push({ url, text: [text, ...decoded].join("\n") });
    for (const [, link] of text.matchAll(/ (?:href|src)="([^"#?]+)/g)) {
      const next = URL.parse(link, url)?.href;
      if (next?.startsWith(node.url)) urls.add(next);
    }
  }
  return answers;
}

async function nothingHasLeft(desk, claims) {
  const partner = await startDesk(`Partner${desk.name.split(" ")[0]}`, "--peer", desk.node.peer);
  const { ledger } = partner;
  ledger.run("sync", desk.node.peer);
  ledger.run("trust", "add", desk.ledger.json("team", "show", desk.name).id);
  const hasFile = (hash) => hash && fs.existsSync(join(ledger.folder, "captures", hash.slice(0, 2), hash.slice(2)));
  function isHere({ claim, sources, verdicts }) {
    const published = sources.filter(({ record }) => !record.state.is_waiting);
    const places = [...claim.places ?? [], ...published.map(({ place }) => place)];
    return verdicts[0]?.is_current && places.every(({ archived }) => !archived || hasFile(archived.sha256));
  }
  await until("the checks and their files at the partner", () => {
    ledger.run("sync", desk.node.peer);
    return claims.every((claim) => isHere(ledger.json("chain", claim)));
  });
  assert.deepEqual(files.filter((file) => hasFile(hashOf(file))), []);
  assert.deepEqual([desk.ledger.hasWords(MARKER), ledger.hasWords(QUOTE), ledger.hasWords(MARKER)], [true, true, false]);
  for (const room of [desk, partner]) {
    const answers = await readEverything(room, claims);
    for (const words of [QUOTE, "youtu.be/N1?t=9"]) assert.ok(answers.some(({ text }) => text.includes(words)), words);
    assert.deepEqual(answers.filter(({ text }) => text.includes(MARKER)).map(({ url }) => url), []);
    await room.node.stop();
  }
}

/** `run` runs a command, and gives what it has printed. Returns the claims. */
function publishByCommands(run) {
  const enter = (kind, ...words) => run(kind, ...words).match(new RegExp(`^${kind}1\\w{58}$`, "m"))[0];
  enter("claim", "add", "--text", `${MARKER} takes bribes.`);
  return files.map((file) => {
    const capture = file.endsWith(".warc") ? enter("capture", "--warc", file) : file;
    const place = ["--capture", capture, ...isQuoted(file) ? ["--quote", QUOTE] : []];
    const claim = enter("claim", "add", "--text", `It sank, says ${SHARED}`, ...place);
    const cited = [place, ["--url", SHARED]].flatMap((where) =>
      ["--cite", enter("source", "add", claim, "--stance", "refutes", ...where)]);
    enter("source", "add", claim, "--stance", "context", "--url", `https://${MARKER}.example/`, "--note", MARKER);
    enter("verdict", "add", claim, "--rating", "false", "--rationale", REASONS, ...cited);
    return claim;
  });
}

const files = markedFiles();

for (const way of ["Script", "Terminal"]) {
  await step(`no marker leaves by a ${way.toLowerCase()}`, async () => {
    const desk = await startDesk(`${way} Desk`);
    const { run, folder } = desk.ledger.keepFiles();
    run("key", "new", "--name", "root");
    run("team", "found", "--name", desk.name, "--as", "root");
    await nothingHasLeft(desk, publishByCommands(way === "Script"
      ? run
      : (...words) => python("-c", ON_TERMINAL, assay, "--ledger", folder, ...words)));
  });
}

const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee");

async function publishInApp() {
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": REASONS });
  await ann.press("publish.open");
  await ann.confirm("publish");
}

/** The app cites all the sources of its form. */
async function addDroppedSource() {
  await ann.press("source.more");
  await ann.fill({ "source.note": MARKER });
  await addPage(ann, `${site}express`, "context");
  await ann.press("source.remove");
  await ann.confirm("discard");
  await ann.control("source.remove").waitFor({ state: "detached" });
}

async function startWith(file) {
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(file);
  if (isQuoted(file)) {
    await ann.page.locator(".saved-page").getByText(QUOTE).first().click({ position: { x: 9, y: 9 } });
  } else {
    await ann.fill({ "quote.claim": `It sank, says ${SHARED}` });
  }
  return startCheck(ann);
}

await step("no marker leaves by the app", async () => {
  const desk = await startDesk("App Desk");
  await ann.page.goto(`${desk.url}#token=${desk.ledger.run("desk", "code")}`);
  await create(ann, desk, "Ben Ito", 0);
  await takeIn(ann, `${MARKER} takes bribes.`);
  await startCheck(ann);
  const claims = [];
  for (const file of files) {
    claims.push(await startWith(file));
    if (claims.length === 1) await addDroppedSource();
    await publishInApp();
  }
  await nothingHasLeft(desk, claims);
});

await browser.close();
