/** Predicts a strategy's mean latency by replaying recent arrivals on queues with the agents' measured speeds. */

import { hasAll } from "./agent-types.ts";
import type { Demand } from "./balancer-state.ts";
import { JOBS_MAX, type Report } from "./directory.ts";
import { RECENT_US } from "./job-book.ts";
import { NEEDS, nominalUs } from "./jobs.ts";
import type { Strategy } from "./names.ts";
import { chooseAgent, meanSlowdown } from "./strategies.ts";

/** It assumes a mesh, fresh load reports and no rebalancing. Jobs that no agent can run are left out. */
export function predictLatencyUs(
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
