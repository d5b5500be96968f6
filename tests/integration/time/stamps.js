// SPDX-License-Identifier: Apache-2.0
//
// A time-stamp authority: `openssl ts` behind a server on the loopback.
//
//     stamps.js [TOKEN]      a public authority's token, for another hash
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";

import { axe, fits, launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt, resultOf } from "../../browser/verify/story.js";
import {
  attempt, check, condition, expectDocumented, scratch, serve, until,
} from "../../driver/index.js";
import {
  DAY, bePartners, edited, endBacklog, newDesk, proofAt, publish, receiptsOf, verified,
  witnessed,
} from "./desks.js";

const realToken = process.argv[2];
const inScratch = (name) => join(scratch, name);
const openssl = (words, input) =>
  execFileSync("openssl", words.split(" "), { cwd: scratch, input, stdio: "pipe" });

function newAuthority(name) {
  openssl(`req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=${name} ` +
    `-keyout ${name}.key -out ${name}.pem -addext extendedKeyUsage=critical,timeStamping`);
  fs.writeFileSync(inScratch(`${name}.cnf`), `[tsa]\ndefault_tsa = a\n[a]\nserial = ${name}.serial\n` +
    `signer_cert = ${name}.pem\nsigner_key = ${name}.key\nsigner_digest = sha256\n` +
    "default_policy = 1.2.3.4\ndigests = sha256\ness_cert_id_alg = sha256\n");
  return (request) => {
    fs.writeFileSync(inScratch("request.tsq"), request);
    return openssl(`ts -reply -config ${name}.cnf -queryfile request.tsq`);
  };
}

const der = (tag, ...parts) => {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const size = body.length < 128 ? [body.length] : [0x82, body.length >> 8, body.length & 255];
  return Buffer.concat([Buffer.of(tag, ...size), body]);
};
const refusal = (words) => der(0x30, der(0x30, der(2, [2]), der(0x30, der(12, words))));

/** As public authorities are: with a root and an issuer. It signs by RSASSA-PSS. */
function newPublicAuthority() {
  const issue = (name, more) =>
    openssl(`req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem${more}`);
  issue("Root", "");
  issue("Issuer", " -CA Root.pem -CAkey Root.key");
  issue("Notary", " -CA Issuer.pem -CAkey Issuer.key -addext basicConstraints=CA:FALSE " +
    "-addext extendedKeyUsage=critical,timeStamping");
  issue("Webshop", " -CA Issuer.pem -CAkey Issuer.key -addext basicConstraints=CA:FALSE");
  return (request, { aheadS = 0, signer = "Notary", more = "" } = {}) => {
    const imprint = request.subarray(5, 7 + request[6]);
    const time = new Date(Date.now() + 1000 * aheadS).toISOString().replace(/[-:T]|\.\d+/g, "");
    const info = der(0x30, der(2, [1]), der(6, [42, 3, 4]), imprint, der(2, [7]), der(24, time));
    return der(0x30, der(0x30, der(2, [0])), openssl(
      "cms -sign -cades -binary -nodetach -nosmimecap -md sha256 -outform der -econtent_type " +
      `id-smime-ct-TSTInfo -certfile Issuer.pem -signer ${signer}.pem -inkey ${signer}.key ` +
      `-keyopt rsa_padding_mode:pss${more}`, info));
  };
}

const [stamp, impostor] = [newAuthority("Clockwork"), newAuthority("Impostor")];
const otherHash = () => stamp(openssl("ts -query -sha256 -cert", "other"));
const cut = (token) => token.subarray(0, -20);
const forged = (token) => Buffer.concat([token.subarray(0, -1), Buffer.of(token.at(-1) ^ 1)]);

const neverAnswer = () => undefined;
let reply = realToken ? stamp : neverAnswer;
const paths = [];
const authority = await serve(async (request, response) => {
  const token = reply(await buffer(request));
  paths.push(request.url);
  if (token) response.end(token);
});
const harbor = await newDesk("Harbor", {
  receipts: `authority = ${authority}tsr\nauthority-ca = ${inScratch("Clockwork.pem")}`,
});
const inland = await newDesk("Inland");
bePartners(harbor, inland);
const made = publish(harbor.ledger, "The pier is sinking.");
const BOTH = "Clockwork stamp,Inland sound";
const CA = ["--ca", "Clockwork.pem"];
const browser = await launch();
const page = await newPage(browser);

