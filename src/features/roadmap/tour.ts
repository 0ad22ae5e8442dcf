/** The guided tour "From debt to production". */

import type { ShownAt } from "./criteria/criterion.ts";

export interface TourStop extends Required<ShownAt> {
  readonly caption: string;
  readonly stage: number;
}

export const TOUR: readonly TourStop[] = [];
