/**
 * A console line can put any term into any mailbox or state. From the first one on, a JavaScript exception is therefore no
 * proof of a programming error: it crashes the process that throws it, and an observer skips what it cannot read.
 * A checker is excused only once there is data that came from the console.
 */

import { isConsoleProcess, type Node, type Process } from "../kernel/index.ts";
import { isSupervisor } from "../otp/index.ts";
import type { InputRecord } from "./faults/action.ts";

interface Moment {
  readonly nowUs: number;
  readonly inputs: readonly InputRecord[];
}

export function hasConsoleInput({ nowUs, inputs }: Moment): boolean {
  return inputs.some(({ atUs, action }) => atUs <= nowUs && String(action.kind) === "console");
}

/** For observers: the result of `read`, or undefined if it throws after a console line. */
export function tryReading<T>(world: Moment, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (hasConsoleInput(world)) return undefined;
    throw error;
  }
}

/**
 * Whether a checker that threw after an event on `node` may have met a state that the console made. A checker may read any
 * node, and a changed state spreads by messages, so a change anywhere counts. A server that the console only started counts
 * where checkers find it: in its own turn, by its name, or as a supervisor.
 */
export function mayHaveReadConsoleData(nodes: readonly Node[], node: Node): boolean {
  const isFound = (process: Process): boolean =>
    isConsoleProcess(process.pid) &&
    process.loop !== undefined &&
    (process === node.ran || process.name !== undefined || isSupervisor(process));
  return nodes.some((one) => one.isChangedByConsole || one.processes().some(isFound));
}
