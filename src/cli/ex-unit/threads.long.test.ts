import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { runBinary } from "#testing/testkit/binary.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-test-threads-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Node's options that make each worker thread run `code` when it starts. */
function inWorkers(code: string): Record<string, string> {
  const file = join(folder, "preload.cjs");
  writeFileSync(file, `if (!require("node:worker_threads").isMainThread) { ${code} }`);
  return { NODE_OPTIONS: `--require ${JSON.stringify(file)}` };
}

async function resultsOn(
  jobs: number,
  env = {},
): Promise<{ report: string; journal: string; stderr: string }> {
  const saved = join(folder, `${jobs}.json`);
  const options = ["--seeds", "4", "--json", "--jobs", String(jobs), "--save", saved];
  const { stdout, stderr } = await runBinary(
    ["test", "src/elixir/ex-unit/fixtures/races_test.exs", ...options],
    { env },
  );
  const report = stdout.replace(/"journal":"[^"]*"/g, '"journal":""');
  return { report, journal: readFileSync(saved, "utf8"), stderr };
}

it("has the same results, order and journals on one thread, on three, and when a worker dies", async () => {
  const alone = await resultsOn(1);
  expect(JSON.parse(alone.report).failed).toBeGreaterThan(5);
  expect(await resultsOn(3)).toEqual(alone);
  const died = await resultsOn(2, inWorkers("setTimeout(() => process.exit(3), 100)"));
  const note = "note: a worker thread failed, so its tests run here: it ended with the code 3\n";
  expect(died.stderr).toContain(note);
  expect({ ...died, stderr: died.stderr.replace(note, "") }).toEqual(alone);
}, 120_000);
