/** The trials of the tuning loop, as rows of a table. */

import { changeText, effectText, figureText, verdictLabel } from "../../../analysis/tuning/wording.ts";
import { nodeName, percentText, pluralize } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { readEvidence, readFinding, readObjectiveHint, readTuning } from "../../../platform/cluster/index.ts";
import type { Trial } from "../../../platform/tuning/model/index.ts";
import type { TrialRow } from "./assigns.ts";

const PURPOSES = { search: "Search", vote: "Vote", probation: "Probation", holdback: "Holdback" } as const;

function whereText({ source, purpose, startedUs, leased, agents }: Trial): string {
  if (source !== "live") return pluralize(agents.length, "agent");
  if (startedUs === null || (purpose !== "probation" && leased.length === 0)) return "–";
  if (purpose === "probation") return "all nodes";
  const names = leased.map(nodeName).join(", ");
  return purpose === "holdback" ? `all but ${names}` : names;
}

/** A constraint that has decided stands in the place of the objective. */
function resultText(nodes: readonly Node[], trial: Trial): string {
  const finding = readFinding(nodes, trial);
  if (finding !== undefined) return `It ${finding}`;
  const { quantity, limit, isAdjusted, pooled: effect } = readEvidence(nodes, trial);
  if (effect === null) return "–";
  const { name, unit } = quantity;
  if (isAdjusted) return `${name} ${changeText(effect, unit)}, adjusted by the control`;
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

/** A trial that has ended never changes, and most have. */
const results = new WeakMap<Trial, string>();

function remembered(trial: Trial, text: string): string {
  results.set(trial, text);
  return text;
}

/** Newest first. */
export function trialRowsOf(nodes: readonly Node[]): readonly TrialRow[] {
  return readTuning(nodes)
    .trials.toReversed()
    .map((trial) => {
      const hint = readObjectiveHint(nodes, trial);
      return {
        number: trial.number,
        values: trial.changes
          .map(
            ({ variable, baseValue, value }) =>
              `${variable} ${[baseValue, value].map((one) => String(one).slice(0, 60)).join(" → ")}`,
          )
          .join(", "),
        purpose: PURPOSES[trial.purpose],
        where: whereText(trial),
        startedUs: trial.startedUs,
        result: results.get(trial) ?? remembered(trial, resultText(nodes, trial)),
        verdict: verdictLabel(trial.verdict ?? "running", trial.purpose),
        metricNote: hint ? `${trial.metric.name}: ${hint}` : null,
      };
    });
}
