// SPDX-License-Identifier: Apache-2.0
//
// The search box answers while a reader types. The answers are parts of pages
// that the room has written, so this script makes no markup from records.
import { loadPage } from "./load.js";

const PAUSE_MS = 150;
const TYPING_COUNT = 6;
const PAGE_COUNT = 100;

/**
 * The results, or a sentence on why there are none.
 * @param {HTMLFormElement} form
 * @param {string} words
 * @param {number} limit
 * @param {AbortSignal} [signal]
 * @returns {Promise<(Node | string)[]>}
 */
async function find(form, words, limit, signal) {
  const { list, none = "", similar = "", failed = "" } = form.dataset;
  try {
    if (list) {
      const { scan } = await import("./scan.js");
      const exact = await scan(list, words, limit, signal);
      if (exact) return [exact];
      const guessed = await scan(list, words, limit, signal, true);
      const notice = Object.assign(document.createElement("p"),
        { className: "notice", textContent: similar });
      return guessed ? [notice, guessed] : [none];
    }
    const query = new URLSearchParams({ q: words, typing: "1" });
    const page = await loadPage(`${form.action}?${query}`, signal);
    return [...page.querySelectorAll("#found > *")];
  } catch {
    return [failed];
  }
}

/**
 * Arrows move through the answers. Escape or leaving the form closes them.
 * @param {HTMLFormElement} form
 * @param {HTMLInputElement} input
 * @param {HTMLElement} answers
 * @param {() => void} close
 */
function listenToKeys(form, input, answers, close) {
  form.addEventListener("keydown", (event) => {
    if (answers.hidden || event.isComposing) return;
    const stops = [input, ...answers.querySelectorAll("a")];
    const at = stops.findIndex((stop) => stop === document.activeElement);
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Escape: 0 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    stops.at(to % stops.length)?.focus();
    if (event.key === "Escape") close();
  });
  for (const type of ["focusin", "click"]) {
    document.addEventListener(type, (event) => {
      if (!event.composedPath().includes(form)) close();
    });
  }
}

/**
 * In static files, the page of results comes empty.
 * @param {HTMLFormElement} form
 * @param {HTMLInputElement} input
 */
async function fillResults(form, input) {
  const found = document.getElementById("found");
  const words = new URLSearchParams(location.search).get("q");
  if (found && words && form.dataset.list) {
    input.value = words;
    found.replaceChildren(...(await find(form, words, PAGE_COUNT)));
  }
}

/** @param {HTMLFormElement} form */
export function answerWhileTyping(form) {
  const input = /** @type {HTMLInputElement} */ (form.querySelector("input"));
  const answers = form.appendChild(document.createElement("div"));
  const status = form.appendChild(document.createElement("p"));
  let asking = new AbortController();
  const close = () => {
    asking.abort();
    answers.hidden = true;
  };
  answers.className = "answers";
  status.className = "unseen";
  status.setAttribute("role", "status");
  close();

  input.addEventListener("input", async () => {
    const words = input.value;
    if (words.trim().length < 2) return close();
    asking.abort();
    asking = new AbortController();
    const { signal } = asking;
    await new Promise((resume) => setTimeout(resume, PAUSE_MS));
    const found = await find(form, words, TYPING_COUNT, signal);
    if (signal.aborted) return;
    answers.replaceChildren(...found);
    answers.hidden = false;
    const count = answers.querySelectorAll("li").length;
    status.textContent =
      count > 0 ? `${form.dataset.found} ${count}` : answers.textContent;
  });
  listenToKeys(form, input, answers, close);
  fillResults(form, input);
}
