/** Reads lanes for observers: their recorded metrics and the current contents of their mailboxes. */

import type { Node } from "#beam/kernel/index.ts";
import { backlogAfter, lossShare, meanWaitUs } from "#beam/numeric/index.ts";
import type { Lane, LanePlan } from "../model/lane.ts";
import { LANES } from "../model/lane-table.ts";

export interface LaneReading extends Lane {
  readonly node: string;
  /** The station's pid; undefined while it is down. */
  readonly pid: string | undefined;
  /** Calls in its mailbox, without the one it works on. */
  readonly waiting: number;
  /** How long the oldest of them has waited; 0 if the mailbox is empty. */
  readonly oldestUs: number;
  /** Those of them whose callers have timed out. */
  readonly abandoned: number;
}

/** In the order in which the lanes were opened; empty in a world without any. */
export function readLanes(nodes: readonly Node[]): readonly LaneReading[] {
  const readings: LaneReading[] = [];
  for (const node of nodes) {
    const rows = node.tables.get(LANES)?.rows;
    if (rows === undefined) continue;
    for (const [, row] of rows) readings.push(readingOf(node, row as unknown as Lane));
  }
  return readings;
}

function readingOf(node: Node, lane: Lane): LaneReading {
  const pid = node.names.get(lane.plan.name);
  const process = pid === undefined ? undefined : node.find(pid);
  const mailbox = process?.mailbox;
  const waiting = mailbox?.length ?? 0;
  const oldestUs = waiting === 0 ? 0 : node.nowUs - (mailbox?.atUs(0) ?? node.nowUs);
  const { timeoutUs } = lane.plan;
  let abandoned = 0;
  if (timeoutUs > 0)
    while (abandoned < waiting && node.nowUs - (mailbox?.atUs(abandoned) ?? 0) >= timeoutUs) abandoned++;
  return { ...lane, node: node.name, pid: pid?.toString(), waiting, oldestUs, abandoned };
}

/** The lane itself notices a dropped message only when it serves a later one, a whole wait afterwards. */
export function lostIn({ plan, sent, served, waiting, lost }: LaneReading): number {
  const isShedding = plan.policy === "drop" || plan.policy === "drop_oldest";
  return isShedding ? Math.max(lost, sent - served - waiting) : lost;
}

/** The theoretical queue length and wait of an unbounded lane, `atUs` after its first call. */
export function expectedLane(
  { ratePerSecond, serviceUs, byChance }: LanePlan,
  atUs: number,
): { readonly waiting: number; readonly waitUs: number } {
  const excess = lossShare(ratePerSecond, serviceUs);
  // In overload, the call being served is the n-th to arrive, where n is the number served so far.
  if (excess > 0) return { waiting: backlogAfter(ratePerSecond, serviceUs, atUs), waitUs: excess * atUs };
  const waitUs = byChance ? meanWaitUs(ratePerSecond, serviceUs) : 0;
  return { waiting: (ratePerSecond * waitUs) / 1_000_000, waitUs };
}
