/**
 * The load balancer of a node. The node's share of the jobs arrives here, and stays on its disk until an agent has
 * completed it. It needs no leader, so both sides of a partition go on working.
 */

import {
  type Context,
  emit,
  getDoubleWritten,
  type Module,
  type Term,
} from "../../../engine/kernel/index.ts";
import { ln } from "../../../engine/numeric/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import { asService, HEALTHY, tryPersist } from "../../../platform/foundation/service/index.ts";
import type { Balancer, Demand } from "./balancer-state.ts";
import { advanceComparison } from "./comparison.ts";
import { isSilent, REPORT_EVERY_US, type Report, withEntry } from "./directory.ts";
import { dispatch, rebalance } from "./dispatch.ts";
import {
  type Attempt,
  admit,
  complete,
  dropOverdue,
  EMPTY_BOOK,
  type JobBook,
  RECENT_US,
  retry,
  takeBack,
} from "./job-book.ts";
import { jobOf, waveAt } from "./jobs.ts";
import { type Message, messageIn, tell, tellSelfAfter } from "./messages.ts";
import { FORGETS_LOST_JOBS, LOAD_BALANCER, RANGES } from "./names.ts";
import { localCopy, type WorkloadState } from "./workload-state.ts";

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
