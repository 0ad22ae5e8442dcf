/** Counts the criteria that are met. Those that the simulator cannot measure are counted apart. */

import type { CriterionKind } from "../criteria/criterion.ts";

interface Count {
  readonly met: number;
  readonly total: number;
}

export interface Tally {
  readonly measured: Count;
  /** Of the kinds `static` and `model`. */
  readonly standIns: Count;
}

export function isStandIn({ kind }: { readonly kind: CriterionKind }): boolean {
  return kind === "static" || kind === "model";
}

export function tally(rows: readonly { readonly kind: CriterionKind; readonly met: boolean }[]): Tally {
  const count = (some: typeof rows): Count => ({
    met: some.filter(({ met }) => met).length,
    total: some.length,
  });
  return { measured: count(rows.filter((row) => !isStandIn(row))), standIns: count(rows.filter(isStandIn)) };
}
