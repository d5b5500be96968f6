// SPDX-License-Identifier: Apache-2.0
//
// No way of saving files lets a desk fill its neighbours' disk.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";

import { allowFetching, check, condition, newHost, serve } from "../../driver/index.js";
import { archive, sound, text } from "./sized_files.js";
import { client, foundAt, founding, logIn, refuses, servePage } from "./support.js";

const KIB = 1024;
const FULL = "no-room-for-file";
const page = await servePage("<p>A page.");

// Each article takes 400 KiB with its web archive.
const site = await serve(({ url }, response) => {
  if (url.endsWith(".csv")) return response.end(`Claim,Rating\n${"Ice.,True\n".repeat(60 * KIB)}`);
  if (url.endsWith(".xml")) {
    const entries = [1, 2, 3].map((n) => `<url><loc>${site}check${url}/${n}</loc></url>`);
    return response.end(`<urlset>${entries.join("")}</urlset>`);
  }
  const review = { "@type": "ClaimReview", claimReviewed: url, reviewRating: { alternateName: "False" } };
  response.writeHead(url.startsWith("/check/") ? 200 : 404, { "Content-Type": "text/html" });
  response.end(`<script type="application/ld+json">${JSON.stringify(review)}</script>`.padEnd(200 * KIB));
});
allowFetching("http://127.0.0.1:");

async function guestAt(host, name, send) {
  const said = founding(host.ledger.run("host", "invite").split("=")[1], name);
  const { grant } = await client(host.node).found(said);
  return logIn(host.node, { signer: said.founder, grant }, send);
}

const host = await newHost("quota", "[captures]\nquota = 1M");
const { ann } = await foundAt(host, "Harbor", 0);

await check("a guest's files count, whichever way they come", async () => {
  const guest = await guestAt(host, "Dune");
  const first = await guest.keepOriginal(text(512 * KIB));
  await guest.keepOriginal(sound(512 * KIB));
  await refuses(FULL, guest.keepOriginal(text(8 * KIB)));
  await refuses(FULL, guest.keepOriginal(sound(8 * KIB)));
  await refuses(FULL, guest.captureUrl(page.url));
  assert.equal(page.visits, 0);
  await condition(host.ledger, "quota-full");
  await guest.claim({ text: "Writing goes on." });
  await guest.retract(first, "Too large.", { erase: true });
  await guest.captureUrl(page.url);
  await condition(host.ledger, "quota-full", false);
});

await check("files count although nobody signs them", async () => {
  const guest = await guestAt(host, "Cliff", (url, options) =>
    (String(url).endsWith("/write") ? new Response("{}", { status: 400 }) : fetch(url, options)));
  const codes = [];
  for (let i = 0; i < 3; i++) {
    codes.push(await guest.keepOriginal(text(400 * KIB)).catch(({ code }) => code === FULL));
  }
  assert.deepEqual(codes, [false, false, true]);
  await host.node.stop();
  await host.start();
  await refuses(FULL, guest.keepOriginal(text(400 * KIB)));
});

await check("a web archive is saved only if all of it fits when it is unpacked", async () => {
  const guest = await guestAt(host, "Reef");
  const stored = () => readdirSync(`${host.ledger.folder}/captures`, { recursive: true }).sort();
  const before = stored();
  await refuses(FULL, guest.captureFile(archive(300 * KIB, 300 * KIB)));
  assert.deepEqual(stored(), before);
  assert.equal((await guest.captureFile(archive(200 * KIB, 200 * KIB))).length, 2);
});

await check("visits end at the quota, and don't add up beyond it", async () => {
  const guest = await guestAt(host, "Bay");
  const visit = async (name) => {
    const { website } = await guest.visit(site + name);
    return [website.problem, website.pending];
  };
  await guest.keepOriginal(text(400 * KIB));
  await guest.note("follow", (await guest.overview()).team.id, { url: `${site}a.xml` });
  assert.match((await condition(host.ledger, "website")).detail, /no room/);
  await refuses(FULL, guest.keepOriginal(text(400 * KIB)));
  assert.deepEqual(await visit("a.xml"), ["no-room", 1]);
  assert.deepEqual(await visit("b.xml"), ["no-room", 0]);
  assert.equal((await ann.visit(`${site}c.xml`)).website.pending, 3);
  for (const quota of ["1500K", "1M"]) {
    await host.node.stop();
    await host.start(`[captures]\nquota = ${quota}`);
    assert.deepEqual(await visit("a.xml"), ["no-room", 2]);
  }
});

await check("visits count each spreadsheet once", async () => {
  const guest = await guestAt(host, "Sound");
  for (const [name, problem] of [["a", null], ["a", null], ["b", "no-room"], ["b", "no-room"]]) {
    assert.equal((await guest.visit(`${site}${name}.csv`)).website.problem, problem);
  }
});

await check("a restored guest must fit, but not a server's first desk", async () => {
  const [from, empty] = [await newHost("from"), await newHost("empty", "[captures]\nquota = 1M")];
  const restoreAt = ({ node, ledger }, { file }) =>
    client(node).restore(ledger.run("host", "invite").split("=")[1], file);
  const cape = await guestAt(from, "Cape");
  await cape.keepOriginal(text(600 * KIB));
  const small = await cape.downloadAll();
  await cape.keepOriginal(text(600 * KIB));
  const large = await cape.downloadAll();
  const { records } = host.ledger.json("stats");
  await refuses(FULL, restoreAt(host, large));
  assert.equal(host.ledger.json("stats").records, records);
  await restoreAt(host, small);
  await restoreAt(empty, large);
  await Promise.all([from.node.stop(), empty.node.stop()]);
});

await check("the operator's own desk is bound only by a quota that is set", async () => {
  await ann.keepOriginal(text(2048 * KIB));
  await host.node.stop();
  await host.start("[captures]\nquota-per-team = 2M");
  await refuses(FULL, ann.keepOriginal(text(8 * KIB)));
});

await host.node.stop();
