/**
 * N1: at most one living process per (node, namespace, key) of the registry, and one per local name of a node.
 *
 * The registry is checked whenever its server records a claim. Local names are checked when their number changes or a process
 * dies. A duplicate is visible in the list of processes that the server monitors, which has both claims whatever the entry says.
 */

import { type Node, type Pid, Rows } from "#beam/kernel/index.ts";
import { censusReaders } from "#beam/world/checkers/census-reader.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { type Finding, findings, slotsOf } from "#beam/world/checkers/findings.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { HOLDERS_TABLE, PROCESS_REGISTRY, readHolders } from "../../registry/index.ts";

const joinMisnamed = censusReaders({ after: "dirty", hasBirths: false }, () => findings(findMisnamed));

export const oneHolder: Checker = {
  id: "one_holder",
  title: "Unique registration: a name belongs to at most one live process.",
  source: "Naming invariant N1",
  create(world) {
    const names = joinMisnamed(world);
    const claims = claimDetector();
    return watch({
      memory: [names],
      subscriptions: [names.subscription, { detector: claims, changeBits: 1 }],
      comparer: names,
      look: (node) => (claims.change ? secondHolder(node) : undefined) ?? names.change,
    });
  },
};

/** Only a put can create a second holder. A restored table is a different object, and is checked again. */
function claimDetector(): ChangeDetector {
  const seen: { readonly table: unknown; readonly puts: number | undefined }[] = [];
  return {
    after: { server: PROCESS_REGISTRY },
    change: undefined,
    lookAt({ tables, index }) {
      const table = tables.get(HOLDERS_TABLE);
      const puts = table?.puts;
      if (table === seen[index]?.table && puts === seen[index]?.puts) return 0;
      seen[index] = { table, puts };
      this.change = true;
      return 1;
    },
  };
}

function findMisnamed(node: Node): Finding<string | undefined> {
  const { size } = node.names;
  return {
    value: misnamed(node),
    slots: slotsOf(node.names.values()),
    isChangedBy: ({ name }) => name !== undefined,
    holds: () => node.names.size === size,
  };
}

function secondHolder(node: Node): string | undefined {
  const holders = new Rows<Pid>();
  for (const [pid, places] of readHolders(node)) {
    if (pid.node === node.index && node.find(pid) === undefined) continue;
    for (const place of places) {
      const other = holders.get(place);
      if (other !== undefined) {
        return `${place.join("/")} on ${node.name} is registered to two live processes: ${other.toString()} and ${pid.toString()}`;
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
    if (process === undefined) return `the name ${name} on ${node.name} belongs to a dead process`;
    if (process.name !== name) {
      return `${pid.toString()} holds the name ${name} of ${node.name} and the name ${process.name ?? "none"}`;
    }
  }
  return undefined;
}
