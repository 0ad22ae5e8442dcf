/**
 * The public API of `mabeam-live` for Node; docs/code.md introduces it.
 * A later release changes a name only where users gain, with a step in docs/upgrading.md.
 *
 * In the examples, `counter` is the server from the example of `defineServer`. Code after "In a process" belongs in a
 * generator callback, on a node that runs `counter` (from 0) and the example's `children`.
 */

export type { AgentBehaviour } from "./api/agent-behaviour.ts";
export { type Checker, type Cluster, defineChecker } from "./api/define-checker.ts";
export { defineFeature, type Feature } from "./api/define-feature.ts";
export type {
  Lab,
  LabClient,
  LabConfig,
  LabEpisode,
  LabHistory,
  LabPhase,
  Solution,
} from "./api/define-lab.ts";
export { address, defineLab, defineSolution } from "./api/define-lab.ts";
export { defineObjective } from "./api/define-objective.ts";
export { defineScenario, type Scenario } from "./api/define-scenario.ts";
export type { Service } from "./api/feature-options.ts";
export { type FailingSeed, findFailingSeed } from "./api/find-failing-seed.ts";
export { type Measurement, measureScenario } from "./api/measure-scenario.ts";
export type { Blocking, Context, Module, Pid, Result, Term } from "./api/processes.ts";
export { exit, isTagged } from "./api/processes.ts";
export { listScenarios, type RunOptions, type RunReport, runScenario } from "./api/run-scenario.ts";
export type { From } from "./api/servers.ts";
export { call, cast, defineServer, noreply, reply, replyTo, started, stop, tryCall } from "./api/servers.ts";
export { type ChildSpec, defineSupervisor, serverChild, supervisorChild } from "./api/supervisors.ts";
export type { Constraint, Interest, LiveMetric } from "./mabeam/variable-definition/index.ts";
