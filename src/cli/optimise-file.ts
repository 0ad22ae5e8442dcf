/** `optimise --objective FILE.ts`: the samplers on a user's objective, whose optimum may be unknown. */

import type { ObjectiveScenario } from "#api/define-objective.ts";
import { note } from "#api/node/subcommand.ts";
import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { quantiles } from "#beam/numeric/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { Objective, Point } from "#ml/samplers/index.ts";
import { isPython } from "#worker/user-code.ts";
import { scenarioOfFile } from "./code-file.ts";
import type { SamplerResult, SearchResult } from "./optimise-search.ts";

/** The problem as a minimisation with the optimum 0, so that the regret of a search is its best value. */
export interface OwnObjective extends Objective {
  readonly problem: ObjectiveScenario["problem"];
  readonly sign: 1 | -1;
}

interface Plan {
  readonly objective: OwnObjective;
  readonly results: readonly SamplerResult[];
  readonly trials: number;
  readonly seeds: number;
}

/** After each trial, [q25, median, q75] over the seeds that have a complete trial by then; nulls while none has. */
type Curve = readonly (readonly (number | null)[])[];

/**
 * For a file of yours, `mabeam optimise --json` gives these fields for each sampler. A curve has `[q25, median, q75]`
 * after each trial, over the seeds that have a complete trial by then, and nulls while none has.
 *
 * @format Trials
 */
interface Outcome {
  /** The best value so far. */
  readonly value: Curve;
  /** The same as the distance to the optimum, where that is known. */
  readonly regret?: Curve;
  readonly best: { readonly value: number; readonly point: Point; readonly seed: number };
  /** The number of failed trials in all its searches. */
  readonly failed: number;
}

export async function ownObjective(path: string): Promise<Result<OwnObjective>> {
  const scenario = await scenarioOfFile([path]);
  if (!scenario.ok) return scenario;
  const objective = objectiveOfScenario(scenario.value);
  const needed = isPython(path)
    ? "define objective(point, state)"
    : "end with export default defineObjective(…)";
  return objective === undefined ? err(`${path} must ${needed}`) : ok(objective);
}

export function objectiveOfScenario(scenario: Scenario): OwnObjective | undefined {
  const { problem } = scenario as Partial<ObjectiveScenario>;
  if (problem === undefined) return undefined;
  const sign = problem.direction === "minimize" ? 1 : -1;
  const value = (point: Point): number => sign * problem.value(point);
  return { id: problem.id, space: problem.space, optimum: 0, value, problem, sign };
}

/** Says on standard error how many trials failed. False if all those of one search did. */
function reportFailures({ results, trials }: Plan): boolean {
  const all = results.flatMap(({ sampler, searches }) =>
    searches.map((search, seed) => ({ ...search, sampler, seed })),
  );
  const empty = all.find(({ failed }) => failed === trials);
  if (empty !== undefined) {
    const { sampler, seed, firstFailure } = empty;
    process.stderr.write(`every trial failed (${sampler.id}, seed ${seed}), the first ${firstFailure}\n`);
    return false;
  }
  const failed = all.reduce((sum, search) => sum + search.failed, 0);
  const first = all.find((search) => search.failed > 0)?.firstFailure;
  if (failed > 0) note(`${failed} of ${pluralize(all.length * trials, "trial")} failed, the first ${first}`);
  return true;
}

export function reportOwn(plan: Plan, asJson: boolean): number {
  if (!reportFailures(plan)) return 1;
  const { objective, trials, seeds } = plan;
  const { id, direction, optimum = null } = objective.problem;
  const outcomes = plan.results.map(
    ({ sampler, searches }) => [sampler.id, outcomeOf(plan, searches)] as const,
  );
  if (asJson) {
    const samplers = Object.fromEntries(outcomes);
    const report = { version: 1, objective: id, direction, optimum, trials, seeds, samplers };
    process.stdout.write(`${JSON.stringify(report)}\n`);
    return 0;
  }
  const lines = [
    `${id} (${direction}): best value after ${pluralize(trials, "trial")}, median of ${pluralize(seeds, "seed")} (quartiles)`,
  ];
  for (const [sampler, { value }] of outcomes) {
    const [low, middle, high] = (value.at(-1) ?? []).map((one) => one?.toPrecision(4));
    lines.push(`  ${sampler.padEnd(12)}${middle} (${low} to ${high})`);
  }
  for (const [sampler, { best }] of outcomes
    .toSorted(([, a], [, b]) => objective.sign * (a.best.value - b.best.value))
    .slice(0, 1))
    lines.push(`best of all: ${best.value} at ${JSON.stringify(best.point)} (${sampler}, seed ${best.seed})`);
  process.stdout.write(`${lines.join("\n")}\n`);
  return 0;
}

function outcomeOf({ objective, trials }: Plan, found: readonly SearchResult[]): Outcome {
  const { sign, problem } = objective;
  const searches = found.map(({ regret: least, best: point }, seed) => {
    return {
      values: least.map((value) => sign * value),
      value: sign * (least.at(-1) as number),
      point,
      seed,
    };
  });
  const curve = (measure: (value: number) => number): Curve =>
    Array.from({ length: trials }, (_, trial) => {
      const known = searches.map(({ values }) => values[trial] as number).filter(Number.isFinite);
      return known.length === 0 ? [null, null, null] : quantiles(known.map(measure), [0.25, 0.5, 0.75]);
    });
  const { values: _curve, ...best } = searches.reduce((a, b) => (sign * b.value < sign * a.value ? b : a));
  const { optimum } = problem;
  return {
    value: curve((value) => value),
    ...(optimum !== undefined && { regret: curve((value) => sign * (value - optimum)) }),
    best,
    failed: found.reduce((sum, { failed }) => sum + failed, 0),
  };
}
