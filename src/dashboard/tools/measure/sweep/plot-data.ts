/** A sweep's answer as a plot: a column for each value and one for the agents, with a dot for each run. */

import {
  type AnsweredPoint,
  type AnsweredRun,
  comparableValues,
  type SweepAnswer,
} from "#analysis/experiments/sweep-answer.ts";
import { markText } from "#analysis/experiments/sweep-runs.ts";
import { limitText, pointText, resultText } from "#analysis/experiments/sweep-text.ts";
import { variableTitle, withCapitalArticle } from "#analysis/narration/variable-wording.ts";
import { median } from "#beam/numeric/index.ts";
import type { XyData, XyDot } from "../../../parts/charts/chart-types.ts";
import { fitAxis } from "../../../parts/charts/fit-axis.ts";

export interface PlottedRun {
  readonly point: AnsweredPoint;
  readonly run: AnsweredRun;
  /** "A batch size of 12, seed 1". */
  readonly name: string;
  /** The limits that the run missed, and what else went wrong in it. */
  readonly remarks: readonly string[];
  /** The name, the result and the remarks, as sentences. */
  readonly caption: string;
}

export const DOT_COLOURS = {
  fixed: "var(--series-1)",
  best: "var(--good)",
  agents: "var(--series-4)",
  marked: "var(--warning)",
} as const;
/** How the dots of a column's seeds are spread: at most over this share of its width, and at most this many pixels apart. */
const SPREAD = { share: 0.6, px: 14 } as const;

/** All finished runs, in the order of the plot's columns. An index in this list is the id of a dot. */
export function plottedRuns(answer: SweepAnswer): readonly PlottedRun[] {
  const { result, limits, factors } = answer;
  return [...answer.points, ...answer.agents].flatMap((point) =>
    point.runs.map((run) => {
      const values = withCapitalArticle(pointText(factors, point.values));
      const name = `${values}, seed ${run.seed}`;
      const missed = run.missed.map(({ id, value, isTemporary }) => {
        const spec = limits.find((one) => one.id === id);
        const isPlotted = spec === undefined || spec === result;
        const what = isPlotted ? "missed its limit" : `missed ${limitText(spec)}`;
        return isTemporary
          ? `${what} for some time`
          : isPlotted || spec.objectiveTitle !== undefined
            ? what
            : `${what} with ${resultText(spec, value)}`;
      });
      const remarks = [...missed, ...run.marks.map(markText)];
      const figure =
        result === null || run.value === null ? [] : [`${result.title}: ${resultText(result, run.value)}`];
      const caption = `${[name, ...figure].join(". ")}${remarks.length > 0 ? ` (${remarks.join("; ")})` : ""}.`;
      return { point, run, name, remarks, caption };
    }),
  );
}

export function plotOf(
  answer: SweepAnswer,
  plotted: readonly PlottedRun[],
  widthPx: number,
  selected: number | null,
): XyData {
  const { points, agents, seeds, result, factors } = answer;
  const columns = [...points, ...agents];
  const limit = result?.limit?.atLeast ?? result?.limit?.atMost;
  const valuesOf = (runs: readonly PlottedRun[]): number[] => runs.flatMap(({ run }) => run.value ?? []);
  const y = fitAxis(valuesOf(plotted), [
    ...valuesOf(plotted.filter(({ point }) => point.isBest)),
    ...(limit === undefined ? [] : [limit]),
    ...(result?.kind === "total" ? [0] : []),
  ]);
  const gap = Math.min((SPREAD.px * columns.length) / widthPx, SPREAD.share / seeds.length);
  const dots = plotted.map(({ point, run, caption }, id): XyDot => {
    const isMarked = run.marks.length > 0;
    const kind = isMarked ? "marked" : point.isBest ? "best" : agents.includes(point) ? "agents" : "fixed";
    return {
      ...{ id, label: caption, colour: DOT_COLOURS[kind], radiusPx: seeds.length > 5 ? 4 : 6 },
      x: columns.indexOf(point) + gap * (seeds.indexOf(run.seed) - (seeds.length - 1) / 2),
      y: run.value ?? y.domain[1],
      fillOpacity: run.missed.length > 0 ? 0 : 1,
      isCross: isMarked,
      isSelected: id === selected,
    };
  });
  const ofAgents = agents.flatMap(comparableValues);
  const [factor] = factors;
  const medians = points.map((point, x) => ({
    x,
    y: comparableValues(point).length > 0 ? median(comparableValues(point)) : null,
  }));
  return {
    x: {
      domain: [-0.5, columns.length - 0.5],
      ticks: columns.map((_, at) => at),
      format: (at) => String(columns[at]?.values[0] ?? "agents"),
      title: factor === undefined ? "" : `${variableTitle(factor)}${factor.unit ? ` (${factor.unit})` : ""}`,
    },
    y: { ...y, title: result?.unit ?? "" },
    // Choices have no order, so no line joins them.
    series: factor?.choices
      ? []
      : [{ id: "median", kind: "line", colour: "var(--text-hint)", widthPx: 1, points: medians }],
    dots,
    rules: limit === undefined ? [] : [{ axis: "y", at: limit, label: "limit", dashed: true }],
    ...(ofAgents.length > 0 && {
      band: { from: Math.min(...ofAgents), to: Math.max(...ofAgents), colour: DOT_COLOURS.agents },
    }),
  };
}
