/** The rest of the registry's API. It is built on the client's operations, so it works on every backend. */

import { ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { type StartResult, startLink } from "#beam/otp/index.ts";
import type { Metadata, RegistryEntry } from "./entry.ts";
import type { RegisterError, Registered } from "./registration.ts";
import { listEntries, lookup, type Registration, register, type Unavailable } from "./registry-client.ts";

export function* getMetadata(
  ctx: Context,
  namespace: string,
  key: string,
): Blocking<Result<Metadata, "not_found" | Unavailable>> {
  const found = yield* lookup(ctx, namespace, key);
  return found.ok ? ok(found.value.metadata) : found;
}

/** False also while the registry is unavailable. */
export function* isRegistered(ctx: Context, namespace: string, key: string): Blocking<boolean> {
  return (yield* lookup(ctx, namespace, key)).ok;
}

/** A full scan. The predicate runs in the caller, so it cannot crash the server. */
export function* findEntries(
  ctx: Context,
  namespace: string,
  predicate: (entry: RegistryEntry) => boolean,
): Blocking<Result<readonly RegistryEntry[], Unavailable>> {
  const entries = yield* listEntries(ctx, namespace);
  return entries.ok ? ok(entries.value.filter(predicate)) : entries;
}

/** One result for each, in order. Not atomic: a refusal neither stops nor undoes the others. */
export function* registerAll(
  ctx: Context,
  registrations: readonly Registration[],
): Blocking<readonly Result<Registered, RegisterError | Unavailable>[]> {
  const results: Result<Registered, RegisterError | Unavailable>[] = [];
  for (const registration of registrations) results.push(yield* register(ctx, registration));
  return results;
}

/**
 * Starts a gen_server under a name of this registry, as a `via` tuple does. A server that does not get the name is killed.
 * It registers only after the server's `init`.
 */
export function* startLinkVia(
  ctx: Context,
  [module, args]: readonly [module: string, args: Term],
  name: Omit<Registration, "pid">,
): Blocking<StartResult> {
  const result = yield* startLink(ctx, module, args);
  if (result === "ignore" || result[0] === "error") return result;
  const pid = result[1];
  const registered = yield* register(ctx, { ...name, pid });
  if (registered.ok) return result;
  ctx.unlink(pid);
  ctx.exit(pid, "kill");
  const { error } = registered;
  return ["error", error[0] === "already_registered" ? ["already_started", error[1]] : error];
}
