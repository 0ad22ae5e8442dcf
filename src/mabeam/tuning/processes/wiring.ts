/** Adds the tuning loop to the code and the supervision tree of its nodes. */

import { mistake } from "#beam/base/index.ts";
import { namedServer } from "#beam/otp/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { type ConfigSchema, pinsModule, type SettingSpec } from "#foundation/config/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import { type HookValue, hookModules } from "#foundation/hooks/index.ts";
import type { MetricDefinition } from "#foundation/telemetry/index.ts";
import type { ClusterExtension, PlatformFeature } from "../../platform/features/feature.ts";
import { ADDED_ALERT_RULES, conditionRule } from "../../platform/foundation/alert-rules.ts";
import type { MachineGuard } from "../../platform/model/team-machine.ts";
import { type PlatformParameters, TUNING_PARAMETER } from "../../platform/setup/parameters.ts";
import { nodeOutcomesModule } from "../../platform/slo/node-outcomes.ts";
import type { ServiceLevelObjective } from "../../platform/slo/objective.ts";
import { withTuningLoop } from "../machine/index.ts";
import { listRequestSlos } from "../measure/index.ts";
import type { FeatureVariable, Loop } from "../model/index.ts";
import {
  createLoop,
  type DeclaredInterests,
  LOOP,
  parseRanges,
  RANGES_PARAMETER,
  SEARCH_OFF,
  TUNER,
  takesRange,
  withRange,
} from "../model/index.ts";
import { TUNING_EVENTS } from "./events.ts";
import { ROLLED_BACK, tuningServerModule } from "./node/server.ts";

/** A user's feature with a parameter of the same name keeps it, and the platform then has none. */
export function hasTuningParameter(features: readonly PlatformFeature[]): boolean {
  return !features.some(({ parameters }) => parameters?.some(({ name }) => name === TUNING_PARAMETER.name));
}

/** Only a run with live variables has the parameter `ranges`. A user's parameter of the same name wins. */
export function hasRangesParameter(features: readonly PlatformFeature[]): boolean {
  return (
    features.some(({ variables, variableTargets }) => variableTargets ?? variables?.some(takesRange)) &&
    !features.some(({ parameters }) => parameters?.some(({ name }) => name === RANGES_PARAMETER.name))
  );
}

/** Throws if a variable adds capacity, but its controller could never see an overload. */
function checkControllers(loop: Loop): void {
  for (const { variables, unitUs } of loop.studies) {
    const declaring = variables.find(({ definition }) => definition.addsCapacity);
    if (declaring !== undefined && unitUs === null && listRequestSlos(loop).length === 0)
      mistake(
        `variable ${declaring.spec.name}: it adds capacity, but nothing counts the answers; give it a latency as its objective, or declare a service-level objective`,
      );
  }
}

/** Applies the parameter `ranges`. Throws if its text is wrong. */
export function applyRanges(
  variables: readonly FeatureVariable[],
  features: readonly PlatformFeature[],
  parameters: Parameters,
): readonly FeatureVariable[] {
  const text = parameters[RANGES_PARAMETER.name];
  if (text === undefined || !hasRangesParameter(features)) return variables;
  const parsed = parseRanges(String(text), variables);
  if (!parsed.ok) throw new RangesError(`ranges: ${parsed.error}`);
  return variables.map((one) =>
    withRange(
      one,
      parsed.value.find(({ name }) => name === one.spec.name),
    ),
  );
}

export class RangesError extends Error {}

/** A setting starts with the value that `ranges` gives its variable. */
export function startSettings(settings: ConfigSchema, variables: readonly FeatureVariable[]): ConfigSchema {
  return settings.map((setting) => {
    const range = variables.find(({ definition }) => definition.setting === setting.path)?.range;
    return range === undefined ? setting : ({ ...setting, initial: range.start } as SettingSpec);
  });
}

export function tuningHooks(
  features: readonly PlatformFeature[],
  parameters: Parameters,
): readonly HookValue[] {
  const isOff = hasTuningParameter(features) && parameters[TUNING_PARAMETER.name] === "off";
  const own = [ADDED_ALERT_RULES.add(conditionRule(ROLLED_BACK, "Change rolled back"))];
  return isOff ? [...own, SEARCH_OFF.add(true)] : own;
}

interface Run {
  readonly parameters: PlatformParameters;
  readonly variables: readonly FeatureVariable[];
  /** All that the nodes have. */
  readonly settings: ConfigSchema;
  readonly metrics: readonly MetricDefinition[];
  readonly objectives: readonly ServiceLevelObjective[];
  readonly interests: readonly DeclaredInterests[];
}

/** The guard is the innermost, so that other guards see each command as its client wrote it. */
export function withLoop(
  { parameters, objectives, interests, ...run }: Run,
  added: ClusterExtension,
): { readonly added: ClusterExtension; readonly guards: readonly MachineGuard[] } {
  const [declared] = interests.flatMap((one) => Object.keys(one.interests));
  if (declared !== undefined && run.variables.every(({ definition }) => definition.objective === undefined))
    mistake(
      `interest ${declared}: the run has no live variable; add a variable with a setting or an objective`,
    );
  const slos = objectives.map(({ id, title, target, judgesModel = false }) => ({
    id,
    title,
    budget: 1 - target,
    judgesModel,
  }));
  const loop = createLoop({
    ...run,
    slos,
    declared: interests,
    weighsGains: parameters.protocol === "auction",
    nodes: Number(parameters.nodes),
    deadlineUs: 1_000 * Number(parameters.deadlineMs),
  });
  checkControllers(loop);
  return {
    guards: [(machine) => withTuningLoop(loop, machine)],
    added: {
      ...added,
      modules: [
        ...(added.modules ?? []),
        tuningServerModule,
        pinsModule,
        nodeOutcomesModule,
        ...hookModules([LOOP.add(loop)]),
      ],
      children: (node) => [namedServer(TUNER), ...(added.children?.(node) ?? [])],
      services: [{ name: TUNER, dependsOn: [CONSENSUS] }, ...(added.services ?? [])],
      catalogue: { ...added.catalogue, ...TUNING_EVENTS },
    },
  };
}
