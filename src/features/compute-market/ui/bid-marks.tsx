/** What a bid is for: one of an agent's slots in words, or a bundle as a square for each slot and a dot for each batch. */

import type { ReactNode } from "react";
import type { Point } from "../../../web/picture/geometry.ts";
import { Box, Label, NodeShape } from "../../../web/picture/shapes.tsx";
import type { SlotBid } from "./auction-outcome.ts";

const MARK_STEP = 13;

export function SlotMark({ x, y }: Point): ReactNode {
  return <Box at={{ x: x - 4.5, y: y - 4.5 }} width={9} height={9} radius={1} tone="accent" fill="solid" />;
}

export function DataMark(at: Point): ReactNode {
  return <NodeShape at={at} radius={4.5} tone="second" fill="solid" />;
}

export function Wanted({ wanted, x, y }: Point & Pick<SlotBid, "wanted">): ReactNode {
  if (typeof wanted === "string")
    return (
      <Label at={{ x, y }} size={12} tone="neutral">
        {wanted}
      </Label>
    );
  const count = wanted.slots + wanted.data;
  const offsets = Array.from({ length: count }, (_, i) => (i - (count - 1) / 2) * MARK_STEP);
  return offsets.map((offset, i) => {
    const Mark = i < wanted.slots ? SlotMark : DataMark;
    return <Mark key={offset} x={x + offset} y={y} />;
  });
}
