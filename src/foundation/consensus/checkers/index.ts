/** Invariant checkers for Raft. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { boundedMemory } from "./bounded-memory.ts";
import { commitDurable, currentTermCommit } from "./commit-rules.ts";
import { indexReadsAreCurrent, leaseReadsAreCurrent } from "./current-reads.ts";
import { electionSafety } from "./election-safety.ts";
import { exactlyOnce } from "./exactly-once.ts";
import { leaderAppendOnly } from "./leader-append-only.ts";
import { leaderCompleteness } from "./leader-completeness.ts";
import { raftLiveness } from "./liveness.ts";
import { logMatching } from "./log-matching.ts";
import { onePendingConfiguration, removedLeaderStepsDown } from "./membership-rules.ts";
import { indexOrder, noTruncationBelowCommit } from "./order.ts";
import { snapshotFidelity } from "./snapshot-fidelity.ts";
import { stateMachineSafety } from "./state-machine-safety.ts";
import { oneVote, termMonotonic } from "./term-and-vote.ts";
import { leaderUndisturbed } from "./undisturbed.ts";
import { voteFreshness } from "./vote-freshness.ts";

/**
 * All Raft checkers, in the order R1 … R19, R21, R24 … R26. R12 comes before R11 because it is more specific: a server that has
 * lost a committed entry also has a log that is too short.
 */
export const RAFT_CHECKERS: readonly Checker[] = [
  electionSafety,
  termMonotonic,
  oneVote,
  voteFreshness,
  leaderAppendOnly,
  logMatching,
  commitDurable,
  currentTermCommit,
  leaderCompleteness,
  stateMachineSafety,
  noTruncationBelowCommit,
  indexOrder,
  snapshotFidelity,
  onePendingConfiguration,
  removedLeaderStepsDown,
  indexReadsAreCurrent,
  leaseReadsAreCurrent,
  exactlyOnce,
  leaderUndisturbed,
  boundedMemory,
  raftLiveness,
];
