/** A benchmark for samplers: a function to minimise whose minimum is known. */

import type { Point, Space } from "./space.ts";

export interface Objective {
  readonly id: string;
  readonly space: Space;
  /** The global minimum. */
  readonly optimum: number;
  /** NaN or an infinity fails the trial. */
  readonly value: (point: Point) => number;
  /** Standard deviation of the noise added to each evaluation. There is none by default. */
  readonly noise?: number;
}
