/**
 * `optimise --gates`: checks that `tpe`, `gp`, `cmaes` and `auto` match Optuna's quality and speed. The thresholds are in
 * the objectives' `gates.ts`.
 */

import {
  beatsChance,
  GATE_SEEDS,
  isAsGood,
  isCentred,
  matchesTheBest,
  measuredTrials,
  OBJECTIVES,
  type Objective,
  OPTUNA,
  type OptunaFigures,
  SAMPLERS,
  type Sampler,
  type Standing,
  search,
  standingOf,
  suggestAfter,
} from "#ml/samplers/index.ts";

interface Row {
  readonly objective: string;
  readonly beatsChance: boolean;
  /** One value for each trial count that is compared. */
  readonly ours: readonly number[];
  readonly optuna: readonly number[];
  readonly standings: readonly Standing[];
}

interface Cost {
  readonly objective: string;
  readonly trials: number;
  readonly oursMs: number;
  readonly optunaMs: number;
}

const WORST_FIRST: readonly Standing[] = ["missed", "near", "reached"];
const ASKS = 11;
const WARM_UP_ASKS = 50;

/** Checks the samplers that Optuna also has against the gates. Returns true if all pass. */
export function holdToGates(samplers: readonly Sampler[], asJson: boolean): boolean {
  const reports = samplers.flatMap((sampler) => {
    const optuna = OPTUNA[sampler.id];
    return optuna === undefined ? [] : [reportOn(sampler, optuna)];
  });
  if (asJson) process.stdout.write(`${JSON.stringify({ version: 1, reports })}\n`);
  else for (const report of reports) process.stdout.write(textOf(report));
  return reports.length > 0 && reports.every(({ a, b, c }) => a && b && c);
}

function reportOn(sampler: Sampler, optuna: OptunaFigures) {
  const trials = measuredTrials(optuna);
  const rows = OBJECTIVES.filter(({ id }) => optuna.regret[id] !== undefined).map((objective) =>
    rowOf(sampler, objective, optuna),
  );
  const counted = rows.filter(({ objective }) => !isCentred(objective));
  const worst = counted.map(
    ({ standings }) => WORST_FIRST.find((one) => standings.includes(one)) as Standing,
  );
  const costs = Object.entries(optuna.costMs).flatMap(([objective, costMs]) =>
    ([100, 1_000] as const).map((trials) => costOf(sampler, { objective, trials, optunaMs: costMs[trials] })),
  );
  return {
    sampler: sampler.id,
    trials,
    a: rows.every((row) => row.beatsChance),
    b: sampler.id === "auto" ? matchesTheBest(rows.flatMap(({ standings }) => standings)) : isAsGood(worst),
    c: costs.every(({ oursMs, optunaMs }) => oursMs <= optunaMs),
    rows,
    costs,
  };
}

function rowOf(sampler: Sampler, objective: Objective, optuna: OptunaFigures): Row {
  const regretsOf = (one: Sampler, trials: number) =>
    Array.from({ length: GATE_SEEDS }, (_, seed) => search(objective, one, trials, seed).regret);
  const after = (regrets: readonly (readonly number[])[], trials: number) =>
    regrets.map((regret) => regret[trials - 1] as number);
  const compared = measuredTrials(optuna);
  const early = compared[0] as number;
  const regrets = regretsOf(sampler, Math.max(...compared));
  const byChance = after(regretsOf(SAMPLERS[0] as Sampler, early), early);
  const ours = compared.map((trials) => middleOf(after(regrets, trials)));
  return {
    objective: objective.id,
    beatsChance: beatsChance(objective.id, after(regrets, early), byChance),
    ours,
    optuna: compared.map((trials) => optuna.regret[objective.id]?.[trials]?.[0] ?? Number.NaN),
    standings: compared.map((trials, i) => standingOf(optuna, objective.id, trials, ours[i] as number)),
  };
}

/** Median CPU time of one suggestion after the given number of trials. */
function costOf(sampler: Sampler, asked: Omit<Cost, "oursMs">): Cost {
  const objective = OBJECTIVES.find(({ id }) => id === asked.objective) as Objective;
  const ask = suggestAfter(objective, sampler, asked.trials);
  // Warm up first, to measure an ongoing search rather than a cold start.
  for (let i = 0; i < WARM_UP_ASKS; i++) ask(i);
  const times = Array.from({ length: ASKS }, (_, i) => {
    const before = process.cpuUsage();
    ask(i);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  });
  return { ...asked, oursMs: middleOf(times) };
}

/** `median` may round the last bit differently, and `--json` prints every digit. */
function middleOf(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(at)] as number) + (sorted[Math.ceil(at)] as number)) / 2;
}

function textOf({ sampler, trials, a, b, c, rows, costs }: ReturnType<typeof reportOn>): string {
  const verdict = (passed: boolean): string => (passed ? "passed" : "MISSED");
  const lines = [
    `${sampler}: median regret of ${GATE_SEEDS} seeds after ${trials.join(" and ")} trials, Optuna's in brackets`,
  ];
  for (const { objective, ours, optuna, standings, ...row } of rows) {
    const cells = ours.map((value, i) =>
      `${value.toPrecision(3)} (${(optuna[i] as number).toPrecision(3)}) ${standings[i]}`.padEnd(32),
    );
    lines.push(
      `  ${objective.padEnd(18)}${cells.join("")}${row.beatsChance ? "" : "no better than random search"}`,
    );
  }
  for (const { objective, trials: known, oursMs, optunaMs } of costs)
    lines.push(`  ${objective.padEnd(18)}trial ${known}: ${oursMs.toFixed(2)} ms (${optunaMs.toFixed(2)})`);
  const lower = rows.filter(({ ours, optuna }) => (ours[0] as number) < (optuna[0] as number)).length;
  lines.push(
    `  our median is below Optuna's on ${lower} of ${rows.length} objectives after ${trials[0]} trials`,
    `  A beats random search: ${verdict(a)}; B matches Optuna's regret: ${verdict(b)}; C matches its speed: ${costs.length === 0 ? "not compared" : verdict(c)}`,
    "",
  );
  return lines.join("\n");
}
