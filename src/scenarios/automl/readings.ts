/** The search as the page, the samples and `--summary` show it. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { taskOf } from "#mabeam/platform/index.ts";
import { readRounds } from "#mabeam/rounds/index.ts";
import { type Metric, metricOf } from "#ml/learning/index.ts";
import { AUTOML, type Selection } from "./model/names.ts";
import { describePipeline, fullSplitOf } from "./model/pipeline.ts";
import { bestRandomOf, type Phase, phaseOf, resultsOf, type Search, type Settings } from "./model/search.ts";
import { getSplit, type Split } from "./model/splits.ts";

export interface CandidateReading {
  readonly agent: string;
  readonly pipeline: string;
  /** The round whose result it varies. */
  readonly parentRound: number | null;
  readonly estimate: number;
  /** Borda points or the bid; null off the shortlist. */
  readonly support: number | null;
  readonly isSelected: boolean;
}

export interface RoundReading {
  readonly round: number;
  readonly selection: Selection;
  readonly validationScore: number | null;
  /** Null in a vote. */
  readonly price: number | null;
  readonly candidates: readonly CandidateReading[];
}

/** The field names are a public format. Scores are accuracies or R², from 0 to 1. */
export interface SearchSummary {
  /** The model that an export writes now, with its test score once there is one. Null before the first pipeline. */
  readonly exported: {
    readonly pipeline: string;
    readonly split: "validation" | "test";
    /** Unlike the other scores, its R² may be negative. */
    readonly score: number;
    /** It is fitted on a random sample, if `trainingRows` is below `availableRows`. */
    readonly trainingRows: number;
    readonly availableRows: number;
  } | null;
  readonly phase: Phase;
  readonly metric: Metric;
  readonly best: {
    readonly round: number;
    readonly pipeline: string;
    readonly validationScore: number;
  } | null;
  /** Null until the last round is over. */
  readonly testScore: number | null;
  /** With `randomBaseline`. The search has made as many fits. */
  readonly randomSearch?: {
    readonly fits: number;
    readonly pipeline: string;
    readonly validationScore: number;
    readonly testScore: number | null;
  };
  readonly rows: Readonly<Record<Split, number>>;
  readonly settings: Settings;
  readonly coordinator: string | null;
  readonly isStalled: boolean;
  readonly rounds: readonly RoundReading[];
}

export function readBestScore(nodes: readonly Node[]): number | null {
  const search = readRounds<Search>(nodes, AUTOML).agreed?.value;
  return (search && resultsOf(search)[0]?.score) ?? null;
}

function randomSearchOf(search: Search): Pick<SearchSummary, "randomSearch"> {
  const best = bestRandomOf(search);
  if (best === undefined) return {};
  const fits = search.rounds.reduce(
    (sum, { random }) => sum + (random?.score == null ? 0 : random.fits + 1),
    0,
  );
  const pipeline = describePipeline(best.pipeline);
  return {
    randomSearch: { fits, pipeline, validationScore: best.score, testScore: search.randomTestScore ?? null },
  };
}

/** Null while no Raft server is running. */
export function summarizeSearch(nodes: readonly Node[]): SearchSummary | null {
  const { agreed, coordinator, isStalled } = readRounds<Search, Settings>(nodes, AUTOML);
  if (agreed === undefined) return null;
  const { value: search, settings } = agreed;
  const [best] = resultsOf(search);
  const split = (name: Split) => getSplit(nodes[0] as Node, name);
  return {
    exported: best
      ? {
          pipeline: describePipeline(best.pipeline),
          split: search.testScore === null ? "validation" : "test",
          score: search.testScore ?? best.score,
          trainingRows: getSplit(nodes[0] as Node, fullSplitOf(best.pipeline)).rows,
          availableRows: taskOf(nodes[0]).train.rows,
        }
      : null,
    phase: phaseOf(search, settings),
    metric: metricOf(split("train")),
    best: best
      ? { round: best.round, pipeline: describePipeline(best.pipeline), validationScore: best.score }
      : null,
    testScore: search.testScore,
    ...randomSearchOf(search),
    rows: { train: split("train").rows, validation: split("validation").rows, test: split("test").rows },
    settings,
    coordinator,
    isStalled,
    rounds: search.rounds.map(({ selection, candidates, winner, price, score }, i) => ({
      round: i + 1,
      selection,
      validationScore: score,
      price: selection === "auction" ? price : null,
      candidates: candidates.map(({ agent, pipeline, parentRound, estimate, bid, points }, place) => ({
        agent,
        pipeline: describePipeline(pipeline),
        parentRound,
        estimate,
        support: selection === "auction" ? bid : winner === null ? null : points,
        isSelected: place === winner,
      })),
    })),
  };
}
