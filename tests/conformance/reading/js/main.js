// SPDX-License-Identifier: Apache-2.0
//
//     node main.js READ_TEXT SOURCE_FOLDER [FILE...]
//
// Runs compare.js with a TextDecoder that follows the Encoding Standard, as
// browsers do. Node's own deviates from it. Run through tools/npm_run.sh.
import { pathToFileURL } from "node:url";
import { TextDecoder } from "@exodus/bytes/encoding.js";

globalThis.TextDecoder = TextDecoder;
await import(pathToFileURL(`${process.argv[3]}/tests/conformance/reading/js/compare.js`));
