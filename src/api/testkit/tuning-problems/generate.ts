/** Generates a live tuning problem from a seed: a service whose best values are known, with its load and faults. */

import { mistake } from "#beam/base/index.ts";
import { drawFault, drawLoad, type Fault, type Load, levelAt, RUN_S } from "./conditions.ts";
import { type Draws, drawsFor, rounded } from "./draws.ts";
import { itemAt } from "./item-at.ts";
import {
  bestAmong,
  errorBudgetOf,
  type Goal,
  type Model,
  type ServiceLevel,
  steadyBehaviour,
  steadyState,
} from "./model.ts";
import { drawNoise, noiseQuantile } from "./noise.ts";
import { gridOf, type Setting, type Values, valuesText } from "./settings.ts";
import { SHAPES, type ShapeKind } from "./shapes.ts";
import type { Team } from "./team.ts";

/** What a run needs of a problem. */
export interface Setup extends Model {
  readonly seed: number;
  readonly settings: readonly Setting[];
  readonly initial: Values;
  readonly load: Load;
  readonly finalLoad: number;
  /** Whether the variables name the counter of requests as their `load`. */
  readonly isLoadDeclared: boolean;
  /** Whether the latency metric also gets the short times of rejected requests. */
  readonly areRejectionsTimed: boolean;
  readonly fault: Fault;
  /** Absent where all agents have the same objective. */
  readonly team?: Team;
}

export interface Problem extends Setup {
  /** The best values that meet the service-level objective at the final load, on a fine grid. */
  readonly best: Values;
  readonly doesLoadMoveBest: boolean;
}

const KINDS = Object.keys(SHAPES) as ShapeKind[];
const LATENCY_GOALS: readonly Goal[] = ["mean", "mean", "mean", "mean", "p50", "p90", "p95", "p95", "p99"];
/** Nobody runs a service that is further than this factor from its best. */
const START_COST_MAX = 8;
/** Most services start at least this factor from their best, if their shape allows it. */
const START_COST_MIN = 1.2;
const START_DRAWS = 200;

/** Any ten seeds in a row have each shape once as their first. */
function drawKinds(seed: number): readonly ShapeKind[] {
  const [draws, first] = [drawsFor(seed, "kinds"), itemAt(KINDS, seed % KINDS.length)];
  return draws.chance(0.25) ? [first, draws.oneOf(KINDS.filter((kind) => kind !== first))] : [first];
}

/** A service that can fail has an objective on its failures. The others get theirs once the start is known. */
function drawModel(seed: number, doesLoadMoveBest: boolean): Model {
  const draws = drawsFor(seed, "model");
  const [baseMs, noise] = [rounded(draws.logBetween(5, 150), 2), drawNoise(drawsFor(seed, "noise"))];
  const shapes = drawKinds(seed).map((kind, at) => ({
    kind,
    ...SHAPES[kind]({
      draws: drawsFor(seed, kind),
      name: at === 0 ? "x" : "y",
      doesLoadMoveBest,
      baseMs,
      noise,
    }),
  }));
  const canFail = shapes.some(({ kind }) => kind === "fast failures");
  return {
    shapes,
    baseMs,
    noise,
    loadExponent: draws.chance(0.5) ? rounded(draws.between(0.15, 0.8), 2) : 0,
    requestsPerSecond: Math.round(draws.logBetween(10, 30)),
    goal: draws.oneOf<Goal>(!canFail && draws.chance(0.25) ? ["speed", "throughput"] : LATENCY_GOALS),
    serviceLevel: canFail ? { target: drawTarget(draws), withinMs: Infinity } : undefined,
  };
}

function drawTarget(draws: Draws): number {
  return draws.oneOf([0.9, 0.95, 0.95, 0.99, 0.99]);
}

/** Some services start at their best values, and a few with too many failures. */
function drawStart(draws: Draws, model: Model, grid: readonly Values[], best: Values): Values {
  if (draws.chance(0.12)) return best;
  const bestCost = steadyState(model, best, 1).cost;
  const badShareMax = draws.chance(0.15) ? 0.3 : errorBudgetOf(model) / 2;
  const starts = Array.from({ length: START_DRAWS }, () => draws.oneOf(grid))
    .map((point) => ({ point, ...steadyState(model, point, 1) }))
    .filter(({ cost, badShare }) => cost <= START_COST_MAX * bestCost && badShare <= badShareMax);
  const costMin = draws.chance(0.85) ? START_COST_MIN * bestCost : 0;
  return (starts.find(({ cost }) => cost >= costMin) ?? starts.at(0))?.point ?? best;
}

