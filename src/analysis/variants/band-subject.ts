/** What a band needs to know of a scenario with its parameters, as plain data that a worker can send. */

import { ok, type Result } from "#beam/base/index.ts";
import { type Parameters, resolveParameters } from "#beam/world/scenario.ts";
import {
  listServiceObjectives,
  listTeamVariables,
  type NamedGoal,
  type PlatformParameters,
  readClientFigures,
  readGoalLevels,
} from "#mabeam/platform/index.ts";
import { readLosses } from "../cluster/losses.ts";
import { bootedWorld, readFactors } from "../experiments/factors.ts";
import type { Factor } from "../experiments/sweep.ts";
import type { RunSource } from "./open-variant.ts";

export interface BandSubject {
  /** The live variables, with the service's main one first. */
  readonly factors: readonly Factor[];
  /** What is counted as lost; null if nothing is, or if tuning cannot be switched off. */
  readonly unit: "requests" | "events" | null;
  /** The share of good events that each objective asks for. It is null for one that judges a model, and so no live variable. */
  readonly targets: readonly (number | null)[];
  /** The tuned metrics and constraints. `isCounted` marks one on the clients' requests, whose misses are among the losses. */
  readonly goals: readonly (NamedGoal & { readonly isCounted: boolean })[];
  /** Without an objective, the share of requests that may be lost. */
  readonly errorBudget: number;
  /** The variable that the service's hand-written rule sets. */
  readonly ruleVariable: string | null;
  readonly hasBuiltInTuner: boolean;
  /** Parameters that make the agents' training cheap, and change neither their number nor their pace. */
  readonly littleTraining: Parameters;
  /** Whether only inputs change the conditions. Otherwise a user's code or a traffic pattern may. */
  readonly isSteady: boolean;
  /** The times of the scenario's own inputs. */
  readonly scriptUs: readonly number[];
}

const LITTLE_TRAINING: Parameters = { examplesPerTask: 16 } satisfies PlatformParameters;
const DEFAULT_ERROR_BUDGET = 0.05;

export function readBandSubject({ scenario, resources }: RunSource, given: Parameters): Result<BandSubject> {
  const parameters = resolveParameters(scenario, given);
  if (!parameters.ok) return parameters;
  const factors = readFactors(scenario, given, resources);
  if (!factors.ok) return factors;
  const world = bootedWorld(scenario, parameters.value, resources);
  const { nodes } = world;
  const clients = readClientFigures(nodes);
  const ofTeam = listTeamVariables(scenario);
  const variables = factors.value.filter(({ turnsTuningOff }) => turnsTuningOff);
  const counted = [clients?.failures, ...(clients?.service?.metrics ?? [])];
  const isTraining = Object.entries(LITTLE_TRAINING).every(
    ([name, value]) => name in parameters.value && parameters.value[name] !== value,
  );
  return ok({
    factors: variables.filter(({ name, setting }) => setting !== undefined || ofTeam.includes(name)),
    unit: variables.length === 0 || readLosses(world) === undefined ? null : clients ? "requests" : "events",
    targets: listServiceObjectives(nodes).map(({ target, judgesModel }) => (judgesModel ? null : target)),
    goals: readGoalLevels(nodes).map(({ level: _level, breaches: _breaches, ...goal }) => ({
      ...goal,
      isCounted: counted.includes(goal.metric),
    })),
    errorBudget: clients?.errorBudget || DEFAULT_ERROR_BUDGET,
    ruleVariable: clients?.handWrittenRule?.variable ?? null,
    hasBuiltInTuner: scenario.withBuiltInTuner !== undefined,
    littleTraining: isTraining ? LITTLE_TRAINING : {},
    isSteady: clients !== undefined && !clients.service && !clients.restorePattern,
    scriptUs: (world.scenario.script ?? []).map(({ atUs }) => atUs),
  });
}
