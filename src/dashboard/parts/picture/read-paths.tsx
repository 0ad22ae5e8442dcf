/** Two ways to read what a server owns: call it and queue in its mailbox, or look into its ETS table. Each fills a `Panel`. */
import type { ReactNode } from "react";
import { formatCount } from "../widgets/format.ts";
import type { Point } from "./geometry.ts";
import { Flow, Link } from "./links.tsx";
import type { LegendEntry } from "./picture.tsx";
import { Message, Queue } from "./queue.tsx";
import { Box, Label, NodeShape } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

/** Of the panel. Its last 16 units are free for a line of text. */
export const READ_PATH_HEIGHT = 132;

const MIDDLE = 64;
const CALLERS_X = 28;
const CALLER_YS = [37, 55, 73, 91];
const SERVER_RADIUS = 25;
const ORIGIN = { x: 0, y: 0 };

export const READ_PATH_LEGEND: readonly LegendEntry[] = [
  { mark: <NodeShape at={ORIGIN} radius={7} tone="accent" fill="tint" />, text: "running caller" },
  { mark: <NodeShape at={ORIGIN} radius={7} tone="warning" fill="tint" />, text: "waiting caller" },
  { mark: <Message tone="accent" />, text: "request" },
  { mark: <Message tone="warning" />, text: "request that waits long" },
];

interface PathProps {
  readonly width: number;
  readonly readsPerSecond: number;
  /** In the server's mailbox. */
  readonly waiting: number;
  /** Below the server. */
  readonly serverNote: string;
  readonly isServerDown: boolean;
}

function Ends(props: PathProps & { readonly callers: Tone; readonly server: Tone }): ReactNode {
  const { width, readsPerSecond, serverNote, isServerDown } = props;
  return (
    <>
      {CALLER_YS.map((y) => (
        <NodeShape key={y} at={{ x: CALLERS_X, y }} radius={7} tone={props.callers} fill="tint" />
      ))}
      <Label at={{ x: 10, y: 108 }} anchor="start" size={12} tone="neutral">
        {`${formatCount(readsPerSecond)} requests/s`}
      </Label>
      <NodeShape
        at={serverAt(width)}
        radius={SERVER_RADIUS}
        tone={props.server}
        fill={isServerDown ? "down" : "tint"}
      >
        <Label at={ORIGIN} size={12} isBold>
          {isServerDown ? "down" : "server"}
        </Label>
      </NodeShape>
      <Label at={{ x: width - 8, y: 102 }} anchor="end" size={12} tone="neutral">
        {serverNote}
      </Label>
    </>
  );
}

const serverAt = (width: number): Point => ({ x: width - 40, y: MIDDLE });

export function CallPath(props: PathProps & { readonly tone: Tone }): ReactNode {
  const { width, waiting, tone, isServerDown } = props;
  const tail = { x: 0.24 * width, y: MIDDLE };
  const head = { x: width - 65 - 0.08 * width, y: MIDDLE };
  const toServer = { from: head, to: { x: width - 40 - SERVER_RADIUS, y: MIDDLE } };
  return (
    <>
      {CALLER_YS.map((y) => (
        <g key={y}>
          <Link from={{ x: CALLERS_X, y }} to={{ ...tail, x: tail.x + 10 }} width={1} />
          <Flow from={{ x: CALLERS_X, y }} to={tail} count={1}>
            <Message />
          </Flow>
        </g>
      ))}
      <Link {...toServer} hasArrow />
      <Flow {...toServer} count={isServerDown ? 0 : 1}>
        <Message />
      </Flow>
      <Queue
        head={head}
        width={head.x - tail.x}
        count={waiting}
        tone={tone}
        caption={`mailbox: ${formatCount(waiting)}`}
      />
      <Ends {...props} callers={waiting > 0 ? "warning" : "accent"} server={tone} />
    </>
  );
}

/** `callsPercent`: the reads that go to the server all the same. */
export function TablePath(props: PathProps & { readonly callsPercent?: number }): ReactNode {
  const { width, waiting, isServerDown, callsPercent = 0 } = props;
  const table = { x: 0.47 * width, y: 28 };
  const server = { x: width - 40 - SERVER_RADIUS, y: MIDDLE };
  const middleX = (table.x + 72 + server.x) / 2;
  return (
    <>
      {CALLER_YS.map((y) => {
        const path = { from: { x: CALLERS_X, y }, to: { x: table.x, y } };
        return (
          <g key={y}>
            <Link {...path} tone="accent" width={1} hasArrow />
            <Flow {...path} count={isServerDown ? 0 : 1 + (y % 4 === 1 ? 1 : 0)}>
              <Message />
            </Flow>
          </g>
        );
      })}
      <Box at={table} width={72} height={72} radius={3} tone="good" fill="tint">
        <Label at={{ x: 36, y: 36 }} size={12} isBold>
          ETS table
        </Label>
      </Box>
      <Link from={server} to={{ x: table.x + 74, y: MIDDLE }} tone="neutral" isDashed hasArrow />
      <Label at={{ x: middleX + 3, y: MIDDLE - 13 }} size={12} tone={waiting > 9 ? "warning" : "neutral"}>
        {waiting > 9 ? `${formatCount(waiting)} wait` : "writes"}
      </Label>
      {callsPercent > 0 ? (
        <>
          <Link
            from={{ x: table.x + 74, y: 78 }}
            to={{ ...server, x: server.x + 3, y: 78 }}
            tone="accent"
            width={1}
            hasArrow
          />
          <Label at={{ x: middleX, y: 89 }} size={12} tone="accent">
            {`${callsPercent}% ${width < 400 ? "call" : "call the server"}`}
          </Label>
        </>
      ) : null}
      <Ends {...props} callers="accent" server="accent" />
    </>
  );
}
