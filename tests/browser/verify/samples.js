// SPDX-License-Identifier: Apache-2.0
//
// Adds to the newsroom claims whose pages have every text that a page can have.
import { encode } from "../../../web/assets/verify/cbor-write.js";
import { formatId, parseId } from "../../../web/assets/verify/id.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { KEYS, hash, map, seal } from "../../conformance/verify/making.js";
import { load } from "../pages/newsroom.js";
import { save } from "./story.js";

const DRAFTED = "Tim Miller (9) broke the dam.";

const ORIGIN = {
  1: "mirror.example", 2: "2025-03-12T09:10:01Z", 3: "2025-04", 5: true, 6: true, 7: 1200,
};
const PIXEL = "R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7";
const FILLER = "Die Prüfer kamen früh. Sie maßen länger als sonst und gingen spät";
const REPORT = `<title>Bridge report</title><h1>Findings</h1>
  <p>It is not true that the bridge has cracks &amp; holes.
  <p>${FILLER.repeat(9)} The steel is sound ${FILLER.repeat(9)}
  <p>The bridge cost 2<b>5 million</b> euros. It is unsafe to say more.`;

/**
 * Founds a desk for what no command signs. The result signs and imports a
 * record with one relation, and returns its id in hexadecimal.
 */
export function foundOtherDesk(ledger) {
  const log = [];
  const add = (head, fields) => {
    const prev = log.slice(-1).map(({ id }) => id);
    const place = { 2: log[0]?.id ?? Buffer.alloc(32), 3: log.length + 1, 4: prev };
    const body = encode(map({ 0: Buffer.alloc(16), ...fields }));
    log.push(seal(KEYS[0], { ...head, ...place, 5: 1_700_000_000 }, body));
    const file = [["assay-records", 1], log.at(-1).item, ["end", 1]];
    save("signed.records", Buffer.concat(file.map(encode)));
    ledger.run("import", "signed.records");
    return log.at(-1).id.toString("hex");
  };
  const team = add({ 1: KIND.found, 7: [hash(KEYS[1].bytes)] }, { 1: "Far Desk" });
  ledger.run("room", "show", formatId("team", team));
  return (kind, relation, id, fields) => add(
    { 1: kind, 8: [[relation, Buffer.from(parseId(id).hex, "hex")]] }, fields);
}

function addMember({ ledger, as }, desk, name, ...words) {
  const made = ledger.run("key", "new", "--name", name, "--no-passphrase");
  as(desk)("team", "member", made.match(/key1\w+/)[0], "--name", name, ...words);
  as(name)("name", "set", `${name} Lee`);
}

const judge = (by, claim, rating, ...words) =>
  by("verdict", "add", claim, "--rating", rating,
    `--rationale=We found it ${rating}.`, ...words);

