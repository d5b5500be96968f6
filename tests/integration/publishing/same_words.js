// SPDX-License-Identifier: Apache-2.0
//
// A trifle in a claim's text costs no rating: not at a partner, not in an
// export, and in neither verifier. Other words don't get the partner's rating.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { verify } from "../../../web/assets/verify/index.js";
import { check, newLedger, scratch, startNode } from "../../driver/index.js";

const SAME = [
  ["It cost 50 million", "It cost 50 million."],
  ["It cost 50 million .", "It cost 50 million"],
  ["It  cost\n50\u00a0million", "It cost 50 million"],
  ["It's \"free\"", "It’s „free“."],
  ["It is 'free'", "It is «free»"],
  ["桥要关闭", "桥要关闭。"],
  ["पुल बंद है।", "पुल बंद है"],
  ["He is 6' tall", "He is 6’ tall"],
];
const DIFFERENT = [
  ["It cost 50 million", "It cost 50 million?"],
  ["It cost 1.5 million", "It cost 15 million"],
  ["It cost 1 5 million", "It cost 15 million"],
  ["It is free", "It is \"free\""],
  ["It is free", "it is free"],
  ["It is free, Ann", "It is free Ann"],
  ["It is free..", "It is free..."],
  ["It is free.", "It is free. ."],
  ["It is 6' wide", "It is 6\" wide"],
  ["It is 6½' wide", "It is 6½\" wide"],
  ["It is x ‹ y", "It is x › y"],
];

const [harbor, inland] = ["harbor", "inland"].map((name) => newLedger(name));
const teams = [harbor.newTeam("Harbor"), inland.newTeam("Inland")];
inland.run("trust", "add", teams[0]);

function pass(from, to) {
  from.run("export", "--all", "-o", `${++pass.count}.assay`);
  to.run("import", `${pass.count}.assay`);
}
pass.count = 0;

// The numbers keep the claims apart.
const checks = [...SAME, ...DIFFERENT].map((pair, i) => {
  const [before, after] = pair.map((text) => `${i}: ${text}`);
  return { after, keeps: i < SAME.length, id: harbor.run("claim", "add", "--text", before) };
});
pass(harbor, inland);
for (const each of checks) {
  inland.run("verdict", "add", each.id, "--rating=true", "--rationale=We saw it.");
  each.id = harbor.run("claim", "correct", each.id, "--text", each.after);
}
pass(harbor, inland);
const node = await startNode(inland);
const exported = JSON.parse(inland.run("export", "--feed", teams[1]))
  .dataFeedElement.map(({ item }) => item[0].claimReviewed);

for (const { id, after, keeps } of checks) {
  await check(`${JSON.stringify(after)} ${keeps ? "gets" : "doesn't get"} the rating`, async () => {
    const url = `${node.url}claim/${id}/`;
    const proof = await (await fetch(`${node.url}api/v1/claims/${id}/proof`)).arrayBuffer();
    const { chain } = await verify(new Uint8Array(proof));
    const file = join(scratch, "proof");
    fs.writeFileSync(file, new Uint8Array(proof));
    assert.deepEqual({
      ledger: inland.json("chain", id).check_state === "rated",
      page: !(await (await fetch(url)).text()).includes("has since corrected"),
      exported: exported.includes(after),
      command: inland.json("verify", file).claims[0].lead !== null,
      browser: chain.headline.standing === "single",
    }, { ledger: keeps, page: keeps, exported: keeps, command: keeps, browser: keeps });
  });
}

await check("a script may still sign the verdict again", () => {
  inland.run("verdict", "add", checks[0].id);
  assert.equal(inland.json("chain", checks[0].id).verdicts[0].rating, "true");
});

await node.stop();
