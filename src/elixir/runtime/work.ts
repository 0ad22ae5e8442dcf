/**
 * The virtual time that Elixir code takes, in nanoseconds. The prices are roughly those of the BEAM on a desktop computer.
 *
 * Invariant: only compiled code and native functions count work, and never behind a cache. The functions of `terms/` count none,
 * because observers call them during a turn too.
 */

import type { Context } from "#beam/kernel/index.ts";
import { MACHINE } from "./machine.ts";

/** Calls between two unwindings of the JavaScript stack. */
export const SLICE_FUEL = 1000;
/** After this much work, others get their turn. */
export const QUANTUM_NS = 500_000;

export const COST_NS = {
  call: 5,
  /** A process is scheduled: it starts, gets a message, or goes on after a pause. */
  turn: 400,
  /** On a signal, a name, a timer or a table. */
  operation: 100,
  spawn: 600,
  write: 5_000,
  clock: 40,
  /** A cell of a list, an element of a tuple or a byte, which is only passed or copied. */
  step: 1,
  /** A cell of a list that is built. */
  cell: 3,
  comparison: 10,
  /** Of a map or a table. */
  entry: 30,
  /** A byte that is decoded as Unicode. */
  character: 20,
} as const;

/** An operation after less work than this is not delayed, so that signals usually leave at once. */
const DELAYING_NS = 100_000;

/** Gives the running code a new slice and a new quantum. */
export function beginWork(): void {
  MACHINE.fuel = SLICE_FUEL;
  MACHINE.workNs = 0;
  MACHINE.chargedNs = 0;
}

/** For a native function. At the end of the quantum, the process is preempted at its next call. */
export function countWork(ns: number): void {
  MACHINE.workNs += ns;
  if (MACHINE.workNs >= QUANTUM_NS) MACHINE.fuel = 0;
}

/** For sorting. */
export function countComparisons(items: number): void {
  countWork(items * (32 - Math.clz32(items)) * COST_NS.comparison);
}

/** Since `beginWork`. */
export function workDoneNs(): number {
  return MACHINE.workNs + (SLICE_FUEL - MACHINE.fuel) * COST_NS.call;
}

/** Turns the work so far, and `moreNs`, into virtual time. */
export function chargeWork(ctx: Context, moreNs: number): void {
  const doneNs = workDoneNs();
  ctx.compute((doneNs - MACHINE.chargedNs + moreNs) / 1000);
  MACHINE.chargedNs = doneNs;
}

/** The result of a long computation must not arrive before that has ended. */
export function countOperation(): void {
  if (workDoneNs() - MACHINE.chargedNs >= DELAYING_NS && MACHINE.context !== undefined)
    chargeWork(MACHINE.context, 0);
  countWork(COST_NS.operation);
}
