/** What the screen of "Tune it yourself" says about a round. */

import { formatCount, formatLatency } from "../../../../analysis/figures/numbers.ts";
import type { Status } from "../../../../web/parts/challenge-status.tsx";
import type { StoryCard } from "../../../../web/parts/story-cards.tsx";
import { ROUND, type Rules } from "../../view/challenge/rules.ts";
import type { Score } from "../../view/challenge/score.ts";

/** A run that is still being computed has no score. */
export type Scores = Readonly<Record<"you" | "agents" | "untuned", Score | undefined>>;

export const BROKEN_ROUND: Status = {
  title: "This round has no result.",
  detail: "An undo or a new branch has changed its surge. Press “Try again”.",
};

export function scoreCard(name: string, score: Score | undefined): Omit<StoryCard, "tone"> {
  if (score === undefined) return { title: `${name}: computing…` };
  const { lost, quietMs } = score;
  return {
    title: `${name}: ${formatCount(lost)} late or failed`,
    detail: quietMs === null ? "No answers yet" : `${formatLatency(quietMs)} an answer in quiet times`,
  };
}

/** `atS` is the last whole second of the round that has passed. */
export function statusAt(
  atS: number,
  isPlaying: boolean,
  { objectiveMs, hasCapacity }: Rules,
  scores: Scores,
): Status {
  if (atS >= ROUND.endS) return verdictOf(scores);
  if (atS >= ROUND.surgeEndS) return { title: "The surge is over.", detail: "Traffic is quiet again." };
  if (atS >= ROUND.surgeS)
    return {
      title: "The surge is here.",
      detail: hasCapacity ? "Keep your capacity above the traffic." : "Answer as many as you can in time.",
      tone: "problem",
    };
  const detail = `An answer that takes over ${formatLatency(objectiveMs)} is late.`;
  return atS <= ROUND.startS && !isPlaying
    ? { title: "Move the slider now, or as you play.", detail }
    : { title: "Traffic is quiet, for now.", detail };
}

export function verdictOf({ you, agents, untuned }: Scores): Status {
  if (you === undefined || agents === undefined || untuned === undefined) return { title: "Time is up." };
  if (you.lost > untuned.lost)
    return {
      title: "You did worse than no tuning.",
      detail: "Both ends of the slider can make answers late.",
    };
  if (you.lost > agents.lost)
    return { title: "The agents win.", detail: "Try moving the slider just before the surge comes." };
  const title = you.lost < agents.lost ? "You beat the agents." : "You drew with the agents.";
  const priceMs = you.quietMs === null || untuned.quietMs === null ? 0 : you.quietMs - untuned.quietMs;
  const detail =
    priceMs > 0
      ? `The price: in quiet times, an answer took ${formatLatency(priceMs)} longer than with no tuning.`
      : "In quiet times, your answers were no slower than with no tuning.";
  return { title, detail, ...(you.lost < agents.lost && { tone: "good" }) };
}
