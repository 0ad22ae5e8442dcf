/** Reads a market: its auctioneer, accounts and agents, including the true values that its processes hide from each other. */

import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import {
  AUCTIONEER,
  type AuctioneerState,
  type Bid,
  type BidderState,
  efficiency,
  jainIndex,
  LEDGER,
  type LedgerState,
  type PricePoint,
  priceCalledAtUs,
  readAuctioneer,
  readBidder,
  readLedger,
  revenue,
  unitsWon,
} from "../auction/index.ts";

export interface MarketReading extends AuctioneerState {
  /** The auctioneer's pid. */
  readonly pid: string;
  readonly node: string;
  readonly name: string;
  readonly ledger: LedgerState | undefined;
  /** In the configured order. Agents that are down are omitted. */
  readonly agents: readonly MarketAgent[];
}

export interface MarketAgent extends BidderState {
  readonly pid: string;
  readonly node: string;
}

/** What is known of a round when it is over. */
export interface RoundFigures {
  readonly round: number;
  /** Credits paid for a unit, on average; undefined where nothing was sold. */
  readonly pricePerUnit: number | undefined;
  /** Value of the jobs that ran as a share of the best there could have been. */
  readonly efficiency: number;
  /** How equally the units were shared out. */
  readonly jainIndex: number;
}

/** Undefined in a world without a market, and while its auctioneer is down. */
export function readMarket(nodes: readonly Node[]): MarketReading | undefined {
  for (const node of nodes) {
    const auctioneer = processAt(node, AUCTIONEER);
    const state = auctioneer === undefined ? undefined : readAuctioneer(auctioneer);
    if (auctioneer === undefined || state === undefined) continue;
    const ledger = processAt(node, LEDGER);
    return {
      ...state,
      pid: auctioneer.pid.toString(),
      node: node.name,
      name: AUCTIONEER,
      ledger: ledger === undefined ? undefined : readLedger(ledger),
      agents: state.seats.flatMap((seat) => readAgent(nodes[seat.node], seat.name) ?? []),
    };
  }
  return undefined;
}

function readAgent(node: Node | undefined, name: string): MarketAgent | undefined {
  const process = node === undefined ? undefined : processAt(node, name);
  const state = process === undefined ? undefined : readBidder(process);
  if (node === undefined || process === undefined || state === undefined) return undefined;
  return { ...state, pid: process.pid.toString(), node: node.name };
}

/** An agent's job values in a round; undefined if it missed that round or no longer has it. */
export function jobsOf({ open, finished }: BidderState, round: number): Bid | undefined {
  if (open?.round === round) return open.jobs;
  return finished?.round === round ? finished.jobs : undefined;
}

/** The figures of the newest round; undefined when it was void, or there was none. */
export function figuresOf({ closed, agents }: MarketReading): RoundFigures | undefined {
  if (closed === null || closed.voidReason !== null) return undefined;
  const values: Bid[] = [];
  const got: number[] = [];
  const won = unitsWon(closed);
  const units: number[] = [];
  for (const agent of agents) {
    const jobs = jobsOf(agent, closed.round);
    if (jobs === undefined) continue;
    values.push(jobs);
    const at = closed.bidders.indexOf(agent.name);
    units.push(closed.awards[at]?.units ?? 0);
    got.push(won[at] ?? 0);
  }
  const sold = sum(won);
  return {
    round: closed.round,
    pricePerUnit: sold === 0 ? undefined : revenue(closed.awards) / sold,
    efficiency: efficiency(values, units, closed.supply),
    jainIndex: jainIndex(got),
  };
}

/** The prices called in the current round, or else in the latest one, without the price that is still open. */
export function pricePath({
  open,
  closed,
}: MarketReading): readonly (PricePoint & { readonly atUs: number })[] {
  const running = open?.clock?.path ?? [];
  const round = running.length > 0 ? open?.round : closed?.round;
  const path = running.length > 0 ? running : (closed?.path ?? []);
  return path.map(({ price, wanted }, i) => ({ atUs: priceCalledAtUs(round ?? 0, i), price, wanted }));
}
