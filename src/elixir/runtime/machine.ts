/**
 * What compiled code shares while it runs. Nothing here outlives a turn of a process.
 *
 * Compiled functions are plain JavaScript functions. To block, or when the JavaScript stack has grown, the innermost one
 * returns `SUSPEND`, and each caller saves its live variables as a frame and returns it too. A tail call saves nothing.
 * Frames are terms, so a waiting process is plain data.
 */

import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";

/** A compiled or native function. That of a closure takes the captured values first. */
export type Code = (...args: Term[]) => Term;

export const SUSPEND: Term = { $: "suspend" };

/** Decides the order of shared operations in a test. `operate` and `receive` return what a native function does. */
export interface Scheduler {
  /** `native` is the function that was called, or its name. */
  operate(native: Code | string, args: Tuple, perform: () => Term): Term;
  receive(wait: (ctx: Context) => Blocking<Term>): Term;
  /** The watched test or callback has failed, with `{kind, reason, stacktrace}`. */
  noteFailure(ctx: Context, failure: Tuple): void;
  /** For one reading of the clock. */
  clockAheadUs(): number;
  /** How long it takes until the signals of all dead processes have arrived. */
  readonly lateNoticesUs: (ctx: Context) => number;
}

interface Machine {
  /** Each call uses some. It bounds the depth of the JavaScript stack and lets other processes run. */
  fuel: number;
  /** The work of this quantum, without the calls of the present slice: see `work.ts`. */
  workNs: number;
  /** How much of the quantum's work has become virtual time. */
  chargedNs: number;
  /** The stack trace entry of the line of the user's code that ran last, or null. */
  at: Term;
  /** The frames that were saved since `SUSPEND` was returned, innermost first: `[site, ...variables]`. */
  frames: Tuple[];
  /** What the process waits for, or undefined when it only ran out of fuel. */
  wait: ((ctx: Context) => Blocking<Term>) | undefined;
  /** Undefined at compile time. */
  context: Context | undefined;
  /** What stands in for it in the body of a module. */
  compilerContext: Context | undefined;
  /** Whether code without a process has asked for one. It may have rescued the error. */
  hasNeededProcess: boolean;
  /** `self()`, which a guard of `receive` also asks for outside the process's turn. */
  self: Term;
  /** Where nodes can be renamed: their names when the process last went on, which a replay must see again. */
  nodeNames: readonly string[] | undefined;
  /** Undefined in an ordinary run, and where the code cannot wait. */
  scheduler: Scheduler | undefined;
}

export const MACHINE: Machine = {
  fuel: 0,
  workNs: 0,
  chargedNs: 0,
  at: null,
  frames: [],
  wait: undefined,
  context: undefined,
  compilerContext: undefined,
  hasNeededProcess: false,
  self: null,
  nodeNames: undefined,
  scheduler: undefined,
};

export function saveFrame(frame: Tuple): Term {
  MACHINE.frames.push(frame);
  return SUSPEND;
}

/** For a native function to return. The generator's result is the function's, and it must use the context that it is given. */
export function waitFor(wait: (ctx: Context) => Blocking<Term>): Term {
  MACHINE.wait = wait;
  return SUSPEND;
}
