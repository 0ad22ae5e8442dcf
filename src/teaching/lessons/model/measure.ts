/**
 * Measures a lesson's figures at one seed.
 *
 * Invariant: a figure is a function of lesson and seed. A run that violates an invariant fails the measurement, unless
 * a seed search was looking for that violation.
 */

import { runOptionsOf } from "../../../analysis/experiments/open-order.ts";
import type { Measured } from "../../../analysis/experiments/order.ts";
import { searchSerially, shrinkSerially } from "../../../analysis/experiments/seed-search-alone.ts";
import { Run } from "../../../analysis/run/run.ts";
import { assert, ensure } from "../../../engine/base/index.ts";
import type { Resources, Scenario } from "../../../engine/world/scenario.ts";
import type { LessonMeasure, OpenRun, SearchSeeds } from "./lesson.ts";

/** The scenarios that a lesson runs, and their data files. */
export interface LessonMaterial {
  readonly scenarios: readonly Scenario[];
  readonly resources: Resources;
}

export function measureLesson(
  lesson: LessonMeasure,
  seed: number,
  material: LessonMaterial,
  needed?: readonly string[],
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
  const figures = lesson.measure(open, searchesFrom(seed, material), needed);
  for (const { checks } of runs) {
    const text = checks.firstViolation?.text;
    assert(text === undefined, `lesson ${lesson.id}, seed ${seed}: an invariant is violated: ${text}`);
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
  return ({ scenario, seededBug, checker, strikes, count }) => {
    const order = { scenario, defects: [seededBug], parameters: {} };
    const base = scenarioIn(material, scenario);
    const { seeds, found } = searchSerially(base, { ...order, strikes, first, count, checker }, resources);
    if (found === null) return { seeds, found };
    return {
      seeds,
      found: { inputs: found.inputs.length, shrink: () => shrinkSerially(base, order, found, resources) },
    };
  };
}
