/**
 * The next values to try on all nodes: a coordinate search that steps on while the cluster improves, and then bisects. Its
 * first steps are moderate, because a far worse value leaves a backlog that spoils the trials after it.
 */

import { ln } from "#beam/numeric/index.ts";
import type { FloatSpec, IntegerSpec, VariableSpec } from "../../variables/index.ts";
import { compareEffects, NO_EFFECT } from "../judge/index.ts";
import { type ClusterEffect, includesValues, type Values } from "../model/index.ts";
import { choicesOf, isNumeric } from "./space.ts";
import { positionOf, valueNear } from "./steps.ts";

/** A step's share of a range. On a logarithmic scale it doubles or halves the value, if that is more than `least`. */
const STRIDE = { linear: 0.2, least: 0.125 } as const;

export interface ClusterProbe {
  readonly values: Values;
  readonly effect: ClusterEffect;
}

interface ClusterSearch {
  readonly specs: readonly VariableSpec[];
  readonly agreed: Values;
  /** Oldest first. */
  readonly probes: readonly ClusterProbe[];
  /** The changes that looked best on some nodes. Their variables and directions come first. */
  readonly hint: Values;
  isAllowed(values: Values): boolean;
}

/** Of values that did alike, the earlier ones stay the best. */
export function bestProbe(agreed: Values, probes: readonly ClusterProbe[]): ClusterProbe {
  return probes.reduce((best, one) => (compareEffects(one.effect, best.effect) > 0 ? one : best), {
    values: agreed,
    effect: NO_EFFECT,
  });
}

interface Steps {
  readonly outward: readonly Values[];
  readonly inward: readonly Values[];
  /** If both directions look worse, the outage was still growing when the agreed values were measured. The search then follows the less bad one. */
  readonly fallback: readonly Values[];
}

function stepsAlong(
  spec: FloatSpec | IntegerSpec,
  { agreed, probes, hint }: ClusterSearch,
  best: ClusterProbe,
): Steps {
  const { name } = spec;
  const value = Number(best.values[name]);
  const position = positionOf(spec, value);
  const stride =
    spec.scale === "log" ? Math.max(STRIDE.least, ln(2) / ln(spec.max / spec.min)) : STRIDE.linear;
  const pointAt = (offset: number): Values => ({
    ...best.values,
    [name]: valueNear(spec, value, position + offset),
  });
  const moved = Math.sign(value - Number(agreed[name]));
  const first = moved || Math.sign(Number(hint[name] ?? value) - value) || (position > 0.5 ? -1 : 1);
  const onAxis = [{ values: agreed, effect: NO_EFFECT }, ...probes].filter(({ values }) =>
    includesValues({ ...values, [name]: value }, best.values),
  );
  const sides = [first, -first].map((sign) => {
    const known = onAxis
      .map(({ values, effect }) => ({
        effect,
        gap: sign * (positionOf(spec, Number(values[name])) - position),
      }))
      .filter(({ gap }) => gap > 0);
    const gaps = known.map(({ gap }) => gap);
    // A saturated cluster looks the same over a wide range, so the steps grow until something differs.
    const isOpen = known.every(
      ({ effect }) =>
        compareEffects(effect, best.effect) === 0 && compareEffects({ ...effect, gain: 0 }, NO_EFFECT) === 0,
    );
    const isWide = moved !== 0 && gaps.length > 0 && Math.min(...gaps) > stride / 3;
    return {
      isOpen,
      further: pointAt(sign * Math.max(stride, 2 * Math.max(0, ...gaps))),
      last: known.at(-1)?.effect,
      inward: isWide ? [pointAt((sign * Math.min(...gaps)) / 2)] : [],
    };
  });
  const lessBad = sides.filter(({ last }) =>
    sides.some((other) => last && other.last && compareEffects(last, other.last) > 0),
  );
  return {
    outward: sides.flatMap(({ isOpen, further }) => (isOpen ? [further] : [])),
    inward: sides.flatMap(({ inward }) => inward).toReversed(),
    fallback: moved === 0 ? lessBad.map(({ further }) => further) : [],
  };
}

/** Undefined once nothing is left to try. */
export function nextClusterPoint(search: ClusterSearch): Values | undefined {
  const { specs, agreed, probes, hint, isAllowed } = search;
  const best = bestProbe(agreed, probes);
  const rankOf = ({ name }: VariableSpec): number =>
    2 * Number(best.values[name] !== agreed[name]) + Number(name in hint);
  const points = specs
    .toSorted((a, b) => rankOf(b) - rankOf(a))
    .flatMap((spec) => {
      if (!isNumeric(spec)) return choicesOf(spec).map((choice) => ({ ...best.values, [spec.name]: choice }));
      const { outward, inward, fallback } = stepsAlong(spec, search, best);
      return [...outward, ...inward, ...fallback];
    });
  return points.find((one) => isAllowed(one) && probes.every(({ values }) => !includesValues(values, one)));
}
