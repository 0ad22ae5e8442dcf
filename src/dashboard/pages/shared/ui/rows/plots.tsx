/** The pictures of the rows. None depends on the cursor, so pointing draws none of them again. */

import { type CSSProperties, memo, type ReactNode, useCallback, useMemo, useRef } from "react";
import { SECOND_US } from "#beam/base/index.ts";
import type { Board, Line, Row, Span } from "#worker/assigns/board.ts";
import type { RunCurves } from "#worker/compare-protocol.ts";
import { useGhost } from "../../../../parts/charts/ghost.ts";
import { LazyPlot } from "../../../../parts/charts/lazy-plot.tsx";
import { fillTo, pathOf } from "../../../../parts/charts/light-plot.tsx";
import type { RowPlotLine } from "../../../../parts/charts/plots/row-plot.tsx";
import { GHOST_STYLE, type SeriesStyle, seriesStyle } from "../../../../parts/charts/series-style.ts";
import { CHAR_WIDTH_PX } from "../../../../parts/charts/ticks.ts";
import { useTextScale } from "../../../../parts/charts/use-width.ts";
import { useContainerSize } from "../../../../parts/widgets/use-container-size.ts";
import { boxOf, cssPercent, fitsMargin, scaleOf, shareOf } from "./geometry.ts";
import { covers, figureText, isWorking, ROLE_WORDS } from "./readings.ts";

interface PlotProps {
  readonly board: Board;
  readonly row: Row;
}

export function lineStyle({ lines, limit, isByNode }: Row, index: number): SeriesStyle {
  if (limit?.value === 0 && lines[index]?.values.some(Boolean))
    return { colour: "var(--danger)", dash: "none" };
  return index === 1 && lines.length === 2 && !isByNode
    ? { colour: "var(--text-hint)", dash: "2 2" }
    : seriesStyle([], index);
}

/** The main line of the run that is compared with this one, for the rows that a comparison records. */
function ghostOf({ telemetry: { timeS, series }, variables }: RunCurves, row: Row) {
  const { id, unit, isByNode, variable, lines } = row;
  if (variable) {
    const steps = variables.history.filter((step) => step.variable === lines[0]?.name);
    const places = steps.map(({ value }) => variable.categories?.indexOf(String(value)) ?? Number(value));
    if (steps.length === 0 || (variable.categories && places.includes(-1))) return null;
    // The last value holds to the end of the compared run.
    const times = [...steps.map(({ atUs }) => atUs / SECOND_US), timeS.at(-1) ?? 0];
    return { timeS: times, lines: [{ id, label: "run B", values: [...places, places.at(-1) ?? null] }] };
  }
  const [values] = Object.values(series[id]?.lines ?? {});
  const isSameFigure = !isByNode && (unit === "count" || (id === "accuracy" && unit === "%"));
  return values && isSameFigure ? { timeS, lines: [{ id, label: "run B", values }] } : null;
}

interface LinePlotProps extends Pick<Board, "span" | "timeS"> {
  readonly row: Row;
}