/** A latency objective that the best values meet at the final load. Mostly the initial values meet it at first. */
function drawLatencyObjective(draws: Draws, model: Model, initialMs: number, bestMs: number): ServiceLevel {
  const target = drawTarget(draws);
  const allowedMeanMs = draws.chance(0.75)
    ? initialMs * draws.logBetween(1.1, 2.5)
    : Math.sqrt(initialMs * bestMs);
  const tail = noiseQuantile(model.noise, 1 - (1 - target) / 4);
  return { target, withinMs: rounded(tail * Math.max(allowedMeanMs, 1.25 * bestMs)) };
}

export function generateProblem(seed: number): Problem {
  const draws = drawsFor(seed, "problem");
  const load = drawLoad(drawsFor(seed, "load"));
  const finalLoad = levelAt(load, RUN_S);
  const doesLoadMoveBest = draws.chance(0.5) && load.kind !== "constant";
  const model = drawModel(seed, doesLoadMoveBest);
  const settings = model.shapes.flatMap((shape) => shape.settings);
  const grid = gridOf(settings);
  const bestAt = (level: number, preferred: readonly Values[]): Values =>
    bestAmong(model, [...preferred, ...grid], level) ??
    mistake(`no values meet the objective of problem ${seed}`);
  // Among equally good values, a random one is the best at first, and the initial one at the end.
  const initial = drawStart(draws, model, grid, bestAt(1, [draws.oneOf(grid)]));
  const best = bestAt(finalLoad, [initial]);
  const [initialMs, bestMs] = [
    steadyBehaviour(model, initial, 1).meanMs,
    steadyBehaviour(model, best, finalLoad).meanMs,
  ];
  return {
    ...model,
    serviceLevel:
      model.serviceLevel ??
      (draws.chance(0.45) ? drawLatencyObjective(draws, model, initialMs, bestMs) : undefined),
    seed,
    settings,
    initial,
    best,
    load,
    finalLoad,
    doesLoadMoveBest,
    isLoadDeclared: draws.chance(0.8),
    areRejectionsTimed: draws.chance(0.5),
    fault: drawFault(drawsFor(seed, "fault")),
  };
}

export function settingText(setting: Setting): string {
  if ("choices" in setting) return `${setting.name} of ${setting.choices.length}`;
  return `${setting.name} ${setting.min}..${setting.max}${setting.scale === "log" ? " log" : ""}`;
}

function serviceLevelText({ target, withinMs }: ServiceLevel): string {
  return `${rounded(100 * target)}% ${Number.isFinite(withinMs) ? `within ${withinMs} ms` : "answered"}`;
}

/** The service-level objective, the load and the faults. */
export function conditionsText(setup: Setup, loadEffects: readonly string[]): string {
  const { serviceLevel, load, isLoadDeclared, fault } = setup;
  const remarks = [...loadEffects, ...(isLoadDeclared ? [] : ["not declared"])];
  return [
    serviceLevel === undefined ? "no SLO" : `SLO ${serviceLevelText(serviceLevel)}`,
    remarks.length === 0 ? load.text : `${load.text} (${remarks.join(", ")})`,
    ...fault.plan,
  ].join("; ");
}

/** One line for reports. */
export function describeProblem(problem: Problem): string {
  const { shapes, initial, best, goal, requestsPerSecond, noise, load, loadExponent, doesLoadMoveBest } =
    problem;
  const shapeTexts = shapes.map(
    ({ kind, detail, settings }) =>
      `${kind} (${[detail ?? [], settings.map(settingText)].flat().join(", ")})`,
  );
  return [
    shapeTexts.join(" + "),
    `from ${valuesText(initial)}, best ${valuesText(best)}`,
    `${goal} of ${requestsPerSecond}/s, ${noise.text}`,
    conditionsText(problem, [
      ...(loadExponent > 0 && load.kind !== "constant" ? ["changes the cost"] : []),
      ...(doesLoadMoveBest ? ["moves the best"] : []),
    ]),
  ].join("; ");
}
