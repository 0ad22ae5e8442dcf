/**
 * N1: at most one living process per (node, namespace, key) of the registry, and one per local name of a node.
 *
 * The registry is compared after each message its server has handled, local names when there are more or fewer of them
 * or of processes. Two holders show in the list of whom the server watches: both claims are there, whatever the entry
 * says.
 */

import { PROCESS_REGISTRY, readHolders } from "../../../foundation/process-registry/index.ts";
import { type Node, type Pid, Rows } from "../../../kernel/index.ts";
import { censusReaders } from "../census-reader.ts";
import type { Checker } from "../checker.ts";
import { turnsOf } from "../turns.ts";
import { watch } from "../watch.ts";

const joinNames = censusReaders(() => () => true);

export const oneHolder: Checker = {
  id: "one_holder",
  title: "A name has at most one living holder",
  source: "Naming invariant N1",
  create(world) {
    const names = joinNames(world);
    const turns = turnsOf(PROCESS_REGISTRY)(world);
    return watch({
      memory: [names, turns],
      gates: [names.gate, turns.gate],
      look(node, compared) {
        compared();
        return (turns.change ? secondHolder(node) : undefined) ?? (names.change ? misnamed(node) : undefined);
      },
    });
  },
};

function secondHolder(node: Node): string | undefined {
  const holders = new Rows<Pid>();
  for (const [pid, places] of readHolders(node)) {
    if (pid.node === node.index && node.find(pid) === undefined) continue;
    for (const place of places) {
      const other = holders.get(place);
      if (other !== undefined) {
        return `${place.join("/")} on ${node.name} has two living holders: ${other.toString()} and ${pid.toString()}`;
      }
      holders.set(place, pid);
    }
  }
  return undefined;
}

/** A local name whose process is dead, or goes by another name. */
function misnamed(node: Node): string | undefined {
  for (const [name, pid] of node.names) {
    const process = node.find(pid);
    if (process === undefined) return `the name ${name} of ${node.name} is that of a dead process`;
    if (process.name !== name) {
      return `${pid.toString()} holds the name ${name} of ${node.name} and the name ${process.name ?? "none"}`;
    }
  }
  return undefined;
}
