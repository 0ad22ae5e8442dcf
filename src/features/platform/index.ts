/** What other features may use of the platform: its scenario, readers and flags, and the means to extend it. */

export { hotCall, type Operation, recordHotCall, waitUnlessCured } from "./calls/hot-call.ts";
export { readBacklog, readCalls } from "./calls/read-calls.ts";
export { readEventTotals, readHealth, readServices, readStoredEvents } from "./foundation/index.ts";
export type { AgentState } from "./model/agent-state.ts";
export { AGENT_MANAGER, type LifecycleRequest } from "./model/requests.ts";
export { type AgentRole, computeThen } from "./model/role.ts";
export { agentName, type TeamState } from "./model/roster.ts";
export { votingPolicyModule } from "./model/voting-policy.ts";
export { readAgents } from "./readings/agents.ts";
export { readProposals, readVariableValues } from "./readings/proposals.ts";
export { readServerState, readTeam } from "./readings/team.ts";
export { LEGACY_FAULTS } from "./registry/faults.ts";
export { extendPlatform } from "./scenarios/extend-platform.ts";
export type { ClusterExtension, PlatformSetup } from "./scenarios/extension.ts";
export { SCENARIOS } from "./scenarios/index.ts";
export { platform } from "./scenarios/platform.ts";
export { type LearningTask, shapeFor } from "./scenarios/task.ts";
export type { Flag } from "./stages/flag.ts";
export { LAST_STAGE } from "./stages/flag.ts";
export { FLAGS, flagsAtStage } from "./stages/flags.ts";
export type { StageReading } from "./stages/read-stage.ts";
export { readStage } from "./stages/read-stage.ts";
export { readCensus } from "./stages/read-supervision.ts";
export { BARE_TASKS, SUPERVISED_TASKS } from "./test-suites/benchmarks.ts";
export { CLEAN_CYCLES, LEAKY_CYCLES } from "./test-suites/leaks.ts";
export { readTests } from "./test-suites/read-tests.ts";
export { SUITES, type Suite, TEST_RUNNER, type TestResult } from "./test-suites/result.ts";
