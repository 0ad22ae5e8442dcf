/** The Clocks page: the same messages twice, stamped by wall clocks and by vector clocks. */

import type { ReactNode } from "react";
import { nodeName } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { betweenRims, type Point } from "#dashboard/parts/picture/geometry.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type LegendEntry, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { Lane, timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import { MessageArrow } from "#dashboard/parts/sequence-arrow.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import type { InputRecord } from "#worker/protocol.ts";
import type { ClocksData, StampedEvent } from "../view/clocks-view.ts";
import { isBackwards, type Message, messagesOf, outcomeOf, type Relation, relationOf } from "./order.ts";

const SKEW_MS = [0, 50, -50];

export function topicOf(input: TopicInput<"clocks">): TopicParts | null {
  const { assigns, params, setParams, plan, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const isSkewed = data.nodes.some(({ offsetUs }) => offsetUs !== 0);
  // They are set just before the next round, so that the effect follows at once.
  const inputs = data.nodes.flatMap(({ name, offsetUs }, node): InputRecord | [] => {
    const offsetMs = isSkewed ? 0 : (SKEW_MS[node] ?? 0);
    return 1_000 * offsetMs === offsetUs
      ? []
      : { atUs: data.nextUs - 1, action: { kind: "clock", target: name, offsetMs } };
  });
  const chosen = typeof params["event"] === "number" ? params["event"] : undefined;
  return {
    outcome: outcomeOf(data),
    action: {
      label: isSkewed ? "Set the clocks right" : "Set two clocks 50 ms off",
      onPress: () => plan(inputs),
    },
    picture: (
      <ClocksPicture {...{ data, chosen, playing, drawTimeUs }} onChoose={(event) => setParams({ event })} />
    ),
  };
}

export function PageComponent(page: PageProps<"clocks">): ReactNode {
  if (page.assigns.data === null)
    return <EmptyState title="No stamped messages" reason="This page shows the scenario letters." />;
  return (
    <Page label="Clocks">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

// Two space-time diagrams of one round: with the stamps of the wall clocks, and with vector clocks.

const PANEL_HEIGHT = 186;
const HEIGHT = 2 * PANEL_HEIGHT + 10;
const WRONG = { tone: "bad", fill: "tint" } as const;
const [FIRST_LANE_Y, LANE_PITCH] = [46, 54];

const LOOKS = {
  same: { tone: "accent", fill: "solid" },
  before: { tone: "accent", fill: "tint" },
  after: { tone: "good", fill: "tint" },
  concurrent: { tone: "neutral", fill: "dashed" },
} as const;

const legendOf = (relation: Relation, text: string): LegendEntry => ({
  mark: <Box at={{ x: -9, y: -7 }} width={18} height={14} radius={4} {...LOOKS[relation]} />,
  text,
});

const LEGEND = [
  legendOf("same", "chosen event (click another)"),
  legendOf("before", "happened before it"),
  legendOf("after", "after it"),
  legendOf("concurrent", "concurrent"),
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: ClocksData;
  /** The place in the round of the event that the others are compared with. By default it is the sending of n2. */
  readonly chosen: number | undefined;
  readonly onChoose: (event: number) => void;
}

const nameOf = ({ node, isSend, peer }: StampedEvent): string =>
  `${nodeName(node)} ${isSend ? "sends to" : "receives from"} ${peer}`;
const wallMsOf = ({ wallUs }: StampedEvent): number => Math.round(wallUs / 1_000);

function describe(data: ClocksData, reference: StampedEvent | undefined): string {
  const told = data.events.map((event) => {
    const relation = reference && relationOf(event, reference);
    const compared = relation === undefined ? "" : `, ${relation === "same" ? "chosen" : relation}`;
    return `${nameOf(event)} at ${wallMsOf(event)} ms, vector ${event.vector.join(" ")}${compared}.`;
  });
  return [outcomeOf(data).text, ...told].join(" ");
}

function ClocksPicture({ data, chosen, onChoose, ...clock }: Props): ReactNode {
  const [{ events }, messages] = [data, messagesOf(data)];
  const reference = events[chosen ?? -1] ?? events.find(({ node, isSend }) => node === 1 && isSend);
  const backwards = messages.filter(isBackwards);
  const unordered = messages.filter(({ sent, received }) => relationOf(sent, received) !== "before");
  return (
    <Picture
      label="Messages stamped by wall clocks and by vector clocks"
      description={describe(data, reference)}
      legend={LEGEND}
      wide={{ width: 720, height: HEIGHT }}
      narrow={{ width: 360, height: HEIGHT }}
      {...clock}
    >
      {({ width, isNarrow }) => {
        const scene = sceneOf(data, width - 2, isNarrow);
        const panel = { width: width - 2, height: PANEL_HEIGHT };
        return (
          <>
            <Panel
              at={{ x: 1, y: 1 }}
              {...panel}
              title="Wall clocks"
              note={isNarrow ? "ms" : "each node's own time, in ms"}
              verdict={verdictOf(backwards, messages)}
            >
              <Diagram {...{ data, scene }} wrong={backwards} />
              <Offsets {...{ data, scene }} />
              {events.map((event) => (
                <Stamp
                  key={event.id}
                  at={scene.placeOf(event)}
                  scene={scene}
                  text={`${wallMsOf(event)}`}
                  look={backwards.some(({ received }) => received === event) ? WRONG : undefined}
                />
              ))}
            </Panel>
            <Panel
              at={{ x: 1, y: PANEL_HEIGHT + 9 }}
              {...panel}
              title="Vector clocks"
              note={isNarrow ? undefined : "1 2 0: knows of 1 event of n1, 2 of n2 and 0 of n3"}
              verdict={verdictOf(unordered, messages)}
            >
              <Diagram {...{ data, scene }} wrong={unordered} />
              {events.map((event, place) => {
                const relation = reference && relationOf(event, reference);
                return (
                  <Control
                    key={event.id}
                    label={`Compare with: ${nameOf(event)}`}
                    onPress={() => onChoose(place)}
                  >
                    <Stamp
                      at={scene.placeOf(event)}
                      scene={scene}
                      text={event.vector.join(" ")}
                      look={relation && LOOKS[relation]}
                    />
                  </Control>
                );
              })}
            </Panel>
          </>
        );
      }}
    </Picture>
  );
}

function verdictOf(wrong: readonly Message[], messages: readonly Message[]): Verdict {
  if (messages.length === 0) return { tone: "quiet", text: "no message yet" };
  return wrong.length > 0
    ? { tone: "bad", text: `${wrong.length} of ${messages.length} received before sent` }
    : { tone: "good", text: `all ${messages.length} in order` };
}

interface Scene {
  readonly left: number;
  readonly right: number;
  readonly isNarrow: boolean;
  readonly stampWidth: number;
  readonly placeOf: (event: StampedEvent) => Point;
}

const laneY = (node: number): number => FIRST_LANE_Y + node * LANE_PITCH;

function sceneOf(data: ClocksData, width: number, isNarrow: boolean): Scene {
  const [left, right, stampWidth] = [32, width - 8, isNarrow ? 39 : 50];
  const xOf = timeScale(data, left + (isNarrow ? 4 : 40), right);
  return {
    left,
    right,
    isNarrow,
    stampWidth,
    placeOf: ({ node, atUs }) => ({ x: xOf(atUs), y: laneY(node) }),
  };
}

interface PartProps {
  readonly data: ClocksData;
  readonly scene: Scene;
}

/** A message that crosses a lane would seem to pass through an event there, so it bends to the right of it. */
function bendAround({ events }: ClocksData, { placeOf, stampWidth }: Scene, from: Point, to: Point): number {
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2];
  const clearance = stampWidth / 2 + 12;
  const crossed = events.map(placeOf).find((at) => at.y === y && Math.abs(at.x - x) < clearance);
  if (crossed === undefined) return 0;
  return ((crossed.x + clearance - x) * (to.y - from.y)) / Math.hypot(to.x - from.x, to.y - from.y);
}

function Diagram({ data, scene, wrong }: PartProps & { readonly wrong: readonly Message[] }): ReactNode {
  const { left, right, placeOf, isNarrow } = scene;
  return (
    <>
      {data.nodes.map(({ name }, node) => (
        <Lane key={name} y={laneY(node)} {...{ name, left, right }} />
      ))}
      {messagesOf(data).map(({ sent, received }) => {
        const [from, to] = [placeOf(sent), placeOf(received)];
        const isWrong = wrong.some((one) => one.received === received);
        const bend = bendAround(data, scene, from, to);
        const rim = (11 * Math.hypot(to.x - from.x, to.y - from.y)) / Math.abs(to.y - from.y);
        return (
          <g key={received.id}>
            <MessageArrow
              {...betweenRims({ from, to, bend }, bend === 0 ? rim : 20)}
              tone={isWrong ? "bad" : "neutral"}
              width={isWrong ? 2 : 1.25}
              fate="delivered"
            />
            {isWrong ? (
              <Label at={{ x: to.x, y: to.y + 17 }} size={isNarrow ? 11 : 12} tone="bad" isBold>
                {`−${wallMsOf(sent) - wallMsOf(received)}${isNarrow ? "" : " ms"}`}
              </Label>
            ) : null}
          </g>
        );
      })}
    </>
  );
}

function Offsets({ data: { nodes }, scene }: PartProps): ReactNode {
  return nodes.map(({ name, offsetUs }, node) =>
    offsetUs === 0 ? null : (
      <Label
        key={name}
        at={{ x: 9, y: laneY(node) + 17 }}
        anchor="start"
        size={scene.isNarrow ? 11 : 12}
        tone="warning"
        isBold
      >
        {`${scene.isNarrow ? "" : "clock "}${Math.abs(offsetUs) / 1_000} ms ${offsetUs > 0 ? "ahead" : "behind"}`}
      </Label>
    ),
  );
}

interface StampProps {
  readonly at: Point;
  readonly scene: Scene;
  readonly text: string;
  readonly look: Pick<Parameters<typeof Box>[0], "tone" | "fill"> | undefined;
}

function Stamp({ at, scene: { stampWidth: width, isNarrow }, text, look }: StampProps): ReactNode {
  return (
    <Box at={{ x: at.x - width / 2, y: at.y - 10 }} width={width} height={20} radius={5} {...look}>
      <Label at={{ x: width / 2, y: 10 }} size={isNarrow ? 11 : 12} isBold>
        {text}
      </Label>
    </Box>
  );
}
