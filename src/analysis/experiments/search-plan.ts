/** Checks a request for a search, and writes its jobs. A job is an ordinary run, so any worker gives the same result and the page can open it. */

import { err, ok, type Result, SECOND_US } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { formatRanges, RANGES_PARAMETER, type VariableRange } from "#mabeam/tuning/model/index.ts";
import type { HeldValue, TrialOrder } from "./order.ts";
import type {
  SearchAdvice,
  SearchJob,
  SearchPlan,
  SearchRequest,
  SearchSpace,
  SearchStage,
} from "./search-types.ts";
import { changesFactor, SWEEP_RUNS_MAX, type SweepValue } from "./sweep.ts";

/** A value for each variable. */
export type Point = readonly SweepValue[];

/**
 * Runs of a search with its confirmation, to which each variable adds ten. The comparison is extra.
 * @limit Sweeps
 */
const SEARCH_RUNS_BASE = 30;
const RUNS_PER_VARIABLE = 10;
const CONFIRMATION_SEEDS = 2;
/** In a shorter run, the cluster has hardly started. */
const UNTIL_MIN_US = 4 * SECOND_US;
/** The added surge begins after this share of the run, and lasts to its end. */
const CALM_SHARE = 0.25;

export function planSearch(space: SearchSpace, request: SearchRequest): Result<SearchPlan> {
  const { scenario, defects, untilUs, seed, comparisonSeeds, hasPlan } = request;
  const { variables, hasTuningSwitch } = space;
  if (untilUs < UNTIL_MIN_US)
    return err(`the runs of a search must last at least ${UNTIL_MIN_US / SECOND_US} s`);
  if (4 * comparisonSeeds > SWEEP_RUNS_MAX)
    return err(`the comparison has four runs a seed, so it takes at most ${SWEEP_RUNS_MAX / 4} seeds`);
  const later = Array.from({ length: CONFIRMATION_SEEDS + comparisonSeeds }, (_, at) => seed + 1 + at);
  if (seed + later.length > SEED_MAX)
    return err(`${later.length + 1} seeds from ${seed} go beyond the last seed, ${SEED_MAX}`);
  const due = request.inputs.filter(({ atUs }) => atUs <= untilUs);
  const leftOut = due.filter(({ action }) => variables.some((one) => changesFactor(action, one)));
  const atUs = Math.round((CALM_SHARE * untilUs) / SECOND_US) * SECOND_US;
  const surge = hasPlan ? null : space.surge;
  const inputs = [
    ...due.filter((one) => !leftOut.includes(one)),
    ...(surge ? [{ atUs, action: surge.action }] : []),
  ];
  const { [RANGES_PARAMETER.name]: _ranges, ...parameters } = request.parameters;
  return ok({
    run: { scenario, parameters, defects, untilUs, inputs: inputs.sort((a, b) => a.atUs - b.atUs) },
    variables,
    hasTuningSwitch,
    seeds: {
      search: seed,
      confirmation: later.slice(0, CONFIRMATION_SEEDS),
      comparison: later.slice(CONFIRMATION_SEEDS),
    },
    surge: surge && { atUs, factor: surge.factor },
    leftOut,
    budget: SEARCH_RUNS_BASE + RUNS_PER_VARIABLE * variables.length,
  });
}

export function initialPoint({ variables }: SearchPlan): Point {
  return variables.map(({ current }) => current);
}

/** Ranges that hold each variable at one value. */
export function fixedRanges({ variables }: SearchPlan, point: Point): readonly VariableRange[] {
  return variables.map(({ name }, at) => ({ name, start: point[at] as SweepValue }));
}

/** The tested run with the advice applied, and the agents tuning within it. */
export function advisedRun(
  plan: SearchPlan,
  { ranges }: Pick<SearchAdvice, "ranges">,
  seed: number,
): TrialOrder {
  return orderOf(plan, seed, "on", ranges);
}

function orderOf(
  plan: SearchPlan,
  seed: number,
  tuning: "on" | "off",
  ranges: readonly VariableRange[],
): TrialOrder {
  const parameters = {
    ...plan.run.parameters,
    ...(plan.hasTuningSwitch && { tuning }),
    ...(ranges.length > 0 && { [RANGES_PARAMETER.name]: formatRanges(ranges) }),
  };
  return { kind: "trial", ...plan.run, seed, parameters };
}

/** A run that has these values from its start, and keeps them. */
export function fixedJob(
  plan: SearchPlan,
  stage: SearchStage,
  values: Point,
  { seed, scoring = {} }: Pick<TrialOrder, "seed" | "scoring">,
): SearchJob {
  const held = plan.variables.map(({ name, setting }, at): HeldValue => {
    return {
      kind: setting === undefined ? "variable" : "setting",
      name: setting ?? name,
      value: values[at] as SweepValue,
    };
  });
  const order = { ...orderOf(plan, seed, "off", fixedRanges(plan, values)), held, scoring };
  return { stage, policy: "fixed", values, order };
}

/** A run in which the agents tune, within `ranges` if there are any. */
export function agentsJob(
  plan: SearchPlan,
  stage: SearchStage,
  ranges: readonly VariableRange[],
  seed: number,
): SearchJob {
  const order = { ...advisedRun(plan, { ranges }, seed), scoring: {} };
  return {
    stage,
    policy: ranges.length > 0 ? "ranges" : "agents",
    values: plan.variables.map(() => null),
    order,
  };
}
