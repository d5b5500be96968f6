// SPDX-License-Identifier: Apache-2.0
//
// Walks through what a page shows and what it must show, side by side.
import { tidy, unmarked } from "./shown.js";

/** @import { Choice, Item, Line, List, Option } from "./expected/page.js" */
/** @import { Shown } from "./shown.js" */
/**
 * @typedef {object} Difference
 * @property {string} code
 * @property {boolean} isFailure
 * @property {string} [record]
 * @property {Element} [at]
 * @property {string} [signed] What should stand there.
 */

/** @type {(line: Line, shown?: Shown) => boolean} */
function fits(line, shown) {
  const text = shown?.text;
  return text !== undefined && (typeof line === "function"
    ? line(text)
    : [line].flat().some((each) => tidy(each) === text));
}

/** @param {Line} line */
const wordsOf = (line) =>
  (typeof line === "function" ? undefined : tidy(unmarked([line].flat()[0])));

/** @type {(item: Item) => (Choice | List)[]} */
function normal(item) {
  if (typeof item === "string") {
    return tidy(item) ? [{ options: [{ lines: [item] }] }] : [];
  }
  return item ? [item] : [];
}

/** The lines and parts within one element. */
class Walk {
  #next = 0;

  /**
   * @param {Shown[]} shown
   * @param {Difference[]} found Gets the differences.
   * @param {Shown} [within]
   */
  constructor(shown, found, within) {
    this.shown = shown;
    this.found = found;
    this.within = within;
  }

  /** @type {(code: string, more?: Partial<Difference>) => void} */
  #fail(code, more) {
    const { record, at } = this.within ?? {};
    this.found.push({ code, isFailure: true, record, at, ...more });
  }

  /** @type {(item: Choice, from: number) => Option | undefined} */
  #optionAt({ options }, from) {
    return options.find(({ lines }) =>
      lines.every((line, i) => fits(line, this.shown[from + i])));
  }

  /** @type {(item: Choice | List, at: number) => boolean} */
  #beginsAt(item, at) {
    if ("options" in item) {
      return !!this.#optionAt(item, at)?.lines.length;
    }
    return item.heading
      ? fits(item.heading, this.shown[at])
      : item.parts.some(({ id }) => id === this.shown[at]?.record);
  }

  #takeExtra() {
    const { at, record } = this.shown[this.#next++];
    this.#fail(record ? "unproved" : "words", record ? { at, record } : { at });
  }

  /**
   * Lines that fit nothing further on count as changed; others as left out.
   * @type {(item: Choice, later: (Choice | List)[]) => void}
   */
  #takeWrong({ options: [{ lines }], code }, later) {
    for (const line of lines) {
      const shown = this.shown[this.#next];
      const signed = wordsOf(line);
      if (fits(line, shown)) {
        this.#next++;
      } else if (!shown?.text ||
        later.some((item) => this.#beginsAt(item, this.#next))) {
        this.#fail("left-out", { signed });
      } else {
        const isOfLink = signed === unmarked(shown.text) &&
          shown.at.querySelector("a");
        const problem = code ?? (isOfLink ? "link" : "words");
        this.#fail(problem, { at: shown.at, signed });
        this.#next++;
      }
    }
  }

  /** @type {(item: Choice, later: (Choice | List)[]) => void} */
  #takeChoice(item, later) {
    const option = this.#optionAt(item, this.#next);
    if (!option) {
      this.#takeWrong(item, later);
      return;
    }
    this.#next += option.lines.length;
    const { record } = item;
    const isSaid = this.found.some((each) =>
      each.code === option.gap && each.record === record);
    if (option.gap && !isSaid) {
      this.found.push({ code: option.gap, isFailure: false, record });
    }
  }

  /** @param {List} list */
  #takeList({ heading, parts }) {
    const left = new Map(parts.map((part) => [part.id, part]));
    const hasHeading = !!heading && fits(heading, this.shown[this.#next]);
    this.#next += +hasHeading;
    for (;;) {
      const shown = this.shown[this.#next];
      const part = left.get(shown?.record ?? "");
      if (!part) {
        break;
      }
      this.#next++;
      left.delete(part.id);
      if (shown.look !== (part.look ?? "")) {
        this.#fail("state", { at: shown.at, record: part.id });
      }
      new Walk(shown.inner ?? [], this.found, shown).take(part.items);
    }
    if (heading && hasHeading !== left.size < parts.length) {
      this.#fail(hasHeading ? "words" : "left-out", { signed: heading });
    }
    for (const { id: record, isOptional, gap } of left.values()) {
      if (gap) {
        this.found.push({ code: gap, isFailure: false, record });
      } else if (!isOptional) {
        this.#fail("record-left-out", { at: undefined, record });
      }
    }
  }

  /** @param {Item[]} expected */
  take(expected) {
    const items = expected.flatMap(normal);
    items.forEach((item, i) => {
      const later = items.slice(i + 1);
      const isExtra = () => this.#beginsAt(item, this.#next + 1) &&
        ![item, ...later].some((each) => this.#beginsAt(each, this.#next));
      if (isExtra()) {
        this.#takeExtra();
      }
      if ("options" in item) {
        this.#takeChoice(item, later);
      } else {
        this.#takeList(item);
      }
    });
    while (this.#next < this.shown.length) {
      this.#takeExtra();
    }
  }
}

/** @type {(expected: Item[], shown: Shown[]) => Difference[]} */
export function match(expected, shown) {
  /** @type {Difference[]} */
  const found = [];
  new Walk(shown, found).take(expected);
  return found;
}
