/**
 * The load balancer of a node. The node's share of the jobs arrives here, and stays on its disk until an agent has
 * completed it. It needs no leader, so both sides of a partition go on working.
 */

import { type Context, emit, getDoubleWritten, type Module, type Term } from "#beam/kernel/index.ts";
import { ln, sum } from "#beam/numeric/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { asService, HEALTHY, tryPersist } from "#foundation/service/index.ts";
import { connectedMembers } from "#mabeam/platform/index.ts";
import type { Balancer, Batches, Demand } from "./balancer-state.ts";
import {
  type DirectoryEntry,
  findAgents,
  isSilent,
  JOBS_MAX,
  REPORT_EVERY_US,
  type Report,
  withEntry,
} from "./directory.ts";
import {
  type Attempt,
  admit,
  complete,
  dropOverdue,
  EMPTY_BOOK,
  type JobBook,
  type OpenJob,
  RECENT_US,
  retry,
  revise,
  takeBack,
} from "./job-book.ts";
import { type JobKind, jobOf, NEEDS, waveAt } from "./jobs.ts";
import { type Message, messageIn, tell, tellSelfAfter } from "./messages.ts";
import {
  FORGETS_LOST_JOBS,
  LOAD_BALANCER,
  MATCHES_ANY_CAPABILITY,
  POOL_MANAGER,
  RANGES,
  STRATEGIES,
  type Strategy,
  type Topology,
} from "./names.ts";
import { type Candidate, chooseAgent } from "./strategies.ts";
import { type BatchResult, localCopy, type WorkloadState } from "./workload-state.ts";

/** For an assignment or a result that the network has lost. */
const ATTEMPT_TIMEOUT_US = 4_000_000;
const ARRIVALS = "job arrivals";
const DISK_KEY = "load_balancer:jobs";

function init(ctx: Context): Balancer {
  tell(ctx, ctx.self, { is: "tick", serial: 0 });
  const saved = (getDoubleWritten(ctx, DISK_KEY) as JobBook | undefined) ?? EMPTY_BOOK;
  // Results of earlier assignments go to a process that is gone.
  const book = saved.open.reduce((next, job) => (job.attempt === null ? next : retry(next, job)), saved);
  const turns = { training: 0, evaluation: 0, trial: 0 };
  const counters = { ticks: 0, tickedUs: ctx.now(), arrivals: 0, tickets: 0, turns };
  return { ...counters, arrivalsUs: [], directory: [], book, recent: [], droppedUs: null, batches: null };
}

function handle(ctx: Context, balancer: Balancer, state: WorkloadState, message: Message): Balancer {
  switch (message.is) {
    case "arrival":
      if (message.serial <= balancer.arrivals) return balancer;
      return {
        ...balancer,
        arrivals: message.serial,
        arrivalsUs: [...balancer.arrivalsUs, ctx.now()],
        book: admit(balancer.book, jobOf(ctx.draw(ARRIVALS)), ctx.now(), null),
      };
    case "report":
      return heard(ctx, balancer, message.report);
    case "completed":
      return onCompleted(ctx, heard(ctx, balancer, message.report), message);
    case "returned": {
      const open = balancer.book.open.find(({ attempt }) => attempt?.ticket === message.ticket);
      const book = open === undefined ? balancer.book : takeBack(balancer.book, open);
      return heard(ctx, { ...balancer, book }, message.report);
    }
    case "poll":
      ctx.send(message.replyTo, [message.replyTo, ctx.nodeName, demandOf(balancer, ctx.now())]);
      return balancer;
    case "tick":
      return message.serial === balancer.ticks ? tick(ctx, balancer, state) : balancer;
    default:
      return balancer;
  }
}

function heard(ctx: Context, balancer: Balancer, report: Report): Balancer {
  return { ...balancer, directory: withEntry(balancer.directory, { ...report, heardUs: ctx.now() }) };
}

function onCompleted(
  ctx: Context,
  balancer: Balancer,
  { ticket, loss, report }: Message & { is: "completed" },
): Balancer {
  const open = balancer.book.open.find(({ attempt }) => attempt?.ticket === ticket);
  if (open === undefined) return balancer;
  const { job, arrivedUs } = open;
  const isRemote = report.pid.node !== ctx.node;
  const done = { job, agent: report.agent, arrivedUs, completedUs: ctx.now(), isRemote, loss };
  const next = { ...balancer, book: complete(balancer.book, open), recent: [...balancer.recent, done] };
  const { batches } = balancer;
  if (batches === null || batches.current === null || open.strategy === null) return next;
  const current = { ...batches.current, completed: [...batches.current.completed, done] };
  return { ...next, batches: { ...batches, current } };
}

