/**
 * The ways in which settings can affect a service. Most shapes are functions of a setting's offset: its distance from the
 * optimum as a share of its range. Up to the optimum a larger offset helps, and beyond it the shape's harm begins.
 */

import { exp, ln, power, sum } from "#beam/numeric/index.ts";
import { type Draws, rounded } from "./draws.ts";
import { itemAt } from "./item-at.ts";
import { type Noise, noiseQuantile } from "./noise.ts";
import {
  drawSetting,
  type NumberSetting,
  positionOf,
  type Setting,
  type Values,
  valueAt,
} from "./settings.ts";

/** What a node's latency can depend on. */
export interface Situation {
  readonly values: Values;
  /** A multiple of the initial request rate. */
  readonly load: number;
  /** The node's values some seconds ago. */
  valuesBefore(seconds: number): Values;
  secondsSinceChange(name: string): number;
  /** The values of all nodes, this one included. */
  readonly cluster: readonly Values[];
}

export interface Shape {
  /** The drawn figures that a reader needs beside the kind. */
  readonly detail?: string;
  readonly settings: readonly Setting[];
  /** Multiplies the mean latency. It is about 1 at the best values. */
  slowdown(situation: Situation): number;
  /** The share of requests that fail at once. */
  rejectedShare?(situation: Situation): number;
  /** A request that would take longer fails then. */
  deadlineMs?(situation: Situation): number;
}

interface Given {
  readonly draws: Draws;
  /** For the shape's setting. */
  readonly name: string;
  readonly doesLoadMoveBest: boolean;
  readonly baseMs: number;
  readonly noise: Noise;
}

interface Axis {
  readonly setting: NumberSetting;
  offset(values: Values, load: number): number;
}

/** The optimum is a valid value at every load, so that even a cliff has a safe side. */
function drawAxis(
  { draws, name, doesLoadMoveBest }: Given,
  options: { optimum?: number; sign?: number } = {},
): Axis {
  const setting = drawSetting(draws, name);
  const { optimum = draws.between(0.12, 0.88), sign = draws.oneOf([1, -1]) } = options;
  const start = positionOf(setting, valueAt(setting, optimum));
  const shift = doesLoadMoveBest ? draws.oneOf([1, -1]) * draws.between(0.06, 0.2) : 0;
  const optimumAt = (load: number): number => Math.min(1, Math.max(0, start + shift * ln(load)));
  return {
    setting,
    offset: (values, load) => sign * (positionOf(setting, Number(values[name])) - optimumAt(load)),
  };
}

/** A falling and a rising cost, as in a/x + bx. With equal offsets, their sum is lowest at 0, where it is 1. */
function drawTradeOff(draws: Draws): (benefitOffset: number, harmOffset: number) => number {
  const [fall, rise, weight] = [draws.between(2, 7), draws.between(2, 7), draws.between(0.4, 1)];
  return (benefit, harm) =>
    1 - weight + (weight * (rise * exp(-fall * benefit) + fall * exp(rise * harm))) / (fall + rise);
}

function valley(given: Given): Shape {
  const { draws } = given;
  const { setting, offset } = drawAxis(given, draws.chance(0.15) ? { optimum: draws.oneOf([0, 1]) } : {});
  const cost = drawTradeOff(draws);
  return {
    settings: [setting],
    slowdown: ({ values, load }) => cost(offset(values, load), offset(values, load)),
  };
}

function cliff(given: Given): Shape {
  const { setting, offset } = drawAxis(given);
  const [fall, height] = [given.draws.between(0.7, 3.5), rounded(given.draws.logBetween(3, 25), 2)];
  return {
    detail: `x${height}`,
    settings: [setting],
    slowdown: ({ values, load }) => (offset(values, load) > 0 ? height : exp(-fall * offset(values, load))),
  };
}

/** Far from the optimum the setting has no effect, so small steps find no slope. */
function plateau(given: Given): Shape {
  const { draws } = given;
  const { setting, offset } = drawAxis(given);
  const [height, width] = [draws.logBetween(0.25, 3), draws.between(0.12, 0.3)];
  const rise = draws.chance(0.5) ? 0 : draws.between(0.2, 1.5);
  return {
    settings: [setting],
    slowdown({ values, load }) {
      const at = offset(values, load);
      return at > 0 ? 1 + rise * at : 1 + height * Math.min(1, (at * at) / (width * width));
    },
  };
}

/** The benefit of a change comes at once. Its harm begins after a delay, and may then build up gradually. */
function lateHarm(given: Given): Shape {
  const { draws } = given;
  const { setting, offset } = drawAxis(given);
  const cost = drawTradeOff(draws);
  const [delayS, buildUpS] = [draws.whole(3, 14), draws.chance(0.5) ? 0 : draws.whole(2, 8)];
  const lagsS = Array.from({ length: buildUpS + 1 }, (_, at) => delayS + at);
  return {
    detail: buildUpS === 0 ? `after ${delayS} s` : `after ${delayS}-${delayS + buildUpS} s`,
    settings: [setting],
    slowdown: ({ values, load, valuesBefore }) =>
      cost(offset(values, load), sum(lagsS.map((lagS) => offset(valuesBefore(lagS), load))) / lagsS.length),
  };
}

