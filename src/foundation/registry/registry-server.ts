/**
 * The gen_server "process_registry", which gives each name on a node to one live process.
 *
 * Requests are handled one at a time and atomically, so two contenders can never both be granted a name. The server monitors every
 * holder, and frees a dead process's names before the clock advances.
 *
 * Invariant: no read or write bypasses the backend.
 */

import { err } from "#beam/base/index.ts";
import { type Blocking, type Context, isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import {
  type CallResult,
  defineServer,
  type NoreplyResult,
  noreply,
  reply,
  started,
  stopInit,
} from "#beam/otp/index.ts";
import { record } from "../telemetry/index.ts";
import type { Place } from "./backend.ts";
import { type BackendName, backendNamed } from "./backends/backend-module.ts";
import { isHeld, type MetadataValue } from "./entry.ts";
import { addPlace, HOLDERS_TABLE, takeHolder } from "./holders.ts";
import { freeName, register, unregister, updateMetadata } from "./registration.ts";
import { PROCESS_REGISTRY, type RegistryState } from "./registry-state.ts";
import { beat, hearReplica, homeOf, join } from "./replicating.ts";

/** Seeded bug: a holder's death does not free its names (N2). */
export const DEAD_HOLDERS = "registry_dead_holders";

/** What the server is asked. */
export type RegistryRequest =
  | readonly ["register", ...Place, pid: Pid, metadata: Term]
  | readonly ["unregister", ...Place]
  | readonly ["update_metadata", ...Place, metadata: Term]
  | readonly ["find", ...Place]
  | readonly ["list", namespace: string]
  | readonly ["find_by_metadata", namespace: string, field: string, value: MetadataValue];

type ServerArgs = { readonly backend: BackendName; readonly nodes: readonly number[] };

export const processRegistryModule = defineServer<RegistryState>(PROCESS_REGISTRY, {
  init(ctx: Context, { backend: name, nodes }: ServerArgs) {
    const backend = backendNamed(ctx.code, name);
    const [verdict, data] = backend.init(ctx);
    if (verdict === "error") return stopInit(["backend_init_failed", data]);
    ctx.tableNew(HOLDERS_TABLE);
    const entries = backend.namespaces(ctx, data).flatMap((namespace) => backend.list(ctx, data, namespace));
    for (const { pid, namespace, key } of entries) addPlace(ctx, pid, [namespace, key]);
    if (entries.length > 0) record(ctx, "registry.recovered", { entries: entries.length, backend: name });
    const registrations = entries.reduce((last, entry) => Math.max(last, entry.serial), 0);
    return started(join(ctx, { backend: name, data, registrations }, nodes));
  },

  handleCall(ctx: Context, request: RegistryRequest, _from, state) {
    const isWrite = request[0] === "register";
    if (isWrite && !backendNamed(ctx.code, state.backend).isOpen(state.data, request[1])) {
      return openThenAnswer(ctx, request, state);
    }
    return answer(ctx, request, state);
  },

  handleCast(ctx: Context, request: Term, state): NoreplyResult<RegistryState> {
    const { routing } = backendNamed(ctx.code, state.backend);
    if (routing !== undefined) return noreply(routing.handle(ctx, state, request));
    return noreply(isTagged(request, "replica") ? hearReplica(ctx, state, request.slice(1)) : state);
  },

  handleInfo(ctx: Context, message: Term, state): NoreplyResult<RegistryState> {
    if (isTagged(message, "timeout")) return noreply(beat(ctx, state));
    if (!isTagged(message, "DOWN")) return noreply(state);
    if (ctx.hasDefect(DEAD_HOLDERS)) return noreply(state);
    const [, , , pid, reason] = message as readonly Term[];
    const places = takeHolder(ctx, pid as Pid);
    return noreply(places.reduce((next, place) => freeName(ctx, next, place, [pid as Pid, reason]), state));
  },
});

function* openThenAnswer(
  ctx: Context,
  request: readonly ["register", ...Place, Pid, Term],
  state: RegistryState,
): Blocking<CallResult<RegistryState>> {
  const data = yield* backendNamed(ctx.code, state.backend).open(ctx, state.data, request[1]);
  return answer(ctx, request, { ...state, data });
}

function answer(ctx: Context, request: RegistryRequest, state: RegistryState): CallResult<RegistryState> {
  const backend = backendNamed(ctx.code, state.backend);
  const home = homeOf(ctx, state, request);
  if (home !== undefined && home !== ctx.node) return reply(err(["elsewhere", home]), state);
  switch (request[0]) {
    case "register": {
      const [next, result] = register(ctx, state, [request[1], request[2]], [request[3], request[4]]);
      return reply(result, next);
    }
    case "unregister": {
      const [next, result] = unregister(ctx, state, [request[1], request[2]]);
      return reply(result, next);
    }
    case "update_metadata": {
      const [next, result] = updateMetadata(ctx, state, [request[1], request[2]], request[3]);
      return reply(result, next);
    }
    case "find": {
      const entry = backend.find(ctx, state.data, [request[1], request[2]]);
      return reply(entry !== undefined && isHeld(ctx, entry) ? entry : undefined, state);
    }
    case "list":
      return reply(
        backend.list(ctx, state.data, request[1]).filter((entry) => isHeld(ctx, entry)),
        state,
      );
    case "find_by_metadata": {
      const wanted = [request[2], request[3]] as const;
      const found = backend.findByMetadata(ctx, state.data, request[1], wanted);
      return reply(
        found.filter((entry) => isHeld(ctx, entry)),
        state,
      );
    }
    default:
      return reply(["error", "unknown_request"], state);
  }
}
