/** What a sampler is measured on: a function to be minimised whose least value is known. */

import type { Point, Space } from "./space.ts";

export interface Objective {
  readonly id: string;
  readonly space: Space;
  /** The least value there is. */
  readonly optimum: number;
  /** NaN or an infinity fails the trial. */
  readonly value: (point: Point) => number;
  /** Standard deviation of what is added to the value each time it is measured; none by default. */
  readonly noise?: number;
}
