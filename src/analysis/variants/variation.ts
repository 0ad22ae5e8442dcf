/** The changes with which a run can be repeated. A variant is plain data, so any thread computes the same run from it. */

import type { InputRecord } from "#beam/world/input.ts";
import { findPressStart, withoutPress } from "#beam/world/press.ts";
import type { Parameters, ParameterValue } from "#beam/world/scenario.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { HeldValue } from "../experiments/order.ts";
import { changesFactor, type Factor, holdFactor } from "../experiments/sweep.ts";

/** Everything that determines a run. */
export interface RunSpec {
  readonly scenario: string;
  readonly seed: number;
  /** Parameters that differ from the scenario's defaults. */
  readonly parameters?: Parameters;
  /** Seeded bugs to switch on, by their names in the catalogue. */
  readonly defects?: readonly string[];
  readonly inputs: readonly InputRecord[];
}

/** A run after its variations. */
export interface Variant extends RunSpec {
  /** The values that its inputs and parameters are meant to keep fixed. */
  readonly held?: readonly HeldValue[];
  /** The service's hand-written rule sets its variable. */
  readonly hasRule?: true;
  /** The built-in tuner takes the place of a user's own team. */
  readonly hasBuiltInTuner?: true;
  /** Its recorder may extrapolate the seconds in which nothing changes. */
  readonly isShortened?: true;
}

export type Variation =
  | { readonly kind: "parameter"; readonly name: string; readonly value: ParameterValue }
  /** These platform features in place of those that the run adds to its scenario. */
  | { readonly kind: "features"; readonly features: readonly string[] }
  | { readonly kind: "seed"; readonly seed: number }
  /** With `isWholePress`, the other inputs of its press are left out too. */
  | { readonly kind: "without_input"; readonly input: InputRecord; readonly isWholePress?: true }
  | { readonly kind: "bug"; readonly id: string }
  /** The interventions of another branch of the same run. */
  | {
      readonly kind: "branch";
      readonly id: string;
      readonly name: string;
      readonly inputs: readonly InputRecord[];
    }
  /** An explicit run, such as the former A after Compare has swapped A and B. */
  | { readonly kind: "run"; readonly run: RunSpec }
  /** No tuning, and none of the run's own changes of this variable. It has this value, or else follows the hand-written rule. */
  | { readonly kind: "fixed"; readonly factor: Factor; readonly value: ParameterValue }
  | { readonly kind: "rule"; readonly factor: Factor }
  | { readonly kind: "built_in_tuner" }
  | { readonly kind: "shortened" };

export const UNTUNED = {
  kind: "parameter",
  name: "tuning" satisfies keyof PlatformParameters,
  value: "off",
} as const satisfies Variation;

export function varyRun(run: Variant, ...variations: readonly Variation[]): Variant {
  return variations.reduce(applyVariation, run);
}

export function omitInputs<Spec extends Pick<RunSpec, "inputs">>(
  run: Spec,
  omitted: readonly InputRecord[],
): Spec {
  return { ...run, inputs: run.inputs.filter((input) => !omitted.some((one) => isSameInput(one, input))) };
}

export function isSameInput(a: InputRecord, b: InputRecord | undefined): boolean {
  return (
    a.atUs === b?.atUs && JSON.stringify(withoutPress(a.action)) === JSON.stringify(withoutPress(b.action))
  );
}

function applyVariation(run: Variant, variation: Variation): Variant {
  switch (variation.kind) {
    case "parameter":
      return { ...run, parameters: { ...run.parameters, [variation.name]: variation.value } };
    case "features":
      return { ...run, parameters: { ...run.parameters, with: variation.features.toSorted().join("+") } };
    case "seed":
      return { ...run, seed: variation.seed };
    case "without_input": {
      const index = run.inputs.findIndex((input) => isSameInput(input, variation.input));
      const findStart = (at: number): number =>
        variation.isWholePress ? findPressStart(run.inputs, at) : at;
      return { ...run, inputs: run.inputs.filter((_, at) => findStart(at) !== findStart(index)) };
    }
    case "bug":
      return { ...run, defects: [...(run.defects ?? []).filter((id) => id !== variation.id), variation.id] };
    case "branch":
      return { ...run, inputs: variation.inputs };
    case "run":
      return variation.run;
    case "fixed":
      return holdFactor(withoutChangesOf(run, variation.factor), variation.factor, variation.value);
    case "rule":
      return { ...withoutChangesOf(run, variation.factor), hasRule: true };
    case "built_in_tuner":
      return { ...run, hasBuiltInTuner: true };
    case "shortened":
      return { ...run, isShortened: true };
  }
}

function withoutChangesOf(run: Variant, factor: Factor): Variant {
  const inputs = run.inputs.filter(({ action }) => !changesFactor(action, factor));
  return { ...applyVariation(run, UNTUNED), inputs };
}
