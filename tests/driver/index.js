// SPDX-License-Identifier: Apache-2.0
//
// Runs assay and assayd for the tests; __init__.py is the same for Python.
// Nodes and folders are gone when the script ends.
//
//   ASSAY_BIN, ASSAYD_BIN  the programs; by default those of build/debug
//   ASSAY_SET_CLOCK        libassay_set_clock.so, if the test has a Clock
//   ASSAY_TEST_TIMEOUT     the seconds after which a wait fails; by default 120
//   ASSAY_ONLY             runs only the checks whose names contain this text
export { TIMEOUT_MS, check, until } from "./checks.js";
export { Clock } from "./clock.js";
export { openScene } from "./frozen.js";
export { getJson, serve } from "./http.js";
export { Ledger, newLedger } from "./ledger.js";
export { condition, newHost, startHost, startNode } from "./node.js";
export {
  allowFetching, assay, assayd, attempt, expectDocumented, scratch, source,
} from "./programs.js";
