/** The newest tournament and the newest ensemble, for the picture. */

import type { Dataset } from "#ml/learning/index.ts";
import { matchIn } from "../kinds/tournament.ts";
import type { Example, Session } from "../model/session.ts";

export type Match = NonNullable<ReturnType<typeof matchIn>>;

export interface Tournament {
  readonly entrants: readonly string[];
  /** By round. */
  readonly matches: readonly Match[];
  readonly winner: string | null;
}

export interface Guess {
  readonly text: string;
  /** Null for regression. */
  readonly isRight: boolean | null;
}

export interface ExampleReading {
  readonly row: number;
  readonly features: readonly number[];
  readonly truth: string;
  /** In the order of `Scores.members`. */
  readonly guesses: readonly (Guess & { readonly confidence: number | null })[];
  readonly answer: Guess;
}

/** All from one session, so that they are of the same models. */
export interface Scores {
  readonly atUs: number;
  readonly members: readonly { readonly name: string; readonly score: number }[];
  /** Null until an ensemble has completed. */
  readonly ensemble: number | null;
}

export interface Contest {
  readonly tournament: Tournament | null;
  readonly scores: Scores | null;
  readonly examples: readonly ExampleReading[];
  /** Of the two sessions: "running", or the way in which one of them ended without a result. */
  readonly status: "running" | "failed" | "timeout" | "cancelled" | null;
}

const FEATURES_SHOWN = 64;

export function contestOf(sessions: readonly Session[], check: Dataset): Contest {
  const [tournament, ensemble] = ["tournament", "ensemble"].map((wanted) =>
    sessions.findLast(({ kind }) => kind === wanted),
  );
  const [won, combined] = [tournament, ensemble].map((one) =>
    one?.outcome?.status === "completed" ? one.outcome.result : undefined,
  );
  const [scored, session] = combined === undefined ? [won, tournament] : [combined, ensemble];
  const statuses = [tournament, ensemble].flatMap((one) =>
    one === undefined ? [] : (one.outcome?.status ?? "running"),
  );
  return {
    tournament:
      tournament === undefined
        ? null
        : {
            entrants: tournament.participants.filter(
              (name) => !tournament.steps.some(({ agent, isSkipped }) => isSkipped && agent === name),
            ),
            matches: tournament.steps
              .flatMap((step) => matchIn(step) ?? [])
              .sort((a, b) => a.round - b.round),
            winner: won?.kind === "tournament" ? won.winner : null,
          },
    scores:
      scored && session && "members" in scored
        ? {
            atUs: session.startedUs,
            members: scored.members,
            ensemble: scored === combined ? scored.score : null,
          }
        : null,
    examples:
      combined?.kind === "ensemble" ? (combined.examples ?? []).map((one) => exampleOf(one, check)) : [],
    status: statuses.includes("running")
      ? "running"
      : (statuses.find((status) => status !== "completed") ?? null),
  };
}

function exampleOf({ row, guesses, confidences, answer }: Example, check: Dataset): ExampleReading {
  const { target, targets, labels, featureCount, features } = check;
  const truth = (targets ?? labels)[row] as number;
  const guessOf = (value: number): Guess =>
    target?.kind === "regression"
      ? { text: String(Number((target.mean + target.deviation * value).toPrecision(4))), isRight: null }
      : { text: target?.classes[value] ?? String(value), isRight: value === truth };
  const from = row * featureCount;
  return {
    row,
    features: Array.from(features.subarray(from, from + Math.min(FEATURES_SHOWN, featureCount))),
    truth: guessOf(truth).text,
    guesses: guesses.map((value, i) => ({ ...guessOf(value), confidence: confidences[i] ?? null })),
    answer: guessOf(answer),
  };
}
