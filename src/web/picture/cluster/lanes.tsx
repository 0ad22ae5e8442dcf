/** The way of the requests: from the clients outside the cluster through each node's queue into the node. */

import type { ReactNode } from "react";
import {
  type ClusterPictureData,
  failedShareOf,
  isOverloaded,
  type PictureClients,
  type PictureQueue,
  type PictureRequests,
} from "../../../analysis/cluster/picture-data.ts";
import { percentText } from "../../../engine/base/index.ts";
import { shortened } from "../../widgets/words.ts";
import { Control } from "../control.tsx";
import type { Point } from "../geometry.ts";
import { Flow } from "../links.tsx";
import { Badge, Box, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import type { ClusterLayout, Lanes as LaneLayout } from "./layout.ts";
import type { TuningMarks } from "./marks.ts";
import { type Note, outsideTrouble } from "./wording.ts";

interface LanesProps {
  readonly data: ClusterPictureData;
  readonly layout: ClusterLayout;
  readonly lanes: LaneLayout;
  readonly requests: PictureRequests;
  readonly clients: PictureClients;
  readonly trials: TuningMarks["trials"] | undefined;
  readonly speed: number;
  readonly hasFigures: boolean;
}

const CLIENTS = { width: 80, height: 56 } as const;
const CHARACTER_WIDTH = 7;
/** From this distance between two lanes, a line of text fits below a queue. */
const LABELLED_PITCH = 30;

export function hasLaneLabels(lanes: LaneLayout | undefined): boolean {
  return lanes !== undefined && lanes.pitch >= LABELLED_PITCH;
}

function boxHeight({ pitch }: LaneLayout): number {
  return Math.max(8, Math.min(32, pitch - 20));
}

export function Lanes(props: LanesProps): ReactNode {
  const { data, layout, lanes, clients } = props;
  const y = Math.min(...layout.points.map((point) => point.y)) - boxHeight(lanes) / 2 - 11;
  return (
    <>
      {Object.entries({
        queues: lanes.left + lanes.width / 2,
        batches: lanes.batchLeft + lanes.batchWidth / 2,
      }).map(([part, x]) =>
        clients.omits?.some((one) => one === part) ? null : (
          <Label key={part} at={{ x, y }} tone="neutral">
            {part}
          </Label>
        ),
      )}
      {data.nodes.map(({ name, isExtra }, index) =>
        isExtra ? null : <Lane key={name} {...props} index={index} />,
      )}
    </>
  );
}

/** It is drawn around y = 0, so that all lanes have nearly the same markup. That keeps the prerendered first screen small. */
function Lane(props: LanesProps & { readonly index: number }): ReactNode {
  const { data, layout, lanes, requests, clients, trials, speed, index } = props;
  const { left, batchLeft, batchWidth, isNarrow } = lanes;
  const { x, y } = layout.points[index] as Point;
  const queue = clients.queues[index] ?? null;
  // Until the first request, a missing gateway is one that is still starting.
  const isLost = requests.answered[index] === null || (queue === null && clients.sentPerSecond > 0);
  const trial = isLost ? undefined : trials?.find(({ nodes }) => nodes.includes(index));
  const [height, right] = [boxHeight(lanes), batchLeft + batchWidth];
  const [clientY, rimX] = [layout.client.y - y, x - layout.radius];
  const source = isNarrow
    ? `M4 ${22 - y}V0`
    : `M${CLIENTS.width} ${clientY}C${left - 12} ${clientY} ${CLIENTS.width + 12} 0 ${left} 0`;
  const [hasQueue, hasBatch] = [!clients.omits?.includes("queues"), !clients.omits?.includes("batches")];
  const trouble = hasBatch ? backlogTrouble(queue) : outcomeTrouble(queue, clients);
  const isFirst = trial?.nodes.find((node) => requests.answered[node] !== null) === index;
  return (
    <g data-lane={data.nodes[index]?.name} data-trial={trial && true} transform={`translate(0 ${y})`}>
      <path
        className="cluster-lane"
        data-lost={isLost || undefined}
        d={`${source}H${rimX}`}
        strokeWidth={clients.sentPerSecond > 2 * (clients.load?.normal ?? Infinity) ? 4 : 2}
      />
      {isLost ? (
        <Badge at={{ x: left + 8, y: 0 }} sign="cross" radius={8} />
      ) : (
        <>
          <Flow
            from={{ x: hasBatch ? right : left + (hasQueue ? lanes.width : 0), y: 0 }}
            to={{ x: rimX - 4, y: 0 }}
            count={requests.answered[index] === 0 ? 0 : 1}
            speed={speed}
          >
            <rect className="picture-dot" x={-4} y={-4} width={8} height={8} rx={2} />
          </Flow>
          {hasQueue && <Queue {...{ queue, height, lanes, trouble }} />}
          {!hasQueue && trouble && (
            <Label at={{ x: left, y: -10 }} anchor="start" tone={trouble}>
              {trouble === "bad" ? `${percentText(queue?.failedShare ?? 0)} fail` : "too slow"}
            </Label>
          )}
          {hasBatch && (
            <Batch
              queue={clients.sentPerSecond > 0 || queue?.computing ? queue : null}
              tone={trial?.note.tone ?? "accent"}
              {...{ height, lanes }}
            />
          )}
        </>
      )}
      {hasLaneLabels(lanes) && !isLost && (
        <LaneLabels
          objectiveMs={clients.objectiveMs}
          queue={props.hasFigures && hasQueue && clients.sentPerSecond > 0 ? queue : null}
          note={isFirst ? trial?.note : undefined}
          {...{ height, lanes }}
        />
      )}
    </g>
  );
}

/** A trial's note takes the place of the batch size, and the share of failures gets the room that is left. */
function LaneLabels({
  queue,
  note,
  objectiveMs,
  height,
  lanes,
}: BoxProps & { readonly note: Note | undefined; readonly objectiveMs: number }): ReactNode {
  const [right, y] = [lanes.batchLeft + lanes.batchWidth, height / 2 + 10];
  const length = Math.floor((right - lanes.left) / CHARACTER_WIDTH);
  const lateness = (queue?.p95Ms ?? 0) > objectiveMs ? "too slow" : "";
  const failures = queue?.failedShare ? `${percentText(queue.failedShare)} fail` : lateness;
  const isShort = lanes.isNarrow && failures !== "";
  const size = !queue?.concurrency
    ? ""
    : isShort
      ? `size ${queue.concurrency}`
      : `${queue.concurrency} at a time`;
  const batch =
    note === undefined ? size : note.text.length <= length ? note.text : shortened(note.short, length);
  return (
    <>
      {failures !== "" && failures.length + batch.length < length - (lanes.isNarrow ? 0 : 1) && (
        <Label at={{ x: lanes.left, y }} anchor="start" tone="bad">
          {failures}
        </Label>
      )}
      {batch !== "" && (
        <Label at={{ x: right, y }} anchor="end" tone={note?.tone ?? "neutral"} isBold={note !== undefined}>
          {batch}
        </Label>
      )}
    </>
  );
}

/** Cells in columns that fill from the right. They are one path, so that a request costs no element. */
function cells(count: number, rows: number, step: Point, right: number): string {
  const [across, down] = [(0.8 * step.x).toFixed(1), (0.8 * step.y).toFixed(1)];
  return Array.from({ length: count }, (_, at) => {
    const [x, y] = [right - (Math.floor(at / rows) + 0.9) * step.x, ((at % rows) - rows / 2 + 0.1) * step.y];
    return `M${x.toFixed(1)} ${y.toFixed(1)}h${across}v${down}h-${across}z`;
  }).join("");
}

interface BoxProps {
  readonly queue: PictureQueue | null;
  readonly height: number;
  readonly lanes: LaneLayout;
}

function backlogTrouble(queue: PictureQueue | null): Tone | undefined {
  if (isOverloaded(queue)) return "bad";
  const { waiting = 0, concurrency = 1 } = queue ?? {};
  return waiting > 3 * concurrency + 2 ? "warning" : undefined;
}

/** Without batches, only the clients' results tell whether a queue is too long. A shared backend has those of all clients. */
function outcomeTrouble(queue: PictureQueue | null, clients: PictureClients): Tone | undefined {
  const [isShared, { objectiveMs, errorBudget = 0 }] = [queue?.p95Ms === null && queue.waiting > 0, clients];
  if (failedShareOf(clients) > errorBudget && (isShared || queue?.failedShare)) return "bad";
  return ((isShared ? clients : queue)?.p95Ms ?? 0) > objectiveMs ? "warning" : undefined;
}

/** In a longer queue, a cell stands for several requests. */
const CELLS_MAX = 512;

/** The box is full when the node refuses further requests. */
function Queue({
  queue,
  height,
  lanes: { left, width },
  trouble,
}: BoxProps & { readonly trouble: Tone | undefined }): ReactNode {
  const perCell = Math.ceil((queue?.capacity ?? 1) / CELLS_MAX);
  const [waiting, capacity] = [Math.ceil((queue?.waiting ?? 0) / perCell), (queue?.capacity ?? 1) / perCell];
  const room = Math.max(1, waiting, capacity - (queue?.concurrency ?? 1));
  const rows = Math.max(1, Math.round(Math.sqrt((capacity * (height - 4)) / (width - 6))));
  const step = { x: (width - 6) / Math.ceil(room / rows), y: (height - 4) / rows };
  return (
    <>
      <Box at={{ x: left, y: -height / 2 }} {...{ width, height }} radius={3} tone={trouble} />
      <path
        className="cluster-cells"
        data-tone={trouble ?? "accent"}
        d={cells(waiting, rows, step, left + width - 3)}
      />
    </>
  );
}

/** A place for each request that the node can work on at once; those in use are filled. */
function Batch({
  queue,
  height,
  lanes: { batchLeft, batchWidth: width },
  tone,
}: BoxProps & { readonly tone: Tone }): ReactNode {
  const { concurrency = 0, computing = 0 } = queue ?? {};
  const rows = Math.max(
    1,
    Math.floor(height / 10),
    Math.ceil(Math.sqrt((concurrency * (height - 4)) / (width - 6))),
  );
  const side = Math.min((height - 4) / rows, (width - 6) / Math.ceil(concurrency / rows));
  const pathOf = (count: number): string =>
    cells(count, Math.min(rows, concurrency), { x: side, y: side }, batchLeft + width - 3);
  return (
    <g data-tone={tone}>
      <Box at={{ x: batchLeft, y: -height / 2 }} {...{ width, height, tone }} radius={4} />
      <path className="cluster-cells" opacity={0.25} d={pathOf(concurrency)} />
      <path className="cluster-cells" d={pathOf(Math.min(concurrency, computing))} />
    </g>
  );
}

export function Clients(
  props: Pick<LanesProps, "data" | "layout" | "lanes"> & {
    readonly onNode?: ((name: string) => void) | undefined;
  },
): ReactNode {
  const { data, layout, lanes, onNode } = props;
  const [{ outside }, trouble] = [data, outsideTrouble(data)];
  const { width, height } = lanes.isNarrow ? { ...CLIENTS, height: 24 } : CLIENTS;
  const at = { x: 1, y: lanes.isNarrow ? 1 : layout.client.y - height / 2 };
  const box = (
    <Box {...{ at, width, height }} tone={trouble ? "bad" : undefined} fill="tint">
      <Label at={{ x: width / 2, y: height / 2 }} size={14} isBold>
        Clients
      </Label>
      {trouble && (
        <Label
          at={lanes.isNarrow ? { x: width + 4, y: height / 2 } : { x: 0, y: height + 11 }}
          anchor="start"
          tone="bad"
        >
          {trouble}
        </Label>
      )}
    </Box>
  );
  return outside && onNode ? (
    <Control label={`Clients on ${outside.name}`} onPress={() => onNode(outside.name)}>
      {box}
    </Control>
  ) : (
    box
  );
}
