// SPDX-License-Identifier: Apache-2.0
//
// Runs in the page that `assay prove --html` writes: checks the proof in the
// page, then asks the reading room what has happened since.
import { fromBase64 } from "../bytes.js";
import { verify } from "../index.js";
import { PROOF_MAX } from "../proof.js";
import { check } from "./check.js";
import { download, proofUrl } from "./download.js";
import { translator } from "./messages.js";
import { findingWords, isolated } from "./words.js";

/** @import { Chain } from "../index.js" */

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const section = byId("check");
const say = translator(
  document.documentElement.lang,
  JSON.parse(byId("room-words").textContent),
);

// The proof is in the link that saves it, so it is there without scripts, too.
function ownProof() {
  try {
    return fromBase64(byId("proof").getAttribute("href")?.split(",")[1] ?? "");
  } catch {
    return new Uint8Array();
  }
}

/** @param {Chain} chain */
const contentOf = ({ records }) =>
  records.map(({ id, body }) => `${id} ${body !== undefined}`).sort().join();

/**
 * @param {Chain} then
 * @returns {Promise<{news: string, word?: string}>}
 */
async function fetchNews(then) {
  const proof = await download(proofUrl(section), PROOF_MAX);
  if (!proof) {
    return { news: "gone" };
  }
  const { ok, chain: now } = await verify(proof, { claim: then.claim });
  if (!ok || !now) {
    return { news: "wrong" };
  }
  const [word] = findingWords(say, now.headline);
  const isSame =
    contentOf(now) === contentOf(then) &&
    findingWords(say, then.headline).includes(word);
  return { news: isSame ? "none" : "changed", word };
}

/** @param {Chain} then */
async function showNews(then) {
  const { news, word = "" } =
    await fetchNews(then).catch(() => ({ news: "offline", word: "" }));
  byId("news").textContent = say(`news.${news}`, { word: isolated(word) });
  byId("news").dataset.news = news;
}

check(section, { say, proof: ownProof(), isFile: true }).then(({ chain }) => {
  if (chain && section.dataset.root) {
    showNews(chain);
    addEventListener("online", () => showNews(chain));
  }
});
