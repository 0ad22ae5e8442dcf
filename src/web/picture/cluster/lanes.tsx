/** The way of the requests: from the clients outside the cluster through each node's queue into the node. */

import type { ReactNode } from "react";
import type {
  ClusterPictureData,
  PictureClients,
  PictureQueue,
  PictureRequests,
} from "../../../analysis/cluster/picture-data.ts";
import { formatShare } from "../../../analysis/figures/numbers.ts";
import { nodeName } from "../../../engine/base/index.ts";
import { shortened } from "../../widgets/words.ts";
import { Control } from "../control.tsx";
import type { Point } from "../geometry.ts";
import { Flow } from "../links.tsx";
import { Badge, Box, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import type { ClusterLayout, Lanes as LaneLayout } from "./layout.ts";
import type { TuningMarks } from "./marks.ts";
import { outsideTrouble, rateText } from "./wording.ts";

interface LanesProps {
  readonly data: ClusterPictureData;
  readonly layout: ClusterLayout;
  readonly lanes: LaneLayout;
  readonly requests: PictureRequests;
  readonly clients: PictureClients;
  readonly trials: TuningMarks["trials"] | undefined;
  readonly speed: number;
}

/** The distance between two lanes from which a queue has a line of text below it, and from which it has one above. */
const PITCH = { below: 36, above: 66 } as const;
const CLIENTS = { width: 92, height: 92 } as const;
const CHARACTER_WIDTH = 7;
const WIDE_QUEUE_PX = 195;
const TIGHT_QUEUE_PX = 135;
const UNLABELLED_QUEUE_PX = 92;
/** A share of failures takes more room than a response time. */
const UNLABELLED_FAILING_QUEUE_PX = 108;

export function Lanes(props: LanesProps): ReactNode {
  return props.data.nodes.map(({ name, isExtra }, index) =>
    isExtra ? null : <Lane key={name} {...props} index={index} />,
  );
}

/** It is drawn around y = 0, so that all lanes have nearly the same markup. That keeps the prerendered first screen small. */
function Lane(props: LanesProps & { readonly index: number }): ReactNode {
  const { layout, lanes, requests, clients, trials, speed, index } = props;
  const { left, width, workX, pitch, isNarrow } = lanes;
  const { x, y } = layout.points[index] as Point;
  const queue = clients.queues[index] ?? null;
  const isLost = requests.answered[index] === null || queue === null;
  const trial = trials?.find(({ nodes }) => nodes.includes(index));
  const isTrial = trial !== undefined;
  const height = Math.max(8, Math.min(32, pitch - (pitch < PITCH.above ? 25 : 42)));
  const [clientY, rimX] = [layout.client.y - y, x - layout.radius];
  const source = isNarrow
    ? `M4 ${22 - y}V0`
    : `M${CLIENTS.width} ${clientY}C${left - 8} ${clientY} ${CLIENTS.width + 8} 0 ${left - 8} 0`;
  const [above, below] = [pitch < PITCH.above ? 3 : 20, pitch < PITCH.below ? 3 : 19];
  return (
    <g data-lane={nodeName(index)} data-trial={isTrial || undefined} transform={`translate(0 ${y})`}>
      {isTrial ? (
        <rect
          className="cluster-trial"
          x={left - 5}
          y={-height / 2 - above}
          width={x - left}
          height={height + above + below}
          rx={8}
        />
      ) : null}
      {isTrial && pitch >= PITCH.above ? (
        <Label at={{ x: left, y: -height / 2 - 11 }} anchor="start" size={12} tone="good" isBold>
          {shortened(trial.text, Math.floor((rimX - left) / CHARACTER_WIDTH))}
        </Label>
      ) : null}
      <path
        className="cluster-lane"
        data-lost={isLost || undefined}
        d={`${source}H${rimX}`}
        strokeWidth={clients.sentPerSecond > 2 * clients.load.normal ? 4 : 2}
      />
      {isLost ? (
        <>
          <Badge at={{ x: left + 8, y: 0 }} sign="cross" radius={7} />
          {pitch < PITCH.below ? null : (
            <Label at={{ x: left, y: 17 }} anchor="start" size={11} tone="bad">
              no requests
            </Label>
          )}
        </>
      ) : (
        <>
          <Flow
            from={{ x: left + width, y: 0 }}
            to={{ x: rimX - 4, y: 0 }}
            count={requests.answered[index] === 0 ? 0 : 1}
            speed={speed}
          >
            <rect className="picture-dot" x={-4} y={-4} width={8} height={8} rx={2} />
          </Flow>
          <Queue {...{ queue, height, isTrial, lanes }} />
          {isNarrow || pitch < PITCH.below || queue.p95Ms === null ? null : (
            <InService queue={queue} x={workX} labelY={height / 2 + 10} />
          )}
        </>
      )}
    </g>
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

/**
 * The empty places under `cells`: one dashed line draws the columns, and another the gaps between the rows. The markup is the
 * same at every size apart from its numbers, so the prerendered first screen can interpolate it.
 */
function slots(step: Point, right: number, width: number, height: number): ReactNode {
  const dashes = (period: number, share: number): string =>
    `${(share * period).toFixed(2)} ${((1 - share) * period).toFixed(2)}`;
  return (
    <>
      <path
        d={`M${(right - 0.1 * step.x).toFixed(1)} 0H${right - width}`}
        opacity={0.1}
        strokeWidth={height}
        strokeDasharray={dashes(step.x, 0.8)}
      />
      <path
        d={`M${right - width / 2} ${(0.9 * step.y - height / 2).toFixed(1)}V${height / 2}`}
        strokeWidth={width}
        strokeDasharray={dashes(step.y, 0.2)}
      />
    </>
  );
}

interface QueueProps {
  readonly queue: PictureQueue;
  readonly height: number;
  readonly lanes: LaneLayout;
  readonly isTrial: boolean;
}

function Queue({ queue, height, lanes: { left, width, pitch, isNarrow }, isTrial }: QueueProps): ReactNode {
  const { waiting, capacity, concurrency, p95Ms, failedShare } = queue;
  const room = Math.max(waiting, capacity);
  const rows = Math.max(1, Math.round(Math.sqrt((room * (height - 4)) / (width - 6))));
  const step = { x: (width - 6) / Math.ceil(room / rows), y: (height - 4) / rows };
  const isLong = waiting > 3 * concurrency + 2;
  const trouble: Tone | undefined =
    failedShare > 0 && waiting > 2 * concurrency ? "bad" : isLong ? "warning" : undefined;
  const result =
    failedShare > 0
      ? `${formatShare(failedShare)} fail`
      : p95Ms === null
        ? ""
        : `${width < WIDE_QUEUE_PX ? "" : "response "}${p95Ms} ms`;
  const isTight = isNarrow || width < TIGHT_QUEUE_PX;
  const hasRoomForWord = width >= (failedShare > 0 ? UNLABELLED_FAILING_QUEUE_PX : UNLABELLED_QUEUE_PX);
  const [y, size] = [height / 2 + 10, isTight ? 10 : 12];
  return (
    <>
      <g className="cluster-queue" data-tone={trouble ?? "neutral"}>
        <path d={`M${left} ${-height / 2}h${width}v${height}h${-width}`} />
        {slots(step, left + width - 3, width - 6, height - 4)}
      </g>
      <path
        className="cluster-cells"
        data-tone={trouble ?? (isTrial ? "good" : "accent")}
        d={cells(waiting, rows, step, left + width - 3)}
      />
      {isNarrow && pitch >= PITCH.below && 2 * waiting < room ? (
        <Label at={{ x: left + 6, y: 0 }} anchor="start" size={size} tone="neutral">
          queue
        </Label>
      ) : null}
      {pitch < PITCH.below ? null : (
        <>
          <Label
            at={{ x: left, y }}
            anchor="start"
            size={size}
            tone={trouble ?? "neutral"}
            isBold={trouble !== undefined}
          >
            {waiting} {hasRoomForWord ? (isTight ? "queued" : "in queue") : ""}
          </Label>
          <Label
            at={{ x: left + width, y }}
            anchor="end"
            size={size}
            tone={failedShare > 0 ? "bad" : "neutral"}
          >
            {result}
          </Label>
        </>
      )}
    </>
  );
}

/** A place for each request that the node can work on at once; those in use are filled. */
function InService(props: {
  readonly queue: PictureQueue;
  readonly x: number;
  readonly labelY: number;
}): ReactNode {
  const { concurrency, computing } = props.queue;
  const rows = concurrency <= 2 ? 1 : concurrency <= 8 ? 2 : concurrency <= 18 ? 3 : 4;
  const side = rows < 4 ? 8 : 6.5;
  const [width, height] = [Math.ceil(concurrency / rows) * side + 6, rows * side + 6];
  const right = props.x + width / 2 - 3;
  return (
    <g data-tone="accent">
      <Box at={{ x: props.x - width / 2, y: -height / 2 }} {...{ width, height }} radius={4} tone="accent" />
      <path
        className="cluster-cells"
        opacity={0.2}
        d={cells(concurrency, rows, { x: side, y: side }, right)}
      />
      <path
        className="cluster-cells"
        d={cells(Math.min(concurrency, computing), rows, { x: side, y: side }, right)}
      />
      <Label at={{ x: props.x, y: Math.max(props.labelY, height / 2 + 8) }} size={11} tone="accent">
        {concurrency} at a time
      </Label>
    </g>
  );
}

export function Clients(
  props: Pick<LanesProps, "data" | "layout" | "lanes" | "clients"> & {
    readonly onNode?: ((name: string) => void) | undefined;
  },
): ReactNode {
  const { data, layout, lanes, clients, onNode } = props;
  const { sentPerSecond, load } = clients;
  const [{ outside }, trouble] = [data, outsideTrouble(data)];
  const tone = trouble ? "bad" : sentPerSecond > 2 * load.normal ? "warning" : undefined;
  const usual =
    load.perSecond === load.normal
      ? ""
      : load.perSecond < load.normal
        ? "quiet period"
        : `normally ${load.normal}`;
  const rate = trouble ?? rateText(sentPerSecond);
  const middle = CLIENTS.width / 2;
  const box = lanes.isNarrow ? (
    <Box at={{ x: 1, y: 1 }} width={lanes.width + 34} height={24} radius={6} tone={tone} fill="tint">
      <Label at={{ x: 6, y: 12 }} anchor="start" size={11}>
        Clients <tspan fontWeight={700}>{rate}</tspan>
      </Label>
    </Box>
  ) : (
    <Box at={{ x: 1, y: layout.client.y - CLIENTS.height / 2 }} {...CLIENTS} tone={tone} fill="tint">
      <path className="cluster-laptop" d={`M${middle - 13} 10h26v17h-26zm-4 21h34`} />
      <Label at={{ x: middle, y: 45 }} isBold>
        Clients
      </Label>
      <Label at={{ x: middle, y: 63 }} size={12} isBold={tone !== undefined}>
        {rate}
      </Label>
      <Label at={{ x: middle, y: 79 }} size={11}>
        {usual}
      </Label>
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
