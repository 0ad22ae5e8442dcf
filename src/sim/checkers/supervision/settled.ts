/**
 * Checkers that look at the supervision trees of a node whenever processes have come or gone there and the node has
 * come to rest: nothing arriving, nobody ready, no supervisor in the middle of a turn. The tree is read once for all of them.
 */

import type { Node, Process } from "../../../kernel/index.ts";
import { readSupervisor } from "../../../otp/index.ts";
import { readTree, type Tree } from "../../readings/tree.ts";
import { censusReaders } from "../census.ts";
import type { Checker } from "../checker.ts";
import { watch } from "../watch.ts";

export interface TreeRule {
  readonly id: string;
  readonly title: string;
  readonly source: string;
  /** What is wrong with the tree, or undefined. */
  readonly problem: (node: Node, tree: Tree) => string | undefined;
}

/** The trees of a node that has come to rest with other processes than before. */
const settledTrees = censusReaders(isAtRest, (node) => (node.up ? readTree(node) : undefined));

export function treeChecker({ id, title, source, problem }: TreeRule): Checker {
  return {
    id,
    title,
    source,
    create(world) {
      const trees = settledTrees(world);
      return watch({
        memory: [trees],
        gates: [trees.gate],
        look(node, compared) {
          const tree = trees.change;
          if (tree === undefined) return undefined;
          compared();
          return problem(node, tree);
        },
      });
    },
  };
}

/** Nothing is about to happen at this instant, and no supervisor is in the middle of starting or stopping somebody. */
function isAtRest(node: Node): boolean {
  if (node.arrivals.length > 0 || node.ready.length > 0) return false;
  for (const process of node.slots) {
    if (process !== undefined && isOccupied(process) && readSupervisor(process) !== undefined) return false;
  }
  return true;
}

function isOccupied({ busy, suspensions, isHandling }: Process): boolean {
  return busy || suspensions > 0 || isHandling;
}
