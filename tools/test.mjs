// `npm test`, `npm run test:long` and `npm test -- FEATURE`, on a machine that may have nothing but Node. Runs every
// stage even when an earlier one failed, and closes with the line `N passed, N failed`.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureInstalled } from "./install.mjs";
import { countStage } from "./test-report.mjs";
import { featureStages, longStages, shortStages } from "./test-stages.mjs";

const stages = chooseStages();
await ensureInstalled();
const reports = mkdtempSync(join(tmpdir(), "mabeam-live-"));

const startedAtMs = Date.now();
/** @type {({ name: string, seconds: number } & import("./test-report.mjs").Count)[]} */
const rows = [];
for (const [name, stage] of stages) {
  process.stdout.write(`\n=== ${name}\n`);
  const stageStartedAtMs = Date.now();
  const count = await stage(join(reports, `${rows.length}.json`)).catch((error) => {
    process.stdout.write(`${error instanceof Error ? error.message : error}\n`);
    return countStage(1);
  });
  const seconds = (Date.now() - stageStartedAtMs) / 1000;
  rows.push({ name, seconds, ...count });
  process.stdout.write(`=== ${name}: ${count.failed === 0 ? "done" : "FAILED"} in ${seconds.toFixed(1)} s\n`);
}
rmSync(reports, { recursive: true, force: true });
summarise();

function chooseStages() {
  try {
    const { values, positionals } = parseArgs({
      options: { long: { type: "boolean" } },
      allowPositionals: true,
    });
    if (positionals.length > 0) return positionals.flatMap(featureStages);
    return values.long === true ? longStages : shortStages;
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
    return process.exit(2);
  }
}

function summarise() {
  const width = Math.max(...rows.map((row) => row.name.length));
  process.stdout.write("\n");
  for (const row of rows) {
    const skipped = row.skipped > 0 ? `, ${row.skipped} skipped` : "";
    process.stdout.write(
      `${row.name.padEnd(width)}  ${row.seconds.toFixed(1).padStart(6)} s  ${row.passed} passed, ${row.failed} failed${skipped}\n`,
    );
  }
  const passed = rows.reduce((sum, row) => sum + row.passed, 0);
  const failed = rows.reduce((sum, row) => sum + row.failed, 0);
  process.stdout.write(
    `${((Date.now() - startedAtMs) / 1000).toFixed(1)} s in all\n${passed} passed, ${failed} failed\n`,
  );
  process.exitCode = failed > 0 ? 1 : 0;
}
