/**
 * The baselines of a run on a user's table, and the report on its model. A host provides the scorer together with the
 * table reader, so that other runs do not load it.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { Dataset, TrainedModel } from "#ml/learning/index.ts";
import type { ModelReport, ReportSubject, TABLE_SCORER, TableBaselines } from "#ml/scoring/index.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import { taskOf } from "../setup/task.ts";

declare module "#ml/learning/trained-model.ts" {
  interface TrainedModel {
    /** Present if its source knows better rows to score it on than the task's validation rows. */
    readonly report?: () => ModelReport | undefined;
  }
}

let provided: typeof TABLE_SCORER | undefined;

export function provideTableScorer(scorer: typeof TABLE_SCORER): void {
  provided = scorer;
}

/** On the validation rows. Undefined for the digits. */
export function readBaselines(nodes: readonly Node[]): TableBaselines | undefined {
  const { train, heldOut, preprocessing } = taskOf(nodes[0]);
  return preprocessing && provided?.baselinesOf({ train, heldOut, preprocessing });
}

/** For a model that takes the task's inputs, on the validation rows unless others are given. Undefined for the digits. */
export function readReport(
  nodes: readonly Node[],
  subject: ReportSubject,
  rows?: Dataset,
): ModelReport | undefined {
  const { train, heldOut, preprocessing, notes = [] } = taskOf(nodes[0]);
  const noted = { ...subject, notes: [...notes, ...subject.notes] };
  return preprocessing && provided?.reportOn({ train, heldOut: rows ?? heldOut, preprocessing }, noted);
}

function reportOn(nodes: readonly Node[], model: TrainedModel): ModelReport | undefined {
  if (model.report !== undefined) return model.report();
  const { layers, classScores, source, frameTask } = model;
  // A model of a frame may have been fitted on the task's validation rows.
  if (frameTask !== undefined) return undefined;
  return readReport(nodes, { layers, classScores, model: source, split: "validation", notes: [] });
}

/** On a table, its summary gains `report`: on the model that an export writes, or null while there is none. */
export function withReport(scenario: Scenario): Scenario {
  return {
    ...scenario,
    summarize(nodes, given) {
      const summary = scenario.summarize?.(nodes, given) as object;
      if (!(given.parameters as PlatformParameters).data) return summary;
      const model = scenario.trainedModel?.(nodes, given);
      return { report: (model?.ok && reportOn(nodes, model.value)) || null, ...summary };
    },
  };
}
