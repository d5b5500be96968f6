// SPDX-License-Identifier: Apache-2.0
//
// An import that was signed: its checks, approving it, and taking it back.
import {
  REQUIRED,
  button,
  checkbox,
  primary,
  quietButton,
  textarea,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, fill, h, list, prose, said } from "../page/dom.js";
import { go, watch } from "../page/stage.js";
import { day, problem, section, t, when } from "../page/words.js";
import { ensureRecovery } from "../people/recovery.js";
import { authorOf, badge, claimRow, excerpt } from "../show/finding.js";
import { waitsFor } from "../work/approve.js";
import { removeButton } from "../work/withdraw.js";
import { withProgress } from "./progress.js";
import { siteLink } from "./proposal.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("../core/prepared.js").Watch} Watch */

const PAGE_SIZE = 50;

/** @param {Json} entry Its note begins with the number of its checks. */
const countOf = ({ body }) => parseInt(body?.note) || 0;

/** @param {Json} entry */
const titleOf = (entry) => t("imported", { count: countOf(entry) });

/** @param {Json} entry */
const stateOf = (entry) =>
  entry.state.retraction
    ? t("imported.taken-back")
    : entry.waits_for
      ? waitsFor(entry)
      : t("imported.public");

/** @param {Json} entry Of an import; one of the waiting ones, if it waits. */
export const importRow = (entry) => [
  h("a", { href: `#imported=${entry.id}` }, titleOf(entry)),
  byline(said(authorOf(entry)), when(entry.time), stateOf(entry)),
];

/** @param {Json | null} body Of a verdict, or a source that reports a check. */
const badgeOf = (body) =>
  badge(body?.rating ?? undefined, body?.label ?? body?.desk_word);

/** @param {Json | null} body As above. */
const articleOf = (body) => body?.review_url ?? body?.place?.url;

/**
 * The waiting checks whose articles have left the website.
 * @type {(gone: Json[], step?: (entry: Json) => unknown) => unknown}
 */
const goneView = (gone, step) => gone.length > 0 && [
  h("p", "notice", t("imported.gone")),
  list("claims", gone.map((entry) => [
    entry.claim && claimRow(entry.claim, said(articleOf(entry.body))),
    step && acts(step(entry)),
  ])),
];

/** @type {(desk: Session["desk"], entry: Json) => Promise<unknown>} */
async function checkRow(desk, { claim, body, kind, about }) {
  const replaced = await Promise.all(
    about
      .filter((/** @type {Json} */ { relation }) => relation === "supersedes")
      .map((/** @type {Json} */ { id }) => desk.record(id)),
  );
  const [earlier] = replaced.sort((a, b) => b.lsn - a.lsn);
  const speaker = claim?.body?.speaker;
  return (
    claim && [
      claimRow(
        claim,
        badgeOf(body),
        earlier && [
          h("mark", "", t("import.earlier")),
          " ",
          badgeOf(earlier.body),
        ],
        speaker && t("import.said-by", { name: speaker }),
        body?.published && t("import.checked", { date: day(body.published) }),
        kind === "source" && t("import.as-evidence"),
        siteLink(articleOf(body)),
      ),
      body?.rationale && prose(excerpt(body.rationale)),
    ]
  );
}

/** @type {(session: Session, id: string) => Promise<unknown>} */
async function checkList({ desk }, id) {
  const box = h("div");
  /** @type {Json[]} */
  const entries = [];
  /** @type {unknown[]} */
  const rows = [];
  async function more() {
    const page = await desk.imports({ id, before: entries.at(-1)?.lsn });
    entries.push(...page);
    rows.push(...(await Promise.all(page.map((it) => checkRow(desk, it)))));
    fill(
      box,
      list("claims", rows.filter(Boolean)),
      page.length === PAGE_SIZE && acts(button("imported.more", more)),
    );
  }
  await more();
  return section("imported.checks", box);
}

/**
 * @type {(key: string, entry: Json,
 *   work: (values: Json, watch: Watch) => Promise<void>,
 *   ...fields: unknown[]) => Promise<void>}
 */
async function confirm(key, entry, work, ...fields) {
  const box = h("div");
  /** @type {import("../page/form.js").Plan["send"]} */
  const send = (values) =>
    withProgress(box, (progress) => work(values, progress));
  const words = { count: countOf(entry) };
  if (await ask(key, { send, words }, fields, box)) {
    go(`imported=${entry.id}`, t(`${key}.done`, words));
  }
}

/** @type {(session: Session, entry: Json) => unknown} */
function decisions(session, entry) {
  const { desk, overview: { me } } = session;
  const { id } = entry;
  const approve = async () =>
    (await ensureRecovery(session)) &&
    confirm("imported.approve", entry, (_, it) => desk.approveImport(id, it),
      goneView(await desk.imports({ id, gone: true })));
  const publish = async () =>
    (await ensureRecovery(session)) &&
    confirm("imported.publish", entry, (_, it) => desk.publishImport(id, it),
      goneView(await desk.imports({ id, gone: true })));
  const retract = () =>
    confirm(
      "imported.retract",
      entry,
      ({ reason, erase, all }, it) =>
        desk.retractImport(id, reason, { ...it, erase, all }),
      textarea("reason", "withdraw.reason", { ...REQUIRED, rows: 2 }),
      checkbox("erase", "imported.erase"),
      checkbox("all", "imported.all"),
    );
  const mayRetract =
    me.role === "editor" || (entry.key === me.key && entry.waits_for);
  return acts(
    entry.may_approve && button("imported.approve.do", approve, primary("a")),
    entry.waits_for === "publish" &&
      me.may_publish &&
      button("imported.publish.do", publish, primary("p")),
    mayRetract &&
      !entry.state.retraction &&
      quietButton("imported.retract.do", retract),
  );
}

/** @type {(session: Session, id: string) => Promise<unknown>} */
export async function importedScreen(session, id) {
  const { desk } = session;
  const live = await watch(async () => {
    const { waiting } = await desk.overview({ wholeImports: true });
    const entry = waiting.find((/** @type {Json} */ it) => it.id === id);
    return entry
      ? { ...entry, gone: await desk.imports({ id, gone: true }) }
      : desk.record(id);
  });
  if (live.data.kind !== "import") throw problem("not-found");
  return [
    h("h1", "", titleOf(live.data)),
    live.part((entry) => [
      h("p", "intro", byline(said(authorOf(entry)), when(entry.time))),
      h("p", "notice", stateOf(entry)),
      goneView(entry.gone ?? [], (check) =>
        removeButton(session, "imported.gone.do", check)),
      decisions(session, entry),
    ]),
    await checkList(session, id),
  ];
}
