/** The queues: their picture, and below it each lane's figures and charts. Where there is a closed form, it is a dashed line. */
import { type ReactNode, useMemo } from "react";
import { Chart } from "../../../../web/charts/chart.tsx";
import { ChartGroup } from "../../../../web/charts/chart-group.tsx";
import { type ChartData, LINEAR_FROM_ZERO } from "../../../../web/charts/chart-types.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Card, Grid, Page } from "../../../../web/parts/page.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import type { TopicAction, TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { manifest } from "../manifest.ts";
import { RATE_MAX } from "../model/names.ts";
import type { QueueLane, QueueSeries, QueuesAssigns } from "../view/queues-assigns.ts";
import { isOverloaded, lanesOutcome } from "./lane-words.ts";
import { LanesPicture } from "./lanes-picture.tsx";
import { ReadsPicture, readsOutcome } from "./reads-picture.tsx";

/** Of a server's capacity. */
const NORMAL_LOAD = 0.8;

const COLUMNS: readonly Column<QueueLane>[] = [
  { title: "Server", value: (lane) => lane.id },
  { title: "Waiting", value: (lane) => lane.waiting, numeric: true },
  { title: "Oldest (ms)", value: (lane) => lane.oldestMs, numeric: true },
  { title: "Arrivals/s", value: (lane) => lane.sentPerSecond, numeric: true },
  { title: "Throughput/s", value: (lane) => lane.servedPerSecond, numeric: true },
  { title: "Dropped", value: (lane) => lane.lost, numeric: true },
  { title: "Timeouts", value: (lane) => lane.timedOut, numeric: true },
];

const lanesIn = ({ order, lanes }: QueuesAssigns): readonly QueueLane[] =>
  order.flatMap((id) => lanes[id] ?? []);

const hasQueues = (scenario: string | null): boolean => manifest.scenarios.some(({ id }) => id === scenario);

function actionOf(lane: QueueLane | undefined, act: TopicInput<"queues">["act"]): TopicAction {
  if (lane === undefined) return { label: "Double the traffic", onPress: undefined };
  const [label, perSecond] = isOverloaded(lane)
    ? ["Normal traffic", Math.max(1, Math.floor(NORMAL_LOAD * lane.ceilingPerSecond))]
    : ["Double the traffic", 2 * lane.offeredPerSecond];
  const onPress = (): void => act({ kind: "set_arrival_rate", target: "network", perSecond });
  return { label, onPress: perSecond <= RATE_MAX ? onPress : undefined };
}

/** With the param `policy`, only that policy is compared with the mailbox without a limit. */
function lanesShown(lanes: readonly QueueLane[], policy: unknown): readonly QueueLane[] {
  const chosen = lanes.slice(1).filter((lane) => lane.policy === policy);
  return chosen.length === 1 ? [...lanes.slice(0, 1), ...chosen] : lanes;
}

export function topicOf({
  assigns,
  run,
  params,
  act,
  playing,
  drawTimeUs,
}: TopicInput<"queues">): TopicParts | null {
  if (!hasQueues(run.scenario)) return null;
  const lanes = lanesShown(lanesIn(assigns), params["policy"]);
  const hasReads = run.scenario === "read-elsewhere";
  const outcome = hasReads ? readsOutcome(lanes) : lanesOutcome(lanes);
  const frame = { lanes, playing, drawTimeUs };
  return {
    outcome,
    action: actionOf(lanes[0], act),
    picture: hasReads ? (
      <ReadsPicture {...frame} />
    ) : (
      <LanesPicture {...frame} isSingle={run.scenario === "bottleneck"} />
    ),
  };
}

export function PageComponent(page: PageProps<"queues">): ReactNode {
  const { assigns, selection, select } = page;
  const lanes = lanesIn(assigns);
  if (!hasQueues(useRun((run) => run.scenario))) return <NoQueues />;
  return (
    <Page label="Queues">
      <PageTopic of={topicOf} page={page} />
      <Details title="Servers and charts">
        <Card title="Servers">
          <Table
            label="Servers"
            columns={COLUMNS}
            rows={lanes}
            rowId={({ id }) => id}
            selected={lanes.find(({ pid }) => pid !== null && pid === selection)?.id ?? null}
            onSelect={({ pid }) => select(pid)}
            empty="No server is running."
          />
        </Card>
        <ChartGroup>
          <Grid>
            {Object.values(assigns.series).map((series) => (
              <QueueChart key={series.id} series={series} timeS={assigns.timeS} />
            ))}
          </Grid>
        </ChartGroup>
      </Details>
    </Page>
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

/** The page's key opens it in any scenario. */
function NoQueues(): ReactNode {
  const open = (): void => {
    location.hash = "#/run/bottleneck?lens=queues";
  };
  return (
    <Page label="Queues">
      <EmptyState
        title="This scenario measures no queues"
        reason="Open a load scenario to see queue length, latency and throughput."
        action={{ label: "Open the GenServer bottleneck", onPress: open }}
      />
    </Page>
  );
}
