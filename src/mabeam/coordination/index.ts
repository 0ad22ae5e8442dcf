/** The variables server of a node, and what its agents and observers use of it. */

export { DECISION_TIMEOUT_MAX_US, DECISION_TIMEOUT_US, endingOf, proposeAndAwait } from "./await-decision.ts";
export { COORDINATION_HELPERS } from "./carriers.ts";
export { current, localView, propose, proposeAsync, readLocalView } from "./client.ts";
export type { CoordinatorState, VariablesArgs } from "./coordinator-state.ts";
export { TICK_US } from "./coordinator-state.ts";
export { COORDINATION_HEALTH_EVENTS } from "./events.ts";
export type {
  AgentAway,
  AgentJoin,
  AgentVote,
  AppliedValue,
} from "./local-agent.ts";
export type { MonitorState, ProposalHealth } from "./participant-monitor.ts";
export {
  type AwaitedTrial,
  COORDINATION_MONITOR,
  createCoordinationMonitor,
} from "./participant-monitor.ts";
export type { ProposeRequest } from "./propose.ts";
export type { ReadLevel } from "./reads.ts";
export { read } from "./reads.ts";
export { VARIABLES } from "./server-name.ts";
export type { Phase, SessionStatus, SessionTrace, TracedMessage } from "./session-trace.ts";
export {
  installSessionTrace,
  RAFT_LOG,
  readSessionTrace,
  SESSIONS_TRACED,
  sessionStatus,
  sessionTraceModule,
  TRACED_MESSAGES_MAX,
  traceReceived,
  traceSent,
  traceStatus,
} from "./session-trace.ts";
export type { VariableClientState } from "./variable-client.ts";
export { VARIABLE_CLIENT, VARIABLE_CLIENT_MODULE, variableClientChild } from "./variable-client.ts";
export { variablesModule } from "./variables-server.ts";
