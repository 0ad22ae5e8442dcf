/**
 * The registry's request handling: one function per request, each deciding from the backend's answers.
 *
 * Every read and write goes through the backend, but this file decides which process may have a name.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type Blocking, type Context, Pid, reportName, type Term } from "#beam/kernel/index.ts";
import { record } from "../telemetry/index.ts";
import type { Place, Routing } from "./backend.ts";
import { backendNamed } from "./backends/backend-module.ts";
import { isHeld, type Metadata, type RegistryEntry } from "./entry.ts";
import { addPlace, dropPlace } from "./holders.ts";
import type { RegistryState } from "./registry-state.ts";

/** Seeded bug: a registration overwrites a living holder, and both are told that the name is theirs. */
export const TWO_HOLDERS = "registry_two_holders";

/** Why a registration was refused. For a taken name it includes the holder. */
export type RegisterError =
  | readonly ["already_registered", Pid]
  | readonly ["unavailable", "backend_error"]
  | "invalid_name"
  | "invalid_pid"
  | "invalid_metadata"
  | "process_not_alive";

/** `updated`: the process had the name already, and its metadata was replaced. */
export type Registered = "registered" | "updated";

/** The result of a request: the new state and the reply. */
export type Answered<T, E> = readonly [RegistryState, Result<T, E>];

/** Gives the name to `pid` unless a living process has it. */
export function register(
  ctx: Context,
  state: RegistryState,
  place: Place,
  [pid, metadata]: readonly [pid: Term, metadata: Term],
): Answered<Registered, RegisterError> {
  const [namespace, key] = place;
  const problem = problemWith(ctx, place, pid, metadata);
  if (problem !== undefined) return [state, err(problem)];
  if (backendNamed(ctx.code, state.backend).routing?.refusesInsert(ctx))
    return [state, err(["unavailable", "backend_error"])];
  const calm = evictDead(ctx, state, place);
  const entry: RegistryEntry = {
    namespace,
    key,
    pid: pid as Pid,
    metadata: metadata as Metadata,
    registeredUs: ctx.now(),
    serial: calm.registrations + 1,
  };
  const [data, holder] = backendNamed(ctx.code, calm.backend).insert(ctx, calm.data, entry);
  if (holder?.pid === entry.pid) return updateOwn(ctx, calm, entry);
  if (holder !== undefined && !ctx.hasDefect(TWO_HOLDERS)) {
    record(ctx, "registry.name_taken", { namespace, key, pid: entry.pid, holder: holder.pid });
    return [calm, err(["already_registered", holder.pid])];
  }
  addPlace(ctx, entry.pid, place);
  recordRegistered(ctx, entry);
  const next = { ...calm, data, registrations: entry.serial };
  return [holder === undefined ? next : overwritten(ctx, next, entry), ok("registered")];
}

/** As `register`, but in the caller if the backend allows it. Returns undefined unless the name is free or held by another live process. */
export function* registerInCaller(
  ctx: Context,
  routing: Routing,
  [namespace, key]: Place,
  [pid, metadata]: readonly [pid: Pid, metadata: Metadata],
): Blocking<Result<Registered, RegisterError> | undefined> {
  if (problemWith(ctx, [namespace, key], pid, metadata) !== undefined) return undefined;
  const entry = { namespace, key, pid, metadata, registeredUs: ctx.now(), serial: 0 };
  const holder = yield* routing.insertInCaller(ctx, entry);
  if (holder === "inserted") {
    recordRegistered(ctx, entry);
    return ok("registered");
  }
  if (holder === undefined || holder.pid === pid || !isHeld(ctx, holder)) return undefined;
  if (ctx.hasDefect(TWO_HOLDERS)) return undefined;
  record(ctx, "registry.name_taken", { namespace, key, pid, holder: holder.pid });
  return err(["already_registered", holder.pid]);
}

