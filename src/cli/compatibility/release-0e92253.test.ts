/** Journals and fault plans saved with release 0e92253 replay to the same run, with the same hash. */

import { expect, it } from "vitest";
import { releasedPath, runCli } from "../../dev/testkit/released.ts";
import { testJournals } from "./testkit/released-runs.ts";

testJournals("0e92253", 13);

it("tells an input that had no effect as skipped", async () => {
  const journal = releasedPath("0e92253", "journals/03-supervision-basics.journal.json");
  const { stdout } = await runCli("export", "--input", journal, "--format", "html");
  expect(stdout).toMatch(/Skipped: suspend .*n1\.14.* is not alive/);
  expect(stdout).not.toContain("Input: suspend");
});
