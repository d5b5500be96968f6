// SPDX-License-Identifier: Apache-2.0
//
// A pasted message or an uploaded file stays in the desk. Here its author makes
// the copy that a claim or source names, and sees all that the copy says.
import { blackOutAddress } from "../core/blackout.js";
import { hasCode } from "../core/error.js";
import { choice, labelled, worded } from "../page/controls.js";
import { fill, h, isAddress } from "../page/dom.js";
import { explain, say, t } from "../page/words.js";
import { fromFact, wholeBox } from "./page-share.js";
import { PictureCopy } from "./picture-copy.js";
import { RecordingCopy } from "./recording-copy.js";
import { isRecording, showingFields } from "./showing.js";
import { PLAIN_TEXT, TextCopy } from "./text-copy.js";
import { isChat, readSaved, threadNotes } from "./thread.js";

/** @import { Span } from "../core/blackout.js" */
/** @import { Place, Quote } from "../core/drafts.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Word } from "./picture-text.js" */
/** @import { Desk } from "../session.js" */
/**
 * What the author has decided so far; plain JSON.
 * @typedef {object} Choices
 * @property {string} id Of the original.
 * @property {string} from An address, words, or nothing.
 * @property {string} [title]
 * @property {import("./showing.js").Showing} [showing]
 * @property {boolean} [isInUse] Another claim has a copy of the original.
 * @property {boolean} [isPasted] The original is a message, and no file.
 * @property {boolean} [isApart] Readers are not to learn that.
 * @property {import("./thread.js").Earlier} [earlier]
 * @property {string} [share] One of the editor's shares, or "file": all of it.
 * @property {Span} [span] The quote.
 * @property {string[]} hidden Words that are blacked out.
 * @property {string[]} [known] Those that were, for other checks of the file.
 * @property {number[][]} areas Parts of a picture that are blacked out.
 * @property {Word[]} [words] Read in a picture; kept once a line is ticked.
 * @property {number[]} [lines] Those that are ticked.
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
 * @property {(words: Word[]) => unknown} [offer] Shows a picture's text.
 * @property {() => string | false} [warning]
 * @property {() => string} suggestion Words for the claim.
 * @property {() => import("../core/captures.js").Post | undefined} [post]
 * @property {() => Json} [details] Of the place, if the share decides them.
 * @property {() => Promise<Made>} make
 */
/**
 * Without a file or sign, the copy has the bytes of the original.
 * @typedef {object} Made
 * @property {Blob} [file]
 * @property {Partial<Quote>} [quote]
 * @property {string} [derived]
 * @property {(origin: Json) => Promise<string>} [sign] Makes the copy itself.
 */

/** @type {(id: string, from?: string) => Choices} */
export const firstChoices = (id, from = "") =>
  ({ id, from, hidden: [], areas: [] });

/** @param {string} type */
const opaque = (type) => type === "application/pdf" ? "pdf" : "opaque";

/** @type {(type: string) => Editor} */
const fileCopy = (type) => ({
  kind: "file",
  shares: ["nothing"],
  original: say(`edited.${opaque(type)}`),
  draw: () => false,
  suggestion: () => "",
  make: async () => ({}),
});

/**
 * The node draws what the browser can't. Gives nothing for other kinds of file.
 * @type {(desk: Desk, saved: Json) =>
 *   Promise<{image: ImageBitmap, type: string} | undefined>}
 */
export async function pictureOf(desk, { id, media_type: type }) {
  if (!type.startsWith("image/")) return undefined;
  const file = new Blob([await desk.captureBytes(id)], { type });
  const image = await createImageBitmap(file).catch(() => undefined);
  if (image) return { image, type };
  const drawn = await desk.drawnPicture(id);
  return { image: await createImageBitmap(drawn), type: drawn.type };
}

/**
 * @param {Desk} desk
 * @param {Json} saved
 * @param {Choices} choices
 * @param {() => void} changed
 * @returns {Promise<Editor>}
 */
