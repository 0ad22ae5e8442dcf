/** Leaves the agents' own model, the digit classifier, out of what a run about a user's system reports. */

import type { Node } from "../../../engine/kernel/index.ts";
import { isTraining, TRAINING_METRICS } from "../features/training-need.ts";
import { MAX_LEARNING_RATE } from "../model/hyperparameters.ts";
import { ownTeamOf } from "../own-agents/team.ts";
import { TRAINING_OBJECTIVES } from "../slo/training.ts";
import type { PlatformSummary } from "./summary.ts";
import { readSource } from "./trials.ts";

/** Whether summaries and exports leave the model out, because the run has no use for it. */
export function hidesModel(nodes: readonly Node[]): boolean {
  return !isTraining(nodes[0]);
}

/** Whether the metric is one of the model's, in a run that leaves the model out. */
export function isHiddenMetric(nodes: readonly Node[], id: string): boolean {
  return TRAINING_METRICS.includes(id) && hidesModel(nodes);
}

export function isModelVariable(nodes: readonly Node[], name: string): boolean {
  return !ownTeamOf(nodes[0]) && (readSource(nodes, name) === "training" || name === MAX_LEARNING_RATE);
}

/** A variable that the user has proposed a value for stays. */
export function summaryWithoutModel(
  summary: PlatformSummary,
  nodes: readonly Node[],
): Partial<PlatformSummary> {
  const { accuracy: _own, baselineAccuracy: _control, ...rest } = summary;
  const isShown = (name: string): boolean =>
    !isModelVariable(nodes, name) ||
    summary.proposals.some((one) => one.by === "user" && one.variable === name);
  const objectives = summary.objectives?.filter(
    ({ id, status }) => status === "missed" || TRAINING_OBJECTIVES.every((one) => one.id !== id),
  );
  return {
    ...rest,
    ...(objectives && { objectives }),
    variables: Object.fromEntries(Object.entries(summary.variables).filter(([name]) => isShown(name))),
    proposals: summary.proposals.filter(({ variable }) => isShown(variable)),
    trials: summary.trials.filter(({ values }) => Object.keys(values).some(isShown)),
    rollbacks: summary.rollbacks.filter(({ restored }) => Object.keys(restored).some(isShown)),
  };
}
