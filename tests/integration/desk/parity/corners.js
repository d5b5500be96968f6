// SPDX-License-Identifier: Apache-2.0
//
// Histories that random acts reach only once in thousands. A row has the act, the
// member and the fields, where a small number stands for that row's record. A
// fourth value is the refusal that it must meet.
import { LATER } from "./history.js";

const text = "The ferry is free.";
const rated = { rating: "false", rationale: "No." };
const stats = { stance: "refutes", url: "https://stats.example/a" };
const corrected = { cause: "error", what: "We misread it." };

const gone = { note: "It was never said." };

const CORRECTED = [
  ["claim", "ann", { text }],
  ["verdict", "ann", { id: 0, ...rated, publish: true }],
  ["verdict", "ann", { id: 0, ...rated, rating: "true", ...corrected, publish: true }],
  ["edit", "ann", { id: 0, from: 2, rationale: "No!", cause: "minor", publish: true }],
];

// Row 1 is a published part, and row 4 one that is a draft.
const SPLIT = [
  ["claim", "ann", { text: "Ferry and bus are free." }],
  ["split", "ann", { id: 0, text }],
  ["verdict", "ann", { id: 1, ...rated, publish: true }],
  ["verdict", "ann", { id: 0, ...rated, publish: true }],
  ["split", "ann", { id: 0, text: "The bus is free." }],
];

// In a desk with the default, row 1 is cited and traced to row 2. Row 3 is neither.
const UNFINISHED = [
  ["claim", "hal", { text }],
  ["source", "hal", { id: 0, ...stats }],
  ["source", "ida", { id: 0, ...stats, title: "Origin" }],
  ["source", "hal", { id: 0, ...stats, note: "Unconfirmed." }],
  ["link", "hal", { id: 1, relation: "rests-on", other: 2 }],
];

