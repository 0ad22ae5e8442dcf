/** Universal variables and the state machine by which agents agree on them. */

export {
  takesProposals,
  VARIABLE_ACTIONS,
  variablesService,
} from "./actions.ts";
export type {
  AckCommand,
  ActivateCommand,
  AgentDownCommand,
  AgentUpCommand,
  ConcludeCommand,
  DeclareCommand,
  ExpireCommand,
  FreezeCommand,
  HealthCommand,
  OpenCommand,
  RollbackCommand,
  VariablesCommand,
  VoteCommand,
  WantedChange,
  WithdrawCommand,
} from "./command.ts";
export { needsVote } from "./conflict-rules.ts";
export type { MachineDefect } from "./defects.ts";
export {
  FORGETS_INCARNATION,
  KEEPS_OLD_VERSION,
  MACHINE_DEFECTS,
  machineNameFor,
  READS_COPY,
} from "./defects.ts";
export { VARIABLE_EVENTS } from "./events.ts";
export type { Guard, HealthReport } from "./guard.ts";
export { complainersOf, guardVerdict } from "./guard.ts";
export type { Answer, Notice, NoticeEvent, RefusalCode } from "./outcome.ts";
export { parseCommand } from "./parse-command.ts";
export type { Ack, Change, Proposal, ProposalState, Vote } from "./proposal.ts";
export { changeOf, isTerminal, isUndecidedOrPending } from "./proposal.ts";
export { readVariables } from "./read-cluster-variables.ts";
export type { AgentRecord, Evidence, Variable, VariablesState, VersionRecord } from "./replicated-state.ts";
export {
  agentOf,
  agentsOf,
  agentsUp,
  findProposal,
  metricOf,
  NO_VARIABLES,
  RELATIVE_COST,
  variableOf,
  variablesOf,
} from "./replicated-state.ts";
export { structuredText } from "./structured.ts";
export type {
  BooleanSpec,
  CategoricalSpec,
  FloatSpec,
  IntegerSpec,
  VariableFunctions,
  VariableMetric,
  VariableSpec,
  VariableValue,
} from "./variable-spec.ts";
export { checkValue, decodeValue, parseSpec, roundToStep, writeNumber } from "./variable-spec.ts";
export { applyEntry, createVariablesMachine, VARIABLES_MACHINES } from "./variables-machine.ts";
export { foldNotice } from "./view.ts";
export type { Decision, Elector, Rule, RuleName, Tally } from "./voting-rule.ts";
export { RULE_NAMES, tallyOf, VOTING_RULES, verdictOfTally } from "./voting-rule.ts";
