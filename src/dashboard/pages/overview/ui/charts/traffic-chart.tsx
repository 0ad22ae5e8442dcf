/** Traffic against capacity, with overload and failures. A run that measures no capacity shows what was sent and answered. */

import { memo, type ReactNode } from "react";
import { listCapacities, type TrafficSecond } from "#analysis/cluster/traffic.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { CurvePoint } from "#mabeam/platform/index.ts";
import { pathOf, type Scales } from "../../../../parts/charts/light-plot.tsx";
import { CHAR_WIDTH_PX, roundBelow } from "../../../../parts/charts/ticks.ts";
import { Label } from "../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../parts/picture/tone.ts";
import { ClearLabel, LinePlot, type PlotLine, type SpanS } from "../../../shared/ui/line-plot.tsx";
import type { TrialSpan } from "../../../shared/view/trial-spans.ts";

type Seconds = readonly TrafficSecond[];

interface TrafficChartProps {
  readonly seconds: Seconds;
  readonly spanS: SpanS;
  readonly capacityLabel?: string;
  /** Other runs, whose capacity is drawn dashed. */
  readonly others?: readonly { readonly label: string; readonly tone: Tone; readonly seconds: Seconds }[];
  /** The axis reaches at least this many requests a second, so that charts can share a scale. */
  readonly topMin?: number;
  /** Stacks the late answers on the failed requests. */
  readonly showsLate?: boolean;
  /** They name the dips of the capacity. */
  readonly trials?: readonly TrialSpan[];
}

/** One second of the chart. Its capacity is the one that its traffic met, which is that of its start. */
interface Step extends TrafficSecond {
  /** The requests beyond the capacity that were not answered. */
  readonly excess: number;
  /** The lower capacity while some nodes try another value, if it is much lower. */
  readonly dip: number | null;
}

/** A change between two seconds slopes over twice this time. */
const SLOPE_S = 0.15;
/** A single failed request must still be visible. */
const FAILED_HEIGHT_MIN = 3;
/** Above this share of the capacity, a trial's difference may be noise. */
const DIP_SHARE = 0.8;
const OVERLOAD_LABEL = { width: 62, height: 20 } as const;

function stepsOf(seconds: Seconds, [fromS, toS]: SpanS): readonly Step[] {
  const capacities = listCapacities(seconds);
  return seconds.flatMap((second, at) => {
    if (second.atS <= fromS || second.atS > toS) return [];
    const start = capacities[at - 1] == null ? at : at - 1;
    const [capacity = null, tried = null] = [capacities[start], seconds[start]?.capacity];
    const excess = Math.max(0, second.sent - Math.max(capacity ?? Infinity, second.succeeded));
    const dip = tried !== null && tried < DIP_SHARE * (capacity ?? 0) ? tried : null;
    return { ...second, capacity, excess, dip };
  });
}

function pointsOf(steps: readonly Step[], read: (step: Step) => number | null): readonly CurvePoint[] {
  return steps.flatMap((step): readonly CurvePoint[] => {
    const value = read(step);
    return value === null
      ? []
      : [
          [step.atS - 1 + SLOPE_S, value],
          [step.atS - SLOPE_S, value],
        ];
  });
}

/** It ends at the newest capacity, which no whole second has met yet. */
function capacityPoints(seconds: Seconds, spanS: SpanS): readonly CurvePoint[] {
  const at = seconds.findLastIndex(({ atS }) => atS <= spanS[1]);
  const [last, newest] = [seconds[at], listCapacities(seconds)[at]];
  const points = pointsOf(stepsOf(seconds, spanS), ({ capacity }) => capacity);
  return last === undefined || newest == null ? points : [...points, [last.atS, newest]];
}

