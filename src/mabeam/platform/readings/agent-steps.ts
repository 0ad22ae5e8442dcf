/** Each agent's recorded steps, from all the nodes that it has run on. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { getDataset } from "../../agents/core/index.ts";
import { agentName } from "../../agents/roster.ts";
import { AGENT_STEPS, type StepRecord, type TimedStep } from "../../agents/step-record.ts";
import { VALIDATION_SET } from "../setup/cluster.ts";
import type { AgentReading } from "./agents.ts";
import { classesOf, readPixels } from "./predictions.ts";

/**
 * The steps of each agent by its name, oldest first. What an old process on a partitioned node did after the agent restarted
 * elsewhere is left out.
 */
export function readAgentSteps(
  nodes: readonly Node[],
  agents: readonly AgentReading[],
): ReadonlyMap<string, readonly TimedStep[]> {
  const records = new Map<string, StepRecord[]>();
  for (const { observations } of nodes)
    for (const [index, [record]] of observations.read()[AGENT_STEPS.name] ?? [])
      records.set(agentName(index), [...(records.get(agentName(index)) ?? []), record as StepRecord]);
  const names = new Map(agents.map(({ pid, agent }) => [pid, agent]));
  const named = (step: TimedStep): TimedStep | [] => {
    if (!("peer" in step) || !step.peer?.startsWith("<")) return step;
    const peer = names.get(step.peer);
    return peer === undefined ? [] : { ...step, peer };
  };
  return new Map(agents.map(({ agent }) => [agent, merged(records.get(agent) ?? []).flatMap(named)]));
}

function merged(records: readonly StepRecord[]): readonly TimedStep[] {
  const startOf = ({ started }: StepRecord): number => started?.at(-1)?.atUs ?? 0;
  const newestUs = Math.max(0, ...records.map(startOf));
  return records
    .flatMap((record) =>
      Object.values(record)
        .flat()
        .filter(({ atUs }) => startOf(record) === newestUs || atUs < newestUs),
    )
    .sort((a, b) => a.atUs - b.atUs);
}

export interface ClassReading {
  /** The name of the column that the agents predict in the user's table; null for the digits. */
  readonly target: string | null;
  /** The classes' names, indexed by label; empty for regression. */
  readonly classes: readonly string[];
  /** The first validation image of each digit, in the present handwriting; none for a table. */
  readonly examples: readonly (readonly number[])[];
  /** For each class, the share of its validation rows that the agent gets right; null for a class without rows. Empty before a validation. */
  recallOf(steps: readonly TimedStep[]): readonly (number | null)[];
}

/** Recall is averaged over this many recent validations, because a single one is noisy. Older ones would hide a change. */
const SMOOTHING = { validations: 3, withinUs: 3_500_000 } as const;

const recallOn = memoizeByObject((labels: ArrayLike<number>) =>
  memoizeByObject((predictions: ArrayLike<number>): readonly number[] => {
    const [rows, right]: [number[], number[]] = [[], []];
    for (let row = 0; row < predictions.length; row++) {
      const label = labels[row] ?? 0;
      rows[label] = (rows[label] ?? 0) + 1;
      right[label] = (right[label] ?? 0) + Number(predictions[row] === label);
    }
    return rows.map((count, label) => (right[label] ?? 0) / count);
  }),
);

export function readClasses(node: Node): ClassReading {
  const dataset = getDataset(node, VALIDATION_SET);
  const classes = classesOf(dataset);
  return {
    target: dataset.target?.name ?? null,
    classes,
    examples: dataset.target
      ? []
      : classes.map((_, label) => readPixels(dataset, dataset.labels.indexOf(label))),
    recallOf(steps) {
      const all = steps.filter((step) => step.kind === "validated");
      const newest = all.at(-1);
      if (newest === undefined || classes.length === 0) return [];
      const recalls = all
        .filter(
          ({ atUs, isDrifted }) => isDrifted === newest.isDrifted && newest.atUs - atUs <= SMOOTHING.withinUs,
        )
        .slice(-SMOOTHING.validations)
        .map(({ predictions }) => recallOn(dataset.labels)(predictions));
      return classes.map((_, label) => {
        const sum = recalls.reduce((total, recall) => total + (recall[label] ?? Number.NaN), 0);
        return Number.isNaN(sum) ? null : sum / recalls.length;
      });
    },
  };
}
