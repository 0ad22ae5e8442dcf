/** Finds the lessons to offer first. */
import type { Lesson } from "../model/lesson.ts";

/** Those that run the open scenario, then those about the last intervention. */
export function relatedLessons(
  lessons: readonly Lesson[],
  scenario: string | null | undefined,
  lastAction: Lesson["after"][number] | null | undefined,
): readonly Lesson[] {
  const ofScenario = lessons.filter(({ run }) => run.scenario === scenario);
  const ofAction = lessons.filter(({ after }) => lastAction != null && after.includes(lastAction));
  return [...new Set([...ofScenario, ...ofAction])];
}
