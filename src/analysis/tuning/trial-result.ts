/** The pooled result of a trial in words, for the tables of trials and of variables. */

import { percentText } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import { readEvidence, readFinding } from "../../platform/cluster/index.ts";
import type { Trial } from "../../platform/tuning/model/index.ts";
import { changeText, effectText, figureText, hasMixedPast } from "./wording.ts";

/** A constraint that has decided stands in the place of the objective. */
export function trialResultText(nodes: readonly Node[], trial: Trial): string {
  const finding = readFinding(nodes, trial);
  if (finding !== undefined) return `It ${finding}`;
  const evidence = readEvidence(nodes, trial);
  const { quantity, limit, isAdjusted, pooled: effect } = evidence;
  if (effect === null) return "–";
  const { name, unit } = quantity;
  if (isAdjusted) return `${name} ${changeText(effect, unit)}, adjusted by the control`;
  if (hasMixedPast(evidence)) return `${name} ${figureText(effect.after, unit)}`;
  const figures = `${name} ${effectText(effect, unit)}`;
  if (limit !== undefined) return limit === null ? figures : `${figures} (limit ${figureText(limit, unit)})`;
  if (figureText(effect.before) === figureText(effect.after))
    return `${name} ${figureText(effect.before, unit)} with both values`;
  // The pooled gain is the objective's, and the figures may be another interest's.
  if (trial.interest !== undefined) return figures;
  const { gain = 0, margin } = trial.pooled ?? {};
  const doubt = margin ? ` ± ${percentText(Math.abs(margin), 1)}` : "";
  return `${figures} (${percentText(Math.abs(gain), 1)}${doubt} ${gain < 0 ? "worse" : "better"})`;
}
