/** The health check of the active backend, the sweep that goes with it, and the decision to fail over. Runs in the server. */

import type { Context } from "../../../../engine/kernel/index.ts";
import { record } from "../../telemetry/index.ts";
import {
  addPlace,
  type BackendName,
  dropPlace,
  freeName,
  isHeld,
  type RegistryState,
} from "../process/index.ts";
import { allEntries, beginMigration, refuse } from "./migration.ts";
import { type BackendHealth, HEALTHY_BACKEND, putRoute, type Route } from "./route.ts";
import type { States } from "./switchable-backend.ts";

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

export function checkHealth(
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
