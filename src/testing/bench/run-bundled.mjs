// Runs a benchmark that imports the sources. It is bundled with them, and runs from that bundle in the project's folder.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleForNode } from "../../../tools/build/node-bundle.mjs";
import { root } from "../../../tools/project.mjs";

/**
 * @param {string} name a folder beside this file, whose `bench.mjs` gets the command's arguments
 * @param {readonly string[]} [workers] further entries in that folder, without their extension
 * @returns {Promise<number>} the exit code
 */
export async function runBundled(name, workers = []) {
  const folder = mkdtempSync(join(tmpdir(), `mabeam-${name}-`));
  try {
    writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
    const entries = Object.fromEntries(
      ["bench", ...workers].map((entry) => [entry, join(import.meta.dirname, name, `${entry}.mjs`)]),
    );
    await bundleForNode(join(folder, "bundle"), { entries, sourcemap: false });
    const args = [join(folder, "bundle", "bench.js"), ...process.argv.slice(2)];
    return spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" }).status ?? 1;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
