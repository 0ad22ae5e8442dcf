/**
 * The run that all test assigns describe: the learning cluster, seed 42, at t 12.345 s, two seconds after a user crashed its leader n3.
 *
 * Invariant: every view takes nodes, leader and times from here.
 */
import type { ScenarioSummary } from "#beam/world/scenario-summary.ts";

export const FIXTURE_NOW_US = 12_345_000;
export const CRASH_AT_US = 10_200_000;
export const NODES = ["n1", "n2", "n3", "n4", "n5"] as const;
export const DOWN = "n3";
export const LEADER = "n1";

export const FIXTURE_SCENARIOS: readonly ScenarioSummary[] = [
  {
    id: "learning-cluster",
    title: "Learning cluster",
    summary: "Five nodes, eight agents, one learning rate to agree on",
    defaultSpeed: 1,
  },
  {
    id: "partition-3-2",
    title: "Two halves of a cluster",
    summary: "The network splits 3 | 2 with the leader in the small half",
    defaultSpeed: 0.5,
  },
  {
    id: "unsupervised",
    title: "Who noticed?",
    summary: "Nineteen background workers, with and without a supervisor",
    defaultSpeed: 1,
  },
];