async function editorFor(desk, saved, choices, changed) {
  const { media_type: type, thread } = saved;
  // A copy is plain text, so it gets the styles of its page as characters.
  const isStyled = saved.shown && !thread?.posts[0];
  const lines = isStyled ? saved.shown : saved.lines;
  if (lines.some(Boolean)) {
    if (!choices.known) {
      choices.known = await desk.blackedOutIn(saved.id, lines.join("\n"));
      choices.hidden = [...new Set([...choices.hidden, ...choices.known])];
    }
    return new TextCopy(
      lines, choices, changed, saved.pages, isStyled ? undefined : thread);
  }
  const facts = isRecording(type) && (await desk.mediaFacts(saved.id));
  if (facts && !facts.missing) {
    return new RecordingCopy(desk, { ...saved, ...facts }, choices, changed);
  }
  if (facts) {
    const notice = t("edited.no-converter", { name: facts.missing });
    return { ...fileCopy(type), original: h("p", "notice", notice) };
  }
  try {
    const picture = await pictureOf(desk, saved);
    if (picture) return new PictureCopy(picture, choices, changed);
  } catch (error) {
    if (!hasCode(error, "bad-picture", "no-package")) throw error;
    const original = [
      h("p", "notice", explain(error)),
      hasCode(error, "no-package") && say("edited.screenshot"),
      say("edited.opaque"),
    ];
    return { ...fileCopy(type), original };
  }
  const editor = fileCopy(type);
  return { ...editor, original: [editor.original, threadNotes(saved.thread)] };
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
  const isWhole = choices.share === "file";
  // Readers are told that the copy of a picture is edited or converted.
  if (isWhole && editor.kind === "picture") {
    const url = isAddress(choices.from) ? choices.from : undefined;
    return { capture: choices.id, url };
  }
  const goesOut = editor.draw() || isWhole;
  const note = goesOut ? undefined : t(`edited.note.${editor.kind}`);
  /** @type {Made} */
  const { file, quote, derived, sign } = note
    ? { file: new Blob([note], { type: PLAIN_TEXT }) }
    : await editor.make();
  if (choices.isApart && choices.isInUse) {
    choices.id = await desk.repeatOriginal(choices.id);
    choices.isInUse = false;
    await desk.note("apart", choices.id, true);
  }
  const { id, signed } = choices;
  const [from, title] = [choices.from, choices.title ?? ""]
    .map((typed) => blackOutAddress(typed, choices.hidden));
  const showing = derived === "still" ? choices.showing : null;
  const of = JSON.stringify({ ...choices, signed: null, showing });
  const origin = from === choices.from && isAddress(from)
    ? { url: from, title: title || note }
    : { title: [title, from].filter(Boolean).join(" – ") || note };
  if (signed?.of === of) return desk.place(signed.id, quote);
  if (choices.hidden.length > 0) {
    await desk.note("blacked-out", id, choices.hidden);
  }
  let isKnown = false;
  const onKnown = choices.share === "text" ? () => (isKnown = true) : undefined;
  const post = note ? undefined : editor.post?.();
  const copy = sign
    ? await sign(origin)
    : await desk.signCopy(id, file, { ...origin, derived, post, onKnown });
  // Another check's copy is not this one's to erase.
  choices.signed = isKnown ? undefined : { of, id: copy };
  // The copy of a failed attempt may have what is blacked out now.
  if (signed) await erase(desk, signed.id);
  return desk.place(copy, quote);
}

/**
 * @type {(choices: Choices, name: "title" | "from", changed: () => void) =>
 *   HTMLElement}
 */
function textField(choices, name, changed) {
  const field = h("input", { dir: "auto", value: choices[name] });
  field.oninput = () => [(choices[name] = field.value.trim()), changed()];
  return labelled(`edited.${name}`, field);
}

/** @type {(choices: Choices, changed: () => void) => HTMLElement} */
function linkField(choices, changed) {
  const field = h("input", { type: "checkbox", checked: !choices.isApart });
  field.onchange = () => [(choices.isApart = !field.checked), changed()];
  const label = h("label", "tick", field, t("edited.linked"));
  return h("div", "", label, h("p", "small", t("edited.linked.text")));
}

/** @type {(saved: Json, choices: Choices) => boolean} */
const mayNameAccount = ({ media_type: type }, { share }) =>
  /html|^multipart\//.test(type) && (share === "text" || share === "file");

/**
 * Readers can see a picture that was drawn anew, and a whole recording.
 * @type {(saved: Json, editor: Editor) => Json}
 */
function copyOf(saved, { kind, details }) {
  if (kind === "picture") return { ...saved, media_type: "image/png" };
  const isWhole = isRecording(saved.media_type) && !details;
  return isWhole ? saved : { ...saved, media_type: "" };
}

