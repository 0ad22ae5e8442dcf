/** Describes a process without its pid, so that its counterpart can be found in another run of the same or an edited program. */

import type { Node, Process } from "#beam/kernel/index.ts";
import { processName } from "#beam/world/process-name.ts";
import { readTree } from "#beam/world/read-tree.ts";

export interface ProcessPlace {
  readonly node: string;
  /** As in the tree. It is empty for a process that goes by its pid. */
  readonly name: string;
  /** Present if the name does not identify it: its supervisor's path, or else an empty text. */
  readonly supervisor?: string;
  /** With `supervisor`: how many older processes have the same name there. */
  readonly rank?: number;
}

interface Described {
  readonly process: Process;
  readonly name: string;
  readonly supervisor: string;
}

/** Oldest first. */
function describeAll(node: Node): readonly Described[] {
  const rows = new Map(readTree(node).rows.map((row) => [row.process, row]));
  return node
    .processes()
    .toSorted((a, b) => a.pid.serial - b.pid.serial)
    .map((process) => {
      const row = rows.get(process);
      const name = processName(process, row?.child?.id);
      return { process, name: name.startsWith("#PID<") ? "" : name, supervisor: row?.parentPath ?? "" };
    });
}

export function placeOf(node: Node, process: Process): ProcessPlace {
  const all = describeAll(node);
  const { name = "", supervisor = "" } = all.find((one) => one.process === process) ?? {};
  const namesakes = all.filter((one) => one.name === name);
  if (name !== "" && namesakes.length === 1) return { node: node.name, name };
  const rank = namesakes
    .filter((one) => one.supervisor === supervisor)
    .findIndex((one) => one.process === process);
  return { node: node.name, name, supervisor, rank };
}

export function processAt(nodes: readonly Node[], place: ProcessPlace): Process | undefined {
  const node = nodes.find(({ name, up }) => up && name === place.node);
  const namesakes = (node === undefined ? [] : describeAll(node)).filter(
    ({ name, supervisor }) => name === place.name && supervisor === (place.supervisor ?? supervisor),
  );
  return namesakes[place.rank ?? 0]?.process;
}
