/**
 * When things happen in a market. Rounds are numbered by the clock, so that an auctioneer which has crashed never uses a
 * number twice.
 */

/** From one round to the next. */
const ROUND_US = 1_000_000;
/** So long after the call a sealed bid counts: many times what a message takes. */
export const BIDDING_US = 200_000;
/** So long a called price runs. The most prices there can be fit into a round. */
export const PRICE_US = 15_000;
/** The auctioneer asks the ledger again after so long, and gives up after so many questions. */
export const LEDGER_PATIENCE_US = 40_000;
export const LEDGER_QUESTIONS = 3;
/** A ledger that wakes up later than that books nothing: the auctioneer may have given the round up by then. */
export const VALID_US = LEDGER_PATIENCE_US * (LEDGER_QUESTIONS - 1);

/** The round whose second this is. */
export function roundAt(nowUs: number): number {
  return Math.floor(nowUs / ROUND_US);
}

/** The next round to open after this one, and when: one whose second has passed is left out. */
export function nextRound(nowUs: number, after: number): { readonly round: number; readonly inUs: number } {
  const round = Math.max(roundAt(nowUs), after) + 1;
  return { round, inUs: round * ROUND_US - nowUs };
}

/** When the price of this place in a round was called, unless its node was busy. */
export function priceCalledAtUs(round: number, place: number): number {
  return round * ROUND_US + place * PRICE_US;
}
