/** The nine incentive mechanisms, and their check on one instance. */

import { BUGS, type Bugs } from "../names.ts";
import type { Verdicts } from "../rules/state.ts";
import { dynamicAllocation, dynamicPricing, multiObjective, vcg } from "./allocation.ts";
import { collusionResistance, effortRevelation, staking } from "./honesty.ts";
import type { IncentiveMechanism, Instance } from "./instance.ts";
import { insurance, systemicProtection } from "./risk.ts";

export const MECHANISMS: readonly IncentiveMechanism[] = [
  vcg,
  effortRevelation,
  collusionResistance,
  staking,
  insurance,
  systemicProtection,
  multiObjective,
  dynamicAllocation,
  dynamicPricing,
];

export function checkIncentives(instance: Instance, bugs: Bugs): readonly Verdicts[] {
  return MECHANISMS.map((one) => ({
    id: one.id,
    mechanism: one.check(instance, one === insurance && bugs.includes(BUGS.paysClaimsTwice)),
    flawed: one.check(instance, true),
  }));
}
