/** The trials of the tuning loop, as rows of a table. */

import { percentText } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { readGoals, readTuning, type Trial } from "../../../platform/cluster/index.ts";
import type { TrialRow } from "./assigns.ts";

const PURPOSES = { search: "Search", vote: "Vote", probation: "Probation", holdback: "Holdback" } as const;

const VERDICTS: Readonly<Record<NonNullable<Trial["verdict"]>, string>> = {
  better: "Better",
  worse: "Worse",
  harmful: "Harmful",
  no_gain: "No gain",
  not_sure: "Needs more data",
  harmless: "Harmless",
  suspect: "Suspect",
  no_data: "No data",
  stale: "Stale",
  conditions_changed: "Conditions changed",
  cancelled: "Cancelled",
};

const PROBATION_VERDICTS: Partial<typeof VERDICTS> = { harmless: "Passed", harmful: "Failed" };

function verdictText({ verdict, purpose }: Trial): string {
  if (verdict === null) return "Running";
  const isProbation = purpose === "probation" || purpose === "holdback";
  return (isProbation ? PROBATION_VERDICTS[verdict] : undefined) ?? VERDICTS[verdict];
}

function whereText({ source, purpose, startedUs, leased, agents }: Trial): string {
  if (source !== "live") return agents.length === 1 ? "1 agent" : `${agents.length} agents`;
  if (startedUs === null) return "–";
  if (purpose === "probation") return "all nodes";
  const names = leased.map((node) => `n${node + 1}`).join(", ");
  return purpose === "holdback" ? `all but ${names}` : names;
}

function pooledText({ pooled, metric }: Trial): string {
  if (pooled === null) return "–";
  const { current, candidate, gain, margin } = pooled;
  const [from, to] = [current, candidate].map((value) => Number(value.toPrecision(3)));
  if (from === to) return `${metric.name} ${from} with both values`;
  const doubt = margin === null || margin === 0 ? "" : ` ± ${percentText(Math.abs(margin), 1)}`;
  return `${metric.name} ${from} → ${to} (${percentText(Math.abs(gain), 1)}${doubt} ${gain < 0 ? "worse" : "better"})`;
}

/** "Fewer failed inference requests". The objective's figures are left out, since they did not decide. */
function constraintText(
  { metric, isMaximized }: NonNullable<ReturnType<typeof readGoals>["decisive"]>,
  { verdict }: Trial,
): string {
  const [less, more] = metric.kind === "counter" ? ["Fewer", "More"] : ["Lower", "Higher"];
  const title = metric.title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase());
  return `${(verdict === "better") === isMaximized ? more : less} ${title}`;
}

/** Newest first. */
export function trialRowsOf(nodes: readonly Node[]): readonly TrialRow[] {
  return readTuning(nodes)
    .trials.toReversed()
    .map((trial) => {
      const { objective, decisive } = readGoals(nodes, trial);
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
        result: decisive === undefined ? pooledText(trial) : constraintText(decisive, trial),
        verdict: verdictText(trial),
        metricNote: objective?.metric.hint ? `${trial.metric.name}: ${objective.metric.hint}` : null,
      };
    });
}
