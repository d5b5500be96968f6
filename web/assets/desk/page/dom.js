// SPDX-License-Identifier: Apache-2.0
//
// Builds elements. Every string becomes a text node, never markup.

/** @typedef {{[member: string]: any}} Json An object of json.md. */

/**
 * Children are nodes, strings and lists of them; falsy ones are left out.
 * @param {Element} parent
 * @param {unknown[]} children
 */
export function fill(parent, ...children) {
  const fragment = new DocumentFragment();
  for (const child of children.flat(Infinity).filter(Boolean)) {
    fragment.append(child instanceof Node ? child : String(child));
  }
  parent.replaceChildren(fragment);
}

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {string | Json} attributes Or only the class. A function listens to
 *   the event of its name.
 * @param {unknown[]} children
 */
export function h(tag, attributes = "", ...children) {
  const element = document.createElement(tag);
  const all =
    typeof attributes === "string" ? { class: attributes || null } : attributes;
  for (const [name, value] of Object.entries(all)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if ((value ?? false) !== false) {
      element.setAttribute(name, value === true ? "" : value);
    }
  }
  fill(element, children);
  return element;
}

/** @param {string} id Of index.html. */
export const byId = (id) =>
  /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Makes visible the characters that would show words in another order than
 * the one that an editor signs.
 * @param {string | null} text
 */
export const tame = (text) => (text ?? "").replace(/[\u202d\u202e]/g, "\ufffd");

/** @param {string | null} text A person's words, within a line. */
export const said = (text) => h("bdi", "", tame(text));

/** @param {string | null} text A person's words, as a paragraph. */
export const prose = (text) =>
  text && h("p", { class: "prose", dir: "auto" }, tame(text));

/** @param {unknown[]} facts */
export const byline = (...facts) =>
  h("small", "", facts.filter(Boolean).map((fact, i) => [i && " · ", fact]));

/** @param {unknown[]} controls */
export const acts = (...controls) => h("div", "acts", controls);

/** @type {(className: string, items: unknown[]) => HTMLElement | false} */
export const list = (className, items) =>
  items.length > 0 && h("ul", className, items.map((i) => h("li", "", i)));

/** @type {(wide: unknown, rail: unknown, className?: string) => HTMLElement} */
export const columns = (wide, rail, className = "") =>
  h("div", `columns ${className}`, h("div", "", wide), h("aside", "", rail));

/** @param {string} text */
export const isAddress = (text) =>
  /^https?:\/\/\S+$/i.test(text) && URL.canParse(text);

/** @type {(url: string, text: string) => HTMLElement} */
export const outsideLink = (url, text) =>
  isAddress(url)
    ? h("a", { href: url, target: "_blank", rel: "noreferrer" }, said(text))
    : said(text);
