/** Each node's view of the cluster's shared state: registered names, lock queues and counters. */

import { nodeName } from "../../../../engine/base/index.ts";
import type { ServicesReading } from "../../../../platform/foundation/checkers/index.ts";
import type { ClusterSection, ClusterShare } from "./cluster-assigns.ts";

export interface Sharer {
  readonly name: string;
  readonly services: ServicesReading;
}

/** The non-empty sections. `locks` accumulates the locks seen so far, so that an idle lock keeps its row. */
export function sectionsOf(sharers: readonly Sharer[], locks: Set<string>): readonly ClusterSection[] {
  for (const { services } of sharers) for (const { name } of services.claims ?? []) locks.add(name);
  const sections: readonly ClusterSection[] = [
    { title: "Registered names", hint: "as seen by each node", rows: rowsOf(sharers, namesOf) },
    {
      title: "Lock holder",
      hint: "with its fencing token; larger is newer",
      rows: rowsOf(sharers, turnsOf, locks),
    },
    {
      title: "Replicated counters",
      hint: "each node's current value",
      rows: rowsOf(sharers, countsOf),
    },
  ];
  return sections.filter(({ rows }) => rows.length > 0);
}

type Cells = readonly (readonly [row: string, cell: ClusterShare])[];

/** One row per thing that any node knows of, by its name. */
function rowsOf(
  sharers: readonly Sharer[],
  cellsOf: (services: ServicesReading) => Cells,
  known: Iterable<string> = [],
) {
  const rows = new Map<string, Record<string, ClusterShare>>(Array.from(known, (row) => [row, {}]));
  for (const { name, services } of sharers) {
    for (const [row, cell] of cellsOf(services)) {
      const cells = rows.get(row) ?? {};
      cells[name] = cell;
      rows.set(row, cells);
    }
  }
  return Array.from(rows, ([id, cells]) => ({ id, cells })).sort((a, b) => (a.id < b.id ? -1 : 1));
}

function namesOf({ names }: ServicesReading): Cells {
  return (names ?? []).map(({ key, node, isOwn }) => [
    key,
    { text: nodeName(node), label: isOwn ? key : null, isHere: isOwn },
  ]);
}

function turnsOf({ claims }: ServicesReading): Cells {
  return (claims ?? []).map(({ name, phase, token }) => {
    const isHere = phase === "held";
    if (isHere) return [name, { text: `holder, ${token}`, label: `holds ${name}, token ${token}`, isHere }];
    const [text, verb] = phase === "ending" ? ["releasing", "releases"] : ["waiting", "waits for"];
    return [name, { text, label: `${verb} ${name}`, isHere }];
  });
}

function countsOf({ counters }: ServicesReading): Cells {
  return (counters ?? []).map(({ name, value }) => [
    name,
    { text: String(value), label: `${name} = ${value}`, isHere: false },
  ]);
}
