/** The Overview's charts. A tall window has room for a second one, and failed requests get it at any height. */

import { memo, type ReactNode } from "react";
import { isTooSlow } from "#analysis/cluster/picture-data.ts";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { figureText } from "#analysis/trials/wording.ts";
import type { CurvePoint, Quantity } from "#mabeam/platform/index.ts";
import type { TableBaselines } from "#ml/scoring/index.ts";
import { roundTicks } from "../../../../parts/charts/ticks.ts";
import { lazyComponent } from "../../../../parts/loading/lazy-component.tsx";
import { Card } from "../../../../parts/page.tsx";
import { useBaselines } from "../../../../parts/report/use-baselines.ts";
import { useMedia } from "../../../../parts/widgets/use-media.ts";
import { Digit } from "../../../shared/ui/digit.tsx";
import { LinePlot, type PlotLimit, type PlotLine, type SpanS } from "../../../shared/ui/line-plot.tsx";
import { capitalisedName, METRICS } from "../../../shared/view/messages.ts";
import type { ChartSubject, OverviewChart } from "../../view/overview-chart.ts";
import type { DriftedDigit, TuningData } from "../../view/tuning-data.ts";
import { TrafficChart } from "./traffic-chart.tsx";

interface ChartCardsProps {
  readonly chart: OverviewChart;
  readonly digits: readonly DriftedDigit[] | undefined;
  readonly dip: TuningData["dip"] | undefined;
}

const CounterChart = lazyComponent(async () => (await import("./counter-chart.tsx")).CounterChart, {
  subject: "The chart",
});

const TALL = "(min-height: 780px)";

export const ChartCards = memo(function ChartCards({ chart, digits = [], dip }: ChartCardsProps): ReactNode {
  const { subject, traffic, spanS } = chart;
  const isTall = useMedia(TALL);
  const curves = curvesOf(subject, { baselines: useBaselines(), dip });
  const hasFailures = traffic?.seconds.some(({ atS, failed }) => failed > 0 && atS > spanS[0]);
  return (
    <>
      {subject.kind === "counters" && (
        <Card title="Counted each second">
          <CounterChart label="Counters" counters={subject.counters} spanS={spanS} />
        </Card>
      )}
      {curves && (
        <Card title={curves.title} hint={curves.window ?? ""}>
          {subject.kind === "score" && digits.length > 0 && <Handwriting digits={digits} />}
          <CurveChart curves={curves} spanS={spanS} />
        </Card>
      )}
      {traffic && (curves === null || hasFailures) && (
        <Card title="Requests a second">
          <TrafficChart
            seconds={traffic.seconds}
            spanS={spanS}
            showsLate={traffic.isOwnService}
            trials={chart.trials}
          />
        </Card>
      )}
      {traffic && curves === null && isTall && <LatencyCard {...traffic} spanS={spanS} />}
    </>
  );
});

function LatencyCard({
  seconds,
  objectiveMs,
  spanS,
}: NonNullable<OverviewChart["traffic"]> & Pick<OverviewChart, "spanS">): ReactNode {
  const { name, format } = FIGURES.latency;
  const points = seconds.flatMap(({ atS, p95Ms }) =>
    p95Ms === null || atS < spanS[0] ? [] : [[atS, p95Ms] as const],
  );
  const { p95Ms = null } = seconds.at(-1) ?? {};
  const worstMs = Math.max(objectiveMs, ...points.map(([, ms]) => ms));
  return (
    <Card
      title={name}
      hint="at the clients"
      action={
        p95Ms !== null && (
          <b className="line-plot-figure" data-trouble={isTooSlow(seconds.at(-1), objectiveMs)}>
            {format(p95Ms)}
          </b>
        )
      }
    >
      <LinePlot
        label={`${name} over time`}
        description={`The ${name} is ${format(p95Ms)}, and the objective is ${format(objectiveMs)}.`}
        lines={[{ label: "", tone: "accent", points, isFilled: true }]}
        limit={{ label: "objective", value: objectiveMs }}
        range={[0, Math.max(1.05 * worstMs, 1.3 * objectiveMs)]}
        ticks={[objectiveMs, worstMs].map((ms) => [ms, format(ms)])}
        spanS={spanS}
        gapS={1}
        hasTimes={false}
      />
    </Card>
  );
}

function Handwriting({ digits }: { readonly digits: readonly DriftedDigit[] }): ReactNode {
  const row = (field: "before" | "after"): ReactNode =>
    digits.map((digit) => <Digit key={digit.label} pixels={digit[field]} label={digit.label} />);
  return (
    <p className="overview-digits">
      <span>Before</span>
      {row("before")}
      <span>Now</span>
      {row("after")}
    </p>
  );
}

// The chart of a subject other than traffic: the models' validation score, or the objective of a feature's variable.

type Points = readonly CurvePoint[];

