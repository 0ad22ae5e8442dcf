/** The settings as Elixir sees them: nested maps, read through the config server or a client's cache. */

import { type Blocking, type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { tryAsk } from "#beam/otp/index.ts";
import {
  type ConfigClient,
  createConfigClient,
  type ElixirRequests,
  readSettings,
} from "#foundation/config/index.ts";
import { CONFIG_SERVER, keepOnNode, keptOnNode, type Settings } from "#foundation/service/index.ts";
import { lookupService } from "#foundation/service-discovery/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import type { Functions } from "../natives/native-module.ts";
import { textOf } from "../terms/binaries.ts";
import { isBinary, isTuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { fromPlain, toPlain } from "../terms/plain-data.ts";
import { failure, onPlatform } from "./native.ts";

const CLIENT = "elixir/config_client";
const AGENT_TIMEOUT_US = 100_000;

const READS: readonly Term[] = ["get", "get_all", "all", "get_config", "get_config_path", "fetch"];
const WRITES: readonly Term[] = ["update", "update_config", "put", "set"];
const REQUESTS = "the config server takes :get_all, {:get, path} and {:update, path, value}";

/** From `[:a, :b]`, `:"a.b"` or `"a.b"`. */
function dotted(path: Term): string {
  const parts = itemsOf(path) ?? (isTuple(path) ? path : [path]);
  return parts
    .map((part) => (isBinary(part) ? textOf(part) : typeof part === "string" ? part : "?"))
    .join(".");
}

/** A setting, or a map of all that lie below `path`. */
function valueAt(settings: Settings, path: string): Term {
  if (Object.hasOwn(settings, path)) return settings[path];
  const prefix = path === "" ? "" : `${path}.`;
  const below = Object.keys(settings).filter((one) => one.startsWith(prefix));
  const keys = new Set(below.map((one) => one.slice(prefix.length).replace(/\..*/, "")));
  return keys.size === 0
    ? undefined
    : Object.fromEntries([...keys].map((key) => [key, valueAt(settings, prefix + key)]));
}

function read(settings: Settings, path: string): Term {
  const value = valueAt(settings, path);
  if (value !== undefined) return ["ok", fromPlain(value)];
  return failure(
    "unknown_setting",
    `there is no setting ${path.slice(0, 60)}; there are: ${Object.keys(settings).sort().join(", ")}`,
  );
}

export const answerInElixir: ElixirRequests = (request, settings, write) => {
  const [verb, ...args] = isTuple(request) ? request : [request];
  if (READS.includes(verb) && args.length <= 1)
    return read(settings, args.length === 0 ? "" : dotted(args[0]));
  if (!WRITES.includes(verb) || args.length !== 2) return failure("unknown_request", REQUESTS);
  const written = write(
    dotted(args[0]),
    toPlain(args[1], () => "?"),
  );
  return written.ok ? "ok" : failure(written.error.type, written.error.message);
};

/** A console that has never reached the server has no cache of its own, so it takes over that of an agent on its node. */
function* withAgentsCache(ctx: Context, client: ConfigClient): Blocking<ConfigClient> {
  if (lookupService(ctx, CONFIG_SERVER).ok || ctx.now() < (client.cache?.expiresUs ?? 0)) return client;
  for (const agent of Object.keys(localView(ctx).agents)) {
    const answer = yield* tryAsk(ctx, agent, ["system", "get_state"], AGENT_TIMEOUT_US);
    const cache =
      answer.ok && isTagged(answer.value, "ok")
        ? (answer.value[1] as Partial<AgentState> | null)?.client?.cache
        : null;
    if (cache != null) return { ...client, cache };
  }
  return client;
}

export const CONFIG_FUNCTIONS: Functions = {
  "cached_config/1": onPlatform(
    (path) =>
      function* (ctx) {
        const kept = (keptOnNode(ctx, CLIENT) as ConfigClient | undefined) ?? createConfigClient();
        const [client, settings] = readSettings(ctx, yield* withAgentsCache(ctx, kept));
        keepOnNode(ctx, CLIENT, client);
        return settings.ok
          ? read(settings.value, dotted(path))
          : failure(settings.error.type, settings.error.message);
      },
  ),
};
