// SPDX-License-Identifier: Apache-2.0
//
// Plain text in every character set, each as [media type, bytes].
import { anyByte, oneIn, pick, upTo } from "./random.js";
import { words } from "../../../../web/assets/verify/reading/syntax.js";

const MULTI_BYTE = words(`utf-8 utf-16be utf-16le gbk gb18030 big5 euc-jp
  iso-2022-jp shift_jis euc-kr`);
const OTHERS = [
  ...words(`ibm866 koi8-r koi8-u macintosh x-mac-cyrillic windows-874
    x-user-defined replacement unknown`),
  ...words("2 3 4 5 6 7 8 8-i 10 13 14 15 16").map((n) => `iso-8859-${n}`),
  ...[..."012345678"].map((n) => `windows-125${n}`),
];
// Bytes at which decoders change their state.
const EDGES = [
  ..."\0\n\x0e\x1b$(09@\\~\x7f\x80\x81\x84\x8e\x8f\x90\x9f\xa0\xa1\xbf\xc2",
  ..."\xd8\xdc\xe0\xe3\xed\xf0\xf4\xfe\xff",
  ...words("(B (J (I $@ $B").map((escape) => `\x1b${escape}`),
];

const plain = (label, bytes) => [`text/plain;charset=${label}`, bytes];
const range = (first, last) =>
  Array.from({ length: last - first + 1 }, (_, i) => String.fromCharCode(first + i));
const product = (...lists) =>
  lists.reduce((heads, tails) => heads.flatMap((a) => tails.map((b) => a + b)));

export function* sequences() {
  const pairs = product(range(0, 255), range(0, 255));
  const [apart, together] = [pairs.join(".."), pairs.join("")];
  yield* MULTI_BYTE.map((label) => plain(label, apart));
  yield* OTHERS.map((label) => plain(label, together));
  yield plain("euc-jp", pairs.join("..\x8f"));
  for (const escape of ["$B", "(I", "(J"]) {
    yield plain("iso-2022-jp", pairs.join(`\x1b${escape}`));
  }
  const digits = range(0x30, 0x39);
  for (const first of "\x81\x82\x83\x84\x8f\x90\xe3\xfe") {
    const all = product([first], digits, range(0x81, 0xfe), digits);
    yield plain("gb18030", all.join(""));
  }
}

export function* randomBytes(count) {
  for (let i = 0; i < count; i++) {
    const label = pick(oneIn(8) ? OTHERS : MULTI_BYTE);
    yield plain(label, upTo(16, () => (oneIn(3) ? anyByte() : pick(EDGES))));
  }
}

// The labels are the strings in a table of the C code.
export function* labels(table) {
  for (const [, label] of table.matchAll(/"([^"]+)"/g)) {
    yield plain(label, range(0, 255).join(""));
  }
}
