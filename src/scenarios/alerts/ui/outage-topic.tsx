/** The front end and its four servers: where the fault is, what it looks like from outside, and whether the alert fires. */

import type { ReactNode } from "react";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Queue } from "#dashboard/parts/picture/queue.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { Fault, Outage, ServerSymptoms } from "../view/read-outage.ts";

const TOP = 46;
const ROW = 72;
const HEIGHT = TOP + 4 * ROW;
/** The server that the button suspends. */
const VICTIM = "n3";

const FAULTS: Readonly<Record<string, string>> = {
  slow_node: "the node has become slow",
  suspend_process: "the server is suspended",
  flood_process: "junk floods the mailbox",
  cut_link: "the link is cut",
  loss: "the link loses messages",
  pause_node: "the node stalled briefly",
};

function alertText({ p99Ms, isFiring }: Outage, isNarrow = false): string {
  const state = isFiring ? "Alert fires" : "No alert";
  if (p99Ms === null) return state;
  const ms = `${formatCount(p99Ms)} ms`;
  return `${state}: ${isNarrow ? `p99 latency ${ms}` : `the slowest 1 in 100 calls take ${ms} or more (p99 latency)`}`;
}

/** The newest that lasts, or else the newest. */
const mainOf = (faults: readonly Fault[]): Fault | null =>
  faults.findLast(({ cure }) => cure !== null) ?? faults.at(-1) ?? null;

function outcomeOf({ faults, servers, isFiring }: Outage): TopicOutcome {
  const fault = mainOf(faults);
  const failing = servers.find(({ node }) => node === fault?.node)?.lost;
  const alert = isFiring ? "the latency alert fires" : "no alert fires";
  if (fault === null)
    return {
      tone: isFiring ? "warning" : "neutral",
      text: `A front end spreads its calls over four servers, and ${alert}.`,
    };
  const cause = `On ${fault.node}, ${FAULTS[fault.kind]}`;
  if (fault.cure === null)
    return isFiring || failing
      ? {
          tone: "pending",
          text: `The fault on ${fault.node} is over, but its slow calls are still in the alert's window.`,
        }
      : { tone: "good", text: `The fault on ${fault.node} is over, and ${alert}.` };
  return {
    tone: failing || isFiring ? "bad" : "warning",
    text: `${cause}${failing ? ", so calls to it time out," : ","} and ${alert}.`,
  };
}

interface ServerProps {
  readonly server: ServerSymptoms;
  readonly faults: readonly Fault[];
  readonly y: number;
  readonly canvas: Canvas;
}

function Server({ server, faults, y, canvas: { width, isNarrow } }: ServerProps): ReactNode {
  const { node, periodS, asked, lost, waiting, signs } = server;
  // A fault that is over is shown only while no other lasts or has followed it.
  const own = mainOf(
    faults.filter((fault) => fault.node === node && (fault.cure || fault === mainOf(faults))),
  );
  const kind = own?.cure ? own.kind : undefined;
  const [frontEnd, tail, head] = isNarrow ? [50, 172, 262] : [110, 300, 500];
  const link = { from: { x: frontEnd, y }, to: { x: tail, y } };
  const pill = isNarrow ? 80 : 130;
  const isOnLink = kind === "cut_link" || kind === "loss";
  return (
    <>
      <Link {...link} isBroken={isOnLink} hasArrow />
      <Flow {...link} count={kind === "cut_link" ? 0 : 2} />
      <Label
        at={{ x: (frontEnd + tail) / 2, y: y + 17 }}
        size={12}
        tone={lost > 0 ? "bad" : "neutral"}
        isBold={lost > 0}
      >
        {lost > 0 ? `${lost} of ${asked}${isNarrow ? "" : " calls"} time out` : "no timeouts"}
      </Label>
      <Label at={{ x: (frontEnd + tail) / 2, y: y + 32 }} size={12} tone="bad">
        {lost > 0 ? `in the last ${periodS} s` : ""}
      </Label>
      <Queue
        head={{ x: head, y }}
        width={head - tail}
        rows={1}
        count={waiting}
        tone={waiting > 5 ? "bad" : "accent"}
        {...(isNarrow && { perSquare: Math.ceil((12 * waiting) / (head - tail - 12)) || 1 })}
        caption={`mailbox: ${formatCount(waiting)}`}
      />
      <Link from={{ x: head, y }} to={{ x: width - pill - 2, y }} />
      <Pill
        at={{ x: width - pill / 2 - 2, y }}
        width={pill}
        text={`server ${node}`}
        tone={kind && !isOnLink ? "bad" : "accent"}
        fill="tint"
      />
      <Label at={{ x: width - 2, y: y + (isNarrow ? 33 : 24) }} anchor="end" size={12} tone="warning">
        {signs.join(", ")}
      </Label>
      {own && (
        <Label at={{ x: frontEnd + 8, y: y - 21 }} anchor="start" tone={kind ? "bad" : "neutral"} isBold>
          {kind ? `fault: ${FAULTS[kind]}` : "its fault is over"}
        </Label>
      )}
    </>
  );
}

function Service({ outage, canvas }: { readonly outage: Outage; readonly canvas: Canvas }): ReactNode {
  const { servers, faults, isFiring } = outage;
  const width = canvas.isNarrow ? 49 : 109;
  return (
    <>
      <Box
        at={{ x: 1, y: 1 }}
        width={canvas.width - 2}
        height={32}
        tone={isFiring ? "bad" : "quiet"}
        fill={isFiring ? "tint" : "plain"}
      >
        {isFiring ? <Badge at={{ x: 18, y: 16 }} sign="alert" tone="bad" /> : null}
        <Label at={{ x: isFiring ? 34 : 12, y: 16 }} anchor="start" isBold>
          {alertText(outage, canvas.isNarrow)}
        </Label>
      </Box>
      <Link from={{ x: width / 2, y: TOP }} to={{ x: width / 2, y: 34 }} />
      <Box at={{ x: 1, y: TOP }} width={width} height={4 * ROW - 8} tone="accent" fill="tint">
        {["front", "end"].map((word, index) => (
          <Label key={word} at={{ x: width / 2, y: 2 * ROW - 12 + 16 * index }} isBold>
            {word}
          </Label>
        ))}
      </Box>
      {servers.map((server, index) => (
        <Server key={server.node} {...{ server, faults, canvas }} y={TOP + 28 + index * ROW} />
      ))}
    </>
  );
}

function actionOf({ faults }: Outage, { act }: TopicInput<"alarms">): TopicAction {
  const cure = mainOf(faults)?.cure;
  if (cure) return { label: "Repair the fault", onPress: () => act(cure) };
  return {
    label: `Suspend the server on ${VICTIM}`,
    onPress: () => act({ kind: "suspend_process", target: `${VICTIM}:server` }),
  };
}

export function outageTopic(outage: Outage, input: TopicInput<"alarms">): TopicParts {
  const { playing, drawTimeUs } = input;
  const describe = ({ node, asked, lost, waiting }: ServerSymptoms): string =>
    `${node}: ${lost} of ${asked} calls time out, mailbox ${waiting}.`;
  return {
    outcome: { ...outcomeOf(outage), isSteady: true },
    action: actionOf(outage, input),
    picture: (
      <Picture
        label="Front end and servers"
        description={[`${alertText(outage)}.`, ...outage.servers.map(describe)].join(" ")}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Service {...{ outage, canvas }} />}
      </Picture>
    ),
  };
}
