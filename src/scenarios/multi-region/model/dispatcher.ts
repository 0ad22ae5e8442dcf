/**
 * Queues requests for training tasks, starts on-demand agents through the platform's roster when there is work, stops them
 * when they idle, and bills the time that they report.
 */

import { type Context, emit, isTagged, type Module, type Pid, type Term } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, recordValue, sum } from "#beam/numeric/index.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { connectedMembers } from "#mabeam/platform/index.ts";
import { SET_RUNNING, UNAVAILABLE } from "./gateway.ts";
import { BILLS_STOPPED_AGENTS, DISPATCHER, REGION_GATEWAY, REQUEST_TASKS } from "./names.ts";
import { INVOKE, type OnDemandSettings, USAGE, type Usage } from "./on-demand-role.ts";
import { defineStoredServer } from "./stored-server.ts";

/** An agent that has not reported for this long counts as stopped, and its request goes to another. */
const SILENCE_US = 600_000;
const COMMAND_RETRY_US = 1_000_000;
const BURST_SIZE = 3;
const QUEUE_MAX = 200;
const RUNS_KEPT = 16;

type Request = { readonly id: number; readonly atUs: number; readonly agent: string | null };

type Worker = {
  readonly heardUs: number;
  readonly activeUs: number;
  readonly isSuspended: boolean;
  /** Null during a cold start. */
  readonly warmSinceUs: number | null;
  /** Its last processes, and how much of each is billed. */
  readonly runs: readonly { readonly pid: Pid; readonly ranUs: number }[];
};

export type Dispatch = {
  readonly queue: readonly Request[];
  readonly requests: number;
  readonly workers: { readonly [agent: string]: Worker };
  /** Agents that could not be started and have not reported since. They are asked last. */
  readonly unavailable: readonly string[];
  readonly commandedUs: number;
  readonly bursts: number;
  readonly coldStarts: number;
  /** From request to finished task, for requests that arrived before and after their agent was warm. */
  readonly coldUs: Histogram;
  readonly warmUs: Histogram;
  /** By node. */
  readonly billedUs: readonly number[];
};

export const NO_DISPATCH: Dispatch = {
  ...{ queue: [], requests: 0, workers: {}, unavailable: [], commandedUs: 0, bursts: 0, coldStarts: 0 },
  ...{ coldUs: EMPTY_HISTOGRAM, warmUs: EMPTY_HISTOGRAM, billedUs: [] },
};

export function billedTotalUs({ billedUs }: Dispatch): number {
  return sum(billedUs);
}

function bill(state: Dispatch, node: number, us: number): Dispatch {
  const length = Math.max(node + 1, state.billedUs.length);
  return {
    ...state,
    billedUs: Array.from({ length }, (_, at) => (state.billedUs[at] ?? 0) + (at === node ? us : 0)),
  };
}

function enqueue(ctx: Context, state: Dispatch, wanted: number): Dispatch {
  const count = Math.min(wanted, QUEUE_MAX - state.queue.length);
  if (count < wanted) emit(ctx, "regions.requests_refused", { count: wanted - count });
  const added = Array.from({ length: count }, (_, i) => ({
    id: state.requests + i,
    atUs: ctx.now(),
    agent: null,
  }));
  return { ...state, queue: [...state.queue, ...added], requests: state.requests + count };
}

function meter(
  ctx: Context,
  state: Dispatch,
  { agent, pid, ranUs, isWarm, request, finished, isSuspended }: Usage,
): Dispatch {
  const nowUs = ctx.now();
  const before = state.workers[agent];
  const run = before?.runs.find((one) => one.pid === pid);
  if (run === undefined) emit(ctx, "regions.cold_start", { agent });
  const billedUs = Math.max(0, ranUs - (run?.ranUs ?? 0));
  const runs = [
    ...(before?.runs ?? []).filter((one) => one !== run),
    { pid, ranUs: (run?.ranUs ?? 0) + billedUs },
  ];
  const isIdle = isWarm && request === null && state.queue.every(({ id }) => id !== finished);
  const worker: Worker = {
    heardUs: nowUs,
    isSuspended: isSuspended === true,
    activeUs: isIdle ? (before?.activeUs ?? nowUs) : nowUs,
    warmSinceUs: isWarm ? (before?.warmSinceUs ?? nowUs) : null,
    runs: runs.slice(-RUNS_KEPT),
  };
  const coldStarts = state.coldStarts + (run === undefined ? 1 : 0);
  const workers = { ...state.workers, [agent]: worker };
  const unavailable = state.unavailable.filter((one) => one !== agent);
  return bill({ ...state, coldStarts, workers, unavailable }, pid.node, billedUs);
}

