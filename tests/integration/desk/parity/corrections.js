// SPDX-License-Identifier: Apache-2.0
//
// Histories, as in corners.js, in which a correction meets an old headline, or
// parts with the old speaker.
import { LATER } from "./history.js";

const rated = { rating: "false", rationale: "No." };
const corrected = { cause: "error", what: "We misread it." };
const headline = "It is not free";
const reversed = { rating: "true", ...corrected, publish: true };
const renamed = { id: 0, from: 1, speaker: "Mayor Li", ...corrected };

const HEADED = [
  ["claim", "ann", { text: "The ferry is free." }],
  ["verdict", "ann", { id: 0, ...rated, headline, publish: true }],
];

/** Rows 2 and 4 are published parts. */
const split = (member) => [
  ["claim", member, { text: "Ferry and bus are free.", speaker: "Mayor Lee" }],
  ["verdict", member, { id: 0, ...rated, publish: true }],
  ["split", member, { id: 0, text: "The ferry is free." }],
  ["verdict", member, { id: 2, ...rated, headline, publish: true }],
  ["split", member, { id: 0, text: "The bus is free." }],
  ["verdict", member, { id: 4, ...rated, publish: true }],
];

export const CORRECTIONS = {
  "nothing is proposed for the headline of a reversed rating": [
    ...HEADED,
    ["edit", "ann", { id: 0, from: 1, ...reversed }, "UNDECIDED"],
    ["verdict", "ann", { id: 0, ...rated, headline, ...reversed }, "UNDECIDED"],
    ["edit", "ann", { id: 0, from: 1, ...reversed, headline: "" }],
  ],
  "a headline is kept once": [
    ...HEADED,
    ["edit", "ann", { id: 0, from: 1, ...reversed, answer: "keep-headline" }],
    ["edit", "ann", { id: 0, from: 2, rationale: "No!", cause: "minor", publish: true }],
    ["verdict", "ann", { id: 0, headline, ...reversed, ...rated, answer: "keep-headline" }],
  ],
  "a corrected speaker goes to published parts and to drafts": [
    ...split("ann"),
    ["split", "ann", { id: 0, text: "The tram is free." }],
    ["verdict", "ann", { id: 6, ...rated }],
    ["edit", "ann", { ...renamed, publish: true }],
  ],
  "it does so in a desk without drafts": [...split("val"), ["edit", "val", renamed]],
  "it does so in a new wording": [
    ...split("val"),
    ["reword", "val", { id: 0, text: "Ferry and bus are free.", speaker: "Mayor Li", note: "It was Li." }],
  ],
  "it does so while the whole is a draft": [
    ["claim", "ben", { text: "Ferry and bus are free.", speaker: "Mayor Lee" }],
    ["split", "ben", { id: 0, text: "The ferry is free." }],
    ["split", "ben", { id: 0, text: "The bus is free." }],
    ["verdict", "ben", { id: 1, ...rated }],
    ["edit", "ben", { id: 0, speaker: "Mayor Li" }],
  ],
  "the parts may keep their speaker": [
    ...split("ann"), ["edit", "ann", { ...renamed, publish: true, answer: "keep-parts" }],
  ],
  "a checker's correction of the whole is not approved before those of its parts": [
    ...split("ann"), ["edit", "ben", renamed], ["approve", "eve", { id: 6 }, "PART_WAITS"],
  ],
  "nothing is proposed for a part with drafts": [
    ...split("ann"),
    ["reword", "ann", { id: 2, text: "The ferry is free!", speaker: "Mayor Lee" }],
    ["edit", "ann", { ...renamed, publish: true }, "UNDECIDED"],
    ["edit", "ann", { ...renamed, publish: true, answer: "with-parts" }],
  ],
  "nothing is proposed for the parts of a scheduled correction": [
    ...split("ann"),
    ["edit", "ann", { ...renamed, at: LATER }, "UNDECIDED"],
    ["edit", "ann", { ...renamed, at: LATER, answer: "with-parts" }],
  ],
  "splitting again makes no second part": [
    ...split("ann"), ["split", "ann", { id: 0, text: "The bus is free." }],
  ],
};
