/**
 * After a drift of the data, the stable version's score describes rows that no longer occur, and a better model could not beat it.
 * So the registry's server beside the Raft leader scores the stable version again.
 */

import type { Context } from "../../../engine/kernel/index.ts";
import { currentTaskOf } from "../../../platform/cluster/index.ts";
import { hasDrifted } from "../../../platform/mabeam/agents/index.ts";
import { largestOf } from "./measurement.ts";
import { KEEPS_STALE_SCORE } from "./names.ts";
import type { Command, Registry } from "./registry.ts";
import { predictRow, validationRow } from "./served-rows.ts";
import { loadModel } from "./stored-model.ts";

/** A publisher may have measured just before the drift, so from then on each new stable version is scored once here too. */
export function dueRescoring(ctx: Context, registry: () => Registry | undefined): Command | undefined {
  if (ctx.hasDefect(KEEPS_STALE_SCORE)) return undefined;
  const isDrifted = hasDrifted(ctx);
  const stable = isDrifted === undefined ? undefined : registry()?.stable;
  if (isDrifted === undefined || stable?.score == null || stable.isScoredOnDrift === isDrifted)
    return undefined;
  const [task, predictor] = [currentTaskOf(ctx), loadModel(ctx, stable)];
  const { labels } = task.heldOut;
  const right = labels.filter(
    (label, row) => largestOf(predictRow(task, predictor, validationRow(task, row))) === label,
  );
  return ["rescore", stable.version, { score: right.length / labels.length, isScoredOnDrift: isDrifted }];
}
