/** Loads the simulation code of a lesson on demand: one feature's measures, and no lesson text. */

import { err, ok, type Result } from "../engine/base/index.ts";
import { loadCode } from "../host/load-code.ts";
import type { LessonMeasure } from "../teaching/lessons/model/lesson.ts";
import { MEASURE_LOADERS } from "./generated/lesson-measures.ts";

export async function loadMeasure(feature: string, id: string): Promise<Result<LessonMeasure>> {
  const found = (await loadCode(async () => MEASURE_LOADERS[feature]?.()))?.find((known) => known.id === id);
  return found === undefined ? err(`there is no lesson "${id}" in the feature "${feature}"`) : ok(found);
}
