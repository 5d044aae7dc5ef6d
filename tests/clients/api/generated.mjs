// Generates types from the description that a node serves, compiles generated.mts and the
// TypeScript example of docs/use/api.md with them in strict mode, and runs both.
//   generated.mjs URL TOKEN FOLDER
import { deepEqual, equal, ok } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import ts from "typescript";

const [url, token, folder] = process.argv.slice(2);
const here = import.meta.dirname;

/**
 * Runs a program in the client's folder.
 * @param {string} program
 * @param {string[]} words
 * @returns {string} its output
 */
const run = (program, ...words) => execFileSync(program, words, { cwd: folder, encoding: "utf8" });

/**
 * The places where a file evades the type checker.
 * @param {ts.Node} node
 * @returns {string[]}
 */
function evasions(node) {
  const evades = ts.isAsExpression(node) || ts.isNonNullExpression(node) ||
    ts.isTypeAssertionExpression(node) || node.kind === ts.SyntaxKind.AnyKeyword;
  return evades ? [node.getText()] : node.getChildren().flatMap(evasions);
}

mkdirSync(folder);
symlinkSync(`${here}/node_modules`, `${folder}/node_modules`);
run("node_modules/.bin/openapi-typescript", `${url}/v1/openapi.json`, "-o", "fedcat.d.ts");
const useless = readFileSync(`${folder}/fedcat.d.ts`, "utf8").split("\n").filter((line) =>
  /Record<string, never>|"[\w*]+\/[^"]+": never/.test(line) && !/^export type (webhooks|\$defs) /.test(line));
deepEqual(useless, [], 'no value has these types: give objects "properties" or "additionalProperties"');

const page = readFileSync(`${here}/../../../docs/use/api.md`, "utf8");
const example = page.match(/^ {4}import createClient.*\n(?: {4}.*\n|\n)+/m)?.[0];
ok(example, "docs/use/api.md has no example in TypeScript");
writeFileSync(`${folder}/example.mts`, example.replace("http://127.0.0.1:7480", url).replace("TOKEN", token));
copyFileSync(`${here}/generated.mts`, `${folder}/generated.mts`);
writeFileSync(`${folder}/package.json`, '{"type": "module"}');

const files = [`${folder}/example.mts`, `${folder}/generated.mts`];
const program = ts.createProgram(files, {
  strict: true, module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2022, types: [], skipLibCheck: true,
});
const errors = ts.formatDiagnostics(ts.getPreEmitDiagnostics(program), ts.createCompilerHost({}));
ok(errors === "", errors);
deepEqual(program.getSourceFiles().filter((file) => files.includes(file.fileName)).map(evasions), [[], []]);
program.emit();

const printed = [...example.matchAll(/console\.log.* \/\/ (.*)/g)].map((match) => `${match[1]}\n`).join("");
equal(run(process.execPath, "example.mjs"), printed);
await (await import(`${folder}/generated.mjs`)).run(url, token);
