/** The federation as the page, the samples and `--summary` show it. Reading never changes a run. */

import { err, ok } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import { learningTaskOf, trainedModelOf } from "../../platform/cluster/index.ts";
import type { ReadTrainedModel } from "../../platform/mabeam/learning/index.ts";
import { readRounds } from "../../platform/mabeam/rounds/index.ts";
import type { GlobalModel, Settings } from "./model/federation.ts";
import { FEDERATION } from "./model/names.ts";

export function readFederation(nodes: readonly Node[]): ReturnType<typeof readRounds<GlobalModel, Settings>> {
  return readRounds<GlobalModel, Settings>(nodes, FEDERATION);
}

/** The field names are a public format. */
export interface FederationSummary extends Settings {
  readonly round: number;
  /** Of the global model on the validation rows; R² for regression. */
  readonly accuracy: number;
  /** Counted in the last round. */
  readonly updates: number;
  readonly coordinator: string | null;
  readonly isStalled: boolean;
}

/** Null while no Raft server is running. */
export function summarizeFederation(nodes: readonly Node[]): FederationSummary | null {
  const { agreed, coordinator, isStalled } = readFederation(nodes);
  if (agreed === undefined) return null;
  const { accuracy, contributions } = agreed.value;
  return {
    round: agreed.step,
    accuracy,
    updates: contributions.length,
    ...agreed.settings,
    coordinator,
    isStalled,
  };
}

export const readGlobalModel: ReadTrainedModel = (nodes, { parameters, resources }) => {
  const { agreed } = readFederation(nodes);
  if (agreed === undefined || agreed.step === 0)
    return err("no round has been committed yet; export at a later time");
  const source = `global model of round ${agreed.step}`;
  return ok(trainedModelOf(learningTaskOf(parameters, resources), agreed.value.weights, source));
};
