/** One panel for each lane: who sends, the mailbox with a square for each message, who serves, and what a full mailbox does. */

import type { ReactNode } from "react";
import type { TopicInput } from "#dashboard/parts/picture/contract.ts";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { Panel, Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Message, Queue, queueLayout } from "#dashboard/parts/picture/queue.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import type { QueueLane } from "../view/queues-assigns.ts";
import {
  hasBacklog,
  isDropping,
  isHolding,
  isOverloaded,
  isStalled,
  rateText,
  verdictOf,
} from "./lane-words.ts";

const TITLES: Readonly<Record<QueueLane["policy"], readonly [title: string, note: string]>> = {
  unbounded: ["No limit", "keeps every message"],
  drop: ["Drop the newest", "load shedding"],
  drop_oldest: ["Drop the oldest", "load shedding"],
  back_pressure: ["Backpressure", "slows the producer down"],
};

const GAP = 5;
/** A mailbox with up to this limit is one row, so that its newest and its oldest message can be told apart. */
const ROW_MAX = 12;
/** A note on the overflow needs this room between the producer and the mailbox, or it covers the producer's rate. */
const NOTE_WIDTH = 105;
const LAYOUTS = {
  single: { height: 146, y: 66, rows: 5, sender: "callers", receiver: "server" },
  several: { height: 88, y: 48, rows: 3, sender: "producer", receiver: "consumer" },
} as const;

interface LaneProps {
  readonly lane: QueueLane;
  readonly layout: (typeof LAYOUTS)[keyof typeof LAYOUTS];
  readonly canvas: Canvas;
  readonly perSquare: number;
}

/** Where the mailbox ends, and the room that it has. */
function roomIn({ width, isNarrow }: Canvas): { readonly headX: number; readonly width: number } {
  return isNarrow ? { headX: width - 96, width: 160 } : { headX: width - 220, width: 340 };
}

function Note(props: {
  readonly at: Point;
  readonly tone?: Tone;
  readonly text: string;
  readonly anchor?: "start" | "end";
}): ReactNode {
  const { at, tone = "neutral", text, anchor = "middle" } = props;
  return (
    <Label at={at} anchor={anchor} size={12} tone={tone} isBold={tone !== "neutral"}>
      {text}
    </Label>
  );
}

/** What a full mailbox does: it drops at its tail or its head, or it stops its producer. */
function Overflow({
  lane,
  tail,
  head,
  senderX,
  isNarrow,
}: {
  readonly lane: QueueLane;
  readonly tail: Point;
  readonly head: Point;
  readonly senderX: number;
  readonly isNarrow: boolean;
}): ReactNode {
  const y = tail.y + 29;
  const hasRoom = tail.x - senderX >= NOTE_WIDTH;
  if (isHolding(lane))
    return (
      <>
        <Link
          from={{ x: tail.x, y: tail.y + 7 }}
          to={{ x: senderX, y: tail.y + 11 }}
          bend={7}
          tone="neutral"
          hasArrow
        />
        {hasRoom && <Note at={{ x: (tail.x + senderX) / 2, y }} tone="neutral" text="wait for room" />}
      </>
    );
  if (!isDropping(lane)) return null;
  const dropsOldest = lane.policy === "drop_oldest";
  // The caption under a short mailbox is wider than the mailbox, and the mark stands clear of both.
  const middleX = (tail.x + head.x) / 2;
  const reach = Math.max(head.x - middleX, 3.6 * captionOf(lane).length) + 13;
  const bin = { x: middleX + (dropsOldest ? reach : -reach), y };
  // Further right, the note would run into the consumer's rate.
  const isRight = dropsOldest && !isNarrow && bin.x < head.x + 20;
  const textX = isRight ? bin.x + 11 : middleX - reach - 11;
  return (
    <>
      <Link
        from={{ x: dropsOldest ? head.x - 4 : tail.x - 2, y: tail.y + (dropsOldest ? 6 : 0) }}
        to={{ x: bin.x + (dropsOldest ? -4 : 3), y: y - 7 }}
        tone="bad"
        hasArrow
      />
      <Badge at={bin} sign="cross" radius={7} />
      {hasRoom && (
        <Note
          at={{ x: textX, y }}
          tone="bad"
          text={`${rateText(lane.lostPerSecond ?? 0)}/s dropped`}
          anchor={isRight ? "start" : "end"}
        />
      )}
    </>
  );
}

function captionOf({ waiting, waitingMax, abandoned }: QueueLane): string {
  if (waitingMax !== null) return `${formatCount(waiting)} of ${formatCount(waitingMax)}`;
  return `mailbox: ${formatCount(waiting)}${abandoned > 0 ? `, of which ${formatCount(abandoned)} timed out` : ""}`;
}

function lossOf({ policy, lost }: QueueLane): string {
  if (policy !== "drop" && policy !== "drop_oldest") return "";
  return ` Dropped so far: ${formatCount(lost)} ${policy === "drop" ? "new" : "old"}.`;
}

