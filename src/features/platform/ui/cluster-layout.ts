/**
 * Where the nodes' cards stand, and how large their agents are: on a ring while the agents stay readable there, and
 * otherwise in a grid.
 *
 * Invariant: every card lies inside the container, and no two overlap.
 */
import type { Point } from "../../../web/pages/stage/plane.ts";
import type { Size } from "../../../web/pages/stage/ring-layout.ts";

export interface ClusterLayout {
  /** Centres of the cards, in node order. */
  readonly points: readonly Point[];
  readonly card: Size;
  readonly agentPx: number;
  /** Agents in one row of a card. */
  readonly columns: number;
  /** A compact card has only a short title, and no line about its services. */
  readonly isCompact: boolean;
}

const AGENT_MAX_PX = 52;
const RING_AGENT_MIN_PX = 28;
/** Between cards on a ring, so that the links show. */
const RING_GAP_PX = 14;
const GRID_GAP_PX = 5;

/** Borders, padding and text of a card; cluster.css must agree. */
const FULL = { widthMin: 128, aroundX: 16, aroundY: 48, gap: 4 };
const COMPACT = { widthMin: 56, aroundX: 8, aroundY: 30, gap: 1 };

export function layoutCluster(room: Size, nodes: number, agentsPerNode: number): ClusterLayout {
  const agents = Math.max(1, agentsPerNode);
  const attempts = [
    { place: onRing, isCompact: false, minPx: 36 },
    { place: onRing, isCompact: true, minPx: RING_AGENT_MIN_PX },
    { place: inGrid, isCompact: true, minPx: 2 },
  ];
  for (const { place, isCompact, minPx } of attempts) {
    for (let agentPx = AGENT_MAX_PX; agentPx >= minPx; agentPx--) {
      for (let columns = agents; columns >= 1; columns--) {
        const card = cardSize(agents, columns, agentPx, isCompact);
        const points = place(room, card, nodes);
        if (points !== undefined) return { points, card, agentPx, columns, isCompact };
      }
    }
  }
  return { points: [], card: room, agentPx: 0, columns: 1, isCompact: true };
}

function cardSize(agents: number, columns: number, agentPx: number, isCompact: boolean): Size {
  const { widthMin, aroundX, aroundY, gap } = isCompact ? COMPACT : FULL;
  const span = (count: number): number => count * (agentPx + gap) - gap;
  return {
    width: Math.max(widthMin, span(columns) + aroundX),
    height: span(Math.ceil(agents / columns)) + aroundY,
  };
}

/** A regular polygon with the first node on top, stretched to fill the container. */
function onRing(room: Size, card: Size, nodes: number): readonly Point[] | undefined {
  if (card.width > room.width || card.height > room.height) return undefined;
  const angles = Array.from({ length: nodes }, (_, index) => (2 * Math.PI * index) / nodes);
  const xs = stretch(angles.map(Math.sin), room.width, Math.min(room.width - card.width, 1.5 * room.height));
  const ys = stretch(
    angles.map((angle) => -Math.cos(angle)),
    room.height,
    room.height - card.height,
  );
  const points = xs.map((x, index) => ({ x, y: ys[index] ?? 0 }));
  const collide = (a: Point, b: Point): boolean =>
    Math.abs(a.x - b.x) < card.width + RING_GAP_PX && Math.abs(a.y - b.y) < card.height + RING_GAP_PX;
  return points.some((a, i) => points.some((b, j) => i < j && collide(a, b))) ? undefined : points;
}

/** Maps the values onto `span` pixels in the middle of `length`. */
function stretch(values: readonly number[], length: number, span: number): readonly number[] {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (high - low < 1e-9) return values.map(() => length / 2);
  return values.map((value) => (length - span) / 2 + (span * (value - low)) / (high - low));
}

function inGrid(room: Size, card: Size, nodes: number): readonly Point[] | undefined {
  const fitting = Math.floor(room.width / (card.width + GRID_GAP_PX));
  const rows = Math.ceil(nodes / fitting);
  if (rows * (card.height + GRID_GAP_PX) > room.height) return undefined;
  const columns = Math.ceil(nodes / rows);
  return Array.from({ length: nodes }, (_, index) => ({
    x: (((index % columns) + 0.5) * room.width) / columns,
    y: ((Math.floor(index / columns) + 0.5) * room.height) / rows,
  }));
}
