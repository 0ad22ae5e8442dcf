/**
 * Moving the entries to another backend while the registry is in use: dual write and copy, compared reads, cut-over, and a
 * window in which a rollback is immediate. All of it runs in the server, a few entries at a time.
 *
 * Invariant: a backend answers reads only while it has every entry. A backend that is not in use is empty.
 */

import type { Context } from "#beam/kernel/index.ts";
import { reportRefused } from "#beam/world/outcomes.ts";
import { record } from "../../telemetry/index.ts";
import { restoreMetadata } from "../backends/legacy-backend.ts";
import { type BackendName, backendNamed, isHeld, type RegistryEntry } from "../index.ts";
import {
  COUNTERS_TABLE,
  getCounter,
  HEALTHY_BACKEND,
  type Migration,
  type MigrationCause,
  putRoute,
  type Route,
} from "./route.ts";
import { isSameAnswer, type States } from "./switchable-backend.ts";

/** Seeded bug: the cut-over waits neither for the copy nor for the comparison. */
const CUTS_OVER_EARLY = "registry_cuts_over_early";

const ENTRIES_PER_STEP = 8;
export const COMPARE_US = 1_000_000;
export const ROLLBACK_WINDOW_US = 5_000_000;

export function allEntries(ctx: Context, states: States, name: BackendName): readonly RegistryEntry[] {
  const backend = backendNamed(ctx.code, name);
  return backend
    .namespaces(ctx, states[name])
    .flatMap((namespace) => backend.list(ctx, states[name], namespace));
}

function byName(entries: readonly RegistryEntry[]): ReadonlyMap<string, RegistryEntry> {
  return new Map(entries.map((entry) => [JSON.stringify([entry.namespace, entry.key]), entry]));
}

function emptied(ctx: Context, states: States, name: BackendName): States {
  const backend = backendNamed(ctx.code, name);
  let state = states[name];
  for (const { namespace, key } of allEntries(ctx, states, name))
    [state] = backend.remove(ctx, state, [namespace, key]);
  // The legacy backend does not remove all that it reports.
  for (const table of backend.tables ?? [])
    for (const [key] of ctx.tableEntries(table)) ctx.tableDelete(table, key);
  return { ...states, [name]: state };
}

/** Ends the dual writes, and keeps `active`. */
function settle(ctx: Context, route: Route, states: States, active: BackendName): readonly [Route, States] {
  const { migration } = route;
  if (migration === null) return [route, states];
  const dropped = active === migration.to ? migration.from : migration.to;
  const health = active === route.active ? route.health : HEALTHY_BACKEND;
  const previous = active === migration.to ? migration.from : null;
  const next = { ...route, active, previous, health, migration: null };
  putRoute(ctx, next);
  return [next, emptied(ctx, states, dropped)];
}

function undo(ctx: Context, route: Route, states: States, reason: string): readonly [Route, States] {
  if (route.migration === null) return [route, states];
  const { from, to } = route.migration;
  record(ctx, "registry.rolled_back", { from, to, reason });
  return settle(ctx, route, states, from);
}

/** `inputSeq` is given when a user asked for the switch. */
export function refuse(ctx: Context, states: States, reason: string, inputSeq?: number): States {
  record(ctx, "registry.switch_refused", { reason });
  if (inputSeq !== undefined) reportRefused(ctx, inputSeq, `on ${ctx.nodeName}, ${reason}`);
  return states;
}

/** Supersedes a migration that is under way. */
export function beginMigration(
  ctx: Context,
  before: Route,
  given: States,
  [to, cause, inputSeq]: readonly [to: BackendName, cause: MigrationCause, inputSeq?: number | undefined],
): States {
  if (before.sick === to) return refuse(ctx, given, `the ${to} backend is sick`, inputSeq);
  if (before.migration?.to === to || (before.active === to && before.migration === null))
    return cause === "configuration"
      ? given
      : refuse(ctx, given, `the ${to} backend is already in use`, inputSeq);
  const [route, states] =
    before.migration?.phase === "cut_over"
      ? settle(ctx, before, given, before.active)
      : undo(ctx, before, given, "another switch replaced it");
  const from = route.active;
  if (from === to) return states;
  const total = allEntries(ctx, states, from).length;
  const times = { startedUs: ctx.now(), phaseStartedUs: ctx.now() };
  for (const counter of ["compared", "mismatches"]) ctx.tablePut(COUNTERS_TABLE, counter, 0);
  putRoute(ctx, { ...route, migration: { from, to, cause, phase: "copying", ...times, copied: 0, total } });
  record(ctx, "registry.migration_started", { from, to, cause, entries: total });
  return emptied(ctx, states, to);
}

