/**
 * A gateway's settings can change at run time, also on a single node. It reads them from its node's config server
 * at each use, and keeps the last values while that is down.
 *
 * | setting | starts at | too low | too high |
 * |---|---|---|---|
 * | `serving.batch_size`, 1 to 32 | `maxBatchSize` | The queue fills. | Every request pays for the padding. |
 * | `serving.batch_wait_ms`, the longest wait for a full batch, 0 to 200 | `batchWaitMs` | | Requests wait beside an idle accelerator. |
 * | `serving.timeout_ms`, the longest wait in the queue, 5 to 1,000 | {@value INITIAL_LIMITS.timeoutMs} | Requests fail (503) that the next batch would have answered. | In overload every answer is late. |
 * | `serving.pool_size`, the requests that a node holds at once, 4 to 256 | {@value INITIAL_LIMITS.poolSize} | Requests are refused (429) although there is capacity. | Answers are late, and the backlog outlasts the overload. |
 *
 * @reference parameters Serving: settings
 */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { type ConfigSchema, SETTINGS_ROW } from "#foundation/config/index.ts";
import { CONFIG_SERVER, type Settings } from "#foundation/service/index.ts";

export const SETTINGS = {
  batchSize: { path: "serving.batch_size", title: "Inference batch size", type: "integer", min: 1, max: 32 },
  batchWaitMs: {
    path: "serving.batch_wait_ms",
    title: "Longest wait for a full batch (ms)",
    type: "number",
    min: 0,
    max: 200,
  },
  timeoutMs: {
    path: "serving.timeout_ms",
    title: "Longest wait in the inference queue (ms)",
    type: "integer",
    min: 5,
    max: 1_000,
  },
  poolSize: {
    path: "serving.pool_size",
    title: "Inference requests that a node holds at once",
    type: "integer",
    min: 4,
    max: 256,
  },
} as const;

type Name = keyof typeof SETTINGS;
export type GatewaySettings = Readonly<Record<Name, number>>;

/** The pool is small enough for a node with a good batch size to work off a full queue in about a second. */
export const INITIAL_LIMITS = { timeoutMs: 500, poolSize: 48 } as const;

const NAMES = Object.keys(SETTINGS) as readonly Name[];

export function settingsSchema(initial: GatewaySettings): ConfigSchema {
  return NAMES.map((name) => ({ ...SETTINGS[name], initial: initial[name] }));
}

/** Values are kept in range, because a batch size of 0 from a faulty config server would never empty the queue. */
export const gatewaySettingsIn = memoizeByObject((all: Settings): GatewaySettings => {
  const entries = NAMES.map((name) => {
    const { path, min, max } = SETTINGS[name];
    return [name, Math.min(max, Math.max(min, Number(all[path])))];
  });
  return Object.fromEntries(entries);
});

/** Undefined while this node's config server is down. */
export function liveSettings(ctx: Context): GatewaySettings | undefined {
  const all = ctx.tableExists(CONFIG_SERVER) ? ctx.tableGet(CONFIG_SERVER, SETTINGS_ROW) : undefined;
  return all === undefined ? undefined : gatewaySettingsIn(all as Settings);
}
