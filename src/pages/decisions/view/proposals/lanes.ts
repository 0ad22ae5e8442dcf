/** The lanes of a proposal's message sequence. */

import type { SessionReading } from "../../../../platform/cluster/index.ts";
import { RAFT_LOG } from "../../../../platform/mabeam/coordination/index.ts";
import { COORDINATOR } from "../../../../platform/mabeam/protocols/index.ts";
import type { Lane, Voter } from "./assigns.ts";
import { successorsIn } from "./highlights.ts";

const ROLE_OF_RECEIVER: Readonly<Record<string, string>> = { delegate: "representative" };
const ROLE_OF_SENDER: Readonly<Record<string, string>> = { "pre-prepare": "primary", "new-view": "primary" };

export function lanesOf({ protocol, messages }: SessionReading, voters: readonly Voter[]): readonly Lane[] {
  const roles = new Map<string, string>();
  for (const { from, to, kind } of messages) {
    const [sender, receiver] = [ROLE_OF_SENDER[kind], ROLE_OF_RECEIVER[kind]];
    if (sender !== undefined) roles.set(from, sender);
    if (receiver !== undefined) roles.set(to, receiver);
  }
  for (const agent of successorsIn(messages)) roles.set(agent, "new representative");
  const agents = voters.map(({ agent, fault }): Lane => {
    const note = [roles.get(agent), fault].filter(Boolean).join(", ") || undefined;
    return { id: agent, label: agent, note, tone: fault === null ? undefined : "warning" };
  });
  const hub =
    protocol === "majority" ? { id: RAFT_LOG, label: "Raft log" } : { id: COORDINATOR, label: "Coordinator" };
  return [{ ...hub, note: undefined, tone: undefined }, ...agents];
}
