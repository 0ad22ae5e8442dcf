/**
 * The compute budget, split into shares by escrow (O'Neil 1986). A node counts its tasks in the shared counter without
 * asking anybody, up to its share. So a node that is cut off spends its share and stops.
 *
 * Invariant: all that was ever added to shares is at most `limit`.
 *
 * | command | effect |
 * |---|---|
 * | ask, request | the node wants its own count to be allowed up to `wanted`; a repeated request adds nothing |
 * | refill, period | raises the limit, if `period` is the current one |
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import { BUDGET } from "./names.ts";
import { ALL_ON, type Switches, withSwitches } from "./switches.ts";

export type Share = {
  readonly node: number;
  /** Changes when the node restarts: a crash can lose its last counts, so it forfeits the rest of its share. */
  readonly account: string;
  /** The node's own count may rise to this. */
  readonly upTo: number;
  readonly wanted: number;
};

export type ShareRequest = Omit<Share, "upTo"> & { readonly own: number };

export type Budget = Switches & {
  readonly perPeriod: number;
  readonly period: number;
  /** Tasks, since the start. */
  readonly limit: number;
  readonly granted: number;
  readonly shares: readonly Share[];
};

function withRequest(budget: Budget, { node, account, own, wanted }: ShareRequest): Budget {
  const known = budget.shares.find((share) => share.node === node && share.account === account);
  const share = { node, account, upTo: known?.upTo ?? own, wanted: Math.max(wanted, known?.wanted ?? 0) };
  return { ...budget, shares: [...budget.shares.filter((other) => other.node !== node), share] };
}

/** Divides what is free evenly among the nodes that want more. The remainder goes to those that have asked earliest. */
function handOut(before: Budget): Budget {
  let { shares, granted } = before;
  for (;;) {
    const wanting = shares.filter(({ upTo, wanted }) => upTo < wanted).length;
    if (wanting === 0 || granted === before.limit) return { ...before, shares, granted };
    const portion = Math.ceil((before.limit - granted) / wanting);
    shares = shares.map((share) => {
      const added = Math.max(0, Math.min(portion, share.wanted - share.upTo, before.limit - granted));
      granted += added;
      return { ...share, upTo: share.upTo + added };
    });
  }
}

export function budgetMachine(perPeriod: number): StateMachine<Term> {
  return withSwitches<Budget>({
    name: BUDGET,
    initial: { ...ALL_ON, perPeriod, period: 0, limit: perPeriod, granted: 0, shares: [] },
    apply(before, { command }) {
      const [, verb, given] = command as readonly Term[];
      if (verb === "refill" && given !== before.period) return { state: before, answer: "ok", notices: [] };
      const state = handOut(
        verb === "refill"
          ? { ...before, period: before.period + 1, limit: before.limit + perPeriod }
          : withRequest(before, given as ShareRequest),
      );
      return { state, answer: "ok", notices: [[BUDGET, state]] };
    },
  });
}