export const LinePlot = memo(function LinePlot({ span, timeS, row }: LinePlotProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useContainerSize(box, true);
  const textScale = useTextScale(box, size?.width ?? 0);
  const ghost = useGhost(useCallback((curves: RunCurves) => ghostOf(curves, row), [row]));
  const { ticks, heightOf } = useMemo(() => scaleOf(row, ghost?.lines[0]?.values ?? []), [row, ghost]);
  const lines = useMemo((): readonly RowPlotLine[] => {
    const pointsOf = (times: readonly number[], values: Line["values"]) =>
      [
        ...times.map((atS, index) => ({ atS, value: values[index] ?? null })),
        ...(row.variable?.changes ?? []),
      ]
        .filter(({ atS }) => covers(span, atS))
        .sort((a, b) => a.atS - b.atS)
        .map(({ atS, value }) => ({ x: shareOf(span, atS), y: value === null ? null : heightOf(value) }));
    return [
      ...row.lines.map(({ name, values }, index) => ({
        name,
        ...lineStyle(row, index),
        points: pointsOf(timeS, values),
        isFilled: index === 0 && row.lines.length <= 2 && !row.variable,
      })),
      ...(ghost?.lines.map(({ label, values }) => ({
        name: label,
        ...GHOST_STYLE,
        isFilled: false,
        points: pointsOf(ghost.timeS, values),
      })) ?? []),
    ];
  }, [row, ghost, span, timeS, heightOf]);
  const at = (value: number): CSSProperties => ({ bottom: cssPercent(heightOf(value)) });
  const isStepped = row.variable !== undefined;
  return (
    <div className="board-plot" ref={box}>
      {ticks.map((value) => (
        <div key={value} className="board-tick" style={at(value)} aria-hidden="true">
          <span data-inside={!fitsMargin(figureText(row, value))}>{figureText(row, value)}</span>
        </div>
      ))}
      {size && (
        <LazyPlot
          height={size.height}
          isDrawnOffScreen
          isPlottedLive
          sketch={({ LightRowPlot }, width) => (
            <LightRowPlot lines={lines} width={width} height={size.height} isStepped={isStepped} />
          )}
        >
          {({ RowPlot }, width) => (
            <RowPlot lines={lines} width={width} height={size.height} isStepped={isStepped} />
          )}
        </LazyPlot>
      )}
      {row.limit?.label && !row.limit.isMinimum && (row.misses?.includes(true) ?? true) && (
        <Excess points={lines[0]?.points ?? []} limit={heightOf(row.limit.value)} />
      )}
      {row.limit?.label && <div className="board-limit" style={at(row.limit.value)} />}
      {ghost && <span className="board-note">dashed: run B</span>}
      {size && <Trials row={row} span={span} heightOf={heightOf} textScale={textScale} {...size} />}
    </div>
  );
});

/** Colours the area between a line and its upper limit. */
function Excess({ points, limit }: Pick<RowPlotLine, "points"> & { readonly limit: number }): ReactNode {
  if (!points.some(({ y }) => y !== null && y > limit)) return null;
  const line = pathOf(
    points.map(({ x, y }) => [x, y]),
    { xOf: (x) => 1_000 * x, yOf: (y) => 1_000 * (1 - y) },
  );
  const visible = 1 - limit;
  return (
    <svg
      className="board-excess"
      viewBox={`0 0 1000 ${1_000 * visible}`}
      preserveAspectRatio="none"
      style={{ height: cssPercent(visible) }}
      aria-hidden="true"
    >
      <path d={fillTo(1_000, line)} />
    </svg>
  );
}

interface TrialsProps {
  readonly row: Row;
  readonly span: Span;
  readonly heightOf: (value: number) => number;
  readonly width: number;
  readonly height: number;
}

const LABEL_HEIGHT_PX = 15;

/**
 * Draws a variable's trials as labelled bars. Of labels that would overlap, the highest stays, because no bar
 * crosses it. It names all trials that began together.
 */
function Trials({
  row,
  span,
  heightOf,
  width,
  height,
  textScale,
}: TrialsProps & { readonly textScale: number }): ReactNode {
  const taken: { readonly xPx: number; readonly yPx: number; readonly halfPx: number }[] = [];
  return row.variable?.trials
    .toSorted((a, b) => b.value - a.value)
    .map((trial) => {
      const together =
        row.variable?.trials.filter((one) => Math.abs(one.span[0] - trial.span[0]) < 0.2) ?? [];
      const values = [...new Set(together.map(({ value }) => value))].sort((a, b) => a - b);
      const text = values.map((value) => figureText(row, value)).join(", ");
      const xPx = width * shareOf(span, (trial.span[0] + trial.span[1]) / 2);
      const [yPx, halfPx] = [
        height * heightOf(trial.value),
        (textScale * text.length * CHAR_WIDTH_PX) / 2 + 2,
      ];
      const fits =
        together.every(({ value }) => value <= trial.value) &&
        taken.every(
          (other) =>
            Math.abs(other.xPx - xPx) > other.halfPx + halfPx ||
            other.yPx - yPx > textScale * LABEL_HEIGHT_PX,
        );
      taken.push({ xPx, yPx, halfPx });
      return (
        <div
          key={`${trial.number} ${trial.span}`}
          className="board-trial"
          style={{ ...boxOf(span, trial.span), bottom: yPx }}
          aria-hidden="true"
        >
          {fits && <span>{text}</span>}
        </div>
      );
    });
}

