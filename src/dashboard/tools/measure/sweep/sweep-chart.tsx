/** The plot of a sweep, or the same runs as a table. */

import { type ReactNode, useMemo, useRef, useState } from "react";
import { listPlatformFigures } from "#analysis/experiments/metric-list.ts";
import type { SweepAnswer } from "#analysis/experiments/sweep-answer.ts";
import { resultText } from "#analysis/experiments/sweep-text.ts";
import { isModelResult, type ResultSpec } from "#beam/world/run-result.ts";
import { XyChart } from "../../../parts/charts/xy-chart.tsx";
import { PlainTable } from "../../../parts/plain-table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { useContainerSize } from "../../../parts/widgets/use-container-size.ts";
import { useRunPicker } from "../use-run-picker.ts";
import { DOT_COLOURS, type PlottedRun, plotOf, plottedRuns } from "./plot-data.ts";

interface SweepChartProps {
  readonly answer: SweepAnswer;
  /** The answer in words, as the figure's text alternative. */
  readonly description: string;
  readonly onResult: (id: string) => void;
  readonly onOpen: (run: PlottedRun) => void;
}

interface RunsProps extends Pick<SweepChartProps, "answer" | "onOpen"> {
  readonly runs: readonly PlottedRun[];
}

const KINDS = { total: "total", mean: "mean", final: "at the end" } as const;

function resultOption(spec: ResultSpec): ReactNode {
  const { id, title, kind } = spec;
  return (
    <option key={id} value={id}>
      {isModelResult(spec) || title.toLowerCase().includes(KINDS[kind]) ? title : `${title} (${KINDS[kind]})`}
    </option>
  );
}

export function SweepChart({ answer, description, onResult, onOpen }: SweepChartProps): ReactNode {
  const [asTable, setAsTable] = useState(false);
  const runs = useMemo(() => plottedRuns(answer), [answer]);
  const { result, results } = answer;
  const aside = listPlatformFigures(results);
  const title = result?.title ?? "Results";
  return (
    <figure className="card chart sweep-chart" aria-label={title}>
      <figcaption className="visually-hidden">{description}</figcaption>
      <div className="control-row chart-head">
        <h3 className="chart-title visually-hidden">{title}</h3>
        {results.length > 0 && (
          <select
            aria-label="Result"
            value={result?.id ?? ""}
            onChange={(event) => onResult(event.currentTarget.value)}
          >
            {result === null && (
              <option value="" disabled>
                Choose a result
              </option>
            )}
            {results.filter((spec) => !aside.includes(spec)).map(resultOption)}
            {aside.length > 0 && (
              <optgroup label="The platform’s figures">{aside.map(resultOption)}</optgroup>
            )}
          </select>
        )}
        <span className="chart-twin">
          {!asTable && <span className="hint sweep-hint">Each dot is a run. Click one to open it.</span>}
          <Button onPress={() => setAsTable(!asTable)}>{asTable ? "Show as chart" : "Show as table"}</Button>
        </span>
      </div>
      {asTable ? <RunsTable {...{ answer, runs, onOpen }} /> : <RunsPlot {...{ answer, runs, onOpen }} />}
    </figure>
  );
}

function RunsPlot({ answer, runs, onOpen }: RunsProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useContainerSize(box, true);
  const { selected, props } = useRunPicker("Runs", runs, onOpen);
  const width = size?.width ?? 1;
  const data = useMemo(() => plotOf(answer, runs, width, selected), [answer, runs, width, selected]);
  const open = (id: number | null): void => {
    const run = runs[id ?? -1];
    if (run !== undefined) onOpen(run);
  };
  const caption = runs[selected ?? -1]?.caption;
  return (
    <>
      <div ref={box} className="chart-slider sweep-plot" {...props}>
        {size !== null && <XyChart data={data} height={size.height} onPick={open} />}
      </div>
      {caption === undefined ? (
        <Legend runs={runs} />
      ) : (
        <p className="chart-readout">{caption} Enter opens it.</p>
      )}
    </>
  );
}

function Legend({ runs }: Pick<RunsProps, "runs">): ReactNode {
  const entries = [
    {
      text: "best on every seed",
      isUsed: runs.some(({ point }) => point.isBest),
      mark: <circle r={5} fill={DOT_COLOURS.best} />,
    },
    {
      text: "missed an objective or constraint",
      isUsed: runs.some(({ run }) => run.missed.length > 0),
      mark: <circle r={5} fill="none" stroke={DOT_COLOURS.fixed} />,
    },
    {
      text: "the agents’ range",
      isUsed: runs.filter(({ point }) => point.values.includes(null)).length > 1,
      mark: <rect x={-7} y={-4} width={14} height={8} fill={DOT_COLOURS.agents} fillOpacity={0.3} />,
    },
    {
      text: "failed, lost its value or skipped an action (at the top without a result)",
      isUsed: runs.some(({ run }) => run.marks.length > 0),
      mark: <path d="M-5 -5L5 5M-5 5L5 -5" stroke={DOT_COLOURS.marked} strokeWidth={2} />,
    },
  ];
  return (
    <div className="chart-readout">
      {entries
        .filter(({ isUsed }) => isUsed)
        .map(({ text, mark }) => (
          <div key={text} className="chart-readout-value">
            <svg width={14} height={14} viewBox="-7 -7 14 14" aria-hidden="true">
              {mark}
            </svg>
            {text}
          </div>
        ))}
    </div>
  );
}

function RunsTable({ answer: { result }, runs, onOpen }: RunsProps): ReactNode {
  return (
    <PlainTable
      className="ruled"
      caption="All runs of this sweep"
      hidesCaption
      rows={runs}
      rowId={({ name }) => name}
      columns={[
        { title: "Run", cell: (one) => <Button onPress={() => onOpen(one)}>{one.name}</Button> },
        {
          title: result?.title ?? "Result",
          cellClassName: "number",
          cell: ({ run }) => (result === null ? "–" : resultText(result, run.value)),
        },
        { title: "Problems", cell: ({ remarks }) => remarks.join("; ") || "none" },
      ]}
    />
  );
}
