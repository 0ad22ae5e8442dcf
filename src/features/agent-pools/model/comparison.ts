/**
 * The comparison of the strategies. Arrivals pause and every pool grows to its full size; then one balancer sends the
 * same batch of jobs under each strategy in turn.
 *
 * Each strategy is measured once, and the agents' own training adds noise.
 */

import type { Context } from "../../../engine/kernel/index.ts";
import { sum } from "../../../engine/numeric/index.ts";
import type { Balancer, Batches } from "./balancer-state.ts";
import { admit } from "./job-book.ts";
import { jobOf } from "./jobs.ts";
import { tell } from "./messages.ts";
import { POOL_MANAGER, STRATEGIES, type Strategy } from "./names.ts";
import type { BatchResult, WorkloadState } from "./workload-state.ts";

const BATCH_JOBS = 30;

/** For agents on standby to start, and for the other nodes' jobs to finish. */
const WARM_UP_US = 2_500_000;

/** On every tick. */
export function advanceComparison(ctx: Context, balancer: Balancer, { comparison }: WorkloadState): Balancer {
  if (comparison?.node !== ctx.node) return { ...balancer, batches: null };
  const { sinceUs } = comparison;
  const { batches } = balancer;
  const nowUs = ctx.now();
  if (batches?.sinceUs !== sinceUs)
    return { ...balancer, batches: { sinceUs, notBeforeUs: nowUs + WARM_UP_US, current: null, results: [] } };
  const due = STRATEGIES[batches.results.length];
  if (due === undefined || nowUs < batches.notBeforeUs || balancer.book.open.length > 0) return balancer;
  if (batches.current === null) {
    const jobs = Array.from({ length: BATCH_JOBS }, (_, index) => jobOf(index));
    const book = jobs.reduce((next, job) => admit(next, job, nowUs, due), balancer.book);
    return { ...balancer, book, batches: { ...batches, current: { startedUs: nowUs, completed: [] } } };
  }
  const results = [...batches.results, resultOf(due, batches.current)];
  if (results.length === STRATEGIES.length)
    tell(
      ctx,
      { name: POOL_MANAGER, node: ctx.node },
      { is: "submit", command: { verb: "compared", sinceUs, results } },
    );
  return { ...balancer, batches: { ...batches, current: null, results } };
}

function resultOf(
  strategy: Strategy,
  { startedUs, completed }: NonNullable<Batches["current"]>,
): BatchResult {
  const latenciesUs = completed.map(({ completedUs }) => completedUs - startedUs);
  const jobsByAgent: Record<string, number> = {};
  for (const agent of completed.map((one) => one.agent).sort())
    jobsByAgent[agent] = (jobsByAgent[agent] ?? 0) + 1;
  return {
    strategy,
    completed: completed.length,
    meanUs: Math.round(sum(latenciesUs) / Math.max(1, completed.length)),
    makespanUs: Math.max(0, ...latenciesUs),
    jobsByAgent,
  };
}
