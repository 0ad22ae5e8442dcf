/**
 * Shows a study: its optimisation history, parallel coordinates and parameter importances. A trial can be picked in any chart,
 * which shows the agent that ran it.
 */
import { useMemo } from "react";
import { formatCount } from "../../../../web/widgets/format.ts";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";
import { StudyHistory } from "./study-history.tsx";
import { StudyImportances } from "./study-importances.tsx";
import { StudyLines } from "./study-lines.tsx";
import {
  errorText,
  parameterText,
  plannerText,
  rankedTrials,
  STATE_WORDS,
  valueText,
} from "./study-messages.ts";
import { StudyTable } from "./study-table.tsx";
import "../../../../web/charts/chart.css";
import "./study.css";

interface StudyProps {
  readonly study: StudyRow;
  /** Number of the picked trial. */
  readonly picked: number | null;
  readonly onPick: (trial: TrialRow) => void;
  readonly select: (target: string) => void;
}

export function StudyView({ study, picked, onPick, select }: StudyProps) {
  const ranked = useMemo(() => rankedTrials(study), [study]);
  const trial = picked === null ? undefined : study.trials[picked];
  const parts = { study, ranked, picked, onPick };
  return (
    <div className="study">
      <header className="study-head">
        <p>
          {study.pid === null
            ? "The study server is down. Showing its last known state."
            : plannerText(study)}
        </p>
        <Standing study={study} best={ranked[0]?.error ?? null} />
      </header>
      <p className="study-picked" aria-live="polite">
        {trial === undefined ? (
          "Select a trial to see its agent and hyperparameters."
        ) : (
          <>
            Trial {trial.number} on{" "}
            <button type="button" className="link-button study-link" onClick={() => select(trial.pid)}>
              {trial.agent}
            </button>{" "}
            {trialText(study, trial)}
          </>
        )}
      </p>
      <StudyHistory {...parts} />
      <div className="study-settings">
        <StudyLines {...parts} />
        <StudyImportances study={study} />
      </div>
      <StudyTable {...parts} />
    </div>
  );
}

function Standing({ study, best }: { readonly study: StudyRow; readonly best: number | null }) {
  const trials = Object.values(study.trials);
  const count = (state: TrialRow["state"]): number => trials.filter((trial) => trial.state === state).length;
  const begun = trials.at(-1)?.number ?? 0;
  const figures: readonly (readonly [string, string])[] = [
    ["trials", `${formatCount(begun)} of ${formatCount(study.trialsMax)}`],
    ["running", formatCount(count("running"))],
    ["pruned", formatCount(count("pruned"))],
    ["failed", formatCount(count("fail"))],
    ["best validation error", errorText(best)],
  ];
  return (
    <dl>
      {figures.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function trialText({ order }: StudyRow, trial: TrialRow): string {
  const { state, error, values, retryOf } = trial;
  const settings = order.map((name, i) => `${parameterText(name)} ${valueText(values[i])}`).join(", ");
  const result = error === null ? "" : `, validation error ${errorText(error)}`;
  const again = retryOf === null ? "" : ` Retry of trial ${retryOf}.`;
  return `(${STATE_WORDS[state]}${result}): ${settings}.${again}`;
}
