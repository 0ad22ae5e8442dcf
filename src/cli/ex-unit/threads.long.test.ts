import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { runBinary } from "../../dev/testkit/binary.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-test-threads-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function resultsOn(jobs: number): Promise<{ report: string; journal: string; stderr: string }> {
  const saved = join(folder, `${jobs}.json`);
  const options = ["--seeds", "4", "--json", "--jobs", String(jobs), "--save", saved];
  const { stdout, stderr } = await runBinary([
    "test",
    "src/elixir/ex-unit/fixtures/races_test.exs",
    ...options,
  ]);
  const report = stdout.replace(/"journal":"[^"]*"/g, '"journal":""');
  return { report, journal: readFileSync(saved, "utf8"), stderr };
}

it("has the same results, order and journals on one thread and on three", async () => {
  const alone = await resultsOn(1);
  expect(JSON.parse(alone.report).failed).toBeGreaterThan(5);
  expect(await resultsOn(3)).toEqual(alone);
}, 120_000);
