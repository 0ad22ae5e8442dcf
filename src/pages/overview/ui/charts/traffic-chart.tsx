/** Traffic against capacity, with overload and failures. A run that measures no capacity shows what was sent and answered. */

import { memo, type ReactNode } from "react";
import type { TrafficSecond } from "../../../../analysis/cluster/traffic.ts";
import { formatCount } from "../../../../analysis/figures/numbers.ts";
import { sumBy } from "../../../../engine/numeric/index.ts";
import type { CurvePoint } from "../../../../platform/cluster/index.ts";
import { Label } from "../../../../web/picture/shapes.tsx";
import type { Tone } from "../../../../web/picture/tone.ts";
import {
  LinePlot,
  type PlotLine,
  pathOf,
  roundBelow,
  type Scales,
  type SpanS,
} from "../../../shared/ui/line-plot.tsx";

type Seconds = readonly TrafficSecond[];

interface TrafficChartProps {
  readonly seconds: Seconds;
  readonly spanS: SpanS;
  readonly label?: string;
  readonly capacityLabel?: string;
  /** Other runs, whose capacity is drawn dashed. */
  readonly others?: readonly { readonly label: string; readonly tone: Tone; readonly seconds: Seconds }[];
  /** The axis reaches at least this many requests a second, so that charts can share a scale. */
  readonly topMin?: number;
  /** Stacks the late answers on the failed requests. */
  readonly showsLate?: boolean;
}

/** One second of the chart. Its capacity is the one that its traffic met, which is that of its start. */
interface Step extends TrafficSecond {
  readonly excess: number;
}

/** A change between two seconds slopes over twice this time. */
const SLOPE_S = 0.15;
/** A single failed request must still be visible. */
const FAILED_HEIGHT_MIN = 3;
const OVERLOAD_LABEL = { width: 62, height: 20 } as const;

function stepsOf(seconds: Seconds, [fromS, toS]: SpanS): readonly Step[] {
  return seconds.flatMap((second, at) => {
    if (second.atS <= fromS || second.atS > toS) return [];
    const capacity = seconds[at - 1]?.capacity ?? second.capacity;
    return { ...second, capacity, excess: Math.max(0, second.sent - (capacity ?? Infinity)) };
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
  const last = seconds.findLast(({ atS }) => atS <= spanS[1]);
  const points = pointsOf(stepsOf(seconds, spanS), ({ capacity }) => capacity);
  return last?.capacity == null ? points : [...points, [last.atS, last.capacity]];
}

function linesOf(
  { seconds, spanS, capacityLabel = "capacity", others = [] }: TrafficChartProps,
  steps: readonly Step[],
): readonly PlotLine[] {
  const hasCapacity = steps.some(({ capacity }) => capacity !== null);
  const supplyOf = (run: Seconds): readonly CurvePoint[] =>
    hasCapacity
      ? capacityPoints(run, spanS)
      : pointsOf(stepsOf(run, spanS), ({ succeeded, late }) => succeeded - (late ?? 0));
  const answered = steps[0]?.late === null ? "answered" : "answered in time";
  return [
    {
      label: hasCapacity ? "traffic" : "sent",
      isDashed: !hasCapacity,
      tone: "accent",
      points: pointsOf(steps, ({ sent }) => sent),
    },
    { label: hasCapacity ? capacityLabel : answered, tone: "good", points: supplyOf(seconds) },
    ...others.map(({ label, tone, seconds: run }) => ({
      label,
      tone,
      points: supplyOf(run),
      isDashed: true,
    })),
  ];
}

export const TrafficChart = memo(function TrafficChart(props: TrafficChartProps): ReactNode {
  const { seconds, spanS, label = "Requests a second", topMin = 10 } = props;
  const steps = stepsOf(seconds, spanS);
  const named = linesOf(props, steps);
  const failed = sumBy(steps, (step) => step.failed);
  const failures = failed === 0 ? [] : pointsOf(steps, (step) => step.failed);
  const late = props.showsLate ? sumBy(steps, (step) => step.late ?? 0) : 0;
  const lines: readonly PlotLine[] = [
    ...named,
    {
      label: "late",
      tone: "warning",
      points: late === 0 ? [] : pointsOf(steps, lateOrFailed),
      isLabelOnly: true,
    },
    { label: "failed", tone: "bad", points: failures, isLabelOnly: true },
  ];
  const top = 1.04 * Math.max(topMin, ...lines.flatMap(({ points }) => points.map(([, value]) => value)));
  const ticks = [0, roundBelow(top)].map((value) => [value, formatCount(value)] as const);
  const now = named.map((line) => `${line.label} ${formatCount(line.points.at(-1)?.[1] ?? null)}`);
  const overloadedS = steps.filter(({ excess }) => excess > 0).length;
  const description =
    steps.length === 0
      ? "Nothing has been measured yet."
      : `Now: ${now.join(", ")}. Since ${spanS[0]} s: ${formatCount(failed + late)} ${late === 0 ? "" : "late or "}failed${overloadedS === 0 ? "" : `, overload for ${overloadedS} s`}.`;
  return (
    <LinePlot range={[0, top]} gapS={1} {...{ label, description, spanS, lines, ticks }}>
      {(scales) => (
        <>
          {late > 0 && <path className="line-plot-late" d={barsPath({ steps, scales }, lateOrFailed)} />}
          {failed > 0 && <Failures {...{ steps, scales }} />}
          {overloadedS > 0 && <Overload {...{ steps, scales }} />}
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
  return (late ?? 0) + failed;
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
  const upper = pointsOf(steps, ({ capacity, excess }) => (capacity === null ? null : capacity + excess));
  const lower = pointsOf(steps, ({ capacity }) => capacity);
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
  const places = [from + 6, to + 6, from - width - 2].flatMap((x) =>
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
