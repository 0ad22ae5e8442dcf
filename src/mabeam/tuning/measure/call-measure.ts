/** Calls a feature's `measure`. The result depends only on the variables and a `Sampling`, so another process can repeat it. */

import { createPrng } from "#beam/base/index.ts";
import { momentsOf, sumBy, varianceOf } from "#beam/numeric/index.ts";
import type { TuningContext } from "../../variable-definition/index.ts";
import { decodeValue, type VariableValue, variableOf, variablesOf } from "../../variables/index.ts";
import type { FeatureVariable, Measurement, Sampling } from "../model/index.ts";
import {
  COST_US,
  definitionOf,
  type Loop,
  type LoopView,
  SAMPLES,
  type Sampler,
  type TrialChange,
  type Values,
  valuesOf,
} from "../model/index.ts";

/** The samples of one point. Lower is better. */
export interface Losses {
  readonly losses: readonly number[];
  /** The measure used no random number, so one sample is all there is to know. */
  readonly isExact: boolean;
  /** The other variables that it looked at. */
  readonly reads: readonly string[];
}

/** What a call of `measure` needs, which an observer has too. */
interface Caller extends Pick<Sampler, "sampling"> {
  readonly loop: Pick<Loop, "variables">;
  readonly view: Pick<LoopView, "variables">;
}

/** What a feature's function is given, with `values` in place of the agreed ones. `onRead` hears of each variable that it uses. */
export function contextAt(
  { loop, view, sampling: { agent, agentIndex, nowUs } }: Caller,
  values: Values,
  onRead: (name: string) => void = () => {},
): Omit<TuningContext, "parameters" | "random"> {
  const variables = {};
  const specs = [...loop.variables, ...variablesOf(view)].map(({ spec }) => [spec.name, spec] as const);
  for (const [name, spec] of new Map(specs)) {
    const get = (): unknown => {
      onRead(name);
      return decodeValue(spec, values[name] ?? variableOf(view, name)?.value ?? spec.initial);
    };
    Object.defineProperty(variables, name, { enumerable: true, get });
  }
  return { agent, agentIndex, nowUs, variables };
}

/** Equal samplings give every point the same random numbers. */
export function sampleLosses(
  sampler: Caller,
  { definition, spec, measure }: FeatureVariable,
  values: Values,
): Losses {
  const reads = new Set<string>();
  const context = contextAt(sampler, values, (name) => reads.add(name));
  const value = (values[spec.name] ??
    variableOf(sampler.view, spec.name)?.value ??
    spec.initial) as VariableValue;
  const losses: number[] = [];
  let isExact = true;
  for (let sample = 0; sample < (definition.samples ?? SAMPLES) && (sample === 0 || !isExact); sample++) {
    const prng = createPrng("measurement", sampler.sampling.seed, sample);
    const random = (): number => {
      isExact = false;
      return prng.nextUnit();
    };
    losses.push((spec.metric?.isMaximized ? -1 : 1) * Number(measure?.(value, { ...context, random })) + 0);
  }
  reads.delete(spec.name);
  return { losses, isExact, reads: [...reads] };
}

export function compareLosses(before: Losses, after: Losses): Omit<Measurement, "basis"> {
  const samples = Math.max(before.losses.length, after.losses.length);
  const at = ({ losses }: Losses, sample: number): number => (losses[sample] ?? losses[0]) as number;
  const gains = momentsOf(
    Array.from({ length: samples }, (_, sample) => at(before, sample) - at(after, sample)),
  );
  const isExact = before.isExact && after.isExact;
  const variance = samples > 1 ? varianceOf(gains) / samples : isExact ? 0 : null;
  return { baseLoss: momentsOf(before.losses).mean, gain: gains.mean, variance, samples, isExact };
}

/** The changed variables' measures, with all of the changes and with none. Several are averaged as shares, since their units differ. */
export function measurePaired(
  loop: Loop,
  view: LoopView,
  changes: readonly TrialChange[],
  sampling: Sampling,
): Measurement {
  const sampler = { loop, view, sampling };
  const names = new Set<string>();
  const parts = changes.map(({ variable }) => {
    const own = definitionOf(loop, variable) as FeatureVariable;
    const before = sampleLosses(sampler, own, valuesOf(changes, "baseValue"));
    const after = sampleLosses(sampler, own, valuesOf(changes));
    for (const name of [variable, ...before.reads, ...after.reads]) names.add(name);
    return compareLosses(before, after);
  });
  const basis = Object.fromEntries([...names].map((name) => [name, variableOf(view, name)?.version ?? 1]));
  if (parts.length === 1) return { ...(parts[0] as Omit<Measurement, "basis">), basis };
  const sizeOf = ({ baseLoss, gain }: (typeof parts)[number]): number =>
    (Math.abs(baseLoss) || Math.abs(gain) || 1) * parts.length;
  // The measures share their random numbers, so their errors may add up in full.
  const error = sumBy(parts, (part) => Math.sqrt(part.variance ?? 0) / sizeOf(part));
  return {
    baseLoss: 1,
    gain: sumBy(parts, (part) => part.gain / sizeOf(part)),
    variance: parts.some(({ variance }) => variance === null) ? null : error * error,
    samples: Math.max(...parts.map(({ samples }) => samples)),
    isExact: parts.every(({ isExact }) => isExact),
    basis,
  };
}

/** The virtual time of `measurePaired`, at most. */
export function costUsOf(
  loop: Loop,
  changes: readonly Pick<TrialChange, "variable">[],
  samples?: number,
): number {
  return sumBy(changes, ({ variable }) => {
    const { definition, measure } = definitionOf(loop, variable) ?? {};
    return measure === undefined
      ? 0
      : 2 * (samples ?? definition?.samples ?? SAMPLES) * (definition?.costUs ?? COST_US);
  });
}
