/** An objective function with its search space, as its author states it. */

import type { Code, Module } from "#beam/kernel/index.ts";
import type { Point, Space } from "#ml/samplers/index.ts";

export interface Problem {
  readonly id: string;
  readonly space: Space;
  readonly direction: "minimize" | "maximize";
  /** The best possible value, if known. */
  readonly optimum: number | undefined;
  readonly value: (point: Point) => number;
}

const PROBLEM = "problem";

/** Samplers minimise, so they see each value multiplied by this. */
export function signOf({ direction }: Problem): 1 | -1 {
  return direction === "minimize" ? 1 : -1;
}

/** A function cannot be process state, so the problem is part of the nodes' code. */
export function problemModule(problem: Problem): Module {
  return { name: PROBLEM, callbacks: problem };
}

export function problemIn(code: Code): Problem | undefined {
  return code.get(PROBLEM)?.callbacks as Problem | undefined;
}
