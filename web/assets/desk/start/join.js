// SPDX-License-Identifier: Apache-2.0
//
// Joining a desk: with a new key, or with the key file of another device.
import { isSealed, openKey } from "../keys/file.js";
import { signerOf } from "../keys/key.js";
import { forgetKeys, keep } from "../keys/store.js";
import {
  FIRST, copyBox, folded, input, password, quietButton, select, submit,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { form } from "../page/form.js";
import { sheet } from "../page/frame.js";
import { go, watch } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import {
  makeIdentity, openRoot, readSmall, rootFields,
} from "../people/keyforms.js";
import { membersOf, node } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../keys/store.js").Identity} Identity */

/** @type {(identity: Identity, how: Json) => Promise<void>} */
async function request(identity, how) {
  const signer = signerOf(identity.key);
  const ticket = await node.askToJoin({ signer, name: identity.name, ...how });
  await keep("identity", { ...identity, ticket });
  sessionStorage.removeItem("join");
  go("today");
}

/** @returns {Promise<{teams: Json[], secret?: string}>} */
async function whereToJoin() {
  const secret = sessionStorage.getItem("join");
  if (!secret) return node.hello();
  try {
    const { team, team_name } = await node.invitation(secret);
    return { secret, teams: [{ id: team, name: team_name }] };
  } catch (/** @type {any} */ error) {
    if (error.code === "bad-invitation") sessionStorage.removeItem("join");
    throw error;
  }
}

export async function joinScreen() {
  const { teams, secret } = await whereToJoin();
  if (teams.length === 0) throw problem("off");
  /** @type {{typed: string, identity: Identity} | undefined} */
  let made;
  /** @param {Json} values */
  async function send(values) {
    // An invitation is for one key, so a retry must not make another.
    const typed = JSON.stringify(values);
    if (made?.typed !== typed) {
      made = { typed, identity: await makeIdentity(values) };
    }
    await request(made.identity, { secret, team: values.team ?? teams[0].id });
  }
  const body = form(
    { send },
    teams.length > 1 &&
      select("team", "join.team", teams.map(({ id, name }) => [id, name])),
    input("name", "key.name", { ...FIRST, autocomplete: "name" }),
    acts(submit("join.do")),
  );
  const desk = (teams.length === 1 && teams[0].name) || t("join.some");
  return sheet("join", { desk }, body);
}

export function deviceScreen() {
  /** @param {Json} values */
  async function send(values) {
    const bytes = await readSmall(values.file);
    const key = await openKey(bytes, values.passphrase);
    /** @type {Json[]} */
    const grants = await node.grantsOf(key.publicKey);
    const known = grants.find((grant) => !grant.is_root);
    if (!known) throw problem(grants[0] ? "root-key" : "no-member", "file");
    const desk = await node.login(signerOf(key), known.grant);
    const name = (await desk.overview()).me.name ?? t("member");
    const file = isSealed(bytes) ? bytes : undefined;
    await request({ key, name, file }, { team: known.team });
  }
  const body = form(
    { send },
    input("file", "file.key", { type: "file", ...FIRST }),
    password("passphrase", "device.passphrase"),
    acts(submit("form.next")),
  );
  return sheet("device", {}, body);
}

/**
 * A root key holder admits their own device, since nobody else may be able to.
 * @param {Json} ticket
 */
async function selfAdmission({ team, key }) {
  /** @param {Json} values */
  async function send(values) {
    const { signer, grant } = await openRoot(values, team);
    const desk = await node.login(signer, grant);
    const member = membersOf((await desk.overview()).team).find(
      (each) => each.isActive && each.key === key,
    );
    if (!member) throw problem("no-member");
    const name = member.name ?? t("member");
    const { role, signoffs } = member;
    await desk.admit(signer, { key, name }, { role, signoffs });
  }

  const admit = acts(submit("waiting.admit"));
  return folded("recover.self", form({ send }, await rootFields(), admit));
}

/** @param {Identity} identity Has a ticket. */
export async function waitingScreen({ ticket, ...identity }) {
  // This screen goes on asking until the next one has loaded.
  let isAdmitted = false;
  const live = await watch(async () => {
    const { state, grant } = await node.answerTo(ticket);
    if (grant && !isAdmitted) {
      await keep("identity", { ...identity, grant });
      isAdmitted = true;
      go("today", t("waiting.done", { name: identity.name }));
    }
    return state === "declined" ? "waiting.declined" : "waiting.open";
  });
  async function startOver() {
    if (await ask("waiting.cancel", { send: forgetKeys })) go("today");
  }
  /** @param {string} key */
  const answer = (key) =>
    h("p", key === "waiting.open" ? "said" : "notice", t(key));
  const text = copyBox("waiting.request", ticket.text, 4);
  return sheet(
    "waiting",
    {},
    h("p", "fingerprint", ticket.check),
    h("div", { role: "status" }, live.part(answer)),
    !ticket.is_delivered && text,
    ticket.is_delivered && folded("waiting.elsewhere", text),
    ticket.known.length > 0 && (await selfAdmission(ticket)),
    acts(quietButton("waiting.cancel", startOver)),
  );
}
