/** The roster: which agents the cluster has and what the user wants of each. Part of the replicated state. */

import { childOf, type Placement, type PlacementState } from "#foundation/distributed-supervision/index.ts";
import type { VariablesState, VariableValue } from "../variables/index.ts";
import type { AgentStatus } from "./core/index.ts";

export type Member = {
  readonly agent: string;
  /** Position in the roster. It selects the agent's shard of the data. */
  readonly index: number;
  /** The node it runs on whenever that is up. */
  readonly home: number;
  readonly desired: "running" | "suspended" | "stopped" | "retired";
};

/** A change that a user proposed and the log refused. The variables' own state keeps no trace of it. */
export type RefusedChange = {
  readonly variable: string;
  readonly value: VariableValue;
  /** How many proposals had been opened before. */
  readonly opened: number;
};

/** Everything the Raft log replicates. Retired agents stay in the roster, so that no name is used twice. */
export type TeamState = VariablesState & {
  readonly roster: readonly Member[];
  readonly placement: PlacementState;
  /** The newest ones, oldest first. */
  readonly refused: readonly RefusedChange[];
};

/** Bounds the roster, retired agents included. */
export const MEMBERS_MAX = 250;

export function agentName(index: number): string {
  return `agent_${String(index + 1).padStart(2, "0")}`;
}

export function memberOf(roster: readonly Member[], agent: string): Member | undefined {
  return roster.find((member) => member.agent === agent);
}

/** The status as far as the log knows it; whether the process is alive at this instant is known only on its node. */
export function statusOf({ placement }: TeamState, member: Member): AgentStatus | "retired" {
  return statusAt(member, childOf(placement, member.agent));
}

function statusAt({ desired }: Member, child: Placement | undefined): AgentStatus | "retired" {
  if (desired === "retired") return child === undefined ? "retired" : "retiring";
  if (child === undefined) return "stopped";
  switch (child.status) {
    case "stopping":
      return "stopping";
    case "given_up":
      return "failed";
    case "unplaced":
      return "registered";
    case "moving":
      return "migrating";
    case "placed":
      return desired;
  }
}