await check("nothing waits for an authority that hangs, not even the node's end", async () => {
  await until("a request", () => paths.length > 0);
  await witnessed(harbor, made, "Inland sound");
  await witnessed(harbor, publish(inland.ledger, "The tide is high."), "Harbor sound");
  assert.equal(paths[0], "/tsr");
  await harbor.node.stop();
});

await check("the node names each wrong answer, and keeps none", async () => {
  const wrong = [
    [() => "<html>Try later</html>", "is cut off, damaged or missing"],
    [(request) => forged(stamp(request)), "has a wrong signature"],
    [otherHash, "is for another hash"],
    [impostor, "Name its certificate in [receipts] authority-ca"],
    [() => refusal("Your account has run out."), "refused, and gave: Your account has run out."],
    [() => der(0x30, der(0x30, der(2, [2]), der(3, [7, 0x80]))), "gave: SHA-256 is not supported"],
    [() => Buffer.alloc(1e6), "the answer is too long"],
  ];
  reply = wrong[0][0];
  await harbor.start();
  for (const [answer, words] of wrong) {
    reply = answer;
    await until(words, () => harbor.log().includes(words));
  }
  await condition(harbor.ledger, "time-stamps");
  await witnessed(harbor, made, "Inland sound");
});

await check("a token dates the verdict, on the page and in the proof", async () => {
  reply = stamp;
  await witnessed(harbor, made, BOTH);
  await condition(harbor.ledger, "time-stamps", false);
  assert.equal(await checkAt(page, `${harbor.url}claim/${made.claim}/`), "passed");
  assert.match(await page.innerText("[data-step=witnesses]"), /Time-stamped by .Clockwork. on/);
  assert.match(await page.innerText("[data-step=witnesses]"), /can’t check a time-stamp/);
  const proof = await proofAt(harbor, made.claim);
  assert.match((await verified(proof, ...CA)).text, /✓ time-stamped by Clockwork at/);
  const { status, text } = await verified(proof);
  assert.equal(status, 0);
  assert.match(text, /not trusted here\. To trust it, add: --ca FILE/);
  assert.match(attempt(["verify", "some.proof", "--ca", "post.html"]).stderr, /no certificate/);
});

await check("a token that is forged, cut or for another hash is named", async () => {
  await witnessed(harbor, made, BOTH);
  const proof = await proofAt(harbor, made.claim);
  const changes = [
    [forged, "forged"], [cut, "damaged"], [otherHash, "other-hash"], [() => Buffer.of(), "damaged"],
    ...(realToken ? [[() => fs.readFileSync(realToken), "other-hash"]] : []),
  ];
  const withStamps = (change) => edited(proof, (items) => {
    receiptsOf(items).map(([, , receipt]) => receipt).filter(({ length }) => length > 9).forEach(change);
    return items;
  });
  for (const [change, state] of changes) {
    const { status, text, of, standing } =
      await verified(withStamps((receipt) => (receipt[9] = change(receipt[9]))), ...CA);
    assert.deepEqual([status, standing], [1, "single"]);
    assert.deepEqual(of(made.verdict).witnesses.map((each) => each.state).sort(), [state, "sound"]);
    assert.match(text, /✗ the time-stamp in the name of Clockwork/);
  }
  const renamed = withStamps((receipt) => receipt.splice(10, 2, "Notary", receipt[11] - 400 * DAY));
  assert.equal((await verified(renamed, ...CA)).text, (await verified(proof, ...CA)).text);
});

await check("a public authority's token counts with any certificate of its chain", async () => {
  const notary = newPublicAuthority();
  let how = { aheadS: 5 * 3600 };
  const url = await serve(async (request, response) => {
    if (how.to) return response.writeHead(301, { Location: how.to }).end();
    return response.end(notary(await buffer(request), how));
  });
  const dune = await newDesk("Dune", { receipts: `authority = ${url}\nauthority-ca = ${inScratch("Issuer.pem")}` });
  const checked = publish(dune.ledger, "The sand is sold.");
  for (const [next, words] of [
    [how, "more than an hour away"], [{ signer: "Webshop" }, "not trusted here"],
    [{ to: `${url.replace("//", "//me:secret@")}new?key=secret` }, `redirects to ${url}new"`],
  ]) {
    how = next;
    await until(words, () => dune.log().includes(words));
  }
  how = {};
  await witnessed(dune, checked, "Notary stamp");
  const proof = await proofAt(dune, checked.claim);
  for (const name of ["Root", "Issuer", "Notary", "Clockwork"]) {
    const { text } = await verified(proof, "--ca", `${name}.pem`);
    assert.equal(/✓ time-stamped by Notary/.test(text), name !== "Clockwork", name);
  }
  await dune.node.stop();

  how = { more: " -keyid" }; // The signer is named by its key, not by its issuer.
  const cliff = await newDesk("Cliff", { receipts: `authority = ${url}\nauthority-ca = ${inScratch("Root.pem")}` });
  await witnessed(cliff, publish(cliff.ledger, "The chalk is sold."), "Notary stamp");
  await cliff.node.stop();
});

