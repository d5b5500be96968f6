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
    { ignores: ["**/vendor/"] },
    { rules: { eqeqeq: "error", "prefer-const": "error" } },
    { ignores: ["web/**"], languageOptions: { globals: globals.node } },
    {
      files: ["web/**/*.js", "tests/browser/**/*.js"],
      languageOptions: { globals: globals.browser },
    },
    { files: ["web/**/*.js"], rules: { "max-len": ["error", 80] } },
  ],
});
const results = await eslint.lintFiles(process.argv.slice(2));
const formatter = await eslint.loadFormatter();
process.stdout.write(await formatter.format(results));
process.exitCode = results.some(({ messages }) => messages.length > 0) ? 1 : 0;
