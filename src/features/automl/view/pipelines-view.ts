/** The Pipelines page: the search's summary, and its best validation error over time. */

import type { LiveView } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample } from "../../../platform/cluster/index.ts";
import { manifest } from "../manifest.ts";
import { type SearchSummary, summarizeSearch } from "../readings.ts";

export interface PipelinesData {
  readonly search: SearchSummary;
  readonly timeS: readonly number[];
  /** In percent, or 1 − R². */
  readonly error: readonly (number | null)[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios, and while no Raft server is running. */
    readonly pipelines: { readonly data: PipelinesData | null };
  }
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
      return { data: { search, timeS: timeOf(shown), error } };
    },
  };
}
