/** The page's commands to the Raft servers, and why one may have no recipient. */
import type { Action } from "../../../../host/protocol.ts";

export const NO_ORDERS = "No Raft server is running";

export const ALIGN_TIMERS: Action = { kind: "align_timers", target: "network" };

export function campaignOrder(server: string): Action {
  return { kind: "campaign", target: server };
}

export function transferOrder(server: string): Action {
  return { kind: "transfer_leadership", target: server };
}

/** The two nodes of a link, the smaller first. */
export function linkOf(a: string, b: string): string {
  return Number(a.slice(1)) < Number(b.slice(1)) ? `${a}-${b}` : `${b}-${a}`;
}
