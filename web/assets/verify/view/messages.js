// SPDX-License-Identifier: Apache-2.0
//
// Fills in messages, for the verifier and the desk app.

/**
 * With a count, the message for its plural category is taken, such as
 * "key.few". The message "key" stands for the category "other".
 * @param {string} language
 * @param {Record<string, string>} messages
 * @param {(text: string) => string} show Prepares a placeholder's value.
 * @returns {(key: string, values?: Record<string, unknown>) => string}
 */
export function translator(language, messages, show = String) {
  const rules = new Intl.PluralRules(language);
  return (key, values = {}) => {
    const { count } = values;
    const plural =
      typeof count === "number" && messages[`${key}.${rules.select(count)}`];
    return (plural || (messages[key] ?? key)).replace(/{(\w+)}/g, (_, name) =>
      show(String(values[name] ?? "")),
    );
  };
}
