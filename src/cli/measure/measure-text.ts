/** The text output of `measure`: the answer, a table, and the runs in which something went wrong. */

import { listPlatformFigures } from "#analysis/experiments/metric-list.ts";
import type { AnsweredPoint, SweepAnswer } from "#analysis/experiments/sweep-answer.ts";
import { isComparable, markText, type SweepRun } from "#analysis/experiments/sweep-runs.ts";
import { type SweepRow, sweepRows } from "#analysis/experiments/sweep-table.ts";
import { absentActionText, answerText, pointText, resultText } from "#analysis/experiments/sweep-text.ts";
import { formatSeconds, NBSP } from "#analysis/figures/numbers.ts";
import type { RunPlan } from "#api/node/run-options.ts";
import { pluralize, SECOND_US } from "#beam/base/index.ts";
import { median } from "#beam/numeric/index.ts";
import {
  isModelResult,
  type ResultKind,
  type ResultSpec,
  TEAM_MESSAGES_RESULT,
} from "#beam/world/run-result.ts";
import { alignedLines } from "../columns.ts";
import { runName } from "../settings.ts";
import { printable } from "../summary-text.ts";

const KIND_WORDS: Readonly<Record<ResultKind, string>> = {
  total: "total",
  mean: "mean",
  final: "final value",
};
/** The maximum number of result columns. More make the table too wide for a terminal. */
const COLUMNS_MAX = 3;
/** More seeds than this give a median and a range instead of each value. */
const SEEDS_LISTED_MAX = 3;
const MARKS_LISTED_MAX = 10;

export function measureText(run: RunPlan, runs: readonly SweepRun[], answer: SweepAnswer): string {
  const { headline, detail } = answerText(answer);
  const rows = sweepRows(answer, runs);
  const { seeds, factors } = answer;
  const seedsText =
    seeds.length === 1
      ? `seed ${seeds[0]}`
      : `seeds ${seeds[0]} ${seeds.length > 2 ? "to" : "and"} ${seeds.at(-1)}`;
  const cells = seeds.length > SEEDS_LISTED_MAX ? ", as median (lowest to highest)" : "";
  const extent = `${pluralize(rows.length, "run")} of ${formatSeconds(run.untilUs / SECOND_US)}`;
  // With nothing to choose and no limit to meet, the headline would only repeat the table's first line.
  const hasHeadline = factors.length + answer.limits.length > 0 || answer.missingResultId !== null;
  const paragraphs = [
    [hasHeadline ? headline : (absentActionText(answer) ?? ""), detail],
    [
      `${runName(run.scenario.id, run.parameters)}: ${extent} on ${seedsText}${cells}`,
      ...(factors.length === 0 ? resultLines(answer, rows) : pointLines(answer, rows)),
    ],
    factors.length === 0 ? [] : legendLines(answer),
    markLines(answer, rows),
  ];
  return joinParagraphs(paragraphs);
}

/** Empty lines and paragraphs are left out. */
export function joinParagraphs(paragraphs: readonly (readonly string[])[]): string {
  const texts = paragraphs.map((lines) => lines.filter(Boolean).map(printable).join("\n"));
  return `${texts.filter(Boolean).join("\n\n").replaceAll(NBSP, " ")}\n`;
}

/** The results that the table may show: beside a user's own agents, not the platform's figures, unless one is compared. */
function shownResults({ results, result }: SweepAnswer): readonly ResultSpec[] {
  const aside = listPlatformFigures(results);
  return results.filter((spec) => spec === result || !aside.includes(spec));
}

/** One line for each result. */
function resultLines(answer: SweepAnswer, rows: readonly SweepRow[]): readonly string[] {
  const shown = shownResults(answer);
  const aside = answer.results.length - shown.length;
  return [
    ...alignedLines(shown.map((spec) => [spec.id, cellOf(answer, rows, spec), meaningOf(spec)])),
    aside > 0
      ? `--csv and --json also have ${pluralize(aside, "figure")} of the platform under the agents`
      : "",
  ];
}

