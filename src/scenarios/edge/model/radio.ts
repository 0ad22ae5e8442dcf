/** A device's votes and its messages in protocol sessions. They pass through its role, which pays for each by its size, or drops it. */

import type { Context, Pid, RemoteName, Term } from "#beam/kernel/index.ts";
import type { HookValue } from "#foundation/hooks/index.ts";
import { deliverVote, VOTE_TRANSPORTS } from "#mabeam/agents/core/index.ts";
import type { AgentVote } from "#mabeam/coordination/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import { SESSION_TRANSPORTS } from "#mabeam/protocols/index.ts";
import type { EdgeParameters } from "../feature.ts";
import { budgetOf, sendingMjOf } from "./budgets.ts";
import { type Device, freeMj, meterOf, setBattery, withDevice } from "./device.ts";
import { IGNORES_BATTERY } from "./names.ts";

/** Tag of an agent's `[TRANSMIT, to, message]` to itself. `to` is null for a vote, which goes to the Raft log. */
export const TRANSMIT = "edge_transmit";

export function radioTransports(parameters: EdgeParameters): readonly HookValue[] {
  const take = (ctx: Context, to: Pid | RemoteName | null, message: Term): boolean => {
    const isByRadio = to?.node !== ctx.node && budgetOf(parameters, ctx.node) !== undefined;
    if (isByRadio) ctx.send(ctx.self, [TRANSMIT, to as Term, message]);
    return isByRadio;
  };
  return [
    SESSION_TRANSPORTS.add(take),
    VOTE_TRANSPORTS.add((ctx, vote) => parameters.meteredVotes === true && take(ctx, null, vote)),
  ];
}

/** Whoever has asked repeats the question, so a dropped message is like one that the network has lost. */
export function transmit(
  ctx: Context,
  agent: AgentState,
  device: Device,
  [, to, message]: readonly Term[],
): AgentState {
  const costMj = sendingMjOf(message);
  if (costMj > freeMj(agent) && !ctx.hasDefect(IGNORES_BATTERY))
    return withDevice(agent, { unsentMessages: device.unsentMessages + 1 });
  if (to === null) deliverVote(ctx, message as AgentVote);
  else ctx.send(to as Pid | RemoteName, message);
  const billed = withDevice(agent, { messagesMj: device.messagesMj + costMj });
  return setBattery(ctx, billed, meterOf(agent).batteryMj - costMj);
}
