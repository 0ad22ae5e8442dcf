/** Universal variables and the state machine by which agents agree on them. */

export { FORCE_ACTION, VARIABLE_ACTIONS, variablesService } from "./actions.ts";
export { restoreVersions } from "./apply-activation.ts";
export { closeAsStale } from "./apply-closing.ts";
export { awaitsLateVotes, countVotes, withStakes } from "./apply-stakes.ts";
export type { MachineBug } from "./bugs.ts";
export {
  FORGETS_INCARNATION,
  KEEPS_OLD_VERSION,
  MACHINE_BUGS,
  machineNameFor,
  NEVER_EXPIRES,
  READS_COPY,
  SENDS_ONCE,
} from "./bugs.ts";
export type {
  ConcludeCommand,
  OpenCommand,
  VariablesCommand,
  VoteCommand,
  WantedChange,
} from "./command.ts";
export { needsVote } from "./conflict-rules.ts";
export { VARIABLE_EVENTS } from "./events.ts";
export type { ConclusionReview, Notice, RefusalCode } from "./outcome.ts";
export { parseCommand } from "./parse-command.ts";
export type { Change, Probation, Proposal, ProposalState, Vote } from "./proposal.ts";
export { changeOf, isTerminal, isUndecidedOrPending } from "./proposal.ts";
export { readVariables } from "./read-cluster-variables.ts";
export type { AgentRecord, Variable, VariablesState, VersionRecord } from "./replicated-state.ts";
export {
  agentOf,
  agentsOf,
  agentsUp,
  awaitsProbation,
  findProposal,
  metricOf,
  NO_VARIABLES,
  RELATIVE_COST,
  variableOf,
  variablesOf,
} from "./replicated-state.ts";
export { endProbation } from "./settle.ts";
export type { CountedVote, Priority, ProtocolRule, Stakes, Stance, StanceCause } from "./stakes.ts";
export {
  countedVotes,
  isMajority,
  isVeto,
  isWellAttended,
  servesLimit,
  stanceOf,
  verdictByStakes,
} from "./stakes.ts";
export { structuredText } from "./structured.ts";
export type {
  FloatSpec,
  IntegerSpec,
  VariableFunctions,
  VariableMetric,
  VariableSpec,
  VariableValue,
} from "./variable-spec.ts";
export { checkValue, decodeValue, parseSpec, roundToStep } from "./variable-spec.ts";
export { applyEntry, createVariablesMachine } from "./variables-machine.ts";
export { foldNotice } from "./view.ts";
export type { Decision, Elector, Rule, RuleName, Tally } from "./voting-rule.ts";
export { tallyOf, VOTING_RULES, verdictOfTally } from "./voting-rule.ts";
export { whyWithoutVote } from "./without-vote.ts";
