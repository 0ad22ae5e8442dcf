/** The replicated state of a search, and what the agents answer in each of its phases. */

import type { Selection } from "./names.ts";
import type { Pipeline } from "./pipeline.ts";

export type Settings = { readonly selection: Selection; readonly rounds: number };

export type Proposal = {
  readonly pipeline: Pipeline;
  /** The round whose result it varies; null for a fresh draw. */
  readonly parentRound: number | null;
  /** The proposer's estimate from a small sample. */
  readonly estimate: number;
  readonly bid: number;
};

export type Reply = { readonly testRowsRead: number } & (
  | ({ readonly kind: "proposal" } & Proposal)
  /** For each shortlisted candidate. */
  | { readonly kind: "ballot"; readonly scores: readonly number[] }
  | { readonly kind: "result"; readonly score: number }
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

export function winnerOf(round: Round | undefined): Candidate | undefined {
  return round?.candidates[round.winner ?? -1];
}

export function shortlistOf(round: Round | undefined): readonly Candidate[] {
  return round?.candidates.filter(({ points }) => points !== null) ?? [];
}
