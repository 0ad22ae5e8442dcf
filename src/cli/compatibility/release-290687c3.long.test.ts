/** The journals, plans, model file and programs of release 290687c3 (0.4.0) give the same results, and so does its tuner. */

import { testCommands, testJournals, testTuningRuns } from "./testkit/released-runs.ts";

testJournals("290687c3", 5);
testCommands("290687c3");
testTuningRuns(3);
