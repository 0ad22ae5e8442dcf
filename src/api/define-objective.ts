/** Public API: a function to optimise over a search space. */

import { type Problem, studyOf } from "#catalog/builders/study.ts";
import { checkSpace, type Point, type Space } from "#ml/samplers/index.ts";
import { refuseUnknown } from "./arguments.ts";
import type { Scenario } from "./define-scenario.ts";

type ValueOf<P> =
  | (P extends { readonly choices: readonly (infer Choice)[] } ? Choice : number)
  | (P extends { readonly when: object } ? undefined : never);

type PointIn<S extends Space> = { readonly [P in S[number] as P["name"]]: ValueOf<P> };

interface ObjectiveDefinition<S extends Space> {
  /** Its name in reports. */
  readonly id: string;
  /** Up to 1,000 parameters. One with `when` exists only where the earlier parameters that it names have one of those values. */
  readonly space: S;
  /** Default "minimize". */
  readonly direction?: "minimize" | "maximize";
  /** The best possible value, if known. With it, `mabeam optimise --json` also reports regret. */
  readonly optimum?: number;
  /** Evaluates one point. It must be a pure function. NaN or an infinity fails the trial, and the search goes on. */
  readonly value: (point: PointIn<S>) => number;
}

/** A [scenario](#scenario) that runs a study of one objective. Its own members are internal. */
export interface ObjectiveScenario extends Scenario {
  readonly problem: Problem;
}

/**
 * Defines an objective for `mabeam optimise --objective FILE.ts`. The result is also a scenario: a study whose workers
 * evaluate the objective on a simulated cluster, with the parameters `sampler`, `trials` and `workers`.
 *
 * @example
 * const parabola = defineObjective({
 *   id: "parabola",
 *   space: [{ name: "x", type: "float", low: -5, high: 5 }],
 *   value: ({ x }) => (x - 2) * (x - 2),
 * });
 * (await runScenario(parabola, { until: "2s", parameters: { sampler: "random" } })).scenario; // => "objective"
 */
export function defineObjective<const S extends Space>(
  definition: ObjectiveDefinition<S>,
): ObjectiveScenario {
  refuseUnknown("defineObjective", definition, ["id", "space", "direction", "optimum", "value"]);
  const { id, space, direction = "minimize", optimum } = definition;
  if (typeof id !== "string" || typeof definition.value !== "function")
    throw new Error("defineObjective needs an id and a value function");
  if (!Array.isArray(space) || space.length === 0)
    throw new Error("the space of an objective is an array of one or more parameters");
  if (direction !== "minimize" && direction !== "maximize")
    throw new Error(`direction must be "minimize" or "maximize"; got ${String(direction)}`);
  if (optimum !== undefined && !Number.isFinite(optimum))
    throw new Error(`optimum must be a finite number; got ${String(optimum)}`);
  checkSpace(space);
  const value = (point: Point): number => {
    const result = definition.value(point as PointIn<S>);
    if (typeof result === "number") return result;
    throw new Error(`${id} must return a number; got ${String(result)} for ${JSON.stringify(point)}`);
  };
  const problem = { id, space, direction, optimum, value };
  return { ...studyOf(problem), title: `Optimising ${id}`, problem };
}