function Lane({ lane, layout: { y, rows, sender, receiver }, canvas, perSquare }: LaneProps): ReactNode {
  const pill = canvas.isNarrow ? 72 : 84;
  const room = roomIn(canvas);
  const { waiting: count, waitingMax: limit } = lane;
  const isRow = limit !== null && limit <= ROW_MAX;
  const queue = { width: room.width, count, limit, ...(isRow ? { rows: 1 } : { rows, perSquare }) };
  const head = { x: room.headX, y };
  const tail = { x: head.x - queueLayout(queue).width, y };
  const [senderAt, receiverAt] = [
    { x: 8 + pill / 2, y },
    { x: canvas.width - 10 - pill / 2, y },
  ];
  const arriving = { from: { x: 8 + pill, y }, to: tail };
  const leaving = { from: head, to: { x: receiverAt.x - pill / 2, y } };
  const isHeld = isHolding(lane);
  const isIdle = lane.pid === null || isStalled(lane);
  const sent = isHeld ? (lane.sentPerSecond ?? 0) : lane.offeredPerSecond;
  const tokens = Math.ceil(((tail.x - arriving.from.x) / 50) * Math.min(2, sent / lane.ceilingPerSecond));
  const isPiling = hasBacklog(lane) && limit === null && lane.timeoutMs === null;
  return (
    <>
      <Link {...arriving} hasArrow />
      <Link {...leaving} hasArrow />
      <Flow {...arriving} count={tokens}>
        <Message />
      </Flow>
      <Flow {...leaving} count={isIdle ? 0 : 1}>
        <Message />
      </Flow>
      <Pill at={senderAt} width={pill} text={sender} tone={isHeld ? "warning" : "accent"} fill="tint" />
      <Note
        at={{ ...senderAt, y: y + 27 }}
        tone={isHeld || isOverloaded(lane) ? "warning" : "neutral"}
        text={`${isHeld ? "only " : ""}${rateText(sent)}/s`}
      />
      <Pill at={receiverAt} width={pill} text={receiver} tone="accent" fill={isIdle ? "down" : "tint"} />
      <Note
        at={{ ...receiverAt, y: y + 27 }}
        text={isIdle ? (lane.isPaused ? "paused" : "stopped") : `max ${rateText(lane.ceilingPerSecond)}/s`}
      />
      <Queue
        {...queue}
        head={head}
        doomed={lane.abandoned}
        tone={isPiling ? "warning" : "accent"}
        caption={captionOf(lane)}
      />
      <Overflow {...{ lane, tail, head }} senderX={arriving.from.x + 2} isNarrow={canvas.isNarrow} />
      {lane.timeoutMs === null ? null : (
        <Note
          at={{ x: canvas.width / 2, y: y + 66 }}
          tone={lane.abandoned > 0 ? "bad" : "neutral"}
          text={`timeout ${secondsText(lane.timeoutMs * 1_000)}: ${counted(lane.timedOut, "caller has", "callers have")} given up so far`}
        />
      )}
    </>
  );
}

interface LanesProps extends Pick<TopicInput<"queues">, "playing" | "drawTimeUs"> {
  readonly lanes: readonly QueueLane[];
  readonly isSingle: boolean;
}

export function LanesPicture({ lanes, isSingle, ...clock }: LanesProps): ReactNode {
  const layout = isSingle ? LAYOUTS.single : LAYOUTS.several;
  const height = Math.max(1, lanes.length) * (layout.height + GAP);
  const most = Math.max(0, ...lanes.flatMap(({ waiting, waitingMax }) => [waiting, 2 * (waitingMax ?? 0)]));
  const titleOf = (lane: QueueLane) =>
    isSingle ? (["One server", "takes one call at a time"] as const) : TITLES[lane.policy];
  const legend: readonly LegendEntry[] = [
    { mark: <Message tone="accent" />, text: isSingle ? "call" : "message" },
    isSingle
      ? { mark: <Message tone="bad" />, text: "call whose caller has given up" }
      : { mark: <Message tone="warning" />, text: "message that waits long" },
  ];
  const draw = (canvas: Canvas): ReactNode => {
    const { perSquare } = queueLayout({ width: roomIn(canvas).width, rows: layout.rows, count: most });
    return (
      <>
        {lanes.map((lane, index) => (
          <Panel
            key={lane.id}
            at={{ x: 1, y: 1 + index * (layout.height + GAP) }}
            width={canvas.width - 2}
            height={layout.height}
            title={titleOf(lane)[0]}
            note={canvas.isNarrow ? undefined : titleOf(lane)[1]}
            verdict={verdictOf(lane)}
          >
            <Lane {...{ lane, layout, canvas, perSquare }} />
          </Panel>
        ))}
        <Label at={{ x: canvas.width - 2, y: height + 5 }} anchor="end" size={11} tone="quiet">
          {perSquare === 1 ? "" : `in a large mailbox, 1 square = ${counted(perSquare, "message")}`}
        </Label>
      </>
    );
  };
  return (
    <Picture
      label="Mailboxes"
      description={lanes
        .map((lane) => `${titleOf(lane)[0]}: ${verdictOf(lane).text}; ${captionOf(lane)}.${lossOf(lane)}`)
        .join(" ")}
      legend={legend}
      wide={{ width: 720, height: height + 12 }}
      narrow={{ width: 360, height: height + 12 }}
      {...clock}
    >
      {draw}
    </Picture>
  );
}
