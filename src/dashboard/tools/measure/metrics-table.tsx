/** Metrics across seeds: median, its 95 % confidence interval, the number of seeds, and a dot plot. */

import { type MouseEvent, useMemo } from "react";
import { listPlatformFigures, METRICS } from "#analysis/experiments/metric-list.ts";
import { type MetricSummary, summarise } from "#analysis/experiments/summary.ts";
import type { SweepRun } from "#analysis/experiments/sweep-runs.ts";
import { resultText } from "#analysis/experiments/sweep-text.ts";
import { baselinesText } from "../../parts/picture/score.ts";
import { type PlainColumn, PlainTable } from "../../parts/plain-table.tsx";
import { useBaselines } from "../../parts/report/use-baselines.ts";

export interface RunsProps {
  readonly runs: readonly SweepRun[];
  readonly onOpen: (seed: number) => void;
}

const KINDS = {
  total: "Total over the run.",
  mean: "Mean over the run.",
  final: "At the end of the run.",
} as const;
const NUMBER = { className: "measure-number", cellClassName: "number" };

const COLUMNS: readonly PlainColumn<MetricSummary>[] = [
  {
    title: "Metric",
    cell: ({ spec }) => (
      <span title={METRICS.find(({ id }) => id === spec.id)?.hint ?? KINDS[spec.kind]}>{spec.title}</span>
    ),
  },
  { ...NUMBER, title: "Median", cell: ({ interval, spec }) => resultText(spec, interval.median) },
  {
    ...NUMBER,
    title: "Confidence interval",
    cell: ({ interval: { low, high }, spec }) =>
      low === null || high === null ? "–" : `${resultText(spec, low)} to ${resultText(spec, high)}`,
  },
  {
    ...NUMBER,
    title: "N",
    cell: ({ interval: { count }, missing }) => (missing === 0 ? count : `${count} of ${count + missing}`),
  },
];

export function MetricsTable({ runs, onOpen }: RunsProps) {
  const baselines = useBaselines();
  const rows = useMemo(() => summarise(runs), [runs]);
  const aside = listPlatformFigures(rows.map(({ spec }) => spec));
  const tableOf = (caption: string, isAside: boolean) => (
    <PlainTable
      className="ruled measure-table"
      caption={caption}
      hidesCaption
      columns={[...COLUMNS, { title: "Per seed", cell: (row) => <DotStrip summary={row} onOpen={onOpen} /> }]}
      rows={rows.filter(({ spec }) => aside.includes(spec) === isAside)}
      rowId={({ spec }) => spec.id}
    />
  );
  return (
    <>
      {runs
        .find(({ outcome }) => outcome?.notes)
        ?.outcome?.notes?.map((note) => (
          <p key={note} className="measure-hint">
            {note}
          </p>
        ))}
      {tableOf("Metrics across seeds", false)}
      {aside.length > 0 && (
        <details className="measure-runs">
          <summary>The platform’s figures ({aside.length})</summary>
          {tableOf("The platform’s figures across seeds", true)}
        </details>
      )}
      {baselines === undefined ? null : (
        <p className="hint measure-hint">Baselines of the validation score: {baselinesText(baselines)}.</p>
      )}
      <p className="hint measure-hint">
        95&nbsp;% distribution-free confidence interval of the median. It needs at least six seeds.
      </p>
    </>
  );
}

// A dot plot of one metric: a dot per seed, a tick for the median, and a band for its 95 % interval. Keyboard users
// reach the same runs in the runs table.

const WIDTH = 150;
const HEIGHT = 28;
const PAD = 6;
/** Dots with equal values are spread over this many rows, and then over columns. */
const ROWS = 3;
const ROW = 7;
const COLUMN = 3;

interface DotStripProps {
  readonly summary: MetricSummary;
  readonly onOpen: (seed: number) => void;
}

function DotStrip({ summary: { values, interval }, onOpen }: DotStripProps) {
  const all = values.map(({ value }) => value);
  const low = Math.min(...all);
  const span = Math.max(...all) - low;
  const x = (value: number): number =>
    span === 0 ? WIDTH / 2 : PAD + ((value - low) / span) * (WIDTH - 2 * PAD);
  const onClick = (event: MouseEvent<SVGSVGElement>) => {
    const seed = event.target instanceof Element ? event.target.getAttribute("data-seed") : null;
    if (seed !== null) onOpen(Number(seed));
  };
  return (
    <svg className="dot-strip" width={WIDTH} height={HEIGHT} aria-hidden="true" onClick={onClick}>
      {interval.low === null || interval.high === null ? null : (
        <rect
          className="dot-strip-band"
          x={x(interval.low) - 1}
          width={x(interval.high) - x(interval.low) + 2}
          y="2"
          height={HEIGHT - 4}
        />
      )}
      <line
        className="dot-strip-median"
        x1={x(interval.median)}
        x2={x(interval.median)}
        y1="1"
        y2={HEIGHT - 1}
      />
      {placed(values).map(({ seed, value, nth }) => (
        <circle
          key={seed}
          className="dot-strip-dot"
          data-seed={seed}
          cx={x(value) + columnOf(nth) * COLUMN}
          cy={HEIGHT / 2 + rowOf(nth) * ROW}
          r="3.5"
        >
          <title>{`Open seed ${seed}`}</title>
        </circle>
      ))}
    </svg>
  );
}

type Placed = MetricSummary["values"][number] & { readonly nth: number };

/** Pairs each value with the number of equal values before it. */
function placed(values: MetricSummary["values"]): readonly Placed[] {
  const before = new Map<number, number>();
  return values.map((one) => {
    const nth = before.get(one.value) ?? 0;
    before.set(one.value, nth + 1);
    return { ...one, nth };
  });
}

/** The middle row first, then above and below it. */
function rowOf(nth: number): number {
  return [0, -1, 1][nth % ROWS] ?? 0;
}

/** 0, 1, -1, 2, -2 …: columns to both sides of the value. */
function columnOf(nth: number): number {
  const step = Math.floor(nth / ROWS);
  return step % 2 === 1 ? (step + 1) / 2 : -step / 2;
}