function Lane({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactNode {
  return (
    <div className="board-lane">
      <b>{name}</b>
      {children}
    </div>
  );
}

/** The lower bounds of the shades after the palest. The last one means full. */
const SHADES = [0.08, 0.25, 0.5, 0.85];

/** Neighbours of one shade are joined, so that a long run needs few elements. */
function cellsOf({ values }: Line, timeS: Board["timeS"]): readonly { span: Span; shade: number }[] {
  const cells: { span: Span; shade: number }[] = [];
  for (const [index, atS] of timeS.entries()) {
    const [value = null, last] = [values[index], cells.at(-1)];
    if (value === null) continue;
    const [fromS, toS] = [(atS + (timeS[index - 1] ?? atS)) / 2, (atS + (timeS[index + 1] ?? atS)) / 2];
    const shade = SHADES.filter((bound) => value >= bound).length;
    if (last?.shade === shade && last.span[1] === fromS) last.span = [last.span[0], toS];
    else cells.push({ span: [fromS, toS], shade });
  }
  return cells;
}

export const HeatPlot = memo(function HeatPlot({ board, row }: PlotProps): ReactNode {
  const trials = new Map(
    board.rows
      .flatMap(({ variable }) => variable?.trials ?? [])
      .map((one) => [`${one.number} ${one.span}`, one]),
  );
  return (
    <div className="board-lanes" aria-hidden="true">
      {row.fullness?.map((line) => (
        <Lane key={line.name} name={line.name}>
          {cellsOf(line, board.timeS).map(({ span, shade }) => (
            <i key={span[0]} data-shade={shade} style={boxOf(board.span, span)} />
          ))}
          {[...trials]
            .filter(([, { nodes }]) => nodes.includes(line.name))
            .map(([key, { span }]) => (
              <i key={key} data-trial style={boxOf(board.span, span)} />
            ))}
        </Lane>
      ))}
    </div>
  );
});

/** One lane names the leader. A node has a lane of its own only if it has been out of service. */
export const NodesPlot = memo(function NodesPlot({ board }: Pick<PlotProps, "board">): ReactNode {
  const periods = board.nodes.flatMap(({ name, periods }) => periods.map((period) => ({ name, ...period })));
  const troubled = board.nodes.filter(({ periods }) => periods.some(({ role }) => !isWorking(role)));
  return (
    <div className="board-lanes" aria-hidden="true">
      <Lane name="leader">
        {periods
          .filter(({ role }) => role === "leader")
          .map(({ name, span }) => (
            <i key={`${name} ${span[0]}`} data-role="leader" style={boxOf(board.span, span)}>
              <span>{name}</span>
            </i>
          ))}
      </Lane>
      {troubled.map(({ name, periods }) => (
        <Lane key={name} name={name}>
          {periods.map(({ span, role }) => (
            <i key={span[0]} data-role={isWorking(role) ? "up" : role} style={boxOf(board.span, span)}>
              {!isWorking(role) && <span>{ROLE_WORDS[role]}</span>}
            </i>
          ))}
        </Lane>
      ))}
    </div>
  );
});

function timesText(count: number): string {
  return count > 1 ? ` ×${count}` : "";
}

export const AlertsPlot = memo(function AlertsPlot({
  board,
  index,
}: Pick<PlotProps, "board"> & { readonly index: number }): ReactNode {
  return (
    <div className="board-lanes">
      {board.alerts.map(({ title, spans, instances }) => (
        <div key={title} className="board-alert">
          <span>
            {title}
            {timesText(instances.filter((span) => covers(span, board.timeS[index])).length)}
          </span>
          <div>
            {spans.map((span) => (
              <i key={span[0]} style={boxOf(board.span, span)} />
            ))}
          </div>
        </div>
      ))}
    </div>
  );
});
