/**
 * Settings that a node's agreed variables and its trial lease hold at a value, above the written ones. They are in a public
 * table, so they outlast both the server that sets them and the config server.
 *
 * Invariant: a leased value ends at its time, whatever has become of the server that set it.
 */

import type { Context, Node } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { CONFIG_SERVER, type Settings } from "../service/index.ts";
import { isNewer, type Override, type Overrides } from "./overrides.ts";
import type { ConfigSchema } from "./schema.ts";

const PINS_TABLE = "config_pins";
export const PINS_CHANGED = "pins_changed";
const PINS_ROW = "pins";
const OVERRIDES_ROW = "overrides";

export type Lease = {
  /** By the path of a setting, or the name of a variable that has none. */
  readonly values: Settings;
  /** Both by the node's monotonic clock. */
  readonly renewedUs: number;
  readonly untilUs: number;
};

export type Pins = {
  /** Of the log entry that they follow. */
  readonly index: number;
  readonly agreed: Settings;
  /** The writes that the agreed values take account of. A newer write wins over its setting's pins. */
  readonly known: Overrides;
  readonly lease: Lease | null;
};

/** To be called in the `init` of the root supervisor. */
export function installPins(ctx: Context): void {
  ctx.tableNew(PINS_TABLE, { access: "public" });
}

/** Without a system call in a run that has no pins, because a blocked handler's hash would show one. */
function hasPins(ctx: Context): boolean {
  return ctx.code.has(PINS_TABLE) && ctx.tableExists(PINS_TABLE);
}

export function pinsHere(ctx: Context): Pins | undefined {
  return hasPins(ctx) ? (ctx.tableGet(PINS_TABLE, PINS_ROW) as Pins | undefined) : undefined;
}

export function setPins(ctx: Context, pins: Pins): void {
  ctx.tablePut(PINS_TABLE, PINS_ROW, pins);
  cast(ctx, CONFIG_SERVER, PINS_CHANGED);
}

/** The values that this node holds under a lease now. */
export function leasedValues(ctx: Context): Settings {
  const lease = pinsHere(ctx)?.lease;
  return lease != null && ctx.now() < lease.untilUs ? lease.values : {};
}

/** For observers: whether the node holds values under a lease now. */
export function hasLease(node: Node): boolean {
  const lease = (node.tables.get(PINS_TABLE)?.rows.get(PINS_ROW) as Pins | undefined)?.lease;
  return node.up && lease != null && node.localUs(0) < lease.untilUs;
}

/** The writes that this node's config server has. */
export function overridesHere(ctx: Context): Overrides {
  return (ctx.tableGet(PINS_TABLE, OVERRIDES_ROW) as Overrides | undefined) ?? {};
}

/** For the config server: the written settings with the pinned ones on top. */
export function withPins(ctx: Context, schema: ConfigSchema, overrides: Overrides): Overrides {
  if (!hasPins(ctx)) return overrides;
  ctx.tablePut(PINS_TABLE, OVERRIDES_ROW, overrides);
  const { agreed = {}, known = {} } = pinsHere(ctx) ?? {};
  const isOverridden = (path: string): boolean => {
    const written = overrides[path];
    return written !== undefined && isNewer(written, known[path]);
  };
  const pinned = Object.entries({ ...agreed, ...leasedValues(ctx) })
    .filter(([path]) => schema.some((one) => one.path === path) && !isOverridden(path))
    .map(([path, value]): [string, Override] => [path, { value, stampUs: 0, node: ctx.node }]);
  return { ...overrides, ...Object.fromEntries(pinned) };
}

/** The nodes of a run with pins have this module. */
export const pinsModule = { name: PINS_TABLE };
