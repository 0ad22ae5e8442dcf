/**
 * Checkers that look at the supervision trees of a node whenever processes have come or gone there and the node has
 * come to rest: nothing arriving, nobody ready, no supervisor in the middle of a turn. The tree is read once for all of them.
 */

import { type Node, Pid, type Process } from "../../../kernel/index.ts";
import { readTree, supervisorsOf, type Tree } from "../../readings/tree.ts";
import { censusReaders, NOT_YET } from "../census-reader.ts";
import type { Checker } from "../checker.ts";
import { watch } from "../watch.ts";

export interface TreeRule {
  readonly id: string;
  readonly title: string;
  readonly source: string;
  /** What is wrong with the tree, or undefined. */
  readonly problem: (node: Node, tree: Tree) => string | undefined;
}

/** A tree, and the states of the supervisors it was read from. */
interface Reading {
  readonly node: Node;
  readonly tree: Tree;
  readonly states: readonly unknown[];
}

/** The trees of a node that has come to rest with other processes than before. */
const settledTrees = censusReaders<Tree>(() => {
  // No memory of a checker: whether a reading still holds is seen from the node alone.
  const readings: Reading[] = [];
  return (node) => {
    if (node.arrivals.length > 0 || node.ready.length > 0) return NOT_YET;
    const supervisors = supervisorsOf(node);
    if (supervisors.some(isOccupied)) return NOT_YET;
    const last = readings[node.index];
    if (!node.up) return undefined;
    if (last?.node === node && stillHolds(last, supervisors)) return last.tree;
    const tree = readTree(node);
    readings[node.index] = { node, tree, states: supervisors.map(({ state }) => state) };
    return tree;
  };
});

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

/** Most processes that come and go are nobody's children. */
function stillHolds({ node, tree, states }: Reading, supervisors: readonly Process[]): boolean {
  if (supervisors.length !== states.length || supervisors.some(({ state }, i) => state !== states[i]))
    return false;
  return tree.rows.every(({ process, child }) => {
    const pid = process?.pid ?? child?.pid;
    return !(pid instanceof Pid) || node.find(pid) === process;
  });
}

function isOccupied({ busy, suspensions, isHandling }: Process): boolean {
  return busy || suspensions > 0 || isHandling;
}
