/** `optimise`: samplers on objectives with a known optimum; the best found after each trial, over many seeds. */

import { err, ok, type Result } from "../engine/base/index.ts";
import {
  OBJECTIVES,
  type Objective,
  SAMPLERS,
  type Sampler,
  search,
} from "../platform/mabeam/objectives/index.ts";
import { isCodeFile } from "./code-file.ts";
import { type OwnObjective, ownObjective, reportOwn } from "./optimise-file.ts";
import { holdToGates } from "./optimise-gates.ts";
import { startProgress } from "./progress.ts";
import { fail, noteUnused, parseOptions, type Subcommand, wholeNumbers } from "./subcommand.ts";

const USAGE = `usage: npm run -s cli -- optimise [options]

  --objective F  ${OBJECTIVES.map(({ id }) => id).join(", ")} (default hartmann6),
                 or your own FILE.ts (docs/code.md), which runs with your rights. It also reports values and the best point
  --sampler S    ${SAMPLERS.map(({ id }) => id).join(", ")} (default: all of them)
  --trials T     evaluations in each search (default 100)
  --seeds N      searches, with seeds 0 to N−1 (default 20)
  --gates        compare tpe, gp and cmaes with random search and with Optuna's regret and speed on all objectives.
                 Takes three minutes, and ten more for gp; of the other options only --sampler and --json apply
  --json         one JSON object: for each sampler the regret after each trial as [q25, median, q75]

Regret is the best value found minus the optimum. Exit code 0, 1 when a gate is missed, or 2 for a usage error.`;

const OPTIONS = { values: ["objective", "sampler", "trials", "seeds"], flags: ["gates", "json"] };
const WORK_MAX = 10_000_000;

export const optimiseCommand: Subcommand = {
  name: "optimise",
  summary: "benchmark hyperparameter samplers on test functions: regret per trial over many seeds",
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const plan = planOf(parsed.value.values);
    if (!plan.ok) return fail(plan.error);
    const asJson = parsed.value.flags.has("json");
    if (parsed.value.flags.has("gates")) {
      noteUnused(parsed.value, ["objective", "trials", "seeds"], "with --gates");
      return holdToGates(plan.value.samplers, asJson) ? 0 : 1;
    }
    const { objective, trials, seeds } = plan.value;
    if ("problem" in objective) return reportOwn({ ...plan.value, objective }, asJson);
    const curves = plan.value.samplers.map((sampler) => [sampler, curveOf(plan.value, sampler)] as const);
    if (asJson) {
      const samplers = Object.fromEntries(curves.map(([{ id }, regret]) => [id, { regret }]));
      const report = {
        version: 1,
        objective: objective.id,
        optimum: objective.optimum,
        trials,
        seeds,
        samplers,
      };
      process.stdout.write(`${JSON.stringify(report)}\n`);
      return 0;
    }
    process.stdout.write(
      `${objective.id}: regret after ${trials} trials, median of ${seeds} seeds (quartiles)\n`,
    );
    for (const [{ id }, curve] of curves) {
      const [low, middle, high] = (curve.at(-1) ?? []).map((value) => value.toPrecision(3));
      process.stdout.write(`  ${id.padEnd(12)}${middle} (${low} to ${high})\n`);
    }
    return 0;
  },
};

interface Plan {
  readonly objective: Objective | OwnObjective;
  readonly samplers: readonly Sampler[];
  readonly trials: number;
  readonly seeds: number;
}

function planOf(values: ReadonlyMap<string, string>): Result<Plan> {
  const name = values.get("objective") ?? "hartmann6";
  const objective = isCodeFile(name) ? ownObjective(name) : pick(OBJECTIVES, "objective", name);
  if (!objective.ok) return objective;
  const wanted = values.get("sampler");
  const sampler = wanted === undefined ? ok(undefined) : pick(SAMPLERS, "sampler", wanted);
  if (!sampler.ok) return sampler;
  const counts = wholeNumbers(values, { trials: { initial: 100, min: 1 }, seeds: { initial: 20, min: 1 } });
  if (!counts.ok) return counts;
  const { trials, seeds } = counts.value;
  if (trials * seeds > WORK_MAX) return err(`trials × seeds must be at most ${WORK_MAX}`);
  const samplers = sampler.value === undefined ? SAMPLERS : [sampler.value];
  return ok({ objective: objective.value, samplers, trials, seeds });
}

function pick<T extends { readonly id: string }>(known: readonly T[], what: string, id: string): Result<T> {
  const found = known.find((one) => one.id === id);
  if (found !== undefined) return ok(found);
  return err(`there is no ${what} "${id}"; known: ${known.map((one) => one.id).join(", ")}`);
}

/** Quartiles over the seeds after each trial. */
function curveOf({ objective, trials, seeds }: Plan, sampler: Sampler): readonly (readonly number[])[] {
  const progress = startProgress(seeds, `searches with ${sampler.id}`);
  const searches = Array.from({ length: seeds }, (_, seed) => {
    progress.update(seed);
    return search(objective, sampler, trials, seed).regret;
  });
  progress.clear();
  return Array.from({ length: trials }, (_, trial) => {
    const sorted = searches.map((regret) => regret[trial] as number).sort((a, b) => a - b);
    return [0.25, 0.5, 0.75].map((share) => between(sorted, share * (sorted.length - 1)));
  });
}

function between(sorted: readonly number[], at: number): number {
  const low = sorted[Math.floor(at)] as number;
  const high = sorted[Math.ceil(at)] as number;
  return low + (at - Math.floor(at)) * (high - low);
}
