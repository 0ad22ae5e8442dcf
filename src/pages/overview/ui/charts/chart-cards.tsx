/** The Overview's charts. A tall window has room for a second one, and failed requests get it at any height. */

import { memo, type ReactNode } from "react";
import { FIGURES } from "../../../../analysis/figures/named-figures.ts";
import { lazyComponent } from "../../../../web/loading/lazy-component.tsx";
import { Card } from "../../../../web/parts/page.tsx";
import { useBaselines } from "../../../../web/report/use-baselines.ts";
import { useMedia } from "../../../../web/widgets/use-media.ts";
import { Digit } from "../../../shared/ui/digit.tsx";
import { LinePlot } from "../../../shared/ui/line-plot.tsx";
import type { OverviewChart } from "../../view/overview-chart.ts";
import type { DriftedDigit, TuningData } from "../../view/tuning-data.ts";
import { CurveChart, curvesOf } from "./curve-chart.tsx";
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
          <CurveChart {...{ curves, spanS }} />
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
          <b className="line-plot-figure" data-trouble={p95Ms > objectiveMs}>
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
