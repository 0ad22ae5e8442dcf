/**
 * The backend that routes every operation to the active one of several, and during a migration writes to a second one too.
 *
 * Invariant: while two backends are written, only the server writes, so both see the same writes in the same order.
 */

import { prefixed } from "#beam/base/index.ts";
import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { cast, sameTerm } from "#beam/otp/index.ts";
import { insertInTwoSteps } from "../backends/legacy-backend.ts";
import { bySerial } from "../backends/partitioned-backend.ts";
import {
  type Access,
  type BackendName,
  backendNamed,
  isHeld,
  NAMESPACES_TABLE,
  type Place,
  PROCESS_REGISTRY,
  type RegistryBackend,
  type RegistryEntry,
  type RegistryReads,
  type Routing,
  type TableState,
  tableBackend,
} from "../index.ts";
import { clusterReads } from "./replicated-target.ts";
import {
  COUNTERS_TABLE,
  getRoute,
  HEALTHY_BACKEND,
  increment,
  noteRemoval,
  putRoute,
  ROUTE_TABLE,
  type Route,
  readRoute,
  shadowOf,
} from "./route.ts";

/** The state of each backend, by its name. A process other than the server has none of them. */
export type States = { readonly [name: string]: Term };

export interface RegistryPolicy {
  /** The backends that can become active. A failover tries them in this order, and never chooses `legacy`. */
  readonly backends: readonly BackendName[];
  /** Under the replicated backend, a name of these namespaces has one holder in the cluster. Other names belong to their node. */
  readonly clusterWide?: readonly string[];
  /** The backend that the configuration asks for. When the answer changes, the registry migrates. */
  backend(ctx: Context): BackendName;
  /** Whether a caller inserts its entry by itself, instead of calling the server. */
  registersInCaller(ctx: Context): boolean;
}

type Write = (backend: RegistryBackend<Term>, state: Term) => readonly [Term, RegistryEntry | undefined];

/** Whether two backends say the same of a name. The legacy one drops metadata, so only its holders are compared. */
export function isSameAnswer(
  ctx: Context,
  route: Route,
  answers: readonly (RegistryEntry | undefined)[],
): boolean {
  const [a, b] = answers.map((entry) => (entry !== undefined && isHeld(ctx, entry) ? entry : undefined));
  const hasLegacy = route.active === "legacy" || shadowOf(route) === "legacy";
  return a?.pid === b?.pid && (hasLegacy || sameTerm(a?.metadata, b?.metadata));
}

function isReadable(backend: RegistryBackend<Term>, states: States): boolean {
  return backend.isDirect || backend.name in states;
}

const operationsOf = prefixed("operations/");
const arrivalsOf = prefixed("arrivals/");
const requestsOf = prefixed("requests/");

/** The legacy stores are the registry's own, so what they answer has not arrived at a backend. */
function countOperation(ctx: Context, { active }: Route, arrival: Access | undefined): void {
  increment(ctx, operationsOf(active));
  if (arrival !== undefined && active !== "legacy") increment(ctx, arrivalsOf(arrival));
}

/** Counts the operation. Undefined while there is no route, or the entries are in the server and this is another process. */
function readerOf(ctx: Context, route: Route | undefined, states: States): RegistryBackend<Term> | undefined {
  const backend = route && backendNamed(ctx.code, route.active);
  if (route === undefined || backend === undefined || !isReadable(backend, states)) return undefined;
  // Callers read a direct backend themselves, so there the server's reads answer no request.
  countOperation(ctx, route, backend.isDirect && backend.name in states ? undefined : "read");
  return backend;
}

/** The server manages only its own node's entries, so only a caller's read sees those of the others. */
function scopeOf(
  policy: RegistryPolicy,
  active: RegistryBackend<Term>,
  states: States,
  namespace: string,
): RegistryReads<Term> {
  const isShared =
    active.name === "replicated" && !(active.name in states) && policy.clusterWide?.includes(namespace);
  return isShared ? clusterReads : active;
}

function find(ctx: Context, policy: RegistryPolicy, states: States, place: Place): RegistryEntry | undefined {
  const route = getRoute(ctx);
  const active = readerOf(ctx, route, states);
  const entry = active && scopeOf(policy, active, states, place[0]).find(ctx, states[active.name], place);
  if (active === undefined || route?.migration?.phase !== "comparing") return entry;
  const target = backendNamed(ctx.code, route.migration.to);
  if (!isReadable(target, states)) return entry;
  increment(ctx, "compared");
  const own = active.name === "replicated" ? active.find(ctx, null, place) : entry;
  if (!isSameAnswer(ctx, route, [own, target.find(ctx, states[target.name], place)]))
    increment(ctx, "mismatches");
  return entry;
}

/** `isApplied` tells from the active backend's answer whether the write changed anything. */
function writeBoth(
  ctx: Context,
  states: States,
  write: Write,
  isApplied: (answer: RegistryEntry | undefined) => boolean,
): readonly [States, RegistryEntry | undefined] {
  const route = getRoute(ctx);
  if (route === undefined) return [states, undefined];
  countOperation(ctx, route, "write");
  const [state, answer] = write(backendNamed(ctx.code, route.active), states[route.active]);
  const next = { ...states, [route.active]: state };
  const shadow = shadowOf(route);
  if (shadow === undefined || !isApplied(answer)) return [next, answer];
  return [{ ...next, [shadow]: write(backendNamed(ctx.code, shadow), states[shadow])[0] }, answer];
}

