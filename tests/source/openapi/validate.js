// SPDX-License-Identifier: Apache-2.0
//
//     node validate.js OPENAPI.JSON
//
// A validator that we did not write accepts the description of the API.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { Validator } from "@seriousme/openapi-schema-validator";

const read = () => JSON.parse(readFileSync(process.argv[2], "utf8"));

assert.deepEqual(await new Validator().validate(read()), { valid: true });

const broken = read();
delete broken.components.schemas.Record;
assert.equal((await new Validator().validate(broken)).valid, false);