await check("a stamp's unsigned time does not excuse a late date", async () => {
  endBacklog();
  const late = publish(harbor.ledger, "The bridge will fall.", -400 * DAY);
  assert.equal((await witnessed(harbor, late, BOTH)).dating, "late");
  const { of, problems } = await verified(edited(await proofAt(harbor, late.claim), (items) => {
    for (const [, , receipt] of receiptsOf(items)) if (receipt.length > 9) receipt[11] -= 400 * DAY;
    return items;
  }), ...CA);
  assert.equal(of(late.verdict).dating, "late");
  assert.ok(problems.some(({ code, record }) => code === "stamp" && record === late.verdict));
});

await check("a folder for a court can be checked as its page says", async () => {
  harbor.run("prove", made.claim, "--folder", "-o", "court");
  const folder = inScratch("court");
  await page.goto(`file://${folder}/index.html`);
  await axe(page);
  await screenshot(page, "time-folder");
  await page.setViewportSize({ width: 390, height: 800 });
  await fits(page);
  const commands = (await page.locator("pre").allInnerTexts()).filter((line) => !line.startsWith("assay"));
  assert.ok(commands.some((line) => line.startsWith("openssl ts -verify")));
  for (const line of commands) {
    const { status, stderr } = spawnSync("sh", ["-c", line.replace("CA.pem", "../Clockwork.pem")], { cwd: folder });
    assert.equal(status, 0, `${line}: ${stderr}`);
  }
  await page.goto(`file://${folder}/claim.html`);
  assert.equal(await resultOf(page), "passed");

  const verifyFolder = () => attempt(["verify", "court", ...CA]);
  const expectFault = (words) => {
    const { status, text } = verifyFolder();
    assert.deepEqual([status, words.test(text)], [1, true], text);
  };
  assert.match(verifyFolder().text, /time-stamped by Clockwork.* saved file is unchanged/);
  const saved = join(folder, `files/${made.capture}.html.txt`);
  fs.appendFileSync(saved, "!");
  expectFault(/was changed after/);
  fs.rmSync(saved);
  expectFault(/is not in the folder/);
  fs.writeFileSync(join(folder, "time-stamps/1.tsr"), "junk");
  assert.match(verifyFolder().text, /1\.tsr was changed/);
  assert.ok(verifyFolder().text.includes(`Harbor ${harbor.team}`));
  expectDocumented(attempt(["verify", "court", "--json"]).stdout);
  const nowhere = harbor.ledger.attempt("prove", made.claim, "--folder", "-o", "no/such");
  assert.deepEqual([nowhere.status, /folder above it does not exist/.test(nowhere.stderr)], [4, true]);
  const again = harbor.ledger.attempt("prove", made.claim, "--folder", "-o", "court");
  assert.deepEqual([again.status, fs.existsSync(join(folder, "claim.proof"))], [3, true]);
});

await check("what is erased or hidden is not in the folder", async () => {
  harbor.run("erase", made.capture, "--reason", "Order 7.", "--yes");
  harbor.run("prove", made.claim, "--folder", "-o", "erased");
  assert.deepEqual(fs.readdirSync(inScratch("erased/files")), []);
  harbor.run("hide", made.claim, "--reason", "Order 8.");
  const { status } = harbor.ledger.attempt("prove", made.claim, "--folder", "-o", "hidden");
  assert.deepEqual([status, fs.existsSync(inScratch("hidden"))], [3, false]);
});

await browser.close();
await Promise.all([harbor, inland].map(({ node }) => node.stop()));
process.exit(); // The first request is still open.
