/** The two buttons of the Consensus page: a crash and a partition of the leader, each followed by its repair. */

import type { Action, InputRecord } from "#worker/protocol.ts";
import type { DecisionLog } from "../view/consensus-assigns.ts";

export interface LogAction {
  readonly label: string;
  /** Their times count from the press. Empty while it cannot be pressed. */
  readonly inputs: readonly InputRecord[];
}

export const HEAL = "Heal the network";

const target = "network";
const atOnce = (action: Action): InputRecord => ({ atUs: 0, action });

/** Votes are short and rare, so the button opens one first. */
export function crashAction({ servers, leader, suggestion, hasOpenVote }: DecisionLog): LogAction {
  for (const { name, status } of servers) {
    if (status === "crashed")
      return { label: `Restart ${name}`, inputs: [atOnce({ kind: "restart_node", target: name })] };
    if (status === "paused")
      return { label: `Resume ${name}`, inputs: [atOnce({ kind: "resume_node", target: name })] };
  }
  const label = "Crash the leader";
  if (leader === null) return { label, inputs: [] };
  const crash: Action = { kind: "crash_node", target: leader };
  if (suggestion === null || hasOpenVote) return { label, inputs: [atOnce(crash)] };
  return { label, inputs: [atOnce(suggestion.action), { atUs: suggestion.delayUs, action: crash }] };
}

/** An idle leader would have nothing to lose. Its outgoing links therefore fail first, while a proposal still reaches it. */
export function cutAction({ nodes, leader, suggestion, hasCut }: DecisionLog): LogAction {
  if (hasCut) return { label: HEAL, inputs: [atOnce({ kind: "heal_all", target })] };
  const label = "Cut off the leader";
  if (leader === null || nodes.length < 2) return { label, inputs: [] };
  const partition: Action = { kind: "partition", target, group: [leader] };
  if (suggestion === null) return { label, inputs: [atOnce(partition)] };
  const links = nodes.flatMap((name) => (name === leader ? [] : `${leader}>${name}`));
  return {
    label,
    inputs: [
      atOnce({ kind: "cut_links", target, links }),
      atOnce(suggestion.action),
      { atUs: suggestion.delayUs, action: partition },
    ],
  };
}
