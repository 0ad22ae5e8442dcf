/** Runs a generated problem for two virtual minutes, and collects what its score needs. */

import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { readVariableValues, summarizePlatform, type TrialRow } from "#mabeam/platform/index.ts";
import { clusterOf } from "../../define-checker.ts";
import { openScenario, settingsOf } from "../../options.ts";
import { RUN_S } from "./conditions.ts";
import { platformOf, SERVICE, type ServiceState } from "./feature.ts";
import type { Setup } from "./generate.ts";
import type { Values } from "./settings.ts";

export interface ProblemOptions {
  /** Whether invariants are checked. A run stops at its first violation. */
  readonly checks: boolean;
  /** Seeded bugs to switch on. */
  readonly defects?: readonly string[];
}

type Summary = ReturnType<typeof summarizePlatform>;

export interface Outcomes {
  readonly good: number;
  readonly bad: number;
}

export interface ProblemRun {
  /** The agreed values at the end. */
  readonly final: Values;
  /** Each change of the agreed values, to the second. */
  readonly changes: readonly { readonly atS: number; readonly values: Values }[];
  /** All live trials, probations and holdbacks, oldest first. */
  readonly trials: readonly TrialRow[];
  /** The proposals that were voted on by interest, oldest first. */
  readonly votes: Summary["proposals"];
  /** What the service recorded in the last ten seconds. */
  readonly lastOutcomes: Outcomes;
  /** The ids of the objectives that the final summary does not list as met, the platform's own included. */
  readonly unmetInSummary: readonly string[];
  readonly violation: string | undefined;
}

const LAST_S = 10;
/** A summary has only the newest trials, so they are collected as the run goes. */
const SUMMARY_EVERY_S = 25;

export async function openProblem(
  problem: Setup,
  options: ProblemOptions,
  tuning: "on" | "off",
): Promise<Run> {
  const { checks, defects } = options;
  const scenario = await openScenario(platformOf(problem));
  const faults = problem.fault.plan;
  return new Run({
    ...settingsOf(scenario, { seed: problem.seed, parameters: { tuning }, faults, defects }),
    checks,
  });
}

/** The outcomes that the running services have recorded since they started. */
export function outcomesIn({ world }: Run): Outcomes {
  const states = clusterOf(world, undefined).statesOf<ServiceState>(SERVICE);
  return { good: sumBy(states, (one) => one?.good ?? 0), bad: sumBy(states, (one) => one?.bad ?? 0) };
}

export async function runProblem(
  problem: Setup,
  options: ProblemOptions,
  tuning: "on" | "off",
): Promise<ProblemRun> {
  const run = await openProblem(problem, options, tuning);
  const summaries: Summary[] = [];
  const changes: { atS: number; values: Values }[] = [];
  let [final, before] = [problem.initial, outcomesIn(run)];
  for (let atS = 1; atS <= RUN_S && run.checks.firstViolation === undefined; atS++) {
    run.advance(atS * SECOND_US, Infinity);
    if (atS === RUN_S - LAST_S) before = outcomesIn(run);
    if (atS % SUMMARY_EVERY_S === 0) summaries.push(summarizePlatform(run.world.nodes));
    const agreed = readVariableValues(run.world.nodes).filter(({ name }) => name in problem.initial);
    if (agreed.every(({ name, value }) => value === final[name])) continue;
    final = Object.fromEntries(agreed.map(({ name, value }) => [name, value])) as Values;
    changes.push({ atS, values: final });
  }
  const [after, last] = [outcomesIn(run), summarizePlatform(run.world.nodes)];
  const rows = [...summaries, last]
    .flatMap(({ trials = [] }) => trials)
    .filter(({ source }) => source === "live");
  const violation = run.checks.firstViolation;
  return {
    final,
    changes,
    trials: [...new Map(rows.map((row) => [row.number, row])).values()],
    votes: last.proposals.filter(({ ballots }) => ballots !== undefined),
    lastOutcomes: { good: after.good - before.good, bad: after.bad - before.bad },
    unmetInSummary: (last.objectives ?? []).filter(({ status }) => status !== "met").map(({ id }) => id),
    violation: violation && `${violation.checker}: ${violation.text}`,
  };
}
