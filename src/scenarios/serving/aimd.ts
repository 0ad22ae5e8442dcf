/**
 * Hand-written rules that set the batch size by additive increase and multiplicative decrease (AIMD), as baselines for the agents.
 * They read the gateways directly and need no vote, which favours them.
 */

import { sumBy } from "#beam/numeric/index.ts";
import type { World } from "#beam/world/world.ts";
import type { ServingParameters } from "./feature.ts";
import type { Gateway } from "./model/gateway.ts";
import { GATEWAY } from "./model/names.ts";
import { SETTINGS } from "./model/settings.ts";
import { readAll } from "./readings.ts";

type Rule = (
  size: number,
  mean: (read: (gateway: Gateway) => number) => number,
  objectiveUs: number,
) => number;

const backOff = (size: number): number => Math.floor(0.9 * size);

const RULES = {
  /** Clipper's rule: grow until a batch takes longer than the objective, then back off by 10%. */
  latency(size, mean, objectiveUs) {
    const batchUs = mean(({ lastAnswer: last }) =>
      last ? last.inference.repliedUs - last.inference.startedUs : 0,
    );
    return batchUs > objectiveUs ? backOff(size) : size + 1;
  },
  /** Knows that padding is waste: grow while more than a batch is waiting, and back off while batches are under half full. */
  backlog(size, mean) {
    if (mean(({ queue }) => queue.length) > size) return size + 1;
    return mean(({ lastAnswer }) => lastAnswer?.inference.batchSize ?? 0) < size / 2 ? backOff(size) : size;
  },
} satisfies Record<string, Rule>;

export type AimdRule = keyof typeof RULES;

/** Returns a function that applies the rule once. A new size is an input of the world, a millisecond later. */
export function startAimd(world: World, rule: AimdRule): () => void {
  const { maxBatchSize, latencyObjectiveMs }: ServingParameters = world.parameters;
  const { path, min, max } = SETTINGS.batchSize;
  let size = Number(maxBatchSize);
  return () => {
    const gateways = readAll<Gateway>(world.nodes, GATEWAY);
    const mean = (read: (gateway: Gateway) => number): number => sumBy(gateways, read) / gateways.length;
    const value = Math.min(max, Math.max(min, RULES[rule](size, mean, 1_000 * Number(latencyObjectiveMs))));
    if (value !== size)
      world.schedule({
        atUs: world.nowUs + 1_000,
        action: { kind: "set_config", target: "network", path, value },
      });
    size = value;
  };
}