/**
 * Gives two parts of a screen: the original, and the choice of what goes out.
 * @param {Desk} desk
 * @param {Choices} choices Is changed in place.
 * @param {() => void} onChange
 */
export async function copyMaker(desk, choices, onChange) {
  const saved = await readSaved(desk, choices.id, { earlier: choices.earlier });
  const editor = await editorFor(desk, saved, choices, changed);
  const copy = copyOf(saved, editor);
  const { media, fields, details } =
    await showingFields(desk, copy, (choices.showing ??= {}), changed);
  const showing = h("div", "", fields);
  const name = `share-${choices.id}`;
  const options = worded("edited.share", editor.shares);
  const shares = choice(name, fields ? "edited.out" : "edited.share", options);
  const outcome = h("p", { class: "small", role: "status" });
  const texts = /** @type {const} */ (["title", "from"])
    .map((each) => textField(choices, each, () => [draw(), onChange()]));
  const linking =
    editor.kind === "text" && choices.isInUse && linkField(choices, onChange);
  const tools = h("div", "", editor.tools);
  const whole = wholeBox(false, (isTicked) => {
    choices.share = isTicked ? "file" : editor.shares[0];
    changed();
  });
  /** @type {unknown[]} */
  let facts = [];

  /** The whole file would have what is blacked out. */
  function drawShares() {
    whole.hidden =
      isChat(saved) || choices.hidden.length + choices.areas.length > 0;
    const offered = [...editor.shares, !whole.hidden && "file"];
    if (!offered.includes(choices.share ?? "")) {
      choices.share = editor.shares[0];
    }
    tools.hidden = whole.querySelector("input").checked =
      choices.share === "file";
    // A form needs one of them, also while it is hidden.
    const chosen = tools.hidden ? editor.shares[0] : choices.share;
    for (const radio of shares.querySelectorAll("input")) {
      radio.checked = radio.value === chosen;
    }
    shares.hidden = tools.hidden || editor.shares.length === 1;
    texts[0].hidden = tools.hidden && editor.kind === "picture";
  }
  function draw() {
    drawShares();
    const note = t(`edited.note.${editor.kind}`);
    const key = editor.draw() || tools.hidden ? choices.share : "nothing";
    showing.hidden = key === "nothing";
    const account = mayNameAccount(saved, choices) && t("edited.account");
    const said = t(`edited.outcome.${key}`, { note });
    if (linking) linking.hidden = key === "nothing";
    fill(outcome, account && [h("b", "", account), " "], said);
    facts = editor.kind === "text"
      ? [t(`edited.brief.${key}`), fromFact(choices), account,
        editor.warning?.()]
      : [];
  }
  function changed() {
    // Choosing a post sets its address.
    for (const field of texts[1].querySelectorAll("input")) {
      field.value = choices.from;
    }
    draw();
    onChange();
  }

  for (const radio of shares.querySelectorAll("input")) {
    radio.onchange = () => {
      choices.share = radio.value;
      changed();
    };
  }
  draw();
  const stays = editor.kind === "picture" ? "edited.drawn" : "edited.stays";
  return {
    choices,
    kind: editor.kind,
    thread: saved.thread,
    original: [
      choices.known?.[0] && h("p", "notice", t("quote.bars")),
      h("p", "small", t(stays)), media, editor.original,
    ],
    outgoing: h("div", "making",
      shares, whole, outcome, tools, showing, linking, texts),
    /** What goes out of a text, in short phrases. */
    facts: () => [...facts, linking && !linking.hidden && !choices.isApart &&
      t("edited.brief.linked")],
    offer: editor.offer?.bind(editor),
    suggestion: () => editor.suggestion(),
    post: () => editor.post?.(),
    async place() {
      const own = tools.hidden ? undefined : editor.details?.();
      const shown = showing.hidden ? {} : own ?? details();
      return { ...(await signCopy(desk, choices, editor)), ...shown };
    },
  };
}

/**
 * Erases an original that no check will use: no screen could reach it again.
 * @type {(desk: Desk, choices: Choices) => Promise<void>}
 */
export async function discardOriginal(desk, { id, signed, isInUse }) {
  if (signed) await erase(desk, signed.id);
  if (!isInUse) await erase(desk, id);
}
