/** The replicated state of a search, and what the agents answer in each of its phases. */

import { ROUNDS_MAX, type Selection } from "./names.ts";
import type { Pipeline } from "./pipeline.ts";

export type Settings = {
  readonly selection: Selection;
  readonly rounds: number;
  /** Absent if the test follows the last round by itself. */
  readonly test?: "held" | "requested";
  /** The round whose pipeline a user wants varied in one further round, and the time of that request, which identifies it. */
  readonly varyRound?: number;
  readonly varyRequestUs?: number;
};

/** A random pipeline of the baseline, with its score on a sample. */
export type Draw = { readonly pipeline: Pipeline; readonly estimate: number };

/** Random search gets a fit for each fit of the search. Its best estimate of a round gets the full fit. */
export type RandomRound = Draw & { readonly fits: number; readonly score: number | null };

export type Proposal = {
  readonly pipeline: Pipeline;
  /** The round whose result it varies; null for a fresh draw. */
  readonly parentRound: number | null;
  /** The proposer's estimate from a small sample. */
  readonly estimate: number;
  readonly bid: number;
};

export type Reply = { readonly testRowsRead: number; readonly draws?: readonly Draw[] } & (
  | ({ readonly kind: "proposal"; readonly varyRequestUs?: number } & Proposal)
  /** For each shortlisted candidate. */
  | { readonly kind: "ballot"; readonly scores: readonly number[] }
  | { readonly kind: "result"; readonly score: number; readonly randomScore?: number }
  /** The agent cannot afford the full fit. */
  | { readonly kind: "declined" }
);

export type Candidate = Proposal & {
  readonly agent: string;
  /** Borda points; null unless it is on the shortlist of a vote. */
  readonly points: number | null;
};

export type Round = {
  readonly selection: Selection;
  /** Best estimate first. */
  readonly candidates: readonly Candidate[];
  /** Index of the selected candidate; null during the vote. */
  readonly winner: number | null;
  /** In an auction, the second-highest bid. */
  readonly price: number;
  /** Of the winner, fitted on all training rows and scored on all validation rows; null until then. */
  readonly score: number | null;
  /** With `randomBaseline`. */
  readonly random?: RandomRound;
};

export type Search = {
  readonly phase: "propose" | "vote" | "train" | "test" | "done";
  readonly rounds: readonly Round[];
  /** Of the agents that have taken part in an auction. */
  readonly credits: { readonly [agent: string]: number };
  /** Over all measurements that the search has used. */
  readonly testRowsRead: number;
  readonly testScore: number | null;
  /** The agents that have declined to train the current winner; absent for none. */
  readonly declinedBy?: readonly string[];
  /** The newest request to vary a pipeline that a round has served. */
  readonly varyRequestUs?: number;
  readonly randomTestScore?: number;
};

export const INITIAL_CREDITS = 100;

export interface Result {
  /** From 1. */
  readonly round: number;
  readonly pipeline: Pipeline;
  readonly score: number;
}

/** The trained pipelines, best first; of equals, the earlier. */
export function resultsOf({ rounds }: Search): readonly Result[] {
  return rounds
    .flatMap((round, i) => {
      const { pipeline } = winnerOf(round) ?? {};
      return pipeline === undefined || round.score === null
        ? []
        : { round: i + 1, pipeline, score: round.score };
    })
    .sort((a, b) => b.score - a.score);
}

/** The best pipeline of the random search so far. */
export function bestRandomOf({ rounds }: Search): Omit<Result, "round"> | undefined {
  return rounds
    .flatMap(({ random }) =>
      random?.score == null ? [] : { pipeline: random.pipeline, score: random.score },
    )
    .sort((a, b) => b.score - a.score)[0];
}

/** The round whose pipeline a user has asked to vary, until a round has done so. */
export function requestedParent(search: Search, { varyRound, varyRequestUs }: Settings): number | undefined {
  return varyRequestUs === search.varyRequestUs || search.rounds.length >= ROUNDS_MAX ? undefined : varyRound;
}

export type Phase = Search["phase"] | "wait";

/** Between rounds, a search whose test is held waits for more rounds or for the request to test. */
export function phaseOf(search: Search, settings: Settings): Phase {
  if (search.phase !== "propose" || settings.test === undefined || search.rounds.length === 0)
    return search.phase;
  if (settings.test === "requested") return "test";
  return hasRoundsLeft(search, settings) ? "propose" : "wait";
}

export function hasRoundsLeft(search: Search, settings: Settings): boolean {
  return search.rounds.length < settings.rounds || requestedParent(search, settings) !== undefined;
}

export function winnerOf(round: Round | undefined): Candidate | undefined {
  return round?.candidates[round.winner ?? -1];
}

export function shortlistOf(round: Round | undefined): readonly Candidate[] {
  return round?.candidates.filter(({ points }) => points !== null) ?? [];
}
