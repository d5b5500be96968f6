// SPDX-License-Identifier: Apache-2.0
//
// Overtaken edits in the inbox, and what the client signs for them.
import assert from "node:assert/strict";

import { check } from "../../driver/index.js";
import { edits, harbor, has, onLaptop, published, readersGet } from "./apart.js";
import { logIn, refuses } from "./support.js";

const { ann, node } = harbor;
const REVERSE = { verdict: { rating: "true" }, cause: "error", what: "We misread it." };

const again = ({ subject, other }, more) =>
  ({ edit: subject.id, from: other.id, cause: "minor", publish: true, ...more });

const MEND = { wording: { text: "The ferry is free." }, cause: "minor", publish: true };

await check("the client signs only the edit's own changes", async () => {
  const base = await published("The fery is free.");
  const { made } = await onLaptop("editor", edits(base, MEND),
    () => ann.edit({ ...base, ...REVERSE, publish: true }));
  const item = await has(ann, "overtaken");
  assert.deepEqual([item.subject.id, item.other.id, item.done_on], [made.id, base.from, null]);

  const { claim: id } = base;
  const text = "It was applied again to the newer version.";
  const current = item.subject.current_version;
  let instead;
  const misled = await logIn(node, ann, (url, init) =>
    fetch(url, url.pathname.endsWith("/plan")
      ? { ...init, body: JSON.stringify({ ...JSON.parse(init.body), ...instead }) }
      : init));
  await misled.chain(item.claim.id);
  for (instead of [
    { cause: "error", text: "Not her note." },
    { act: "edit", id, from: current, cause: "error", text: "Not her edit." },
    { act: "withdraw", id: made.id, text, reach: "alone" },
    { act: "withdraw", id: current, text, reach: "alone" },
  ]) {
    const before = ann.signer.count;
    await refuses("node-lies", misled.editAgain(again(item)));
    assert.equal(ann.signer.count, before);
  }
  assert.equal((await ann.editAgain(again(item))).is_published, true);
  assert.deepEqual(await readersGet(id), ["The ferry is free.", "true", "No."]);
  await has(ann);
});

await check("a mended source is laid over a corrected one", async () => {
  const base = await published("The fery is free.");
  const live = async () => (await ann.chain(base.claim)).sources
    .filter(({ record }) => !record.state.retraction);
  const [{ record: { id }, stance }] = await live();
  const changed = (fields) => ({ sources: [{ id, ...fields }], publish: true });
  await onLaptop("editor", edits(base, { ...changed({ note: "Mended." }), cause: "minor" }),
    () => ann.edit({ ...base, ...REVERSE, ...changed({ stance: "context" }) }));
  assert.notEqual(stance, "context");
  await ann.editAgain(again(await has(ann, "overtaken")));
  assert.deepEqual((await live()).map((it) => [it.stance, it.note]), [["context", "Mended."]]);
  await has(ann);
});

await check("the same change is only discarded", async () => {
  const base = await published("The fery is late.");
  const change = { verdict: { rationale: "No!" } };
  await onLaptop("editor", edits(base, { ...MEND, ...change, wording: {} }), () =>
    ann.edit({ ...base, ...REVERSE, verdict: { rating: "true", rationale: "No!" }, publish: true }));
  const item = await has(ann, "overtaken");
  assert.match((await ann.editAgain(again(item))).id, /^record1/);
  assert.equal((await ann.record(item.subject.id)).current_version, item.subject.current_version);
  await has(ann);
});

await check("a checker's draft waits for no approval, and is applied as a draft", async () => {
  const base = await published("The fery is free.");
  const { member } = await onLaptop("checker", edits(base, { ...MEND, publish: false }),
    () => ann.edit({ ...base, ...REVERSE, publish: true }));
  await has(ann, "overtaken");
  const item = await has(member, "overtaken");
  assert.deepEqual((await member.chain(item.claim.id)).waiting, []);
  const { id } = await member.editAgain(again(item, { publish: false }));
  await has(member);
  await has(ann, "approval");
  await ann.approve(id);
  assert.deepEqual(await readersGet(base.claim), ["The ferry is free.", "true", "No."]);
  await has(ann);
});

await check("a row of edits after a retraction is discarded as one", async () => {
  const base = await published("The quay is closed.");
  await onLaptop("editor", async (member) => {
    const { id: from } = await edits(base, { ...REVERSE, publish: true })(member);
    await edits({ ...base, from }, { ...REVERSE, verdict: { rating: "false" }, publish: true })(member);
  }, () => ann.retract(base.from, "We are not sure."));
  const item = await has(ann, "overtaken");
  assert.equal(item.cause, "after-retraction");
  await refuses("edits-removed", ann.editAgain(again(item)));
  await ann.retract(item.subject.id, "Too late.");
  await has(ann);
  assert.deepEqual(await readersGet(base.claim), ["The quay is closed."]);
});

await check("a discarded draft leaves nothing that waits", async () => {
  const base = await published("The fery is free.");
  await onLaptop("checker", edits(base, { ...MEND, publish: false }),
    () => ann.edit({ ...base, ...REVERSE, publish: true }));
  await ann.retract((await has(ann, "overtaken")).subject.id, "Too late.");
  await has(ann);
  assert.deepEqual(await readersGet(base.claim), ["The fery is free.", "true", "No."]);
});

await node.stop();
