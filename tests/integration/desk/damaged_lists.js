// SPDX-License-Identifier: Apache-2.0
//
// The app's lists beside a damaged check.
import assert from "node:assert/strict";
import fs from "node:fs";

import { check, startNode, until } from "../../driver/index.js";
import { draft, logIn, newDesk } from "./support.js";

async function publish(ann, text) {
  const made = await draft(ann, text);
  await ann.publish(made.verdict);
  return made;
}

function flipBit(ledger, bytes) {
  const file = `${ledger.folder}/db/data.mdb`;
  const data = fs.readFileSync(file);
  for (let at; (at = data.indexOf(bytes)) >= 0; ) data[at] ^= 1;
  fs.writeFileSync(file, data);
}

const DAMAGE = ["claim", "verdict"].flatMap((name) => [[name, "body"], [name, "envelope"]]);

for (const [name, part] of DAMAGE) {
  await check(`the ${part} of a ${name} is damaged`, async () => {
    const desk = await newDesk(`${name}-${part}`, { signoffs: 0 });
    await publish(desk.ann, "The pier is long.");
    const victim = await publish(desk.ann, "The keeper earns 50 million.");
    await draft(desk.ann, "The ferry is late.");
    await until("the index", async () => !(await desk.ann.work()).is_behind);
    const answer = await fetch(`${desk.node.url}api/v1/records/${victim[name]}/${part}`);
    const bytes = Buffer.from(await answer.arrayBuffer());
    await desk.node.stop();
    flipBit(desk.ledger, bytes);
    const node = await startNode(desk.ledger);
    const ann = await logIn(node, desk.ann);
    const work = await ann.work();
    const texts = work.claims.map(({ body }) => body.text);
    assert.deepEqual(texts, ["The ferry is late.", "The pier is long."]);
    assert.equal(work.damaged_count, 1);
    for (const list of [await ann.overview(), await ann.inbox()]) {
      assert.match(JSON.stringify(list), /The ferry is late/);
      assert.doesNotMatch(JSON.stringify(list), /keeper earns/);
    }
    await node.stop();
  });
}
