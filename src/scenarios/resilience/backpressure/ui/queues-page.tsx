/**
 * The queues page: each lane's mailbox drawn as a vessel, and below them charts of queue length, wait, throughput, losses and
 * timeouts. Where there is a closed form, it is drawn as a dashed line behind the measured one.
 */
import { useMemo } from "react";
import { Chart } from "../../../../web/charts/chart.tsx";
import { ChartGroup } from "../../../../web/charts/chart-group.tsx";
import { type ChartData, LINEAR_FROM_ZERO } from "../../../../web/charts/chart-types.ts";
import type { PageProps } from "../../../../web/page.ts";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import type { QueueSeries } from "../view/queues-assigns.ts";
import { LaneCard } from "./lane-card.tsx";
import { scaleOf } from "./queue-messages.ts";
import "./queues.css";

export function PageComponent({ assigns, selection, select }: PageProps<"queues">) {
  const { order, lanes, timeS, series } = assigns;
  const shown = order.flatMap((id) => lanes[id] ?? []);
  if (shown.length === 0) return <NoQueues />;
  const scale = scaleOf(shown);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="queues-page" aria-label="Queues" tabIndex={0}>
      <ul className="queue-lanes" aria-label="Servers">
        {shown.map((lane) => (
          <LaneCard
            key={lane.id}
            lane={lane}
            scale={scale}
            isSelected={lane.pid !== null && lane.pid === selection}
            select={select}
          />
        ))}
      </ul>
      <ChartGroup>
        <div className="queue-charts">
          {Object.values(series).map((one) => (
            <QueueChart key={one.id} series={one} timeS={timeS} />
          ))}
        </div>
      </ChartGroup>
    </section>
  );
}

function QueueChart({ series, timeS }: { readonly series: QueueSeries; readonly timeS: readonly number[] }) {
  const data = useMemo(() => chartData(series, timeS), [series, timeS]);
  return (
    <Chart
      title={series.title}
      unit={series.unit}
      data={data}
      empty={{ title: "No samples yet", reason: "The chart starts after two seconds of simulated time." }}
    />
  );
}

function chartData({ lines, expected }: QueueSeries, timeS: readonly number[]): ChartData {
  const listed = (all: QueueSeries["lines"]) =>
    Object.entries(all).map(([label, values]) => ({ id: label, label, values }));
  return {
    timeS,
    lines: listed(lines),
    ghosts: listed(expected),
    bands: [],
    marks: [],
    scale: LINEAR_FROM_ZERO,
    spanS: null,
    axisCharsMin: 4,
    stepped: false,
  };
}

/** A link that opens this page in a scenario that measures its queue. */
const SCENARIO_WITH_QUEUE = "#/run/bottleneck?lens=queues";

function NoQueues() {
  const open = () => {
    location.hash = SCENARIO_WITH_QUEUE;
  };
  return (
    <section className="queues-page" aria-label="Queues">
      <EmptyState
        title="This scenario measures no queues"
        reason="Open a load scenario to see queue length, latency and throughput."
        action={{ label: "Open the GenServer bottleneck", onPress: open }}
      />
    </section>
  );
}
