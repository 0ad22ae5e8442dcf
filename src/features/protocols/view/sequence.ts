/** The lanes and phases of a session's message sequence. */

import type { Node } from "../../../engine/kernel/index.ts";
import { type Phase, RAFT_LOG } from "../../../platform/mabeam/coordination/index.ts";
import { quorumSize } from "../../../platform/mabeam/pbft/index.ts";
import { COORDINATOR, readBehaviour } from "../../../platform/mabeam/protocols/index.ts";
import type { SessionReading } from "../../platform/index.ts";
import type { Lane } from "./assigns.ts";

const ROLE_OF_RECEIVER: Readonly<Record<string, string>> = { delegate: "representative" };
const ROLE_OF_SENDER: Readonly<Record<string, string>> = { "pre-prepare": "primary", "new-view": "primary" };

export function lanesOf(
  nodes: readonly Node[],
  { protocol, votes, messages }: SessionReading,
): readonly Lane[] {
  const roles = new Map<string, string>();
  for (const { from, to, kind } of messages) {
    const [sender, receiver] = [ROLE_OF_SENDER[kind], ROLE_OF_RECEIVER[kind]];
    if (sender !== undefined) roles.set(from, sender);
    if (receiver !== undefined) roles.set(to, receiver);
  }
  const agents = votes.map(({ agent }): Lane => {
    const behaviour = readBehaviour(nodes, agent);
    const notes = [roles.get(agent), behaviour === "correct" ? undefined : `now ${behaviour}`];
    const note = notes.filter((one) => one !== undefined).join(", ") || undefined;
    return { id: agent, label: agent, note, tone: behaviour === "correct" ? undefined : "warning" };
  });
  const hub =
    protocol === "majority" ? { id: RAFT_LOG, label: "Raft log" } : { id: COORDINATOR, label: "Coordinator" };
  return [{ ...hub, note: undefined, tone: undefined }, ...agents];
}

/** Those that the coordinator has reported, and those that it does not see: a plain vote, and PBFT's among the replicas. */
export function phasesOf(session: SessionReading): readonly Phase[] {
  const { protocol, phases, messages, votes, openedUs } = session;
  if (protocol === "majority") {
    const startUs = openedUs ?? messages[0]?.sentUs ?? 0;
    return [{ label: "Vote", startUs, reached: session.for, needed: session.needed, unit: "in favour" }];
  }
  const quorum = quorumSize(votes.length);
  const needs = [
    ["Prepare", quorum - 1],
    ["Commit", quorum],
    ["View-change", quorum],
  ] as const;
  const amongReplicas = needs.flatMap(([label, needed]): Phase[] => {
    const sent = messages.filter(({ kind }) => kind === label.toLowerCase());
    const reached = new Set(sent.map(({ from }) => from)).size;
    return sent[0] === undefined
      ? []
      : [{ label: label.replace("-", " "), startUs: sent[0].sentUs, reached, needed, unit: "sent" }];
  });
  return [...phases, ...amongReplicas].sort((a, b) => a.startUs - b.startUs);
}
