/** The messages between agents, load balancers, pool managers and the orchestrator's tasks. Each travels as `[WORKLOAD, message]`. */

import {
  type Context,
  isTagged,
  type Pid,
  type Ref,
  type RemoteName,
  type Term,
} from "#beam/kernel/index.ts";
import { connectedMembers } from "#mabeam/platform/index.ts";
import type { Report } from "./directory.ts";
import type { Job } from "./jobs.ts";
import type { Command } from "./machine.ts";
import { WORKLOAD } from "./names.ts";

/** One attempt at a job. `ticket` is unique within `balancer`. */
export type Assignment = { readonly balancer: Pid; readonly ticket: number; readonly job: Job };

export type Message =
  /** Timers are numbered, so that a duplicate cannot start a second chain of them. */
  | { readonly is: "tick" | "arrival"; readonly serial: number }
  | { readonly is: "assign" | "recall" | "computed"; readonly assignment: Assignment }
  | { readonly is: "report"; readonly report: Report }
  | {
      readonly is: "completed";
      readonly ticket: number;
      readonly loss: number | null;
      readonly report: Report;
    }
  | { readonly is: "returned"; readonly ticket: number; readonly report: Report }
  | { readonly is: "poll"; readonly replyTo: Ref }
  | { readonly is: "submit"; readonly command: Command }
  | { readonly is: "wake" | "leak" };

/** What a user asks of the pool manager. */
export type Request =
  Extract<Command, { verb: "configure" | "pin" | "policy" }> | { readonly verb: "compare" };

export function envelope(message: Message): Term {
  return [WORKLOAD, message];
}

export function messageIn(term: Term): Message | undefined {
  return isTagged(term, WORKLOAD) ? (term[1] as Message) : undefined;
}

export function tell(ctx: Context, to: Pid | RemoteName, message: Message): void {
  ctx.send(to, envelope(message));
}

export function tellSelfAfter(ctx: Context, us: number, message: Message): void {
  ctx.sendAfter(Math.round(us), ctx.self, envelope(message));
}

/** The server of this name on this node, and on every node that is connected. */
export function onEveryNode(ctx: Context, name: string): readonly RemoteName[] {
  return [ctx.node, ...connectedMembers(ctx)].map((node) => ({ name, node }));
}
