/**
 * Picks the few messages between agents that the Agents page draws as arrows, from the agents' recorded steps.
 *
 * Invariant: only steps before the last whole second count, so the sample changes once a second however fast the agents work.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { TimedStep } from "#mabeam/platform/index.ts";
import type { TeamArrow } from "#worker/assigns/agents.ts";

export type StepsByAgent = ReadonlyMap<string, readonly TimedStep[]>;

export interface Exchange extends TeamArrow {
  readonly atUs: number;
  /** What was sent, in words; null for a model that its receiver averaged into its own. */
  readonly what: string | null;
}

/** How long a step or a message counts as recent. */
export const RECENT_US = 3_000_000;
const OTHER_ARROWS = 3;

export function wholeSecondUs(nowUs: number): number {
  return nowUs - (nowUs % SECOND_US);
}

/** The messages in the agents' recorded steps up to the last whole second, oldest first. */
export function exchangesIn(steps: StepsByAgent, nowUs: number): readonly Exchange[] {
  const untilUs = wholeSecondUs(nowUs);
  const exchanges: Exchange[] = [];
  for (const [agent, own] of steps)
    for (const step of own) {
      if (step.atUs >= untilUs || !("peer" in step) || step.peer === undefined) continue;
      const [from, to] = step.kind === "sent" ? [agent, step.peer] : [step.peer, agent];
      exchanges.push({ from, to, atUs: step.atUs, what: "what" in step ? step.what : null });
    }
  return exchanges.sort((a, b) => a.atUs - b.atUs);
}

/**
 * Picks the newest message to and from the selected agent, and a few more between other agents. Those few share no agent with
 * another arrow.
 */
export function sampleOf(
  recent: readonly Exchange[],
  selected: string | null,
  servers: readonly string[],
): readonly Exchange[] {
  const own = [
    recent.findLast(({ to }) => to === selected),
    recent.findLast(({ from }) => from === selected),
  ].filter((one) => one !== undefined);
  const others: Exchange[] = [];
  const busy = new Set([selected, ...own.flatMap(({ from, to }) => [from, to])]);
  const isFree = (end: string): boolean => servers.includes(end) || !busy.has(end);
  for (const one of recent.toReversed()) {
    if (others.length === OTHER_ARROWS) break;
    if (!isFree(one.from) || !isFree(one.to)) continue;
    others.push(one);
    busy.add(one.from).add(one.to);
  }
  return [...own, ...others];
}
