/** `optimise`: samplers on objectives with a known optimum; the best found after each trial, over many seeds. */

import { writeFileSync } from "node:fs";
import { trialsCsv } from "#analysis/exports/trials.ts";
import { outputPath } from "#api/node/files.ts";
import { NATS_OPTIONS, natsServerOf, natsUsage } from "#api/node/nats-options.ts";
import { type CommandBody, fail, noteUnused, parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { type Found, OBJECTIVES, type Objective, pointAt, SAMPLERS } from "#ml/samplers/index.ts";
import { isCodeFile } from "./code-file.ts";
import { type OwnObjective, ownObjective, reportOwn } from "./optimise-file.ts";
import { holdToGates } from "./optimise-gates.ts";
import { runSearches, type SamplerResult, type SearchPlan } from "./optimise-search.ts";

const USAGE = `usage: mabeam optimise [options]

  --objective F  ${OBJECTIVES.map(({ id }) => id).join(", ")} (default hartmann6),
                 or your own FILE.ts or FILE.py (docs/code.md), which runs with your rights. It also reports values and the best point
  --sampler S    ${SAMPLERS.map(({ id }) => id).join(", ")} (default: all of them).
                 auto mixes samplers from the space and the number of trials
  --trials T     evaluations in each search (default 100)
  --seeds N      searches, with seeds 0 to N−1 (default 20)
  --gates        compare tpe, gp, cmaes and auto with random search and with Optuna's regret and speed on all objectives.
                 Takes three minutes, and ten more each for gp and auto; of the other options only --sampler and --json apply
  --csv FILE     also write every trial, with the columns of Optuna's trials_dataframe
${natsUsage(17)}
  --json         one JSON object: for each sampler the regret after each trial as [q25, median, q75]

Regret is the best value found minus the optimum. A trial fails when the objective throws or gives NaN or an infinity,
and the search goes on. Exit code 0, 1 when a gate is missed or every trial of a search fails, or 2 for a usage error.`;

const OPTIONS = {
  values: ["objective", "sampler", "trials", "seeds", "csv", ...NATS_OPTIONS],
  flags: ["gates", "json"],
};
const WORK_MAX = 10_000_000;

export const optimiseCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const plan = await planOf(parsed.value.values);
    if (!plan.ok) return fail(plan.error);
    const asJson = parsed.value.flags.has("json");
    if (parsed.value.flags.has("gates")) {
      noteUnused(parsed.value, ["objective", "trials", "seeds", "csv", "nats"], "with --gates");
      return holdToGates(plan.value.samplers, asJson) ? 0 : 1;
    }
    const csv = outputPath("csv", parsed.value.values.get("csv"));
    if (!csv.ok) return fail(csv.error);
    const { objective, trials, seeds } = plan.value;
    const results = await runSearches(plan.value, csv.value !== undefined);
    if (csv.value !== undefined) writeTrials(csv.value, objective, results);
    if ("problem" in objective) return reportOwn({ objective, trials, seeds, results }, asJson);
    const curves = results.map(({ sampler, searches }) => [sampler, curveOf(trials, searches)] as const);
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
      `${objective.id}: regret after ${pluralize(trials, "trial")}, median of ${pluralize(seeds, "seed")} (quartiles)\n`,
    );
    for (const [{ id }, curve] of curves) {
      const [low, middle, high] = (curve.at(-1) ?? []).map((value) => value.toPrecision(3));
      process.stdout.write(`  ${id.padEnd(12)}${middle} (${low} to ${high})\n`);
    }
    return 0;
  },
};

interface Plan extends SearchPlan {
  readonly objective: Objective | OwnObjective;
}

async function planOf(values: ReadonlyMap<string, string>): Promise<Result<Plan>> {
  const name = values.get("objective") ?? "hartmann6";
  const objective = isCodeFile(name) ? await ownObjective(name) : pick(OBJECTIVES, "objective", name);
  if (!objective.ok) return objective;
  const wanted = values.get("sampler");
  const sampler = wanted === undefined ? ok(undefined) : pick(SAMPLERS, "sampler", wanted);
  if (!sampler.ok) return sampler;
  const counts = wholeNumbers(values, { trials: { initial: 100, min: 1 }, seeds: { initial: 20, min: 1 } });
  if (!counts.ok) return counts;
  const { trials, seeds } = counts.value;
  if (trials * seeds > WORK_MAX) return err(`trials × seeds must be at most ${WORK_MAX}`);
  const samplers = sampler.value === undefined ? SAMPLERS : [sampler.value];
  const nats = natsServerOf(values);
  return nats.ok ? ok({ objective: objective.value, samplers, trials, seeds, nats: nats.value }) : nats;
}

function pick<T extends { readonly id: string }>(known: readonly T[], what: string, id: string): Result<T> {
  const found = known.find((one) => one.id === id);
  if (found !== undefined) return ok(found);
  return err(`there is no ${what} "${id}"; known: ${known.map((one) => one.id).join(", ")}`);
}

/** Quartiles over the seeds after each trial. */
function curveOf(trials: number, searches: readonly Found[]): readonly (readonly number[])[] {
  return Array.from({ length: trials }, (_, trial) => {
    const sorted = searches.map(({ regret }) => regret[trial] as number).sort((a, b) => a - b);
    return [0.25, 0.5, 0.75].map((share) => between(sorted, share * (sorted.length - 1)));
  });
}

/** Unlike `quantiles`, it gives a finite value at a rank whose neighbour is infinite, as before a first feasible trial. */
function between(sorted: readonly number[], at: number): number {
  const low = sorted[Math.floor(at)] as number;
  const high = sorted[Math.ceil(at)] as number;
  return low + (at - Math.floor(at)) * (high - low);
}

/** `optimise --csv`: the trials of all searches in one table. They take no simulated time, so the time columns are empty. */
function writeTrials(
  path: string,
  objective: Objective | OwnObjective,
  results: readonly SamplerResult[],
): void {
  const sign = "sign" in objective ? objective.sign : 1;
  const isOneStudy = results.length === 1 && results[0]?.searches.length === 1;
  const records = results.flatMap(({ sampler, searches }) =>
    searches.flatMap(({ trials }, seed) =>
      trials.map(({ place, state, value }, number) => ({
        number,
        state,
        value: value === null ? null : sign * value,
        beganUs: null,
        endedUs: null,
        params: pointAt(objective.space, place),
        ...(isOneStudy ? {} : { userAttrs: { sampler: sampler.id, seed } }),
      })),
    ),
  );
  writeFileSync(path, trialsCsv(records));
}
