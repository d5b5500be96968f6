// SPDX-License-Identifier: Apache-2.0
//
// Founds a desk with the last release's client, and runs an example of its manual there.
//
//   manual_client.mjs NODE-URL SETUP-CODE EXAMPLE
import { pathToFileURL } from "node:url";

import { founding } from "../integration/desk/support.js";

const [url, code, example] = process.argv.slice(2);
const client = pathToFileURL(`${process.env.RELEASED_DIR}/source/web/assets/desk/core/index.js`).href;
const memory = { getItem: () => null, setItem() {}, removeItem() {} };
const said = founding(code, "Harbor", 0);
const { connect } = await import(client);
const { grant } = await connect(`${url}desk/api/`, { memory }).found(said);

// What the example takes from its page.
Object.defineProperty(globalThis, "localStorage", { value: memory });
Object.assign(globalThis, { location: new URL("desk/", url), signer: said.founder, grant });
await import(`data:text/javascript,${encodeURIComponent(example.replace("./core/index.js", client))}`);
