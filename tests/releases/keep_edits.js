// SPDX-License-Identifier: Apache-2.0
//
// Keeps checks that a release's app has edited and withdrawn, for stored_edits.py.
//
//   run.sh keep_edits.js FOLDER
//
// FOLDER is tests/releases/COMMIT; the files go into its new subfolder edits.
import { join, resolve } from "node:path";

import { client, newKey } from "../integration/desk/support.js";
import { keepIn } from "./keeping.js";
import { RELEASED, Server, hostDesk, releasedConnect } from "./servers.js";

const { pack, keepJson } = keepIn(resolve(process.argv[2], "edits"));
const server = await new Server("server").start(RELEASED);
const { team, root, logIn } = await hostDesk(server, "Harbor");
const ann = await logIn();
const addEditor = (where, name) =>
  ann.admit(root, { key: where.run("key", "new", "--name", name), name }, { role: "editor", signoffs: 0 });

async function publish(text) {
  const claim = await ann.claim({ text, speaker: "The mayor" });
  const place = { url: "https://stats.example/" };
  const source = await ann.source({ claim, stance: "refutes", note: "Teh table.", place });
  const said = { claim, rating: "false", headline: "Not so", rationale: "It is not so.", cites: [source] };
  const { id: verdict } = await ann.verdict({ ...said, publish: true });
  return { wordings: [claim], verdicts: [verdict], source };
}

/** Edits the check's newest version, and notes the ids that come of it. */
async function edit(check, change, member = ann) {
  const [claim, from] = [check.wordings.at(-1), check.verdicts.at(-1)];
  await member.chain(claim);
  const { id } = await member.edit({ claim, from, publish: member === ann, ...change });
  const wording = server.ledger.json("chain", id).claim.record.id;
  check.verdicts.push(id);
  if (wording !== claim) check.wordings.push(wording);
}

const minor = await publish("The feery is free.");
await edit(minor, {
  wording: { text: "The ferry is free." }, sources: [{ id: minor.source, note: "The table." }], cause: "minor",
});

const corrected = await publish("The brigde is closed.");
await edit(corrected, { wording: { text: "The bridge is closed." }, cause: "minor" });
await edit(corrected, {
  verdict: { rating: "true", headline: "It is closed", rationale: "A sign says so." },
  cause: "error", what: "We misread the sign.",
});

const updated = await publish("The tram is late.");
await edit(updated, {
  wording: { speaker: "The driver" }, verdict: { rationale: "It came on time twice." },
  cause: "new-facts", what: "The driver has answered.",
});

const withdrawn = await publish("The mill has burnt.");
for (const text of ["The old mill has burnt.", "The old mill has burnt down."]) {
  await edit(withdrawn, { wording: { text }, cause: "error", what: "We misheard." });
}
await ann.withdraw(withdrawn.wordings.at(-1), "It was a joke.", { all: true });

// A checker's edit waits for an approval.
const waiting = await publish("The school is new.");
const browser = client(server.node, undefined, await releasedConnect());
const benKey = newKey();
const { key } = await browser.askToJoin({ signer: benKey, name: "Ben", ...(await ann.invite({ role: "checker" })) });
const ben = await browser.login(benKey, await ann.admit(root, { key, name: "Ben" }, { role: "checker", signoffs: 1 }));
await edit(waiting, {
  verdict: { rating: "mixed", rationale: "The quillwort wing is new." }, cause: "new-facts", what: "We went there.",
}, ben);

// A laptop edits a check, and hasn't heard that it is withdrawn.
const late = await publish("The pier is sinking.");
const laptop = new Server("laptop");
laptop.run("trust", "add", team);
await addEditor(laptop, "bo");
await addEditor(server, "cyd");
function carry(from, to) {
  from.run("export", "--all", "-o", "carried.assay");
  to.run("import", "carried.assay");
}
carry(server, laptop);
await ann.withdraw(late.wordings[0], "It names a person.", { all: true });
late.verdicts.push(laptop.run("edit", late.wordings[0], "--rating", "true",
  "--rationale", "Featherstone saw it sink.", "--correction", "We were wrong.", "--publish"));
carry(laptop, server);

const checks = { minor, corrected, updated, withdrawn, waiting, late };
await server.node.stop();
server.run("prove", corrected.wordings.at(-1), "-o", join(resolve(process.argv[2]), "edits/corrected.proof"));
keepJson("made", { team, checks });
pack("server", "ledger.tar.gz");