function linesOf(
  { seconds, spanS, capacityLabel = "capacity", others = [] }: TrafficChartProps,
  steps: readonly Step[],
): readonly PlotLine[] {
  const hasCapacity = steps.some(({ capacity }) => capacity !== null);
  const supplyOf = (run: Seconds): readonly CurvePoint[] =>
    hasCapacity
      ? capacityPoints(run, spanS)
      : pointsOf(stepsOf(run, spanS), ({ succeeded, late }) => succeeded - late);
  return [
    {
      label: hasCapacity ? "traffic" : "sent",
      isDashed: !hasCapacity,
      isFilled: true,
      tone: "accent",
      points: pointsOf(steps, ({ sent }) => sent),
    },
    { label: hasCapacity ? capacityLabel : "answered in time", tone: "good", points: supplyOf(seconds) },
    ...others.map(({ label, tone, seconds: run }) => ({
      label,
      tone,
      points: supplyOf(run),
      isDashed: true,
    })),
  ];
}

export const TrafficChart = memo(function TrafficChart(props: TrafficChartProps): ReactNode {
  const { seconds, spanS, topMin = 10 } = props;
  const steps = stepsOf(seconds, spanS);
  const named = linesOf(props, steps).map((line) => ({
    ...line,
    figure: formatCount(line.points.at(-1)?.[1] ?? null),
  }));
  const failed = sumBy(steps, (step) => step.failed);
  const failures = failed === 0 ? [] : pointsOf(steps, (step) => step.failed);
  const late = props.showsLate ? sumBy(steps, (step) => step.late) : 0;
  const barsOf = (label: string, tone: Tone, points: PlotLine["points"], now: number): PlotLine => ({
    ...{ label, tone, points },
    figure: formatCount(now),
    isTrouble: now > 0,
    isBars: true,
  });
  const lines: readonly PlotLine[] = [
    ...named,
    barsOf("late", "warning", late === 0 ? [] : pointsOf(steps, lateOrFailed), steps.at(-1)?.late ?? 0),
    barsOf("failing", "bad", failures, steps.at(-1)?.failed ?? 0),
  ];
  const top = 1.04 * Math.max(topMin, ...lines.flatMap(({ points }) => points.map(([, value]) => value)));
  const ticks = [0, roundBelow(top)].map((value) => [value, formatCount(value)] as const);
  const now = named.map((line) => `${line.label} ${line.figure}`);
  const overloadedS = steps.filter(({ excess }) => excess > 0).length;
  const description =
    steps.length === 0
      ? "Nothing has been measured yet."
      : `Now: ${now.join(", ")}. Since ${spanS[0]} s: ${formatCount(failed + late)} ${late === 0 ? "" : "late or "}failed${overloadedS === 0 ? "" : `, overload for ${overloadedS} s`}.`;
  return (
    <LinePlot range={[0, top]} gapS={1} label="Requests a second" {...{ description, spanS, lines, ticks }}>
      {(scales) => (
        <>
          {overloadedS > 0 && <Overload {...{ steps, scales }} />}
          {late > 0 && <path className="line-plot-late" d={barsPath({ steps, scales }, lateOrFailed)} />}
          {failed > 0 && <Failures {...{ steps, scales }} />}
          <Dips {...{ steps, scales, lines }} trials={props.trials ?? []} />
        </>
      )}
    </LinePlot>
  );
});

interface LayerProps {
  readonly steps: readonly Step[];
  readonly scales: Scales;
}

function lateOrFailed({ late, failed }: Step): number {
  return late + failed;
}

function barsPath({ steps, scales: { xOf, yOf } }: LayerProps, read: (step: Step) => number): string {
  return steps
    .map((step) => ({ atS: step.atS, count: read(step) }))
    .filter(({ count }) => count > 0)
    .map(
      ({ atS, count }) =>
        `M${xOf(atS - 1 + SLOPE_S)} ${yOf(0)}V${Math.min(yOf(count), yOf(0) - FAILED_HEIGHT_MIN)}H${xOf(atS - SLOPE_S)}V${yOf(0)}z`,
    )
    .join("");
}

