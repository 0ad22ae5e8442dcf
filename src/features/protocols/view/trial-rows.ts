/** The trials of the tuning loop, as rows of a table. */

import { percentText } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { changeText, readTuning, resultText, type Trial } from "../../../platform/cluster/index.ts";
import type { TrialRow } from "./assigns.ts";

const PURPOSES = { search: "Search", vote: "Vote", probation: "Probation", holdback: "Holdback" } as const;

const VERDICTS: Readonly<Record<NonNullable<Trial["verdict"]>, string>> = {
  better: "Better",
  worse: "Worse",
  harmful: "Harmful",
  no_gain: "No gain",
  not_sure: "Not sure",
  harmless: "Harmless",
  suspect: "Suspect",
  no_data: "No data",
  stale: "Stale",
  conditions_changed: "Conditions changed",
  cancelled: "Cancelled",
};

function whereText({ source, purpose, startedUs, leased, agents }: Trial): string {
  if (source !== "live") return agents.length === 1 ? "1 agent" : `${agents.length} agents`;
  if (startedUs === null) return "–";
  return purpose === "probation" ? "all nodes" : leased.map((node) => `n${node + 1}`).join(", ");
}

function pooledText({ pooled, metric }: Trial): string {
  if (pooled === null) return "–";
  const { current, candidate, gain, margin } = pooled;
  const [from, to] = [current, candidate].map((value) => Number(value.toPrecision(3)));
  const doubt = margin === null || margin === 0 ? "" : ` ± ${percentText(Math.abs(margin), 1)}`;
  return `${metric.name} ${from} → ${to} (${percentText(Math.abs(gain), 1)}${doubt} ${gain < 0 ? "worse" : "better"})`;
}

/** Newest first. */
export function trialRowsOf(nodes: readonly Node[]): readonly TrialRow[] {
  return readTuning(nodes)
    .trials.toReversed()
    .map((trial) => ({
      number: trial.number,
      values: changeText(trial),
      purpose: PURPOSES[trial.purpose],
      where: whereText(trial),
      result: pooledText(trial),
      verdict: `${trial.verdict === null ? "Running" : VERDICTS[trial.verdict]}${trial.decidedBy ? `, by ${trial.decidedBy}` : ""}`,
      explanation: `${changeText(trial)} ${resultText(trial)}.`,
    }));
}
