// `npm run test:mutations [-- ID…]`: applies each mutation in a scratch copy, and requires its tests to fail an assertion.
// The same tests must first pass in that copy. The working tree is never changed.
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installed, root } from "../project.mjs";
import { failedAssertions, MUTATIONS, mutate } from "./mutations.mjs";

const NOT_COPIED = /^(\..*|node_modules|dist|lib|test-results)$/;

/**
 * @param {string} folder
 * @param {readonly string[]} tests
 * @returns {{ hasPassed: boolean, output: string, files: import("./mutations.mjs").FileReport[] }}
 */
function runTests(folder, tests) {
  const report = join(folder, "report.json");
  rmSync(report, { force: true });
  const [command, args] = installed("vitest", [
    "run",
    "--reporter=dot",
    "--reporter=json",
    `--outputFile=${report}`,
    ...tests,
  ]);
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: folder, encoding: "utf8" });
  const files = existsSync(report) ? JSON.parse(readFileSync(report, "utf8")).testResults : [];
  return { hasPassed: status === 0, output: stdout + stderr, files };
}

/**
 * @param {string} folder
 * @param {import("./mutations.mjs").Mutation} mutation
 * @returns {boolean}
 */
function isCaught(folder, mutation) {
  const path = join(folder, mutation.file);
  const source = readFileSync(path, "utf8");
  writeFileSync(path, mutate(source, mutation));
  const { output, files } = runTests(folder, mutation.tests);
  writeFileSync(path, source);
  const catchers = files.flatMap((file) => failedAssertions(file).slice(0, 1));
  const caught = catchers.length === mutation.tests.length;
  console.log(`${caught ? "caught    " : "NOT CAUGHT"} ${mutation.id}: ${mutation.what}`);
  console.log(caught ? `           by: ${catchers.join("; ")}` : output);
  return caught;
}

/**
 * @param {readonly string[]} ids
 * @returns {number} the exit code
 */
function main(ids) {
  const known = MUTATIONS.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined) {
    console.error(`There is no mutation "${unknown}". Choose from: ${known.join(", ")}`);
    return 2;
  }
  const chosen = MUTATIONS.filter(({ id }) => ids.length === 0 || ids.includes(id));
  const folder = mkdtempSync(join(tmpdir(), "mabeam-mutations-"));
  try {
    for (const name of readdirSync(root))
      if (!NOT_COPIED.test(name)) cpSync(join(root, name), join(folder, name), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
    const clean = runTests(folder, [...new Set(chosen.flatMap(({ tests }) => tests))]);
    if (!clean.hasPassed) {
      console.error(`${clean.output}\nThe tests fail without a mutation.`);
      return 1;
    }
    const caught = chosen.filter((mutation) => isCaught(folder, mutation)).length;
    console.log(`\n${caught} of ${chosen.length} caught`);
    return caught === chosen.length ? 0 : 1;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

process.exitCode = main(process.argv.slice(2));
