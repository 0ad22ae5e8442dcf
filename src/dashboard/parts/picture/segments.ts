/**
 * Whether a stroke across a picture crosses a link.
 *
 * Invariant: touching counts as crossing, so a line drawn exactly through a node's end of a link cuts that link.
 */
import type { Point } from "./geometry.ts";

export interface Segment {
  readonly a: Point;
  readonly b: Point;
}

/** Twice the signed area of the triangle a, b, c: positive when c lies to the left of a → b (y upwards). */
export function turn(a: Point, b: Point, c: Point): number {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/** Whether two segments share at least one point. */
export function segmentsCross(p: Segment, q: Segment): boolean {
  const a = Math.sign(turn(p.a, p.b, q.a));
  const b = Math.sign(turn(p.a, p.b, q.b));
  const c = Math.sign(turn(q.a, q.b, p.a));
  const d = Math.sign(turn(q.a, q.b, p.b));
  if (a !== b && c !== d) return true;
  return (
    (a === 0 && withinBounds(p, q.a)) ||
    (b === 0 && withinBounds(p, q.b)) ||
    (c === 0 && withinBounds(q, p.a)) ||
    (d === 0 && withinBounds(q, p.b))
  );
}

function withinBounds(segment: Segment, point: Point): boolean {
  return (
    point.x >= Math.min(segment.a.x, segment.b.x) &&
    point.x <= Math.max(segment.a.x, segment.b.x) &&
    point.y >= Math.min(segment.a.y, segment.b.y) &&
    point.y <= Math.max(segment.a.y, segment.b.y)
  );
}