export const CORNERS = {
  "a verdict takes out what it cites, and an objection does, too": [
    ...UNFINISHED,
    ["verdict", "hal", { id: 0, ...rated, cites: [1] }],
    ["publish", "hal", { id: 2 }, "ALREADY_PUBLIC"],
    ["edit", "hal", { id: 0, from: 5, source: 3, note: "Still unconfirmed." }],
    ["edit", "hal", { id: 0, from: 5, rationale: "No, it is not.", ...corrected }],
    ["publish", "hal", { id: 0 }, "ALREADY_PUBLIC"],
    ["challenge", "ida", { id: 8, note: "See this.", cites: [7] }],
    ["publish", "hal", { id: 7 }, "ALREADY_PUBLIC"],
  ],
  "a first verdict that cites nothing keeps its hour, and leaves a colleague's source": [
    ...UNFINISHED.slice(0, 4),
    ["verdict", "hal", { id: 0, ...rated, at: LATER }],
    ["verdict", "hal", { id: 0, ...rated, rationale: "No!", supersedes: [4] }],
    ["publish", "hal", { id: 5 }, "SCHEDULED"],
  ],
  "a correction goes with all versions, by the id before its minor edit": [
    ...CORRECTED, ["withdraw", "ann", { id: 2, ...gone }],
  ],
  "a member goes back to the rating before a correction": [
    ...CORRECTED, ["withdraw", "ann", { id: 3, ...gone, answer: "go-back" }],
  ],
  "an erased claim takes its check, and the reason of an earlier retraction": [
    ...CORRECTED,
    ["source", "ann", { id: 0, ...stats }],
    ["withdraw", "ann", { id: 3, note: "It named Quillwort." }],
    ["withdraw", "ann", { id: 0, ...gone, erase: true }],
  ],
  "nothing is proposed if an erasure names a wording that was corrected": [
    ["claim", "ann", { text: "Quillwort rides free." }],
    ["verdict", "ann", { id: 0, ...rated, publish: true }],
    ["edit", "ann", { id: 0, from: 1, text, ...corrected, publish: true }],
    ["withdraw", "ann", { id: 0, ...gone, erase: true }, "undecided"],
    ["withdraw", "ann", { id: 0, ...gone, erase: true, answer: "keep-check" }],
  ],
  "nothing is proposed for the published parts of a withdrawn check": [
    ...SPLIT,
    ["withdraw", "ann", { id: 0, ...gone, all: true }, "UNDECIDED"],
    ["withdraw", "ann", { id: 0, ...gone, all: true, answer: "keep-parts" }],
  ],
  "nothing is proposed for the published parts of an erased claim": [
    ...SPLIT,
    ["withdraw", "ann", { id: 0, ...gone, erase: true }, "undecided"],
    ["withdraw", "ann", { id: 0, ...gone, erase: true, answer: "with-parts" }],
  ],
  "a takedown takes its parts, cancels their schedules and holds them back": [
    ...SPLIT,
    ["verdict", "ann", { id: 4, ...rated, at: LATER }],
    ["take-down", "ann", { id: 0 }],
    ["publish", "ann", { id: 4 }, "WHOLE_IS_DOWN"],
    ["show-again", "ann", { id: 0 }],
  ],
  "a draft on an earlier wording of a withdrawn check": [
    ["claim", "ann", { text: "The fery is free." }],
    ["verdict", "ann", { id: 0, ...rated, publish: true }],
    ["reword", "ann", { id: 0, text }],
    ["publish", "ann", { id: 2 }],
    ["withdraw", "ann", { id: 2, note: "Entered twice.", all: true }],
    ["source", "ben", { id: 0, ...stats }],
    ["verdict", "ann", { id: 2, ...rated }],
  ],
  "a draft on an earlier wording of a desk that is not counted": [
    ["claim", "val", { text: "The fery is free." }],
    ["verdict", "ben", { id: 0, ...rated }],
    ["reword", "val", { id: 0, text }],
    ["source", "ben", { id: 2, ...stats }],
    ["carry-on", "ben", { id: 2, text }],
    ["edit", "ben", { id: 4, text: "It is free.", cause: "minor" }],
  ],
  "a verdict on another desk's draft wording is not replaced unseen": [
    ["claim", "ann", { text: "The fery is free." }],
    ["publish", "ann", { id: 0 }],
    ["reword", "ann", { id: 0, text }],
    ["verdict", "wes", { id: 2, ...rated }],
    ["verdict", "wes", { id: 0, ...rated }],
    ["source", "wes", { id: 0, ...stats }],
    ["verdict", "val", { id: 2, ...rated, publish: true }],
  ],
  "an editor edits a verdict that is unapproved, but no draft": [
    ["claim", "wes", { text }],
    ["verdict", "wes", { id: 0, ...rated }],
    ["edit", "val", { id: 0, from: 1, text: "It is free.", ...corrected, publish: true }],
    ["reword", "wes", { id: 0, text: "It was free." }, "REWORDED"],
  ],
  "a draft trace of a source goes out with the source's next version": [
    ["claim", "ann", { text }],
    ["source", "ann", { id: 0, ...stats }],
    ["publish", "ann", { id: 0 }],
    ["edit-source", "ann", { id: 1, ...stats, title: "Fares" }],
    ["source", "ann", { id: 0, ...stats, url: "https://stats.example/b" }],
    ["link", "ann", { id: 1, other: 4, relation: "rests-on" }],
    ["publish", "ann", { id: 0 }],
  ],
  "a verdict that names only a draft replaces the published one behind it": [
    ["claim", "ben", { text }],
    ["verdict", "ben", { id: 0, ...rated, article: "https://desk.example/a" }],
    ["approve", "eve", { id: 1 }],
    ["verdict", "ben", { id: 0, ...rated, rating: "mixed" }],
    ["verdict", "ben", { id: 0, ...rated, supersedes: [3] }],
  ],
  "a verdict is left on another desk's claim that this one has reworded": [
    ["claim", "val", { text: "The fery is free." }],
    ["verdict", "cy", { id: 0, ...rated, publish: true }],
    ["carry-on", "cy", { id: 0, text }],
    ["verdict", "cy", { id: 2, ...rated, publish: true }],
  ],
  "a draft on another branch is not the newest version of a verdict": [
    ["claim", "ben", { text }],
    ["verdict", "ben", { id: 0, ...rated }],
    ["claim", "ben", { text: "It is free." }],
    ["link", "ben", { id: 2, other: 0, relation: "replaces" }],
    ["verdict", "ben", { id: 2, ...rated }],
    ["claim", "ben", { text: "It was free." }],
    ["link", "ben", { id: 5, other: 0, relation: "replaces" }],
    ["verdict", "ben", { id: 5, ...rated, rating: "mixed", supersedes: [4] }],
    ["edit", "ben", { id: 2, from: 4, rationale: "No, it isn't." }],
  ],
  "a draft on an earlier wording has replaced the one on a draft wording": [
    ["claim", "ann", { text: "The fery is free." }],
    ["publish", "ann", { id: 0 }],
    ["reword", "ann", { id: 0, text }],
    ["verdict", "ben", { id: 2, ...rated }],
    ["verdict", "ben", { id: 0, ...rated }],
    ["publish", "ann", { id: 2 }],
  ],
  "a verdict on an old wording can't replace the one that readers get": [
    ["claim", "ann", { text: "The fery is free." }],
    ["verdict", "ann", { id: 0, ...rated, publish: true }],
    ["edit", "ann", { id: 0, from: 1, text, cause: "minor", publish: true }],
    ["verdict", "ann", { id: 0, ...rated, rating: "true", ...corrected, publish: true }, "RATED_LATER"],
  ],
  "a draft source goes out with a later wording of a desk that is not counted": [
    ["claim", "val", { text: "The fery is free." }],
    ["source", "ben", { id: 0, ...stats }],
    ["reword", "val", { id: 0, text }],
    ["verdict", "ann", { id: 2, ...rated, publish: true }],
  ],
  "a rating that was left on an undone rewording is not the one that is edited": [
    ["claim", "ann", { text: "The bus is free." }],
    ["publish", "ann", { id: 0 }],
    ["reword", "ann", { id: 0, text }],
    ["verdict", "ann", { id: 2, ...rated, publish: true }],
    ["withdraw", "ann", { id: 2, note: "It was the bus.", answer: "go-back" }],
    ["verdict", "ann", { id: 0, ...rated }],
    ["edit", "ann", { id: 0, from: 5, rating: "mixed", cause: "minor", publish: true }],
  ],
  "an edit does not pass from one check to another that was set apart": [
    ["claim", "val", { text: "The fery is free." }],
    ["reword", "val", { id: 0, text }],
    ["verdict", "val", { id: 1, ...rated }],
    ["reword", "val", { id: 1, text: "The bus is free." }],
    ["link", "val", { id: 3, other: 0, relation: "apart" }],
    ["edit", "val", { id: 1, from: 2, rationale: "No!", ...corrected }, "REWORDED"],
  ],
  "a verdict stays on another desk's draft whose next wording is public": [
    ["claim", "ann", { text: "The fery is free." }],
    ["verdict", "wes", { id: 0, ...rated }],
    ["reword", "ann", { id: 0, text }],
    ["verdict", "ann", { id: 2, ...rated, publish: true }],
    ["verdict", "val", { id: 2, ...rated }],
  ],
  "a claim in the place of another desk's draft takes over no verdict": [
    ["claim", "ann", { text: "The fery is free." }],
    ["publish", "ann", { id: 0 }],
    ["reword", "ann", { id: 0, text }],
    ["verdict", "val", { id: 0, ...rated }],
    ["carry-on", "val", { id: 2, text }],
    ["verdict", "val", { id: 4, ...rated }],
  ],
  "a whole claim is approved with the verdict on its part": [
    ["claim", "ben", { text: "Ferry and bus are free." }],
    ["claim", "ben", { text }],
    ["link", "ben", { id: 1, other: 0, relation: "part-of" }],
    ["verdict", "ben", { id: 1, ...rated }],
    ["approve", "eve", { id: 0 }],
  ],
  "an edit keeps the source that a colleague has cited meanwhile": [
    ["claim", "ann", { text }],
    ["verdict", "ann", { id: 0, ...rated }],
    ["source", "ben", { id: 0, ...stats }],
    ["verdict", "ben", { id: 0, ...rated, cites: [2] }],
    ["edit", "ann", { id: 0, from: 1, rationale: "No!" }],
  ],
  "an edit keeps the source that was edited meanwhile": [
    ["claim", "ann", { text }],
    ["source", "ann", { id: 0, ...stats }],
    ["verdict", "ann", { id: 0, ...rated, cites: [1], publish: true }],
    ["edit", "ann", { id: 0, from: 2, source: 1, ...stats, note: "Fares.", ...corrected, publish: true }],
    ["edit", "ann", { id: 0, from: 2, rationale: "No!", ...corrected, publish: true }],
  ],
  "an approval is repeated with an hour": [
    ["claim", "ben", { text }],
    ["verdict", "ben", { id: 0, ...rated }],
    ["approve", "eve", { id: 1 }],
    ["approve", "eve", { id: 1, at: LATER }],
  ],
  "another desk's verdict publishes no claim, and only sources are cited": [
    ["claim", "ben", { text }],
    ["verdict", "val", { id: 0, ...rated }],
    ["publish", "ann", { id: 1 }, "OTHER_DESK"],
    ["verdict", "ann", { id: 0, ...rated, cites: [0], flawed: true }, "WRONG_KIND"],
    ["challenge", "ann", { id: 0, note: "No.", cites: [1], flawed: true }, "WRONG_KIND"],
  ],
};
