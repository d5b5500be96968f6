// SPDX-License-Identifier: Apache-2.0
//
// Saved pages and files. The node stores the bytes and proposes the bodies of
// their captures; the member signs them.
import { fieldsOf } from "../../verify/body.js";
import { fromHex, toBinary, toHex } from "../../verify/bytes.js";
import { decode } from "../../verify/cbor.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { asMap } from "../../verify/shapes.js";
import { heldFor, naming } from "./drafts.js";
import { expect, need } from "./error.js";
import { holds } from "./holding.js";
import * as input from "./input.js";
import { entryOf } from "./member.js";
import { inTurn, write } from "./turns.js";

/** @import { Fields } from "./drafts.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {object} FileOptions
 * @property {string} [name]
 * @property {string} [url]
 * @property {(done: number, total: number) => void} [onProgress] In bytes.
 */

const PART_SIZE = 512 * 1024;
const FILE_MAX = 64 * 1024 * 1024;
const ARCHIVE_MAX = 512 * 1024 * 1024;
const PARTS_MAX = 3; // The document, the server's answers and a picture.
const KEY_MAX = 10; // Of a capture's body.

/**
 * Formats with a text that their first bytes don't reveal.
 * @type {Record<string, string | undefined>}
 */
const TYPES = {
  eml: "message/rfc822",
  mht: "multipart/related",
  mhtml: "multipart/related",
  srt: "application/x-subrip",
  vtt: "text/vtt",
};

/** @param {BufferSource} bytes */
const hashOf = async (bytes) =>
  toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)));

/** @type {(line: string) => Fields[]} */
function readPage(line) {
  const bodies = line.trim().split(" ").map(fromHex);
  expect(bodies.length <= PARTS_MAX);
  return bodies.map((body) => {
    expect(fieldsOf({ kind: KIND.capture, body }));
    const fields = [...asMap(decode(body))];
    return Object.fromEntries(fields.filter(([k]) => k > 0 && k <= KEY_MAX));
  });
}

/** @type {(by: Member, wish: unknown, parts: Fields[]) => Promise<string>} */
const signPage = (member, wish, parts) =>
  write(member, ["capture", wish], async (batch) => {
    for (const body of parts) {
      const about = naming(RELATION.belongsTo, batch.records[0]?.id);
      const draft = { kind: KIND.capture, body, about };
      await batch.sign(holds(batch) ? heldFor(draft, member.me.team) : draft);
    }
    return batch.records[0].id;
  });

/**
 * A key has one upload at a time. Returns the lines of `assay capture`.
 * @type {(member: Member, file: Blob, isArchive: boolean,
 *   options: FileOptions) => Promise<string[]>}
 */
const upload = ({ call, me }, file, isArchive, { onProgress }) =>
  inTurn(`assay-upload-${me.key}`, async () => {
    const { size } = file;
    for (let at = 0; at < size; at += PART_SIZE) {
      await call(`upload?offset=${at}`, file.slice(at, at + PART_SIZE));
      onProgress?.(Math.min(at + PART_SIZE, size), size);
    }
    const { output } = await call("save", { size, is_archive: isArchive });
    return output.trim().split("\n");
  });

/** @type {(file: Blob, name: string) => Promise<boolean>} */
const isWebArchive = async (file, name) =>
  /\.(wacz(\.zip)?|warc(\.gz)?)$/i.test(name) ||
  toBinary(new Uint8Array(await file.slice(0, 7).arrayBuffer())) === "WARC/1.";

/** @type {(member: Member, typed: string) => Promise<string>} */
export async function captureUrl(member, typed) {
  const url = input.required("url", input.url("url", typed));
  const { output } = await member.call("fetch", { url });
  return signPage(member, url, readPage(output));
}

/**
 * The file's name tells its type. It is not signed: it may name a source.
 * @param {Member} member
 * @param {Blob & {name?: string}} file
 * @param {FileOptions} options
 */
export async function captureFile(member, file, options = {}) {
  const name = options.name ?? file.name ?? "";
  const url = input.url("url", options.url);
  const isArchive = await isWebArchive(file, name);
  const max = isArchive ? ARCHIVE_MAX : FILE_MAX;
  need(file.size > 0, "invalid", "The file is empty.");
  need(file.size <= max, "too-long", `The limit is ${max >> 20} MiB.`);
  const lines = await upload(member, file, isArchive, options);
  if (!isArchive) {
    const [found] = readPage(lines[0]);
    const hash = await hashOf(await file.arrayBuffer());
    expect(found[4] instanceof Uint8Array && toHex(found[4]) === hash);
    const type = TYPES[/\.(\w{3,5})$/.exec(name.toLowerCase())?.[1] ?? ""];
    const body = { 1: url, 2: type ?? found[2], 3: file.size, 4: found[4] };
    return [await signPage(member, body, [body])];
  }
  const ids = [];
  for (const line of lines) {
    const isKept = line.startsWith("capture1");
    ids.push(isKept ? line : await signPage(member, line, readPage(line)));
  }
  return ids;
}

/** @type {(member: Member, id: string) => Promise<Uint8Array<ArrayBuffer>>} */
export async function captureBytes({ call }, id) {
  const { body } = await entryOf(call, id);
  const bytes = await call("bytes", { id });
  expect((await hashOf(bytes)) === body?.sha256);
  return bytes;
}

/**
 * @param {Member} member
 * @param {string} id
 */
export async function captureText({ call }, id) {
  const { body, picture } = await entryOf(call, id);
  const { output } = await call("text", { id });
  return {
    id,
    lines: String(output ?? "").split("\n").slice(0, -1),
    title: body.title,
    url: body.url,
    media_type: body.media_type,
    picture: /^image\/(png|jpeg|gif|webp)/.test(body.media_type) ? id : picture,
  };
}
