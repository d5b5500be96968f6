// SPDX-License-Identifier: Apache-2.0
//
// A ledger with all that pages can show: the sample thread and invented claims.
import { execFile } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { assay, newLedger, scratch, serve, source } from "../../driver/index.js";

export const MARKUP =
  `</title></textarea><img src=x onerror="window.hit=1">` +
  `'><script>window.hit=1</script>&amp;{}{language}`;
export const ARABIC = "يحظر القانون الجديد جميع صادرات البطاريات.";
export const HINDI = "नया क़ानून बैटरियों के सभी निर्यात पर रोक लगाता है।";
export const POST_URL = "https://social.example/posts/4711";

const DESKS = ["Harbor", "Inland", "Coast", "Valley"];
const POST = `<!doctype html><title>Town Gazette</title>
  <body style="font: 36px sans-serif; margin: 3em"><h1>Town Gazette</h1>
  <p>Commuters beware. The harbor bridge will close for ten years. Pass it on.`;
const desk = (name) => `${name} Desk (sample)`;
const verdict = (name, rating, rationale, more) => ({
  team: desk(name),
  rating,
  rationale,
  ...more,
});

const inOtherScripts = () => [
  {
    key: "arabic",
    text: ARABIC,
    lang: "ar",
    speaker: "حساب مجهول",
    said: "2025-10-09",
    places: [{ url: POST_URL }],
    verdicts: [
      verdict("Inland", "false", "يشترط القانون ترخيصًا ولا يحظر التصدير.", {
        lang: "ar",
        label: "خطأ",
      }),
    ],
  },
  {
    key: "hindi",
    text: HINDI,
    lang: "hi",
    verdicts: [
      verdict("Coast", "misleading", "क़ानून केवल लाइसेंस माँगता है।", {
        lang: "hi",
        label: "भ्रामक",
      }),
    ],
  },
];

/** The claim that the figures are for: 10 sources, 4 verdicts. */
function usualClaim() {
  const sources = Array.from({ length: 10 }, (_, i) => ({
    key: `report-${i}`,
    stance: ["context", "supports", "refutes"][i % 3],
    url: `https://port.example/reports/${2015 + i}`,
    note: `The port's annual report for ${2015 + i}, with cargo by weight.`,
  }));
  const why =
    "The number of containers doubled between 2015 and 2024. By weight, " +
    "cargo grew by a third, because the port lost most of its coal trade.";
  return {
    key: "usual",
    text: "Cargo at the port has doubled in ten years.",
    lang: "en",
    sources,
    verdicts: ["mixed", "mostly-true", "misleading", "mixed"].map((rating, i) =>
      verdict(DESKS[i], rating, why, {
        cites: sources.slice(2 * i, 2 * i + 3).map(({ key }) => key),
      }),
    ),
  };
}

/** As ledger.run, but this process can answer requests meanwhile. */
export const runBesideServer = (ledger, ...words) =>
  promisify(execFile)(assay, ["--ledger", ledger.folder, ...words]);

export function load(ledger, manifest) {
  const head = { format: "assay-manifest/1", team: desk("Harbor") };
  const file = join(scratch, "manifest.json");
  const captures = manifest.captures?.map((each) => ({ whole: true, ...each }));
  fs.writeFileSync(file, JSON.stringify({ ...head, ...manifest, captures }));
  const lines = ledger.run("load", file).split("\n");
  const named = lines.map((line) => line.split(/\s+/));
  return Object.fromEntries(named);
}

function addCorrection({ as, ids }) {
  const add = (...words) =>
    as("Coast")(
      ...["verdict", "add", ids["ai-roi-95"], "--cite", ids["study-summary"]],
      ...words,
    );
  const first = add("--rating=mixed", "--rationale=The study exists.");
  const objection = as("Valley")(
    ...["challenge", first],
    "--reason=“Mixed” reads as if half of the claim were right.",
  );
  as("Coast")("carry", objection, "--note=The objection is right.");
  add(
    ...["--rating=misleading", "--supersedes", first],
    "--headline=One small study does not speak for all companies",
    "--rationale=The claim turns a small study of generative AI into a " +
      "fact about all US companies. (Model-written sample.)",
    "--correction=We first rated this “mixed”.",
  );
}

