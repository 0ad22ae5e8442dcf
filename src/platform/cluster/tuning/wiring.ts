/** Adds a run's way of tuning to the code and the supervision tree of its nodes. */

import { mistake } from "../../../engine/base/index.ts";
import type { Context } from "../../../engine/kernel/index.ts";
import { namedServer } from "../../../engine/otp/index.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import {
  type ConfigSchema,
  installPins,
  pinsModule,
  type SettingSpec,
} from "../../foundation/config/index.ts";
import { CONSENSUS } from "../../foundation/consensus/index.ts";
import { type HookValue, hookModules } from "../../foundation/hooks/index.ts";
import type { MetricDefinition } from "../../foundation/telemetry/index.ts";
import { EDITION_2_RULES } from "../../tuning/edition-2/index.ts";
import { LIVE_RULES } from "../../tuning/live/index.ts";
import { withTuningLoop } from "../../tuning/log/index.ts";
import type { FeatureVariable } from "../../tuning/model/index.ts";
import {
  createLoop,
  type DeclaredInterests,
  LOOP,
  parseRanges,
  RANGES_PARAMETER,
  TUNER,
  takesRange,
  withRange,
} from "../../tuning/model/index.ts";
import type { ClusterExtension, PlatformFeature } from "../features/feature.ts";
import { ADDED_ALERT_RULES, conditionRule } from "../foundation/alert-rules.ts";
import type { MachineGuard } from "../model/team-machine.ts";
import { editionOf } from "../setup/editions.ts";
import { type PlatformParameters, TUNING_PARAMETER } from "../setup/parameters.ts";
import { nodeOutcomesModule } from "../slo/node-outcomes.ts";
import type { ServiceLevelObjective } from "../slo/objective.ts";
import { POOLED } from "./agent/pooled.ts";
import { PER_AGENT } from "./edition-1/strategy.ts";
import { GUARDED_TUNING_EVENTS, TUNING_EVENTS } from "./events.ts";
import { ROLLED_BACK, tuningServerModule } from "./node/server.ts";
import { SEARCH_OFF, STRATEGY } from "./strategy.ts";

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

export function hasLoop(parameters: Parameters): boolean {
  return editionOf(parameters).tuning !== "per_agent";
}

export function tuningHooks(
  features: readonly PlatformFeature[],
  parameters: Parameters,
): readonly HookValue[] {
  const isOff = hasTuningParameter(features) && parameters[TUNING_PARAMETER.name] === "off";
  const own = hasLoop(parameters)
    ? [STRATEGY.add(POOLED), ADDED_ALERT_RULES.add(conditionRule(ROLLED_BACK, "Change rolled back"))]
    : [STRATEGY.add(PER_AGENT)];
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
  const edition = editionOf(parameters);
  const hasInterests = edition.votes === "by_interest";
  const [declared] = interests.flatMap((one) => Object.keys(one.interests));
  if (!hasInterests && declared !== undefined)
    mistake('interests need edition 3 or later; set edition to "latest"');
  if (declared !== undefined && run.variables.every(({ definition }) => definition.objective === undefined))
    mistake(
      `interest ${declared}: the run has no live variable; add a variable with a setting or an objective`,
    );
  if (!hasLoop(parameters)) return { added, guards: [] };
  const isGuarded = edition.liveTuning === "guarded";
  const slos = objectives.map(({ id, title, target, judgesModel = false }) => ({
    id,
    title,
    budget: 1 - target,
    judgesModel,
  }));
  const loop = createLoop({
    ...run,
    live: isGuarded ? LIVE_RULES : EDITION_2_RULES,
    returnsAfterAnyChange: edition.returns === "any_change",
    mergesQuantiles: edition.quantiles === "merged",
    comparesSameNodes: edition.loadChanges === "same_nodes",
    failsSevereLoss: edition.holdbacks === "severe_loss",
    hasClusterTrials: edition.outageTrials === "all_nodes",
    expectsBursts: edition.loadBursts === "expected",
    rotatesRescues: edition.rescueWaves === "next_variable",
    slos: isGuarded ? slos : [],
    declared: hasInterests ? interests : undefined,
    weighsGains: parameters.protocol === "auction",
    nodes: Number(parameters.nodes),
    deadlineUs: 1_000 * Number(parameters.deadlineMs),
  });
  return {
    guards: [(machine) => withTuningLoop(loop, machine)],
    added: {
      ...added,
      modules: [
        ...(added.modules ?? []),
        tuningServerModule,
        pinsModule,
        ...(isGuarded ? [nodeOutcomesModule] : []),
        ...hookModules([LOOP.add(loop)]),
      ],
      children: (node) => [namedServer(TUNER), ...(added.children?.(node) ?? [])],
      services: [{ name: TUNER, dependsOn: [CONSENSUS] }, ...(added.services ?? [])],
      catalogue: { ...added.catalogue, ...TUNING_EVENTS, ...(isGuarded && GUARDED_TUNING_EVENTS) },
    },
  };
}

/** To be called in the `init` of the root supervisor. */
export function installLoop(ctx: Context): void {
  if (LOOP.valuesIn(ctx).length > 0) installPins(ctx);
}
