/** Draws a stage's fault episodes from a seed, and turns their phrases into actions. */

import { createPrng } from "#beam/base/index.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import { compilePlan, type FaultPlan } from "#beam/world/faults/plan.ts";
import { readPlan } from "#beam/world/faults/plan-text.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { type Fault, inUs, type LabEpisode, type LabPhase, nodesOf, randomOf, type Stage } from "./lab.ts";

const FIELDS = ["atMs", "forMs", "fault", "waitMs", "onMessage"];

function linksOf(a: readonly string[], b?: readonly string[]): string[] {
  return a.flatMap((from, i) => (b ?? a.slice(i + 1)).flatMap((to) => (to === from ? [] : `${from}-${to}`)));
}

function whyMalformed(episode: LabEpisode): string | undefined {
  if (typeof episode !== "object" || episode === null) return `an episode must be an object; got ${episode}`;
  const unknown = Object.keys(episode).find((name) => !FIELDS.includes(name));
  if (unknown !== undefined) return `an episode has ${FIELDS.join(", ")}, but no "${unknown}"`;
  const { atMs, forMs = 1, waitMs = 0 } = episode;
  if ([atMs, forMs, waitMs].every((ms) => Number.isFinite(ms) && ms >= 0) && inUs(forMs) > 0)
    return undefined;
  return "an episode needs an atMs; atMs and waitMs must be 0 or more, and forMs more than 0";
}

/** Throws on a mistake in the lab. */
export function drawEpisodes({ id, layout, faults }: Stage, seed: number): readonly LabEpisode[] {
  if (faults === undefined) return [];
  const stream = createPrng(seed, "lab faults", id);
  const episodes = faults({ ...layout, seed, random: randomOf(() => stream.nextUint32()), links: linksOf });
  const problem = Array.isArray(episodes)
    ? episodes.map(whyMalformed).find(Boolean)
    : "faults must return a list of episodes";
  if (problem !== undefined) throw new Error(`stage ${id}: ${problem}`);
  return episodes;
}

/** Throws on a mistake in the lab. */
export function planOfFault({ id, layout }: Stage, fault: Fault, atUs: number, forMs?: number): FaultPlan {
  const lasting = forMs === undefined ? "" : ` for ${inUs(forMs)} µs`;
  const nodes = nodesOf(layout);
  return [fault].flat().flatMap((phrase) => {
    const refuse = (problem: string): never => {
      throw new Error(`stage ${id}: the fault "${phrase}": ${problem.replace(/^line 1: /, "")}`);
    };
    if (typeof phrase !== "string")
      return refuse('a fault is a phrase such as "crash n1", or a list of them');
    const plan = readPlan(`at ${atUs} µs: ${phrase}${lasting}`, CORE_ACTIONS);
    if (!plan.ok) return refuse(plan.error);
    if (plan.value.some(({ action }) => action.target.split(":")[0] === layout.labNode))
      return refuse(`${layout.labNode} is the lab's own node, which must keep running`);
    const absent = phrase.match(/\bn\d+\b/g)?.find((name) => !nodes.includes(name));
    return absent === undefined ? plan.value : refuse(`the stage has only the nodes n1 to ${layout.labNode}`);
  });
}

function isPhase(phase: Partial<LabPhase> | undefined): boolean {
  const { fault, forMs = 0, until = isPhase, ...others } = phase ?? {};
  const lasts = Number.isFinite(forMs) && inUs(forMs) > 0;
  return fault !== undefined && lasts && typeof until === "function" && Object.keys(others).length === 0;
}

/** Undefined if an episode's function has returned phrases. Throws on a mistake in the lab. */
export function phasesIn({ id }: Stage, aimed: Fault | readonly LabPhase[]): readonly LabPhase[] | undefined {
  if (!Array.isArray(aimed) || !aimed.some((one) => typeof one === "object")) return undefined;
  if (aimed.every(isPhase)) return aimed;
  throw new Error(`stage ${id}: a phase has a fault, a forMs of more than 0, and perhaps a function until`);
}

export const inputsOf = (episodes: readonly FaultPlan[]): readonly InputRecord[] =>
  compilePlan(episodes.flat(), CORE_ACTIONS);

/** An input cannot take effect at time 0. */
export const startUsOf = ({ atMs }: LabEpisode): number => Math.max(1, inUs(atMs));
