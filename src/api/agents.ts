/**
 * Public API for users who write their own agents. An agent is a simulated process whose behaviour is given by callbacks, such as
 * `onStart` and `onMessage`. With these functions it lists the other agents, sends messages, sets timers, reads metrics and proposes a new value
 * for a shared variable. All of them return at once.
 */

import { localView } from "#mabeam/coordination/index.ts";
import {
  indexOfAgent,
  isOnRoster,
  kindAt,
  ownTeamOf,
  RUN_METRICS,
  recordSent,
  sendEnvelope,
  sizeOf,
  teamNames,
} from "#mabeam/platform/index.ts";
import { FEATURE_VARIABLES } from "#mabeam/tuning/model/index.ts";
import { variablesOf } from "#mabeam/variables/index.ts";
import { countTraffic, isInCallback, queueMessage, readWindow } from "./features/agent-callback.ts";
import { startOwnTimer } from "./features/agent-hooks.ts";
import { AGENT_PROPOSALS } from "./features/agent-proposals.ts";
import { STATISTICS, takeSnapshot } from "./features/metric-windows.ts";
import { noSuch, requirePlatform } from "./features/on-platform.ts";
import { RUN_PARAMETERS } from "./features/values.ts";
import type { Context, Term } from "./processes.ts";

/**
 * Returns the names of the cluster's agents in order, including those that are down. With `kind`, a key of `agents` in `defineFeature`,
 * it returns only the agents of that kind.
 *
 * @example
 * // In a process on the platform:
 * listAgents(ctx); // => ["agent_01"]
 */
export function listAgents(ctx: Context, kind?: string): readonly string[] {
  requirePlatform(ctx, "listAgents");
  const team = ownTeamOf(ctx);
  const [{ nodes, agentsPerNode } = {}] = RUN_PARAMETERS.valuesIn(ctx);
  const names = teamNames(ctx, team ? sizeOf(team) : Number(nodes) * Number(agentsPerNode));
  if (kind === undefined) return [...names];
  const kinds = team?.kinds.map(({ name }) => name) ?? [];
  if (team === undefined || !kinds.includes(kind)) throw noSuch("listAgents", "kind of agent", kind, kinds);
  return names.filter((name) => kindAt(team, indexOfAgent(name)).name === kind);
}

/**
 * Sends a message to one agent or to a list of agents, on any node. Each receives it in its `onMessage` callback. If the sender is an agent's
 * callback, the message is sent after that callback has returned. It arrives at most once, and [a fault can lose it](docs/agents.md#guarantees).
 *
 * @example
 * // In a process on the platform:
 * sendToAgent(ctx, "agent_01", ["coins", 1]); // => undefined
 */
export function sendToAgent(ctx: Context, to: string | readonly string[], message: Term): void {
  requirePlatform(ctx, "sendToAgent");
  if (message === undefined) throw new Error("sendToAgent takes ctx, an agent's name and a message");
  if (to === undefined && ownTeamOf(ctx))
    throw new Error(
      "there is no agent undefined; check the field's name, and note that agent.neighbours exists only with the option network",
    );
  const names = listAgents(ctx);
  for (const name of [to].flat()) {
    if (!names.includes(name) && !isOnRoster(ctx, name))
      throw new Error(
        `there is no agent ${JSON.stringify(name)}; the agents are ${names[0]} to ${names.at(-1)}`,
      );
    if (isInCallback()) queueMessage(ctx, name, message);
    else sendFromProcess(ctx, name, message);
  }
}

function sendFromProcess(ctx: Context, name: string, message: Term): void {
  const envelope = { from: null, stamp: null, feature: null, to: name, body: message, sentUs: ctx.now() };
  recordSent(ctx, envelope);
  sendEnvelope(ctx, envelope);
}

/**
 * Sets a timer: after `afterMs` milliseconds, the calling agent receives the message in its `onMessage` callback. The timer is lost if the
 * agent's process ends, so set it in `onStart`, which runs again after a restart.
 *
 * @example
 * const agents = { sleeper: { count: 1, state: "asleep", onStart: (ctx: Context) => sendToSelf(ctx, 100, "awake"), onMessage: (_ctx: Context, message: Term) => message } };
 * const scenario = definePlatform({ features: [defineFeature({ id: "alarm", agents })] });
 * const awake = (cluster: Cluster) => Number(cluster.agentStates("alarm")["agent_01"] === "awake");
 * (await measureScenario(scenario, { seeds: 1, until: "2s", metrics: { awake } })).metrics["awake"]?.median; // => 1
 */
