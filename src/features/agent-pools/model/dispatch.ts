/** Which agent gets which job: the capability query, the topology, the overload filter, the strategy, and rebalancing. */

import type { Context } from "../../../engine/kernel/index.ts";
import { connectedMembers } from "../../../platform/cluster/index.ts";
import type { Balancer } from "./balancer-state.ts";
import { type DirectoryEntry, findAgents, JOBS_MAX } from "./directory.ts";
import { type OpenJob, revise } from "./job-book.ts";
import { type JobKind, NEEDS } from "./jobs.ts";
import { tell } from "./messages.ts";
import { MATCHES_ANY_CAPABILITY, type Topology } from "./names.ts";
import { type Candidate, chooseAgent } from "./strategies.ts";
import type { WorkloadState } from "./workload-state.ts";

/** A job is moved only if this many more jobs are at its agent than at another. */
const IMBALANCE = 3;

type Target = Candidate & Pick<DirectoryEntry, "pid">;

/** The nodes to which this one sends jobs. The ring skips nodes that it cannot reach. */
function neighbours(ctx: Context, topology: Topology): readonly number[] {
  if (topology === "local") return [ctx.node];
  const peers = connectedMembers(ctx);
  if (topology === "mesh") return [ctx.node, ...peers];
  return [ctx.node, peers.find((node) => node > ctx.node) ?? peers[0] ?? ctx.node];
}

function targetsFor(
  ctx: Context,
  balancer: Balancer,
  state: WorkloadState,
  kind: JobKind,
): readonly Target[] {
  const capabilities = ctx.hasDefect(MATCHES_ANY_CAPABILITY) ? NEEDS[kind].slice(0, 1) : NEEDS[kind];
  const capable = findAgents(
    balancer.directory,
    { capabilities, health: ["healthy", "degraded"] },
    ctx.now(),
  );
  const nodes = neighbours(ctx, state.comparison === null ? state.variables.topology.value : "mesh");
  const near = capable.filter(({ pid }) => nodes.includes(pid.node));
  // The topology must not starve a job that no neighbour can run.
  return (near.length > 0 ? near : capable).flatMap((entry) => {
    const { agent, pid, type, cpu, slowdown, memoryRows, isThrottled } = entry;
    const load = loadOf(ctx, balancer, entry);
    if (load >= (isThrottled ? 1 : JOBS_MAX)) return [];
    return [{ agent, pid, type, cpu, slowdown, load, memory: memoryRows / state.settings.memoryQuotaRows }];
  });
}

/** Its own assignments count at once; those of other balancers when the agent reports them. */
function loadOf(ctx: Context, { book }: Balancer, { agent, jobsFrom }: DirectoryEntry): number {
  const own = book.open.filter(({ attempt }) => attempt?.agent === agent).length;
  return own + jobsFrom.filter((node) => node !== ctx.node).length;
}

function leastLoaded(targets: readonly Target[]): Target | undefined {
  return targets.toSorted((a, b) => a.load - b.load)[0];
}

/** Assigns every waiting job for which there is an agent, oldest first. */
export function dispatch(ctx: Context, before: Balancer, state: WorkloadState): Balancer {
  let balancer = before;
  const blocked = new Set<JobKind>();
  for (const open of before.book.open) {
    const { job, attempt, strategy, isMoved } = open;
    if (attempt !== null || blocked.has(job.kind)) continue;
    const { turns, tickets: ticket } = balancer;
    const targets = targetsFor(ctx, balancer, state, job.kind);
    const target = isMoved
      ? leastLoaded(targets)
      : chooseAgent(strategy ?? state.variables.strategy.value, targets, turns[job.kind]);
    if (target === undefined) {
      blocked.add(job.kind);
      continue;
    }
    const { agent, pid } = target;
    tell(ctx, pid, { is: "assign", assignment: { balancer: ctx.self, ticket, job } });
    const book = revise(balancer.book, open, {
      attempt: { ticket, agent, pid, sinceUs: ctx.now(), isRecalled: false },
    });
    balancer = {
      ...balancer,
      book,
      tickets: ticket + 1,
      turns: { ...turns, [job.kind]: turns[job.kind] + 1 },
    };
  }
  return balancer;
}

/** Asks for one job back from a long queue, if a short one could take it. The agent keeps a job that it has started. */
export function rebalance(ctx: Context, balancer: Balancer, state: WorkloadState): Balancer {
  const isBetterElsewhere = ({ job, attempt, isMoved, strategy }: OpenJob): boolean => {
    if (attempt === null || attempt.isRecalled || isMoved || strategy !== null) return false;
    const holder = balancer.directory.find(({ agent }) => agent === attempt.agent);
    const load = holder === undefined ? 0 : loadOf(ctx, balancer, holder);
    if (load < IMBALANCE) return false;
    return targetsFor(ctx, balancer, state, job.kind).some((other) => other.load <= load - IMBALANCE);
  };
  const open = balancer.book.open.findLast(isBetterElsewhere);
  if (open === undefined || open.attempt === null) return balancer;
  const { attempt, job } = open;
  tell(ctx, attempt.pid, { is: "recall", assignment: { balancer: ctx.self, ticket: attempt.ticket, job } });
  return { ...balancer, book: revise(balancer.book, open, { attempt: { ...attempt, isRecalled: true } }) };
}
