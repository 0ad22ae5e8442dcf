/**
 * Checks that no process is unaccounted for: whenever the node is quiescent, the live count equals the spawns minus the exits that
 * the keepers have seen. This also implies that a dead keeper leaves no unlinked resident behind.
 */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { censusOf } from "#beam/world/checkers/census-reader.ts";
import type { Checker, RunningChecker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { type KeeperState, keeperName } from "./million-town.ts";

/** Named processes beside the keepers. */
const FIXED = ["root", "houses", "districts", "builder", "crier"];
/** The minimum interval between two counts, each of which reads all keepers. */
const EVERY_US = 10_000;

export const nobodyLost: Checker = {
  id: "nobody_lost",
  title: "Process accounting: live processes equal those spawned minus those that exited.",
  source: "Erlang reference manual, links: linked processes exit together",
  create: createCount,
};

function createCount(): RunningChecker {
  const nextUs = new Cell(0);
  const counted = new Cell(-1);
  return watch({
    memory: [nextUs, counted],
    look(node, compared) {
      if (node.nowUs < nextUs.value || node.arrivals.length > 0 || node.ready.length > 0) return undefined;
      if (censusOf(node) === counted.value) return undefined;
      nextUs.value = node.nowUs + EVERY_US;
      const expected = node.up ? expectedCount(node) : undefined;
      if (expected === undefined) return undefined;
      counted.value = censusOf(node);
      compared();
      if (expected === node.processCount) return undefined;
      return `${node.processCount} processes are alive on ${node.name}, but the keepers count ${expected}`;
    },
  });
}

/** Undefined while a keeper's counts are out of date, because it is suspended or still starting. */
function expectedCount(node: Node): number | undefined {
  let expected = 1;
  for (const name of FIXED) if (node.names.has(name)) expected++;
  for (let district = 1; ; district++) {
    const pid = node.names.get(keeperName(district));
    if (pid === undefined) break;
    const keeper = node.find(pid);
    const server = keeper === undefined ? undefined : serverStateOf(keeper);
    if (keeper === undefined || server === undefined || keeper.mailboxLength > 0) return undefined;
    const { born, died } = server.state as KeeperState;
    expected += 1 + born - died;
  }
  return expected;
}
