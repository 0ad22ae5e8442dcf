/** What the monitor and callers cast to the server of a managed registry. */

import type { Context, Pid, Term } from "#beam/kernel/index.ts";
import { record } from "../../telemetry/index.ts";
import {
  addPlace,
  type BackendName,
  backendNamed,
  dropPlace,
  freeName,
  giveUp,
  isHeld,
  type Place,
  type RegistryState,
} from "../index.ts";
import { allEntries, beginMigration, refuse, rollBack, stepMigration } from "./migration.ts";
import { beatReplicas, hearReplicas, outrankedIn, usesReplicas } from "./replicated-target.ts";
import { type BackendHealth, getRoute, HEALTHY_BACKEND, putRoute, type Route } from "./route.ts";
import type { RegistryPolicy, States } from "./switchable-backend.ts";

/** What an operator can ask for. `sick` is fault injection: the active backend refuses new entries, or is cured. */
export type Order =
  | readonly ["switch", BackendName, inputSeq?: number]
  | readonly ["rollback", inputSeq?: number]
  | readonly ["sick", boolean];

type Command =
  | Order
  | readonly ["check" | "configure" | "step"]
  | readonly ["replica", ...Term[]]
  | readonly ["watch", Place, Pid];

export function handleCommand(
  ctx: Context,
  policy: RegistryPolicy,
  state: RegistryState,
  request: Term,
): RegistryState {
  const route = getRoute(ctx);
  if (route === undefined || !Array.isArray(request)) return state;
  const command = request as unknown as Command;
  const states = state.data as States;
  switch (command[0]) {
    case "watch":
      return watch(ctx, route, state, [command[1], command[2]]);
    case "check":
      if (policy.backend(ctx) !== route.configured)
        return { ...state, data: configure(ctx, policy, route, states) };
      // The legacy registry has no health callback.
      return route.active === "legacy" ? state : checkHealth(ctx, route, state, policy.backends);
    case "configure":
      return { ...state, data: configure(ctx, policy, route, states) };
    case "step":
      return step(ctx, policy, route, state);
    case "replica":
      if (usesReplicas(route)) hearReplicas(ctx, command.slice(1));
      return state;
    case "switch":
      return { ...state, data: switchTo(ctx, policy, route, [states, command[1], command[2]]) };
    case "rollback":
      return { ...state, data: rollBack(ctx, route, states, command[1]) };
    case "sick":
      putRoute(ctx, { ...route, sick: command[1] ? route.active : null });
      return state;
    default:
      return state;
  }
}

/** One name is given up at a time, and only while this node's callers are told who has it now. */
function step(ctx: Context, policy: RegistryPolicy, route: Route, state: RegistryState): RegistryState {
  if (usesReplicas(route)) beatReplicas(ctx);
  const lost = route.active === "replicated" ? outrankedIn(ctx, policy.clusterWide ?? []) : undefined;
  if (lost !== undefined) return giveUp(ctx, state, lost);
  return { ...state, data: stepMigration(ctx, route, state.data as States) };
}

/** Monitors a holder that inserted its own entry, unless the name has been freed since. */
function watch(
  ctx: Context,
  { active }: Route,
  state: RegistryState,
  [place, pid]: readonly [Place, Pid],
): RegistryState {
  // The legacy registry has told this caller that the name is its own, whoever else it told the same.
  const isHolder =
    active === "legacy" ||
    backendNamed(ctx.code, active).find(ctx, (state.data as States)[active], place)?.pid === pid;
  if (isHolder) addPlace(ctx, pid, place);
  return { ...state, registrations: state.registrations + 1 };
}

function configure(ctx: Context, policy: RegistryPolicy, before: Route, states: States): States {
  const configured = policy.backend(ctx);
  if (configured === before.configured) return states;
  const route = { ...before, configured };
  putRoute(ctx, route);
  return beginMigration(ctx, route, states, [configured, "configuration"]);
}

function switchTo(
  ctx: Context,
  policy: RegistryPolicy,
  route: Route,
  [states, to, inputSeq]: readonly [States, BackendName, number | undefined],
): States {
  if (route.configured === "legacy")
    return refuse(ctx, states, "the legacy registry ignores its backend setting", inputSeq);
  if (!policy.backends.includes(to))
    return refuse(ctx, states, `this registry has no ${String(to)} backend`, inputSeq);
  return beginMigration(ctx, route, states, [to, "request", inputSeq]);
}

// The health check of the active backend, the sweep that goes with it, and the decision to fail over. Runs in the server.

/** Seeded bug: every health check fails. */
const ABANDONS_HEALTHY = "registry_abandons_healthy_backend";

const FAILURES_MAX = 3;
const DEAD_SHARE_DEGRADED = 0.1;
const DEAD_SHARE_UNHEALTHY = 0.3;

type Findings = { readonly entries: number; readonly dead: number; readonly refusesWrites: boolean };

/** One or two failed checks in a row are `degraded`, the third is `unhealthy`. */
export function nextHealth(
  { failures }: BackendHealth,
  { entries, dead, refusesWrites }: Findings,
): BackendHealth {
  const share = dead / Math.max(1, entries);
  const reason = refusesWrites ? "it refuses new entries" : `${dead} of ${entries} holders are dead`;
  if (refusesWrites || share >= DEAD_SHARE_UNHEALTHY)
    return { status: failures + 1 < FAILURES_MAX ? "degraded" : "unhealthy", reason, failures: failures + 1 };
  return share < DEAD_SHARE_DEGRADED ? HEALTHY_BACKEND : { status: "degraded", reason, failures: 0 };
}

function checkHealth(
  ctx: Context,
  before: Route,
  state: RegistryState,
  backends: readonly BackendName[],
): RegistryState {
  const { active, sick, migration } = before;
  const entries = allEntries(ctx, state.data as States, active);
  const dead = entries.filter((entry) => !isHeld(ctx, entry));
  const refusesWrites = sick === active || ctx.hasDefect(ABANDONS_HEALTHY);
  const health = nextHealth(before.health, { entries: entries.length, dead: dead.length, refusesWrites });
  const route = { ...before, health };
  if (health !== before.health) putRoute(ctx, route);
  if (health.status !== before.health.status)
    record(ctx, "registry.health_changed", { backend: active, status: health.status, reason: health.reason });

  // The sweep. A caller that is killed right after its insert never asks for a monitor.
  for (const { pid, namespace, key } of entries) addPlace(ctx, pid, [namespace, key]);
  const swept = dead.reduce((next, { pid, namespace, key }) => {
    dropPlace(ctx, pid, [namespace, key]);
    return freeName(ctx, next, [namespace, key], [pid, "noproc"]);
  }, state);

  if (health.status !== "unhealthy" || (migration !== null && migration.phase !== "cut_over")) return swept;
  const spare = backends.find((name) => name !== active && name !== sick && name !== "legacy");
  if (spare !== undefined)
    return { ...swept, data: beginMigration(ctx, route, swept.data as States, [spare, "failover"]) };
  if (health.failures === FAILURES_MAX)
    refuse(ctx, swept.data as States, "there is no backend to fail over to");
  return swept;
}
