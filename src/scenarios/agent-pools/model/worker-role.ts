/**
 * The role of an agent as a worker: it queues the jobs that it is sent, runs them one at a time between its own training
 * tasks and votes, and reports its load.
 */

import { type Context, exit } from "#beam/kernel/index.ts";
import {
  type AgentRole,
  type AgentState,
  canComputeNow,
  computeThen,
  roleState,
} from "#mabeam/platform/index.ts";
import type { Dataset } from "#ml/learning/index.ts";
import { PROFILES, typeOfAgent } from "./agent-types.ts";
import { JOBS_MAX, REPORT_EVERY_US, type Report } from "./directory.ts";
import { evaluationSets, type Job, LONGEST_JOB, nominalUs, rowsOf, runJob } from "./jobs.ts";
import {
  type Assignment,
  envelope,
  type Message,
  messageIn,
  onEveryNode,
  tell,
  tellSelfAfter,
} from "./messages.ts";
import { LOAD_BALANCER, POOL_MANAGER } from "./names.ts";
import { dutyCycleOf, USAGE_WINDOW_US } from "./quota.ts";
import { localCopy, recordOf } from "./workload-state.ts";

/** Running totals. Rates are differences between two of them. */
type Totals = {
  readonly atUs: number;
  readonly busyUs: number;
  readonly waitUs: number;
  readonly jobs: number;
};

export type Worker = {
  readonly serial: number;
  /** Waiting jobs, oldest first. */
  readonly queue: readonly (Assignment & { readonly sinceUs: number })[];
  readonly running: (Assignment & { readonly sinceUs: number }) | null;
  /** A throttled agent starts no job before this time. */
  readonly pausedUntilUs: number;
  readonly totals: Totals;
  /** The totals at each report within the usage window, oldest first. */
  readonly window: readonly Totals[];
  readonly slowdown: number | null;
  readonly completed: number;
  /** Null unless the agent has been told to leak. */
  readonly leakedRows: number | null;
};

const WORKER = roleState<Worker>("worker");
const workerOf = (agent: AgentState): Worker => WORKER.live(agent) as Worker;

const NEWEST_WEIGHT = 0.2;

export function createWorkerRole(heldOut: Dataset, reserved: readonly string[]): AgentRole {
  const sets = evaluationSets(heldOut);
  return {
    onStart(ctx, agent) {
      if (reserved.includes(agent.spec.id)) return agent;
      tell(ctx, ctx.self, { is: "tick", serial: 0 });
      const totals: Totals = { atUs: ctx.now(), busyUs: 0, waitUs: 0, jobs: 0 };
      const idle = { queue: [], running: null, pausedUntilUs: 0, slowdown: null, leakedRows: null };
      return WORKER.withLive(agent, { ...idle, serial: 0, totals, window: [totals], completed: 0 });
    },
    onMessage(ctx, term, agent) {
      const message = WORKER.live(agent) && messageIn(term);
      return message && startNext(ctx, WORKER.withLive(agent, handle(ctx, agent, message, sets)));
    },
  };
}

function handle(ctx: Context, agent: AgentState, message: Message, sets: readonly Dataset[]): Worker {
  const worker = workerOf(agent);
  switch (message.is) {
    case "tick":
      return message.serial === worker.serial ? tick(ctx, agent, worker) : worker;
    case "assign": {
      const { assignment } = message;
      const held = heldBy(worker);
      if (held.some((one) => isSame(one, assignment))) return worker;
      // Each balancer knows only its own newest assignments, so together they can send too many.
      if (held.length >= JOBS_MAX || agent.isSuspended) return giveBack(ctx, agent, worker, assignment);
      return { ...worker, queue: [...worker.queue, { ...assignment, sinceUs: ctx.now() }] };
    }
    case "recall": {
      const isWaiting = worker.queue.some((one) => isSame(one, message.assignment));
      return isWaiting ? giveBack(ctx, agent, worker, message.assignment) : worker;
    }
    case "computed":
      return finish(ctx, agent, message.assignment, sets);
    case "poll":
      ctx.send(message.replyTo, [message.replyTo, agent.spec.id, reportOf(ctx, agent, worker)]);
      return worker;
    case "leak":
      return { ...worker, leakedRows: worker.leakedRows ?? 0 };
    default:
      return worker;
  }
}

function tick(ctx: Context, agent: AgentState, before: Worker): Worker {
  const serial = before.serial + 1;
  tellSelfAfter(ctx, REPORT_EVERY_US, { is: "tick", serial });
  const totals = totalsNow(ctx, before);
  const window = [...before.window, totals].slice(-USAGE_WINDOW_US / REPORT_EVERY_US);
  let worker: Worker = { ...before, serial, window };
  if (!canWork(ctx, agent)) for (const one of before.queue) worker = giveBack(ctx, agent, worker, one);
  const report = reportOf(ctx, agent, worker);
  for (const to of [...onEveryNode(ctx, LOAD_BALANCER), { name: POOL_MANAGER, node: ctx.node }])
    tell(ctx, to, { is: "report", report });
  return worker;
}

