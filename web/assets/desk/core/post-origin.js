// SPDX-License-Identifier: Apache-2.0
//
// What is signed about a post beside its words (records.md, 12.10).
import { mapOf } from "./drafts.js";
import * as input from "./input.js";

/** @import { Json } from "./evidence.js" */

/** A record's time needs a zone. @param {string} [time] */
export const signedDate = (time) =>
  input.date("said", time?.replace(/T[^Z+-]*$/, ""));

/**
 * A copy's origin has no host and no times, which may reveal the sender.
 * @type {(origin?: Json) => Json}
 */
export const withoutSender = (origin) =>
  ({ ...origin, served_by: null, first_seen: null, edited_at: null });

/**
 * A capture's field for a post's origin of json.md; nothing if that is empty.
 * @param {Json} [origin]
 */
export function originField(origin = {}) {
  const fields = Object.entries({
    1: input.name("url", origin.served_by),
    2: signedDate(origin.first_seen),
    3: signedDate(origin.edited_at),
    4: origin.is_edited,
    5: origin.is_translated,
    6: origin.is_forwarded,
    7: origin.attachment_count,
  }).filter(([, value]) => value);
  return fields.length > 0 ? mapOf(Object.fromEntries(fields)) : undefined;
}
