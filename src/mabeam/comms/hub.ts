/**
 * The Comms hub of a node: hands asynchronous requests to helpers, and keeps the subscribers of each topic.
 *
 * Invariants
 * - Every request is answered once, with its result or a typed error, by its deadline.
 * - At most `runningMax` jobs have a helper and at most `queuedMax` wait for one; no two have the same key.
 * - Only live processes are subscribed.
 */

import { err } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  Pid,
  type Ref,
  receive,
  type Term,
} from "#beam/kernel/index.ts";
import {
  cast,
  defineServer,
  type From,
  type NoreplyResult,
  noreply,
  reply,
  replyTo,
  started,
} from "#beam/otp/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import {
  COMMS,
  CONCURRENT_REQUESTS,
  DROPS_FAILURES,
  KEEPS_DEAD_SUBSCRIBERS,
  type Outcome,
  SUPERVISED_ASYNC_REQUESTS,
  type Submission,
} from "./protocol.ts";
import { startHelper } from "./request-worker.ts";

export type HubLimits = { readonly runningMax: number; readonly queuedMax: number };

/** An unsupervised helper has no monitor. */
type Helper = { readonly pid: Pid; readonly monitor: Ref | null };

type Job = Submission & {
  readonly timer: Ref;
  readonly callers: readonly From[];
  /** Null while the job is queued. */
  readonly helper: Helper | null;
};

type Subscription = { readonly topic: string; readonly pid: Pid; readonly monitor: Ref };

export type HubState = HubLimits & {
  /** Oldest first. */
  readonly jobs: readonly Job[];
  /** Supervised helpers are reused, which spares their supervisor a start and an exit for each request. */
  readonly idle: readonly Helper[];
  readonly subscriptions: readonly Subscription[];
  readonly received: number;
  readonly answered: number;
  readonly deduplicated: number;
};

const IDLE_MAX = 4;

function accept(ctx: Context, before: HubState, submission: Submission, from: From): HubState {
  const state = { ...before, received: before.received + 1 };
  const { jobs, runningMax, queuedMax } = state;
  const leftUs = submission.deadlineUs - ctx.now();
  if (leftUs <= 0) return answer(ctx, state, [from], err("timeout"));
  const same = jobs.find(({ key }) => key !== null && key === submission.key);
  if (same !== undefined) {
    const joined = jobs.map((job) => (job === same ? { ...job, callers: [...job.callers, from] } : job));
    return { ...state, jobs: joined, deduplicated: state.deduplicated + 1 };
  }
  if (jobs.length >= runningMax + queuedMax) return answer(ctx, state, [from], err("overloaded"));
  const timer = ctx.startTimer(leftUs, ctx.self, "deadline");
  const { work, key, deadlineUs } = submission;
  return { ...state, jobs: [...jobs, { work, key, deadlineUs, timer, callers: [from], helper: null }] };
}

function answer(ctx: Context, state: HubState, callers: readonly From[], outcome: Outcome): HubState {
  if (!outcome.ok && ctx.hasDefect(DROPS_FAILURES)) return state;
  for (const from of callers) replyTo(ctx, from, outcome as Term);
  return { ...state, answered: state.answered + callers.length };
}

function finish(ctx: Context, state: HubState, job: Job, outcome: Outcome): HubState {
  ctx.cancelTimer(job.timer);
  return answer(ctx, { ...state, jobs: state.jobs.filter((one) => one !== job) }, job.callers, outcome);
}

function nextJob({ jobs, runningMax }: HubState): Job | undefined {
  return jobs.slice(0, runningMax).find(({ helper }) => helper === null);
}

function proceed(state: HubState): NoreplyResult<HubState> {
  return nextJob(state) === undefined ? noreply(state) : noreply(state, { continue: "dispatch" });
}

function* dispatch(ctx: Context, before: HubState): Blocking<HubState> {
  const queued = nextJob(before) as Job;
  const isSupervised = !isFlagOff(ctx, SUPERVISED_ASYNC_REQUESTS);
  let helper = isSupervised ? before.idle[0] : undefined;
  if (helper === undefined) {
    const pid = yield* startHelper(ctx, isSupervised);
    if (pid === undefined) return finish(ctx, before, queued, err("helper_crashed"));
    helper = { pid, monitor: isSupervised ? ctx.monitor(pid) : null };
  }
  cast(ctx, helper.pid, ["work", ctx.self, queued.work, isSupervised]);
  const job = { ...queued, helper };
  const jobs = before.jobs.map((one) => (one === queued ? job : one));
  const state = { ...before, jobs, idle: before.idle.filter((one) => one !== helper) };
  if (!isFlagOff(ctx, CONCURRENT_REQUESTS)) return state;
  return handle(ctx, state, yield* receive((message) => isAbout(job, message)));
}

