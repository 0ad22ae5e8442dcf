/**
 * Counts the requests of a user's service by whole seconds, from the values of its metrics.
 *
 * Invariant: the counts are observations. They change no hash, outlast their node, and are rewound with the run.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";
import {
  EMPTY_HISTOGRAM,
  type Histogram,
  mergeHistograms,
  quantileOfHistogram,
  recordValue,
  sum,
} from "#beam/numeric/index.ts";
import type { World } from "#beam/world/world.ts";
import {
  addReasons,
  type ClientSecond,
  type FailureReasons,
  hasOwnOutsideClients,
  memberNodes,
  type RequestFigures,
  readNodesOnTrial,
  readOutcomeTotals,
} from "#mabeam/platform/index.ts";
import type { PartOptions, RequestRoles } from "../feature-options.ts";
import { withoutSubMicroseconds } from "./metrics.ts";
import { observeGaps } from "./request-outages.ts";

export const METRIC_ROLES = ["sent", "latency", "failed", "waiting", "capacity"] as const;

type Fact = readonly [
  role: (typeof METRIC_ROLES)[number],
  value: number,
  isLate: boolean,
  reason?: string | null,
];

/** As the metrics have recorded them, so one request may be in several. */
type Counts = {
  readonly sent: number;
  readonly failed: number;
  readonly late: number;
  readonly latencyMs: Histogram;
  readonly reasons: FailureReasons;
};

type Ledger = {
  /** The second that `current` counts. `previous` is the one just before it, and `closed` has all before it. */
  readonly second: number;
  readonly current: Counts;
  readonly previous: Counts;
  readonly closed: Counts;
  readonly waiting: number;
  readonly longestQueue: number;
  readonly capacity: number | null;
};

const NONE: Counts = { sent: 0, failed: 0, late: 0, latencyMs: EMPTY_HISTOGRAM, reasons: [] };
const EMPTY: Ledger = {
  second: 0,
  current: NONE,
  previous: NONE,
  closed: NONE,
  waiting: 0,
  longestQueue: 0,
  capacity: null,
};

/** A queue's limit is not known, so it is drawn with room for the longest so far, and at least for this many. */
const QUEUE_ROOM_MIN = 24;

const LEDGER: ObservationLog = {
  name: "request_ledger",
  keysKept: 1,
  reduce: (ledger, fact, nowUs) => withFact(advanced((ledger ?? EMPTY) as Ledger, nowUs), fact as Fact),
};

/** The counts of clients outside the cluster. The key is 1 more than the index of the node that got the request, or 0 if none did. */
const CLIENT_LEDGER: ObservationLog = { ...LEDGER, name: "client_ledger", keysKept: 1_000 };

/** For the outside clients of a user's service. The nodes' metrics then give only the queues and the capacity. */
export function countClientRequest(ctx: Context, node: number | undefined, fact: Fact): void {
  ctx.observe(CLIENT_LEDGER, (node ?? -1) + 1, fact);
  observeGaps(ctx, fact[0], fact[1]);
}

/** For each key of the clients' ledger. Empty if the clients run on the nodes. */
function readClientLedgers(nodes: readonly Node[]): readonly Ledger[] {
  if (nodes[0] === undefined || !hasOwnOutsideClients(nodes[0])) return [];
  const outside = nodes.slice(memberNodes(nodes).length);
  return Array.from(
    { length: nodes.length - outside.length + 1 },
    (_, key) => readObservations<Ledger>(outside, CLIENT_LEDGER, key)[0] ?? EMPTY,
  );
}

export function countClientFailures(nodes: readonly Node[]): number {
  return countsOfRun(nodes).failed;
}

function added(a: Counts, b: Counts): Counts {
  return {
    sent: a.sent + b.sent,
    failed: a.failed + b.failed,
    late: a.late + b.late,
    latencyMs: mergeHistograms(a.latencyMs, b.latencyMs),
    reasons: addReasons(a.reasons, b.reasons),
  };
}

function advanced(ledger: Ledger, nowUs: number): Ledger {
  const second = Math.floor(nowUs / SECOND_US);
  if (second <= ledger.second) return ledger;
  const previous = second === ledger.second + 1 ? ledger.current : NONE;
  return { ...ledger, second, previous, current: NONE, closed: added(ledger.closed, ledger.current) };
}

