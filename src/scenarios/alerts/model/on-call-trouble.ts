/** The hidden fault of `on-call`: its kind, target and time are drawn from the seed and injected as ordinary inputs. */

import { createPrng, SECOND_US } from "#beam/base/index.ts";
import type { Action, InputRecord } from "#beam/world/faults/action.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import { compilePlan } from "#beam/world/faults/plan.ts";
import { SERVER, SERVER_NODES } from "./on-call-shop.ts";

/** Early enough to keep the wait short, and late enough for the alert rules to have a baseline. */
const FROM_US = 20 * SECOND_US;
const WITHIN_US = 20 * SECOND_US;
const STALL_US = 1_500_000;

/** Each fault lasts until an input ends it. */
const TROUBLES: readonly ((node: string) => Action)[] = [
  (target) => ({ kind: "slow_node", target, factor: 25 }),
  (node) => ({ kind: "suspend_process", target: `${node}:${SERVER}` }),
  (node) => ({ kind: "flood_process", target: `${node}:${SERVER}`, count: 10_000 }),
  (node) => ({ kind: "cut_link", target: `n1-${node}` }),
  (node) => ({ kind: "loss", target: `n1-${node}`, percent: 30 }),
];

/** One fault at one server. In one run of six it is only a transient stall, which ends before the alert fires. */
export function drawTrouble(seed: number): readonly InputRecord[] {
  const stream = createPrng(seed, "on-call");
  const atUs = FROM_US + stream.nextBelow(WITHIN_US);
  const node = SERVER_NODES[stream.nextBelow(SERVER_NODES.length)] ?? "n2";
  const trouble = TROUBLES[stream.nextBelow(TROUBLES.length + 1)];
  return compilePlan(
    [
      trouble === undefined
        ? { atUs, forUs: STALL_US, action: { kind: "pause_node", target: node } }
        : { atUs, action: trouble(node) },
    ],
    CORE_ACTIONS,
  );
}
