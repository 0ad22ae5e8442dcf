/** The conformance runner: replays scenarios recorded from real Erlang/OTP on our kernel and behaviours. */

export type { Scenario as ConformanceScenario } from "./json.ts";
export { runScenario as runConformanceScenario } from "./run-case.ts";
