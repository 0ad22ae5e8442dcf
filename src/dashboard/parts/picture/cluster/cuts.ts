/** Turns a stroke across the cluster picture into an action, and finds what an incomplete cut has left connected. */

import { partitionOf } from "#analysis/cluster/partition.ts";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { nodeName } from "#beam/base/index.ts";
import { mean } from "#beam/numeric/index.ts";
import type { Action } from "#worker/protocol.ts";
import type { Point } from "../geometry.ts";
import { type Segment, segmentsCross, turn } from "../segments.ts";

type Cuts = ClusterPictureData["cuts"];

/** The groups of nodes that no open link connects. A whole cluster is one. */
export type Sides = readonly (readonly number[])[];

export function isCut(cuts: Cuts, a: number, b: number): boolean {
  return cuts.some(([low, high]) => low === Math.min(a, b) && high === Math.max(a, b));
}

/** Every link between `count` nodes, with its smaller node first. */
export function listLinks(count: number): Cuts {
  const nodes = Array.from({ length: count }, (_, node) => node);
  return nodes.flatMap((low) => nodes.slice(low + 1).map((high) => [low, high] as const));
}

/** In the order of their middle, so that a side moves to the end of the picture that it is nearer to. */
export function sidesOf(count: number, cuts: Cuts): Sides {
  let sides: Sides = [];
  for (let node = 0; node < count; node++) {
    const reached = sides.filter((side) => side.some((other) => !isCut(cuts, node, other)));
    sides = [
      ...sides.filter((side) => !reached.includes(side)),
      [...reached.flat(), node].sort((a, b) => a - b),
    ];
  }
  const middleOf = (side: readonly number[]): number => mean(side);
  return sides.toSorted((a, b) => middleOf(a) - middleOf(b) || b.length - a.length);
}

/** The open links that the stroke crosses, where links are straight lines between `points`. */
export function crossedBy(stroke: Segment, points: readonly Point[], cuts: Cuts): Cuts {
  return listLinks(points.length).filter(
    ([low, high]) =>
      !isCut(cuts, low, high) && segmentsCross(stroke, { a: points[low] as Point, b: points[high] as Point }),
  );
}

/** One action, so that one Undo takes it back: a partition if the stroke separates its two sides. */
export function actionOf(stroke: Segment, points: readonly Point[], cuts: Cuts): Action | undefined {
  const crossed = crossedBy(stroke, points, cuts);
  if (crossed.length === 0) return undefined;
  const sideOf = (isLeft: boolean): readonly number[] =>
    points.flatMap((point, node) => (turn(stroke.a, stroke.b, point) > 0 === isLeft ? node : []));
  const [left, right] = [sideOf(true), sideOf(false)];
  const all = [...cuts, ...crossed];
  if (left.length * right.length > 0 && left.every((a) => right.every((b) => isCut(all, a, b))))
    return partitionOf(left.length <= right.length ? left : right);
  return cutLinks(crossed);
}

function cutLinks(links: Cuts): Action {
  return { kind: "cut_links", target: "network", links: links.map((pair) => pair.map(nodeName).join("-")) };
}

/** One action that cuts the open links `crossed`: a partition if they are all that connects a group to the rest. */
export function chooseCutAction(count: number, cuts: Cuts, crossed: Cuts): Action | undefined {
  if (crossed.length === 0) return undefined;
  const [group] = sidesOf(count, [...cuts, ...crossed])
    .filter((side) => crossed.every(([a, b]) => side.includes(a) !== side.includes(b)))
    .sort((a, b) => a.length - b.length);
  return group === undefined ? cutLinks(crossed) : partitionOf(group);
}

/** Undefined unless some node still reaches both ends of a cut link. `group` is the smaller side. */
export function incompleteCut({
  nodes,
  cuts,
}: Pick<ClusterPictureData, "nodes" | "cuts">):
  | { readonly bridges: readonly number[]; readonly group: readonly number[] }
  | undefined {
  const up = nodes.flatMap(({ status }, node) => (status === "down" ? [] : node));
  for (const [a, b] of cuts.filter((pair) => pair.every((node) => up.includes(node)))) {
    const [far, near] = [
      up.filter((node) => isCut(cuts, a, node)),
      up.filter((node) => isCut(cuts, b, node)),
    ];
    const bridges = up.filter((node) => !far.includes(node) && !near.includes(node));
    const isNear = near.length === far.length ? nodes[a]?.isCutOff : near.length < far.length;
    if (bridges.length > 0) return { bridges, group: isNear ? near : far };
  }
  return undefined;
}
