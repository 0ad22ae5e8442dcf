/**
 * Positions a small box, such as a tooltip, near a round shape on the stage with as little overlap as possible.
 *
 * Invariant: the box lies inside the container whenever it fits.
 */
import { type Box, distance, type Point } from "./plane.ts";
import type { Size } from "./ring-layout.ts";

export interface Disc {
  readonly centre: Point;
  readonly radius: number;
}

export interface PlacingScene {
  readonly container: Size;
  readonly centre: Point;
  readonly discs: readonly Disc[];
  readonly boxes: readonly Box[];
}

/** The first two candidates, right and left, are preferred. Any other position has a small penalty. */
const SIDES = 2;
const UNUSUAL = 40;
/** Clear space between a thing's halo and the box. */
const GAP = 17;
const DIRECTIONS = 24;
/** Kept free at the edge of the container where there is space. */
const EDGE = 3;

/** Top left corner for a box of `size` beside `anchor`. */
export function placeBox(anchor: Disc, size: Size, scene: PlacingScene): Point {
  let best: Point = { x: 0, y: 0 };
  let bestCost = Number.POSITIVE_INFINITY;
  candidates(anchor, size, scene.centre).forEach((middle, preference) => {
    const box = clamp(middle, size, scene.container);
    const moved = distance({ x: box.x + size.width / 2, y: box.y + size.height / 2 }, middle);
    const away = distance(middle, anchor.centre);
    const reach = (moved + away) * 0.3 + (preference < SIDES ? 0 : UNUSUAL);
    // Skip the overlap test when the distance alone costs more than the best so far.
    if (reach >= bestCost) return;
    const cost = reach + covered(box, scene) + discCover(box, anchor) * 3;
    if (cost < bestCost - 1e-9) {
      bestCost = cost;
      best = { x: box.x, y: box.y };
    }
  });
  return best;
}

/** Candidate centres, preferred first: right, left, inwards, then all round, near before far. */
function candidates(anchor: Disc, size: Size, centre: Point): readonly Point[] {
  const { x, y } = anchor.centre;
  const gap = anchor.radius + GAP;
  const inward = Math.atan2(centre.y - y, centre.x - x);
  const at = (angle: number, more: number): Point => {
    const unit = { x: Math.cos(angle), y: Math.sin(angle) };
    const reach = gap + more + (Math.abs(unit.x) * size.width + Math.abs(unit.y) * size.height) / 2;
    return { x: x + unit.x * reach, y: y + unit.y * reach };
  };
  const round = Array.from({ length: DIRECTIONS }, (_, i) => (2 * Math.PI * i) / DIRECTIONS);
  const steps = [0, 16, 32, 64, 96, 128, 160];
  return [
    at(0, 0),
    at(Math.PI, 0),
    ...steps.map((more) => at(inward, more)),
    ...steps.flatMap((more) => round.map((angle) => at(angle, more))),
  ];
}

function clamp(middle: Point, size: Size, container: Size): Box {
  const x = Math.max(
    0,
    Math.min(container.width - size.width - EDGE, Math.max(EDGE, middle.x - size.width / 2)),
  );
  const y = Math.max(
    0,
    Math.min(container.height - size.height - EDGE, Math.max(EDGE, middle.y - size.height / 2)),
  );
  return { x, y, width: size.width, height: size.height };
}

function covered(box: Box, scene: PlacingScene): number {
  const discs = scene.discs.reduce((sum, disc) => sum + discCover(box, disc), 0);
  return scene.boxes.reduce((sum, other) => sum + overlap(box, other), discs);
}

/** How deep the box reaches into a disc, weighed by the disc's width: 0 when it stays outside. */
function discCover(box: Box, disc: Disc): number {
  const x = Math.max(box.x, Math.min(disc.centre.x, box.x + box.width));
  const y = Math.max(box.y, Math.min(disc.centre.y, box.y + box.height));
  const away = distance({ x, y }, disc.centre);
  return Math.max(0, disc.radius + 4 - away) * 2 * disc.radius;
}

function overlap(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}
