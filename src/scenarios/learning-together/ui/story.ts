/** What the Agents page says in this feature: its question, its button, and the three cards. */

import { FIGURES } from "#analysis/figures/named-figures.ts";
import { pluralize } from "#beam/base/index.ts";
import type { AgentsSlots } from "#dashboard/parts/slots/agents-slots.ts";
import type { StoryCard } from "#dashboard/parts/story-cards.tsx";
import type { TeamData } from "#worker/assigns/agents.ts";
import type { TogetherData } from "../view/agents-extension.ts";

type Team = Pick<TeamData, "shows" | "target" | "rows">;

interface Card extends StoryCard {
  readonly title: string;
  readonly detail?: string;
}

/** The smallest change of the mean score that counts as real. The score varies by a few points from one validation to the next. */
const NOISE = 0.05;

/** The page's question. Only for the digits does it say that the classes are divided, because a table may have too few classes for that. */
export function questionOf({ target }: Team): string {
  return target === null
    ? "Each agent trains on only three digits. Can they learn the others from each other?"
    : `Do the agents predict ${target} better when they share their models?`;
}

export function switchOf({ sharing }: TogetherData): NonNullable<AgentsSlots["story"]>["primary"] {
  return sharing === "on"
    ? {
        title: "Stop sharing",
        description: "Each agent goes on training alone",
        action: { kind: "stop_sharing", target: "network" },
      }
    : {
        title: "Start sharing",
        description: "The agents average their models",
        action: { kind: "start_sharing", target: "network" },
      };
}

function scoreText({ shows }: Team, score: number): string {
  return shows === "r2" ? score.toFixed(3) : FIGURES.accuracy.format(score);
}

/** A score as a predicate: "reads 30% of the digits". */
function achieves(team: Team, score: number): string {
  const text = scoreText(team, score);
  if (team.shows === "r2") return `has an R² of ${text}`;
  return team.target === null ? `reads ${text} of the digits` : `gets ${text} of the rows right`;
}

function aloneCard({ sharing, accuracy, aloneAccuracy }: TogetherData, team: Team): Card {
  const score = sharing === "not_started" && aloneAccuracy !== null ? accuracy : aloneAccuracy;
  if (score === null) return { tone: "neutral", title: "No agent has a tested model." };
  // After a stop the agents are alone too, but keep some of what they have learnt.
  const title =
    sharing === "stopped"
      ? `An agent that never shares reaches ${scoreText(team, score)}.`
      : `Alone, an agent ${achieves(team, score)}.`;
  return {
    tone: "problem",
    title,
    ...(team.target === null && { detail: "It trains on three digits, and sees no others." }),
  };
}

function sharingCard({ sharing, resumed }: TogetherData, { rows, target }: Team): Card {
  if (resumed !== null)
    return {
      tone: "response",
      title: `${resumed.agent} resumed from its checkpoint.`,
      detail: `It kept what it had learnt in ${pluralize(resumed.tasks, "training task")}.`,
    };
  if (sharing === "not_started")
    return {
      tone: "prompt",
      title: "The agents do not share their models yet.",
      detail: `Press “Start sharing”, and watch the ${target === null ? "empty cells" : "curve"}.`,
    };
  if (sharing === "stopped")
    return { tone: "response", title: "Sharing has stopped.", detail: "Each agent trains alone again." };
  if (rows.filter(({ isWorking }) => isWorking).length < 2)
    return { tone: "warning", title: "Sharing is on, but it needs two working agents." };
  return {
    tone: "response",
    title: "The agents share models, not examples.",
    detail: "Each averages its model with a random peer's.",
  };
}

function resultCard(
  { sharing, accuracy, aloneAccuracy, accuracyAtStop, hasHandwritingChanged }: TogetherData,
  team: Team,
): Card | [] {
  if (sharing === "not_started" || accuracy === null || aloneAccuracy === null) return [];
  const isDigits = team.target === null;
  if (accuracyAtStop !== null && accuracy < accuracyAtStop - NOISE)
    return {
      tone: "warning",
      title: `${team.shows === "r2" ? "R²" : "Accuracy"} fell from ${scoreText(team, accuracyAtStop)} to ${scoreText(team, accuracy)}.`,
      detail: hasHandwritingChanged
        ? "Sharing has stopped, and the handwriting has changed too."
        : `On its own, an agent forgets the other ${isDigits ? "digits" : "rows"}.`,
    };
  const title = `Now an agent ${achieves(team, accuracy)}.`;
  if (sharing === "stopped") return { tone: "neutral", title, detail: "That is the mean of all agents." };
  if (accuracy < aloneAccuracy + NOISE)
    return { tone: "neutral", title, detail: "So far, it has gained little or nothing by sharing." };
  return {
    tone: "good",
    title,
    detail: `It learns ${isDigits ? "other digits " : ""}from its peers' models.`,
  };
}

export function cardsOf(together: TogetherData, team: Team): readonly Card[] {
  return [aloneCard(together, team), sharingCard(together, team), resultCard(together, team)].flat();
}

/** The commonest answer to a drawing, unless two are equally common. */
export function answersText(answers: readonly number[]): string {
  const countOf = (digit: number): number => answers.filter((one) => one === digit).length;
  const [top] = answers.toSorted((a, b) => countOf(b) - countOf(a) || a - b);
  if (top === undefined) return "No agent has a model.";
  const count = countOf(top);
  if (answers.some((digit) => digit !== top && countOf(digit) === count)) return "The agents disagree.";
  return `${count} of ${pluralize(answers.length, "agent")} ${count === 1 ? "reads" : "read"} ${top === 8 ? "an" : "a"} ${top}.`;
}