/** Frees the name, and returns the process that had it. */
export function unregister(ctx: Context, state: RegistryState, place: Place): Answered<Pid, "not_found"> {
  const calm = evictDead(ctx, state, place);
  const [data, entry] = backendNamed(ctx.code, calm.backend).remove(ctx, calm.data, place);
  if (entry === undefined) return [calm, err("not_found")];
  dropPlace(ctx, entry.pid, place);
  recordFreed(ctx, entry, "request", "normal");
  return [{ ...calm, data }, ok(entry.pid)];
}

/** Replaces the whole metadata, and returns the previous metadata. */
export function updateMetadata(
  ctx: Context,
  state: RegistryState,
  place: Place,
  metadata: Term,
): Answered<Metadata, "not_found" | "invalid_metadata"> {
  if (!isMetadata(metadata)) return [state, err("invalid_metadata")];
  const calm = evictDead(ctx, state, place);
  const [data, before] = backendNamed(ctx.code, calm.backend).replaceMetadata(
    ctx,
    calm.data,
    place,
    metadata,
  );
  if (before === undefined) return [calm, err("not_found")];
  const [namespace, key] = place;
  record(ctx, "registry.metadata_updated", { namespace, key, pid: before.pid });
  return [{ ...calm, data }, ok(before.metadata)];
}

/** Frees the name of a dead holder, possibly before its monitor has fired. */
export function freeName(
  ctx: Context,
  state: RegistryState,
  place: Place,
  [pid, reason]: readonly [pid: Pid, reason: Term],
): RegistryState {
  const backend = backendNamed(ctx.code, state.backend);
  if (backend.find(ctx, state.data, place)?.pid !== pid) return state;
  const [data, entry] = backend.remove(ctx, state.data, place);
  if (entry !== undefined) recordFreed(ctx, entry, "down", reason);
  return { ...state, data };
}

function evictDead(ctx: Context, state: RegistryState, place: Place): RegistryState {
  const entry = backendNamed(ctx.code, state.backend).find(ctx, state.data, place);
  if (entry === undefined || isHeld(ctx, entry)) return state;
  dropPlace(ctx, entry.pid, place);
  return freeName(ctx, state, place, [entry.pid, "noproc"]);
}

function updateOwn(
  ctx: Context,
  state: RegistryState,
  { namespace, key, metadata, pid }: RegistryEntry,
): Answered<Registered, RegisterError> {
  const [data] = backendNamed(ctx.code, state.backend).replaceMetadata(
    ctx,
    state.data,
    [namespace, key],
    metadata,
  );
  record(ctx, "registry.metadata_updated", { namespace, key, pid });
  return [{ ...state, data }, ok("updated")];
}

/** Seeded bug: replaces the entry without notifying the old holder. */
function overwritten(ctx: Context, state: RegistryState, entry: RegistryEntry): RegistryState {
  const backend = backendNamed(ctx.code, state.backend);
  const [emptied] = backend.remove(ctx, state.data, [entry.namespace, entry.key]);
  const [data] = backend.insert(ctx, emptied, entry);
  return { ...state, data };
}

function recordRegistered(ctx: Context, { namespace, key, pid }: RegistryEntry): void {
  record(ctx, "registry.registered", { namespace, key, pid });
  reportName(ctx, { kind: "platform", registry: namespace, key, pid, isHeld: true });
}

function recordFreed(ctx: Context, entry: RegistryEntry, cause: "request" | "down", reason: Term): void {
  const { namespace, key, pid } = entry;
  record(ctx, "registry.unregistered", { namespace, key, pid, cause, reason });
  reportName(ctx, { kind: "platform", registry: namespace, key, pid, isHeld: false });
}

function problemWith(ctx: Context, place: Place, pid: Term, metadata: Term): RegisterError | undefined {
  if (!place.every((part) => typeof part === "string" && part !== "")) return "invalid_name";
  if (!(pid instanceof Pid)) return "invalid_pid";
  if (!isMetadata(metadata)) return "invalid_metadata";
  return pid.node === ctx.node && !ctx.isAlive(pid) ? "process_not_alive" : undefined;
}

function isMetadata(value: Term): value is Metadata {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
