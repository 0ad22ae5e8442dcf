/** The way of the requests: from the clients through a node's queue into its batch. They cross no other line. */

import type { ReactNode } from "react";
import {
  type ClusterPictureData,
  failedShareOf,
  isOverloaded,
  isTooSlow,
  type PictureClients,
  type PictureQueue,
  type PictureRequests,
} from "#analysis/cluster/picture-data.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import { Control } from "../control.tsx";
import { type Point, pathData, translate } from "../geometry.ts";
import { Flow } from "../links.tsx";
import { Box, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import { fitQueue, type Grid, type RowLayout, routeRequests } from "./row-layout.ts";
import { outsideTrouble } from "./wording.ts";

interface PartProps {
  readonly layout: RowLayout;
  readonly requests: PictureRequests;
}

interface RowProps extends PartProps {
  readonly index: number;
  /** Of a node that tries another value than the rest. */
  readonly trialTone: Tone | undefined;
}

const REQUEST = <rect className="picture-dot" x={-4.5} y={-4.5} width={9} height={9} rx={2.5} />;
const PEOPLE = "M-4-11a5 5 0 1 0 .1 0M-14 12a10 9 0 0 1 20 0M6-10a4.5 4.5 0 0 1 0 9M10 4a9 9 0 0 1 5 8";
/** The cells of a batch may have this side, even if those of the queues are smaller. */
const BATCH_CELL = 11;

export function measuresPart(requests: PictureRequests | undefined, part: "queues" | "batches"): boolean {
  return requests !== undefined && !requests.clients.omits?.includes(part);
}

/** Whether the clients get nothing from a node. Until the first request, a missing gateway is one that is still starting. */
export function isNodeSilent({ answered, clients }: PictureRequests, index: number): boolean {
  return answered[index] === null || (!clients.queues[index] && clients.sentPerSecond > 0);
}

/** The colour of a node whose queue is too long, or whose requests fail. */
export function judgeQueue(requests: PictureRequests, index: number): Tone | undefined {
  const { clients } = requests;
  const queue = clients.queues[index];
  if (!queue || isNodeSilent(requests, index)) return undefined;
  if (!measuresPart(requests, "batches")) return judgeOutcomes(queue, clients);
  if (isOverloaded(queue)) return "bad";
  return queue.waiting > 3 * queue.concurrency + 2 ? "warning" : undefined;
}

/** Without batches, only the clients' results tell whether a queue is too long. A shared backend has those of all clients. */
function judgeOutcomes(queue: PictureQueue, clients: PictureClients): Tone | undefined {
  const [isShared, { objectiveMs, errorBudget = 0 }] = [queue.p95Ms === null && queue.waiting > 0, clients];
  if (failedShareOf(clients) > errorBudget && (isShared || queue.failedShare)) return "bad";
  return isTooSlow(isShared ? clients : queue, objectiveMs) ? "warning" : undefined;
}

/** A surge widens the lines from the clients. */
export function measureStream({ layout, requests: { clients } }: PartProps): number {
  const isSurge = clients.sentPerSecond > 2 * (clients.load?.normal ?? Infinity);
  return Math.min(isSurge ? (layout.isNarrow ? 6 : 10) : 3.5, layout.rowHeight / (isSurge ? 3 : 6));
}

/** One node's part of the way. */
export function RequestPath(props: RowProps & { readonly speed: number }): ReactNode {
  const { layout, requests, index, speed } = props;
  const width = measureStream(props);
  const path = routeRequests(layout, index, width);
  if (isNodeSilent(requests, index)) return <path className="cluster-stream" data-lost d={pathData(path)} />;
  const { queues } = requests.clients;
  const queue = queues[index];
  // All queues share one grid, so that a waiting request has the same size on every node.
  const grid = fitQueue(
    layout,
    Math.max(1, ...queues.map((one) => Math.max(one?.capacity ?? 0, one?.waiting ?? 0))),
  );
  const hasQueue = measuresPart(requests, "queues");
  const waiting = Math.ceil((queue?.waiting ?? 0) / grid.perCell);
  // The queue is full when the node refuses further requests.
  const room = queue ? Math.max(waiting, Math.ceil((queue.capacity - queue.concurrency) / grid.perCell)) : 0;
  const { right } = layout.queue;
  const tailX = hasQueue ? right - grid.side * Math.ceil(room / grid.lines) - 3 : right;
  const arrow = Math.min(5, layout.contentHeight / 3);
  // The curve from the clients' trunk is too short to follow a request on it.
  const way = layout.isNarrow
    ? { from: { ...path.to, x: path.from.x }, to: { ...path.to, x: tailX - 4 } }
    : path;
  return (
    <>
      <path className="cluster-stream" d={`${pathData(path)}H${Math.round(tailX)}`} strokeWidth={width} />
      <Flow {...way} count={requests.answered[index] === 0 ? 0 : 1} speed={speed}>
        {REQUEST}
      </Flow>
      <g transform={translate({ x: 0, y: path.to.y })}>
        {hasQueue && queue && (
          <Cells
            grid={grid}
            right={right}
            room={room}
            used={waiting}
            tone={judgeQueue(requests, index) ?? "accent"}
          />
        )}
        <path
          className="cluster-next"
          d={`M${(right + layout.work.left - arrow) / 2} ${-arrow}l${arrow} ${arrow} ${-arrow} ${arrow}`}
        />
        {measuresPart(requests, "batches") ? (
          queue && <Batch {...props} queue={queue} sideMax={Math.max(grid.side, BATCH_CELL)} />
        ) : (
          <Label
            at={{ x: (layout.work.left + layout.work.right) / 2, y: 0 }}
            size={figureSize(layout)}
            tone={props.trialTone}
            isBold
          >
            {formatCount(requests.answered[index] ?? 0)}
          </Label>
        )}
      </g>
    </>
  );
}

function figureSize({ contentHeight, isNarrow }: RowLayout): number {
  return Math.round(
    Math.max(Math.min(13, contentHeight + 2), Math.min(isNarrow ? 14 : 18, 0.4 * contentHeight)),
  );
}

/** A place for each request that the node can work on at once, and their number. Those in use are filled. */
function Batch(props: RowProps & { readonly queue: PictureQueue; readonly sideMax: number }): ReactNode {
  const { layout, trialTone, sideMax } = props;
  const { concurrency, computing } = props.queue;
  if (concurrency === 0) return null;
  const size = figureSize(layout);
  const right = layout.work.right - Math.round(0.62 * size * Math.max(2, String(concurrency).length) + 5);
  // A power of two forms a full rectangle.
  const lines = Math.min(2 ** Math.floor(Math.log2(concurrency) / 2), Math.ceil(layout.contentHeight / 5));
  const across = (right - layout.work.left) / Math.ceil(concurrency / lines);
  const grid = { lines, side: Math.min(sideMax, layout.contentHeight / lines, across) };
  const used = Math.min(concurrency, computing);
  return (
    <>
      <Cells grid={grid} right={right} used={used} room={concurrency} tone={trialTone ?? "accent"} isTinted />
      <Label at={{ x: right + 5, y: 0 }} anchor="start" size={size} tone={trialTone} isBold>
        {concurrency}
      </Label>
    </>
  );
}

interface CellsProps {
  readonly grid: Grid;
  readonly right: number;
  readonly room: number;
  readonly used: number;
  readonly tone: Tone;
  /** The free cells have a tint of the tone, and are not grey. */
  readonly isTinted?: boolean;
}

/** Cells in columns that fill from the right. A line of cells is one dashed stroke, so that a request costs no element. */
function Cells({ grid: { lines, side }, right, room, used, tone, isTinted }: CellsProps): ReactNode {
  const strokes = (count: number): string =>
    Array.from(
      { length: Math.min(lines, count) },
      (_, line) => `M0 ${10 * line - 5 * (lines - 1)}h-${10 * Math.ceil((count - line) / lines) - 1}`,
    ).join("");
  return (
    <g
      className="cluster-cells"
      data-tone={tone}
      transform={`translate(${right}) scale(${(side / 10).toFixed(2)})`}
    >
      <path data-free={isTinted ? "tinted" : "grey"} d={strokes(room)} />
      <path d={strokes(used)} />
    </g>
  );
}

export function Clients(
  props: PartProps & {
    readonly data: ClusterPictureData;
    readonly onNode?: ((name: string) => void) | undefined;
  },
): ReactNode {
  const { data, layout, onNode } = props;
  const [{ outside }, trouble] = [data, outsideTrouble(data)];
  const { width, height } = layout.clients;
  const captionAt: Point = layout.isNarrow
    ? { x: width + 6, y: height / 2 }
    : { x: width / 2, y: height + 11 };
  const box = (
    <Box
      at={layout.clients}
      width={width}
      height={height}
      tone={trouble ? "bad" : "accent"}
      fill="tint"
      radius={11}
    >
      {!layout.isNarrow && (
        <path className="cluster-people" transform={`translate(${width / 2} 32)`} d={PEOPLE} />
      )}
      <Label
        at={{ x: width / 2, y: layout.isNarrow ? height / 2 : 62 }}
        size={layout.isNarrow ? 13 : 14}
        isBold
      >
        Clients
      </Label>
      {trouble && (
        <Label at={captionAt} anchor={layout.isNarrow ? "start" : "middle"} tone="bad">
          {trouble}
        </Label>
      )}
    </Box>
  );
  const control =
    outside && onNode ? (
      <Control label={`Clients on ${outside.name}`} onPress={() => onNode(outside.name)}>
        {box}
      </Control>
    ) : (
      box
    );
  if (!layout.isNarrow) return control;
  const { from } = routeRequests(layout, layout.ys.indexOf(Math.max(...layout.ys)), 0);
  return (
    <>
      <path
        className="cluster-stream"
        d={`M${from.x} ${layout.clients.y + height}V${from.y}`}
        strokeWidth={measureStream(props)}
      />
      {control}
    </>
  );
}
