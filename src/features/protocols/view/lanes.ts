/** The lanes of a session's message sequence. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { SessionReading } from "../../../platform/cluster/index.ts";
import { RAFT_LOG } from "../../../platform/mabeam/coordination/index.ts";
import { COORDINATOR, readBehaviour } from "../../../platform/mabeam/protocols/index.ts";
import type { Lane } from "./assigns.ts";
import { successorsIn } from "./highlights.ts";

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
  for (const agent of successorsIn(messages)) roles.set(agent, "new representative");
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
