// SPDX-License-Identifier: Apache-2.0
//
// What a member has said about a file or a website: the lines of a map
// (importing.md). The desk keeps them in a note, for the next import. Those
// about single articles stay in this browser, since a note would outlive the
// erasure of their check.
//
// The rows that got one answer are a group with that answer as its name:
// "rows headlines skip = CODE CODE" and "answer headlines skip = skip".
import { ignoring } from "../core/error.js";
import { dropUnsent, keepUnsent, unsent } from "../page/local.js";
import { notesOf } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */

// These are about one set of rows, and about one article.
const PASSING = /^(answer|rows) ((wording|shuffled|changes) |\w+ withdraw$)/;
const OF_ARTICLE = /^(?:claim|rating|link|note|update) (http.*)/;
const STANDING =
  /^answer (headlines|ratings|sites|future|address)(?: always)?$/;
// The rows of these groups raise no question once they are signed.
const SIGNED = / import$|^rows unrated (?!skip)/;
// The codes of rows that fit into a note beside the other lines.
const CODES_MAX = 800;

/** @param {string} text */
const oneLine = (text) => text.replace(/[\r\n]+/g, " ");

export class ImportMap {
  /**
   * @param {import("../session.js").Session} session
   * @param {string} name Of the file, or the website's address.
   */
  constructor({ desk, overview }, name) {
    const note = notesOf(overview, "import-map").findLast(
      ({ value }) => value?.name === name && Array.isArray(value.lines),
    );
    this.desk = desk;
    this.team = overview.team.id;
    this.name = name;
    this.localName = `articles/${encodeURIComponent(name)}/`;
    /** @type {string | undefined} */
    this.note = note?.id;
    /** @type {Map<string, string>} Each value by what stands before "=". */
    this.values = new Map(note?.value.lines.filter(Array.isArray));
    this.kept = JSON.stringify(this.lasting());
    for (const [key, value] of unsent(this.localName)?.lines ?? []) {
      this.set(key, value);
    }
  }

  /** @param {string} key */
  get(key) {
    return this.values.get(oneLine(key));
  }

  /**
   * Of two lines, the later counts.
   * @param {string} key
   * @param {string} value An empty one removes the line.
   */
  set(key, value) {
    const line = oneLine(key);
    this.values.delete(line);
    if (value) this.values.set(line, oneLine(value));
  }

  /** @type {(question: Json, rows: Json[], answer: string) => void} */
  moveRows({ doubt, answers }, rows, answer) {
    const codes = new Set(rows.map(({ key }) => key.split(" ")[1]));
    rows.forEach(({ key }) => this.set(`answer ${key}`, ""));
    for (const each of answers) {
      const name = `${doubt} ${each}`;
      const old = this.get(`rows ${name}`)?.split(" ") ?? [];
      const kept = old.filter((code) => !codes.has(code));
      const all = each === answer ? [...codes, ...kept] : kept;
      this.set(`rows ${name}`, all.join(" "));
      this.set(`answer ${name}`, all.length > 0 ? each : "");
    }
  }

  /** @param {Json} question An answer to all its rows becomes one to each. */
  spellOut(question) {
    const whole = `answer ${question.key}`;
    const before = this.get(whole);
    if (before) {
      const covered = question.rows.filter(
        (/** @type {Json} */ row) => (row.answer ?? before) === before,
      );
      this.moveRows(question, covered, before);
      this.set(whole, "");
    }
  }

  /** @type {(question: Json, rows: Json[], answer: string) => void} */
  answer(question, rows, answer) {
    // A line for the whole question would overrule the groups.
    this.spellOut(question);
    const isWhole =
      rows.length > CODES_MAX &&
      question.omitted_rows === 0 &&
      !this.importsAlways(question);
    if (isWhole) this.set(`answer ${question.key}`, answer);
    else this.moveRows(question, rows, answer);
  }

  /**
   * Such a question needs an answer for each row. One for the whole would lapse
   * with the next new row, and the rows that it left out would be imported.
   * @param {Json} question
   */
  importsAlways({ doubt }) {
    return this.standing().get(doubt) === "import";
  }

  /** The answer for later rows, by doubt. */
  standing() {
    const answers = new Map();
    for (const [key, value] of this.values) {
      const [, doubt] = STANDING.exec(key) ?? [];
      if (doubt) answers.set(doubt, value);
    }
    return answers;
  }

  lines() {
    return [...this.values].map(([key, value]) => `${key} = ${value}`);
  }

  /**
   * Rows that are signed give way first. If others do, so does an "always"
   * that would import them.
   */
  lasting() {
    const lines = [...this.values].filter(
      ([key]) => !PASSING.test(key) && !OF_ARTICLE.test(key),
    );
    /** @param {string[]} line */
    const rank = ([key]) => Number(SIGNED.test(key));
    const groups = lines.filter(([key]) => key.startsWith("rows "));
    const forgotten = new Set();
    let room = CODES_MAX;
    for (const line of groups.sort((a, b) => rank(a) - rank(b))) {
      const [, doubt, answer] = line[0].split(" ");
      const all = line[1].split(" ");
      const codes = all.slice(0, room);
      if (all.length > room && answer !== "import") forgotten.add(doubt);
      line[1] = codes.join(" ");
      room -= codes.length;
    }
    return lines.filter(([key, value]) =>
      value === "import" ? !forgotten.has(STANDING.exec(key)?.[1]) : value,
    );
  }

  /** @param {Json[]} checks Keeps the lines about their articles only. */
  narrowTo(checks) {
    const urls = checks.flatMap(({ url, links }) => [
      url,
      ...links.map((/** @type {Json} */ link) => link.url),
    ]);
    for (const key of this.values.keys()) {
      const [, url] = OF_ARTICLE.exec(key) ?? [];
      if (url && !urls.includes(url)) this.values.delete(key);
    }
    const lines = [...this.values].filter(([key]) => OF_ARTICLE.test(key));
    if (lines.length > 0) keepUnsent(this.localName, { lines });
    else dropUnsent(this.localName);
  }

  async keep() {
    const lines = this.lasting();
    if (JSON.stringify(lines) === this.kept) return;
    const old = this.note;
    const value = { name: this.name, lines };
    this.note = await this.desk.note("import-map", this.team, value);
    this.kept = JSON.stringify(lines);
    if (old) {
      await this.desk.retract(old, "Replaced.").catch(ignoring("forbidden"));
    }
  }
}
