/** The report on the pipeline that an export writes. It reads the test rows only after the search has. */

import type { Node } from "#beam/kernel/index.ts";
import type { SummaryInput } from "#beam/world/scenario.ts";
import { type PlatformParameters, readReport } from "#mabeam/platform/index.ts";
import type { Dataset, ReadTrainedModel } from "#ml/learning/index.ts";
import type { ModelReport } from "#ml/scoring/index.ts";
import { getSplit } from "./model/splits.ts";
import { type SearchSummary, summarizeSearch } from "./readings.ts";
import { readBestPipeline } from "./trained-model.ts";

/** The last report on some held-out rows. One costs a fit, and the page asks in every frame. */
const kept = new WeakMap<Dataset, { readonly key: string; readonly report: ModelReport | undefined }>();

/** Undefined for the digits, and before the first pipeline. */
export function readPipelineReport(nodes: readonly Node[], given: SummaryInput): ModelReport | undefined {
  const search = (given.parameters as PlatformParameters).data ? summarizeSearch(nodes) : null;
  if (!search?.exported) return undefined;
  const { pipeline, split, trainingRows, availableRows } = search.exported;
  const [rows, key] = [getSplit(nodes[0] as Node, split), JSON.stringify([search.best, search.exported])];
  const last = kept.get(rows);
  if (last?.key === key) return last.report;
  const fitted = readBestPipeline(nodes, given);
  const sampled = `The pipeline is fitted on a random sample of ${trainingRows} of the ${availableRows} training rows.`;
  const subject = {
    model: `the pipeline ${pipeline}`,
    split,
    notes: trainingRows < availableRows ? [sampled] : [],
  };
  const report = fitted.ok ? readReport(nodes, { ...fitted.value, ...subject }, rows) : undefined;
  kept.set(rows, { key, report });
  return report;
}

export const readReportedPipeline: ReadTrainedModel = (nodes, given) => {
  const fitted = readBestPipeline(nodes, given);
  return fitted.ok
    ? { ...fitted, value: { ...fitted.value, report: () => readPipelineReport(nodes, given) } }
    : fitted;
};

/** The search's own R² stops at 0; the headline's does not. */
export function withReportedScore(search: SearchSummary, report: ModelReport | undefined): SearchSummary {
  const { exported } = search;
  return exported?.score === 0 && report
    ? { ...search, exported: { ...exported, score: report.score.value } }
    : search;
}
