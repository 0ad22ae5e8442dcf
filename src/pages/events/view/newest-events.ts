/** The newest events of all nodes in an order that extends happened-before, and the lifelines that they are drawn on. */

import type { Run } from "../../../analysis/run/run.ts";
import { labelNode } from "../../../engine/base/index.ts";
import { EVENT_KIND, type Node, type TraceRecord } from "../../../engine/kernel/index.ts";
import type { Participant } from "../../../host/assigns/sequence.ts";
import { findBySerial } from "../../../host/views/find-by-serial.ts";
import { namesOf } from "../../../host/views/names.ts";
import { factsOf } from "../../../host/views/process-facts.ts";

/**
 * Oldest first: by time, then node, then number. The list begins where the first trace runs out, because two events
 * would look concurrent if one between them were missing.
 */
export function readNewestEvents(nodes: readonly Node[], countMax: number): readonly TraceRecord[] {
  const heads = nodes.map(({ trace }) => trace.read(trace.seq));
  const found: TraceRecord[] = [];
  while (found.length < countMax) {
    const newest = heads.reduce((a, b) => (b && b.timeUs >= (a?.timeUs ?? 0) ? b : a), undefined);
    if (newest === undefined) break;
    found.push(newest);
    heads[newest.node] = nodes[newest.node]?.trace.read(newest.seq - 1);
    if (heads[newest.node] === undefined && newest.seq > 1) break;
  }
  return found.reverse();
}

export interface Lifelines {
  readonly participants: readonly Participant[];
  /** The place in `participants` of a process. One without a lifeline is on that of its node, as is the serial 0. */
  readonly placeOf: (node: number, serial: number) => number;
}

const pidOf = (node: Node | undefined, serial: number): string => `<${node?.name}.${serial}>`;

/** Each node has a lifeline, and so have the `count` busiest processes, of which `wantedPid` is the first. */
export function chooseLifelines(
  run: Run,
  events: readonly TraceRecord[],
  count: number,
  wantedPid: string,
): Lifelines {
  const { nodes, scenario } = run.world;
  const activity = new Map<string, { readonly first: TraceRecord; count: number }>();
  for (const event of count === 0 ? [] : events) {
    const pid = pidOf(nodes[event.node], event.actor);
    const known = activity.get(pid) ?? { first: event, count: pid === wantedPid ? Infinity : 0 };
    known.count++;
    if (event.actor !== 0) activity.set(pid, known);
  }
  const busiest = [...activity.values()]
    .sort((a, b) => b.count - a.count)
    .slice(0, count)
    .map(({ first }) => first)
    .sort((a, b) => a.actor - b.actor);
  const participants = nodes.flatMap((node): Participant[] => [
    {
      id: node.name,
      name: labelNode(node.index, scenario.outsideNode),
      ...(count > 0 && { note: "others" }),
    },
    ...busiest.filter((first) => first.node === node.index).map((first) => describeProcess(run, node, first)),
  ]);
  const places = new Map(participants.map(({ id }, place) => [id, place]));
  return {
    participants,
    placeOf: (node, serial) =>
      places.get(pidOf(nodes[node], serial)) ?? places.get(nodes[node]?.name ?? "") ?? 0,
  };
}

/** `first` is the oldest of the process's events. */
function describeProcess(run: Run, node: Node, first: TraceRecord): Participant {
  const id = pidOf(node, first.actor);
  const process = findBySerial(node, first.actor);
  const spawnedAs =
    first.kind === EVENT_KIND.spawned && typeof first.payload === "string" ? first.payload : undefined;
  const name = process ? factsOf(node, process).label : (namesOf(run).childName(id) ?? spawnedAs);
  return name === undefined ? { id, name: id } : { id, name, pid: id };
}
