/** A search's trials as plots: one for each variable, with a dot for each trial over its value. */

import { placeOf } from "#analysis/experiments/search-grid.ts";
import { isInside } from "#analysis/experiments/search-ranges.ts";
import { listBrokenLimits } from "#analysis/experiments/search-ranking.ts";
import type { SearchAnswer, SearchTrial, SearchVariable } from "#analysis/experiments/search-types.ts";
import type { SweepValue } from "#analysis/experiments/sweep.ts";
import { marksOf, markText } from "#analysis/experiments/sweep-runs.ts";
import { limitText, pointText, resultText } from "#analysis/experiments/sweep-text.ts";
import { formatCount, formatNumber } from "#analysis/figures/numbers.ts";
import { labelVariable, withCapitalArticle } from "#analysis/narration/variable-wording.ts";
import { listed } from "#beam/base/index.ts";
import { median } from "#beam/numeric/index.ts";
import { hasOneValue, type VariableRange } from "#mabeam/tuning/model/index.ts";
import type { XyAxis, XyData, XyDot, XySeries } from "../../../parts/charts/chart-types.ts";
import { roundTicks } from "../../../parts/charts/ticks.ts";
import { fitted, textWidth, withoutOverlap } from "../../../parts/picture/search/scales.ts";
import { writeSeconds } from "../../../state/virtual-time.ts";

/** The figures by which trials are ranked. */
export type Figure = "bad" | "tuned";

export interface PlottedTrial extends SearchTrial {
  readonly caption: string;
  readonly mark: Mark;
}

/** How a trial is drawn. `broken`: it broke a constraint or limit. `spare`: it is good, but outside the advised ranges. */
type Mark = SearchTrial["verdict"] | "broken" | "spare";

const MARK_COLOURS = {
  good: "var(--good)",
  spare: "var(--good)",
  broken: "var(--warning)",
  worse: "var(--series-1)",
  stopped: "var(--text-hint)",
  unusable: "var(--warning)",
} as const;

/** The room beside the lowest and the highest value, as a share of the axis. */
const PADDING = 0.04;
/** The dots of a choice are spread over this share of its column, so that each can be seen and clicked. */
const SPREAD = 0.7;
const Y_AXIS_PX = 68;
/** Figures that differ by more than this factor get a logarithmic axis. */
const LOG_RATIO = 20;

/** The figures that the answer has, the decisive one first. */
export function listFigures({ badTitle, tuned, trials }: SearchAnswer): readonly Figure[] {
  const figures: Figure[] = [
    ...(badTitle === null ? [] : ["bad" as const]),
    ...(tuned ? ["tuned" as const] : []),
  ];
  return trials.some(({ bad }) => bad !== 0) ? figures : figures.toReversed();
}

export function figureTitle({ badTitle, tuned }: SearchAnswer, figure: Figure): string {
  return (figure === "bad" ? badTitle : tuned?.title) ?? "";
}

/** The title of a figure's axis. */
export function figureAxisTitle(answer: SearchAnswer, figure: Figure): string {
  return withUnit(figureTitle(answer, figure), figure === "tuned" ? answer.tuned?.unit : "");
}

function withUnit(title: string, unit: string | undefined): string {
  return unit ? `${title} (${unit})` : title;
}

export function figureText({ tuned }: SearchAnswer, figure: Figure, value: number | null): string {
  if (value === null) return "–";
  return figure === "tuned" && tuned !== null ? resultText(tuned, value) : formatCount(Math.round(value));
}

function chooseMark({ advice }: SearchAnswer, trial: SearchTrial): Mark {
  const { run, verdict } = trial;
  if (isComplete(trial) && listBrokenLimits(run).length > 0) return "broken";
  if (verdict !== "good" || run.stage === "comparison" || !advice?.isConfirmed) return verdict;
  return isInside(advice.ranges, run.values as readonly SweepValue[]) ? "good" : "spare";
}

/** The marks that the trials have, each with its meaning. */
export function listLegend(answer: SearchAnswer): readonly (readonly [mark: string, text: string])[] {
  const marks: readonly string[] = answer.trials.map((trial) => chooseMark(answer, trial));
  const limits = answer.trials.filter(isComplete).flatMap(({ run }) => listBrokenLimits(run).map(limitText));
  const texts: Record<Mark, string> = {
    good: "as good as the best",
    spare: "good, but left out to be safe",
    broken: `breaks ${listed([...new Set(limits)], "or")}`,
    worse: "worse",
    stopped: "stopped early",
    unusable: "failed",
  };
  return Object.entries(texts).filter(([mark]) => marks.includes(mark));
}

