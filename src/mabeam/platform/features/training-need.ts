/** Decides whether the built-in agents train their classifier. Beside a user's service they do so only if the run has a use for it. */

import type { Context } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { DeclaredInterests, FeatureVariable } from "../../tuning/model/index.ts";
import type { LiveMetric } from "../../variable-definition/index.ts";
import { PARAMETERS, type PlatformParameters } from "../setup/parameters.ts";
import { TRAINING_PARAMETERS } from "../setup/training-parameters.ts";
import type { PlatformFeature } from "./feature.ts";

export const TRAINING_OFF = defineHook<true>("training_off");

export const TRAINING_METRICS: readonly string[] = [
  "tasks",
  "task_interval_ms",
  "loss",
  "accuracy",
  "divergences",
].map((name) => `agents.${name}`);

/** Whoever changes one of these wants a model. */
const MODEL_PARAMETERS = [
  ...PARAMETERS.filter(({ name }) => ["learningRate", "momentum", "batchSize", "data"].includes(name)),
  ...TRAINING_PARAMETERS,
];

/** False for a user's own team too. Takes a process's context, or any node. */
export function isTraining(where: Pick<Context, "code"> | undefined): boolean {
  return where === undefined || TRAINING_OFF.valuesIn(where).length === 0;
}

interface TrainingUse {
  readonly features: readonly PlatformFeature[];
  readonly parameters: PlatformParameters;
  readonly variables: readonly FeatureVariable[];
  readonly interests: readonly DeclaredInterests[];
  /** Whether a feature adds callbacks to the agents, which follow their tasks. */
  readonly hasRole: boolean;
}

export function needsTraining(run: TrainingUse): boolean {
  return !run.features.some(({ service }) => service) || usesModel(run);
}

export const OWN_SYSTEM = defineHook<true>("own_system");

/** Whether a run is about a user's service or application. Its pages then leave out the agents' own model, even if they train it. */
export function isAboutOwnSystem([node]: readonly Pick<Context, "code">[]): boolean {
  return node !== undefined && OWN_SYSTEM.valuesIn(node).length > 0;
}

export function usesModel({ features, parameters, variables, interests, hasRole }: TrainingUse): boolean {
  if (hasRole) return true;
  const helpers = features.flatMap(({ needs = [] }) => needs.map(({ id }) => id));
  const goals: readonly LiveMetric[] = [
    ...variables.flatMap(({ definition: { objective, constraints = [], load } }) => [
      ...(objective ? [objective] : []),
      ...constraints,
      ...(load ? [{ metric: load }] : []),
    ]),
    ...interests.flatMap((one) => Object.values(one.interests)),
  ];
  const values = new Map(Object.entries(parameters));
  return (
    features.some(({ id, isOwn }) => !isOwn && !helpers.includes(id)) ||
    MODEL_PARAMETERS.some(({ name, initial }) => (values.get(name) ?? initial) !== initial) ||
    goals.flatMap(({ metric, per = [] }) => [metric, per].flat()).some((id) => TRAINING_METRICS.includes(id))
  );
}
