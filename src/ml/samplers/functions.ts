/**
 * Benchmark functions to minimise, each with a known optimum. The formulas follow the literature (Surjanovic and
 * Bingham's collection; Branin, Hartmann, Levy). Optima are shifted off the centre, because many samplers start there.
 * Two stay in the centre, to show the size of that advantage.
 */

import { cos, exp, ln, sin, sum } from "#beam/numeric/index.ts";
import type { Objective } from "./objective.ts";
import type { Point } from "./space.ts";

const PI = Math.PI;
/** How far the optimum is off the centre, as a share of half the range. */
const SHIFT = [0.31, -0.47, 0.13, 0.59, -0.23, -0.41, 0.37, -0.11, 0.53, -0.29];

function numeric(
  id: string,
  [dimensions, low, high]: readonly [number, number, number],
  optimum: number,
  value: (x: readonly number[]) => number,
): Objective {
  const names = Array.from({ length: dimensions }, (_, i) => `x${i}`);
  const space = names.map((name) => ({ name, type: "float" as const, low, high }));
  return { id, space, optimum, value: (point) => value(names.map((name) => Number(point[name]))) };
}

const shifted = (x: readonly number[], half: number): number[] =>
  x.map((value, i) => value - (SHIFT[i] as number) * half);

const bowl = (z: readonly number[]): number => sum(z.map((value) => value * value));

const sphere5 = numeric("sphere5", [5, -5.12, 5.12], 0, (x) => bowl(shifted(x, 5.12)));
const sphere5Centred = numeric("sphere5_centred", [5, -5.12, 5.12], 0, bowl);

const rastrigin5 = numeric(
  "rastrigin5",
  [5, -5.12, 5.12],
  0,
  (x) => 50 + sum(shifted(x, 5.12).map((z) => z * z - 10 * cos(2 * PI * z))),
);

const rosenbrock5 = numeric("rosenbrock5", [5, -5, 10], 0, (x) =>
  sum(
    x.slice(1).map((next, i) => {
      const here = x[i] as number;
      const bend = next - here * here;
      return 100 * bend * bend + (1 - here) * (1 - here);
    }),
  ),
);

function crater(z: readonly number[]): number {
  const distance = Math.sqrt(bowl(z) / z.length);
  const waves = sum(z.map((value) => cos(2 * PI * value))) / z.length;
  return -20 * exp(-0.2 * distance) - exp(waves) + 20 + exp(1);
}

const ackley10 = numeric("ackley10", [10, -32.768, 32.768], 0, (x) => crater(shifted(x, 32.768)));
const ackley10Centred = numeric("ackley10_centred", [10, -32.768, 32.768], 0, crater);

const levy8 = numeric("levy8", [8, -10, 10], 0, (x) => {
  const w = x.map((value) => 1 + (value - 1) / 4);
  const first = sin(PI * (w[0] as number));
  const last = w.at(-1) as number;
  const end = sin(2 * PI * last);
  const middle = w.slice(0, -1).map((value) => {
    const wave = sin(PI * value + 1);
    return (value - 1) * (value - 1) * (1 + 10 * wave * wave);
  });
  return first * first + sum(middle) + (last - 1) * (last - 1) * (1 + end * end);
});

const branin2: Objective = {
  id: "branin2",
  space: [
    { name: "x0", type: "float", low: -5, high: 10 },
    { name: "x1", type: "float", low: 0, high: 15 },
  ],
  optimum: 0.397_887_357_729_738_16,
  value: (point) => {
    const [x, y] = [Number(point["x0"]), Number(point["x1"])];
    const valley = y - (5.1 / (4 * PI * PI)) * x * x + (5 / PI) * x - 6;
    return valley * valley + 10 * (1 - 1 / (8 * PI)) * cos(x) + 10;
  },
};

/** The four terms of the Hartmann function: height, steepness along each axis, and centre. */
const HILLS: readonly (readonly [number, readonly number[], readonly number[]])[] = [
  [1, [10, 3, 17, 3.5, 1.7, 8], [0.1312, 0.1696, 0.5569, 0.0124, 0.8283, 0.5886]],
  [1.2, [0.05, 10, 17, 0.1, 8, 14], [0.2329, 0.4135, 0.8307, 0.3736, 0.1004, 0.9991]],
  [3, [3, 3.5, 1.7, 10, 17, 8], [0.2348, 0.1451, 0.3522, 0.2883, 0.3047, 0.665]],
  [3.2, [17, 8, 0.05, 10, 0.1, 14], [0.4047, 0.8828, 0.8732, 0.5743, 0.1091, 0.0381]],
];

