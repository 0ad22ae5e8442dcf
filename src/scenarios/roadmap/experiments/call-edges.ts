/** Counts blocking calls in the kernel, by caller and callee. The platform's own metrics play no part. */

import type { Process } from "#beam/kernel/index.ts";
import { serverModuleOf } from "#beam/otp/index.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import type { ObservedRun } from "../criteria/criterion.ts";

interface CallEdge {
  readonly caller: string;
  /** `NO_ANSWER` where the wait ended by its time limit, as that for the simulated data service does. */
  callee: string;
}

export const NO_ANSWER = "no answer";

/** Processes of one kind, such as all agents or all helpers of Comms, count as one caller or callee. */
function kindOf(process: Process): string {
  const module = serverModuleOf(process);
  return module === LEARNER ? "agent" : (process.name ?? module ?? process.label);
}

/** A call is any process, named or not, that begins to wait for a particular message. Its callee is whoever ends the wait. */
export function watchCalls({ run: { world } }: ObservedRun): readonly CallEdge[] {
  const calls: CallEdge[] = [];
  const open = new Map<Process, { readonly wait: unknown; readonly call: CallEdge }>();
  // By node and serial. A sender may have ended by the time that its message is handled.
  const kinds = new Map<string, string>();
  world.observer = (node) => {
    const process = node.ran;
    if (process === undefined) return;
    kinds.set(`${node.index}.${process.pid.serial}`, kindOf(process));
    const waiting = process.frame?.waiting;
    const wait = waiting?.ref ?? waiting?.match ?? waiting?.tag;
    const last = open.get(process);
    if (last?.wait === wait) return;
    const message = last && node.trace.read(node.currentSeq);
    if (last && message) last.call.callee = kinds.get(`${message.peerNode}.${message.peer}`) ?? NO_ANSWER;
    open.delete(process);
    if (wait === undefined) return;
    const call = { caller: kindOf(process), callee: NO_ANSWER };
    calls.push(call);
    open.set(process, { wait, call });
  };
  return calls;
}
