/** Values that the text of lesson 25 and its measurement share. */

import type { InputRecord } from "../../../engine/world/input.ts";

export const ATTACK_US = 5_000_000;
export const ESCALATE_US = 9_000_000;
export const END_US = 12_000_000;

export const PARAMETERS = { aggregator: "multi_krum", meanBaseline: true, stragglers: 0, dropoutPercent: 0 };

export function poison(agents: number, atUs: number): InputRecord {
  return { atUs, action: { kind: "poison_updates", target: "network", agents } };
}

export const ATTACKS = [poison(2, ATTACK_US), poison(4, ESCALATE_US)];
