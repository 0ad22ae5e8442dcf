/**
 * How a feature that trains a model offers it to one that serves models, without either knowing the other.
 *
 * ```ts
 * hooks: ({ task }) => [MODEL_SOURCES.add({
 *   id: "boosting",
 *   machine: BOOSTING,
 *   offer: (state) => ({ label: `${state.trees.length} trees`, score: state.score, artifact: state.trees }),
 *   load: (trees) => ({ layers: [forestOf(trees)], classScores: "logits" }),
 * })]
 * ```
 */

import type { Term } from "#beam/kernel/index.ts";
import { defineHook, type Hook } from "#foundation/hooks/index.ts";
import type { Predictor } from "#ml/learning/index.ts";

export interface ModelOffer<Artifact extends Term = Term> {
  /** Differs between any two models of the source, such as "global model of round 12". */
  readonly label: string;
  /** Accuracy or R² on the validation rows of the run's task, so that sources can be compared. */
  readonly score: number;
  /** What `load` needs. It goes through the Raft log, so it should be small. */
  readonly artifact: Artifact;
}

export interface ModelSource<State extends Term = Term, Artifact extends Term = Term> {
  /** The id of its feature. */
  readonly id: string;
  /** The name of the state machine, among the feature's `machines`, that holds its models. */
  readonly machine: string;
  /** The model that it would have served now; undefined while it has none. */
  offer(state: State): ModelOffer<Artifact> | undefined;
  /** A pure function. It is called for each batch of requests, so it must remember a result that is costly. */
  load(artifact: Artifact): Predictor;
}

export const MODEL_SOURCES: Hook<ModelSource> = defineHook("model_sources");
