/** The process state of a gen_statem, and how observers read it without sending a message. */

import type { Pid, Process, Ref, Term } from "../../kernel/index.ts";
import { serverStateOf } from "../gen-server/server-state.ts";
import type { StatemEvent, TimeoutType } from "./statem-results.ts";

/** Name of the behaviour's module and of the loop all gen_statems run. */
export const GEN_STATEM = "gen_statem";

/** A running timeout. One without a timer is due as soon as the event queue is empty. */
export type SetTimeout = {
  readonly type: TimeoutType;
  readonly timer: Ref | undefined;
  readonly content: Term;
};

/** State of the loop process: plain data. */
export type StatemState = {
  readonly module: string;
  /** The process whose exit signal stops the machine; undefined after an unlinked start. */
  readonly parent: Pid | undefined;
  readonly state: Term;
  readonly data: Term;
  /** Events put off until the state changes, oldest first. */
  readonly postponed: readonly StatemEvent[];
  /** At most one of each type; between two messages all have timers. */
  readonly timeouts: readonly SetTimeout[];
};

/** Module, state and data of a gen_statem; undefined for other processes and for one that is still in `init`. */
export function statemStateOf(process: Process): StatemState | undefined {
  return process.loop?.name === GEN_STATEM ? (process.state as StatemState) : undefined;
}

/** The callback module of a gen_server or a gen_statem, and its state as `sys.getState` returns it. */
export function callbackStateOf(process: Process): ReturnType<typeof serverStateOf> {
  const machine = statemStateOf(process);
  if (machine === undefined) return serverStateOf(process);
  return { module: machine.module, state: [machine.state, machine.data] };
}
