/** The trials of the tuning loop, as rows of a table. */

import type { Run } from "../../../../analysis/run/run.ts";
import { isBackground } from "../../../../analysis/tuning/in-play.ts";
import { trialResultText } from "../../../../analysis/tuning/trial-result.ts";
import { trialTimesIn } from "../../../../analysis/tuning/trial-times.ts";
import { metricDescription, trialVerdictLabel } from "../../../../analysis/tuning/wording.ts";
import { nodeName, pluralize } from "../../../../engine/base/index.ts";
import type { Node } from "../../../../engine/kernel/index.ts";
import { quantityOf, readLiveStudy, readTuning } from "../../../../platform/cluster/index.ts";
import type { Trial } from "../../../../platform/tuning/model/index.ts";
import type { TrialRow } from "./assigns.ts";

const PURPOSES = { search: "Search", vote: "Vote", probation: "Probation", holdback: "Holdback" } as const;

function whereText({ source, purpose, startedUs, leased, agents }: Trial): string {
  if (source !== "live") return pluralize(agents.length, "agent");
  if (startedUs === null || (purpose !== "probation" && leased.length === 0)) return "–";
  if (purpose === "probation") return "all nodes";
  const names = leased.map(nodeName).join(", ");
  return purpose === "holdback" ? `all but ${names}` : names;
}

/** A trial that has ended never changes, and most have. */
const results = new WeakMap<Trial, string>();

function remembered(trial: Trial, text: string): string {
  results.set(trial, text);
  return text;
}

function metricNoteOf(nodes: readonly Node[], { changes, metric }: Trial): string | null {
  const study = readLiveStudy(nodes, changes[0]?.variable);
  if (study === undefined || metricDescription(study.objective.metric.hint) === "") return null;
  return `${quantityOf(nodes, study.objective, metric.name).name}: ${study.objective.metric.hint}`;
}

/** Newest first. */
export function trialRowsOf(run: Run, titleOf: (variable: string) => string): readonly TrialRow[] {
  const [{ nodes }, timesOf] = [run.world, trialTimesIn(run)];
  return readTuning(nodes)
    .trials.filter((trial) => !isBackground(nodes, trial))
    .toReversed()
    .map((trial) => {
      return {
        number: trial.number,
        values: trial.changes
          .map(
            ({ variable, baseValue, value }) =>
              `${titleOf(variable)} ${[baseValue, value].map((one) => String(one).slice(0, 60)).join(" → ")}`,
          )
          .join(", "),
        purpose: PURPOSES[trial.purpose],
        where: whereText(trial),
        startedUs: timesOf(trial).startedUs,
        result: results.get(trial) ?? remembered(trial, trialResultText(nodes, trial)),
        verdict: trialVerdictLabel(trial),
        metricNote: metricNoteOf(nodes, trial),
      };
    });
}
