/**
 * How each lesson is measured, apart from all that it says: a worker that measures needs no texts.
 *
 * Invariant: every lesson is here under its id, with its own `measure` (lessons.test.ts).
 */

import type { Lesson } from "../analysis/lessons/lesson.ts";
import { err, ok, type Result } from "../engine/base/index.ts";
import { measureWakeMe } from "../features/alerts/lessons/wake-me-measure.ts";
import { measureFailFast } from "../features/circuit-breaker/lessons/fail-fast-measure.ts";
import { measureStraggler } from "../features/data-parallel/lessons/straggler-measure.ts";
import { measureTrueTests } from "../features/flaky-tests/lessons/true-tests-measure.ts";
import { measureBottleneck } from "../features/load/lessons/bottleneck-measure.ts";
import { measureOverload } from "../features/load/lessons/overload-measure.ts";
import { measureReadElsewhere } from "../features/load/lessons/read-elsewhere-measure.ts";
import { measureLetters } from "../features/logical-clocks/lessons/letters-measure.ts";
import { measureWhoGetsTheGpu } from "../features/market/lessons/who-gets-the-gpu-measure.ts";
import { measureEightAgents } from "../features/parallel-search/lessons/eight-agents-measure.ts";
import { measureGreenForYears } from "../features/raft/lessons/green-for-years-measure.ts";
import { measureSevenTrainers } from "../features/raft/lessons/seven-trainers-measure.ts";
import { measureTwoHalves } from "../features/raft/lessons/two-halves-measure.ts";
import { measureUnusedSetting } from "../features/registry/lessons/unused-setting-measure.ts";
import { measureTuneDigits } from "../features/studies/lessons/tune-digits-measure.ts";
import { measureLetItCrash } from "../features/supervision/lessons/let-it-crash-measure.ts";
import { measureWhoNoticed } from "../features/supervision/lessons/who-noticed-measure.ts";

export type LessonMeasure = Pick<Lesson, "id" | "measure">;

const MEASURES: readonly LessonMeasure[] = [
  { id: "who-noticed", measure: measureWhoNoticed },
  { id: "unused-setting", measure: measureUnusedSetting },
  { id: "bottleneck", measure: measureBottleneck },
  { id: "read-elsewhere", measure: measureReadElsewhere },
  { id: "overload", measure: measureOverload },
  { id: "let-it-crash", measure: measureLetItCrash },
  { id: "two-halves", measure: measureTwoHalves },
  { id: "letters", measure: measureLetters },
  { id: "seven-trainers", measure: measureSevenTrainers },
  { id: "eight-agents", measure: measureEightAgents },
  { id: "who-gets-the-gpu", measure: measureWhoGetsTheGpu },
  { id: "straggler", measure: measureStraggler },
  { id: "fail-fast", measure: measureFailFast },
  { id: "wake-me", measure: measureWakeMe },
  { id: "true-tests", measure: measureTrueTests },
  { id: "green-for-years", measure: measureGreenForYears },
  { id: "tune-digits", measure: measureTuneDigits },
];

export function findMeasure(id: string): Result<LessonMeasure> {
  const found = MEASURES.find((known) => known.id === id);
  if (found !== undefined) return ok(found);
  return err(`there is no lesson "${id}"; there are: ${MEASURES.map((known) => known.id).join(", ")}`);
}
