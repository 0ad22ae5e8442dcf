/** Mechanisms without payments. They use only the quantities demanded, not the values. */

import type { Mechanism, Outcome } from "../mechanism.ts";

/** Hands out units round-robin (max-min fairness): a bidder that wants less than an equal share leaves the rest to others. */
export const equalShare: Mechanism = ({ supply, demands }) => {
  const units = demands.map(() => 0);
  let left = supply;
  let isWanted = true;
  while (left > 0 && isWanted) {
    isWanted = false;
    for (const [bidder, demand] of demands.entries()) {
      const has = units[bidder] as number;
      if (left === 0 || has >= demand.length) continue;
      units[bidder] = has + 1;
      left--;
      isWanted = true;
    }
  }
  return free(units);
};

/** Serves each bidder's whole demand, in order of arrival. */
export const firstCome: Mechanism = ({ supply, demands }) => {
  let left = supply;
  return free(
    demands.map((demand) => {
      const units = Math.min(left, demand.length);
      left -= units;
      return units;
    }),
  );
};

function free(units: readonly number[]): Outcome {
  return { awards: units.map((count) => ({ units: count, payment: 0 })), price: null };
}
