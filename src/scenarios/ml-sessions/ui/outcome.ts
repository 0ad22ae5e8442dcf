/** How the ensemble compares with single agents, in figures and in one sentence. */

import { sum } from "#beam/numeric/index.ts";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import type { SessionReading } from "../readings.ts";
import type { ContestData } from "../view/sessions-view.ts";

interface Figures {
  readonly average: number;
  readonly best: number;
  /** Of the tournament's winner. */
  readonly winner: number | undefined;
}

/** On a few hundred rows, a smaller lead is a matter of two or three of them. */
const LEAD_MIN = 0.01;

const mean = (values: readonly number[]): number => sum(values) / values.length;

export function figuresOf({ scores, tournament }: ContestData): Figures | undefined {
  if (scores === null) return undefined;
  const all = scores.members.map(({ score }) => score);
  return {
    average: mean(all),
    best: Math.max(...all),
    winner: scores.members.find(({ name }) => name === tournament?.winner)?.score,
  };
}

const ENDINGS = {
  failed: { tone: "bad", text: "A session failed, because fewer than two agents took part." },
  timeout: { tone: "bad", text: "A session passed its deadline before all its steps were done." },
  cancelled: { tone: "warning", text: "A session was cancelled, and has no result." },
  running: { tone: "pending", text: "The agents' models are being compared." },
} as const satisfies Record<string, TopicOutcome>;

export function outcomeOf(data: ContestData): TopicOutcome {
  const { status, waitsUntilUs, tournament, agents } = data;
  const score = (value: number): string => scoreText(value, data.isRegression);
  if (status !== null) return ENDINGS[status];
  if (waitsUntilUs !== null)
    return {
      tone: "pending",
      text: `The agents train until ${waitsUntilUs / 1_000_000} s. Then their models are compared.`,
    };
  const figures = figuresOf(data);
  if (figures === undefined) {
    const text =
      agents.length === 1
        ? "A tournament and an ensemble need at least two agents."
        : "Each agent trains its own model. Is it better to pick one, or to ask them all?";
    return { tone: "neutral", text };
  }
  const { best, winner } = figures;
  const ensemble = data.scores?.ensemble ?? null;
  if (ensemble === null)
    return {
      tone: "neutral",
      text: `${tournament?.winner} won the tournament, and scores ${score(winner ?? 0)} on other rows.`,
    };
  const rival =
    winner === undefined
      ? `the best single agent's ${score(best)}`
      : `the tournament winner's ${score(winner)}`;
  if (Math.abs(ensemble - (winner ?? best)) < LEAD_MIN)
    return { tone: "neutral", text: `The ensemble scores ${score(ensemble)}, about the same as ${rival}.` };
  if (ensemble < (winner ?? best))
    return {
      tone: "warning",
      text: `The ensemble scores ${score(ensemble)}, below ${rival}: weaker models pull the average down.`,
    };
  return {
    tone: "good",
    text: `The ensemble scores ${score(ensemble)}, above ${rival}, because the agents make different mistakes.`,
  };
}

/** The check of a completed session. A winner is chosen on other rows than it is scored on, so a loser may score more. */
export function checkOf({ check, passed, result }: SessionReading, isRegression: boolean): string {
  const verdict = passed ? "Passed" : "Failed";
  if (result === null || !("members" in result)) return `${verdict}: ${check}.`;
  const scores = result.members.map(({ score }) => score);
  const score = (value: number): string => scoreText(value, isRegression);
  if (!("winner" in result)) return `${verdict} (it must reach the average): ${check}.`;
  const average = mean(scores);
  const better = result.members[scores.indexOf(Math.max(...scores))];
  const caveat =
    better === undefined || better.score <= result.score
      ? ""
      : ` The selection missed ${better.name}, which scores ${score(better.score)} on these rows.`;
  return `${verdict}: on rows that did not select it, the winner's ${score(result.score)} ${passed ? "reaches" : "is below"} the average of ${score(average)}.${caveat}`;
}
