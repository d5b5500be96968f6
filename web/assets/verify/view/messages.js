// SPDX-License-Identifier: Apache-2.0
//
// Fills in messages, for the verifier and the desk app.

/** @type {Record<string, string>} */
const CATEGORIES = { z: "zero", o: "one", t: "two", f: "few", m: "many" };

/**
 * A room names the category of each count below 200 by a letter, since its
 * rules may differ from the browser's.
 * @type {(language: string, letters?: string) => (count: number) => string}
 */
function pluralRule(language, letters) {
  if (letters) {
    return (n) => CATEGORIES[letters[n < 200 ? n : 100 + (n % 100)]] ?? "other";
  }
  const rules = new Intl.PluralRules(language);
  return (count) => rules.select(count);
}

/**
 * With a count, the message for its plural category is taken, such as
 * "key.few". The message "key" stands for the category "other".
 * @param {string} language
 * @param {Record<string, string>} messages
 * @param {(text: string) => string} show Prepares a placeholder's value.
 * @returns {(key: string, values?: Record<string, unknown>) => string}
 */
export function translator(language, messages, show = String) {
  const categoryOf = pluralRule(language, messages["language.plurals"]);
  return (key, values = {}) => {
    const { count } = values;
    const plural =
      typeof count === "number" && messages[`${key}.${categoryOf(count)}`];
    return (plural || (messages[key] ?? key)).replace(/{(\w+)}/g, (_, name) =>
      show(String(values[name] ?? "")),
    );
  };
}
