// SPDX-License-Identifier: Apache-2.0
//
// The file with everything of a desk: downloading it, and restoring from it.

import { expect, need } from "./error.js";
import { patiently } from "./upload.js";

/** @import { Member } from "./member.js" */
/** @import { Wire } from "./wire.js" */
/** @typedef {(share: number) => void} Progress From 0 to 1. */

const PART_SIZE = 512 * 1024;

/**
 * `missing` counts the saved files that the node could not put into it.
 * @type {(member: Member, onProgress?: Progress) =>
 *   Promise<{file: Blob, missing: number}>}
 */
export async function downloadAll({ call }, onProgress) {
  const { size } = await call("download");
  const parts = [];
  for (let offset = 0; offset < size; ) {
    const bytes = await patiently(() => call("download-part", { offset }));
    expect(bytes.length > 0);
    // A browser keeps large blobs on the disk, but arrays in memory.
    parts.push(new Blob([bytes]));
    offset += bytes.length;
    onProgress?.(offset / size);
  }
  const { missing } = await call("download-end");
  const file = new Blob(parts, { type: "application/octet-stream" });
  return { file, missing };
}

/**
 * Uses up a code that would create a desk.
 * @type {(wire: Wire, code: string, file: Blob, onProgress?: Progress) =>
 *   Promise<{team: string, name: string | null, missing: number}>}
 */
export async function restore(wire, code, file, onProgress) {
  const { size } = file;
  need(size > 0, "not-a-desk", "The file is empty.");
  need(/^\w+$/.test(code), "bad-code", "This is not a code.");
  for (let at = 0; at < size; at += PART_SIZE) {
    const part = file.slice(at, at + PART_SIZE);
    const name = `restore-part?offset=${at}&size=${size}`;
    await patiently(() => wire.call(name, part, code));
    onProgress?.((at + part.size) / size / 2);
  }
  for (;;) {
    const answer = await patiently(() => wire.call("restore", {}, code));
    const { team, name, missing, done, total } = answer;
    if (team) return { team, name, missing };
    onProgress?.((1 + done / total) / 2);
  }
}
