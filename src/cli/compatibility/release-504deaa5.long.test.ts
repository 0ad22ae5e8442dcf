/** The journals, plans, files and programs of release 504deaa5 give the same results. */

import { expect, it } from "vitest";
import { runBinary } from "../../dev/testkit/binary.ts";
import { readReleased, releasedPath, runPythonInProcess } from "../../dev/testkit/released.ts";
import { testCommands, testJournals } from "./testkit/released-runs.ts";

/** Fixtures that contain a wrong result, each listed in the changelog. */
const CORRECTED = {
  // The rollout no longer waits for the evicted mabeam-0.
  "09-kubernetes": {
    fields: ["kubernetes", "eventsEmitted", "eventsStored", "accuracy", "baselineAccuracy"].map(
      (name) => `summary.${name}`,
    ),
    fromUs: 9_800_000,
  },
  // Its verdicts were about rules that the market did not apply, such as a stake of 43,086 credits.
  "14-compute-market": {
    fields: ["evidence", "round", "checks", "refutations", "counterExample"].map(
      (name) => `summary.economy.incentives.*.${name}`,
    ),
  },
};

runPythonInProcess();
testJournals("504deaa5", 20, CORRECTED);
testCommands("504deaa5");

it("the binary exports the moments of a journal with code", async () => {
  const { exitCode, stdout, stderr } = await runBinary(
    "export --input 07-own-code.journal.json --allow-code --format html",
    { cwd: releasedPath("504deaa5", "journals") },
  );
  const story = readReleased("504deaa5", "journals/07-own-code.story.json");
  expect(exitCode, stderr).toBe(story.exitCode);
  const { moments } = JSON.parse(/ id="run"[^>]*>(.*?)<\/script>/s.exec(stdout)[1]);
  expect(moments.map(({ atUs, kind }) => [atUs, kind])).toEqual(
    expect.arrayContaining(story.moments.map(([atUs, kind]) => [atUs, kind])),
  );
});