export function sendToSelf(ctx: Context, afterMs: number, message: Term): void {
  requireCallback(ctx, "sendToSelf");
  if (!(Number.isFinite(afterMs) && afterMs >= 0))
    throw new Error(`sendToSelf takes ctx, a delay in ms and a message; the delay is ${String(afterMs)}`);
  startOwnTimer(ctx, afterMs, message);
}

/**
 * Proposes a new value for a shared variable, on which the agents then vote. It works only in an agent's callback. After the vote, that agent's
 * `onMessage` receives `["decided", { variable, value, isAccepted, reason }]`, unless its process has ended in the meantime.
 *
 * @example
 * const variables = [{ name: "tax", type: "float", min: 0, max: 1, initial: 0 }] as const;
 * const agents = { mayor: { count: 1, onStart: (ctx: Context) => propose(ctx, "tax", 0.2), onMessage: (ctx: Context) => readVariable(ctx, "tax") } };
 * const scenario = definePlatform({ features: [defineFeature({ id: "town", agents, variables })] });
 * const tax = (cluster: Cluster) => Number(cluster.agentStates("town")["agent_01"]);
 * (await measureScenario(scenario, { seeds: 1, until: "3s", metrics: { tax } })).metrics["tax"]?.median; // => 0.2
 */
export function propose(ctx: Context, variable: string, value: Term): void {
  requireCallback(ctx, "propose");
  const own = FEATURE_VARIABLES.valuesIn(ctx).map(({ spec }) => spec.name);
  const known = [...new Set([...own, ...variablesOf(localView(ctx)).map(({ spec }) => spec.name)])];
  if (!known.includes(variable)) throw noSuch("propose", "variable", variable, known);
  countTraffic(ctx);
  ctx.spawn([AGENT_PROPOSALS, "propose", [ctx.self, variable, value]], {
    link: true,
    label: `proposes ${variable}`,
  });
}

/**
 * Reads a metric of the agent's own node, in an agent's callback. A gauge gives its value. A counter gives its "rate" per second (the default) or
 * its "count", and a histogram also its "mean" (the default) or a quantile. These cover [the time since the agent last read the metric](docs/agents.md#tune-a-service).
 * The result is null for a gauge that was never set, and for a mean or quantile of no values.
 *
 * @example
 * const metrics = { "shop.orders": { kind: "counter" } } as const;
 * const agents = { clerk: { count: 1, state: 0, step(ctx: Context) { recordMetric(ctx, "shop.orders", 3); return readMetric(ctx, "shop.orders", "count"); } } };
 * const scenario = definePlatform({ features: [defineFeature({ id: "shop", agents, metrics })] });
 * const orders = (cluster: Cluster) => Number(cluster.agentStates("shop")["agent_01"]);
 * (await measureScenario(scenario, { seeds: 1, until: "3s", metrics: { orders } })).metrics["orders"]?.median; // => 3
 */
export function readMetric(ctx: Context, metric: string, statistic: "rate" | "count"): number;
export function readMetric(
  ctx: Context,
  metric: string,
  statistic?: "value" | "rate" | "count" | "mean" | "p50" | "p90" | "p95" | "p99",
): number | null;
export function readMetric(ctx: Context, metric: string, statistic?: string): number | null {
  requireCallback(ctx, "readMetric");
  const metrics = RUN_METRICS.valuesIn(ctx);
  const kind = metrics.find(({ id }) => id === metric)?.kind;
  if (kind === undefined)
    throw noSuch(
      "readMetric",
      "metric",
      metric,
      metrics.map(({ id }) => id),
    );
  const offered = STATISTICS[kind];
  const chosen = statistic ?? offered[0] ?? "";
  if (!offered.includes(chosen))
    throw new Error(
      `readMetric: the ${kind} ${metric} has no statistic ${JSON.stringify(chosen)}; it has ${offered.join(", ")}`,
    );
  if (kind !== "gauge") return readWindow(ctx, metric, chosen);
  const { count, value } = takeSnapshot(ctx, metric).total;
  return count === 0 ? null : value;
}

function requireCallback(ctx: Context, caller: string): void {
  requirePlatform(ctx, caller);
  if (!isInCallback()) throw new Error(`${caller} works only in a callback of an agent`);
}
