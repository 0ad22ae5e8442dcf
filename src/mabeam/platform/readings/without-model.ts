/** Leaves the agents' own model, the digit classifier, out of what a run about a user's system reports. */

import type { Node } from "#beam/kernel/index.ts";
import { ownTeamOf } from "../../agents/own/team.ts";
import { isAboutOwnSystem, isTraining, TRAINING_METRICS } from "../features/training-need.ts";
import { MAX_LEARNING_RATE } from "../model/hyperparameters.ts";
import { TRAINING_OBJECTIVES } from "../slo/training.ts";
import { readOwnService } from "./client-figures.ts";
import type { PlatformSummary } from "./summary.ts";
import { readSource } from "./trials.ts";

/** Whether summaries and exports leave the model out, because the run has no use for it. */
export function hidesModel(nodes: readonly Node[]): boolean {
  // Beside a service with requests, the agents train only if the run has a use for the model.
  return !isTraining(nodes[0]) || (isAboutOwnSystem(nodes) && readOwnService(nodes) === undefined);
}

/** Whether the metric is one of the model's, in a run that leaves the model out. */
export function isHiddenMetric(nodes: readonly Node[], id: string): boolean {
  return TRAINING_METRICS.includes(id) && hidesModel(nodes);
}

export function isModelVariable(nodes: readonly Node[], name: string): boolean {
  return !ownTeamOf(nodes[0]) && (readSource(nodes, name) === "training" || name === MAX_LEARNING_RATE);
}

/**
 * The summary as people are told it. As data it keeps every field, because programs read them. A variable that the user has
 * proposed a value for stays. A field may be missing, because a user's section has taken its name.
 */
export function summaryWithoutModel<Summary extends PlatformSummary>(
  summary: Summary,
  nodes: readonly Node[],
): Summary {
  if (!hidesModel(nodes) || ownTeamOf(nodes[0])) return summary;
  const { objectives, variables, proposals, trials, rollbacks } = summary;
  const isShown = (name: string): boolean =>
    !isModelVariable(nodes, name) || proposals.some((one) => one.by === "user" && one.variable === name);
  return {
    ...summary,
    accuracy: undefined,
    baselineAccuracy: undefined,
    r2: undefined,
    baselineR2: undefined,
    objectives: objectives?.filter(
      ({ id, status }) => status === "missed" || TRAINING_OBJECTIVES.every((one) => one.id !== id),
    ),
    variables: Object.fromEntries(Object.entries(variables).filter(([name]) => isShown(name))),
    proposals: proposals.filter(({ variable }) => isShown(variable)),
    trials: trials?.filter(({ values }) => Object.keys(values).some(isShown)),
    rollbacks: rollbacks?.filter(({ restored }) => Object.keys(restored).some(isShown)),
  };
}
