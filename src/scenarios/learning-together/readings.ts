/**
 * Reads the state of the feature `learning-together`, in which each agent trains on only a part of the data: whether the agents
 * share their models, which classes each trains on, and their validation scores with and without sharing.
 */

import type { Node } from "#beam/kernel/index.ts";
import { mean } from "#beam/numeric/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import {
  nameScores,
  readAccuracy,
  readAgentStates,
  readTeam,
  scoreResult,
  taskOf,
} from "#mabeam/platform/index.ts";
import { applyLayers, layersOf, PIXEL_MAX } from "#ml/learning/index.ts";
import { SHARING } from "./model/names.ts";
import { SPECIALIST } from "./model/role.ts";
import { classesIn, specialitiesOf } from "./model/specialities.ts";

type Sharing = "not_started" | "on" | "stopped";

function readSharing([node]: readonly Node[]): Sharing {
  const condition = node?.condition(SHARING);
  return condition === undefined ? "not_started" : condition === true ? "on" : "stopped";
}

/**
 * Maps each agent's name to the class labels in its training rows. Agents that are down are included, and retired ones are not.
 * The lists are empty for regression.
 */
export function readTrainedClasses(nodes: readonly Node[]): Readonly<Record<string, readonly number[]>> {
  const classes = specialitiesOf(taskOf(nodes[0]).train).map(classesIn);
  const members = readTeam(nodes).roster.filter(({ desired }) => desired !== "retired");
  return Object.fromEntries(
    members.map(({ agent, index }) => [agent, classes[index % classes.length] ?? []]),
  );
}

/** The figures of this feature, which a run records at every virtual second. */
export interface TogetherSample {
  readonly sharing: Sharing;
  /** The mean validation score of the running agents, from 0 to 1; null when none is running. */
  readonly accuracy: number | null;
  /** The same score without sharing. As a baseline, each agent trains a second model on the same rows and never shares it. */
  readonly aloneAccuracy: number | null;
}

export function takeTogetherSample(nodes: readonly Node[]): TogetherSample {
  const scores = [...readAgentStates(nodes).values()].flatMap(
    (agent) => SPECIALIST.live(agent)?.aloneAccuracy ?? [],
  );
  return {
    sharing: readSharing(nodes),
    accuracy: readAccuracy(nodes).accuracy?.mean ?? null,
    aloneAccuracy: scores.length === 0 ? null : mean(scores),
  };
}

export function togetherResults(nodes: readonly Node[]): readonly RunResult[] {
  const { accuracy, aloneAccuracy } = takeTogetherSample(nodes);
  return [
    scoreResult(nodes, "together/accuracy", "of the agents", accuracy),
    scoreResult(nodes, "together/alone_accuracy", "without sharing", aloneAccuracy),
  ];
}

/** This feature's section of the run summary. `tasks` is the number of training tasks of the running agents. */
export function summarizeTogether(nodes: readonly Node[]): object {
  const tasks = [...readAgentStates(nodes).values()].reduce((sum, { learnt }) => sum + learnt.tasks, 0);
  return { ...nameScores(nodes, takeTogetherSample(nodes)), tasks, trainsOn: readTrainedClasses(nodes) };
}

/** Maps each running agent's name to the digit that it predicts for these pixels, using the model that it validated last. */
export function readAnswers(
  nodes: readonly Node[],
  pixels: readonly number[],
): Readonly<Record<string, number>> {
  const features = pixels.map((ink) => ink / PIXEL_MAX);
  const answers = [...readAgentStates(nodes)].flatMap(([name, agent]) => {
    const model = SPECIALIST.live(agent)?.model;
    if (model?.shape.inputs !== features.length) return [];
    const scores = applyLayers(layersOf(model.shape, model.weights), features);
    return [[name, scores.indexOf(Math.max(...scores))] as const];
  });
  return Object.fromEntries(answers);
}
