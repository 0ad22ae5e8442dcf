/** The journals, plans, model file, baseline and programs of release 42dbeada (0.3.0) give the same results. */

import { expect, it } from "vitest";
import { runCli } from "../../dev/testkit/released.ts";
import { testCommands, testJournals } from "./testkit/released-runs.ts";

testJournals("42dbeada", 7);
testCommands("42dbeada");

// These have code or defaults of their own in edition 2, and no journal. The presets' golden traces follow the newest edition.
it.each([
  ["with=automl+federated,protocol=pbft", "077fb417a39d096f"],
  ["with=compute-market+edge,protocol=auction", "51c877dc55056460"],
  ["with=multi-region+serving", "ed26fc1af8e76a77"],
])("edition 2 keeps the hash of %s", async (settings, hash) => {
  const set = `edition=2,agentsPerNode=1,${settings}`;
  const { stdout } = await runCli("run", "platform", "--set", set, "--until", "3s", "--no-checks", "--json");
  expect(JSON.parse(stdout).hash).toBe(hash);
});
