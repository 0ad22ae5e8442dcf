/** Invariant checkers for variables. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { tokensNeverGoBack } from "./fencing.ts";
import { electorateIsFrozen, oneProposal, terminalIsFinal } from "./proposal-rules.ts";

export { readsAreCurrent } from "./read-rules.ts";

import { allOrNothing, rollbackRestores } from "./rollout-rules.ts";
import { agentsFollow, compareAndSet, versionsWithoutGap } from "./version-rules.ts";
import { decisionFollowsRule, votesCountOnce } from "./vote-rules.ts";

/** All of them, in the order of the invariants V1 … V13; V12 is what must become true in a healthy phase. */
export const VARIABLE_CHECKERS: readonly Checker[] = [
  oneProposal,
  votesCountOnce,
  decisionFollowsRule,
  terminalIsFinal,
  versionsWithoutGap,
  agentsFollow,
  tokensNeverGoBack,
  compareAndSet,
  electorateIsFrozen,
  allOrNothing,
  rollbackRestores,
];
export { type AgentVersions, joinAgentChanges } from "./agents-at.ts";
export { joinMachineChanges } from "./machine-changes.ts";
export { firstProblem, variablesChecker } from "./variables-checker.ts";
