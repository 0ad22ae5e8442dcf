/** A mailbox or a pool: a box of squares that fills from the right, where the next to be served waits. */
import type { ReactNode } from "react";
import { formatCount } from "../widgets/format.ts";
import type { Point } from "./geometry.ts";
import { Box, Label } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

interface QueueProps {
  /** The middle of the right edge. */
  readonly head: Point;
  /** The room that it may take. With a limit, it is only as wide as that needs. */
  readonly width: number;
  readonly rows?: number;
  readonly count: number;
  /** Without a limit, the outline is dashed. */
  readonly limit?: number | null;
  /** How many at the head are beyond saving. They are red. */
  readonly doomed?: number;
  readonly tone?: Tone;
  /** For queues that share a scale, which their legend states. Otherwise each finds its own, and its caption says so. */
  readonly perSquare?: number;
  /** It stands below the box, and takes 18 units. */
  readonly caption: string;
}

const PITCH = 11;
const PADDING = 3;

/** How wide the box is, and how many items one square stands for: 1, 2, 5, 10, 20 and so on. */
export function queueLayout(props: Pick<QueueProps, "width" | "rows" | "count" | "limit" | "perSquare">): {
  readonly width: number;
  readonly perSquare: number;
} {
  const { width, rows = 3, count, limit = null } = props;
  const columnsMax = Math.max(1, Math.floor((width - 2 * PADDING) / PITCH));
  const most = Math.max(count, limit ?? 0);
  let perSquare = props.perSquare ?? 1;
  while (most > perSquare * columnsMax * rows) perSquare *= String(perSquare).startsWith("2") ? 2.5 : 2;
  const columns = limit === null ? columnsMax : Math.ceil(most / perSquare / rows);
  return { width: columns * PITCH + 2 * PADDING, perSquare };
}

export function Queue(props: QueueProps): ReactNode {
  const { head, rows = 3, count, limit = null, doomed = 0, tone = "accent", caption } = props;
  const { width, perSquare } = queueLayout(props);
  const height = rows * PITCH + 2 * PADDING;
  const squares = (from: number, to: number): string => {
    let path = "";
    for (let i = Math.ceil(from / perSquare); i < Math.ceil(to / perSquare); i++) {
      const x = width - PADDING - (Math.floor(i / rows) + 1) * PITCH;
      path += `M${x + 1} ${PADDING + (i % rows) * PITCH + 1}h9v9h-9z`;
    }
    return path;
  };
  const at = { x: head.x - width, y: head.y - height / 2 };
  return (
    <Box {...{ at, width, height }} radius={4} fill={limit === null ? "dashed" : "plain"}>
      <path className="picture-fill" data-tone="bad" d={squares(0, doomed)} />
      <path className="picture-fill" data-tone={tone} d={squares(doomed, count)} />
      <path className="picture-vacant" d={squares(count, limit ?? 0)} />
      <Label at={{ x: width / 2, y: height + 10 }} size={12} tone={tone === "accent" ? "neutral" : tone}>
        {perSquare === (props.perSquare ?? 1) ? caption : `${caption} (1 square = ${formatCount(perSquare)})`}
      </Label>
    </Box>
  );
}

/** One message, drawn around (0, 0), for a `Flow` or a legend. */
export function Message({ tone }: { readonly tone?: Tone }): ReactNode {
  return <path className="picture-fill" data-tone={tone} d="M-4.5-4.5h9v9h-9z" />;
}
