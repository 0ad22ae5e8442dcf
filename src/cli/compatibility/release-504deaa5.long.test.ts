/** The journals, plans, files and programs of release 504deaa5 give the same results. */

import { runPythonInProcess } from "../../dev/testkit/released.ts";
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
