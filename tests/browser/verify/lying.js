// SPDX-License-Identifier: Apache-2.0
//
// A server in front of the node changes its answers. The browser must notice.
import assert from "node:assert/strict";

import { parseId } from "../../../web/assets/verify/id.js";
import { parseRecord } from "../../../web/assets/verify/record.js";
import { check, serve } from "../../driver/index.js";
import { isRecord, join, split } from "../../conformance/verify/making.js";
import { axe, screenshot } from "../harness.js";
import { CLAIM, REASON, checkAt } from "./story.js";

const swap = (from, to) => (bytes) =>
  Buffer.from(bytes.toString("latin1").replaceAll(from, to), "latin1");
const flip = (at) => (bytes) => bytes.map((b, i) => (i === at ? b ^ 1 : b));

const inRecord = (id, change) => (proof) => {
  const { claim, items } = split(proof);
  const isIt = (item) =>
    isRecord(item) && parseRecord(...item).id === parseId(id).hex;
  return join({ claim, items: items.flatMap((i) => (isIt(i) ? change(i) : [i])) });
};
const without = (id) => inRecord(id, () => []);

// What is changed, in which answer, how, and the steps that must object.
const lies = (ids) => [
  ["a byte of a verdict", "/proof", swap("in ten", "in tan"), "signatures"],
  ["a byte of a member record", "/proof",
    inRecord(ids.member, ([envelope, body]) => [[flip(60)(envelope), body]]),
    "signatures"],
  ["a byte of a capture's record", "/proof", swap("/speech", "/speach"), "signatures"],
  ["a byte of a saved page", "/bytes", flip(5), "quotes"],
  ["a byte of a passage", "/proof", swap("Dear", "Deer"), "quotes"],
  ["no member record", "/proof", without(ids.member), "authority page"],
  ["no cited source", "/proof", without(ids.y2024), "authority page"],
  ["no capture", "/proof", without(ids.speech), "authority page"],
  ["no approval", "/proof", without(ids.approval), "page"],
  ["half a proof", "/proof", (bytes) => bytes.subarray(0, 2000), "read"],
  ["another headline", "/", swap("4 desks: false", "4 desks: true"), "page"],
];

const REWORDINGS = [
  swap(REASON, "All is well."),
  swap(`>${CLAIM}</q>`, ">The ferry is empty.</q>"),
  swap(">Coast read", ">Nobody read"),
  swap("Dear neighbours", "Dear fools"),
  swap("town.example/speech", "other.example/"),
  (bytes) => Buffer.from(String(bytes).replace(">False<", ">True<")),
];

export async function checkLies({ page, node, ids }) {
  let lie;
  const liar = await serve(async (request, response) => {
    const honest = await fetch(new URL(request.url, node.url));
    const bytes = Buffer.from(await honest.arrayBuffer());
    response.writeHead(honest.status, {
      "Content-Type": honest.headers.get("Content-Type"),
      "Cache-Control": /assets/.test(request.url) ? "max-age=600" : "no-store",
    });
    response.end(request.url.endsWith(lie.end) ? lie.change(bytes) : bytes);
  });
  // Under this name the browser has no cryptography of its own.
  const url = `${liar.replace("127.0.0.1", "desk.test")}claim/${ids.ferry}/`;
  const tell = (end, change) => {
    lie = { end, change };
    return checkAt(page, url);
  };

  await check("a page without TLS is checked", async () => {
    assert.equal(await tell("/", (bytes) => bytes), "passed");
    assert.equal(await page.evaluate("crypto.subtle"), undefined);
  });
  for (const [name, end, change, steps] of lies(ids)) {
    await check(`a lying server: ${name}`, async () => {
      assert.equal(await tell(end, change), `failed ${steps}`);
      assert.match(await page.innerText("main > [role=alert]"), /Do not rely/);
    });
  }
  await check("a lying server: other words on the page", async () => {
    const reword = (html) => REWORDINGS.reduce((now, next) => next(now), html);
    assert.equal(await tell("/", reword), "failed page");
    assert.equal(await page.locator(".check-wrong").count(), REWORDINGS.length);
    assert.ok((await page.innerText("#check")).includes(REASON));
    await screenshot(page, "check-failed");
    await axe(page, ["color-contrast"]);
  });
}
