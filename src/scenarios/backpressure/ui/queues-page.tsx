/** The queues: their picture, and below it each lane's figures and charts. Where there is a closed form, it is a dashed line. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { defineTable, type Sections } from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { useRun } from "#dashboard/state/hooks.ts";
import { manifest } from "../manifest.ts";
import { RATE_MAX } from "../model/names.ts";
import type { QueueLane, QueuesAssigns } from "../view/queues-assigns.ts";
import { isOverloaded, lanesOutcome } from "./lane-words.ts";
import { LanesPicture } from "./lanes-picture.tsx";
import { ReadsPicture, readsOutcome } from "./reads-picture.tsx";

/** Of a server's capacity. */
const NORMAL_LOAD = 0.8;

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
  if (!hasQueues(useRun((run) => run.scenario))) return <NoQueues />;
  return (
    <Page label="Queues">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(page)} />
    </Page>
  );
}

function declareDetails({ assigns, selection, select }: PageProps<"queues">): Sections {
  const lanes = lanesIn(assigns);
  const { series, timeS } = assigns;
  return {
    "Servers and charts": () => [
      {
        title: "Servers",
        table: defineTable({
          rows: lanes,
          id: (lane) => lane.id,
          selected: lanes.find(({ pid }) => pid !== null && pid === selection)?.id,
          onSelect: (lane) => select(lane.pid),
          columns: {
            Server: (lane) => lane.id,
            Waiting: (lane) => lane.waiting,
            "Oldest (ms)": (lane) => lane.oldestMs,
            "Arrivals/s": (lane) => lane.sentPerSecond,
            "Throughput/s": (lane) => lane.servedPerSecond,
            Dropped: (lane) => lane.lost,
            Timeouts: (lane) => lane.timedOut,
          },
          empty: "No server is running.",
        }),
      },
      Object.values(series).map(({ title, unit, lines, expected }) => ({
        title,
        unit,
        timeS,
        lines,
        baselines: expected,
      })),
    ],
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
