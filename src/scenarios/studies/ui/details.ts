/** Below a study's learning curves: its history, each hyperparameter against the error, and every trial. One trial can be picked in all of them. */

import { pluralize } from "#beam/base/index.ts";
import type { XyAxis, XyDot, XySeries } from "#dashboard/parts/charts/chart-types.ts";
import {
  type CardPanel,
  defineTable,
  formatCell,
  type PanelList,
  type PlotPanel,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";
import {
  ERROR_MIN,
  errorText,
  parameterText,
  plannerText,
  rankedTrials,
  STATE_WORDS,
  type Told,
  valueText,
} from "./study-messages.ts";

interface Page {
  readonly params: Readonly<Record<string, unknown>>;
  readonly setParams: (params: Readonly<Record<string, unknown>>) => void;
  readonly select: (target: string) => void;
}

const ERROR_AXIS: XyAxis = {
  domain: [ERROR_MIN, 1],
  log: true,
  ticks: [ERROR_MIN, 0.03, 0.1, 0.3, 1],
  format: errorText,
};

export function declareDetails(study: StudyRow, picked: number | null, page: Page): Sections {
  const onPick = (trial: number): void => page.setParams({ ...page.params, trial });
  return {
    "Trials, history and importance of the hyperparameters": () => [
      declareTrials(study, picked, { onPick, select: page.select }),
      ...declarePlots(study, picked, onPick),
    ],
  };
}

function declareTrials(
  study: StudyRow,
  picked: number | null,
  { onPick, select }: Pick<Page, "select"> & { readonly onPick: (trial: number) => void },
): CardPanel {
  const all = Object.values(study.trials);
  const trial = all.find(({ number }) => number === picked);
  const counts = (["running", "pruned", "fail"] as const).map(
    (wanted) => `${all.filter(({ state }) => state === wanted).length} ${STATE_WORDS[wanted]}`,
  );
  const values = study.order.map((name, index) => [
    parameterText(name),
    (row: TrialRow) => formatCell(row.values[index], valueText),
  ]);
  return {
    title: "Trials, best first",
    hint: study.pid === null ? "The study server is down. Showing its last known state." : plannerText(study),
    controls: [
      {
        label: trial ? `Inspect ${trial.agent}` : "Inspect the selected trial's agent",
        onPress: trial && (() => select(trial.pid)),
      },
    ],
    text: [
      `${formatCount(all.at(-1)?.number ?? 0)} of ${pluralize(study.trialsMax, "trial")} begun: ${counts.join(", ")}.`,
    ],
    table: defineTable<TrialRow>({
      rows: [...rankedTrials(study), ...all.filter(({ error }) => error === null)],
      id: (row) => row.number,
      selected: picked,
      onSelect: (row) => onPick(row.number),
      columns: {
        Trial: (row) => row.number,
        "Validation error": (row) => formatCell(row.error, errorText),
        ...Object.fromEntries(values),
        Agent: (row) => row.agent,
        State: ({ state, retryOf }) =>
          `${STATE_WORDS[state]}${retryOf === null ? "" : `, retry of ${retryOf}`}`,
      },
      empty: "No trial has started yet.",
    }),
  };
}

function declarePlots(study: StudyRow, picked: number | null, onPick: (trial: number) => void): PanelList {
  const ranked = rankedTrials(study);
  const numbers = Object.values(study.trials).map(({ number }) => number);
  const [first, newest] = [numbers[0] ?? 1, numbers.at(-1) ?? 1];
  const listDots = (xOf: (trial: Told) => number): readonly XyDot[] =>
    ranked.map((trial) => ({
      id: trial.number,
      x: xOf(trial),
      y: Math.max(ERROR_MIN, trial.error),
      label: `Trial ${trial.number}: ${errorText(trial.error)}`,
      colour: "var(--series-1)",
      radiusPx: 3.5,
      fillOpacity: trial.state === "pruned" ? 0 : 1,
      isSelected: trial.number === picked,
    }));
  const history: PlotPanel = {
    title: "Optimisation history",
    hint: "Final validation error of each trial, and the best so far. Hollow dots are pruned trials.",
    onPick,
    plot: {
      x: { title: "trial", domain: [first - 1, Math.max(newest, Math.min(study.trialsMax, first + 99))] },
      y: ERROR_AXIS,
      series: [
        {
          id: "best",
          colour: "var(--series-2)",
          widthPx: 2,
          kind: "step",
          points: bestSoFar(ranked, newest),
        },
      ],
      dots: listDots((trial) => trial.number),
    },
  };
  const slices = study.order.map((name, index): PlotPanel => {
    const { low, high } = study.parameters[name] ?? {};
    // A place is the value on the hyperparameter's own scale, from 0 to 1.
    const x: XyAxis = { domain: [0, 1], ticks: [0, 1], format: (place) => String(place === 0 ? low : high) };
    const dots = listDots((trial) => trial.places[index] ?? 0).map((dot) => ({
      ...dot,
      label: `${dot.label} at ${valueText(study.trials[dot.id]?.values[index])}`,
    }));
    return { title: `Error by ${parameterText(name)}`, onPick, plot: { x, y: ERROR_AXIS, series: [], dots } };
  });
  const bars = study.order.map((name) => {
    const share = study.parameters[name]?.importance ?? null;
    return { label: parameterText(name), value: share === null ? null : Math.round(100 * share) };
  });
  const importance = {
    title: "Hyperparameter importance",
    hint: "How much a hyperparameter's values in the best 20% of trials differ from those in all trials.",
    category: "hyperparameter",
    unit: "%",
    bars: bars.sort((a, b) => (b.value ?? 0) - (a.value ?? 0)),
  };
  return [[history, importance], slices];
}

/** The least error of the complete trials so far, held until trial `newest`. */
function bestSoFar(ranked: readonly Told[], newest: number): XySeries["points"] {
  const complete = ranked.filter(({ state }) => state === "complete").toSorted((a, b) => a.number - b.number);
  const points: { x: number; y: number }[] = [];
  for (const { number, error } of complete)
    if (error < (points.at(-1)?.y ?? Number.POSITIVE_INFINITY))
      points.push({ x: number, y: Math.max(ERROR_MIN, error) });
  const best = points.at(-1);
  return best === undefined ? [] : [...points, { x: newest, y: best.y }];
}
