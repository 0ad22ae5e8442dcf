/** A generated problem as a user would write it: one service on each node, with the public API and without `settleMs`. */

import { SECOND_US } from "#beam/base/index.ts";
import {
  type Context,
  defineFeature,
  defineServer,
  type Interest,
  noreply,
  type Scenario,
  type Service,
  started,
} from "../../../index.ts";
import { definePlatform, recordMetric, recordOutcome } from "../../platform.ts";
import { levelAt, NODES } from "./conditions.ts";
import type { Setup } from "./generate.ts";
import { itemAt } from "./item-at.ts";
import { type Behaviour, behaviourIn, isMaximised, kilobytesAt, type Model } from "./model.ts";
import type { Noise } from "./noise.ts";
import type { Setting, Values } from "./settings.ts";
import type { Team, TeamInterest } from "./team.ts";

export const SERVICE = "problem_service";
export const GOAL_METRIC = "problem.goal";
const REQUESTS_METRIC = "problem.requests";
export const SERVICE_LEVEL = "good_requests";

/** One timer starts and ends all requests of its interval, which keeps a run cheap. */
const TICK_US = 100_000;
const REJECTION_MS = 1;
const MILLION = 1_000_000;

type Request = {
  readonly endUs: number;
  readonly ms: number;
  readonly end: "answer" | "rejection" | "timeout";
};

export type ServiceState = {
  /** The values that the node has had since it started, oldest first. */
  readonly history: readonly { readonly sinceUs: number; readonly values: Values }[];
  /** The values of each node as last heard, which stand in for the state of a shared resource. */
  readonly peers: readonly Values[];
  readonly inFlight: readonly Request[];
  /** The outcomes that it has recorded. */
  readonly good: number;
  readonly bad: number;
};

function pathOf({ name }: Setting): string {
  return `problem.${name}`;
}

function drawUnit(ctx: Context, stream: string): number {
  return ctx.drawBetween(stream, 0, MILLION - 1) / MILLION;
}

function drawMultiplier(ctx: Context, { multipliers }: Noise): number {
  return itemAt(multipliers, ctx.drawBetween("noise", 0, multipliers.length - 1));
}

function behaviourNow(
  ctx: Context,
  problem: Setup,
  model: Model,
  { history, peers }: ServiceState,
): Behaviour {
  const [nowUs, { values }] = [ctx.now(), itemAt(history, -1)];
  const nowS = nowUs / SECOND_US;
  const behaviour = behaviourIn(model, {
    values,
    load: levelAt(problem.load, nowS),
    valuesBefore: (seconds) =>
      (history.findLast(({ sinceUs }) => sinceUs <= nowUs - seconds * SECOND_US) ?? itemAt(history, 0))
        .values,
    secondsSinceChange: (name) =>
      nowS -
      itemAt(history, history.findLastIndex((one) => one.values[name] !== values[name]) + 1).sinceUs /
        SECOND_US,
    cluster: peers.with(ctx.node, values),
  });
  const { slow } = problem.fault;
  const isSlow = slow?.node === ctx.node && nowS >= slow.fromS && nowS < slow.untilS;
  return isSlow ? { ...behaviour, meanMs: behaviour.meanMs * slow.factor } : behaviour;
}

function metricOf({ name }: TeamInterest, at: number): string {
  return at === 0 ? GOAL_METRIC : `problem.${name}`;
}

/** Only the first interest is about the requests' latency. The others' figures are known as soon as a request starts. */
function recordOtherInterests(ctx: Context, problem: Setup, state: ServiceState, requests: number): void {
  for (const [at, interest] of problem.team?.interests.entries() ?? []) {
    if (at === 0) continue;
    const { model, isGauge } = interest;
    const { meanMs } = behaviourNow(ctx, problem, model, state);
    for (let left = isGauge ? 1 : requests; left > 0; left--) {
      const figure = meanMs * drawMultiplier(ctx, model.noise);
      recordMetric(ctx, metricOf(interest, at), isMaximised(model.goal) ? kilobytesAt(figure) : figure);
    }
  }
}

function startRequests(ctx: Context, problem: Setup, state: ServiceState): readonly Request[] {
  const { requestsPerSecond, load, noise } = problem;
  const expected = (requestsPerSecond * levelAt(load, ctx.now() / SECOND_US) * TICK_US) / SECOND_US;
  const count = Math.floor(expected + drawUnit(ctx, "arrivals"));
  if (count === 0) return [];
  recordMetric(ctx, REQUESTS_METRIC, count);
  recordOtherInterests(ctx, problem, state, count);
  const { meanMs, rejectedShare, deadlineMs } = behaviourNow(ctx, problem, problem, state);
  const after = (ms: number, end: Request["end"]): Request => ({ endUs: ctx.now() + 1_000 * ms, ms, end });
  return Array.from({ length: count }, () => {
    const ms = meanMs * drawMultiplier(ctx, noise);
    if (drawUnit(ctx, "rejections") < rejectedShare) return after(REJECTION_MS, "rejection");
    return ms <= deadlineMs ? after(ms, "answer") : after(deadlineMs, "timeout");
  });
}

