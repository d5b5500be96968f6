// SPDX-License-Identifier: Apache-2.0
//
// Saved pages and files. The node stores the bytes and proposes the bodies of
// their captures; the member signs them.
import { bodyOf, fieldsOf } from "../../verify/body.js";
import { fromHex, toBinary, toHex } from "../../verify/bytes.js";
import { decode } from "../../verify/cbor.js";
import { formatId } from "../../verify/id.js";
import { DERIVED, KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { asMap } from "../../verify/shapes.js";
import { shortLinks } from "./address.js";
import { heldFor, naming } from "./drafts.js";
import { DeskError, expect, ignoring, need } from "./error.js";
import { recordOf } from "./evidence.js";
import { holdsUnfinished } from "./holding.js";
import * as input from "./input.js";
import { entryOf } from "./member.js";
import { originField, signedDate, withoutSender } from "./post-origin.js";
import { write } from "./turns.js";
import { convertMedia, inUploadTurn, send, sendMedia } from "./upload.js";

/** @import { Fields } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {object} FileOptions
 * @property {string} [name]
 * @property {string} [url]
 * @property {string} [type] The media type, if the caller knows it.
 * @property {(done: number, total: number) => void} [onProgress] In bytes.
 * @property {AbortSignal} [signal] Stops the upload.
 */

/**
 * One post of a saved thread, as the member saw it.
 * @typedef {object} Post
 * @property {string} text
 * @property {boolean} isChat
 * @property {boolean} [isForSignedIn] Then only its quoted words are signed.
 * @property {boolean} [isTurn] Of a transcript.
 * @property {boolean} [hasTimeLabels] Its file has words that nobody said.
 * @property {string} [author]
 * @property {string} [time]
 * @property {string} [url]
 * @property {string} [title]
 * @property {Json} [origin] As in json.md.
 * @property {number} [index] In its thread.
 * @property {{speaker?: string, said?: string, link?: string}} [offered] What
 *   a form begins with.
 */

const FILE_MAX = 64 * 1024 * 1024;
const HEAD_SIZE = 1024; // Tells video and sound from other files.
const ARCHIVE_MAX = 512 * 1024 * 1024;
const PARTS_MAX = 3; // The document, the server's answers and a picture.
const NAME_MAX = 256;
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

/**
 * @param {Member} member
 * @param {unknown} wish
 * @param {Fields[]} parts
 * @param {{isOriginal?: boolean, copyOf?: string, postOf?: string,
 *   waits?: boolean}} role
 * @returns {Promise<string>}
 */
const signPage = (member, wish, parts, role = {}) =>
  write(member, ["capture", wish, ...Object.values(role)], async (batch) => {
    const isHeld = role.isOriginal || role.waits || holdsUnfinished(batch);
    for (const body of parts) {
      const about = [
        ...naming(RELATION.belongsTo, batch.records[0]?.id),
        ...naming(RELATION.editedFrom, role.copyOf),
        ...naming(RELATION.postOf, role.postOf),
      ];
      const draft = { kind: KIND.capture, body, about };
      await batch.sign(isHeld ? heldFor(draft, member.me.team) : draft);
    }
    return batch.records[0].id;
  });

/**
 * Gives the lines of `assay capture`. Without a hash, the file is an archive.
 * @type {(member: Member, file: Blob, options: FileOptions, sha256?: string) =>
 *   Promise<{lines: string[], sameBytes: string[], sender?: string}>}
 */
const upload = (member, file, { onProgress, signal }, sha256) =>
  inUploadTurn(member, async () => {
    const max = sha256 ? FILE_MAX : ARCHIVE_MAX;
    await send(member, file, max, onProgress, signal);
    const body = { size: file.size, is_archive: !sha256, sha256 };
    const { output, sender, same_bytes: sameBytes = [] } =
      await member.call("save", body);
    return { lines: output.trim().split("\n"), sameBytes, sender };
  });

/** @type {(file: Blob, name: string) => Promise<boolean>} */
export const isWebArchive = async (file, name) =>
  /\.(wacz(\.zip)?|warc(\.gz)?)$/i.test(name) ||
  toBinary(new Uint8Array(await file.slice(0, 7).arrayBuffer())) === "WARC/1.";

const warned = new Set();

/**
 * Refuses a page once, before it is signed, if it may name who has shared it.
 * @type {(sender: string | undefined, what: string) => void}
 */
function warnOfSender(sender, what) {
  if (sender !== "page" || warned.has(what)) return;
  warned.add(what);
  const message = "The page may identify the person who shared the link.";
  throw new DeskError("sender-in-page", message, "url");
}

/**
 * @param {Member} member
 * @param {string} typed
 * @param {{browser?: boolean, title?: string}} options With browser, the page's
 *   scripts run. The title takes the place of its own.
 */
export async function captureUrl(member, typed, options = {}) {
  const browser = Boolean(options.browser);
  const title = input.name("title", options.title);
  const url = input.required("url", input.url("url", typed));
  const { output, sender } =
    await member.call("fetch", { url, browser }).catch((error) => {
      if (error.sender) shortLinks.add(url);
      throw error;
    });
  const [page, ...parts] = readPage(output);
  if (sender && page[1] !== url) shortLinks.add(url);
  warnOfSender(sender, url);
  const titled = title ? { ...page, 7: title, 10: undefined } : page;
  return signPage(member, [url, browser, title], [titled, ...parts]);
}

/**
 * The media type of video or sound, else null. The node refuses here what is
 * too large or mislabelled, before it is sent.
 * @type {(member: Member, file: Blob, name: string, type?: string) =>
 *   Promise<string | null>}
 */
async function mediaTypeOf({ call }, file, name, said) {
  need(file.size > 0, "invalid", "The file is empty.");
  const head = new Uint8Array(await file.slice(0, HEAD_SIZE).arrayBuffer());
  const { type } = await call("media-type", {
    head: btoa(toBinary(head)),
    size: file.size,
    ending: /\.\w{1,5}$/.exec(name)?.[0],
    type: said,
  });
  expect(type === null || /^(video|audio)\/[\w.-]+$/.test(type));
  return type && (said ?? type);
}

/**
 * Stores a file, and gives the fields that say which bytes it has. Its name
 * tells its type. The name is not signed: it may name a source.
 * @param {Member} member
 * @param {Blob & {name?: string}} file
 * @param {FileOptions} options
 * @returns {Promise<{fields: Fields, sameBytes: string[]}>} With the desk's
 *   captures of these bytes that claims quote.
 */
export async function storeFile(member, file, options) {
  const name = options.name ?? file.name ?? "";
  const media = await mediaTypeOf(member, file, name, options.type);
  if (media) {
    const sent = await sendMedia(member, file, options);
    return { fields: { 2: media, 3: file.size, 4: sent }, sameBytes: [] };
  }
  // The upload refuses a file that is too large to be hashed here.
  const hash = await hashOf(await file.slice(0, FILE_MAX).arrayBuffer());
  const { lines, sameBytes } = await upload(member, file, options, hash);
  const [found] = readPage(lines[0]);
  expect(found[4] instanceof Uint8Array && toHex(found[4]) === hash);
  const type = TYPES[/\.(\w{3,5})$/.exec(name.toLowerCase())?.[1] ?? ""];
  const said = options.type ?? type ?? found[2];
  return { fields: { 2: said, 3: file.size, 4: found[4] }, sameBytes };
}

/**
 * @param {Member} member
 * @param {Blob & {name?: string}} file
 * @param {FileOptions & {waits?: boolean}} options With waits, the captures are
 *   drafts in any desk.
 */
export async function captureFile(member, file, options = {}) {
  const url = input.link("url", options.url);
  const role = options.waits ? { waits: true } : {};
  if (!(await isWebArchive(file, options.name ?? file.name ?? ""))) {
    const body = { 1: url, ...(await storeFile(member, file, options)).fields };
    return [await signPage(member, body, [body], role)];
  }
  const ids = [];
  const { lines, sender } = await upload(member, file, options);
  warnOfSender(sender, `${file.name} ${file.size}`);
  for (const line of lines) {
    const sign = () => signPage(member, line, readPage(line), role);
    ids.push(line.startsWith("capture1") ? line : await sign());
  }
  return ids;
}

/** @param {Fields} fields Of a capture's body; its salt has the key 0. */
const spelled = (fields) =>
  JSON.stringify({ ...fields, 0: undefined }, (_, value) =>
    (value instanceof Map ? [...value] : value));

/**
 * The first of some captures that is the desk's, stands, and passes a test.
 * @type {(member: Member, ids: string[], fits: (entry: Json) => unknown) =>
 *   Promise<string | undefined>}
 */
async function findOwn({ call, me }, ids, fits) {
  for (const id of ids) {
    const entry = await entryOf(call, id).catch(ignoring("not-found"));
    const isUsable = entry?.body && entry.speaker?.team === me.team &&
      entry.state.stands && !entry.state.retraction;
    if (isUsable && fits(entry)) return id;
  }
  return undefined;
}

/** @param {Json} entry A capture with its body. @returns {Fields} */
const fieldsIn = (entry) =>
  Object.fromEntries(asMap(decode(recordOf(entry).body ?? new Uint8Array())));

/** @type {(entry: Json) => string | undefined} */
function originalOf(entry) {
  const [original] = named(recordOf(entry), RELATION.editedFrom);
  return original && formatId("capture", original);
}

/** @type {(member: Member, body: Fields) => Promise<string>} */
const signOriginal = (member, body) =>
  signPage(member, body, [body], { isOriginal: true });

/**
 * Saves a file that stays in the desk, also if the team holds no drafts.
 * @param {Member} member
 * @param {Blob & {name?: string}} file
 * @param {Omit<FileOptions, "url"> & {reuse?: string[]}} options If one of the
 *   desk's originals in reuse has the same bytes, that one is returned.
 */
export async function keepOriginal(member, file, options = {}) {
  const { fields } = await storeFile(member, file, options);
  const hash = toHex(/** @type {Uint8Array} */ (fields[4]));
  const known = await findOwn(member, options.reuse ?? [], (entry) =>
    entry.body.sha256 === hash);
  return known ?? signOriginal(member, fields);
}

/**
 * As keepOriginal(), but a text that a claim of the desk already quotes keeps
 * its original, so that its checks are those of one thread.
 * @param {Member} member
 * @param {Blob & {name?: string}} file
 * @param {Omit<FileOptions, "url">} options
 */
export async function takeIn(member, file, options = {}) {
  const { fields, sameBytes } = await storeFile(member, file, options);
  const ids = `${fields[2]}`.startsWith("image/") ? [] : sameBytes;
  const known = await findOwn(member, ids, (entry) =>
    entry.state.is_waiting && !originalOf(entry) &&
    spelled(fieldsIn(entry)) === spelled(fields));
  const id = known ?? (await signOriginal(member, fields));
  return { id, isInUse: Boolean(known) };
}

/**
 * A second original with the same bytes. No other desk can tell that they are.
 * @type {(member: Member, id: string) => Promise<string>}
 */
export const repeatOriginal = async (member, id) =>
  signOriginal(member, await bytesFieldsOf(member, id));

/** @type {(member: Member, id: string) => Promise<Fields>} */
async function bytesFieldsOf({ call }, id) {
  const record = recordOf(await entryOf(call, id));
  const isHere = record.kind === KIND.capture && record.body;
  need(isHere, "not-found", "The original is not on this node.");
  const fields = asMap(decode(isHere));
  return { 2: fields.get(2), 3: fields.get(3), 4: fields.get(4) };
}

/**
 * @typedef {object} Origin What a copy says about itself.
 * @property {string} [url]
 * @property {string} [title]
 * @property {string} [derived] "converted" or "still", if nothing was edited.
 * @property {Post} [post] From which its words are.
 */

/** @type {(origin: Origin) => Fields} */
function originFields({ url, title, derived, post }) {
  const number = derived ? DERIVED.indexOf(derived) + 1 : undefined;
  need(number !== 0, "invalid", "derived is \"converted\" or \"still\".");
  return {
    1: input.link("from", url),
    7: input.name("from", title),
    11: number,
    12: originField(withoutSender(post?.origin)),
  };
}

/**
 * Saves what goes out in place of an original (records.md, 12.6).
 * @param {Member} member
 * @param {string} original
 * @param {Blob} [file] Without one, the original's bytes go out as they are.
 * @param {Origin & {onKnown?: () => void}} origin With onKnown, an equal copy
 *   that a claim quotes serves again, and that function is called.
 */
export async function signCopy(member, original, file, origin = {}) {
  const said = originFields(origin);
  const whole = await bytesFieldsOf(member, original);
  const { fields, sameBytes } = file
    ? await storeFile(member, file, { type: file.type || undefined })
    : { fields: whole, sameBytes: [] };
  const body = { ...said, ...fields };
  const known = origin.onKnown && (await findOwn(member, sameBytes, (entry) =>
    originalOf(entry) === original &&
    spelled(fieldsIn(entry)) === spelled(body)));
  if (!known) return signPage(member, body, [body], { copyOf: original });
  origin.onKnown?.();
  return known;
}

/**
 * Saves a copy of a recording that browsers play, without its metadata.
 * @param {Member} member
 * @param {string} original
 * @param {Origin & import("./upload.js").Watch} options
 */
export async function signConverted(member, original, options = {}) {
  const said = originFields({ ...options, derived: "converted" });
  const { type, size, hash } = await convertMedia(member, original, options);
  const body = { ...said, 2: type, 3: size, 4: hash };
  return signPage(member, body, [body], { copyOf: original });
}

/** @type {Map<string, string>} A retry, or a second quote, uses the same. */
const signedPosts = new Map();

/** A name's bytes end between two characters. @param {string} [text] */
function shortTitle(text) {
  const room = new Uint8Array(NAME_MAX);
  return text?.slice(0, new TextEncoder().encodeInto(text, room).read);
}

/**
 * Saves a quoted post as a capture of its own (records.md, 12.10).
 * @type {(member: Member, thread: string, post: Post) => Promise<string>}
 */
export async function signPost(member, thread, post) {
  const type = "text/plain; charset=utf-8";
  const file = new Blob([post.text], { type });
  if (post.isChat) return signCopy(member, thread, file, { post });
  const key = JSON.stringify([member.me.team, thread, post]);
  const known = signedPosts.get(key);
  const earlier = known && (await entryOf(member.call, known));
  if (earlier && earlier.body && !earlier.state.retraction) return known;
  const entry = await entryOf(member.call, thread);
  const whole = recordOf(entry).body;
  need(whole, "not-found", "The thread is not on this node.");
  const body = {
    1: input.url("url", post.url ?? (post.isTurn ? entry.body.url : null)),
    ...(await storeFile(member, file, { type })).fields,
    5: asMap(decode(whole)).get(5),
    7: input.name("title", shortTitle(post.title)),
    8: input.name("speaker", post.author),
    9: signedDate(post.time),
    12: originField(post.origin),
  };
  const role = { postOf: thread, waits: entry.state.is_waiting };
  const id = await signPage(member, body, [body], role);
  signedPosts.set(key, id);
  return id;
}

/**
 * The posts of a capture with their marks: assay-thread/1 of json.md.
 * @type {(member: Member, id: string, how?: {unmarked?: boolean,
 *   or_problem?: boolean}) => Promise<Json>}
 */
export async function threadOf({ call }, id, how) {
  const first = await call("thread", { id, ...how, from: 0 });
  const pages = [first.posts];
  for (let from = first.next; from;) {
    const { posts, next } = await call("thread", { id, ...how, from });
    need(!next || next > from, "node-lies", "The thread's pages don't end.");
    pages.push(posts);
    from = next;
  }
  if (!first.next) return first;
  return { ...first, posts: pages.flat(), next: undefined };
}

/** @type {(member: Member, id: string) => Promise<Uint8Array<ArrayBuffer>>} */
export async function captureBytes({ call }, id) {
  const { body } = await entryOf(call, id);
  need(!(body?.size > 2 * FILE_MAX), "too-large", "It is too large to load.");
  const bytes = await call("bytes", { id });
  expect((await hashOf(bytes)) === body?.sha256);
  return bytes;
}

/**
 * A picture, or a video's still, as the room would draw it.
 * @param {Member} member
 * @param {string} id
 * @param {{moment_s?: number,
 *   finding?: {words: string, sign: string, by: string}}} [how]
 */
export const drawnPicture = async ({ call }, id, how) =>
  new Blob([await call("draw", { id, ...how })], { type: "image/jpeg" });

/**
 * An address for a player or a download. It is good for an hour.
 * @type {(member: Member, api: URL, id: string) => Promise<string>}
 */
export async function mediaUrl({ call }, api, id) {
  const { ticket } = await call("media-ticket", { id });
  return new URL(`media?ticket=${encodeURIComponent(ticket)}`, api).href;
}

/**
 * @type {(member: Member, id: string) => Promise<{duration_s: number | null,
 *   has_video: boolean, plays: boolean, missing: string | null}>}
 */
export const mediaFacts = ({ call }, id) => call("media-facts", { id });

/**
 * Whether a member has brought it, by itself or in a web archive, and it waits.
 * @param {Json} entry A capture with its body.
 */
const isOriginal = ({ body: { tool }, state }) =>
  state.is_waiting && (!tool || tool.includes(" from a web archive"));

/**
 * @param {Member} member
 * @param {string} id
 */
export async function captureText({ call }, id) {
  const entry = await entryOf(call, id);
  const { body, picture } = entry;
  const [thread] = named(recordOf(entry), RELATION.postOf);
  const { output, warning, marked: text, shown } = await call("text", { id });
  const marked = String(text ?? output ?? "").split("\n").slice(0, -1);
  return {
    id,
    lines: marked.map((line) => line.replaceAll("\f", "")),
    pages: marked.flatMap((line, i) => line.match(/\f/g)?.map(() => i) ?? []),
    /** @type {"empty" | "forwards" | "consent" | "encoding" | null} */
    warning: warning ?? null,
    title: body.title,
    url: body.url,
    media_type: body.media_type,
    picture: /^image\/(png|jpeg|gif|webp)/.test(body.media_type) ? id : picture,
    original: originalOf(entry) ?? null,
    ...(isOriginal(entry) && !originalOf(entry) && !thread &&
      { isOriginal: true }),
    ...(text ? { unmarked: String(output).slice(0, -1) } : {}),
    ...(shown !== text && { shown: String(shown).split("\n").slice(0, -1) }),
    ...(body.derived ? { derived: String(body.derived) } : {}),
    ...(bodyOf(recordOf(entry))?.origin?.servedBy && { isFetched: true }),
    ...(thread && { postOf: formatId("capture", thread) }),
  };
}
