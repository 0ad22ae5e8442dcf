/** The journals, plans, model file and programs of release 0d05e623 (0.5.0) give the same results, and so does its tuner. */

import { testCommands, testJournals, testTuningRuns } from "./testkit/released-runs.ts";

testJournals("0d05e623", 5);
testCommands("0d05e623");
testTuningRuns(4);