/** `name` stands for the trial's values, which the runs of the agents lack. */
export function describeTrial(answer: SearchAnswer, trial: SearchTrial, name?: string): PlottedTrial {
  const { run, verdict, missed } = trial;
  const subject = name ?? withCapitalArticle(pointText(answer.variables, run.values));
  const figures = listFigures(answer)
    .filter((figure) => trial[figure] !== null)
    .map((figure) => `${figureTitle(answer, figure)}: ${figureText(answer, figure, trial[figure])}`);
  const remarks = [
    ...(verdict === "stopped" ? [`stopped at ${writeSeconds(run.outcome?.reachedUs ?? 0)} s`] : []),
    ...(missed.length > 0 ? [`missed ${listed(missed.map((title) => `“${title}”`))}`] : []),
    ...marksOf(run).map(markText),
  ];
  const text = [`${subject}, seed ${run.seed}`, ...figures].join(". ");
  const caption = `${text}${remarks.length > 0 ? ` (${remarks.join("; ")})` : ""}.`;
  return { ...trial, caption, mark: chooseMark(answer, trial) };
}

/** The trials from left to right in the plot of one variable. An index in this list is the id of a dot. */
export function plottedTrials(answer: SearchAnswer, at: number): readonly PlottedTrial[] {
  const xOf = ({ run }: SearchTrial): number =>
    placeOf(answer.variables[at] as SearchVariable, run.values[at] as SweepValue);
  return answer.trials.toSorted((a, b) => xOf(a) - xOf(b)).map((trial) => describeTrial(answer, trial));
}

interface PlotRequest {
  readonly answer: SearchAnswer;
  /** The index of the variable. */
  readonly at: number;
  readonly trials: readonly PlottedTrial[];
  readonly figure: Figure;
  readonly widthPx: number;
  readonly selected: number | null;
}

export function plotOf({ answer, at, trials, figure, widthPx, selected }: PlotRequest): XyData {
  const variable = answer.variables[at] as SearchVariable;
  const range = answer.advice?.ranges[at];
  const { axis, yOf } = figureScale(trials, figure);
  const xOf = (trial: SearchTrial): number => {
    const value = trial.run.values[at] as SweepValue;
    if (variable.choices === undefined) return placeOf(variable, value);
    const column: readonly SearchTrial[] = trials.filter(({ run }) => run.values[at] === value);
    const offset = (column.indexOf(trial) + 0.5) / column.length - 0.5;
    return placeOf(variable, value) + (SPREAD * offset) / variable.choices.length;
  };
  const dots = trials.map(
    (trial, id): XyDot => ({
      id,
      label: trial.caption,
      colour: MARK_COLOURS[trial.mark],
      radiusPx: trial.verdict === "stopped" ? 4 : widthPx < 500 ? 5 : 6,
      x: xOf(trial),
      y: yOf(trial),
      fillOpacity: trial.mark === "stopped" || trial.mark === "spare" ? 0 : 0.6,
      isCross: trial.verdict === "unusable",
      isSquare: trial.mark === "broken",
      isSelected: id === selected,
    }),
  );
  const start = answer.advice?.isConfirmed ? "start" : "best";
  return {
    x: valueAxis(variable, range, widthPx - Y_AXIS_PX),
    y: axis,
    // With several variables, neighbouring dots differ in the others too, so no line joins them.
    series:
      answer.variables.length > 1 || variable.choices
        ? []
        : [joinMedians(dots.filter(({ id }) => isComplete(trials[id])))],
    dots,
    hasTooltipAbove: true,
    columns: range && listSpans(variable, range).map((span) => ({ ...span, colour: MARK_COLOURS.good })),
    rules: range && [
      {
        axis: "x",
        at: placeOf(variable, range.start),
        label: `${start} ${fitted(String(range.start), 120)}`,
        dashed: true,
      },
    ],
  };
}

function isComplete(trial: SearchTrial | undefined): boolean {
  return trial?.verdict === "good" || trial?.verdict === "worse";
}

function joinMedians(dots: readonly XyDot[]): XySeries {
  const points = [...new Set(dots.map(({ x }) => x))].map((x) => ({
    x,
    y: median(dots.filter((dot) => dot.x === x).map(({ y }) => y)),
  }));
  return { id: "median", kind: "line", colour: "var(--text-hint)", widthPx: 1, points };
}

