/** What happens around a generated problem: its load and its faults. Both are over in time for the agents to settle. */

import { nodeName } from "#beam/base/index.ts";
import { type Draws, rounded } from "./draws.ts";
import { itemAt } from "./item-at.ts";

export const NODES = 5;
export const RUN_S = 120;
/** From here on the load is constant and all nodes are well. */
export const CALM_FROM_S = 90;

export const LOAD_KINDS = ["constant", "steps", "ramp", "spikes"] as const;
export const FAULT_KINDS = ["none", "crash", "partition", "slow node"] as const;

/** A level is a multiple of the initial request rate. */
type Corner = readonly [atS: number, level: number];

export interface Load {
  readonly kind: (typeof LOAD_KINDS)[number];
  readonly text: string;
  /** The level is linear between these, and 1 before the first. */
  readonly corners: readonly Corner[];
}

export interface Fault {
  readonly kind: (typeof FAULT_KINDS)[number];
  readonly plan: readonly string[];
  /** The service does no simulated computation, so it applies a node's slowdown to its latencies itself. */
  readonly slow?: {
    readonly node: number;
    readonly factor: number;
    readonly fromS: number;
    readonly untilS: number;
  };
}

function drawLevel(draws: Draws): number {
  return rounded(draws.chance(0.75) ? draws.logBetween(1.5, 4) : draws.logBetween(0.4, 0.7), 2);
}

function drawSteps(draws: Draws): Omit<Load, "kind"> {
  const count = draws.whole(1, 3);
  const slotS = (CALM_FROM_S - 10) / count;
  const steps = Array.from({ length: count }, (_, at): Corner => {
    const atS = Math.round(10 + slotS * (at + draws.between(0.2, 1)));
    return [atS, at === 1 && draws.chance(0.5) ? 1 : drawLevel(draws)];
  });
  return {
    text: `load ${steps.map(([atS, level]) => `x${level} at ${atS} s`).join(", ")}`,
    corners: steps.flatMap((step, at): Corner[] => [[step[0], steps[at - 1]?.[1] ?? 1], step]),
  };
}

function drawRamp(draws: Draws): Omit<Load, "kind"> {
  const [fromS, untilS, level] = [draws.whole(5, 40), draws.whole(55, CALM_FROM_S), drawLevel(draws)];
  const corners: Corner[] = [
    [fromS, 1],
    [untilS, level],
  ];
  return { text: `ramp to x${level} over ${fromS}-${untilS} s`, corners };
}

function drawSpikes(draws: Draws): Omit<Load, "kind"> {
  const [count, lengthS, level] = [draws.whole(2, 4), draws.whole(2, 10), rounded(draws.logBetween(2, 6), 2)];
  const slotS = Math.floor((CALM_FROM_S - 10) / count);
  const starts = Array.from({ length: count }, (_, at) => 10 + slotS * at + draws.whole(3, slotS - lengthS));
  return {
    text: `spikes x${level} for ${lengthS} s at ${starts.join(", ")} s`,
    corners: starts.flatMap((atS): Corner[] => [
      [atS, 1],
      [atS, level],
      [atS + lengthS, level],
      [atS + lengthS, 1],
    ]),
  };
}

export function drawLoad(draws: Draws): Load {
  const kind = draws.oneOf(LOAD_KINDS);
  if (kind === "constant") return { kind, text: "constant load", corners: [] };
  return { kind, ...{ steps: drawSteps, ramp: drawRamp, spikes: drawSpikes }[kind](draws) };
}

export function levelAt({ corners }: Load, atS: number): number {
  const at = corners.findLastIndex(([cornerS]) => cornerS <= atS);
  if (at < 0) return 1;
  const [fromS, from] = itemAt(corners, at);
  if (at === corners.length - 1) return from;
  const [untilS, to] = itemAt(corners, at + 1);
  return from + ((to - from) * (atS - fromS)) / (untilS - fromS);
}

export function drawFault(draws: Draws): Fault {
  const kind = draws.chance(0.2) ? "none" : draws.oneOf(FAULT_KINDS);
  if (kind === "none") return { kind, plan: [] };
  const [node, lengthS] = [draws.whole(0, NODES - 1), draws.whole(3, 25)];
  const fromS = draws.whole(5, CALM_FROM_S - lengthS);
  const planOf = (action: string): string[] => [`at ${fromS} s: ${action} for ${lengthS} s`];
  if (kind === "crash") return { kind, plan: planOf(`crash ${nodeName(node)}`) };
  if (kind === "partition") {
    const group = draws.chance(0.5) ? [node] : [node, (node + draws.whole(1, NODES - 1)) % NODES];
    return { kind, plan: planOf(`cut off ${group.map(nodeName).join(", ")}`) };
  }
  const factor = draws.whole(2, 6);
  const slow = { node, factor, fromS, untilS: fromS + lengthS };
  return { kind, plan: planOf(`slow ${nodeName(node)} by ${factor}`), slow };
}