function refusesInsert(ctx: Context): boolean {
  const route = getRoute(ctx);
  if (route === undefined) return true;
  if (route.sick === route.active) increment(ctx, "refused");
  return route.sick === route.active;
}

function* insertInCaller(
  ctx: Context,
  policy: RegistryPolicy,
  wanted: RegistryEntry,
): Blocking<RegistryEntry | "inserted" | undefined> {
  const route = getRoute(ctx);
  if (route === undefined || route.migration !== null || route.sick === route.active) return undefined;
  const backend = backendNamed(ctx.code, route.active);
  const isLegacy = route.active === "legacy";
  if (!isLegacy && !(backend.isDirect && policy.registersInCaller(ctx))) return undefined;
  // Only the server opens a namespace, in all backends at once; a later migration relies on that.
  if (!ctx.tableHas(NAMESPACES_TABLE, wanted.namespace)) return undefined;
  countOperation(ctx, route, "write");
  const entry = { ...wanted, serial: increment(ctx, "serial") };
  const other = isLegacy
    ? yield* insertInTwoSteps(ctx, entry)
    : (backend.insert(ctx, null, entry)[1] ?? true);
  if (other !== true) return other === false ? undefined : other;
  cast(ctx, PROCESS_REGISTRY, ["watch", [entry.namespace, entry.key], entry.pid]);
  return "inserted";
}

function init(ctx: Context, policy: RegistryPolicy): ReturnType<RegistryBackend<States>["init"]> {
  const states: Record<string, Term> = {};
  for (const name of policy.backends) {
    const [verdict, state] = backendNamed(ctx.code, name).init(ctx);
    if (verdict === "error") return ["error", state];
    states[name] = state;
  }
  if (getRoute(ctx) !== undefined) return ["ok", states];
  const active = policy.backend(ctx);
  putRoute(ctx, {
    active,
    configured: active,
    previous: null,
    migration: null,
    health: HEALTHY_BACKEND,
    sick: null,
  });
  return ["ok", states];
}

export function createSwitchableBackend(
  policy: RegistryPolicy,
  handle: Routing["handle"],
): RegistryBackend<States> {
  return {
    name: "switchable",
    isDirect: true,
    tables: [ROUTE_TABLE, COUNTERS_TABLE],
    routing: {
      isDirectNow(ctx) {
        const route = getRoute(ctx);
        return route !== undefined && backendNamed(ctx.code, route.active).isDirect;
      },
      countRequest(ctx, access) {
        if (getRoute(ctx) !== undefined) increment(ctx, requestsOf(access));
      },
      refusesInsert,
      insertInCaller: (ctx, entry) => insertInCaller(ctx, policy, entry),
      handle,
    },
    init: (ctx) => init(ctx, policy),
    // Of the backends that can be switched, only the table backend prepares a namespace.
    isOpen: (states, namespace) => tableBackend.isOpen(states["table"] as TableState, namespace),
    *open(ctx, states, namespace) {
      return { ...states, table: yield* tableBackend.open(ctx, states["table"] as TableState, namespace) };
    },
    find: (ctx, states, place) => find(ctx, policy, states, place),
    list(ctx, states, namespace) {
      const active = readerOf(ctx, getRoute(ctx), states);
      // A migration copies old entries after it has written new ones.
      return active
        ? scopeOf(policy, active, states, namespace)
            .list(ctx, states[active.name], namespace)
            .toSorted(bySerial)
        : [];
    },
    findByMetadata(ctx, states, namespace, wanted) {
      const active = readerOf(ctx, getRoute(ctx), states);
      if (active === undefined) return [];
      const reads = scopeOf(policy, active, states, namespace);
      return reads.findByMetadata(ctx, states[active.name], namespace, wanted).toSorted(bySerial);
    },
    namespaces(ctx, states) {
      const active = readerOf(ctx, getRoute(ctx), states);
      return active?.namespaces(ctx, states[active.name]) ?? [];
    },
    insert(ctx, states, wanted) {
      const entry = { ...wanted, serial: increment(ctx, "serial") };
      const write: Write = (backend, state) => backend.insert(ctx, state, entry);
      return writeBoth(ctx, states, write, (other) => other === undefined);
    },
    remove(ctx, states, place) {
      const write: Write = (backend, state) => backend.remove(ctx, state, place);
      const [next, removed] = writeBoth(ctx, states, write, () => true);
      if (removed !== undefined) noteRemoval(ctx, removed);
      return [next, removed];
    },
    replaceMetadata(ctx, states, place, metadata) {
      const write: Write = (backend, state) => backend.replaceMetadata(ctx, state, place, metadata);
      return writeBoth(ctx, states, write, (before) => before !== undefined);
    },
    entriesIn(node, states) {
      const active = readRoute(node)?.active;
      return active === undefined ? [] : backendNamed(node.code, active).entriesIn(node, states?.[active]);
    },
  };
}