const hartmann6 = numeric("hartmann6", [6, 0, 1], -3.322_368_011_415_514_7, (x) => {
  const heights = HILLS.map(([height, steep, place]) => {
    const far = x.map((value, i) => {
      const away = value - (place[i] as number);
      return (steep[i] as number) * away * away;
    });
    return height * exp(-sum(far));
  });
  return -sum(heights);
});

// Two objectives that resemble the training hyperparameters that agents tune, with log-scale, integer, categorical and
// conditional parameters.

const square = (value: number): number => value * value;
const log10 = (value: number): number => ln(value) / ln(10);
const log2 = (value: number): number => ln(value) / ln(2);

/** For each optimiser: its added cost, the logarithm of its best learning rate, and its best number of layers. */
const OPTIMISERS: Readonly<Record<string, readonly [cost: number, rate: number, layers: number]>> = {
  sgd: [0.3, -1, 2],
  adam: [0, -3, 4],
  rmsprop: [0.1, -3.3, 3],
  adagrad: [0.45, -1.6, 2],
};
const ACTIVATIONS: Readonly<Record<string, number>> = { relu: 0.05, tanh: 0.12, gelu: 0 };

const numberIn = (point: Point, name: string): number => Number(point[name]);

const mixed7: Objective = {
  id: "mixed7",
  space: [
    { name: "lr", type: "float", low: 1e-5, high: 1, log: true },
    { name: "momentum", type: "float", low: 0, high: 0.99 },
    { name: "layers", type: "int", low: 1, high: 6 },
    { name: "batch", type: "int", low: 8, high: 256, log: true },
    { name: "opt", type: "choice", choices: Object.keys(OPTIMISERS) },
    { name: "act", type: "choice", choices: Object.keys(ACTIVATIONS) },
    { name: "nesterov", type: "choice", choices: [false, true] },
  ],
  optimum: 0,
  value(point) {
    const [cost, rate, layers] = OPTIMISERS[String(point["opt"])] ?? [0, 0, 0];
    const off = log10(numberIn(point, "lr")) - rate;
    return (
      cost +
      (ACTIVATIONS[String(point["act"])] ?? 0) +
      (point["nesterov"] === true ? 0 : 0.03) +
      0.25 * square(off) +
      0.08 * (1 - cos(2 * Math.PI * off)) +
      0.04 * square(numberIn(point, "layers") - layers) +
      1.5 * square(numberIn(point, "momentum") - 0.9) +
      0.05 * square(log2(numberIn(point, "batch")) - 5 - 0.5 * off)
    );
  },
};

/** The best width of each layer, as a power of two. */
const WIDTHS = [6, 5, 4];

const cond9: Objective = {
  id: "cond9",
  space: [
    { name: "model", type: "choice", choices: ["linear", "tree", "mlp"] },
    { name: "C", type: "float", low: 1e-4, high: 1e4, log: true, when: { model: ["linear"] } },
    { name: "depth", type: "int", low: 1, high: 20, when: { model: ["tree"] } },
    { name: "leaf", type: "int", low: 1, high: 50, when: { model: ["tree"] } },
    { name: "lr", type: "float", low: 1e-5, high: 0.1, log: true, when: { model: ["mlp"] } },
    { name: "n_layers", type: "int", low: 1, high: 3, when: { model: ["mlp"] } },
    ...WIDTHS.map((_, i) => ({
      name: `units${i + 1}`,
      type: "int" as const,
      low: 8,
      high: 256,
      log: true,
      when: { n_layers: [1, 2, 3].slice(i) },
    })),
  ],
  optimum: 0,
  value(point) {
    if (point["model"] === "linear") return 0.25 + 0.05 * square(log10(numberIn(point, "C")) - 1);
    if (point["model"] === "tree")
      return (
        0.12 + 0.004 * square(numberIn(point, "depth") - 9) + 0.0006 * square(numberIn(point, "leaf") - 5)
      );
    const layers = numberIn(point, "n_layers");
    const widths = WIDTHS.slice(0, layers).map((best, i) =>
      square(log2(numberIn(point, `units${i + 1}`)) - best),
    );
    return 0.15 * square(layers - 2) + 0.2 * square(log10(numberIn(point, "lr")) + 2.5) + 0.05 * sum(widths);
  },
};

export const OBJECTIVES: readonly Objective[] = [
  sphere5,
  rosenbrock5,
  rastrigin5,
  ackley10,
  branin2,
  hartmann6,
  levy8,
  mixed7,
  cond9,
  { ...hartmann6, id: "hartmann6_noisy", noise: 0.2 },
  { ...mixed7, id: "mixed7_noisy", noise: 0.05 },
  sphere5Centred,
  ackley10Centred,
];
