/** What one process may learn about another of its node (erlang:process_info/2). */

import { assert } from "../base/index.ts";
import { listEffects } from "./effect-trace.ts";
import { findWaitingPlace } from "./frame.ts";
import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import { Pid, type Term } from "./term.ts";
import { stateBytes } from "./term-size.ts";

/** The size of a new process on the BEAM. */
const EMPTY_PROCESS_BYTES = 2624;

function statusOf(process: Process, node: Node): Term {
  if (process === node.running || process.busy) return "running";
  if (process.suspensions > 0) return "suspended";
  return process.queued ? "runnable" : "waiting";
}

const messagesOf = (process: Process): Term[] => process.mail().map(({ body }) => body);

const ITEMS = {
  registered_name: (process) => process.name ?? null,
  parent: (process) => process.parent ?? null,
  status: statusOf,
  trap_exit: (process) => process.trapExit,
  message_queue_len: (process) => process.mailboxLength,
  messages: messagesOf,
  links: (process) => process.linkedPids(),
  monitors: (process, node) =>
    process.monitored().map((to) => {
      if (typeof to === "string") return [to, node.localName];
      return to instanceof Pid ? to : [to.name, node.peerName(to.node)];
    }),
  monitored_by: (process) => process.watchers().map(({ owner }) => owner),
  memory: (process) =>
    EMPTY_PROCESS_BYTES + stateBytes([process.state, process.frame?.input, messagesOf(process)]),
  /** Its turns so far. */
  reductions: (process) => process.handled,
  /** The effects of the last process that it has spawned with `isTraced`. */
  traced_effects: ({ pid }, node) => listEffects(node, pid),
  /** The function that it was spawned with or has last become, with its arguments. Null in a loop. */
  entry: ({ frame }) =>
    frame?.entry === undefined ? null : [frame.entry.module, frame.entry.fn, frame.input],
  /** The module that it was spawned in, and its label. */
  origin: ({ entry, label }) => [entry.module, label],
  waiting_at: (process, node) => findWaitingPlace(node, process),
} as const satisfies Record<string, (process: Process, node: Node) => Term>;

export type ProcessInfoItem = keyof typeof ITEMS;

export function processInfo(node: Node, pid: Pid, item: ProcessInfoItem): Term {
  // An inherited item, such as `constructor`, would return the process itself.
  assert(Object.hasOwn(ITEMS, item), "processInfo takes one of its items, such as status");
  const process = pid.node === node.index ? node.find(pid) : undefined;
  return process === undefined ? undefined : ITEMS[item](process, node);
}