export interface Curves extends Pick<Quantity, "unit"> {
  readonly title: string;
  /** What one point covers, where the figure depends on that. */
  readonly window?: string;
  readonly own: Points;
  /** What the run's own curve is read against, by label. A number is a level. */
  readonly references: Readonly<Record<string, Points | number>>;
  readonly limit?: PlotLimit;
  /** A longer time without a point is a gap. */
  readonly gapS: number;
}

interface Extras {
  readonly baselines?: TableBaselines | undefined;
  readonly dip?: TuningData["dip"] | undefined;
}

/** Null where the subject is traffic or counters. */
export function curvesOf(subject: ChartSubject, extras: Extras): Curves | null {
  if (subject.kind === "traffic" || subject.kind === "counters") return null;
  return subject.kind === "score" ? scoreCurves(subject, extras) : objectiveCurves(subject);
}

function objectiveCurves({ objective }: ChartSubject & { readonly kind: "objective" }): Curves {
  const { source, quantity, target, current } = objective;
  const { name, unit, isMaximized, isLog } = quantity;
  return {
    title: capitalisedName(name),
    unit,
    ...(isLog && { window: "each half second" }),
    own: current,
    references: {},
    ...(target !== null && {
      limit: { label: `objective ${figureText(target, unit)}`, value: target, isMinimum: isMaximized },
    }),
    gapS: source === "live" ? 1 : Infinity,
  };
}

function scoreCurves(
  { history, hasDrifted }: ChartSubject & { readonly kind: "score" },
  { baselines, dip }: Extras,
): Curves {
  const { name, unit, scale } = METRICS[history.metric];
  const pointsOf = (values: readonly (number | null)[] = []): Points =>
    values.flatMap((value, at) => (value === null ? [] : [[history.timeS[at] ?? 0, value] as const]));
  // The lowest score after a change of the data lies between two samples.
  const lowest = dip?.fell ? [[dip.lowestUs / 1_000_000, scale * dip.lowest] as const] : [];
  return {
    title: `Validation ${name}`,
    unit,
    own: [...pointsOf(history.lines["Agents"]), ...lowest].sort((a, b) => a[0] - b[0]),
    references: {
      ...(!hasDrifted && { "well-tuned": pointsOf(history.lines["One well-tuned learner"]) }),
      // The control stands in for the run without tuning.
      untuned: pointsOf(history.baselines["Control"]),
      ...(baselines && {
        linear: scale * baselines.linear.value,
        [history.metric === "r2" ? "dummy" : "majority"]: scale * baselines.dummy.value,
      }),
    },
    gapS: Infinity,
  };
}

/** Noise must not fill the plot as if it were a change, so the axis spans at least this share of the largest value. */
const RANGE_MIN = 0.2;

function CurveChart({ curves, spanS }: { readonly curves: Curves; readonly spanS: SpanS }): ReactNode {
  const { title, unit, own, references, limit, gapS } = curves;
  const [fromS, endS] = [spanS[0], Math.max(spanS[0], own.at(-1)?.[0] ?? 0)];
  const lineOf = (name: string, all: Points, look: Omit<PlotLine, "label" | "points">): PlotLine | [] => {
    // A figure that is measured now and then holds until the next measurement.
    const points = all.slice(
      Math.max(
        0,
        all.findLastIndex(([atS]) => atS <= fromS),
      ),
    );
    const last = points.at(-1);
    return last === undefined ? [] : { ...look, points, label: name, figure: figureText(last[1], unit) };
  };
  const lines = [
    lineOf("agents", own, { tone: "accent", gapS }),
    ...Object.entries(references).map(([name, one]) =>
      lineOf(name, typeof one === "number" ? [fromS, endS].map((atS) => [atS, one]) : one, {
        tone: "neutral",
        isDashed: true,
        gapS: Infinity,
      }),
    ),
  ].flat();
  const values = [
    ...lines.flatMap(({ points }) => points.map(([, value]) => value)),
    ...(limit ? [limit.value] : []),
  ].filter(Number.isFinite);
  const facts = [...lines.map(({ label, figure }) => `${label} ${figure}`), ...(limit ? [limit.label] : [])];
  const [least, most] = values.length === 0 ? [0, 1] : [Math.min(...values), Math.max(...values)];
  const low = Math.min(least, most - RANGE_MIN * (Math.abs(most) || 1));
  const round = roundTicks([low, most], 7);
  const range = [round[0] ?? low, round.at(-1) ?? most] as const;
  return (
    <LinePlot
      label={`${title} over time`}
      description={`${facts.join("; ") || "Nothing has been measured yet"}.`}
      ticks={
        values.length === 0 ? [] : range.map((value) => [value, figureText(value, unit === "%" ? unit : "")])
      }
      lines={lines}
      limit={limit}
      range={range}
      spanS={spanS}
      gapS={gapS}
    />
  );
}
