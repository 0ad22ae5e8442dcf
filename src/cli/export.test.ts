// An export has the whole run or is refused, and a command whose run has failed says so.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { exportRun } from "#analysis/exports/exports.ts";
import { RunArchive } from "#analysis/exports/run-archive.ts";
import { Run } from "#analysis/run/run.ts";
import type { CliResult } from "#testing/testkit/binary.ts";
import { runCommand } from "#testing/testkit/released.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { loadExporter } from "#worker/run-export.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-export-"));
afterAll(() => rmSync(folder, { recursive: true }));

const mabeam = (line: string): Promise<CliResult> => runCommand(folder, line.split(" "));

const CUT = { kind: "cut_links", target: "network", links: ["n1-n3", "n1-n4", "n2-n3", "n2-n4"] };
const VIOLATION = {
  ...{ journal: 1, scenario: "learning-cluster", seed: 1, defects: ["raft_small_quorum"], untilUs: 2e6 },
  parameters: { agentsPerNode: 1, taskEveryMs: 2000, trialEveryTasks: 1, deadlineMs: 1000 },
  inputs: [{ atUs: 834_999, action: CUT }],
};

test.each([
  ...["samples-csv", "journal", "html", "perfetto"].map((one) => `export --format ${one}`),
  "alerts",
])("%s reports a violated invariant, and exits with 1", async (command) => {
  writeFileSync(join(folder, "violation.json"), JSON.stringify(VIOLATION));
  const { exitCode, stdout, stderr } = await mabeam(`${command} --input violation.json`);
  expect([exitCode, stderr]).toEqual([1, expect.stringMatching(/FAILED, raft_\w+ violated at 1\.\d+ s/)]);
  expect(stdout).not.toContain("FAILED, raft_");
});

test("an export of a journal whose replay differs exits with 1", async () => {
  const journal = JSON.parse((await mabeam("export bottleneck --until 100ms --format journal")).stdout);
  writeFileSync(join(folder, "edited.json"), JSON.stringify({ ...journal, hash: "0123456789abcdef" }));
  const { exitCode, stderr } = await mabeam("export --input edited.json --format samples-csv");
  expect([exitCode, stderr]).toEqual([1, expect.stringContaining("the run differs from the journal's")]);
});

test("after 20 minutes, the command line and the page both export every sample", {
  timeout: 120_000,
}, async () => {
  const { exitCode, stdout } = await mabeam(
    "export supervision-basics --seed 1 --until 21min --format samples-csv",
  );
  const times = stdout
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => Number.parseFloat(line));
  expect([exitCode, times]).toEqual([0, Array.from({ length: 1_261 }, (_, second) => second)]);

  const run = new Run(optionsFor("supervision-basics", 1, {}));
  run.advance(1_260e6, Number.POSITIVE_INFINITY);
  expect(exportRun(run, "samples-csv")).toEqual({
    ok: false,
    error: "the run no longer holds its beginning",
  });
  expect(await (await loadExporter("samples-csv"))(run)).toMatchObject({ value: { text: stdout } });
});

test("a trace that is too long is refused, with the start from which it fits", () => {
  const exportFrom = (fromUs: number): ReturnType<typeof exportRun> => {
    const archive = new RunArchive({ holds: "trace" }, fromUs, 200);
    const run = new Run({ ...optionsFor("bottleneck", 1, {}), archive });
    run.advance(2e6, Number.POSITIVE_INFINITY);
    return exportRun(run, "perfetto");
  };
  const refused = exportFrom(0);
  const [, fromMs] = (!refused.ok && /add --from (\d+)ms/.exec(refused.error)) || [];
  expect(exportFrom(Number(fromMs) * 1_000).ok).toBe(true);
  expect(exportFrom((Number(fromMs) - 1) * 1_000).ok).toBe(false);
});

test("--from chooses the start of a trace, and of nothing else", async () => {
  const { stdout } = await mabeam("export bottleneck --until 2s --from 1500ms --format perfetto");
  const times: number[] = JSON.parse(stdout).traceEvents.flatMap(({ ph, ts }) => (ph === "X" ? ts : []));
  expect(Math.floor(Math.min(...times) / 1e5)).toBe(15);
  expect(await mabeam("export bottleneck --from 1s --format samples-csv")).toMatchObject({ exitCode: 2 });
});
