// SPDX-License-Identifier: Apache-2.0
//
// The button that asks other rooms for a second opinion, and their answer.
import { roomsOf, secondOpinion } from "../opinion.js";
import { PROOF_MAX, readProof } from "../proof.js";
import { unlessRefused } from "../refusal.js";
import { download } from "./download.js";
import { element, findingWords, isolated } from "./words.js";

/** @import { Say } from "./words.js" */

const PATIENCE_MS = 15_000;

/** @param {string} room */
const hostOf = (room) => room.split("/")[2];

/** @type {(text: string, look?: string) => Element} */
const line = (text, look = "") => element("p", { class: look }, text);

/** @param {Uint8Array} proof */
const lacksClaimText = (proof) => unlessRefused(() => {
  const { claim, records } = readProof(proof);
  return !records.get(claim)?.body;
});

/**
 * Another desk's verdict keeps the page of a claim that was taken down, and
 * that page's proof may lack the takedown of another wording.
 * @type {(root: string, claim: string) =>
 *   Promise<{answer: Uint8Array | string, takedown?: Uint8Array}>}
 */
export async function ask(root, claim) {
  /** @param {string} what */
  const get = (what) =>
    download(`${root}api/v1/claims/${claim}/${what}`, PROOF_MAX, PATIENCE_MS);
  try {
    const proof = await get("proof");
    if (proof && lacksClaimText(proof)) {
      const takedown = await get("takedown").catch(() => undefined);
      return { answer: proof, takedown };
    }
    const answer = proof ?? await get("revocation") ?? await get("takedown");
    return { answer: answer ?? "no-claim" };
  } catch {
    return { answer: "unreachable" };
  }
}

/**
 * @param {Say} say
 * @param {string[]} rooms
 * @param {(Uint8Array | string)[]} answers A text says why there is none.
 * @param {ReturnType<typeof secondOpinion>} opinion
 */
function tellRooms(say, rooms, answers, opinion) {
  return rooms.flatMap((room, i) => {
    const [text, judged] = [hostOf(room), opinion.answers[i]];
    const why = typeof answers[i] === "string" ? answers[i] : "wrong";
    return [
      line(say(`opinion.${judged ? "answered" : why}`, { text })),
      ...(judged?.unconfirmed ?? []).map(({ name = say("team.unnamed") }) =>
        line(say("opinion.unconfirmed", { text, name: isolated(name) }),
          "gap")),
      ...(judged?.late.length
        ? [line(say("opinion.late", { text }), "gap")]
        : []),
    ];
  });
}

/** @type {(say: Say, opinion: ReturnType<typeof secondOpinion>) =>
 *   Element[]} */
function tellResult(say, opinion) {
  const { answers, leftOut, remarks, takenDown, histories, headline } = opinion;
  if (!answers.some(Boolean)) {
    return [line(say("opinion.none"), "gap")];
  }
  const word = isolated(findingWords(say, headline)[0]);
  /** @type {(key: string, name?: string) => string} */
  const about = (key, name = say("team.unnamed")) =>
    say(key, { name: isolated(name) });
  const down = takenDown.map(({ isSigned, name }) =>
    line(about(isSigned ? "opinion.taken-down" : "opinion.withheld", name)));
  const faults =
    new Set(leftOut.map(({ what, name }) => about(`opinion.${what}`, name)));
  if (leftOut.length === 0) {
    const told = remarks.map(({ name }) => about("opinion.remark", name));
    return [...down, ...[...new Set(told.length ? told : [say("opinion.same")])]
      .map((text) => line(text))];
  }
  return [
    ...down,
    ...[...faults].map((text) => line(text, "failure")),
    ...(histories.length > 0 ? [line(say("did.histories"), "gap")] : []),
    line(say("opinion.together", { word })),
  ];
}

/**
 * Nothing is fetched before the reader presses the button.
 * @param {Say} say
 * @param {Uint8Array} proof It has been verified.
 * @param {string} claim
 * @param {() => void} alarm Called if the proof has left something out.
 */
export function offerOpinion(say, proof, claim, alarm) {
  const rooms = roomsOf(proof);
  const title = element("h3", {}, say("opinion"));
  const told = element("div", { role: "status" });
  const box = element("div", { class: "check-opinion" }, title);
  if (rooms.length === 0) {
    box.append(line(say("opinion.nobody")));
    return box;
  }
  const button = element("button", {}, say("opinion.ask"));
  button.onclick = async () => {
    told.replaceChildren(
      element("progress", { "aria-label": say("result.busy") }));
    const asked = await Promise.all(rooms.map((room) => ask(room, claim)));
    const answers = asked.map(({ answer }) => answer);
    const files = answers.map((answer) =>
      (typeof answer === "string" ? new Uint8Array() : answer));
    const takedowns = asked.flatMap(({ takedown }) => takedown ?? []);
    const opinion = secondOpinion(proof, [...files, ...takedowns]);
    told.replaceChildren(
      ...tellRooms(say, rooms, answers, opinion), ...tellResult(say, opinion));
    if (opinion.leftOut.length > 0) {
      alarm();
    }
  };
  const hosts = [...new Set(rooms.map(hostOf))].join(", ");
  box.append(line(say("opinion.text", { text: hosts })), button, told);
  return box;
}
