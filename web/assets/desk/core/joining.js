// SPDX-License-Identifier: Apache-2.0
//
// Requests to join a desk. The key signs its own request, so a node can't give
// a key another name. The fingerprint reveals a key of the node's own.
import { fromBase64, fromHex, toBase64, toUtf8 } from "../../verify/bytes.js";
import { verifySignature } from "../../verify/ed25519.js";
import { sigStructure } from "../../verify/record.js";
import { ignoring } from "./error.js";
import * as input from "./input.js";
import { keyOf, statement } from "./seal.js";

/** @import { Json } from "./evidence.js" */
/** @import { Signer } from "./seal.js" */
/** @import { Wire } from "./wire.js" */
/** @typedef {Awaited<ReturnType<typeof askToJoin>>} Ticket */

const PURPOSE = "assay-join/1";

/**
 * 80 bits of a key, in four groups.
 * @param {string} key
 */
const fingerprintOf = (key) => key.slice(4, 20).replace(/.{4}\B/g, "$& ");

/** @type {(wire: Pick<Wire, "call">, key: string) => Promise<Json[]>} */
export const grantsOf = async (wire, key) =>
  (await wire.call("grants", { key })).grants;

/**
 * @param {Wire} wire
 * @param {{signer: Signer, name: string, secret?: string, team?: string}} who
 */
export async function askToJoin(wire, { signer, secret, ...who }) {
  const name = input.required("name", input.name("name", who.name));
  /** @type {string} */
  const team = who.team ?? (await wire.call("invitation", { secret })).team;
  const request = await statement(signer, PURPOSE, { team, name });
  const grants = await grantsOf(wire, request.key);
  const sent = wire.call("join", { ...request, secret });
  const answer = await (secret ? sent : sent.catch(ignoring("bad-invitation")));
  return {
    team,
    key: request.key,
    check: fingerprintOf(request.key),
    text: toBase64(toUtf8(JSON.stringify(request))),
    is_delivered: answer !== undefined,
    known: grants.map(({ grant }) => String(grant)),
  };
}

/**
 * @type {(wire: Wire, ticket: Ticket) =>
 *   Promise<{state: string, grant: string | null}>}
 */
export async function answerTo(wire, { key, team, known, ...ticket }) {
  /** @type {{grants: Json[], has_asked: boolean}} */
  const answer = await wire.call("grants", { key, team });
  const found = answer.grants.find(
    (each) => each.team === team && !known.includes(each.grant),
  );
  if (found) {
    return { state: "admitted", grant: found.grant };
  }
  const isOpen = answer.has_asked || !ticket.is_delivered;
  return { state: isOpen ? "waiting" : "declined", grant: null };
}

/**
 * Undefined unless the key has signed this request to this team.
 * @param {Json} given From the node, or the text of a ticket.
 * @param {Json} team As assay-team/1.
 */
export function openRequest(given, team) {
  try {
    const request = typeof given === "string"
      ? JSON.parse(new TextDecoder().decode(fromBase64(given)))
      : given;
    const bytes = fromHex(input.hex(request.key));
    const message = sigStructure(bytes, toUtf8(request.text), PURPOSE);
    const said = JSON.parse(request.text);
    const key = keyOf(bytes);
    const grant = team.grants.find(
      (/** @type {Json} */ one) => one.key === key && one.state === "in-force",
    );
    const isGood = said.team === team.id &&
      verifySignature(bytes, message, fromBase64(request.signature));
    return !isGood ? undefined : {
      key,
      name: input.required("name", input.name("name", said.name)),
      check: fingerprintOf(key),
      role: String(grant?.role ?? given.role ?? "checker"),
      is_member: grant !== undefined,
      time: given.time ?? null,
    };
  } catch {
    return undefined;
  }
}
