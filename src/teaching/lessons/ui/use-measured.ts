/** Has pool workers measure the figures of the open lesson. */
import { useEffect, useState } from "react";
import type { LessonFacade, LessonMeasurement } from "../host/lesson-facade.ts";
import type { Lesson } from "../model/lesson.ts";

export type GradeOf = LessonFacade["grade"];

export interface Measurement extends LessonMeasurement {
  readonly error: string | null;
}

const NOTHING_YET: Measurement = { done: 0, of: 1, figures: null, error: null };
/** Kept for the life of the page: a lesson measures the same figures each time. */
const complete = new Map<string, Measurement>();

/** Begins when the lesson runs, so that the answer is there when the run ends. */
export function useMeasured(facade: LessonFacade, lesson: Lesson, isWanted: boolean): Measurement {
  const [state, setState] = useState(NOTHING_YET);
  // A chapter asks for only one of the figures.
  const key = [lesson.id, ...Object.keys(lesson.figures)].join();
  const known = complete.get(key);
  const isNeeded = isWanted && known === undefined;
  useEffect(() => {
    if (!isNeeded) return undefined;
    let isCurrent = true;
    setState(NOTHING_YET);
    const show = (progress: LessonMeasurement): void => {
      const measurement = { ...progress, error: null };
      if (progress.done === progress.of) complete.set(key, measurement);
      if (isCurrent) setState(measurement);
    };
    void facade.measure(lesson, show).then((reply) => {
      if (isCurrent && !reply.ok) setState((before) => ({ ...before, error: reply.error }));
    });
    return () => {
      isCurrent = false;
      facade.rest();
    };
  }, [facade, lesson, key, isNeeded]);
  return known ?? state;
}
