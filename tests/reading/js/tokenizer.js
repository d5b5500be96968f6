// SPDX-License-Identifier: Apache-2.0
//
// The tokenizer of the HTML Standard, without a tree builder.
import { Tokenizer, TokenizerMode } from "parse5";

const { DATA, PLAINTEXT, RAWTEXT, RCDATA, SCRIPT_DATA } = TokenizerMode;
const STATES = new Map([
  ["textarea", RCDATA],
  ["title", RCDATA],
  ["iframe", RAWTEXT],
  ["noembed", RAWTEXT],
  ["noframes", RAWTEXT],
  ["noscript", RAWTEXT],
  ["style", RAWTEXT],
  ["xmp", RAWTEXT],
  ["script", SCRIPT_DATA],
  ["plaintext", PLAINTEXT],
]);

const ignore = () => {};

export const stateAfter = (tag) => STATES.get(tag.tagName) ?? DATA;
export const attribute = (tag, name) =>
  tag.attrs.find((each) => each.name === name)?.value;

export function newTokenizer({ onStartTag, onEndTag = ignore, onText = ignore }) {
  return new Tokenizer({}, {
    onStartTag,
    onEndTag,
    onCharacter: onText,
    onNullCharacter: onText,
    onWhitespaceCharacter: onText,
    onComment: ignore,
    onDoctype: ignore,
    onEof: ignore,
  });
}
