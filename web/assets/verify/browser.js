// SPDX-License-Identifier: Apache-2.0
//
// "Check it yourself" on a claim's or a desk's page. A room serves this file
// joined with its imports. It lies beside quotes.js, so that the path of the
// import() there stays right.
import { PROOF_MAX } from "./proof.js";
import { check } from "./view/check.js";
import { checkDesk } from "./view/desk.js";
import { download, proofUrl } from "./view/download.js";
import { translator } from "./view/messages.js";
import { element } from "./view/words.js";

/** @import { Capture } from "./quotes.js" */

// Bytes of saved pages that are fetched without asking the reader.
const UNASKED_MAX = 2_000_000;

/** @param {string} url */
const fetchJson = async (url) => (await fetch(url)).json();

/** @param {string} href */
function addStyle(href) {
  const link = element("link", { rel: "stylesheet", href, id: "check-style" });
  return document.getElementById(link.id) ?? new Promise((resolve) => {
    link.onload = link.onerror = resolve;
    document.head.append(link);
  });
}

/**
 * Where the room has a capture: as the picture on this page, or as a download.
 * @type {(root: string, capture: Capture) => string | undefined}
 */
function captureUrl(root, { id, isReleased }) {
  const folder = `${root}api/v1/captures/${id}/`;
  if (document.querySelector(`img[src$="${id}/picture"]`)) {
    return `${folder}picture`;
  }
  const shown = document.querySelector(`img[src*="/evidence/${id}."]`);
  if (shown) {
    return shown.getAttribute("src") ?? undefined;
  }
  return isReleased ? `${folder}bytes` : undefined;
}

/**
 * Rejects if the proof cannot be fetched.
 * @param {HTMLElement} section Has data-root, and data-claim or data-team.
 */
export async function show(section) {
  const { root = "" } = section.dataset;
  const { lang } = document.documentElement;
  const [proof, words] = await Promise.all([
    download(proofUrl(section), PROOF_MAX),
    fetchJson(`${root}assets/messages/${lang}.json`),
    addStyle(`${root}assets/verify/view/view.css`),
  ]);
  if (!proof) {
    throw new Error("The room no longer has this proof.");
  }
  const say = translator(lang, words);
  if (section.dataset.team) {
    checkDesk(section, say, proof).focus();
    return;
  }

  /** @param {number} allowance */
  const run = async (allowance) => {
    let skipped = 0;
    /** @param {Capture} capture */
    const loadCapture = async (capture) => {
      const url = captureUrl(root, capture);
      if (!url || capture.size > allowance) {
        skipped += url ? capture.size : 0;
        return undefined;
      }
      allowance -= capture.size;
      return download(url, capture.size).catch(() => undefined);
    };
    const { summary } = await check(section, { say, proof, loadCapture });
    if (skipped > 0) {
      const label = say("result.more", { count: Math.ceil(skipped / 1e6) });
      const button = element("button", {}, label);
      button.onclick = () => run(Infinity);
      section.querySelector("[data-step=quotes]")?.append(button);
    }
    summary.focus();
  };
  await run(UNASKED_MAX);
}
