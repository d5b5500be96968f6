// SPDX-License-Identifier: Apache-2.0
//
// Who else had a verdict or saved page, and two histories.
import { toHex } from "../../bytes.js";
import { idOf } from "../../id.js";
import { historiesOf, rivalsOf } from "../../rules/witnesses.js";
import { datingWords, witnessWords } from "../words.js";
import { link, signed } from "./page.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Page } from "./page.js" */

// A room names so many at most.
const WITNESSES_MAX = 4;

/**
 * A page from before the last receipts came has fewer lines.
 * @type {(page: Page, record?: SignedRecord) => Item}
 */
export function witnesses({ say, setting }, record) {
  const found = record &&
    setting.witnessed.find(({ id }) => id === idOf(record));
  if (!found) {
    return false;
  }
  const listed = setting.isFile ? found.witnesses : [];
  const all = listed.map((each) => witnessWords(say, each, signed));
  const remarks = /** @type {const} */ (["older", "late"])
    .flatMap((dating) => datingWords(say, { ...found, dating }));
  const older = [];
  for (let count = Math.min(all.length, WITNESSES_MAX); count >= 0; count--) {
    const some = Array(count).fill(all);
    older.push(...(found.dating ? [[...some, remarks]] : []), some);
  }
  const options = [
    { lines: [...all, ...datingWords(say, found)] },
    ...older.map((lines) => ({ lines, gap: "older" })),
  ];
  return { options };
}

/**
 * Where their seq differs, only whole logs show that two verdicts are on
 * different branches.
 * @type {(page: Page, verdict: SignedRecord) => Item}
 */
export function histories({ say, rules }, verdict) {
  const others = rivalsOf(rules, verdict).map((other) =>
    link(`#${idOf(other)}`, say("histories.other")));
  const groups = toHex(verdict.signature).replace(/.{16}/g, " $&");
  if (others.length === 0) {
    return false;
  }
  const lines = [
    say("histories"),
    others.map((other) => `${say("histories.text")} ${other}`),
    say("histories.signature") + groups,
  ];
  const isProven = historiesOf(rules).includes(idOf(verdict));
  return {
    options: [{ lines, gap: "histories" }, { lines: [] }]
      .slice(0, isProven ? 1 : 2),
  };
}
