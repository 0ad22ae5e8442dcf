/** Counting time in ticks: how long proposals have been open under this leader, how long nodes have been silent. */

import { agentsUp } from "../variables/index.ts";
import { type CoordinatorState, NO_TICKS, revised } from "./coordinator-state.ts";

/** The state one tick later. */
export function counted(
  state: CoordinatorState,
  self: number,
  connected: readonly number[],
): CoordinatorState {
  const tick = state.tick + 1;
  if (!state.isLeader) return revised(state, { tick, openTicks: NO_TICKS, silentTicks: NO_TICKS });
  const { view } = state;
  const openTicks = view.proposals
    .filter(({ state: is }) => is === "open")
    .map(({ id }) => [id, (state.openTicks[id] ?? 0) + 1] as const);
  const silent = agentsUp(view)
    .filter(({ node }) => node !== self && !connected.includes(node))
    .map(({ node }) => [node, (state.silentTicks[node] ?? 0) + 1] as const);
  return revised(state, { tick, openTicks: ticksOf(openTicks), silentTicks: ticksOf(silent) });
}

function ticksOf(counted: readonly (readonly [subject: string | number, ticks: number])[]): typeof NO_TICKS {
  return counted.length === 0 ? NO_TICKS : Object.fromEntries(counted);
}
