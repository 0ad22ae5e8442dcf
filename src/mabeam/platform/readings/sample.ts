/** The platform's figures at one moment. A run keeps one for every virtual second, in `Sample.custom`. */

import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { evaluate, type Metric, metricOf } from "#ml/learning/index.ts";
import { getDataset, initialModelOf } from "../../agents/core/index.ts";
import { isTraining } from "../features/training-need.ts";
import { MODEL_NAME, VALIDATION_SET } from "../setup/cluster.ts";
import { shapeFor } from "../setup/task.ts";
import { readPlacement } from "./placement.ts";
import { readDecisionTimesUs } from "./proposals.ts";
import { type Observed, observedIn, readStatus } from "./status.ts";
import { readAgentStates, readTeam } from "./team.ts";

export interface AccuracyRange {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

export interface AccuracyReading {
  /** Validation accuracy over the running agents, from 0 to 1; null when none is running. */
  readonly accuracy: AccuracyRange | null;
  /** The same for their control models, which keep the initial hyperparameters. */
  readonly baseline: AccuracyRange | null;
}

export interface PlatformSample extends AccuracyReading {
  /** Of the cluster, from 0 to 1. */
  readonly health: number;
  /** As `readPlacement` counts them. */
  readonly running: number;
  /** All agents that have not retired. */
  readonly agents: number;
  readonly restarts: number;
  /** Tasks behind the running agents' models. */
  readonly tasks: number;
  /** Training examples behind them. */
  readonly examples: number;
  readonly proposals: number;
  /** Of the vote that ended last, in µs. */
  readonly decisionUs: number | null;
}

export function takePlatformSample(nodes: readonly Node[], world?: Partial<Observed>): PlatformSample {
  const team = readTeam(nodes);
  const checkpoints = [...readAgentStates(nodes, team).values()].map(({ learnt }) => learnt);
  return {
    ...readAccuracy(nodes),
    health: readStatus(observedIn(nodes, world)).score,
    running: readPlacement(nodes).running,
    agents: team.roster.filter(({ desired }) => desired !== "retired").length,
    restarts: readRestarts(nodes),
    tasks: checkpoints.reduce((sum, { tasks }) => sum + tasks, 0),
    examples: checkpoints.reduce((sum, { examples }) => sum + examples, 0),
    proposals: team.opened,
    decisionUs: readDecisionTimesUs(nodes).at(-1) ?? null,
  };
}

/** The current figure, which every page shows. */
export function readAccuracy(nodes: readonly Node[]): AccuracyReading {
  const checkpoints = [...readAgentStates(nodes).values()].map(({ learnt }) => learnt);
  const untrained = untrainedAccuracy(nodes);
  return {
    accuracy: rangeOf(checkpoints.flatMap(({ lastAccuracy }) => lastAccuracy ?? [])) ?? untrained,
    baseline: rangeOf(checkpoints.flatMap(({ controlAccuracy }) => controlAccuracy ?? [])) ?? untrained,
  };
}

/** Of all agents that have a process. */
function readRestarts(nodes: readonly Node[]): number {
  return [...readAgentStates(nodes).values()].reduce((sum, { learnt }) => sum + learnt.restarts, 0);
}

/** What the accuracies of this run are. */
export function readMetric([node]: readonly Node[]): Metric {
  return node === undefined ? "accuracy" : metricOf(getDataset(node, VALIDATION_SET));
}

function rangeOf(values: readonly number[]): AccuracyRange | null {
  if (values.length === 0) return null;
  const mean = sum(values) / values.length;
  return { mean, low: Math.min(...values), high: Math.max(...values) };
}

/** The sample of t = 0 is taken before any process has run, so it measures the model that all agents start from. */
function untrainedAccuracy(nodes: readonly Node[]): AccuracyRange | null {
  const [node] = nodes;
  if (node === undefined || !isTraining(node) || nodes.some(({ nowUs }) => nowUs > 0)) return null;
  const heldOut = getDataset(node, VALIDATION_SET);
  const model = initialModelOf({ shape: shapeFor(heldOut), modelName: MODEL_NAME });
  return rangeOf([evaluate(model, heldOut).accuracy]);
}
