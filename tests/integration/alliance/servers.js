// SPDX-License-Identifier: Apache-2.0
//
// Servers with a public address, the desks on them, and what readers see there.
import { client, draft, founding, logIn, newKey } from "../desk/support.js";
import { formatId } from "../../../web/assets/verify/id.js";
import { freePort } from "../../driver/http.js";
import { getJson, newHost, until } from "../../driver/index.js";

/** By default it may call the others, which are on the loopback. */
export const newServer = (name, config = "[network]\nprivate-links = yes") =>
  newHost(name, config);

export const codeOf = (link) => new URL(link).hash.split("=")[1];

export async function newDesk(server, name) {
  const said = founding(codeOf(server.ledger.run("host", "invite")), name, 0);
  const { team, grant } = await client(server.node).found(said);
  const ann = await logIn(server.node, { signer: said.founder, grant });
  const link = server.url + (await ann.overview()).room_folder;
  return { ...server, server, name, team, root: said.root, ann, link };
}

/** Entries for a roster, at whose address nothing answers. */
export async function absentDesks(count) {
  const address = `http://127.0.0.1:${await freePort()}/`;
  const newId = (type) => formatId(type, Buffer.from(newKey().publicKey).toString("hex"));
  return Array.from({ length: count }, () => ({ id: newId("team"), node: newId("node"), address }));
}

/** Publishes a check of a new claim, and returns the claim. */
export async function publish({ ann }, text) {
  const { claim, verdict } = await draft(ann, text);
  await ann.publish(verdict);
  return claim;
}

/** Publishes a verdict on another desk's claim, once that has arrived. */
export async function judge({ ann }, claim, rating) {
  await until("the claim", async () => (await ann.record(claim).catch(() => null))?.body);
  await ann.chain(claim);
  return (await ann.verdict({ claim, rating, rationale: "So.", publish: true })).id;
}

/** The names of the desks that a room counts, sorted. */
export const counted = async ({ link }) =>
  (await getJson(`${link}api/v1/teams.json`)).teams.map(({ name }) => name).sort().join();

export const counts = (desk, names) =>
  until(`${desk.name} counts ${names}`, async () => (await counted(desk)) === names);

export const standing = async ({ link }, claim) =>
  (await getJson(`${link}api/v1/claims/${claim}/chain.json`)).standing?.name;

export const stands = (desk, claim, word) =>
  until(`${word} at ${desk.name}`, async () => (await standing(desk, claim)) === word);
