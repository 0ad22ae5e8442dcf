/**
 * figure-8: the figure in the Raft paper that shows why a leader must not commit entries of earlier terms by counting replicas.
 * An entry reaches a majority and is still overwritten.
 *
 * It follows the paper: no pre-vote or check-quorum, one entry per message, and elections started by the script. Every link has
 * the same constant latency, so the timing is the same for every seed.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { type ConsensusFiveParameters, consensusFive } from "./consensus-five.ts";

const TRIP_US = 20_000;

/** One client's write and everything that happens to it. */
const STORY: readonly InputRecord[] = scriptOf(
  `
  at 200 ms: let n1 stand for election

  # (a) n1 leads, and its write reaches n2 only.
  at 1 s: cut the links n1 > n3, n1 > n4, n1 > n5
  at 1.1 s: propose colour = "blue"
  at 1.5 s: crash n1

  # (b) n5 leads with the votes of n3 and n4, and nobody hears of its entry.
  at 2 s: let n5 stand for election
  at 2.03 s: cut the links n5 > n2, n5 > n3, n5 > n4
  at 2.5 s: crash n5

  # (c) n1 leads again and spreads the write: n3 is the third that has it, and says so. Then n1 is gone.
  at 2.6 s: heal every link
  at 2.7 s: restart n1
  at 2.9 s: let n1 stand for election
  at 3 s: cut n1 > n4
  at 3.1 s: let n1 stand for election
  at 3.21 s: cut n1 > n3
  at 3.25 s: crash n1

  # (d) n5 leads again, with a later term in its log than n3 and n4, and overwrites it.
  at 3.5 s: heal every link
  at 3.6 s: restart n5
  at 3.8 s: let n5 stand for election
  at 4 s: let n5 stand for election
  at 6 s: restart n1
`,
  consensusFive.actions,
);

export const figure8: Scenario = {
  ...consensusFive,
  ...summaryIn(manifest, "figure-8"),
  link: { latencyUs: { kind: "constant", value: TRIP_US }, minUs: TRIP_US, lossPpm: 0 },
  parameters: consensusFive.parameters.map((parameter) =>
    parameter.name === ("writeEveryMs" satisfies keyof ConsensusFiveParameters)
      ? { ...parameter, initial: 60_000 }
      : parameter,
  ),
  campaignParameters: {},
  script: STORY,
  boot: (_node, parameters) => [
    "root",
    "start",
    ["consensus_root", { ...parameters, timing: AS_IN_THE_PAPER }],
  ],
};

const AS_IN_THE_PAPER = {
  preVote: false,
  checkQuorum: false,
  leaseReads: false,
  appendEntriesMax: 1,
  electionTimeoutMinUs: 5_000_000,
  electionTimeoutMaxUs: 8_000_000,
} as const;
