/** Below a study's picture: the optimisation history and every trial. */

import type { StudyData, TrialData } from "../../../../analysis/tuning/study-data.ts";
import type { XyData } from "../../../../web/charts/chart-types.ts";
import { fitAxis } from "../../../../web/charts/fit-axis.ts";
import { defineTable, formatCell, type Sections } from "../../../../web/parts/panel-types.ts";
import { valueText } from "../../../../web/picture/trials/trials-picture.tsx";

/** A user may give a parameter one of these names. */
const OWN_COLUMNS: readonly string[] = ["Trial", "Value", "State", "Worker"];

export function declareDetails(study: StudyData, select: (pid: string) => void): Sections {
  const values = study.parameters.map((name) => [
    OWN_COLUMNS.includes(name) ? `${name} (parameter)` : name,
    ({ point: { [name]: value } }: TrialData) =>
      typeof value === "number" ? formatCell(value, valueText) : valueText(value),
  ]);
  return {
    "Optimisation history and all trials": () => [
      {
        title: "Optimisation history",
        hint: "The value of each trial, and the best so far",
        plot: historyOf(study),
      },
      {
        title: "All trials",
        hint: `Sampler: ${study.sampler}. Change it under Tools → Parameters`,
        controls: [{ label: "Download CSV", exportFormat: "trials-csv" }],
        table: defineTable<TrialData>({
          rows: study.trials,
          id: (trial) => trial.number,
          onSelect: (trial) => select(trial.pid),
          columns: {
            Trial: (trial) => trial.number,
            Value: (trial) => formatCell(trial.value, valueText),
            ...Object.fromEntries(values),
            State: (trial) => trial.state,
            Worker: (trial) => trial.worker,
          },
          empty: "No trial has started yet.",
        }),
      },
    ],
  };
}

function historyOf({ trials, trialsMax, direction }: StudyData): XyData {
  const results = trials.flatMap(({ number, value }) => (value === null ? [] : [{ x: number, y: value }]));
  const values = results.length === 0 ? [0] : results.map(({ y }) => y);
  const better = direction === "minimize" ? Math.min : Math.max;
  let best = values[0] as number;
  const points = results.map(({ x, y }) => {
    best = better(best, y);
    return { x, y: best };
  });
  return {
    x: { title: "trial", domain: [0, trialsMax] },
    y: { title: "value", ...fitAxis(values, [best]) },
    series: [
      { id: "best", label: "Best so far", kind: "step", points, colour: "var(--series-1)", widthPx: 2 },
    ],
    dots: results.map(({ x, y }) => ({
      id: x,
      x,
      y,
      label: `Trial ${x}: ${valueText(y)}`,
      colour: "var(--series-5)",
      radiusPx: 3,
      fillOpacity: 0.6,
    })),
  };
}
