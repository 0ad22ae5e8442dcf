// Remembers which test stages have passed, for `--resume`.
//
// Invariant: a result counts only for the files, the suite's Node and the test settings that produced it. Tests read docs,
// examples and fixtures too, so a change to any file makes every result stale.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { filesUnder, hashFiles } from "../build/fingerprint.mjs";
import { readReport } from "./test-report.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */
/** @typedef {{ get: (stage: string) => Count | undefined, record: (stage: string, count: Count | undefined) => void }} PassedStages */

/** What git, builds and tests write into the top folder. */
const OUTPUT =
  /^(\.git|\.cache|node_modules|dist|lib|test-results|playwright-report|coverage)$|\.(log|tgz|dump)$/;

/** Environment variables that change what the tests do. */
const SETTING = /^(MABEAM_|FAST_CHECK_|E2E_|LAB$|CHROMIUM_PATH$)/;

/**
 * @param {string} root the checkout, absolute
 * @returns {PassedStages}
 */
export function passedStages(root) {
  const folder = join(root, "node_modules", ".cache", "mabeam-stages");
  const inputs = readdirSync(root)
    .filter((name) => !OUTPUT.test(name))
    .sort();
  const files = inputs.flatMap((name) => filesUnder(join(root, name)));
  const settings = Object.entries(process.env)
    .filter(([name]) => SETTING.test(name))
    .sort();
  const key = JSON.stringify([hashFiles(root, files), process.version, settings]);
  /** @type {(stage: string) => string} */
  const fileOf = (stage) => join(folder, `${stage}.json`);
  return {
    get(stage) {
      const saved = readReport(fileOf(stage));
      return saved?.key === key ? saved.count : undefined;
    },
    record(stage, count) {
      mkdirSync(folder, { recursive: true });
      if (count === undefined) rmSync(fileOf(stage), { force: true });
      else writeFileSync(fileOf(stage), JSON.stringify({ key, count }));
    },
  };
}
