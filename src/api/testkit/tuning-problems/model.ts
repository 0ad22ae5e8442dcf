/** The model of a generated service. Its simulation and its true steady state both come from `behaviourIn`. */

import { power, sumBy } from "#beam/numeric/index.ts";
import { itemAt } from "./item-at.ts";
import { countUpTo, type Noise, noiseQuantile } from "./noise.ts";
import type { Values } from "./settings.ts";
import type { Shape, ShapeKind, Situation } from "./shapes.ts";

/**
 * What the agents are told to optimise. The first five are statistics of the answers' latency. The last two are maximised:
 * `speed` is the mean speed of a transfer, and `throughput` the rate of a counter of kilobytes.
 */
export type Goal = "mean" | "p50" | "p90" | "p95" | "p99" | "speed" | "throughput";

/** A request is good if it is answered within `withinMs`, which is infinite where only failures count. */
export interface ServiceLevel {
  readonly target: number;
  readonly withinMs: number;
}

export interface Model {
  readonly shapes: readonly (Shape & { readonly kind: ShapeKind })[];
  readonly baseMs: number;
  /** The latency grows with this power of the load. */
  readonly loadExponent: number;
  readonly noise: Noise;
  /** For each node, at the initial load. */
  readonly requestsPerSecond: number;
  readonly goal: Goal;
  readonly serviceLevel: ServiceLevel | undefined;
}

export interface Behaviour {
  readonly meanMs: number;
  readonly rejectedShare: number;
  readonly deadlineMs: number;
}

export interface SteadyState {
  /** The goal's figure on one node, in the unit of its metric. */
  readonly figure: number;
  /** Lower is better: the figure, or its inverse if it is maximised. It is infinite if no request is answered. */
  readonly cost: number;
  readonly badShare: number;
}

/** An overloaded service has a bounded queue, so its requests do end. */
const MEAN_MAX_MS = 5_000;

export function isMaximised(goal: Goal): boolean {
  return goal === "speed" || goal === "throughput";
}

/** What a maximised goal records for one request. */
export function kilobytesAt(latencyMs: number): number {
  return 10_000 / latencyMs;
}

export function behaviourIn({ shapes, baseMs, loadExponent }: Model, situation: Situation): Behaviour {
  const slowdown = shapes.reduce((product, shape) => product * shape.slowdown(situation), 1);
  return {
    meanMs: Math.min(MEAN_MAX_MS, baseMs * slowdown * power(situation.load, loadExponent)),
    rejectedShare: sumBy(shapes, (shape) => shape.rejectedShare?.(situation) ?? 0),
    deadlineMs: Math.min(...shapes.map((shape) => shape.deadlineMs?.(situation) ?? Infinity)),
  };
}

/** The behaviour once all nodes have had these values for a long time. */
export function steadyBehaviour(model: Model, values: Values, load: number): Behaviour {
  const settled = { valuesBefore: () => values, secondsSinceChange: () => Infinity, cluster: [values] };
  return behaviourIn(model, { values, load, ...settled });
}

/** Only a service without failures has a maximised goal. */
function figureOf(
  { goal, noise, requestsPerSecond }: Model,
  meanMs: number,
  answered: number,
  load: number,
): number {
  if (goal === "mean") return (meanMs * itemAt(noise.sums, answered)) / answered;
  if (!isMaximised(goal)) return meanMs * noiseQuantile(noise, Number(goal.slice(1)) / 100, answered);
  const speed = kilobytesAt(meanMs) * noise.meanInverse;
  return goal === "speed" ? speed : speed * requestsPerSecond * load;
}

export function steadyState(model: Model, values: Values, load: number): SteadyState {
  const { noise, goal, serviceLevel } = model;
  const { meanMs, rejectedShare, deadlineMs } = steadyBehaviour(model, values, load);
  const answered = countUpTo(noise, deadlineMs / meanMs);
  const good = countUpTo(noise, Math.min(deadlineMs, serviceLevel?.withinMs ?? Infinity) / meanMs);
  const figure = answered === 0 ? Infinity : figureOf(model, meanMs, answered, load);
  return {
    figure,
    cost: isMaximised(goal) ? 1 / figure : figure,
    badShare: 1 - ((1 - rejectedShare) * good) / noise.multipliers.length,
  };
}

/** The share of requests that may be bad. */
export function errorBudgetOf({ serviceLevel }: Model): number {
  return serviceLevel === undefined ? 1 : 1 - serviceLevel.target;
}

/** The point with the lowest cost among those that meet the service-level objective; undefined if none does. */
export function bestAmong(model: Model, points: readonly Values[], load: number): Values | undefined {
  let [best, lowest]: [Values | undefined, number] = [undefined, Infinity];
  for (const point of points) {
    const { cost, badShare } = steadyState(model, point, load);
    if (cost < lowest && badShare <= errorBudgetOf(model)) [best, lowest] = [point, cost];
  }
  return best;
}
