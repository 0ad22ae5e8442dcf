/** The three orchestration variables. Each has a coordination function, which measures, and an adaptation function, which chooses a value. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { median, sum } from "#beam/numeric/index.ts";
import { type AgentType, byPool, hasAll } from "./agent-types.ts";
import type { Demand } from "./balancer-state.ts";
import { askAgents, askAgentsAndBalancers, type Coordination, type Measurements } from "./coordination.ts";
import { JOBS_MAX, type Report } from "./directory.ts";
import { RECENT_US } from "./job-book.ts";
import { NEEDS, nominalUs } from "./jobs.ts";
import { inWords, STRATEGIES, type Strategy, TOPOLOGIES, type VariableId } from "./names.ts";
import { isInService, isOnStandby } from "./reconcile.ts";
import { chooseAgent, meanSlowdown } from "./strategies.ts";
import type { LocalCopy, Value } from "./workload-state.ts";

export type Advice = { readonly value: Value; readonly reason: string };

/** Fails with the reason why the measurements allow no advice. */
type Adaptation = (ctx: Context, measured: Measurements, copy: LocalCopy) => Result<Advice>;

interface OrchestrationVariable {
  readonly type: "resource_allocation" | "agent_selection" | "communication_topology";
  readonly coordinate: Coordination;
  readonly adapt: Adaptation;
}

const TARGET_UTILISATION = 0.6;
/** A pool shrinks only if the remaining agents would stay below this, so that it does not grow again at once. */
const SHRINK_UTILISATION = 0.45;
/** A waiting job counts as this share of an agent. */
const WAITING_JOB_WEIGHT = 0.1;

function inMs(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}

/** As a horizontal autoscaler does: size = ⌈demand / target utilisation⌉. A pool grows at once, and shrinks by one. */
const adaptPoolSize: Adaptation = (_ctx, { reports, demands }, { state, members }) => {
  const unassigned = demands.flatMap(({ waiting }) => waiting);
  const sizeOf = (pool: AgentType): number => {
    const own = reports.filter(({ type }) => type === pool);
    const usable = members.filter(
      (one) => one.type === pool && (isInService(state, one) || isOnStandby(state, one)),
    );
    const size = Math.min(state.variables.pool_size.value[pool], usable.length);
    const waiting =
      sum(own.map(({ jobsFrom }) => Math.max(0, jobsFrom.length - 1))) +
      unassigned.filter(({ kind }) => hasAll(pool, NEEDS[kind])).length;
    const demand = sum(own.map(({ cpu }) => cpu)) + WAITING_JOB_WEIGHT * waiting;
    const needed = Math.min(usable.length, Math.ceil(demand / TARGET_UTILISATION));
    if (needed > size) return needed;
    return Math.max(1, demand < SHRINK_UTILISATION * (size - 1) ? size - 1 : size);
  };
  const busyPercent = Math.round((100 * sum(reports.map(({ cpu }) => cpu))) / reports.length);
  return ok({ value: byPool(sizeOf), reason: `${reports.length} in service, ${busyPercent}% busy` });
};

const REPLAYED_JOBS_MIN = 8;
/** Another strategy must promise at most this share of the current latency. */
const WORTHWHILE = 0.85;
const REPLAY_STEP_US = 10;

const adaptStrategy: Adaptation = (ctx, { reports, demands }, { state }) => {
  const arrivals = demands.flatMap((demand) => demand.arrivals);
  if (arrivals.length < REPLAYED_JOBS_MIN)
    return err(`fewer than ${REPLAYED_JOBS_MIN} recent jobs to replay`);
  ctx.spend(REPLAY_STEP_US * STRATEGIES.length * arrivals.length * reports.length);
  const current = state.variables.strategy.value;
  const predictedUs = STRATEGIES.map((strategy) => predictLatencyUs(strategy, reports, arrivals));
  const [currentUs = 0, bestUs] = [predictedUs[STRATEGIES.indexOf(current)], Math.min(...predictedUs)];
  const best = STRATEGIES[predictedUs.indexOf(bestUs)] ?? current;
  const replayed = `replay of ${arrivals.length} jobs`;
  if (bestUs >= WORTHWHILE * currentUs)
    return ok({ value: current, reason: `${replayed}: ${inMs(currentUs)}; none is clearly faster` });
  return ok({ value: best, reason: `${replayed}: ${inMs(bestUs)}, ${inWords(current)} ${inMs(currentUs)}` });
};

/** Sending a job to another node pays when jobs wait longer than the network takes. */
const adaptTopology: Adaptation = (_ctx, { reports, roundTripsUs }, { state }) => {
  const current = state.variables.topology.value;
  if (roundTripsUs.length === 0) return ok({ value: current, reason: "all agents are on one node" });
  const waitUs = sum(reports.map((report) => report.waitUs)) / reports.length;
  const roundTripUs = median(roundTripsUs);
  const step = waitUs > 2 * roundTripUs ? 1 : waitUs < roundTripUs / 2 ? -1 : 0;
  const value = TOPOLOGIES[TOPOLOGIES.indexOf(current) + step] ?? current;
  return ok({ value, reason: `jobs wait ${inMs(waitUs)}, a round trip takes ${inMs(roundTripUs)}` });
};

export const VARIABLES: Readonly<Record<VariableId, OrchestrationVariable>> = {
  pool_size: { type: "resource_allocation", coordinate: askAgentsAndBalancers, adapt: adaptPoolSize },
  strategy: { type: "agent_selection", coordinate: askAgentsAndBalancers, adapt: adaptStrategy },
  topology: { type: "communication_topology", coordinate: askAgents, adapt: adaptTopology },
};

// Predicts a strategy's mean latency by replaying recent arrivals on queues with the agents' measured speeds.

/** It assumes a mesh, fresh load reports and no rebalancing. Jobs that no agent can run are left out. */
function predictLatencyUs(
  strategy: Strategy,
  reports: readonly Report[],
  arrivals: Demand["arrivals"],
): number {
  const typical = meanSlowdown(reports);
  const queues = reports.map((report) => ({ report, endsUs: [] as number[], busyUs: 0 }));
  const turns = { training: 0, evaluation: 0, trial: 0 };
  let [sumUs, count] = [0, 0];
  for (const { job, ageUs } of arrivals.toSorted((a, b) => b.ageUs - a.ageUs)) {
    const nowUs = -ageUs;
    const capable = queues
      .filter(({ report }) => hasAll(report.type, NEEDS[job.kind]))
      .map((queue) => {
        const load = queue.endsUs.filter((endUs) => endUs > nowUs).length;
        return { ...queue.report, queue, load, cpu: Math.min(1, queue.busyUs / RECENT_US), memory: 0 };
      });
    const free = capable.filter(({ load }) => load < JOBS_MAX);
    const queue = chooseAgent(strategy, free.length > 0 ? free : capable, turns[job.kind]++)?.queue;
    if (queue === undefined) continue;
    const durationUs = nominalUs(job) * (queue.report.slowdown ?? typical);
    const endUs = Math.max(nowUs, queue.endsUs.at(-1) ?? nowUs) + durationUs;
    queue.endsUs.push(endUs);
    queue.busyUs += durationUs;
    sumUs += endUs - nowUs;
    count++;
  }
  return sumUs / Math.max(1, count);
}
