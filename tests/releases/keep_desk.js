// SPDX-License-Identifier: Apache-2.0
//
// Keeps a desk that a release's app founded, for stored_desk.js and stored_private.py.
//
//   run.sh keep_desk.js FOLDER
//
// FOLDER is tests/releases/COMMIT; the files go into its new subfolder desk.
import fs from "node:fs";
import { join, resolve } from "node:path";

import { client, draft, newKey } from "../integration/desk/support.js";
import { Ledger, scratch, until } from "../driver/index.js";
import { PASSPHRASE, appOf, mails, noticed, posts, startDesk, webhook } from "./desk.js";
import { keepIn } from "./keeping.js";

const CHAT = `14/03/2026, 09:10 - Ottilie: Meet me at the quillwort pond.
14/03/2026, 09:11 - Barnaby: The ferry sank twice.
14/03/2026, 09:12 - Ottilie: Tell nobody.
`;

const released = (name) => join(process.env.RELEASED_DIR, name);
const folder = resolve(process.argv[2], "desk");
const { pack, keepJson } = keepIn(folder);
const app = await appOf(released("source"));
const ledger = new Ledger("desk", { program: released("assay") });
const { run } = ledger;
run("init");
const node = await startDesk(ledger, released("assayd"));
const browser = () => client(node, undefined, app.connect);

function save(file, content, ...more) {
  fs.writeFileSync(join(scratch, file), content);
  return run("capture", file, ...more);
}

/** Returns the claim of a published check that quotes a saved file. */
function publish(text, capture) {
  const claim = run("claim", "add", "--text", text, "--capture", capture, "--quote", text);
  run("verdict", "add", claim, "--rating", "false", "--rationale", `Wrong: ${text}`, "--publish");
  return claim;
}

const publishPage = (text) => publish(text, save("post.html", `<p>${text}</p>`, "--url", "https://forum.example/1"));

const { key, nextKey, recovery } = await app.makeRoot("Harbor", "Ann");
const annKey = await app.makeKey("ann", PASSPHRASE, [1, 2 ** 20]);
const [root, founder] = [key, annKey.key].map(app.signerOf);
const { team, grant } = await browser().found({
  code: run("desk", "code"), name: "Harbor", signoffs: 1, founderSignoffs: 0,
  root, nextRootKey: nextKey, founder, founderName: "Ann", keepers: { names: ["Ann"] },
});
const ann = await browser().login(founder, grant);
await ann.admit(root, { key: run("key", "new", "--name", "cyd"), name: "Cyd" }, { role: "editor", signoffs: 0 });

// The app and the command line each take a check down, and black a name out.
const takenDown = ["The lodger steals.", "The lodger lies."].map(publishPage);
await ann.takeDown(takenDown[0], "An order.");
run("takedown", takenDown[1], "--reason", "An order.");
const shownAgain = publishPage("The tide is late.");
run("takedown", shownAgain, "--reason", "A mistake.");
run("takedown", shownAgain, "--undo");

const named = ["Featherstone took the bus.", "Featherstone took the tram."].map(publishPage);
const what = { claim: named[0], words: ["Featherstone"] };
const blackedOut = [
  await ann.blackOut(what, await ann.planBlackout(what), root),
  run("blackout", named[1], "--words", "Featherstone"),
];
const chatFile = save("chat.txt", CHAT);
const chat = publish("The ferry sank twice.", chatFile);

const ben = newKey();
const { secret } = await ann.invite({ role: "checker" });
const { key: benKey } = await browser().askToJoin({ signer: ben, name: "Ben", secret });
const benGrant = await ann.admit(root, { key: benKey, name: "Ben" }, { role: "checker", signoffs: 1 });
await ann.setNotices("mail", "ann@example.org");
await ann.setNotices("webhook", webhook);
await until("the test notices", () => mails.length > 0 && posts.length > 0);
await draft(await browser().login(ben, benGrant), "The quillwort draft is not ready.");
await noticed(ann, /To approve: 1/);
await node.stop();

fs.writeFileSync(join(folder, "harbor.recovery"), recovery.file);
fs.writeFileSync(join(folder, "ann.key"), annKey.file);
const { code, emergencyCode } = recovery;
keepJson("made", { team, grant, code, emergencyCode, webhook, takenDown, named, blackedOut, chat, chatFile });
pack("desk", "ledger.tar.gz");
process.exit();
