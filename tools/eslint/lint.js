// SPDX-License-Identifier: Apache-2.0
//
//     node lint.js FILE...
//
// Checks JavaScript with ESLint's recommended rules. Run through tools/npm_run.sh.
import js from "@eslint/js";
import { ESLint } from "eslint";
import globals from "globals";

const eslint = new ESLint({
  overrideConfigFile: true,
  overrideConfig: [
    js.configs.recommended,
    {
      languageOptions: { globals: globals.node },
      rules: { eqeqeq: "error", "prefer-const": "error" },
    },
  ],
});
const results = await eslint.lintFiles(process.argv.slice(2));
const formatter = await eslint.loadFormatter();
process.stdout.write(await formatter.format(results));
process.exitCode = results.some(({ messages }) => messages.length > 0) ? 1 : 0;