/** The parts of the axis that the range covers. */
function listSpans(variable: SearchVariable, range: VariableRange): readonly { from: number; to: number }[] {
  const { start, min = start, max = start, choices } = range;
  if (hasOneValue(range)) return [];
  if (choices === undefined) return [{ from: placeOf(variable, min), to: placeOf(variable, max) }];
  const half = 0.45 / (variable.choices?.length ?? 1);
  return choices.map((one) => ({ from: placeOf(variable, one) - half, to: placeOf(variable, one) + half }));
}

/** An axis from 0 to 1. Its labels are the ends of the range and of the variable's limits, and then the round values that fit. */
function valueAxis(variable: SearchVariable, range: VariableRange | undefined, widthPx: number): XyAxis {
  const { choices, min, max, current } = variable;
  const values =
    choices ??
    (min === undefined || max === undefined
      ? [current]
      : [range?.min ?? min, range?.max ?? max, min, max, ...roundValues(variable, min, max)]);
  const labels = withoutOverlap(
    values.map((value) => {
      const text = fitted(String(value), choices ? Math.max(40, widthPx / choices.length - 12) : 120);
      const [place, half] = [placeOf(variable, value), textWidth(text) / 2 + (choices ? 0 : 8)];
      return { text, place, from: place * widthPx - half, to: place * widthPx + half };
    }),
  );
  return {
    domain: [-PADDING, 1 + PADDING],
    title: fitted(withUnit(labelVariable(variable), variable.unit), widthPx + 32),
    ticks: labels.map(({ place }) => place).sort((a, b) => a - b),
    format: (place) => labels.find((one) => one.place === place)?.text ?? "",
  };
}

function roundValues({ isLog, isWhole }: SearchVariable, min: number, max: number): readonly number[] {
  const powers = isLog ? decadesOf(min, max) : [];
  const values = isLog
    ? [1, 2, 5].flatMap((digit) => powers.map((power) => Number(`${digit}e${power}`)))
    : roundTicks([min, max], 5);
  return values.filter((value) => value > min && value < max && (!isWhole || Number.isInteger(value)));
}

/** The exponents of the powers of ten that enclose two positive numbers. */
function decadesOf(low: number, high: number): readonly number[] {
  const first = Math.floor(Math.log10(low));
  return Array.from({ length: Math.ceil(Math.log10(high)) - first + 1 }, (_, at) => first + at);
}

/** Ticks are evenly spaced, at whole numbers. A trial that did not run to its end has no figure to compare, and stands above them. */
function figureScale(
  trials: readonly SearchTrial[],
  figure: Figure,
): { readonly axis: XyAxis; readonly yOf: (trial: SearchTrial) => number } {
  const figureOf = (trial: SearchTrial): number | null => (isComplete(trial) ? trial[figure] : null);
  const values = trials.flatMap((trial) => figureOf(trial) ?? []);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const isCount = figure === "bad";
  const isLog = isCount ? high > 100 : low > 0 && high / low > LOG_RATIO;
  const powers = isLog ? decadesOf(isCount ? 1 : low, high) : [];
  // On the logarithmic axis of a count, zero takes the place of one.
  const ticks = isLog
    ? powers.map((power) => (isCount && power === 0 ? 0 : 10 ** power))
    : roundTicks(isCount ? [0, ...values] : values, 5);
  const [first = 0, second = 1] = ticks;
  const scaled = (value: number): number =>
    isLog ? Math.log10(isCount ? value + 1 : value) - (powers[0] ?? 0) : (value - first) / (second - first);
  const labels = ticks.map((tick) => {
    if (values.length === 0) return "";
    // The axis has no room for six digits.
    return Number.isInteger(tick) && Math.abs(tick) < 100_000 ? formatCount(tick) : formatNumber(tick);
  });
  if (values.length < trials.length)
    labels.push(trials.some(({ verdict }) => verdict === "stopped") ? "stopped" : "none");
  const top = labels.length - 1;
  return {
    axis: {
      domain: [-0.07 * top, top],
      ticks: labels.map((_, at) => at),
      format: (at) => labels[at] ?? "",
    },
    yOf(trial) {
      const value = figureOf(trial);
      return value === null ? top : scaled(value);
    },
  };
}
