/**
 * `study`: does agreeing on a value help? Each seed runs twice for the same virtual time: once normally, and once with
 * experiments switched off, so that the start value stays. The agreed value is better if the agents' final validation
 * accuracy is higher than with the start value on the same seed.
 */

import type { Run } from "#analysis/run/run.ts";
import { runVariant } from "#analysis/variants/run-variant.ts";
import { type Variation, varyRun } from "#analysis/variants/variation.ts";
import type { FolderCommandBody } from "#api/node/folder-command.ts";
import { startProgress } from "#api/node/progress.ts";
import { readResources } from "#api/node/resources.ts";
import type { Configured } from "#api/node/run-options.ts";
import { durationOption, fail, parseNumber, parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { assert, pluralize } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { readVariables, variableOf } from "#mabeam/variables/index.ts";

const USAGE = `usage: mabeam study [options]

  --scenario ID  default learning-cluster
  --preset       start from the gallery's parameters
  --set K=V      a parameter of the scenario
  --with A,B     add features to the platform
  --seeds N      how many seeds (default 20), starting at 1
  --until TIME   virtual time of each run (default 60s)
  --accuracy A   validation accuracy to reach (default 0.9)
  --need N       seeds that must reach it and end with a better value (default 19 of 20, in proportion)
  --json         one JSON object

Exit code 0 when enough seeds did, 1 otherwise.`;

const OPTIONS = {
  values: ["scenario", "seeds", "until", "accuracy", "need"],
  lists: ["with", "set"],
  flags: ["preset", "json"],
};
const NO_TRIALS = { kind: "parameter", name: "trialEveryTasks", value: 0 } as const;

export const studyCommand: FolderCommandBody = {
  usage: USAGE,
  async run(args, cli) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { values, flags } = parsed.value;
    const found = cli.findScenario(
      values.get("scenario") ?? cli.impliedScenario(values) ?? "learning-cluster",
    );
    if (!found.ok) return fail(found.error);
    const configured = await cli.configure(found.value, parsed.value);
    if (!configured.ok) return fail(configured.error);
    if (!resolveParameters(found.value, { [NO_TRIALS.name]: NO_TRIALS.value }).ok)
      return fail(`${found.value.id} has no agents that tune a learning rate; try learning-cluster`);
    const until = durationOption(values, "until", "60s", 1);
    if (!until.ok) return fail(until.error);
    const counts = wholeNumbers(values, { seeds: { initial: 20, min: 1, max: SEED_MAX } });
    if (!counts.ok) return fail(counts.error);
    const { seeds } = counts.value;
    const need = wholeNumbers(values, { need: { initial: Math.ceil(0.95 * seeds), min: 0, max: seeds } });
    if (!need.ok) return fail(need.error);
    const accuracy = parseNumber(values.get("accuracy") ?? "0.9");
    if (!(accuracy >= 0 && accuracy <= 1))
      return fail(`--accuracy must be a number from 0 to 1; got "${values.get("accuracy")}"`);
    return study(configured.value, {
      untilUs: until.value,
      seeds,
      accuracy,
      ...need.value,
      isJson: flags.has("json"),
    });
  },
};

interface Plan {
  readonly untilUs: number;
  readonly seeds: number;
  readonly accuracy: number;
  readonly need: number;
  readonly isJson: boolean;
}

interface SeedResult {
  readonly seed: number;
  readonly accuracy: number;
  readonly startAccuracy: number;
  readonly startValue: number;
  readonly agreedValue: number;
  readonly version: number;
  readonly reached: boolean;
  readonly better: boolean;
}

function study(configured: Configured, plan: Plan): number {
  const results: SeedResult[] = [];
  const progress = startProgress(plan.seeds, "seeds");
  for (let seed = 1; seed <= plan.seeds; seed++) {
    progress.update(seed - 1);
    const result = studySeed(configured, seed, plan);
    progress.clear();
    results.push(result);
    if (!plan.isJson) process.stdout.write(`${lineOf(result)}\n`);
  }
  const good = results.filter(({ reached, better }) => reached && better).length;
  if (plan.isJson) process.stdout.write(`${JSON.stringify({ results, good, need: plan.need })}\n`);
  else
    process.stdout.write(
      `${good} of ${pluralize(plan.seeds, "seed")} reached ${plan.accuracy} and agreed on a better value; ${plan.need} needed\n`,
    );
  return good >= plan.need ? 0 : 1;
}

function studySeed(configured: Configured, seed: number, plan: Plan): SeedResult {
  const agreed = finish(configured, seed, plan.untilUs);
  const fixed = finish(configured, seed, plan.untilUs, NO_TRIALS);
  const variable = variableOf(readVariables(agreed.world.nodes), "learning_rate");
  const startValue = Number(variable?.spec.initial);
  const agreedValue = Number(variable?.value);
  const accuracy = agreed.scoreboard.accuracy()?.mean ?? 0;
  const startAccuracy = fixed.scoreboard.accuracy()?.mean ?? 0;
  return {
    seed,
    accuracy,
    startAccuracy,
    startValue,
    agreedValue,
    version: variable?.version ?? 1,
    reached: accuracy >= plan.accuracy,
    better: agreedValue !== startValue && accuracy > startAccuracy,
  };
}

function finish(
  { scenario, parameters }: Configured,
  seed: number,
  untilUs: number,
  ...changes: Variation[]
): Run {
  const variant = varyRun({ scenario: scenario.id, seed, parameters, inputs: [] }, ...changes);
  const run = runVariant({ scenario, resources: readResources(scenario, parameters) }, variant, untilUs);
  assert(run.ok, "the parameters were validated");
  return run.value;
}

function lineOf(result: SeedResult): string {
  const { seed, accuracy, startAccuracy, startValue, agreedValue, version, reached, better } = result;
  const verdict = `${reached ? "reached" : "MISSED"}, ${better ? "better" : "NOT better"}`;
  return `seed ${seed}: accuracy ${accuracy.toFixed(3)} (with the initial value: ${startAccuracy.toFixed(3)}), learning_rate ${startValue} → ${Number(agreedValue.toPrecision(3))} (version ${version}): ${verdict}`;
}
