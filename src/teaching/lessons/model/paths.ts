/** Topic paths through the curriculum. A lesson names those it belongs to, and may define a path of its own. */

import type { Lesson, LessonPath } from "./lesson.ts";

export const OTP_PATH: LessonPath = { position: 10, title: { en: "OTP", de: "OTP" } };
export const DISTRIBUTED_SYSTEMS_PATH: LessonPath = {
  position: 20,
  title: { en: "Distributed systems", de: "Verteilte Systeme" },
};
export const LEARNING_AGENTS_PATH: LessonPath = {
  position: 30,
  title: { en: "Learning agents", de: "Lernende Agenten" },
};
export const OPERATIONS_PATH: LessonPath = { position: 40, title: { en: "Operations", de: "Betrieb" } };
export const ONE_CLASS_PATH: LessonPath = {
  position: 50,
  title: { en: "A 90-minute class", de: "Eine Doppelstunde" },
};

/** The paths that these lessons name, sorted by position, each with its lessons in the given order. */
export function pathsOf(
  lessons: readonly Lesson[],
): readonly (LessonPath & { readonly lessons: readonly Lesson[] })[] {
  return [...new Set(lessons.flatMap(({ paths = [] }) => paths))]
    .sort((a, b) => a.position - b.position)
    .map((path) => ({ ...path, lessons: lessons.filter(({ paths }) => paths?.includes(path)) }));
}
