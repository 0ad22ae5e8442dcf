/**
 * raft-basics: Raft without pre-vote, check-quorum and leases, on a slow network with few writes, so that a reader can follow
 * every message. n1 stands in the first election, whatever the seed.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { type ConsensusFiveParameters, consensusFive } from "./consensus-five.ts";

const INITIAL: Readonly<Record<string, number>> = {
  heartbeatMs: 250,
  writeEveryMs: 10_000,
} satisfies ConsensusFiveParameters;

export const raftBasics: Scenario = {
  ...consensusFive,
  ...summaryIn(manifest, "raft-basics"),
  link: { latencyUs: { kind: "shifted_exponential", shift: 35_000, mean: 6_000 }, minUs: 35_000, lossPpm: 0 },
  parameters: consensusFive.parameters.map(
    (one) => ({ ...one, initial: INITIAL[one.name] ?? one.initial }) as typeof one,
  ),
  campaignParameters: { writeEveryMs: 500 },
  script: scriptOf("at 10 ms: let n1 stand for election", consensusFive.actions),
  boot(_node, parameters) {
    const heartbeatUs = Math.round(1_000 * Number((parameters as ConsensusFiveParameters).heartbeatMs));
    const timeouts = { electionTimeoutMinUs: 2 * heartbeatUs, electionTimeoutMaxUs: 4 * heartbeatUs };
    const timing = { preVote: false, checkQuorum: false, leaseReads: false, ...timeouts };
    return ["root", "start", ["consensus_root", { ...parameters, timing }]];
  },
};