/** Reworded and joined, with every state of a verdict. */
function addBridge(newsroom, far) {
  const { as, ids } = newsroom;
  const [harbor, inland, coast, valley] =
    ["Harbor", "Inland", "Coast", "Valley"].map(as);
  const place = (quote) => ["--capture", ids.report, "--quote", quote];
  harbor("team", "profile", "--hold=yes");
  addMember(newsroom, "Harbor", "Ann", "--role=checker", "--signoffs=1");
  addMember(newsroom, "Harbor", "Bob", "--role=editor");
  harbor("team", "profile", "--word=false=Humbug", "--hold=no");
  ids.worded = harbor(
    "claim", "add", "--text=The bridge has cracks.", "--speaker=Bishop",
    "--said=2025-03", "--topic=roads & rails", "--topic=Straße",
    ...place("the bridge has cracks & holes"),
  );
  const source = (stance, ...words) =>
    harbor("source", "add", ids.worded, "--stance", stance, ...words);
  const steel = source("refutes", ...place("The steel is sound"), "--note=Page 2.");
  const gone = source("supports", "--url=https://www.blog.example/cracks");
  const edited = far(KIND.capture, RELATION.editedFrom, ids.oddPage,
    { 2: "text/plain", 3: 4, 4: hash("copy"), 9: "2019-05-01", 12: map(ORIGIN) });
  const copy = source("context", "--capture", formatId("capture", edited));
  const post = far(KIND.capture, RELATION.editedFrom, ids.oddPage, {
    1: "https://WWW.bsky.app/post/1", 2: "text/plain", 3: 4, 4: hash("post"), 9: "2025-03-11",
    12: map({ 1: "public.api.bsky.app", 2: "2025-03-12", 4: true }),
  });
  source("context", "--capture", formatId("capture", post));
  const first = judge(coast, ids.worded, "mixed", "--cite", gone);
  ids.bridge = harbor("claim", "correct", ids.worded,
    "--speaker=Inland Desk (sample)", "--note=We named the wrong speaker.");
  const approved = judge(as("Ann"), ids.bridge, "false", "--cite", steel,
    "--cite", copy, "--cite", gone, "--published=2025-04-01",
    "--review-url=https://harbor.example/bridge");
  as("Bob")("endorse", approved, "--note=I read the report, too.");
  far(KIND.endorse, RELATION.on, approved, { 1: "So did we." });
  harbor("retract", gone, "--reason=The post is gone.");
  const objection = inland("challenge", approved, "--reason=I saw them.",
    "--cite", steel);
  harbor("carry", objection, "--note=Those are joints.");
  coast("challenge", steel, "--reason=The report is old.");
  coast("challenge", ids.bridge, "--reason=Which bridge?");
  const second = judge(coast, ids.worded, "misleading", "--label=Half true",
    "--supersedes", first, "--correction=We misread a table.");
  coast("verdict", "review", second, "--reason=New figures came.");
  const same = valley("claim", "add", `--text=It is cracked. ${FILLER.repeat(4)}`);
  valley("link", same, "same-as", ids.bridge);
  judge(valley, same, "false", "--rests-on", approved);
  const wrong = judge(inland, ids.bridge, "true");
  inland("retract", wrong, "--reason=We are a party to this.");
  const named = judge(inland, same, "satire");
  inland("retract", named, "--reason=It named a child.", "--erase");
}

/** A draft that was reworded before anybody could read it. */
function addDam({ ledger, as, ids }) {
  ledger.run("key", "new", "--name=Hill", "--no-passphrase");
  const hill = as("Hill");
  hill("team", "found", "--name=Hill Desk", "--no-passphrase");
  hill("team", "profile", "--hold=yes");
  ids.drafted = hill("claim", "add", "--text", DRAFTED);
  const source = hill("source", "add", ids.drafted, "--stance=refutes",
    "--url=https://dam.example/log", "--note=The keeper's log.");
  const between = hill("claim", "correct", ids.drafted, "--text=Tim broke it.");
  ids.dam = hill("claim", "correct", between,
    "--text=A child broke the dam.", "--note=Took the name out.");
  judge(hill, ids.dam, "false", "--cite", source, "--publish");
}

export function addSamples(newsroom) {
  const { ledger, as, ids } = newsroom;
  const harbor = as("Harbor");
  save("report.html", REPORT);
  save("photo.gif", Buffer.from(PIXEL, "base64"));
  Object.assign(ids, load(ledger, {
    captures: [
      { key: "report", file: "report.html", url: "https://www.town.example/b" },
      { key: "photo", file: "photo.gif" },
    ],
    claims: [
      { key: "cheap", text: "It was cheap.",
        places: [{ capture: "report", quote: "5 million euros" }] },
      { key: "free", text: "The tram is free." },
      { key: "gratis", text: "The tram costs nothing." },
      { key: "dropped", text: "The tower leans.", places: [{ capture: "photo" }] },
      { key: "reported", text: "The lake is dry." },
    ],
  }));
  const far = foundOtherDesk(ledger);
  far(KIND.source, RELATION.on, ids.reported, {
    1: "https://other.example/lake", 6: 2,
    9: map({ 1: "Other Desk", 2: "Wrong", 3: "2025-02-03" }),
  });
  addBridge(newsroom, far);
  addDam(newsroom);
  judge(harbor, ids.free, "true");
  judge(harbor, ids.gratis, "false");
  harbor("link", ids.free, "same-as", ids.gratis);
  ledger.run("room", "release", ids.photo);
  judge(as("Coast"), ids.dropped, "unproven");
  harbor("retract", ids.dropped, "--reason=Nobody said so.");
}
