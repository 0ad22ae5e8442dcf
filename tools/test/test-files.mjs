// Finds the test files, and the lists that divide them between the suites. It needs no installed package.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";

/** @type {(name: "slow-tests.txt" | "gate-tests.txt") => string[]} */
export function listedTests(name) {
  return readFileSync(join(root, "tools/test", name), "utf8").match(/^[^#\s].*$/gm) ?? [];
}

/** @returns {string[]} all of vitest's files, from the top folder and with forward slashes */
export function testFiles() {
  return ["src", "tools"]
    .flatMap((top) =>
      readdirSync(join(root, top), { recursive: true, encoding: "utf8" }).map(
        (name) => `${top}/${name.replaceAll("\\", "/")}`,
      ),
    )
    .filter((file) => /\.test\.(tsx?|mjs)$/.test(file));
}

/**
 * @param {string | undefined} suite "gate" for those that the gate always runs, "full" for the others, or else all
 * @returns {string[]}
 */
export function longTests(suite, files = testFiles()) {
  const inGate = listedTests("gate-tests.txt");
  return files.filter(
    (file) => file.includes(".long.test.") && suite !== (inGate.includes(file) ? "full" : "gate"),
  );
}
