/** Checks that a market conserves money, sells no more than its supply, and sells only to bidders that accepted the price. */

import { sum } from "#beam/numeric/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { serverRule, serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import {
  AUCTIONEER,
  type AuctioneerState,
  type ClosedRound,
  isPackageRule,
  LEDGER,
  type LedgerState,
  placesOf,
  readAuctioneer,
  readLedger,
  totalOf,
  unitsWon,
  worthOf,
} from "../auction/index.ts";

const ledgers = serviceChanges(LEDGER, readLedger);
const auctioneers = serviceChanges(AUCTIONEER, readAuctioneer);

/** Also checked across restarts of the ledger, whose accounts are on disk. */
const moneyConserved = serviceChecker<LedgerState>(
  {
    id: "market_money_conserved",
    title: "Conservation: credits are never created or lost, and no account is overdrawn.",
    source: "Double-entry bookkeeping",
  },
  ledgers,
  () => {
    const total = new Cell<number | undefined>(undefined);
    return {
      memory: [total],
      inspect({ after }) {
        if (after === undefined) return undefined;
        const { accounts } = after.book;
        const [now, before] = [totalOf(accounts), total.value];
        total.value = now;
        if (before !== undefined && now !== before)
          return `there were ${before} credits, now there are ${now}`;
        const overdrawn = Object.entries(accounts).find(([, balance]) => balance < 0);
        return overdrawn === undefined ? undefined : `${overdrawn[0]} has ${overdrawn[1]} credits`;
      },
    };
  },
);

const bookedOnce = serverRule<LedgerState>(
  {
    id: "market_booked_once",
    title: "Idempotence: a round is booked once, however often it is sent.",
    source: "Idempotent receiver (Hohpe and Woolf 2003)",
    appliesTo: ({ book }) => book.postedId > 0,
  },
  ledgers,
  ({ book: before }, { book: after }) =>
    after.accounts !== before.accounts && after.postedId <= before.postedId
      ? `round ${after.postedId} was booked after round ${before.postedId}`
      : undefined,
);

/** Builds a checker that examines each posted round once, when it ends. */
function roundRule(
  description: Pick<Checker, "id" | "title" | "source">,
  problemWith: (round: ClosedRound) => string | undefined,
): Checker {
  const appliesTo = ({ closed }: AuctioneerState): boolean => closed?.voidReason === null;
  return serverRule<AuctioneerState>({ ...description, appliesTo }, auctioneers, (before, { closed }) =>
    closed === before.closed || closed === null || closed.voidReason !== null
      ? undefined
      : problemWith(closed),
  );
}

const unitsSold = roundRule(
  {
    id: "market_units_exist",
    title: "Feasibility: sales never exceed the supply, and no unit is sold twice.",
    source: "Feasible allocation",
  },
  (closed) => {
    const { round, rule, supply, awards } = closed;
    const sold = sum(unitsWon(closed));
    if (sold > supply) return `round ${round} sold ${sold} of ${supply} units`;
    const places = isPackageRule(rule) ? awards.flatMap(({ units }) => placesOf(units)) : [];
    const twice = places.find((place, i) => places.indexOf(place) !== i);
    return twice === undefined ? undefined : `round ${round} sold hour ${twice + 1} twice`;
  },
);

const nobodyOverpays = roundRule(
  {
    id: "market_bids_are_limits",
    title: "Individual rationality: no bidder pays more than it bid for what it wins.",
    source: "Individual rationality",
  },
  ({ round, bidders, demands, awards }) => {
    const at = awards.findIndex(({ units, payment }, i) => payment > worthOf(demands[i] ?? [], units));
    const award = awards[at];
    if (award === undefined) return undefined;
    const worth = worthOf(demands[at] ?? [], award.units);
    return `in round ${round} ${bidders[at]} pays ${award.payment} but bid only ${worth}`;
  },
);

export const MARKET_CHECKERS: readonly Checker[] = [moneyConserved, bookedOnce, unitsSold, nobodyOverpays];
