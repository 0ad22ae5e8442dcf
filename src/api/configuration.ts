/** Public API: a run's parameters, which are fixed, and the config server's settings, which change at run time. */

import { err, ok } from "#beam/base/index.ts";
import { tryCall } from "#beam/otp/index.ts";
import { SETTINGS_ROW } from "#foundation/config/index.ts";
import { CONFIG_SERVER, type Settings } from "#foundation/service/index.ts";
import type { Scalar } from "./feature-options.ts";
import { noSuch, requirePlatform } from "./features/on-platform.ts";
import { RUN_PARAMETERS } from "./features/values.ts";
import type { Blocking, Context } from "./processes.ts";
import { lookup, type PlatformResult } from "./services.ts";

const WRITE_TIMEOUT_US = 1_000_000;

/**
 * The value that this run gives a parameter of the platform or of a feature.
 *
 * @example
 * const feature = defineFeature({ id: "cache", parameters: { capacity: 64 } });
 * // In a process on the platform:
 * readParameter(ctx, "capacity"); // => 64
 */
export function readParameter<T extends Scalar = number>(ctx: Context, name: string): T {
  requirePlatform(ctx, "readParameter");
  const [parameters = {}] = RUN_PARAMETERS.valuesIn(ctx);
  if (Object.hasOwn(parameters, name)) return parameters[name] as T;
  throw noSuch("readParameter", "parameter", name, Object.keys(parameters));
}

/**
 * Reads a setting from this node's config server, without waiting. It fails as `lookup` does, or with "unknown_setting".
 *
 * @example
 * // In a process on the platform:
 * readConfig(ctx, "cluster.nodes"); // => { ok: true, value: 1 }
 */
export function readConfig<T extends Scalar = number>(ctx: Context, path: string): PlatformResult<T> {
  requirePlatform(ctx, "readConfig");
  const server = lookup(ctx, CONFIG_SERVER);
  if (!server.ok) return server;
  const settings = ctx.tableGet(CONFIG_SERVER, SETTINGS_ROW) as Settings;
  if (Object.hasOwn(settings, path)) return ok(settings[path] as T);
  return err({ type: "unknown_setting", message: `There is no setting ${path}` });
}

/**
 * Changes a setting, and waits until this node's config server has validated it and written it to disk. The other nodes
 * follow. After the error "timeout" the change may still happen.
 *
 * @example
 * // In a process on the platform:
 * yield* writeConfig(ctx, "agents.task_interval_ms", 500); // => { ok: true, value: 500 }
 * const refused = yield* writeConfig(ctx, "agents.task_interval_ms", 0);
 * !refused.ok && refused.error.type; // => "range_error"
 */
export function* writeConfig<T extends Scalar>(
  ctx: Context,
  path: string,
  value: T,
): Blocking<PlatformResult<T>> {
  requirePlatform(ctx, "writeConfig");
  const server = lookup(ctx, CONFIG_SERVER);
  if (!server.ok) return server;
  const answer = yield* tryCall(ctx, server.value, ["update", path, value], WRITE_TIMEOUT_US);
  if (!answer.ok) return err({ type: "timeout", message: "The config server did not answer" });
  const result = answer.value as PlatformResult<null>;
  return result.ok ? ok(value) : err({ type: result.error.type, message: result.error.message });
}