function startNext(ctx: Context, agent: AgentState): AgentState {
  const worker = workerOf(agent);
  const [next, ...queue] = worker.queue;
  const nowUs = ctx.now();
  if (next === undefined || worker.running !== null || agent.isSuspended || nowUs < worker.pausedUntilUs)
    return agent;
  const { waitUs, jobs } = worker.totals;
  const totals = { ...worker.totals, waitUs: waitUs + nowUs - next.sinceUs, jobs: jobs + 1 };
  const busy = WORKER.withLive(agent, { ...worker, queue, totals, running: { ...next, sinceUs: nowUs } });
  return computeThen(ctx, busy, flopsOf(agent, next.job), envelope({ is: "computed", assignment: next }));
}

function flopsOf({ spec }: AgentState, job: Job): number {
  const durationUs = nominalUs(job) * PROFILES[typeOfAgent(spec.index)].costFactor;
  return (durationUs * spec.config.flopsPerSecond) / 1_000_000;
}

/** A balancer does not choose agents by a job's size, so an agent on a budget has to afford the longest. */
function canWork(ctx: Context, agent: AgentState): boolean {
  return !agent.isSuspended && canComputeNow(ctx, agent, flopsOf(agent, LONGEST_JOB));
}

function finish(ctx: Context, agent: AgentState, assignment: Assignment, sets: readonly Dataset[]): Worker {
  const before = workerOf(agent);
  const { running, slowdown, leakedRows } = before;
  if (running === null || !isSame(running, assignment)) return before;
  const state = localCopy(ctx)?.state;
  if (ctx.drawBetween(`jobs:${agent.spec.id}`, 0, 999) < (state?.settings.crashPerMille ?? 0))
    exit("job_crashed");
  const { job, ticket, balancer, sinceUs } = running;
  const tookUs = ctx.now() - sinceUs;
  const measured = tookUs / nominalUs(job);
  const pauseUs = Math.round(tookUs * (1 / dutyCycleOf(state, agent.spec.id) - 1));
  if (pauseUs > 0) tellSelfAfter(ctx, pauseUs, { is: "wake" });
  const worker: Worker = {
    ...before,
    running: null,
    pausedUntilUs: ctx.now() + pauseUs,
    totals: totalsNow(ctx, before),
    slowdown: slowdown === null ? measured : slowdown + NEWEST_WEIGHT * (measured - slowdown),
    completed: before.completed + 1,
    leakedRows: leakedRows === null ? null : leakedRows + rowsOf(job),
  };
  const loss = runJob(ctx, agent, job, sets);
  tell(ctx, balancer, { is: "completed", ticket, loss, report: reportOf(ctx, agent, worker) });
  return worker;
}

function giveBack(ctx: Context, agent: AgentState, before: Worker, assignment: Assignment): Worker {
  const worker = { ...before, queue: before.queue.filter((one) => !isSame(one, assignment)) };
  const { balancer, ticket } = assignment;
  tell(ctx, balancer, { is: "returned", ticket, report: reportOf(ctx, agent, worker) });
  return worker;
}

function isSame(a: Assignment, b: Assignment): boolean {
  return a.balancer === b.balancer && a.ticket === b.ticket;
}

function heldBy({ running, queue }: Worker): readonly Assignment[] {
  return running === null ? queue : [running, ...queue];
}

function totalsNow(ctx: Context, { totals, running }: Worker): Totals {
  const atUs = ctx.now();
  return { ...totals, atUs, busyUs: totals.busyUs + atUs - (running?.sinceUs ?? atUs) };
}

function reportOf(ctx: Context, agent: AgentState, worker: Worker): Report {
  const { spec } = agent;
  const now = totalsNow(ctx, worker);
  const then = worker.window[0] ?? now;
  const held = heldBy(worker);
  const state = localCopy(ctx)?.state;
  return {
    agent: spec.id,
    pid: ctx.self,
    type: typeOfAgent(spec.index),
    jobsFrom: held.map(({ balancer }) => balancer.node),
    isAccepting: canWork(ctx, agent) && (state === undefined || recordOf(state, spec.id).hold === null),
    isThrottled: dutyCycleOf(state, spec.id) < 1,
    cpu: (now.busyUs - then.busyUs) / Math.max(REPORT_EVERY_US, now.atUs - then.atUs),
    memoryRows: held.reduce((sum, { job }) => sum + rowsOf(job), worker.leakedRows ?? 0),
    waitUs: (now.waitUs - then.waitUs) / Math.max(1, now.jobs - then.jobs),
    slowdown: worker.slowdown,
    completed: worker.completed,
  };
}
