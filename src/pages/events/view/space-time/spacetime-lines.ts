/**
 * Chooses the diagram's lines: one per node, or one per busy process plus one per node for its other processes.
 *
 * Invariant: lines are grouped by node, with the node's own line first and then its processes by age.
 */

import type { Run } from "../../../../analysis/run/run.ts";
import { labelNode } from "../../../../engine/base/index.ts";
import { EVENT_KIND, type Node } from "../../../../engine/kernel/index.ts";
import type { SpacetimeLine, SpacetimeMode } from "../../../../host/assigns/spacetime.ts";
import { findBySerial } from "../../../../host/views/find-by-serial.ts";
import { type Names, namesOf } from "../../../../host/views/names.ts";
import { factsOf } from "../../../../host/views/process-facts.ts";
import type { SpacetimeWindow } from "./spacetime-window.ts";

export interface LinePlan {
  readonly mode: SpacetimeMode;
  readonly lines: readonly SpacetimeLine[];
  /** Line of a process; serial 0 is the node itself. */
  lineOf(node: number, serial: number): number;
}

export interface LineWish {
  readonly mode: SpacetimeMode;
  /** Maximum number of lines. */
  readonly room: number;
  /** A process that always gets its own line, provided that it has an event. */
  readonly favourite: { readonly node: number; readonly serial: number } | undefined;
}

/** Hysteresis: a process loses its line only to one that is this many times as active. */
const LOYALTY = 1.5;
const SERIALS = 2 ** 32;

export function planLines(
  run: Run,
  window: SpacetimeWindow,
  wish: LineWish,
  before: LinePlan | undefined,
): LinePlan {
  const { nodes, scenario } = run.world;
  const nodeLine = ({ name, index }: Node): SpacetimeLine => ({
    id: name,
    node: name,
    label: labelNode(index, scenario.outsideNode),
    isNode: true,
  });
  if (wish.mode === "nodes") {
    if (before?.mode === "nodes" && before.lines.length === nodes.length) return before;
    return { mode: "nodes", lines: nodes.map(nodeLine), lineOf: (node) => node };
  }
  const chosen = mostActive(window, nodes.length, wish, before);
  const { childName } = namesOf(run);
  const lines: SpacetimeLine[] = [];
  const place = new Map<number, number>();
  for (const node of nodes) {
    place.set(node.index * SERIALS, lines.length);
    lines.push(nodeLine(node));
    for (const serial of chosen.get(node.index) ?? []) {
      place.set(node.index * SERIALS + serial, lines.length);
      lines.push(processLine(node, serial, window, childName));
    }
  }
  if (before !== undefined && isSame(before.lines, lines)) return before;
  const lineOf = (node: number, serial: number) =>
    place.get(node * SERIALS + serial) ?? place.get(node * SERIALS) ?? 0;
  return { mode: "processes", lines, lineOf };
}

/** Serials of the processes with lines, by node, oldest first. */
function mostActive(
  window: SpacetimeWindow,
  nodeCount: number,
  { room, favourite }: LineWish,
  before: LinePlan | undefined,
): Map<number, number[]> {
  const activity = new Map<number, number>();
  for (let at = window.from; at < window.to; at++) {
    const record = window.eventAt(at)?.record;
    if (record === undefined || record.actor === 0) continue;
    const key = record.node * SERIALS + record.actor;
    activity.set(key, (activity.get(key) ?? 0) + 1);
  }
  const worth = (key: number, count: number): number => {
    if (favourite !== undefined && key === favourite.node * SERIALS + favourite.serial)
      return Number.POSITIVE_INFINITY;
    const node = Math.floor(key / SERIALS);
    const hasLine =
      before?.mode === "processes" && before.lineOf(node, key % SERIALS) !== before.lineOf(node, 0);
    return hasLine ? count * LOYALTY : count;
  };
  const ranked = Array.from(activity, ([key, count]) => ({ key, worth: worth(key, count) }));
  ranked.sort((a, b) => (a.worth === b.worth ? a.key - b.key : b.worth - a.worth));
  const chosen = new Map<number, number[]>();
  for (const { key } of ranked.slice(0, Math.max(1, room - nodeCount))) {
    const node = Math.floor(key / SERIALS);
    chosen.set(node, [...(chosen.get(node) ?? []), key % SERIALS]);
  }
  for (const serials of chosen.values()) serials.sort((a, b) => a - b);
  return chosen;
}

function processLine(
  node: Node,
  serial: number,
  window: SpacetimeWindow,
  childName: Names["childName"],
): SpacetimeLine {
  const id = `<${node.name}.${serial}>`;
  const process = findBySerial(node, serial);
  const label =
    process === undefined
      ? (childName(id) ?? labelAtBirth(node, serial, window) ?? id)
      : factsOf(node, process).label;
  return { id, node: node.name, label, isNode: false };
}

/** The label of a dead process, if its spawn event is still in the window. */
function labelAtBirth(node: Node, serial: number, window: SpacetimeWindow): string | undefined {
  for (let at = window.from; at < window.to; at++) {
    const record = window.eventAt(at)?.record;
    if (record?.kind !== EVENT_KIND.spawned || record.node !== node.index || record.actor !== serial)
      continue;
    return typeof record.payload === "string" ? record.payload : undefined;
  }
  return undefined;
}

function isSame(a: readonly SpacetimeLine[], b: readonly SpacetimeLine[]): boolean {
  return a.length === b.length && a.every(({ id }, i) => id === b[i]?.id);
}