function withFact(ledger: Ledger, [role, value, isLate, reason]: Fact): Ledger {
  const { current, longestQueue } = ledger;
  if (role === "capacity") return { ...ledger, capacity: Math.max(0, value) };
  if (role === "waiting") {
    const waiting = Math.max(0, Math.round(value));
    return { ...ledger, waiting, longestQueue: Math.max(longestQueue, waiting) };
  }
  const change =
    role === "latency"
      ? { latencyMs: recordValue(current.latencyMs, value), late: current.late + Number(isLate) }
      : { [role]: current[role] + value };
  const reasons = reason ? addReasons(current.reasons, [[reason, value]]) : current.reasons;
  return { ...ledger, current: { ...current, ...change, reasons } };
}

export function observeRequests(
  roles: RequestRoles,
  msPerUnit: number,
): (ctx: Context, metric: string, value: number) => void {
  const byMetric = new Map(METRIC_ROLES.map((role) => [roles[role], role]));
  return (ctx, metric, given) => {
    const role = byMetric.get(metric);
    const isGauge = role === "waiting" || role === "capacity";
    if (role === undefined || (!isGauge && hasOwnOutsideClients(ctx))) return;
    const value = role === "latency" ? Math.min(Number.MAX_VALUE, given * msPerUnit) : given;
    ctx.observe(LEDGER, 0, [role, value, value > roles.withinMs] satisfies Fact);
    observeGaps(ctx, role, value);
  };
}

/** Counts each request once, however the metrics overlap. */
function outcomesOf(
  { failedIncludesLate, latencyIncludesFailed }: RequestRoles,
  counts: Counts,
): Pick<ClientSecond, "succeeded" | "failed" | "late"> {
  const failed = Math.max(0, counts.failed - (failedIncludesLate ? counts.late : 0));
  const timedFailures = latencyIncludesFailed ? failed : 0;
  return {
    failed,
    succeeded: Math.max(0, counts.latencyMs.count - timedFailures),
    // The histogram does not say which of its values were failures, so they are taken to be the slowest.
    late: failedIncludesLate ? counts.late : Math.max(0, counts.late - timedFailures),
  };
}

function quantileMs({ latencyMs }: Counts, p: number): number | null {
  return latencyMs.count === 0 ? null : quantileOfHistogram(latencyMs, p);
}

/** The nodes' capacities add up. For the agreed values, a node on trial counts as much as the mean of the others. */
function capacitiesOf(
  ledgers: readonly (Pick<Ledger, "capacity"> & { readonly node: Node })[],
  onTrial: readonly number[],
): Pick<ClientSecond, "capacity" | "agreedCapacity"> {
  if (ledgers.every(({ capacity }) => capacity === null)) return { capacity: null, agreedCapacity: null };
  const working = ledgers.filter(({ node, capacity }) => capacity !== null && node.up && !node.paused);
  const agreed = working.filter(({ node }) => !onTrial.includes(node.index));
  const totalOf = (some: typeof ledgers): number => sum(some.map(({ capacity }) => capacity ?? 0));
  const isUnknown = agreed.length === 0 && working.length > 0;
  return {
    capacity: Math.round(totalOf(working)),
    agreedCapacity: isUnknown ? null : Math.round((totalOf(agreed) * working.length) / (agreed.length || 1)),
  };
}

type Objectives = PartOptions<unknown>["objectives"];

const P95 = 0.95;
/** An objective's counts may differ from the clients' by this share of the late answers. */
const COUNT_TOLERANCE = 0.25;

/** Whether the objective's good events have been the answers in time, and the late answers have been bad ones. */
function countsLateAnswers(roles: RequestRoles, nodes: readonly Node[], objective: string): boolean {
  const counts = countsOfRun(nodes);
  const { succeeded, failed, late } = outcomesOf(roles, counts);
  const { good = 0, bad = 0 } = readOutcomeTotals(nodes)[objective] ?? {};
  const tolerance = COUNT_TOLERANCE * late;
  // A node counts an outcome before its answer reaches the client.
  const underWay = Math.max(0, counts.sent - succeeded - failed);
  const surplus = good - (succeeded - late);
  return bad > late - tolerance && -tolerance < surplus && surplus < underWay + tolerance;
}

/**
 * The share of late answers that the strictest latency objective allows. Those are `in_time`, and any that has counted late
 * answers. Without one, it is 5%, but a late answer is never worse than a failure.
 */
