/** Measures a lesson of the catalog as a pool worker does, and compares its figures with their bands. */

import { expect } from "vitest";
import type { FigureValue, Measured } from "../../../analysis/experiments/order.ts";
import { Run } from "../../../analysis/run/run.ts";
import { loadMeasure } from "../../../catalog/lesson-measures.ts";
import { featureOfLesson } from "../../../catalog/lessons.ts";
import { SCENARIOS } from "../../../catalog/scenarios.ts";
import { scenariosOf, stateFigures } from "../../../teaching/lessons/model/figures.ts";
import { grade } from "../../../teaching/lessons/model/grade.ts";
import type { Figure, Lesson, LessonMeasure, LessonRun } from "../../../teaching/lessons/model/lesson.ts";
import { measureLesson } from "../../../teaching/lessons/model/measure.ts";
import { optionsFor } from "./open-run.ts";

export async function measureOf({ id }: Lesson): Promise<LessonMeasure> {
  const found = await loadMeasure(featureOfLesson(id) ?? "", id);
  if (!found.ok) throw new Error(found.error);
  return found.value;
}

/** `seeds` are the first of the lesson's reference seeds. The bands of means and medians apply only to all of them. */
export async function expectFiguresToHold(lesson: Lesson, seeds: readonly number[]): Promise<void> {
  const measured = await measureAt(lesson, seeds);
  expect(outsideBands(lesson, measured)).toEqual([]);
  const stated = stateFigures(lesson, measured);
  for (const gate of lesson.gates) {
    const value = stated[gate.figure]?.value as FigureValue;
    expect(grade(gate, value, value).isRight, gate.figure).toBe(true);
  }
  if (seeds.length < lesson.seeds.length) return;
  for (const [id, { mean, median = mean }] of Object.entries(lesson.figures)) {
    const value = stated[id]?.value as number;
    if (median !== undefined) expect(isInside(median, value), `${id}: ${value}`).toBe(true);
  }
}

export async function measureAt(lesson: Lesson, seeds: readonly number[]): Promise<readonly Measured[]> {
  const measure = await measureOf(lesson);
  const resources = Object.assign({}, ...scenariosOf(lesson).map((id) => optionsFor(id, 1).resources));
  return seeds.map((seed) => measureLesson(measure, seed, { scenarios: SCENARIOS, resources }));
}

/** One line for each value outside its band. `measured` is in the order of the lesson's seeds. */
function outsideBands(lesson: Lesson, measured: readonly Measured[]): readonly string[] {
  return Object.entries(lesson.figures).flatMap(([id, figure]) =>
    measured.flatMap((figures, i) => {
      const value = figures[id] as FigureValue;
      return isInside(figure, value) ? [] : [`${id}, seed ${lesson.seeds[i]}: ${JSON.stringify(value)}`];
    }),
  );
}

function isInside({ band }: Pick<Figure, "band">, value: FigureValue): boolean {
  if ("is" in band) return JSON.stringify(value) === JSON.stringify(band.is);
  const [low, high] = band;
  const numbers = (Array.isArray(value) ? value : [value]) as readonly number[];
  return numbers.length > 0 && numbers.every((one) => one >= low && one <= high);
}

export function play({
  scenario,
  seed,
  parameters = {},
  inputs = [],
  defects = [],
  untilUs,
}: LessonRun): Run {
  const run = new Run({ ...optionsFor(scenario, seed, parameters), inputs, defects });
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  return run;
}
