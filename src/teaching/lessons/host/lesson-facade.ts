/** What the page needs for lessons: their text, the grading of predictions, and measurement in pool workers. */

import type { LessonOutcome, Measured } from "../../../analysis/experiments/order.ts";
import { featureOfLesson, LESSONS } from "../../../catalog/lessons.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "../../../host/experiment-pool.ts";
import type { Reply } from "../../../host/protocol.ts";
import { startExperimentWorker } from "../../../host/start-experiment-worker.ts";
import { isOverSeeds, type Stated, scenariosOf, stateFigures } from "../model/figures.ts";
import { grade, misconceptionBehind } from "../model/grade.ts";
import type { Lesson } from "../model/lesson.ts";

/** A lesson's metrics while seeds are being measured, with the confidence interval so far. */
export interface LessonMeasurement {
  readonly done: number;
  readonly of: number;
  /** Null until the lesson's own seed has been measured. */
  readonly figures: Readonly<Record<string, Stated>> | null;
}

export interface LessonFacade {
  readonly lessons: readonly Lesson[];
  readonly grade: typeof grade;
  readonly misconceptionBehind: typeof misconceptionBehind;
  /** Measures the lesson's metrics, over all its seeds if any metric is a mean. */
  measure(lesson: Lesson, onProgress: (progress: LessonMeasurement) => void): Promise<Reply>;
  /** Stops the workers. */
  rest(): void;
}

function lessonFacadeOver(pool: ExperimentPool): LessonFacade {
  return {
    lessons: LESSONS,
    grade,
    misconceptionBehind,
    async measure(lesson, onProgress) {
      const isMean = Object.values(lesson.figures).some(isOverSeeds);
      const seeds = isMean ? lesson.seeds : lesson.seeds.slice(0, 1);
      const feature = featureOfLesson(lesson.id) ?? "";
      const scenarios = scenariosOf(lesson);
      const needed = Object.keys(lesson.figures);
      const measured: (Measured | undefined)[] = seeds.map(() => undefined);
      const replies = await Promise.all(
        seeds.map(async (seed, i): Promise<Reply> => {
          const reply = await pool.run({
            kind: "lesson",
            feature,
            lesson: lesson.id,
            scenarios,
            seed,
            figures: needed,
          });
          if (!reply.ok) return reply;
          measured[i] = (reply.value as LessonOutcome).figures;
          const known = measured.filter((figures) => figures !== undefined);
          const figures = measured[0] === undefined ? null : stateFigures(lesson, known);
          onProgress({ done: known.length, of: seeds.length, figures });
          return { ok: true, value: null };
        }),
      );
      return replies.find((reply) => !reply.ok) ?? { ok: true, value: null };
    },
    rest: () => pool.rest(),
  };
}

export function lessonFacadeHere(): LessonFacade {
  const size = poolSizeFor(navigator.hardwareConcurrency ?? 1);
  return lessonFacadeOver(createExperimentPool(startExperimentWorker, size));
}
