// SPDX-License-Identifier: Apache-2.0
//
// A pasted message or an uploaded file stays in the desk. Here its author makes
// the copy that a claim or source names, and sees all that the copy says.
import { blackOut } from "../core/blackout.js";
import { choice, labelled, worded } from "../page/controls.js";
import { fill, h, isAddress } from "../page/dom.js";
import { say, t } from "../page/words.js";
import { PictureCopy } from "./picture-copy.js";
import { PLAIN_TEXT, TextCopy } from "./text-copy.js";

/** @import { Span } from "../core/blackout.js" */
/** @import { Place, Quote } from "../core/drafts.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/**
 * What the author has decided so far; plain JSON.
 * @typedef {object} Choices
 * @property {string} id Of the original.
 * @property {string} from An address, words, or nothing.
 * @property {string} [share] One of the editor's shares.
 * @property {Span} [span] The quote.
 * @property {string[]} hidden Words that are blacked out.
 * @property {number[][]} areas Parts of a picture that are blacked out.
 * @property {{of: string, id: string}} [signed] A retry uses the same copy.
 */
/**
 * @typedef {object} Editor
 * @property {string} kind
 * @property {string[]} shares What can go out; the first is the default.
 * @property {unknown} original
 * @property {unknown} [tools]
 * @property {() => boolean} draw Gives whether any of the original goes out.
 * @property {() => void} [checkDone] Throws if the author left a step open.
 * @property {() => string} suggestion Words for the claim.
 * @property {() => Promise<{file?: Blob, quote?: Partial<Quote>}>} make Without
 *   a file, the copy has the bytes of the original.
 */

/** @type {(id: string, from?: string) => Choices} */
export const firstChoices = (id, from = "") =>
  ({ id, from, hidden: [], areas: [] });

/** @type {(choices: Choices) => Editor} */
const fileCopy = (choices) => ({
  kind: "file",
  shares: ["nothing", "file"],
  original: say("edited.opaque"),
  draw: () => choices.share === "file",
  suggestion: () => "",
  make: async () => ({}),
});

/**
 * Gives nothing if the browser can't draw the file.
 * @type {(desk: Desk, saved: Json) => Promise<ImageBitmap | undefined>}
 */
async function imageOf(desk, { id, media_type: type }) {
  if (!type.startsWith("image/")) return undefined;
  const file = new Blob([await desk.captureBytes(id)], { type });
  return createImageBitmap(file).catch(() => undefined);
}

/**
 * @param {Desk} desk
 * @param {Choices} choices
 * @param {() => void} changed
 * @returns {Promise<Editor>}
 */
async function editorFor(desk, choices, changed) {
  const saved = await desk.captureText(choices.id);
  const { lines, media_type: type } = saved;
  if (lines.some(Boolean)) {
    return new TextCopy(lines, choices, changed, saved.pages);
  }
  const image = await imageOf(desk, saved);
  return image
    ? new PictureCopy({ image, type }, choices, changed)
    : fileCopy(choices);
}

/** @type {(desk: Desk, id: string) => Promise<string>} */
const erase = (desk, id) =>
  desk.retract(id, t("edited.discarded"), { erase: true });

/**
 * If nothing of the original goes out, the copy is a note that says so. It ties
 * the original to the check, so that colleagues find it and erasing reaches it.
 * @type {(desk: Desk, choices: Choices, editor: Editor) => Promise<Place>}
 */
async function signCopy(desk, choices, editor) {
  editor.checkDone?.();
  const note = editor.draw() ? undefined : t(`edited.note.${editor.kind}`);
  const { file, quote } = note
    ? { file: new Blob([note], { type: PLAIN_TEXT }), quote: undefined }
    : await editor.make();
  const { id, signed } = choices;
  const from = blackOut(choices.from, choices.hidden);
  const of = JSON.stringify({ ...choices, signed: null });
  const origin = from === choices.from && isAddress(from)
    ? { url: from, title: note }
    : { title: from || note };
  if (signed?.of === of) return desk.place(signed.id, quote);
  const copy = await desk.signCopy(id, file, origin);
  choices.signed = { of, id: copy };
  // The copy of a failed attempt may have what is blacked out now.
  if (signed) await erase(desk, signed.id);
  return desk.place(copy, quote);
}

/** @param {Choices} choices */
function fromField(choices) {
  const field = h("input", { dir: "auto", value: choices.from });
  field.oninput = () => (choices.from = field.value.trim());
  return labelled("edited.from", field);
}

/**
 * Gives two parts of a screen: the original, and the choice of what goes out.
 * @param {Desk} desk
 * @param {Choices} choices Is changed in place.
 * @param {() => void} onChange
 */
export async function copyMaker(desk, choices, onChange) {
  const editor = await editorFor(desk, choices, changed);
  const name = `share-${choices.id}`;
  const options = worded("edited.share", editor.shares);
  const shares = choice(name, "edited.share", options);
  const outcome = h("p", { class: "small", role: "status" });
  const from = fromField(choices);

  function draw() {
    const note = t(`edited.note.${editor.kind}`);
    const key = editor.draw() ? choices.share : "nothing";
    fill(outcome, t(`edited.outcome.${key}`, { note }));
  }
  function changed() {
    draw();
    onChange();
  }

  choices.share ??= editor.shares[0];
  for (const radio of shares.querySelectorAll("input")) {
    radio.checked = radio.value === choices.share;
    radio.onchange = () => {
      choices.share = radio.value;
      changed();
    };
  }
  from.addEventListener("input", onChange);
  draw();
  const stays = editor.kind === "picture" ? "edited.drawn" : "edited.stays";
  return {
    choices,
    kind: editor.kind,
    original: [h("p", "small", t(stays)), editor.original],
    outgoing: h("div", "making", shares, outcome, editor.tools, from),
    suggestion: () => editor.suggestion(),
    place: () => signCopy(desk, choices, editor),
  };
}

/**
 * Erases an original that no check will use: no screen could reach it again.
 * @type {(desk: Desk, choices: Choices) => Promise<void>}
 */
export async function discardOriginal(desk, { id, signed }) {
  if (signed) await erase(desk, signed.id);
  await erase(desk, id);
}
