/**
 * Measures a lesson: runs what its `measure` asks for and hands back its figures; and what many seeds say together.
 *
 * Invariant: a figure is a function of lesson and seed. A run in which an invariant breaks measures nothing, unless it was
 * hunted for.
 */

import { assert, ensure } from "../../engine/base/index.ts";
import { type Interval, meanInterval } from "../../engine/numeric/index.ts";
import type { Resources, Scenario } from "../../engine/world/scenario.ts";
import { medianInterval } from "../experiments/median.ts";
import { runOptionsOf } from "../experiments/open-order.ts";
import { searchSerially, shrinkSerially } from "../experiments/seed-search-alone.ts";
import { Run } from "../run/run.ts";
import type { Figure, FigureValue, Lesson, Measured, OpenRun, SearchSeeds } from "./lesson.ts";

/** The scenarios a lesson runs, to be measured or to be looked at. */
export function scenariosOf({ run, misconceptions, variations }: Lesson): readonly string[] {
  const runs = [run, ...misconceptions.map((one) => one.counterExample), ...variations.map((one) => one.run)];
  return [...new Set(runs.map(({ scenario }) => scenario))];
}

/** The scenarios that a lesson runs, and their data files. */
export interface LessonMaterial {
  readonly scenarios: readonly Scenario[];
  readonly resources: Resources;
}

export function measureLesson(
  lesson: Pick<Lesson, "id" | "measure">,
  seed: number,
  material: LessonMaterial,
): Measured {
  const runs: Run[] = [];
  const open: OpenRun = ({ scenario, parameters = {}, inputs = [], defects = [] }) => {
    const options = runOptionsOf(
      scenarioIn(material, scenario),
      { scenario, seed, parameters, defects },
      material.resources,
    );
    assert(options.ok, `the lesson ${lesson.id} cannot be run: ${options.ok ? "" : options.error}`);
    const run = new Run({ ...options.value, inputs });
    runs.push(run);
    return run;
  };
  const figures = lesson.measure(open, searchesFrom(seed, material));
  for (const { checks } of runs) {
    const text = checks.firstViolation?.text;
    assert(text === undefined, `lesson ${lesson.id}, seed ${seed}: an invariant is broken: ${text}`);
  }
  return figures;
}

function scenarioIn({ scenarios }: LessonMaterial, id: string): Scenario {
  return ensure(
    scenarios.find((known) => known.id === id),
    `the scenario ${id} is not among those of the lesson`,
  );
}

/** What a line of one of the scenario's charts shows at the last whole second. */
export function lineOf(run: Run, chart: string, line: string): number {
  const { charts } = ensure(run.samples.at(-1), "a run has a sample from its start on");
  return charts[chart]?.[line] ?? 0;
}

function searchesFrom(first: number, material: LessonMaterial): SearchSeeds {
  const { resources } = material;
  return ({ scenario, defect, checker, strikes, count }) => {
    const order = { scenario, defects: [defect], parameters: {} };
    const base = scenarioIn(material, scenario);
    const { seeds, found } = searchSerially(base, { ...order, strikes, first, count, checker }, resources);
    if (found === null) return { seeds, found };
    return {
      seeds,
      found: { inputs: found.inputs.length, shrink: () => shrinkSerially(base, order, found, resources) },
    };
  };
}

/** A figure as the lesson states it. */
export interface Stated {
  readonly value: FigureValue;
  /** Where it is a mean over seeds. */
  readonly interval: Interval | null;
}

/** What is stated after these seeds have been measured, the lesson's own first. */
export function stateFigures(
  lesson: Lesson,
  measured: readonly Measured[],
): Readonly<Record<string, Stated>> {
  const own = ensure(measured[0], "at least one seed has been measured");
  const stated: Record<string, Stated> = {};
  for (const [id, figure] of Object.entries(lesson.figures)) {
    const value = ensure(own[id], `lesson ${lesson.id} does not measure its figure "${id}"`);
    const interval = isOverSeeds(figure)
      ? intervalOf(
          figure,
          measured.map((one) => Number(one[id])),
        )
      : null;
    stated[id] = { value: interval?.estimate ?? value, interval };
  }
  return stated;
}

/** Whether a figure is stated over many seeds. */
export function isOverSeeds({ mean, median }: Figure): boolean {
  return mean !== undefined || median !== undefined;
}

function intervalOf({ median }: Figure, values: readonly number[]): Interval {
  if (median === undefined) return meanInterval(values);
  const { count, median: estimate, low, high } = medianInterval(values);
  return { count, estimate, low: low ?? Number.NEGATIVE_INFINITY, high: high ?? Number.POSITIVE_INFINITY };
}
