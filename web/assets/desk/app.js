// SPDX-License-Identifier: Apache-2.0
//
// Starts the desk: picks the screen that the address names behind "#", and
// asks the node for changes.
import { importScreen } from "./import/start.js";
import { websiteScreen } from "./import/website.js";
import { importedScreen } from "./import/whole.js";
import { checkSupport } from "./keys/key.js";
import { button, primary } from "./page/controls.js";
import { acts, byId, h } from "./page/dom.js";
import { drawFrame } from "./page/frame.js";
import { dropExpired } from "./page/local.js";
import { onKey } from "./page/shortcuts.js";
import { refresh, show, showCount, showTrouble } from "./page/stage.js";
import { explain, language, t } from "./page/words.js";
import { partnersScreen } from "./partners/partners.js";
import { peopleScreen } from "./people/people.js";
import { settingsScreen } from "./people/settings.js";
import { openSession } from "./session.js";
import { goneScreen } from "./start/moved.js";
import { startScreen } from "./start/welcome.js";
import { allScreen } from "./work/all.js";
import { claimScreen } from "./work/claim.js";
import { quoteScreen } from "./work/quote.js";
import { todayScreen } from "./work/today.js";

const POLL_MS = 1000;

// Requests, readers' reports and expiry don't change the ledger's version.
const FULL_POLL_MS = 10_000;

/**
 * @typedef {import("./session.js").Session} Session
 * @type {Record<string, (session: Session, id: string) => unknown>}
 */
const SCREENS = {
  today: todayScreen,
  all: allScreen,
  quote: quoteScreen,
  judge: (session, id) => claimScreen(session, id, true),
  amend: (session, id) => claimScreen(session, id, true, true),
  claim: claimScreen,
  import: importScreen,
  website: websiteScreen,
  imported: importedScreen,
  partners: partnersScreen,
  people: peopleScreen,
  settings: settingsScreen,
};

/** @type {Session | undefined} */
let session;
let turn = 0;
let isStranded = false;
let seen = { version: -1, time: 0 };
let counted = { time: 0, isRunning: false };

/** Moves the secret of a link out of the address bar. */
function readRoute() {
  const [name, id = ""] = location.hash.slice(1).split("=");
  if (id && name === "code") {
    sessionStorage.setItem("token", id);
    history.replaceState(null, "", "#create");
    return { name: "create", id: "" };
  }
  if (id && (name === "token" || name === "join")) {
    sessionStorage.setItem(name, id);
    history.replaceState(null, "", `#${name}`);
  }
  return { name, id };
}

/** @param {{name: string, id: string}} route */
async function prepare({ name, id }) {
  await checkSupport();
  let opened;
  try {
    opened = await openSession();
    if (!opened) return { name, screen: await startScreen(name) };
  } catch (/** @type {any} */ error) {
    if (error.code === "moved") {
      return { name, screen: await goneScreen(error.room) };
    }
    throw error;
  }
  if (!Object.hasOwn(SCREENS, name)) name = "today";
  dropExpired();
  return { name, opened, screen: await SCREENS[name](opened, id) };
}

/** Nothing waits for the count, and a failure leaves the old one. */
async function recount() {
  if (counted.isRunning) {
    counted.time = 0; // That count may be too old, so the next poll asks again.
    return;
  }
  counted = { time: Date.now(), isRunning: true };
  const inbox = await session?.desk.inbox({ countOnly: true }).catch(() => {});
  counted.isRunning = false;
  if (!session) showCount(0);
  else if (inbox) showCount(inbox.row_count);
}

async function route() {
  const mine = ++turn;
  try {
    const { name, opened, screen } = await prepare(readRoute());
    if (mine !== turn) return;
    [session, isStranded] = [opened, false];
    seen.version = -1;
    drawFrame(name, session?.overview);
    showTrouble(null);
    show(screen);
    recount();
  } catch (/** @type {any} */ error) {
    if (mine !== turn) return;
    byId("main").inert = false;
    if (isStranded && error.code === "offline") return;
    isStranded = error.code === "offline";
    drawFrame("", session?.overview);
    showTrouble(null);
    show(
      h("h1", "", t("failed")),
      h("p", "intro", explain(error)),
      acts(button("failed.retry", route, primary())),
    );
  }
}

async function catchUp() {
  if (isStranded) return route();
  if (!session) {
    return byId("main").querySelector(".live") && refresh();
  }
  const version = await session.desk.version();
  // What arrives behind a dialog must not count as seen, and be approved.
  if (document.querySelector("dialog")) return;
  const time = Date.now();
  const isPending = document.querySelector(".live .pending") !== null;
  const isOld = isPending || time > seen.time + FULL_POLL_MS;
  if (version !== seen.version || isOld) {
    recount();
    if (await refresh()) seen = { version, time };
  }
}

/** @param {any} error */
async function handleFailedPoll(error) {
  if (["revoked", "moved"].includes(error.code)) await route();
  else showTrouble(error);
}

async function poll() {
  const asked = session;
  try {
    if (!document.hidden) await catchUp();
    if (Date.now() > counted.time + FULL_POLL_MS) recount();
  } catch (/** @type {any} */ error) {
    seen.version = -1;
    // A screen that has opened meanwhile knows better, and may be in use.
    if (session === asked) await handleFailedPoll(error);
  }
  setTimeout(poll, POLL_MS);
}

document.documentElement.lang = language;
addEventListener("keydown", onKey);
addEventListener("hashchange", () => {
  // The next screen would wipe out whatever is begun on this one meanwhile.
  byId("main").inert = true;
  route();
});
await route();
setTimeout(poll, POLL_MS);
