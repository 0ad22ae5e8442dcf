/** The journals, plans, model files, labs and programs of release c27d7183 (0.2.0) give the same results. */

import { testCommands, testJournals } from "./testkit/released-runs.ts";

testJournals("c27d7183", 9);
testCommands("c27d7183");
