/**
 * Talking to the process registry of one's own node.
 *
 * Writes are calls to the server, unless the backend lets a caller register by itself. Reads go straight to the tables where the backend allows it, and are calls
 * otherwise; the answers are the same. No answer ever names a process of this node that is dead.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type Blocking, type Context, isTagged, type Pid, type Ref, type Term } from "#beam/kernel/index.ts";
import { sendRequest, tryCall } from "#beam/otp/index.ts";
import type { Access, RegistryReads } from "./backend.ts";
import { switchableBackendIn } from "./backends/backend-module.ts";
import { NAMESPACES_TABLE } from "./backends/registry-tables.ts";
import { NO_STATE, type TableState, tableBackend } from "./backends/table-backend.ts";
import { isHeld, type Metadata, type MetadataValue, type RegistryEntry } from "./entry.ts";
import { type RegisterError, type Registered, registerInCaller } from "./registration.ts";
import type { RegistryRequest } from "./registry-server.ts";
import { PROCESS_REGISTRY } from "./registry-state.ts";

/** Seeded bug: a lookup reads one backend's table, instead of asking the active backend. */
const BYPASSES_BACKEND = "registry_lookup_bypasses_backend";
const BYPASSED_TO = "registry_optimised/entries";

/** The registry did not answer: `noproc`, `timeout`, or its exit reason. A write may or may not have happened. */
export type Unavailable = readonly ["unavailable", Term];

/** What is registered. The caller itself unless `pid` says otherwise; any process may be registered by any other. */
export interface Registration {
  readonly namespace: string;
  readonly key: string;
  readonly pid?: Pid;
  readonly metadata?: Metadata;
}

/** Gives the name to a process; when a living process has it, `["already_registered", pid]` says which. */
export function* register(
  ctx: Context,
  { namespace, key, pid = ctx.self, metadata = {} }: Registration,
): Blocking<Result<Registered, RegisterError | Unavailable>> {
  countRequest(ctx, "write");
  const routing = switchableBackendIn(ctx.code)?.routing;
  const decided = routing && (yield* registerInCaller(ctx, routing, [namespace, key], [pid, metadata]));
  return decided ?? (yield* ask(ctx, ["register", namespace, key, pid, metadata]));
}

/** As `register`, without waiting: pass the reference to `checkResponse`. Not where the fixed backend is the replicated one. */
export function registerAsync(
  ctx: Context,
  { namespace, key, pid = ctx.self, metadata = {} }: Registration,
): Ref {
  countRequest(ctx, "write");
  return sendRequest(ctx, PROCESS_REGISTRY, ["register", namespace, key, pid, metadata]);
}

/** Frees the name. Returns the process that had it, or `not_found`. */
export function* unregister(
  ctx: Context,
  namespace: string,
  key: string,
): Blocking<Result<Pid, "not_found" | Unavailable>> {
  countRequest(ctx, "write");
  return yield* ask(ctx, ["unregister", namespace, key]);
}

/** Replaces the whole metadata. Returns the previous metadata, or `not_found`. */
export function* updateMetadata(
  ctx: Context,
  namespace: string,
  key: string,
  metadata: Metadata,
): Blocking<Result<Metadata, "not_found" | "invalid_metadata" | Unavailable>> {
  countRequest(ctx, "write");
  return yield* ask(ctx, ["update_metadata", namespace, key, metadata]);
}

/** The entry under a name: its holder, metadata and time of registration. */
export function* lookup(
  ctx: Context,
  namespace: string,
  key: string,
): Blocking<Result<RegistryEntry, "not_found" | Unavailable>> {
  const found = isDirect(ctx)
    ? ok(lookupNow(ctx, namespace, key))
    : yield* read<RegistryEntry | undefined>(ctx, ["find", namespace, key]);
  if (!found.ok) return found;
  return found.value === undefined ? err("not_found") : ok(found.value);
}

/** As `lookup`, at once and without a message; only where the node's registry is on tables. */
export function lookupNow(ctx: Context, namespace: string, key: string): RegistryEntry | undefined {
  countRequest(ctx, "read");
  const entry =
    ctx.hasDefect(BYPASSES_BACKEND) && ctx.tableExists(BYPASSED_TO)
      ? (ctx.tableGet(BYPASSED_TO, [namespace, key]) as RegistryEntry | undefined)
      : directReads(ctx).find(ctx, NO_STATE, [namespace, key]);
  return entry !== undefined && isHeld(ctx, entry) ? entry : undefined;
}

/** All entries of a namespace, in order of registration. */
export function* listEntries(
  ctx: Context,
  namespace: string,
): Blocking<Result<readonly RegistryEntry[], Unavailable>> {
  if (!isDirect(ctx)) return yield* read(ctx, ["list", namespace]);
  countRequest(ctx, "read");
  return ok(
    directReads(ctx)
      .list(ctx, NO_STATE, namespace)
      .filter((entry) => isHeld(ctx, entry)),
  );
}

/** Entries whose metadata has this value in this field, or a list with it; in order of registration. */
export function* findByMetadata(
  ctx: Context,
  namespace: string,
  field: string,
  value: MetadataValue,
): Blocking<Result<readonly RegistryEntry[], Unavailable>> {
  if (!isDirect(ctx)) return yield* read(ctx, ["find_by_metadata", namespace, field, value]);
  countRequest(ctx, "read");
  const found = directReads(ctx).findByMetadata(ctx, NO_STATE, namespace, [field, value]);
  return ok(found.filter((entry) => isHeld(ctx, entry)));
}

function countRequest(ctx: Context, access: Access): void {
  switchableBackendIn(ctx.code)?.routing?.countRequest(ctx, access);
}

function isDirect(ctx: Context): boolean {
  return switchableBackendIn(ctx.code)?.routing?.isDirectNow(ctx) ?? ctx.tableExists(NAMESPACES_TABLE);
}

function directReads(ctx: Context): RegistryReads<TableState> {
  return switchableBackendIn(ctx.code) ?? tableBackend;
}

function* read<T>(ctx: Context, request: RegistryRequest): Blocking<Result<T, Unavailable>> {
  countRequest(ctx, "read");
  const answer = yield* tryCall(ctx, PROCESS_REGISTRY, request);
  return answer.ok ? ok(answer.value as T) : err(["unavailable", answer.error]);
}

/** Requests whose answer is itself a result. */
function* ask<T, E>(ctx: Context, request: RegistryRequest): Blocking<Result<T, E | Unavailable>> {
  const answer = yield* tryCall(ctx, PROCESS_REGISTRY, request);
  const home = answer.ok ? homeIn(answer.value) : undefined;
  if (home === undefined)
    return answer.ok ? (answer.value as Result<T, E>) : err(["unavailable", answer.error]);
  const there = yield* tryCall(ctx, { name: PROCESS_REGISTRY, node: home }, request);
  return there.ok && homeIn(there.value) === undefined
    ? (there.value as Result<T, E>)
    : err(["unavailable", there.ok ? "moved" : there.error]);
}

/** The node that an answer points to, because the name is held there. */
function homeIn(answer: Term): number | undefined {
  const { error } = answer as { readonly error?: Term };
  return isTagged(error, "elsewhere") ? (error[1] as number) : undefined;
}