/** A page with its picture, checked by a member and approved by an editor. */
export async function addPost({ ledger, as, ids }) {
  const site = await serve((request, response) => {
    response.setHeader("Content-Type", "text/html").end(POST);
  });
  const { stdout } = await runBesideServer(
    ledger,
    ...["capture", site, "--as=Valley", "--browser", "--allow-private"],
  );
  const text = "The harbor bridge will close for ten years.";
  ids.post = as("Valley")(
    ...["claim", "add", "--text", text, "--quote", text],
    ...["--capture", stdout.match(/capture1\w+/)[0]],
  );
  const key = ledger.run("key", "new", "--name=member", "--no-passphrase");
  as("Valley")("team", "profile", "--hold=yes");
  as("Valley")(
    ...["team", "member", key.match(/key1\w+/)[0], "--name=Private Name"],
    ...["--role=checker", "--signoffs=1"],
  );
  const add = (claim, why) =>
    as("member")("verdict", "add", claim, "--rating=false", "--rationale", why);
  as("Valley")("endorse", add(ids.post, "The bridge closes for ten days."));
  add(ids.hindi, "Private draft");
}

/** Markup in every field, a reversed text, and the longest word. */
export function addHostile({ ledger, as, ids }) {
  ledger.run("key", "new", "--name=odd", "--no-passphrase");
  const team = as("odd")(
    ...["team", "found", "--hold=no", "--no-passphrase", "--name", MARKUP],
    "--contact=javascript:window.hit=1",
  );
  const place = { capture: "oddPage", quote: MARKUP };
  const url = "https://paper.example/'onmouseover='window.hit=1";
  const word = "W".repeat(16384);
  const verdicts = (rationale, key) => [
    { key, rating: "false", label: MARKUP, rationale, review_url: url },
  ];
  fs.writeFileSync(join(scratch, "odd.txt"), `Before. ${MARKUP} After.`);
  const named = load(ledger, {
    team,
    captures: [{ key: "oddPage", file: "odd.txt", title: MARKUP, url }],
    claims: [
      {
        key: "odd",
        text: `${MARKUP} a\u202eeslaf`,
        speaker: MARKUP,
        topics: ['"><img>'],
        places: [place],
        sources: [{ ...place, stance: "context", note: MARKUP }],
        verdicts: verdicts(MARKUP, "oddVerdict"),
      },
      { key: "long", text: word, verdicts: verdicts(word) },
    ],
    challenges: [{ on: "oddVerdict", reason: MARKUP }],
    links: [{ from: "odd", to: "long", relation: "part-of", note: MARKUP }],
  });
  Object.assign(ids, named, { oddTeam: team });
  ledger.run("room", "release", ids.oddPage);
}

/** as("Harbor")("claim", "add", ...) returns the id of the new record. */
export function makeNewsroom() {
  const ledger = newLedger("newsroom");
  const as =
    (key) =>
    (...words) =>
      ledger.run(...words, "--as", key).match(/\w+1\w{58}/g)?.at(-1);
  const ids = {};
  for (const name of DESKS) {
    ledger.run("key", "new", "--name", name, "--no-passphrase");
    ids[name] = as(name)(
      ...["team", "found", "--hold=no", "--name", desk(name), "--no-passphrase"],
      `--contact=checks@${name.toLowerCase()}.example`,
    );
  }
  const sample = join(source, "samples/rare-earths-thread");
  const thread = JSON.parse(fs.readFileSync(join(sample, "manifest.json")));
  for (const { file } of thread.captures) fs.copyFileSync(join(sample, file), join(scratch, file));
  thread.claims.unshift(...inOtherScripts(), usualClaim());
  Object.assign(ids, load(ledger, thread));
  addCorrection({ as, ids });
  return { ledger, as, ids };
}