function isAbout({ helper, timer }: Job, message: Term): boolean {
  if (isTagged(message, "timeout")) return message[1] === timer;
  if (helper === null) return false;
  if (isTagged(message, "done")) return message[1] === helper.pid;
  return isTagged(message, "DOWN") && message[1] === helper.monitor;
}

function handle(ctx: Context, state: HubState, message: Term): HubState {
  const job = state.jobs.find((one) => isAbout(one, message));
  if (job === undefined) return isTagged(message, "DOWN") ? forget(ctx, state, message[1]) : state;
  const [kind, , outcome, , reason] = message as readonly Term[];
  const { helper } = job;
  if (kind === "done") return finish(ctx, release(ctx, state, helper as Helper), job, outcome as Outcome);
  if (kind === "DOWN") {
    reportError(ctx, "internal_error", "A Comms helper crashed", { reason });
    record(ctx, "comms.helper_crashed", { reason });
    return finish(ctx, state, job, err("helper_crashed"));
  }
  // Nobody owns an unsupervised helper, so it outlives its request.
  if (helper !== null && helper.monitor !== null) ctx.exit(helper.pid, ["shutdown", "deadline"]);
  return finish(ctx, state, job, err("timeout"));
}

function release(ctx: Context, state: HubState, helper: Helper): HubState {
  if (helper.monitor === null) return state;
  if (state.idle.length < IDLE_MAX) return { ...state, idle: [helper, ...state.idle] };
  cast(ctx, helper.pid, "stop");
  return state;
}

/** An idle helper or a subscriber has ended. */
function forget(ctx: Context, state: HubState, monitor: Term): HubState {
  const next = { ...state, idle: state.idle.filter((one) => one.monitor !== monitor) };
  const ended = state.subscriptions.find((one) => one.monitor === monitor);
  if (ended === undefined || ctx.hasDefect(KEEPS_DEAD_SUBSCRIBERS)) return next;
  return withoutSubscription(ctx, next, ended);
}

function withoutSubscription(ctx: Context, state: HubState, ended: Subscription): HubState {
  ctx.demonitor(ended.monitor, { flush: true });
  const subscriptions = state.subscriptions.filter((one) => one !== ended);
  return storeTopic(ctx, { ...state, subscriptions }, ended.topic);
}

function storeTopic(ctx: Context, state: HubState, topic: string): HubState {
  const pids = state.subscriptions.filter((one) => one.topic === topic).map(({ pid }) => pid);
  if (pids.length === 0) ctx.tableDelete(COMMS, topic);
  else ctx.tablePut(COMMS, topic, pids);
  return state;
}

function addSubscription(ctx: Context, state: HubState, [verb, topic, pid]: readonly Term[]): HubState {
  if (typeof topic !== "string" || !(pid instanceof Pid)) return state;
  const known = state.subscriptions.find((one) => one.topic === topic && one.pid === pid);
  if (known !== undefined || verb !== "subscribe") return state;
  const subscriptions = [...state.subscriptions, { topic, pid, monitor: ctx.monitor(pid) }];
  return storeTopic(ctx, { ...state, subscriptions }, topic);
}

export const hubModule: Module = defineServer<HubState>(COMMS, {
  init(ctx: Context, limits: HubLimits) {
    ctx.tableNew(COMMS);
    const counts = { received: 0, answered: 0, deduplicated: 0 };
    return started({ ...limits, jobs: [], idle: [], subscriptions: [], ...counts });
  },
  handleCall(ctx: Context, request: Term, from, state) {
    if (!isTagged(request, "submit")) return reply(err("unknown_request"), state);
    return proceed(accept(ctx, state, request[1] as Submission, from));
  },
  handleCast: (ctx: Context, request: Term, state) =>
    noreply(Array.isArray(request) ? addSubscription(ctx, state, request) : state),
  handleInfo: (ctx, message, state) => proceed(handle(ctx, state, message)),
  *handleContinue(ctx: Context, _step: Term, state: HubState) {
    return proceed(yield* dispatch(ctx, state));
  },
});
