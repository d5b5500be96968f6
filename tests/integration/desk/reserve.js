// SPDX-License-Identifier: Apache-2.0
//
// Files leave 64 MiB of the disk to records. Only this test sees its disk.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";

import { check, newHost, scratch } from "../../driver/index.js";
import { archive, sound, text } from "./sized_files.js";
import { client, draft, foundAt, newDesk, refuses } from "./support.js";

if (process.argv[2] !== "inside") {
  const unshare = (...words) => spawnSync("unshare", ["-rm", ...words], { stdio: "inherit" }).status;
  process.exit(unshare("true") === 0 ? (unshare(...process.argv, "inside") ?? 1) : 77);
}

const MIB = 1 << 20;
const disk = join(scratch, "disk");
mkdirSync(disk);
execFileSync("mount", ["-t", "tmpfs", "-o", "mode=700,size=69m", "none", disk]);
const host = await newHost("disk/ledger");
const { ann } = await foundAt(host, "Harbor", 0);

await check("no way of saving takes the room for records", async () => {
  await refuses("no-room-for-file", ann.keepOriginal(text(6 * MIB)));
  await refuses("no-room-for-file", ann.keepOriginal(sound(6 * MIB)));
  await refuses("no-room-for-file", ann.captureFile(archive(3 * MIB)));
  const dune = await newDesk("Dune");
  await dune.ann.keepOriginal(text(3 * MIB));
  const { file } = await dune.ann.downloadAll();
  await refuses("no-room", client(host.node).restore(host.ledger.run("desk", "code"), file));
  await dune.node.stop();
  await ann.keepOriginal(text(1024));
});

await check("checks are published when no file fits", async () => {
  execFileSync("mount", ["-o", "remount,size=64m", disk]);
  await refuses("no-room-for-file", ann.keepOriginal(text(1024)));
  await ann.publish((await draft(ann, "Writing goes on.")).verdict);
});

await host.node.stop();
execFileSync("umount", [disk]);
