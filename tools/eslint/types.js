// SPDX-License-Identifier: Apache-2.0
//
//     node types.js FOLDER...
//
// Checks the JSDoc types of all JavaScript in the folders, strictly. Run through
// tools/npm_run.sh.
import { fileURLToPath } from "node:url";
import ts from "typescript";

const { options, fileNames, errors } = ts.parseJsonConfigFileContent(
  {
    compilerOptions: {
      checkJs: true,
      strict: true,
      noEmit: true,
      target: "es2022",
      module: "preserve",
      moduleDetection: "force",
      lib: ["es2023", "dom", "dom.iterable"],
      typeRoots: [fileURLToPath(new URL("node_modules/@types", import.meta.url))],
    },
    include: process.argv.slice(2),
    exclude: ["**/vendor"],
  },
  ts.sys,
  process.cwd(),
);

function check(names, types) {
  const program = ts.createProgram(names, { ...options, types });
  return names
    .map((name) => program.getSourceFile(name))
    .flatMap((file) => [
      ...program.getSyntacticDiagnostics(file),
      ...program.getSemanticDiagnostics(file),
    ])
    .concat(program.getOptionsDiagnostics());
}

// Only programs for the command line may use what Node has.
const isProgram = (name) => ts.sys.readFile(name).startsWith("#!");
const problems = [
  ...errors,
  ...check(fileNames.filter((name) => !isProgram(name)), []),
  ...check(fileNames.filter(isProgram), ["node"]),
];
process.stdout.write(ts.formatDiagnostics(problems, ts.createCompilerHost(options)));
console.log(`${fileNames.length} files, ${problems.length} problems`);
process.exitCode = problems.length > 0 ? 1 : 0;