function finish(ctx: Context, state: Dispatch, { agent, finished }: Usage): Dispatch {
  const request = state.queue.find(({ id }) => id === finished);
  if (request === undefined) return state;
  const kind = request.atUs < (state.workers[agent]?.warmSinceUs ?? 0) ? "coldUs" : "warmUs";
  const queue = state.queue.filter((other) => other !== request);
  return { ...state, queue, [kind]: recordValue(state[kind], ctx.now() - request.atUs) };
}

function isRunning(ctx: Context, { workers }: Dispatch, agent: string | null): boolean {
  const worker = agent === null ? undefined : workers[agent];
  return worker !== undefined && ctx.now() - worker.heardUs < SILENCE_US;
}

function canWork(ctx: Context, state: Dispatch, agent: string | null): boolean {
  return agent !== null && isRunning(ctx, state, agent) && state.workers[agent]?.isSuspended === false;
}

function assign(ctx: Context, state: Dispatch, usage: Usage): Dispatch {
  if (!usage.isWarm || usage.request !== null || usage.isSuspended === true) return state;
  const request = state.queue.find(({ agent }) => agent === usage.agent || !canWork(ctx, state, agent));
  if (request === undefined) return state;
  ctx.send(usage.pid, [INVOKE, request.id]);
  return {
    ...state,
    queue: state.queue.map((one) => (one === request ? { ...one, agent: usage.agent } : one)),
  };
}

/** One agent for each waiting request, as far as there are agents. A command is repeated until it has had its effect. */
function scale(ctx: Context, state: Dispatch, { agents, idleTimeoutUs }: OnDemandSettings): Dispatch {
  const nowUs = ctx.now();
  const running = agents.filter((agent) => isRunning(ctx, state, agent));
  const rank = (agent: string): number => Number(state.unavailable.includes(agent));
  const stopped = agents.filter((agent) => !running.includes(agent)).sort((a, b) => rank(a) - rank(b));
  const lacking = state.queue.length - running.filter((agent) => canWork(ctx, state, agent)).length;
  const isIdle = (agent: string): boolean =>
    nowUs - (state.workers[agent]?.activeUs ?? nowUs) >= idleTimeoutUs;
  const hasWork = state.queue.length > 0;
  const chosen = hasWork ? stopped.slice(0, Math.max(0, lacking)) : running.filter(isIdle);
  const gateways = connectedMembers(ctx);
  if (chosen.length === 0 || gateways.length === 0 || nowUs - state.commandedUs < COMMAND_RETRY_US)
    return state;
  const node = gateways[ctx.drawBetween(DISPATCHER, 0, gateways.length - 1)] as number;
  for (const agent of chosen) ctx.send({ name: REGION_GATEWAY, node }, [SET_RUNNING, agent, hasWork]);
  return { ...state, commandedUs: nowUs };
}

function tick(ctx: Context, before: Dispatch, settings: OnDemandSettings): Dispatch {
  const { agents, burstEveryUs } = settings;
  if (agents.length === 0) return before;
  const bursts = burstEveryUs === 0 ? 0 : Math.floor(ctx.now() / burstEveryUs);
  const state = bursts > before.bursts ? enqueue(ctx, { ...before, bursts }, BURST_SIZE) : before;
  const isOvercharging =
    ctx.hasDefect(BILLS_STOPPED_AGENTS) && agents.some((agent) => !isRunning(ctx, state, agent));
  return scale(ctx, isOvercharging ? bill(state, 0, 200_000) : state, settings);
}

function takeRequests(ctx: Context, before: Dispatch, wanted: number, inputSeq: number): Dispatch {
  const state = enqueue(ctx, before, wanted);
  const taken = state.requests - before.requests;
  if (taken === wanted) reportDone(ctx, inputSeq);
  else
    reportRefused(
      ctx,
      inputSeq,
      `the queue holds ${QUEUE_MAX} tasks and had room for ${taken} of these ${wanted}`,
    );
  return state;
}

function handle(ctx: Context, message: Term, state: Dispatch): Dispatch {
  if (isTagged(message, REQUEST_TASKS))
    return takeRequests(ctx, state, Number(message[1]), Number(message[2]));
  if (isTagged(message, UNAVAILABLE)) return { ...state, unavailable: message[1] as readonly string[] };
  if (!isTagged(message, USAGE)) return state;
  const usage = message[1] as Usage;
  return assign(ctx, finish(ctx, meter(ctx, state, usage), usage), usage);
}

export function dispatcherModule(settings: OnDemandSettings): Module {
  return defineStoredServer<Dispatch>(DISPATCHER, {
    initial: NO_DISPATCH,
    tick: (ctx, state) => tick(ctx, state, settings),
    handle,
    storesAfter: REQUEST_TASKS,
  });
}