/** One line for each combination of values. */
function pointLines(answer: SweepAnswer, rows: readonly SweepRow[]): readonly string[] {
  const { factors, limits, points, agents, seeds } = answer;
  const columns = columnsOf(answer);
  const lineOf = ({ values, isBest }: AnsweredPoint): readonly string[] => {
    const own = rows.filter((row) => row.values === values);
    const met = `${own.filter(({ meetsLimits }) => meetsLimits).length} of ${seeds.length}`;
    return [
      ...values.map((value) => String(value ?? "the agents")),
      ...columns.map((spec) => cellOf(answer, own, spec)),
      limits.length === 0 ? "" : met,
      isBest ? "best" : "",
    ];
  };
  const header = [...factors.map(({ name }) => name), ...columns.map(({ id }) => id)];
  return alignedLines([
    [...header, limits.length === 0 ? "" : "limits met", ""],
    ...[...points, ...agents].map(lineOf),
  ]);
}

/** The results that get a column: the compared one, then the tuned metrics and missed limits, or without any of those the first results. */
function columnsOf(answer: SweepAnswer): readonly ResultSpec[] {
  const { result, points, agents } = answer;
  const isLeading = (spec: ResultSpec): boolean => isModelResult(spec) || spec.id === TEAM_MESSAGES_RESULT;
  const results = shownResults(answer).toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a)));
  const missed = [...points, ...agents].flatMap(({ runs }) => runs.flatMap((run) => run.missed));
  const goals = results.filter(({ id, isTuned }) => isTuned || missed.some((one) => one.id === id));
  const others = goals.length > 0 ? goals : results;
  return [...(result ? [result] : []), ...others.filter(({ id }) => id !== result?.id)].slice(0, COLUMNS_MAX);
}

function legendLines(answer: SweepAnswer): readonly string[] {
  const columns = columnsOf(answer);
  const others = answer.results.length - columns.length;
  return [
    ...alignedLines(columns.map((spec) => [spec.id, meaningOf(spec)])),
    others > 0
      ? `--csv and --json have ${pluralize(others, "more result")}; --result ID compares by one of them`
      : "",
  ];
}

function meaningOf(spec: ResultSpec): string {
  const { atLeast, atMost } = spec.limit ?? {};
  const notes = [
    KIND_WORDS[spec.kind],
    atLeast === undefined ? "" : `limit: at least ${resultText(spec, atLeast)}`,
    atMost === undefined ? "" : `limit: at most ${resultText(spec, atMost)}`,
  ];
  return `${spec.title} (${notes.filter(Boolean).join("; ")})`;
}

/** The cell for one result: each run's value, or their median and range. A run that is not comparable shows as a dash, or is not counted. */
function cellOf({ results }: SweepAnswer, rows: readonly SweepRow[], spec: ResultSpec): string {
  const at = results.findIndex(({ id }) => id === spec.id);
  const values = rows.map((row) => (isComparable(row.marks) ? (row.results[at] ?? null) : null));
  const text = (value: number | null): string => resultText(spec, value);
  if (rows.length <= SEEDS_LISTED_MAX) return values.map(text).join("; ");
  const known = values.filter((value) => value !== null);
  if (known.length === 0) return text(null);
  const [low, high] = [text(Math.min(...known)), text(Math.max(...known))];
  const range = low === high ? low : `${text(median(known))} (${low} to ${high})`;
  return known.length < rows.length ? `${range} in ${pluralize(known.length, "run")}` : range;
}

/** One line for each mark (something that went wrong in a run). The runs that are not comparable come first. */
function markLines({ factors }: SweepAnswer, rows: readonly SweepRow[]): readonly string[] {
  const lines = rows
    .toSorted((a, b) => Number(isComparable(a.marks)) - Number(isComparable(b.marks)))
    .flatMap(({ values, seed, marks }) => {
      const which = factors.length === 0 ? `seed ${seed}` : `${pointText(factors, values)}, seed ${seed}`;
      return marks.map((mark) => `${which}: ${markText(mark)}`);
    });
  const more = lines.length - MARKS_LISTED_MAX;
  return [
    ...lines.slice(0, MARKS_LISTED_MAX),
    more > 0 ? `… and ${more} more (--csv and --json list all)` : "",
  ];
}
