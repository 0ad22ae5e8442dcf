/** Public API: a user's platform feature. It has the same contract as the built-in ones. */

import type { Parameters } from "#beam/world/scenario.ts";
import type { PlatformFeature } from "#mabeam/platform/index.ts";
import { variablesOfFeatures } from "#mabeam/tuning/model/index.ts";
import type { Interest, SettingVariable, VariableDefinition } from "#mabeam/variable-definition/index.ts";
import { refuseUnknown } from "./arguments.ts";
import type { PartOptions, RequestRoles } from "./feature-options.ts";
import { replaceTeam } from "./features/built-in-tuner.ts";
import { interestDefinitions } from "./features/interests.ts";
import { PART_OPTIONS, partsOf } from "./features/parts.ts";
import { withRequestRoles } from "./features/requests.ts";
import { variableDefinitions, variableLabels } from "./features/variables.ts";
import type { Term } from "./processes.ts";

/**
 * A part of the platform, made by `defineFeature`. It holds no state. Its other members are internal.
 *
 * @example
 * const feature: Feature = defineFeature({ id: "cache" });
 * feature.title; // => "cache"
 */
export interface Feature {
  // Only these are declared, so that the package's declarations do not take in those of the whole platform.
  readonly id: string;
  readonly title: string;
  readonly summary: string;
}

interface FeatureDefinition<AgentState = unknown> extends PartOptions<AgentState> {
  /** Lower-case letters, digits, - and _. */
  readonly id: string;
  readonly title?: string;
  /** One sentence: what it adds to the platform. */
  readonly summary?: string;
  /** Other defaults for the platform's parameters, such as `{ trialEveryTasks: 2 }`. */
  readonly defaults?: Parameters;
  /** Variables that the cluster agrees on. Agents search, propose and vote on those that have a `measure` or an `objective`. */
  readonly variables?: readonly (VariableDefinition | SettingVariable)[];
  /**
   * Up to 8 things that agents want of the live variables, by name. A variable with a `setting` and no `objective` takes
   * the metric and direction of the first. Without any, each objective stands for one, and accepts no loss.
   */
  readonly interests?: Readonly<Record<string, Interest>>;
  /** With it, the dashboard is about this service: its clients, queues and incidents. One feature of a run can have it. */
  readonly requests?: RequestRoles;
}

const OPTIONS = ["id", "title", "summary", ...PART_OPTIONS, "defaults", "variables", "interests", "requests"];

/**
 * Defines a feature for `definePlatform`.
 *
 * @example
 * const small = defineFeature({
 *   id: "small",
 *   defaults: { nodes: 1 },
 *   variables: [{ name: "x", type: "float", min: 0, max: 10, initial: 9, measure: (x) => (x - 2) * (x - 2) }],
 * });
 * (await runScenario(definePlatform({ features: [small] }), { until: "1s" })).scenario; // => "platform"
 */
export function defineFeature<AgentState extends Term>(definition: FeatureDefinition<AgentState>): Feature {
  refuseUnknown("defineFeature", definition, OPTIONS);
  const { id, title = id, summary = "" } = definition;
  if (typeof id !== "string" || !/^[a-z][a-z0-9_-]{0,59}$/.test(id))
    throw new Error(`defineFeature needs an id of up to 60 lower-case letters, digits, - and _; got ${id}`);
  if (typeof title !== "string" || typeof summary !== "string")
    throw new Error(`feature ${id}: title and summary must be strings`);
  const interests = interestDefinitions(`feature ${id}: interests`, definition.interests);
  const feature: PlatformFeature = {
    id,
    title,
    summary,
    ...partsOf(definition),
    isOwn: true,
    defaults: defaultsIn(definition),
    variables: variableDefinitions({ ...definition, interests }),
    interests: () => interests,
    variableLabels: variableLabels(definition),
  };
  const variables = variablesOfFeatures([feature]);
  if (!variables.ok) throw new Error(variables.error);
  if (definition.requests === undefined) return feature;
  const served = withRequestRoles(feature, definition.requests, definition);
  const rival = replaceTeam(definition, feature.variables ?? []);
  return { ...served, ...(rival && { withBuiltInTuner: () => defineFeature(rival) }) };
}

function defaultsIn(definition: FeatureDefinition): Parameters {
  const values = definition.defaults ?? {};
  const isValue = (value: unknown): boolean =>
    typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
  if (typeof values === "object" && !Array.isArray(values) && Object.values(values).every(isValue))
    return values;
  throw new Error(`feature ${definition.id}: defaults must be an object of numbers, strings and booleans`);
}
