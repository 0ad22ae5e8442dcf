/** Whether the agents share, what each trains on, and how well they do together and alone. */

import type { Node } from "../../engine/kernel/index.ts";
import { readAccuracy, readAgentStates, readTeam, taskOf } from "../../platform/cluster/index.ts";
import { getDataset } from "../../platform/mabeam/agents/index.ts";
import { evaluate } from "../../platform/mabeam/learning/index.ts";
import { SHARING } from "./model/names.ts";
import { SPECIALIST } from "./model/role.ts";
import { classesIn, specialitiesOf } from "./model/specialities.ts";

export type Sharing = "not_started" | "on" | "stopped";

export function readSharing([node]: readonly Node[]): Sharing {
  const condition = node?.condition(SHARING);
  return condition === undefined ? "not_started" : condition === true ? "on" : "stopped";
}

/** The labels in each agent's training rows, by its name, also while it is down. They are empty for regression. */
export function readTrainedClasses(nodes: readonly Node[]): Readonly<Record<string, readonly number[]>> {
  const classes = specialitiesOf(taskOf(nodes[0]).train).map(classesIn);
  const members = readTeam(nodes).roster.filter(({ desired }) => desired !== "retired");
  return Object.fromEntries(
    members.map(({ agent, index }) => [agent, classes[index % classes.length] ?? []]),
  );
}

/** A run keeps one for every virtual second. */
export interface TogetherSample {
  readonly sharing: Sharing;
  /** The mean validation score of the running agents, from 0 to 1; null when none is running. */
  readonly accuracy: number | null;
  /** The same for the models that they never share. */
  readonly aloneAccuracy: number | null;
}

export function takeTogetherSample(nodes: readonly Node[]): TogetherSample {
  const scores = [...readAgentStates(nodes).values()].flatMap(({ learnt, spec }) => {
    const model = SPECIALIST.saved(learnt)?.alone.model;
    return model ? evaluate(model, getDataset(nodes[0] as Node, spec.config.heldOut)).accuracy : [];
  });
  return {
    sharing: readSharing(nodes),
    accuracy: readAccuracy(nodes).accuracy?.mean ?? null,
    aloneAccuracy: scores.length === 0 ? null : scores.reduce((sum, score) => sum + score, 0) / scores.length,
  };
}
