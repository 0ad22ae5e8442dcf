/**
 * Two objectives that resemble the training hyperparameters that agents tune, with log-scale, integer, categorical and
 * conditional parameters.
 */

import { cos, ln, sum } from "../../../engine/numeric/index.ts";
import type { Objective } from "./objective.ts";
import type { Point } from "./space.ts";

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

export const mixed7: Objective = {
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

export const cond9: Objective = {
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
