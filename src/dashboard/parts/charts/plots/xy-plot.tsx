/** Lines and dots on two numeric axes. With dots the tooltip names the dot; without, it lists the labelled series. */
import { memo, type ReactNode, useMemo } from "react";
import {
  CartesianGrid,
  ComposedChart,
  Line,
  ReferenceArea,
  ReferenceLine,
  Scatter,
  ScatterChart,
  type ScatterShapeProps,
  Tooltip,
  type TooltipContentProps,
  XAxis,
  YAxis,
} from "recharts";
import { formatNumber } from "../../widgets/format.ts";
import type { XyAxis, XyData, XyDot, XyRule, XySeries } from "../chart-types.ts";
import { labelTick, placeOnAxis } from "../fit-axis.ts";
import { listTicks } from "../ticks.ts";
import { CHART, fitAxisWidth, GRID, LABEL, LINE, TOOLTIP, X_AXIS, Y_AXIS } from "./style.ts";

interface XyPlotProps {
  readonly data: XyData;
  readonly width: number;
  readonly height: number;
  readonly onPick: ((id: number) => void) | undefined;
}

const TICK_DISTANCE_PX = { x: 90, y: 36 } as const;
const ABOVE = { allowEscapeViewBox: { y: true }, reverseDirection: { y: true } } as const;
const RULE_LABELS = { x: { position: "top", offset: 8 }, y: { position: "insideBottomRight" } } as const;

export const XyPlot = memo(function XyPlot({ data, width, height, onPick }: XyPlotProps): ReactNode {
  const { x, y, rules = [], hasTooltipAbove: isAbove } = data;
  const { series, dots } = useMemo(() => placeOutliers(data), [data]);
  const points = [...(dots ?? []), ...series.flatMap((one) => one.points)];
  const xAxis = axisProps(
    x,
    points.map((point) => point.x),
    width / TICK_DISTANCE_PX.x,
  );
  const yAxis = axisProps(
    y,
    points.map((point) => point.y),
    height / TICK_DISTANCE_PX.y,
  );
  const Root = dots === undefined ? ComposedChart : ScatterChart;
  // Without data, recharts draws an axis only if it may keep the given domain.
  const isEmpty = dots?.length === 0;
  return (
    <Root {...CHART} {...{ width, height }}>
      <CartesianGrid {...GRID} />
      <XAxis
        {...X_AXIS}
        {...xAxis}
        dataKey="x"
        allowDataOverflow={isEmpty}
        allowDuplicatedCategory={false}
        {...(x.title === undefined
          ? {}
          : { height: 38, label: { ...LABEL, value: x.title, position: "insideBottom", offset: 2 } })}
      />
      <YAxis
        {...Y_AXIS}
        {...yAxis}
        width={fitAxisWidth(yAxis.ticks.map(yAxis.tickFormatter))}
        dataKey="y"
        allowDataOverflow={isEmpty}
      />
      <text {...LABEL} x={0} y={10} fill="var(--text-hint)">
        {y.title}
      </text>
      <Shading {...data} />
      {series.map((one) => (
        <Series key={one.id} series={one} />
      ))}
      <Rules rules={rules} />
      {dots === undefined ? null : (
        <>
          <Scatter
            data={dots}
            shape={Dot}
            isAnimationActive={false}
            cursor={onPick === undefined ? "default" : "pointer"}
            onClick={({ payload }) => onPick?.((payload as XyDot).id)}
          />
          <Tooltip isAnimationActive={false} cursor={false} content={DotLabel} {...(isAbove && ABOVE)} />
        </>
      )}
      {series.some(({ label }) => label !== undefined) ? (
        <Tooltip
          {...TOOLTIP}
          cursor={{ stroke: "var(--accent)" }}
          formatter={(value) => labelTick({ format: formatNumber, ...y }, Number(value))}
          labelFormatter={(value) => `${x.title ?? ""} ${(x.format ?? formatNumber)(Number(value))}`}
        />
      ) : null}
    </Root>
  );
});

function Shading({ y, band, columns = [] }: XyData): ReactNode {
  return (
    <>
      {band && (
        <ReferenceArea
          y1={placeOnAxis(y, band.from)}
          y2={placeOnAxis(y, band.to)}
          fill={band.colour}
          fillOpacity={0.25}
          stroke={band.colour}
          strokeOpacity={0.4}
        />
      )}
      {columns.map(({ from, to, colour }) => (
        <ReferenceArea key={from} x1={from} x2={to} fill={colour} fillOpacity={0.16} />
      ))}
    </>
  );
}

function Rules({ rules }: { readonly rules: readonly XyRule[] }): ReactNode {
  return rules.map(({ axis, at, label, dashed }) => (
    <ReferenceLine
      key={axis + label}
      {...{ [axis]: at }}
      stroke="var(--text)"
      strokeDasharray={dashed ? "4 3" : "none"}
      label={{ ...LABEL, ...RULE_LABELS[axis], value: label }}
    />
  ));
}

function placeOutliers({ y: axis, series, dots }: XyData) {
  const place = <P extends { readonly y: number | null }>(point: P): P =>
    point.y === null ? point : { ...point, y: placeOnAxis(axis, point.y) };
  return { series: series.map((one) => ({ ...one, points: one.points.map(place) })), dots: dots?.map(place) };
}

/** An axis of whole numbers, such as a count of trials, has whole ticks. */
function axisProps(axis: XyAxis, values: readonly (number | null)[], steps: number) {
  const { domain, log } = axis;
  const isWhole = [...domain, ...values].every((value) => value === null || Number.isInteger(value));
  return {
    type: "number",
    domain,
    scale: log === true ? "log" : "linear",
    ticks: axis.ticks ?? listTicks(...domain, Math.max(5, steps), isWhole),
    tickFormatter: (value: number) => labelTick(axis, value),
  } as const;
}

function Series({ series }: { readonly series: XySeries }): ReactNode {
  const { kind, points, label, colour, dash = "none", widthPx = LINE.strokeWidth } = series;
  return (
    <Line
      {...LINE}
      data={points}
      dataKey="y"
      name={label ?? ""}
      activeDot={false}
      type={kind === "step" ? "stepAfter" : "linear"}
      stroke={colour}
      strokeWidth={widthPx}
      strokeDasharray={dash}
    />
  );
}

function Dot({ cx = 0, cy = 0, payload }: ScatterShapeProps): ReactNode {
  const { id, colour, radiusPx, fillOpacity, isSelected, isCross, isSquare } = payload as XyDot;
  const isRound = !isCross && !isSquare;
  const half = radiusPx - 1;
  return (
    <>
      <circle
        data-dot={id}
        {...{ cx, cy }}
        r={radiusPx}
        fill={colour}
        fillOpacity={isRound ? fillOpacity : 0}
        stroke={isRound ? colour : "none"}
      />
      {isSquare && (
        <rect
          x={cx - half}
          y={cy - half}
          width={2 * half}
          height={2 * half}
          fill={colour}
          fillOpacity={fillOpacity}
          stroke={colour}
        />
      )}
      {isCross && <path d={`M${cx - 5} ${cy - 5}l10 10m-10 0l10 -10`} stroke={colour} strokeWidth={2} />}
      {isSelected === true ? (
        <circle {...{ cx, cy }} r={radiusPx + 3} fill="none" stroke="var(--text)" strokeWidth={2} />
      ) : null}
    </>
  );
}

function DotLabel({ payload }: TooltipContentProps): ReactNode {
  const dot = payload[0]?.payload as XyDot | undefined;
  return dot === undefined ? null : <p className="floating chart-tooltip">{dot.label}</p>;
}
