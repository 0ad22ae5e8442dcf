/**
 * Keeps the auction's newest rounds for the pages, outside the simulation. The auctioneer and the bidders themselves remember only
 * the last one.
 */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";
import type { Bid } from "./mechanism.ts";
import type { ClosedRound } from "./round.ts";

export const ROUNDS_KEPT = 300;

export type Shader = { readonly agent: string; readonly percent: number };
type Jobs = { readonly agent: string; readonly jobs: Bid };

const CLOSED: ObservationLog = { name: "market_closed", keysKept: ROUNDS_KEPT };
/** The bidders are a round ahead of the auctioneer's result. */
const SHADERS: ObservationLog = { name: "market_shaders", keysKept: ROUNDS_KEPT + 1 };
const JOBS: ObservationLog = { name: "market_jobs", keysKept: ROUNDS_KEPT };

export function observeClosed(ctx: Context, closed: ClosedRound): void {
  ctx.observe(CLOSED, closed.round, closed);
}

/** Records that an agent shades its bids (bids below its true values) in this round. */
export function observeShader(ctx: Context, round: number, shader: Shader): void {
  ctx.observe(SHADERS, round, shader);
}

/** Records the jobs that an agent still had when it received the round's result. */
export function observeJobs(ctx: Context, round: number, jobs: Jobs): void {
  ctx.observe(JOBS, round, jobs);
}

export interface PastRound {
  readonly closed: ClosedRound;
  readonly shaders: readonly Shader[];
  /** The true values, by bidder. */
  readonly values: readonly Bid[];
}

/** Reads a round from the logs; undefined if it was not held, or is no longer kept. */
export function readPastRound(nodes: readonly Node[], round: number): PastRound | undefined {
  const [closed] = readObservations<ClosedRound>(nodes, CLOSED, round);
  if (closed === undefined) return undefined;
  const heard = readObservations<Jobs>(nodes, JOBS, round);
  return {
    closed,
    shaders: readObservations<Shader>(nodes, SHADERS, round)
      .filter(({ agent }) => closed.bidders.includes(agent))
      .sort((a, b) => (a.agent < b.agent ? -1 : 1)),
    values: closed.bidders.map((name) => heard.find(({ agent }) => agent === name)?.jobs ?? []),
  };
}
