/** Finds the children that the distributed supervisor has just restarted. It reads start events, because a lost node reports no exits. */

import { eventsOfNames } from "../../../analysis/run/event-index.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { nodeName, SECOND_US } from "../../../engine/base/index.ts";
import { Pid } from "../../../engine/kernel/index.ts";
import type { Failover, Move } from "../../../host/assigns/supervision.ts";

const SHOWN_US = 30 * SECOND_US;
/** Starts this close together belong to one failover. */
const TOGETHER_US = 2 * SECOND_US;

export function readFailover({ domain, crashes, world }: Run): Failover | undefined {
  const nodes = new Map<string, string>();
  let moves: (Move & { readonly atUs: number })[] = [];
  for (const { data, node, atUs } of eventsOfNames(domain, "placement.copy_started")) {
    const [child, to] = [String(data.id), nodeName(node)];
    const from = nodes.get(child);
    nodes.set(child, to);
    if (from === undefined || world.nowUs - atUs >= SHOWN_US + TOGETHER_US) continue;
    // A restart on the same node is shown with its crash, not as a failover.
    if (from === to && data.pid instanceof Pid && crashes.nameOf(data.pid) !== undefined) continue;
    const others = moves.filter((move) => move.child !== child && atUs - move.atUs < TOGETHER_US);
    moves = [...others, { child, pid: String(data.pid), from, to, atUs }];
  }
  const atUs = moves.at(-1)?.atUs;
  return atUs === undefined || world.nowUs - atUs >= SHOWN_US ? undefined : { atUs, moves };
}