/** A request is recorded when it ends, so slow ones reach the metrics late, perhaps under other values. */
function endRequests(ctx: Context, problem: Setup, state: ServiceState): ServiceState {
  const { goal, serviceLevel, areRejectionsTimed } = problem;
  const nowUs = ctx.now();
  let { good, bad } = state;
  for (const { ms, end } of state.inFlight.filter(({ endUs }) => endUs <= nowUs)) {
    if (end === "answer" || (end === "rejection" && areRejectionsTimed))
      recordMetric(ctx, GOAL_METRIC, isMaximised(goal) ? kilobytesAt(ms) : ms);
    if (serviceLevel === undefined) continue;
    const isGood = end === "answer" && ms <= serviceLevel.withinMs;
    recordOutcome(ctx, SERVICE_LEVEL, isGood);
    if (isGood) good++;
    else bad++;
  }
  return { ...state, good, bad, inFlight: state.inFlight.filter(({ endUs }) => endUs > nowUs) };
}

function serviceOf(problem: Setup): Service<ServiceState> {
  const isShared = problem.shapes.some(({ kind }) => kind === "shared resource");
  const tellPeers = (ctx: Context, values: Values): void => {
    for (let node = 0; isShared && node < NODES; node++)
      if (node !== ctx.node) ctx.send({ name: SERVICE, node }, ["values", ctx.node, values]);
  };
  const server = defineServer<ServiceState>(SERVICE, {
    init(ctx) {
      ctx.sendAfter(TICK_US + ctx.drawBetween("phase", 0, TICK_US), ctx.self, "tick");
      if (isShared) ctx.sendAfter(SECOND_US, ctx.self, "announce");
      const peers = Array.from({ length: NODES }, () => problem.initial);
      return started({ history: [], peers, inFlight: [], good: 0, bad: 0 });
    },
    handleInfo(ctx, message, state) {
      const values = state.history.at(-1)?.values;
      if (message === "tick") {
        ctx.sendAfter(TICK_US, ctx.self, "tick");
        if (values === undefined) return noreply(state);
        const inFlight = [...state.inFlight, ...startRequests(ctx, problem, state)];
        return noreply(endRequests(ctx, problem, { ...state, inFlight }));
      }
      // A node that was down or cut off has missed the changes.
      if (message === "announce") {
        ctx.sendAfter(SECOND_US, ctx.self, "announce");
        if (values !== undefined) tellPeers(ctx, values);
      }
      if (!Array.isArray(message) || message[0] !== "values") return noreply(state);
      return noreply({ ...state, peers: state.peers.with(message[1], message[2]) });
    },
  });
  return {
    server,
    dependsOn: ["config_server"],
    onConfig(ctx, settings, state) {
      const values = Object.fromEntries(
        problem.settings.map((one) => [one.name, settings[pathOf(one)]]),
      ) as Values;
      tellPeers(ctx, values);
      return { ...state, history: [...state.history, { sinceUs: ctx.now(), values }] };
    },
  };
}

function wishOf(
  metric: string,
  { goal }: Model,
): Required<Pick<Interest, "metric" | "statistic" | "direction">> {
  const statistic = goal === "speed" ? "mean" : goal === "throughput" ? "rate" : goal;
  return { metric, statistic, direction: isMaximised(goal) ? "maximize" : "minimize" };
}

/** With declared interests a variable names no objective. Without them, each variable has that of one interest. */
function objectiveOf(problem: Setup, variableAt: number): object {
  if (problem.team?.isDeclared) return {};
  const own = problem.team?.interests[variableAt];
  const { direction, ...objective } = own
    ? wishOf(metricOf(own, variableAt), own.model)
    : wishOf(GOAL_METRIC, problem);
  return { objective, direction };
}

function declarationsOf({ interests }: Team): Readonly<Record<string, Interest>> {
  return Object.fromEntries(
    interests.map((interest, at) => {
      const { name, model, limit, agents } = interest;
      return [name, { ...wishOf(metricOf(interest, at), model), agents, ...(limit && { limit }) }];
    }),
  );
}

export function platformOf(problem: Setup): Scenario {
  const { settings, initial, goal, serviceLevel, isLoadDeclared, team } = problem;
  const interestMetrics = (team?.interests ?? []).map((one, at) => [
    metricOf(one, at),
    { kind: one.isGauge ? "gauge" : "histogram" },
  ]);
  const limitsOf = (one: Setting) =>
    "choices" in one ? { choices: one.choices } : { min: one.min, max: one.max, isWhole: one.isWhole };
  const feature = defineFeature({
    id: "problem",
    defaults: {
      nodes: NODES,
      agentsPerNode: team?.agentsPerNode ?? 1,
      ...(team && { protocol: team.protocol }),
      examplesPerTask: 16,
      initialHiddenUnits: 4,
      // With larger steps the accuracy of so small a network jumps about, and misses its objective by chance.
      learningRate: 0.005,
      taskEveryMs: 1_000,
      trialEveryTasks: 1_000,
    },
    settings: Object.fromEntries(
      settings.map((one) => [
        pathOf(one),
        { initial: initial[one.name] as number | string, ...limitsOf(one) },
      ]),
    ),
    variables: settings.map((one, at) => ({
      name: one.name,
      setting: pathOf(one),
      ...objectiveOf(problem, at),
      ...("scale" in one && { scale: one.scale }),
      ...(isLoadDeclared && { load: REQUESTS_METRIC }),
    })),
    ...(serviceLevel && { objectives: { [SERVICE_LEVEL]: { target: serviceLevel.target } } }),
    ...(team?.isDeclared && { interests: declarationsOf(team) }),
    services: [serviceOf(problem)],
    metrics: {
      ...Object.fromEntries(interestMetrics),
      [REQUESTS_METRIC]: { kind: "counter" },
      [GOAL_METRIC]: {
        kind: goal === "throughput" ? "counter" : "histogram",
        unit: { speed: "kB/s", throughput: "kB" }[goal as string] ?? "ms",
      },
    },
  });
  return definePlatform({ features: [feature] });
}
