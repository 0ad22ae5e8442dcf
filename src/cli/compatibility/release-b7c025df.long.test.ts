/** The journals, plans, sweeps and programs of release b7c025df (0.6.0) give the same results, under the same ids. */

import { expect, it } from "vitest";
import { readReleased, runCli } from "../../dev/testkit/released.ts";
import { testCommands, testJournals, testTuningRuns } from "./testkit/released-runs.ts";

testJournals("b7c025df", 5);
testCommands("b7c025df");
testTuningRuns(5);

it.each(Object.entries(readReleased("b7c025df", "surface.json").results))(
  "measure %s keeps the id and the unit of each result",
  async (args, units) => {
    const { exitCode, stdout, stderr } = await runCli(
      ...`measure ${args} --seeds 1 --threads 1 --json`.split(" "),
    );
    expect(exitCode, stderr).toBe(0);
    const { results } = JSON.parse(stdout);
    expect(Object.fromEntries(results.map(({ id, unit }) => [id, unit]))).toMatchObject(units);
  },
);
