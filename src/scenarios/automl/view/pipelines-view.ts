/** The Pipelines page: the search's summary, its selected pipelines, and its best validation error over time. */

import { featureSample } from "#mabeam/platform/index.ts";
import { readRounds } from "#mabeam/rounds/index.ts";
import type { ModelReport } from "#ml/scoring/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { shownSamples, timeOf } from "#worker/views/scenario-series.ts";
import { manifest } from "../manifest.ts";
import { AUTOML } from "../model/names.ts";
import { FAMILIES, type Pipeline } from "../model/pipeline.ts";
import { type Search, winnerOf } from "../model/search.ts";
import { type SearchSummary, summarizeSearch } from "../readings.ts";
import { readPipelineReport, withReportedScore } from "../report.ts";

/** The pipeline that a round selected. */
export interface Selected {
  readonly round: number;
  readonly parentRound: number | null;
  readonly pipeline: Pipeline;
  readonly model: string;
  /** Null while it is being trained. */
  readonly score: number | null;
}

export interface PipelinesData {
  readonly selected: readonly Selected[];
  readonly search: SearchSummary;
  /** On a table, once the search rests. */
  readonly report: ModelReport | null;
  readonly timeS: readonly number[];
  /** In percent, or 1 − R². */
  readonly error: readonly (number | null)[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios, and while no Raft server is running. */
    readonly pipelines: { readonly data: PipelinesData | null };
  }
}

function selectedIn(search: Search | undefined): readonly Selected[] {
  return (search?.rounds ?? []).flatMap((one, i) => {
    const winner = winnerOf(one);
    if (winner === undefined) return [];
    const { parentRound, pipeline } = winner;
    return { round: i + 1, parentRound, pipeline, model: FAMILIES[pipeline.family].title, score: one.score };
  });
}

export function createPipelinesView(): LiveView<"pipelines"> {
  return {
    name: "pipelines",
    render({ world, samples }) {
      const search = summarizeSearch(world.nodes);
      if (search === null) return { data: null };
      const shown = shownSamples(samples);
      const error = shown.map(({ custom }) => {
        const score = featureSample<number | null>(custom, manifest.id);
        return score === null
          ? null
          : Math.round(1_000 * (1 - score)) / (search.metric === "r2" ? 1_000 : 10);
      });
      const selected = selectedIn(readRounds<Search>(world.nodes, AUTOML).agreed?.value);
      const isResting = search.phase === "wait" || search.phase === "done";
      const report = isResting ? readPipelineReport(world.nodes, world) : undefined;
      return {
        data: {
          search: withReportedScore(search, report),
          report: report ?? null,
          selected,
          timeS: timeOf(shown),
          error,
        },
      };
    },
  };
}
