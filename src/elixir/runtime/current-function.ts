/** The function in which another process waits, for `Process.info/2`. */

/**
 * Only under `mabeam elixir` is there `Process.info(pid, :current_function)` for another process. One that waits inside the
 * library may name another function than in Elixir.
 *
 * @difference Processes
 */

import type { Pid, Term } from "../../engine/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";

/** The frames of the call that each process has last waited in, innermost last. They are empty once that call has returned. */
let waitingFrames: WeakMap<Pid, readonly Tuple[]> | undefined;

/** Only scripts ask for the frames, so other runs do not pay for keeping them. */
export function keepWaitingFrames(): void {
  waitingFrames ??= new WeakMap();
}

export function noteWaitingFrames(pid: Pid, frames: readonly Tuple[]): void {
  waitingFrames?.set(pid, frames);
}

/** A site's id begins with its program, its module and its function. */
const SITE = /([^\s:]+) (\S+)\/(\d+)[ #]/;

/** `{module, name, arity}`, or nil for a process that runs no Elixir code, such as an idle server. */
export function findCurrentFunction(pid: Pid): Term {
  const frame = waitingFrames?.get(pid)?.at(-1);
  if (frame === undefined) return null;
  const [, module = "elixir_compiler", name = "__FILE__", arity = 1] = SITE.exec(String(frame[0])) ?? [];
  return [module, name, Number(arity)];
}
