/**
 * Changed settings as a map of last-writer-wins registers. Merging is commutative and idempotent, so all nodes that
 * have seen the same writes have the same settings, whatever the order.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { Settings, SettingValue } from "../service/index.ts";
import { brokenConstraints, type ConfigSchema, defaultsOf } from "./schema.ts";

export type Override = {
  readonly value: SettingValue;
  /** The writer's clock, but always above the stamp it replaced. The node breaks ties. */
  readonly stampUs: number;
  readonly node: number;
  /**
   * The serial of the newest user's request that this write made or replaced. It counts before the stamp, so a request that
   * was held up does not undo a later one.
   */
  readonly $order?: number;
};

export type Overrides = { readonly [path: string]: Override };

export function isNewer(one: Override, other: Override | undefined): boolean {
  if (other === undefined) return true;
  if (one.$order !== other.$order) return (one.$order ?? 0) > (other.$order ?? 0);
  return one.stampUs === other.stampUs ? one.node > other.node : one.stampUs > other.stampUs;
}

/** `own` itself if `theirs` has nothing newer. */
export function merge(own: Overrides, theirs: Overrides): Overrides {
  const newer = Object.entries(theirs).filter(([path, override]) => isNewer(override, own[path]));
  return newer.length === 0 ? own : { ...own, ...Object.fromEntries(newer) };
}

/** The write that replaces `before`. `serial` is present when a user asked for it. */
export function overriding(
  ctx: Context,
  before: Override | undefined,
  value: SettingValue,
  serial: Term,
): Override {
  const stampUs = Math.max(ctx.systemTimeUs(), (before?.stampUs ?? 0) + 1);
  const $order = typeof serial === "number" ? serial : before?.$order;
  return { value, stampUs, node: ctx.node, ...($order && { $order }) };
}

/** Two concurrent writes can break a constraint that each one kept; the lower setting is then capped at the upper. */
export function settingsOf(schema: ConfigSchema, overrides: Overrides): Settings {
  const settings: Record<string, SettingValue> = { ...defaultsOf(schema) };
  for (const [path, { value }] of Object.entries(overrides)) settings[path] = value;
  for (const { path, atMost = path } of brokenConstraints(schema, settings))
    settings[path] = Number(settings[atMost]);
  return settings;
}