/** Immediate while both backends are written; later, a migration back. */
export function rollBack(ctx: Context, route: Route, states: States, inputSeq?: number): States {
  if (route.migration !== null) return undo(ctx, route, states, "it was requested")[1];
  if (route.previous === null) return refuse(ctx, states, "there is no switch to roll back", inputSeq);
  return beginMigration(ctx, route, states, [route.previous, "rollback", inputSeq]);
}

export function stepMigration(ctx: Context, route: Route, states: States): States {
  const { migration } = route;
  if (migration === null) return states;
  const lastedUs = ctx.now() - migration.phaseStartedUs;
  if (migration.phase === "cut_over")
    return lastedUs < ROLLBACK_WINDOW_US ? states : settle(ctx, route, states, migration.to)[1];
  if (ctx.hasDefect(CUTS_OVER_EARLY)) return cutOver(ctx, route, migration, states);
  if (migration.phase === "copying") return copySome(ctx, route, migration, states);
  if (lastedUs < COMPARE_US) return states;
  if (getCounter(ctx, "mismatches") === 0 && areEqual(ctx, route, migration, states))
    return cutOver(ctx, route, migration, states);
  // Forgetting the configured backend makes the next health check try again.
  const configured = migration.cause === "configuration" ? migration.from : route.configured;
  return undo(ctx, { ...route, configured }, states, "the backends gave different answers")[1];
}

function copySome(ctx: Context, route: Route, migration: Migration, states: States): States {
  const { from, to } = migration;
  const source = byName(allEntries(ctx, states, from).filter((entry) => isHeld(ctx, entry)));
  const present = byName(allEntries(ctx, states, to));
  const missing = Array.from(source).filter(([name]) => !present.has(name));
  let state = states[to];
  for (const [, entry] of missing.slice(0, ENTRIES_PER_STEP))
    [state] = backendNamed(ctx.code, to).insert(ctx, state, entry);
  const left = Math.max(0, missing.length - ENTRIES_PER_STEP);
  const next = { ...migration, total: source.size, copied: source.size - left };
  putRoute(ctx, {
    ...route,
    migration: left > 0 ? next : { ...next, phase: "comparing", phaseStartedUs: ctx.now() },
  });
  return { ...states, [to]: state };
}

/** Covers the names that nobody looked up while reads were compared. */
function areEqual(ctx: Context, route: Route, { from, to }: Migration, states: States): boolean {
  const [source, target] = [byName(allEntries(ctx, states, from)), byName(allEntries(ctx, states, to))];
  return [...source.keys(), ...target.keys()].every((name) =>
    isSameAnswer(ctx, route, [source.get(name), target.get(name)]),
  );
}

/** Services that registered with the legacy backend get their metadata with the next one. */
function withRestoredMetadata(ctx: Context, states: States, to: BackendName): States {
  const backend = backendNamed(ctx.code, to);
  const copies = new Set(allEntries(ctx, states, to).map(({ serial }) => serial));
  let state = states[to];
  for (const { namespace, key, metadata, serial } of restoreMetadata(ctx))
    if (copies.has(serial)) [state] = backend.replaceMetadata(ctx, state, [namespace, key], metadata);
  return { ...states, [to]: state };
}

function cutOver(ctx: Context, route: Route, migration: Migration, copied: States): States {
  const { from, to, cause, copied: entries, startedUs } = migration;
  const states = from === "legacy" ? withRestoredMetadata(ctx, copied, to) : copied;
  const [compared, durationUs] = [getCounter(ctx, "compared"), ctx.now() - startedUs];
  record(ctx, "registry.cut_over", { from, to, cause, entries, compared, durationUs });
  // A sick backend would miss new entries, so there is no going back to it.
  if (route.sick === from) return settle(ctx, route, states, to)[1];
  const next: Migration = { ...migration, phase: "cut_over", phaseStartedUs: ctx.now() };
  putRoute(ctx, { ...route, active: to, health: HEALTHY_BACKEND, migration: next });
  return states;
}
