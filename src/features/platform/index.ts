/** What other features may use of the platform: its scenario, stages and flags. */

export { readBacklog, readCalls } from "./calls/read-calls.ts";
export { readEventTotals, readHealth, readServices, readStoredEvents } from "./foundation/index.ts";
export { votingPolicyModule } from "./model/voting-policy.ts";
export { readAgents } from "./readings/agents.ts";
export { readProposals, readVariableValues } from "./readings/proposals.ts";
export { readTeam } from "./readings/team.ts";
export { LEGACY_FAULTS } from "./registry/faults.ts";
export { SCENARIOS } from "./scenarios/index.ts";
export { platform } from "./scenarios/platform.ts";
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