function tick(ctx: Context, before: Balancer, state: WorkloadState): Balancer {
  const nowUs = ctx.now();
  const ticks = before.ticks + 1;
  tellSelfAfter(ctx, REPORT_EVERY_US, { is: "tick", serial: ticks });
  const directory = before.directory.filter((entry) => !isSilent(entry, nowUs));
  const isLost = ({ pid, sinceUs }: Attempt): boolean =>
    nowUs - sinceUs > ATTEMPT_TIMEOUT_US || !directory.some((entry) => entry.pid === pid);
  let book = dropOverdue(before.book, nowUs);
  for (const open of book.open) {
    if (open.attempt === null || !isLost(open.attempt)) continue;
    book = ctx.hasDefect(FORGETS_LOST_JOBS)
      ? { ...book, open: book.open.filter((one) => one !== open) }
      : retry(book, open);
  }
  const recent = before.recent.filter(({ completedUs }) => nowUs - completedUs < RECENT_US);
  const arrivalsUs = before.arrivalsUs.filter((atUs) => nowUs - atUs < RECENT_US);
  const balancer = advanceComparison(
    ctx,
    { ...before, ticks, tickedUs: nowUs, directory, book, recent, arrivalsUs },
    state,
  );
  return state.settings.rebalancing ? rebalance(ctx, balancer, state) : balancer;
}

/** A Poisson process, drawn one tick ahead so that it follows every change of the rate. */
function scheduleArrivals(
  ctx: Context,
  { ticks }: Balancer,
  { settings, comparison }: WorkloadState,
  nodes: number,
): void {
  const perSecond = (settings.jobsPerSecond * waveAt(ctx.now(), settings.swingPercent)) / nodes;
  if (comparison !== null || perSecond <= 0) return;
  const gapUs = (): number => (-1_000_000 * ln((ctx.draw(ARRIVALS) + 0.5) / 2 ** 32)) / perSecond;
  // A tick has far fewer arrivals than this, so serials only grow.
  let serial = ticks * RANGES.jobsPerSecond[2] * 2;
  for (let inUs = gapUs(); inUs < REPORT_EVERY_US; inUs += gapUs())
    tellSelfAfter(ctx, inUs, { is: "arrival", serial: serial++ });
}

function demandOf({ book, recent }: Balancer, nowUs: number): Demand {
  const arrivals = [...recent, ...book.open].map(({ job, arrivedUs }) => ({ job, ageUs: nowUs - arrivedUs }));
  return {
    arrivals: arrivals.filter(({ ageUs }) => ageUs < RECENT_US),
    waiting: book.open.filter(({ attempt }) => attempt === null).map(({ job }) => job),
  };
}

export function isDropping({ droppedUs }: Balancer, nowUs: number): boolean {
  return droppedUs !== null && nowUs - droppedUs < RECENT_US;
}

function saved(ctx: Context, before: Balancer, balancer: Balancer): Balancer {
  if (balancer.book === before.book) return balancer;
  tryPersist(ctx, DISK_KEY, balancer.book);
  if (balancer.book.counts.dropped === before.book.counts.dropped) return balancer;
  if (!isDropping(before, ctx.now())) emit(ctx, "balancer.jobs_dropped", {});
  return { ...balancer, droppedUs: ctx.now() };
}

export function createLoadBalancer(nodes: number, initial: WorkloadState): Module {
  const server = defineServer<Balancer>(LOAD_BALANCER, {
    init: (ctx: Context) => started(init(ctx)),
    handleCast: (_ctx: Context, _request: Term, balancer) => noreply(balancer),
    handleInfo(ctx, term, before) {
      const message = messageIn(term);
      if (message === undefined) return noreply(before);
      const state = localCopy(ctx)?.state ?? initial;
      const balancer = handle(ctx, before, state, message);
      if (balancer.ticks > before.ticks) scheduleArrivals(ctx, balancer, state, nodes);
      return noreply(saved(ctx, before, dispatch(ctx, balancer, state)));
    },
  });
  return asService<Balancer>(server, {
    health: (ctx, balancer) =>
      isDropping(balancer, ctx.now()) ? { status: "degraded", reason: "dropping jobs" } : HEALTHY,
  });
}

// The comparison of the strategies. Arrivals pause and every pool grows to its full size; then one balancer sends the
// same batch of jobs under each strategy in turn.
//
// Each strategy is measured once, and the agents' own training adds noise.

const BATCH_JOBS = 30;

/** For agents on standby to start, and for the other nodes' jobs to finish. */
const WARM_UP_US = 2_500_000;

/** On every tick. */
function advanceComparison(ctx: Context, balancer: Balancer, { comparison }: WorkloadState): Balancer {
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

// Which agent gets which job: the capability query, the topology, the overload filter, the strategy, and rebalancing.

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
function dispatch(ctx: Context, before: Balancer, state: WorkloadState): Balancer {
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
function rebalance(ctx: Context, balancer: Balancer, state: WorkloadState): Balancer {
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