function Failures({ steps, scales }: LayerProps): ReactNode {
  const crossed = pointsOf(steps, ({ failed, capacity }) =>
    capacity && capacity < failed ? capacity : null,
  );
  return (
    <>
      <path className="line-plot-failed" d={barsPath({ steps, scales }, ({ failed }) => failed)} />
      <path className="line-plot-halo" d={pathOf(crossed, scales, 1)} />
    </>
  );
}

function Overload({ steps, scales }: LayerProps): ReactNode {
  const upper = pointsOf(steps, ({ sent }) => sent);
  const lower = pointsOf(steps, ({ sent, excess }) => sent - excess);
  const at = overloadLabelAt({ steps, scales });
  return (
    <>
      <path className="line-plot-overload" d={`${pathOf([...upper, ...lower.toReversed()], scales)}z`} />
      {at && (
        <Label at={at} anchor="start" tone="bad">
          overload
        </Label>
      )}
    </>
  );
}

/** What the capacity lost to trials, hanging from its line. The newest dip is named by the value that was tried. */
function Dips({
  steps,
  scales,
  lines,
  trials,
}: LayerProps & { readonly lines: readonly PlotLine[]; readonly trials: readonly TrialSpan[] }): ReactNode {
  const { xOf, yOf } = scales;
  const dips = steps.flatMap(({ atS, capacity, dip }) =>
    capacity === null || dip === null ? [] : { atS, capacity, dip },
  );
  const newest = dips.at(-1);
  if (newest === undefined) return null;
  const [only, ...more] = trials.filter(({ span }) => span[0] <= newest.atS - 1 && newest.atS - 1 <= span[1]);
  const text =
    only && more.length === 0 && typeof only.value === "number"
      ? `trial of ${figureText(only.value, "")}`
      : "trial";
  const [left, right, width] = [xOf(newest.atS - 1), xOf(newest.atS), CHAR_WIDTH_PX * text.length];
  const [top, bottom] = [yOf(newest.capacity), yOf(newest.dip)];
  const places = [top - 10, bottom + 10, (top + bottom) / 2].flatMap((y) =>
    [right - width, left, left - width - 4, right + 4].map((x) => ({ x, y })),
  );
  return (
    <>
      <path
        className="line-plot-trial"
        d={dips
          .map(
            ({ atS, capacity, dip }) =>
              `M${xOf(atS - 1)} ${yOf(capacity)}V${yOf(dip)}H${xOf(atS)}V${yOf(capacity)}z`,
          )
          .join("")}
      />
      <ClearLabel tone="vote" {...{ text, places, lines, scales }} />
    </>
  );
}

/** A place in or beside the overload that no line or bar crosses. Undefined if there is none. */
function overloadLabelAt({
  steps,
  scales: { xOf, yOf },
}: LayerProps): { readonly x: number; readonly y: number } | undefined {
  const { width, height } = OVERLOAD_LABEL;
  const worst = steps.reduce((a, b) => (b.excess > a.excess ? b : a));
  const calm = steps.filter(({ excess }) => excess === 0);
  const [left, right] = [xOf(0), xOf(steps.at(-1)?.atS ?? 0)];
  const from = xOf(calm.findLast(({ atS }) => atS < worst.atS)?.atS ?? 0);
  const to = xOf((calm.find(({ atS }) => atS > worst.atS)?.atS ?? Infinity) - 1);
  const places = [from - width - 2, from + 6, to + 6].flatMap((x) =>
    [0.5, 0.25, 0.75].map((share) => ({ x, y: yOf(worst.sent - share * worst.excess) })),
  );
  return places.find(({ x, y }) => {
    const under = steps.filter(({ atS }) => xOf(atS) > x && xOf(atS - 1) < x + width);
    const isAbove = (value: number | null): boolean => yOf(value ?? 0) < y - height / 2;
    const isBelow = (value: number | null): boolean => yOf(value ?? 0) > y + height / 2;
    const isClear = (["sent", "capacity"] as const).every((line) =>
      [isAbove, isBelow].some((side) => under.every((step) => side(step[line]))),
    );
    return x >= left && x + width <= right && isClear && under.every(({ failed }) => isBelow(failed));
  });
}
