/** The federation as the page, the samples and `--summary` show it. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import { scoreResult } from "#mabeam/platform/index.ts";
import { readRounds } from "#mabeam/rounds/index.ts";
import { countAttackers, type GlobalModel, namedSettings, type Settings } from "./model/federation.ts";
import { FEDERATION } from "./model/names.ts";

export function readFederation(nodes: readonly Node[]): ReturnType<typeof readRounds<GlobalModel, Settings>> {
  return readRounds<GlobalModel, Settings>(nodes, FEDERATION);
}

/** The field names are a public format. */
export interface FederationSummary extends Settings {
  readonly round: number;
  /** Of the global model on the validation rows; R² for regression. */
  readonly accuracy: number;
  /** With `meanBaseline`: of the federation that takes the plain mean. */
  readonly baselineAccuracy?: number;
  /** Counted in the last round. */
  readonly updates: number;
  readonly coordinator: string | null;
  readonly isStalled: boolean;
}

/** Null while no Raft server is running. */
export function summarizeFederation(nodes: readonly Node[]): FederationSummary | null {
  const { agreed, coordinator, isStalled } = readFederation(nodes);
  if (agreed === undefined) return null;
  const { accuracy, baselineAccuracy, contributions } = agreed.value;
  return {
    round: agreed.step,
    accuracy,
    ...(baselineAccuracy !== undefined && { baselineAccuracy }),
    updates: contributions.length,
    ...namedSettings(agreed.settings),
    poisoned: countAttackers(agreed.settings),
    coordinator,
    isStalled,
  };
}

export function federationResults(nodes: readonly Node[]): readonly RunResult[] {
  const { accuracy = null, baselineAccuracy, round = null } = summarizeFederation(nodes) ?? {};
  return [
    scoreResult(nodes, "federated/accuracy", "of the global model", accuracy),
    ...(baselineAccuracy === undefined
      ? []
      : [scoreResult(nodes, "federated/baseline_accuracy", "with the plain mean", baselineAccuracy)]),
    {
      id: "federated/rounds",
      title: "Finished rounds",
      unit: "",
      kind: "total",
      better: "higher",
      value: round,
    },
  ];
}
