/** A late joiner copies the best of its teammates' models: averaging with an untrained one would set its peers back. */

import type { Blocking, Context, Mfa, Module } from "#beam/kernel/index.ts";
import { defineCoordinator, runIsolated } from "#foundation/spawn-sites/index.ts";
import { evaluate, flopsOfForward, virtualDurationUs } from "#ml/learning/index.ts";
import type { Checkpoint, PlatformAgentSpec } from "./agent-state.ts";
import { getDataset } from "./core/index.ts";
import { replicasHere } from "./replicas.ts";

const MODEL_SELECTION = "model_selection";
const CANDIDATES_MAX = 3;
const LIMIT_US = 500_000;

/** Of the most trained replicas on this node, the one that validates best; the most trained if none could be scored. */
export function* selectModel(ctx: Context, { config }: PlatformAgentSpec): Blocking<Checkpoint | undefined> {
  const candidates = replicasHere(ctx).slice(0, CANDIDATES_MAX);
  if (candidates.length === 0) return undefined;
  const jobs = candidates.map(({ model }): Mfa => [MODEL_SELECTION, "score", [model, config]]);
  const outcomes = yield* runIsolated(ctx, { kind: MODEL_SELECTION, jobs, limitUs: LIMIT_US });
  const scores = outcomes.map(([kind, accuracy]) => (kind === "ok" ? Number(accuracy) : -1));
  return candidates[scores.indexOf(Math.max(...scores))];
}

function score(ctx: Context, model: Checkpoint["model"], config: PlatformAgentSpec["config"]): number {
  const { accuracy, rows } = evaluate(model, getDataset(ctx, config.heldOut));
  ctx.spend(virtualDurationUs(flopsOfForward(model.shape, rows), config.flopsPerSecond));
  return accuracy;
}

export const modelSelectionModule: Module = {
  ...defineCoordinator(MODEL_SELECTION),
  functions: { score: score as never },
};
