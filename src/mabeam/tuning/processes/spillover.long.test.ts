// In this fixture a node that opens more connections to a shared database gains, and all other nodes miss their SLO.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "#api/options.ts";
import { loadCode } from "#api/user-code/load.ts";
import { readTuning } from "../../platform/readings/trials.ts";
import { TUNING_BUGS } from "../model/index.ts";

const sharedDatabase = loadCode({
  fileName: "own.ts",
  text: readFileSync("fixtures/tuning/shared-db.ts", "utf8"),
});

/** The values of each trial that has run on so many connections that the other nodes suffer. */
async function harmfulTrials(defects: readonly string[]): Promise<readonly unknown[]> {
  const parameters = {};
  const scenario = await openScenario(sharedDatabase, parameters);
  const run = new Run({ ...settingsOf(scenario, { seed: 1, parameters }), defects });
  run.advance(14_000_000, Number.POSITIVE_INFINITY);
  const { trials } = readTuning(run.world.nodes);
  const values = trials.flatMap(({ leased, changes }) => (leased.length > 0 ? changes[0].value : []));
  return values.filter((connections) => connections >= 16);
}

test("harm to the other nodes is blamed on its trial, which is not repeated", async () => {
  expect(await harmfulTrials([])).toHaveLength(1);
  expect((await harmfulTrials([TUNING_BUGS.dismissesSpillover])).length).toBeGreaterThan(2);
});
