// SPDX-License-Identifier: Apache-2.0
//
// Keeps a desk, and what its founder's Chromium has stored, for stored_browser.mjs.
//
//   run.sh keep_browser.mjs FOLDER
//
// FOLDER is tests/releases/COMMIT; the files go into its new subfolder browser.
import fs from "node:fs";
import { join, resolve } from "node:path";

import { scratch } from "../driver/index.js";
import { keepIn } from "./keeping.js";
import { APP, helpersOf, openProfile, publish } from "./profile.mjs";

process.env.ASSAY_BIN = process.env.RELEASED_ASSAY;
process.env.ASSAYD_BIN = process.env.RELEASED_ASSAYD;
const released = await helpersOf(join(process.env.RELEASED_DIR, "source"));
const desk = await released.startDesk("Harbor Desk");
const ann = await openProfile(released, join(scratch, "chromium"), desk.node);
ann.look = () => {}; // How the released screens look is not tested here.
await ann.page.goto(`${APP}#token=${desk.ledger.run("desk", "code")}`);
await released.create(ann, desk, "Ben Ito", 0);
const claim = await publish(released, ann, "The park has 90 oaks.");
await desk.node.stop();

const isNoLog = (path) => !/LOG(\.old)?$/.test(path);
for (const store of ["Default/IndexedDB", "Default/Local Storage", "Default/WebStorage"]) {
  fs.cpSync(join(scratch, "chromium", store), join(scratch, "profile", store), { recursive: true, filter: isNoLog });
}
fs.cpSync(desk.ledger.folder, join(scratch, "desk"), { recursive: true });
const { pack, keepJson } = keepIn(resolve(process.argv[2], "browser"));
pack("profile", "profile.tar.gz");
pack("desk", "ledger.tar.gz");
keepJson("made", { claim, time: Math.ceil(Date.now() / 1000) });
process.exit();
