/** Where the name of a small node stands: straight outwards, clear of the rings a leader or a selected node has. */
import type { Box, Point } from "./plane.ts";

/** The distance from the node's edge: the outermost ring plus a small gap. */
const CLEARANCE = 14;
const WIDTH = 24;
const HEIGHT = 16;

export interface ShortLabelPlace {
  /** Relative to the node's centre. */
  readonly at: Point;
  readonly anchor: "start" | "middle" | "end";
}

/** `outward` is the unit vector away from the ring's middle. */
export function placeShortLabel(outward: Point, nodeRadius: number): ShortLabelPlace {
  const reach = nodeRadius + CLEARANCE + (Math.abs(outward.y) * HEIGHT) / 2;
  return {
    at: { x: outward.x * reach, y: outward.y * reach },
    anchor: outward.x > 0.4 ? "start" : outward.x < -0.4 ? "end" : "middle",
  };
}

/** The room that the name takes beside a node at `node`. */
export function shortLabelBox(node: Point, outward: Point, nodeRadius: number): Box {
  const { at, anchor } = placeShortLabel(outward, nodeRadius);
  const left = anchor === "start" ? 0 : anchor === "end" ? -WIDTH : -WIDTH / 2;
  return { x: node.x + at.x + left, y: node.y + at.y - HEIGHT / 2, width: WIDTH, height: HEIGHT };
}