function findLateBudget(roles: RequestRoles, nodes: readonly Node[], objectives: Objectives = {}): number {
  const all = Object.entries(objectives);
  if (all.length === 0) return 1 - P95;
  const ofLatency = all.filter(([id]) => id === "in_time" || countsLateAnswers(roles, nodes, id));
  const strictest = (some: typeof all): number => Math.max(...some.map(([, { target }]) => target));
  return 1 - (ofLatency.length > 0 ? strictest(ofLatency) : Math.min(P95, strictest(all)));
}

export function readRequests(
  roles: RequestRoles,
  { nodes, nowUs }: Pick<World, "nodes" | "nowUs">,
  objectives?: Objectives,
): RequestFigures {
  const lateBudget = findLateBudget(roles, nodes, objectives);
  const isSlow = (counts: Counts): boolean => {
    const { late, succeeded } = outcomesOf(roles, counts);
    return late > lateBudget * succeeded;
  };
  const [unrouted = NONE, ...routed] = readClientLedgers(nodes).map((one) => advanced(one, nowUs).previous);
  const ledgers = memberNodes(nodes).map((node) => {
    const own = advanced(readObservations<Ledger>([node], LEDGER, 0)[0] ?? EMPTY, nowUs);
    return { ...own, previous: routed[node.index] ?? own.previous, node };
  });
  const all = ledgers.map(({ previous }) => previous).reduce(added, unrouted);
  const room = Math.max(QUEUE_ROOM_MIN, ...ledgers.map(({ longestQueue }) => longestQueue));
  return {
    sent: all.sent,
    ...outcomesOf(roles, all),
    ...(all.reasons.length > 0 && { reasons: all.reasons }),
    p95Ms: quantileMs(all, 0.95),
    lateBudget,
    isSlow: isSlow(all),
    medianMs: quantileMs(all, 0.5),
    meanMs: all.latencyMs.count === 0 ? null : all.latencyMs.sum / all.latencyMs.count,
    ...capacitiesOf(ledgers, readNodesOnTrial(nodes)),
    queues: ledgers.map(({ node, waiting, previous }) => {
      if (!node.up) return null;
      const { failed, succeeded } = outcomesOf(roles, previous);
      const failedShare = failed / (failed + succeeded || 1);
      return {
        waiting,
        capacity: room,
        concurrency: 0,
        computing: 0,
        answered: succeeded,
        p95Ms: quantileMs(previous, 0.95),
        isSlow: isSlow(previous),
        failedShare,
        refusedShare: failedShare,
      };
    }),
  };
}

function countsOfRun(nodes: readonly Node[]): Counts {
  return [...readObservations<Ledger>(nodes, LEDGER, 0), ...readClientLedgers(nodes)]
    .flatMap(({ closed, current }) => [closed, current])
    .reduce(added, NONE);
}

/** What outside clients have counted in the whole run, by metric. A node's own metrics begin again when it restarts, and miss an outage. */
export function summarizeClients(roles: RequestRoles, msPerUnit: number, nodes: readonly Node[]): object {
  if (readClientLedgers(nodes).length === 0) return {};
  const counts = countsOfRun(nodes);
  const [commonest] = counts.reasons;
  const quantiles = [50, 90, 99].map((p) => [
    `p${p}`,
    withoutSubMicroseconds(quantileMs(counts, p / 100) ?? 0) / msPerUnit,
  ]);
  return {
    [roles.sent]: counts.sent,
    [roles.latency]: counts.latencyMs.count === 0 ? {} : Object.fromEntries(quantiles),
    ...(roles.failed && { [roles.failed]: counts.failed }),
    ...(commonest && { commonestFailure: { reason: commonest[0], requests: commonest[1] } }),
  };
}

export function readLateOrFailed(roles: RequestRoles, nodes: readonly Node[]): number {
  const { late, failed } = outcomesOf(roles, countsOfRun(nodes));
  return late + failed;
}

/** No more requests can end than were sent. Only a run can show that the roles break this. */
export function doubleCountWarnings(roles: RequestRoles, nodes: readonly Node[]): readonly string[] {
  const counts = countsOfRun(nodes);
  const { succeeded, failed } = outcomesOf(roles, counts);
  if (succeeded + failed <= counts.sent) return [];
  const advice =
    failed === 0
      ? `Record ${roles.latency} once for each request.`
      : `In requests, set failedIncludesLate if ${roles.failed} counts late answers too, or latencyIncludesFailed if failures record a latency.`;
  return [`More requests ended than ${roles.sent} has counted, so some are counted twice. ${advice}`];
}
