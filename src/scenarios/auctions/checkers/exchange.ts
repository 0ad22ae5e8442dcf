/** Checks that an exchange conserves credits and units, executes each request once, and matches in price-time priority. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { serverRule, serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { totalOf } from "../auction/index.ts";
import {
  type Clearing,
  type EngineState,
  hasPriority,
  MATCHING_ENGINE,
  readEngine,
} from "../exchange/index.ts";

const engines = serviceChanges(MATCHING_ENGINE, readEngine);

/** Also checked across restarts of the matching engine, whose state is on disk. */
const conserved = serviceChecker<EngineState>(
  {
    id: "exchange_conserved",
    title: "Conservation: credits and units are never created or lost, and no account is overdrawn.",
    source: "Double-entry bookkeeping; delivery versus payment",
  },
  engines,
  () => {
    const totals = new Cell<string | undefined>(undefined);
    return {
      memory: [totals],
      inspect({ after }) {
        if (after === undefined) return undefined;
        const { credits, units } = after.clearing;
        const now = `${totalOf(credits.accounts)} credits and ${totalOf(units.accounts)} units`;
        const before = totals.value;
        totals.value = now;
        if (before !== undefined && now !== before) return `there were ${before}, now there are ${now}`;
        const balances = [...Object.entries(credits.accounts), ...Object.entries(units.accounts)];
        const overdrawn = balances.find(([, balance]) => balance < 0);
        return overdrawn === undefined ? undefined : `${overdrawn[0]} has ${overdrawn[1]}`;
      },
    };
  },
);

/** Builds a checker for the state change caused by one trader request. */
function letterRule(
  description: Pick<Checker, "id" | "title" | "source">,
  problemWith: (before: Clearing, after: Clearing) => string | undefined,
): Checker {
  const appliesTo = ({ clearing }: EngineState): boolean => totalOf(clearing.letters) > 0;
  return serverRule<EngineState>({ ...description, appliesTo }, engines, (before, after) =>
    before.clearing === after.clearing ? undefined : problemWith(before.clearing, after.clearing),
  );
}

const onceOnly = letterRule(
  {
    id: "exchange_letter_once",
    title: "Idempotence: a request is executed once, however often it is sent.",
    source: "Idempotent receiver (Hohpe and Woolf 2003)",
  },
  ({ letters: before }, { letters: after, orderId }) =>
    totalOf(after) > totalOf(before)
      ? undefined
      : `order ${orderId} comes from a request that was already executed`,
);

const notCrossed = letterRule(
  {
    id: "exchange_not_crossed",
    title: "Uncrossed book: the highest bid stays below the lowest ask.",
    source: "Continuous double auction",
  },
  (_, { book: { bids, asks } }) => {
    const bid = Math.max(...bids.map(({ price }) => price));
    const ask = Math.min(...asks.map(({ price }) => price));
    return bid < ask ? undefined : `a bid at ${bid} and an ask at ${ask} are both resting in the book`;
  },
);

const priority = letterRule(
  {
    id: "exchange_priority",
    title: "Price–time priority: the best price trades first, then the earliest order.",
    source: "Price–time priority",
  },
  (before, after) => {
    const waited = [...before.book.bids, ...before.book.asks];
    const waits = [...after.book.bids, ...after.book.asks];
    for (const { id, waitingId } of after.tape) {
      const served =
        id > before.credits.postedId ? waited.find((order) => order.id === waitingId) : undefined;
      if (served === undefined) continue;
      const passed = waits.find(
        (order) => order.side === served.side && order.id !== served.id && hasPriority(order, served),
      );
      if (passed !== undefined) return `trade ${id} filled order ${served.id} before order ${passed.id}`;
    }
    return undefined;
  },
);

export const EXCHANGE_CHECKERS: readonly Checker[] = [conserved, onceOnly, notCrossed, priority];
