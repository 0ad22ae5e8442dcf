/** The result of an ended trial as pages tell it: with units, and without figures that could pass for another measure. */

import type { Node, Term } from "#beam/kernel/index.ts";
import { resultText } from "../../tuning/processes/node/narrate.ts";
import { readEvidence } from "./evidence.ts";
import { loopOn } from "./proposals.ts";
import { withQuotedFigures } from "./quoted-quantile.ts";
import { readFinding, readTuning } from "./trials.ts";

/** The rest of a sentence that begins with the trial's values. `ended` is the data of its `tuning.trial_ended`. */
export function readTrialResult(
  nodes: readonly Node[],
  ended: Readonly<Record<"trial" | "verdict" | "result", Term>>,
): string {
  const loop = loopOn(nodes);
  const trial = readTuning(nodes).trials.find(({ number }) => number === ended.trial);
  if (loop === undefined || trial === undefined || trial.verdict === null)
    return `got the verdict “${String(ended.verdict).replaceAll("_", " ")}”`;
  if (trial.decidedBy !== undefined || trial.finding !== undefined)
    return readFinding(nodes, trial) ?? String(ended.result);
  const verdict = resultText(loop, { ...trial, pooled: null });
  // The past that a live probation compares with may include other values, which were on trial then.
  const hasPassed = trial.source === "live" && trial.purpose === "probation" && trial.verdict === "harmless";
  if (hasPassed) return verdict;
  const quoted = withQuotedFigures(loop, trial);
  if (quoted !== trial) return resultText(loop, quoted);
  if (trial.source !== "training" || trial.purpose !== "probation") return String(ended.result);
  const { quantity, pooled } = readEvidence(nodes, trial);
  if (pooled === null || (trial.verdict !== "harmful" && trial.verdict !== "harmless")) return verdict;
  // Its levels are adjusted by the control models, so they are not the validation accuracy of the tiles.
  const size = Math.abs(pooled.size);
  const amount = quantity.unit === "%" ? `${size.toFixed(1)} percentage points` : size.toFixed(3);
  return `${verdict}: ${quantity.name} ${pooled.size < 0 ? "fell" : "rose"} by ${amount}`;
}
