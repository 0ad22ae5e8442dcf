/** The form of a sweep. It lives in the page's parameters as text, so a link restores it. */

import type { RunOrder } from "#analysis/experiments/order.ts";
import { type Factor, findFactor, planSweep, type SweepPlan } from "#analysis/experiments/sweep.ts";
import { err, type Result, SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Params } from "../../../state/ui-store.ts";
import { parseTime, SEED_MAX } from "../../../state/url-state.ts";

export type SweepForm = Readonly<Record<"vary" | "values" | "seeds" | "until", string>>;

/** The open run, which a sweep repeats. */
export interface BaseRun extends RunOrder {
  readonly inputs: readonly InputRecord[];
}

export const SEED_COUNTS = ["1", "2", "3", "5", "10", "20"] as const;
const DEFAULT_SEEDS = "2";
/** By default the runs last as long as the open run has, but at least `least` and at most `most` seconds beyond its last input. */
const AFTER_INPUT_S = { least: 10, most: 30 } as const;

/** Reads the form from the page's parameters, with defaults for missing fields. A field that the user has emptied stays empty. */
export function formOf(params: Params, factors: readonly Factor[], base: BaseRun, nowUs: number): SweepForm {
  const given = (name: keyof SweepForm): string | undefined =>
    params[name] === undefined ? undefined : String(params[name]);
  const named = given("vary") ?? factors[0]?.name ?? "";
  const factor = findFactor(factors, named);
  const lastS = (base.inputs.at(-1)?.atUs ?? 0) / SECOND_US;
  const untilS = Math.min(
    Math.max(nowUs / SECOND_US, lastS + AFTER_INPUT_S.least),
    lastS + AFTER_INPUT_S.most,
  );
  return {
    vary: factor.ok ? factor.value.name : named,
    values: given("values") ?? (factor.ok ? factor.value.suggested.join(", ") : ""),
    seeds: given("seeds") ?? DEFAULT_SEEDS,
    until: given("until") ?? String(Math.ceil(untilS)),
  };
}

/** Validates the form and plans the sweep. Its seeds count up from the open run's seed. */
export function planOf(form: SweepForm, factors: readonly Factor[], base: BaseRun): Result<SweepPlan> {
  const untilUs = parseTime("the end", form.until);
  if (typeof untilUs === "string") return err(untilUs);
  if (!/^[1-9]\d{0,3}$/.test(form.seeds)) return err(`“${form.seeds}” is not a number of seeds.`);
  const count = Number(form.seeds);
  const { seed, inputs, ...run } = base;
  const first = Math.min(seed, SEED_MAX - count + 1);
  const values = form.values.split(",").filter((text) => text.trim() !== "");
  const factor = findFactor(factors, form.vary);
  // The suggested values are the sweep's own choice, which it may refine.
  const isSuggested = factor.ok && form.values === factor.value.suggested.join(", ");
  const sweep = {
    ...run,
    inputs: inputs.filter(({ atUs }) => atUs <= untilUs),
    untilUs,
    seeds: Array.from({ length: count }, (_, i) => first + i),
    vary: [{ name: form.vary, values: isSuggested ? undefined : values }],
  };
  const plan = planSweep(sweep, factors);
  return plan.ok ? plan : err(`Cannot run: ${plan.error}.`);
}
