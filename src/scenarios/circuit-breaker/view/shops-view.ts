/** Each shop's connection pool and circuit breaker now, and its recent rates. */

import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import { breakerOn } from "#foundation/circuit-breaker/index.ts";
import type { PoolState } from "#foundation/pool/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { BREAKER, CONNECTIONS, isSick, type ServicePlan, SHOPS } from "../model/fail-fast-shop.ts";
import { REVIEWS } from "../model/names.ts";

export interface Shop {
  readonly kind: (typeof SHOPS)[number];
  readonly isUp: boolean;
  readonly isServiceHanging: boolean;
  /** Connections in use, and calls that wait for one. */
  readonly busy: number;
  readonly queued: number;
  /** Replies from the stock service, and attempts to call the review service. Null in the first second. */
  readonly stockPerSecond: number | null;
  readonly attemptsPerSecond: number | null;
  /** Null in a shop that has none. `probeInUs` is the time until an open one lets a call through. */
  readonly breaker: { readonly phase: "closed" | "open" | "half_open"; readonly probeInUs: number } | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly shops: { readonly shops: readonly Shop[] };
  }
}

/** Retries come in waves, so a single second can make them look like a gain. */
const RATE_SECONDS_MAX = 8;

/** The samples that rates are taken over. They reach back no further than the last start or end of the outage. */
function recentSamples({ samples, notes, world }: Run, plan: ServicePlan | undefined): Run["samples"] {
  const order = notes.findLast(({ record }) => record.action.kind === "set_review_service");
  const sinceUs = Math.max(
    order?.record.atUs ?? 0,
    ...(plan?.sickUs ?? []).filter((us) => us <= world.nowUs),
  );
  const recent = samples.slice(-1 - RATE_SECONDS_MAX).filter(({ atUs }) => atUs >= sinceUs);
  return recent.length < 2 ? samples.slice(-2) : recent;
}

function shopOn(node: Node, kind: Shop["kind"], run: Run): Shop {
  const { world } = run;
  const [pool, service] = [CONNECTIONS, REVIEWS].map((name) => processAt(node, name));
  const { held = [], waiting = [] } = (pool && (serverStateOf(pool)?.state as PoolState | undefined)) ?? {};
  const plan = service && (serverStateOf(service)?.state as ServicePlan | undefined);
  const isStuck = service !== undefined && (service.isHung || service.suspensions > 0);
  const breaker = kind === "fails fast" ? breakerOn(node, REVIEWS) : undefined;
  const samples = recentSamples(run, plan);
  const perSecond = (chart: string): number | null => {
    const counts = samples.map(({ charts }) => charts[chart]?.[kind] ?? 0);
    // A count starts again when its node restarts.
    const rises = counts.slice(1).map((count, i) => Math.max(0, count - (counts[i] ?? 0)));
    return rises.length === 0 ? null : Math.round(rises.reduce((sum, rise) => sum + rise) / rises.length);
  };
  return {
    kind,
    isUp: node.up,
    isServiceHanging: isStuck || (plan !== undefined && isSick(plan, world.nowUs)),
    busy: held.length,
    queued: waiting.length,
    stockPerSecond: perSecond("stock"),
    attemptsPerSecond: perSecond("asked"),
    breaker: breaker
      ? { phase: breaker.phase, probeInUs: Math.max(0, breaker.sinceUs + BREAKER.openUs - world.nowUs) }
      : null,
  };
}

export function createShopsView(): LiveView<"shops"> {
  return {
    name: "shops",
    render(run) {
      const { scenario, nodes } = run.world;
      const kinds = scenario.id === "fail-fast" ? SHOPS : [];
      return { shops: kinds.map((kind, index) => shopOn(nodes[index] as Node, kind, run)) };
    },
  };
}
