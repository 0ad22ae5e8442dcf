/** One panel for each lane: who sends, the mailbox with a square for each message, who serves, and what a full mailbox does. */

import type { ReactNode } from "react";
import type { TopicInput } from "../../../../web/picture/contract.ts";
import type { Point } from "../../../../web/picture/geometry.ts";
import { Flow, Link } from "../../../../web/picture/links.tsx";
import { Panel, Pill } from "../../../../web/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../../web/picture/picture.tsx";
import { Message, Queue, queueLayout } from "../../../../web/picture/queue.tsx";
import { Badge, Label } from "../../../../web/picture/shapes.tsx";
import type { Tone } from "../../../../web/picture/tone.ts";
import { formatCount } from "../../../../web/widgets/format.ts";
import { counted, secondsText } from "../../../../web/widgets/words.ts";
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
  unbounded: ["No limit", "keep_all"],
  drop: ["Drop the newest", "drop_newest: load shedding"],
  drop_oldest: ["Drop the oldest", "drop_oldest: load shedding"],
  back_pressure: ["Backpressure", "hold_source: slows the producer"],
};

const GAP = 5;
const LAYOUTS = {
  single: { height: 150, y: 70, rows: 6, sender: "callers", receiver: "server" },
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
  return isNarrow ? { headX: width - 96, width: 160 } : { headX: width - 140, width: 400 };
}

function Note(props: {
  readonly at: Point;
  readonly tone?: Tone;
  readonly text: string;
  readonly isEnd?: boolean;
}): ReactNode {
  const { at, tone = "neutral", text, isEnd } = props;
  return (
    <Label at={at} anchor={isEnd ? "end" : "middle"} size={12} tone={tone} isBold={tone !== "neutral"}>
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
}: {
  readonly lane: QueueLane;
  readonly tail: Point;
  readonly head: Point;
  readonly senderX: number;
}): ReactNode {
  const y = tail.y + 29;
  if (isHolding(lane))
    return (
      <>
        <Link
          from={{ x: tail.x, y: tail.y + 13 }}
          to={{ x: senderX, y: tail.y + 11 }}
          bend={5}
          tone="vote"
          hasArrow
        />
        <Note at={{ x: (tail.x + senderX) / 2, y }} tone="vote" text="full: wait" />
      </>
    );
  if (!isDropping(lane)) return null;
  const bin = { x: Math.min(tail.x - 22, (tail.x + head.x) / 2 - 42), y };
  const from = {
    x: lane.policy === "drop" ? tail.x - 4 : head.x - 8,
    y: tail.y + (lane.policy === "drop" ? 0 : 11),
  };
  return (
    <>
      <Link from={from} to={{ x: bin.x + 8, y: y - 5 }} tone="bad" hasArrow />
      <Badge at={bin} sign="cross" radius={7} />
      <Note
        at={{ x: bin.x - 11, y }}
        tone="bad"
        text={`${rateText(lane.lostPerSecond ?? 0)}/s dropped`}
        isEnd
      />
    </>
  );
}

function captionOf({ waiting, waitingMax, abandoned }: QueueLane): string {
  if (waitingMax !== null) return `${formatCount(waiting)}/${formatCount(waitingMax)}`;
  return `mailbox: ${formatCount(waiting)}${abandoned > 0 ? ` (${formatCount(abandoned)} too late)` : ""}`;
}

function Lane({ lane, layout: { y, rows, sender, receiver }, canvas, perSquare }: LaneProps): ReactNode {
  const pill = canvas.isNarrow ? 72 : 84;
  const room = roomIn(canvas);
  const queue = { width: room.width, rows, count: lane.waiting, limit: lane.waitingMax, perSquare };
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
  const isPiling = hasBacklog(lane) && lane.waitingMax === null;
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
        text={isIdle ? "stopped" : `max ${rateText(lane.ceilingPerSecond)}/s`}
      />
      <Queue
        {...queue}
        head={head}
        doomed={lane.abandoned}
        tone={isPiling ? "warning" : "accent"}
        caption={captionOf(lane)}
      />
      <Overflow {...{ lane, tail, head }} senderX={arriving.from.x + 2} />
      {lane.timeoutMs === null ? null : (
        <Note
          at={{ x: canvas.width / 2, y: y + 68 }}
          tone={lane.abandoned > 0 ? "bad" : "neutral"}
          text={`timeout ${secondsText(lane.timeoutMs * 1_000)}: ${counted(lane.timedOut, "caller has", "callers have")} given up`}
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
  const height = (isSingle ? 1 : 4) * (layout.height + GAP);
  const most = Math.max(0, ...lanes.flatMap(({ waiting, waitingMax }) => [waiting, 2 * (waitingMax ?? 0)]));
  const titleOf = (lane: QueueLane) =>
    isSingle ? (["One server", "takes one call at a time"] as const) : TITLES[lane.policy];
  const legend: readonly LegendEntry[] = [
    { mark: <Message tone="accent" />, text: "message" },
    { mark: <Message tone="warning" />, text: "waits long" },
    ...(isSingle ? [{ mark: <Message tone="bad" />, text: "its caller has timed out" }] : []),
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
          {`one square in a mailbox: ${perSquare === 1 ? "one message" : `${formatCount(perSquare)} messages`}`}
        </Label>
      </>
    );
  };
  return (
    <Picture
      label="Mailboxes"
      description={lanes
        .map((lane) => `${titleOf(lane)[0]}: ${verdictOf(lane).text}; ${captionOf(lane)}.`)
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