/** Each change empties a cache, which then refills. */
function warmUp(given: Given): Shape {
  const warm = valley(given);
  const [refillS, penalty] = [
    rounded(given.draws.between(1.5, 8), 2),
    rounded(given.draws.logBetween(0.3, 3), 2),
  ];
  return {
    detail: `+${Math.round(100 * penalty)}% fading over ${refillS} s`,
    settings: warm.settings,
    slowdown: (situation) =>
      warm.slowdown(situation) *
      (1 + penalty * Math.max(0, 1 - situation.secondsSinceChange(given.name) / refillS)),
  };
}

/** A node gains by taking more of a resource, which slows down for all nodes as their total grows. */
function sharedResource(given: Given): Shape {
  const { draws, name } = given;
  const { setting, offset } = drawAxis(given, { sign: 1 });
  const [fall, rise] = [draws.between(2, 5), draws.between(2, 5)];
  return {
    settings: [setting],
    slowdown({ values, load, cluster }) {
      const mean = { [name]: sum(cluster.map((one) => Number(one[name]))) / cluster.length };
      const contention = (rise + fall * exp((fall + rise) * offset(mean, load))) / (fall + rise);
      return exp(-fall * offset(values, load)) * contention;
    },
  };
}

/** A deadline that cuts off slow requests, or an admission limit that sheds load. Either makes the answers faster. */
function fastFailures(given: Given): Shape {
  const { draws, name, baseMs, noise } = given;
  if (noise.sigma >= 0.15 && draws.chance(0.5)) {
    const min = Math.max(1, Math.round(baseMs * draws.between(0.05, 0.4)));
    const max = Math.round(baseMs * noiseQuantile(noise, 1) * draws.between(10, 40));
    return {
      detail: "deadline",
      settings: [{ name, min, max, isWhole: true, scale: "log" }],
      slowdown: () => 1,
      deadlineMs: ({ values }) => Number(values[name]),
    };
  }
  const { setting, offset } = drawAxis(given);
  const [fall, steepness] = [draws.between(0.7, 3), draws.logBetween(0.4, 5)];
  return {
    detail: "admission limit",
    settings: [setting],
    slowdown: ({ values, load }) => exp(-fall * offset(values, load)),
    rejectedShare: ({ values, load }) => Math.min(0.95, Math.max(0, steepness * offset(values, load))),
  };
}

/** Either the scarcer of two resources limits the service, or two settings have to stay in proportion. */
function coupled(given: Given): Shape {
  const { draws, name } = given;
  const first = drawAxis({ ...given, name: `${name}1` });
  const second = drawAxis({ ...given, name: `${name}2` });
  const cost = drawTradeOff(draws);
  const narrowness = draws.chance(0.5) ? undefined : draws.logBetween(4, 25);
  return {
    detail: narrowness === undefined ? "bottleneck" : "diagonal valley",
    settings: [first.setting, second.setting],
    slowdown({ values, load }) {
      const [a, b] = [first.offset(values, load), second.offset(values, load)];
      const mean = (a + b) / 2;
      return narrowness === undefined
        ? cost(Math.min(a, b), mean)
        : cost(mean, mean) + narrowness * (a - b) * (a - b);
    },
  };
}

function choices({ draws, name, doesLoadMoveBest }: Given): Shape {
  const names = ["red", "green", "blue", "cyan", "pink", "grey", "gold", "teal"].slice(0, draws.whole(2, 8));
  const [best, worst] = [draws.oneOf(names), draws.logBetween(1.4, 6)];
  const costs = names.map((choice) => ({
    slowdown: choice === best ? 1 : draws.logBetween(1.05, worst),
    loadExponent: doesLoadMoveBest ? draws.between(0, 0.8) : 0,
  }));
  return {
    settings: [{ name, choices: names }],
    slowdown({ values, load }) {
      const { slowdown, loadExponent } = itemAt(costs, names.indexOf(String(values[name])));
      return slowdown * power(load, loadExponent);
    },
  };
}

function noEffect({ draws, name }: Given): Shape {
  return { settings: [drawSetting(draws, name)], slowdown: () => 1 };
}

export const SHAPES = {
  valley,
  cliff,
  plateau,
  "late harm": lateHarm,
  "warm-up": warmUp,
  "shared resource": sharedResource,
  "fast failures": fastFailures,
  coupled,
  choices,
  "no effect": noEffect,
} satisfies Record<string, (given: Given) => Shape>;

export type ShapeKind = keyof typeof SHAPES;
