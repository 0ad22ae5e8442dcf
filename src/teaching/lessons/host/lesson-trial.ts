/** Measures a lesson at one seed in a pool worker. Loaded with the first such request. */

import type { LessonOrder, LessonOutcome } from "../../../analysis/experiments/order.ts";
import { loadMeasure } from "../../../catalog/lesson-measures.ts";
import { loadScenario } from "../../../catalog/load-scenario.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import type { Reply } from "../../../host/protocol.ts";
import { measureLesson } from "../model/measure.ts";

export async function measureOrder(
  { feature, lesson: id, scenarios, seed, figures }: LessonOrder,
  load: (name: string) => Promise<Uint8Array>,
): Promise<Reply<LessonOutcome>> {
  const lesson = await loadMeasure(feature, id);
  if (!lesson.ok) return lesson;
  const resources: Record<string, Uint8Array> = {};
  const loaded: Scenario[] = [];
  for (const name of scenarios) {
    const scenario = await loadScenario(name);
    if (!scenario.ok) return scenario;
    loaded.push(scenario.value);
    for (const file of scenario.value.resources) resources[file] = await load(file);
  }
  return {
    ok: true,
    value: {
      kind: "lesson",
      seed,
      figures: measureLesson(lesson.value, seed, { scenarios: loaded, resources }, figures),
    },
  };
}
