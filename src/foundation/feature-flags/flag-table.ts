/**
 * A node's feature flags, in a table that any process reads without a message.
 *
 * Invariant: in a scenario whose code lacks the flag server, nothing here makes a system call, so a check of a flag
 * leaves its hash unchanged.
 */

import { type Context, isTagged, type Node, type Pid, type Term } from "#beam/kernel/index.ts";

/** Name of the table, of the server's module and of its process. */
export const FEATURE_FLAGS = "feature_flags";

/** A flag is a boolean. A number is a label that travels with the flags, such as a release. */
export type FlagValue = boolean | number;
export type FlagValues = Readonly<Record<string, FlagValue>>;

const FLAGS_CHANGED = "flags_changed";
const SUBSCRIBERS = "$subscribers";

function isInstalled(ctx: Context): boolean {
  return ctx.code.get(FEATURE_FLAGS) !== undefined && ctx.tableExists(FEATURE_FLAGS);
}

/** False where no flags are installed. Guard new behaviour with it. */
export function isFlagOn(ctx: Context, id: string): boolean {
  return isInstalled(ctx) && ctx.tableGet(FEATURE_FLAGS, id) === true;
}

/** False where no flags are installed. Guard legacy behaviour with it. */
export function isFlagOff(ctx: Context, id: string): boolean {
  return isInstalled(ctx) && ctx.tableGet(FEATURE_FLAGS, id) === false;
}

/** The value of a flag or a label; undefined where it is not set. */
export function flagValue(ctx: Context, id: string): FlagValue | undefined {
  return isInstalled(ctx) ? (ctx.tableGet(FEATURE_FLAGS, id) as FlagValue | undefined) : undefined;
}

/** From now on the caller gets a message after each change on its node; see `changedFlags`. Ends with the process. */
export function subscribeToFlags(ctx: Context): void {
  if (!isInstalled(ctx)) return;
  const others = subscribers(ctx).filter((pid) => pid !== ctx.self);
  ctx.tablePut(FEATURE_FLAGS, SUBSCRIBERS, [...others, ctx.self]);
}

/** The new values of the flags that changed, or undefined if the message is about something else. */
export function changedFlags(message: Term): FlagValues | undefined {
  return isTagged(message, FLAGS_CHANGED) ? (message[1] as FlagValues) : undefined;
}

function subscribers(ctx: Context): readonly Pid[] {
  const pids = (ctx.tableGet(FEATURE_FLAGS, SUBSCRIBERS) ?? []) as readonly Pid[];
  return pids.filter((pid) => ctx.isAlive(pid));
}

/** Stores the values and tells the subscribers. Returns those that differ from before. */
export function writeFlags(ctx: Context, values: FlagValues): FlagValues {
  const entries = Object.entries(values).filter(([id, value]) => ctx.tableGet(FEATURE_FLAGS, id) !== value);
  for (const [id, value] of entries) {
    ctx.tablePut(FEATURE_FLAGS, id, value);
    if (value === false) ctx.tablePut(FEATURE_FLAGS, `$was_off/${id}`, true);
  }
  const changed = Object.fromEntries(entries);
  if (entries.length > 0) for (const pid of subscribers(ctx)) ctx.send(pid, [FLAGS_CHANGED, changed]);
  return changed;
}

/** For observers. Undefined on a node that is down or has no such flag. */
export function readFlag(node: Node, id: string): FlagValue | undefined {
  return node.tables.get(FEATURE_FLAGS)?.rows.get(id) as FlagValue | undefined;
}

/** For observers: whether the flag has been off at any time since the node started. */
export function readWasOff(node: Node, id: string): boolean {
  return readFlag(node, `$was_off/${id}`) === true;
}
