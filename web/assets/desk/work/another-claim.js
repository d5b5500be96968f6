// SPDX-License-Identifier: Apache-2.0
//
// "Check another claim from here": what a new check takes from an earlier one.
import { ignoring } from "../core/error.js";
import { firstChoices } from "../show/copy.js";
import { isRecording } from "../show/showing.js";
import { findPost } from "../show/thread.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/** @import { Earlier } from "../show/thread.js" */

/**
 * If a line that is no sentence names the speaker, it may be the head of a
 * post, and other people's posts may follow.
 * @type {(desk: Desk, text: string, speaker?: string) => Promise<boolean>}
 */
async function mayHaveBylines(desk, text, speaker) {
  if (!speaker) return false;
  const saved = await desk.captureText(text).catch(() => undefined);
  return !saved || saved.lines.some((/** @type {string} */ line) =>
    line.includes(speaker) && !/\p{Sentence_Terminal}$/u.test(line));
}

/**
 * A claim's speaker, date and link belong to its post. Only a text without
 * posts hands them on to any other claim.
 * @type {(desk: Desk, text: string | undefined, words: string, claim: Json) =>
 *   Promise<{values: Json, link?: string, earlier?: Earlier}>}
 */
async function handedOn(desk, text, words, claim) {
  const { speaker, said, topics, lang, places } = claim;
  const values = { topics: topics?.join(", "), lang };
  const link = places?.[0]?.url;
  const index = text ? await findPost(desk, text, words) : undefined;
  const hasNoPosts = text && index === undefined;
  if (hasNoPosts && await mayHaveBylines(desk, text, speaker)) {
    return { values, link };
  }
  return index === undefined
    ? { values: { ...values, speaker, said }, link }
    : { values, earlier: { index, speaker, said, link } };
}

/**
 * Takes a claim's first place in again. The copy of a text may have only the
 * words of that claim, so the new one starts from the original.
 * @type {(desk: Desk, id: string) => Promise<Json>}
 */
export async function takeAgain(desk, id) {
  const { claim } = await desk.chain(id);
  const { capture, url, text_quote: quote, show } = claim.places?.[0] ?? {};
  const absent = ignoring("not-found");
  const saved = capture && (await desk.captureText(capture).catch(absent));
  const isStill = saved?.derived === "still";
  const isPart = saved?.original || saved?.postOf;
  const words = isPart ? saved.lines.join("\n") : quote ?? "";
  const original = saved?.original &&
    (isStill || saved.media_type.startsWith("text/")) &&
    (await desk.record(saved.original).catch(absent));
  if (!original?.body?.sha256) {
    const thread = saved?.postOf &&
      (await desk.captureText(saved.postOf).catch(absent));
    const pages = saved ? [thread?.id ?? capture] : [];
    const mayHavePosts = !isPart && !isRecording(saved?.media_type ?? "");
    const whole = thread?.id ?? (mayHavePosts ? pages[0] : undefined);
    const { values, earlier } = await handedOn(desk, whole, words, claim);
    const showing = { show: show ?? "none" };
    const isFetched = saved?.isFetched;
    return { pages, url, values, earlier, showing, isFetched };
  }
  const { values, link, earlier } =
    await handedOn(desk, isStill ? undefined : original.id, words, claim);
  const choices = {
    ...firstChoices(original.id, link ?? ""),
    earlier,
    ...(quote ? { title: saved.title } : { share: "nothing" }),
    ...(isStill && { title: saved.title, share: "still" }),
  };
  const originals = [{ ...choices, isInUse: true }];
  return { pages: [], values, originals };
}
