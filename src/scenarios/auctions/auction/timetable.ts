/**
 * When things happen in a market. Rounds are numbered by the clock, so that an auctioneer which has crashed never uses a
 * number twice.
 */

/** From one round to the next. */
const ROUND_US = 1_000_000;
/** The window for sealed bids: many times the message latency. */
export const BIDDING_US = 200_000;
/** How long each called price stays open. The longest possible sequence of prices still fits into a round. */
export const PRICE_US = 15_000;
/** The auctioneer's timeout for a ledger request, and its maximum number of attempts. */
export const LEDGER_PATIENCE_US = 40_000;
export const LEDGER_QUESTIONS = 3;
/** The ledger rejects an older request, because the auctioneer may have voided the round by then. */
export const VALID_US = LEDGER_PATIENCE_US * (LEDGER_QUESTIONS - 1);

/** The round that is open at this time. */
export function roundAt(nowUs: number): number {
  return Math.floor(nowUs / ROUND_US);
}

/** The next round to open after `after`, and the time until then. Rounds whose start has passed are skipped. */
export function nextRound(nowUs: number, after: number): { readonly round: number; readonly inUs: number } {
  const round = Math.max(roundAt(nowUs), after) + 1;
  return { round, inUs: round * ROUND_US - nowUs };
}

/** When the price at index `place` in a round was called, unless the node was busy. */
export function priceCalledAtUs(round: number, place: number): number {
  return round * ROUND_US + place * PRICE_US;
}
