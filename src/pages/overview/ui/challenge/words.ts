/** What the screen of "Tune it yourself" says about a round. */

import { formatCount, formatLatency } from "../../../../analysis/figures/numbers.ts";
import { breachText, goalLevelText, shownLevel } from "../../../../platform/cluster/index.ts";
import type { Status } from "../../../../web/parts/challenge-status.tsx";
import type { StoryCard } from "../../../../web/parts/story-cards.tsx";
import { capitalisedName } from "../../../shared/view/messages.ts";
import { ROUND, type Rules } from "../../view/challenge/rules.ts";
import { brokenGoal, compareScores, type Score } from "../../view/challenge/score.ts";

/** A run that is still being computed has no score. */
export type Scores = Readonly<Record<"you" | "agents" | "untuned", Score | undefined>>;

export const BROKEN_ROUND: Status = {
  title: "This round has no result.",
  detail: "An undo or a new branch has changed its surge. Press “Try again”.",
};

/** A run that has broken a constraint loses its own `tone`. */
export function scoreCard(name: string, score: Score | undefined, tone: StoryCard["tone"]): StoryCard {
  if (score === undefined) return { tone, title: `${name}: computing…` };
  const { lost, quietMs, goals } = score;
  const levels = goals.map((goal) => `. ${capitalisedName(goalLevelText(goal))}`).join("");
  return {
    tone: brokenGoal(score) ? "problem" : tone,
    title: `${name}: ${formatCount(lost)} late or failed`,
    detail:
      quietMs === null
        ? "No answers yet"
        : `${formatLatency(quietMs)} an answer in quiet times${levels && `${levels}.`}`,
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

/** "the share of good answers was 67%, below the limit of 90%". */
function breachClause(score: Score): string | undefined {
  const goal = brokenGoal(score);
  return goal && `the ${goal.name} was ${breachText(goal, shownLevel(goal))}`;
}

/** The result of a player who has kept the constraints, and is level with the agents or ahead. */
function priceText(you: Score, agents: Score, untuned: Score): string {
  const breach = breachClause(agents);
  if (breach !== undefined) return `They broke a constraint: ${breach}.`;
  const priceMs = you.quietMs === null || untuned.quietMs === null ? 0 : you.quietMs - untuned.quietMs;
  return priceMs > 0
    ? `The price: in quiet times, an answer took ${formatLatency(priceMs)} longer than with no tuning.`
    : "In quiet times, your answers were no slower than with no tuning.";
}

export function verdictOf({ you, agents, untuned }: Scores): Status {
  if (you === undefined || agents === undefined || untuned === undefined) return { title: "Time is up." };
  const [lead, gain, breach] = [compareScores(you, agents), compareScores(you, untuned), breachClause(you)];
  if (breach !== undefined) {
    const title = brokenGoal(agents) ? "You and the agents both broke a constraint." : "The agents win.";
    return { title, detail: `With your values, ${breach}.`, tone: "problem" };
  }
  if (gain < 0)
    return {
      title: "You did worse than no tuning.",
      detail: `Your values made ${formatCount(you.lost - untuned.lost)} more requests late or fail.`,
    };
  if (lead < 0)
    return {
      title: "The agents win.",
      detail: `${gain === 0 ? "You drew with no tuning. " : ""}Try moving the slider just before the surge comes.`,
    };
  const detail = priceText(you, agents, untuned);
  return lead > 0
    ? { title: "You beat the agents.", detail, tone: "good" }
    : { title: "You drew with the agents.", detail };
}
