/**
 * Synchronised switching: a change names the clock tick at which all agents apply it, far enough ahead for every connected node to
 * learn of it in time.
 *
 * Invariant: no agent uses an old version after that tick. A node that has not heard of the change by then has been out of contact
 * for longer than the lease, and its agents have been told to stop.
 */

import type { Context } from "#beam/kernel/index.ts";
import type { Notice, VersionRecord } from "../variables/index.ts";
import {
  type CoordinatorState,
  FRESH_ROW,
  type Freshness,
  revised,
  TICK_US,
  VARIABLES_TABLE,
} from "./coordinator-state.ts";

/** Message of the timer that wakes the server at a switch. */
export const SWITCH = "switch";

/** The tick for a change that is decided now; 0: at once. */
export function switchTick({ args }: CoordinatorState, clockUs: number): number {
  const { alignTicks = 0 } = args;
  return alignTicks === 0 ? 0 : Math.floor(clockUs / TICK_US) + 1 + alignTicks;
}

/** True when agents may use the version, by the clock of this node. */
export function isDue({ tick }: Pick<VersionRecord, "tick">, clockUs: number): boolean {
  return clockUs >= tick * TICK_US;
}

/** Wakes the server at the very moment, not at its next tick. */
export function awaitSwitch(ctx: Context, { variables = [] }: Notice): void {
  const tick = variables[0]?.history.at(-1)?.tick ?? 0;
  const leftUs = tick * TICK_US - ctx.systemTimeUs();
  if (tick > 0 && leftUs > 0) ctx.startTimer(leftUs, ctx.self, SWITCH);
}

/** Tells agents to stop while this node may have missed a switch, and to go on when it has caught up. */
export function holdBack(ctx: Context, state: CoordinatorState): CoordinatorState {
  const { alignTicks = 0 } = state.args;
  if (alignTicks === 0) return state;
  const fresh = ctx.tableGet(VARIABLES_TABLE, FRESH_ROW) as Freshness | undefined;
  const isHeld = fresh === undefined || ctx.now() - fresh.atUs > fresh.leaseUs;
  if (state.locals.every((local) => local.isHeld === isHeld)) return state;
  for (const { pid } of state.locals) ctx.send(pid, ["variables", "hold", isHeld]);
  return revised(state, { locals: state.locals.map((local) => ({ ...local, isHeld })) });
}
