/**
 * A bidder: an agent that needs GPU time to train models. In every round it has new jobs, each worth some credits and needing
 * one unit; jobs that get no unit expire. It bids for them, runs the most valuable ones on the units that it wins, and tracks
 * its surplus.
 *
 * Jobs are drawn from the agent's own random stream when the round opens, so they do not depend on the rule or on any bid.
 */

import {
  type Context,
  emit,
  error,
  isDamaged,
  isTagged,
  type Process,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { observeJobs, observeShader } from "./history.ts";
import { drawJobs, drawPackages, shade } from "./jobs.ts";
import { type Bid, type Demand, worthOf } from "./mechanism.ts";
import { BIDDER } from "./names.ts";
import { hourByHour, type PackageBid } from "./package.ts";
import type { PackageRule } from "./rule-names.ts";

export type BidderPlan = {
  readonly name: string;
  /** Where the auctioneer is. */
  readonly market: { readonly name: string; readonly node: number };
  /** The percentage by which it shades its bids below its true values. */
  readonly shadePercent: number;
};

/** This agent's result in a finished round: its jobs' values, how many it ran and what it paid. */
export type FinishedRound = {
  readonly round: number;
  readonly jobs: Bid;
  readonly units: number;
  readonly payment: number;
};

/** Totals since the start of the run; they survive restarts. */
export type Gains = {
  /** The newest round that is counted. */
  readonly round: number;
  readonly units: number;
  readonly paid: number;
  readonly surplus: number;
};

const NOTHING: Gains = { round: 0, units: 0, paid: 0, surplus: 0 };

export type BidderState = {
  readonly name: string;
  readonly market: BidderPlan["market"];
  readonly shadePercent: number;
  /** The current round and this agent's jobs in it. */
  readonly open: { readonly round: number; readonly jobs: Bid } | null;
  readonly finished: FinishedRound | null;
  readonly gains: Gains;
};

/** The messages that the auctioneer sends to a bidder. */
export type MarketCall =
  /** `rule` is present only in a package auction. */
  | readonly ["call_bids", round: number, rule?: PackageRule]
  | readonly ["call_price", round: number, price: number]
  | readonly ["result", round: number, units: number, payment: number];

type Saved = Pick<BidderState, "shadePercent" | "gains">;

export const bidderModule = defineServer<BidderState>(BIDDER, {
  init(ctx, { name, market, shadePercent }: BidderPlan) {
    const saved = ctx.diskGet(name);
    const known = saved === undefined || isDamaged(saved) ? undefined : (saved as Saved);
    const { gains, shadePercent: shade } = known ?? { gains: NOTHING, shadePercent };
    return started({ name, market, shadePercent: shade, open: null, finished: null, gains });
  },
  handleCast(ctx, call: MarketCall, state) {
    switch (call[0]) {
      case "call_bids":
      case "call_price":
        return noreply(answer(ctx, state, call));
      case "result":
        return noreply(finish(ctx, state, call));
      default:
        return error("function_clause");
    }
  },
  handleInfo: hearOrder,
});

/** Handles the input `["shade_bids", percent]`, which starts or stops bid shading. */
function hearOrder(ctx: Context, message: Term, state: BidderState): NoreplyResult<BidderState> {
  if (!isTagged(message, "shade_bids")) return noreply(state);
  const shadePercent = message[1] as number;
  emit(ctx, "market.agent_lies", { agent: state.name, percent: shadePercent });
  ctx.diskPut(state.name, { shadePercent, gains: state.gains });
  const { name, market, open, finished, gains } = state;
  return noreply({ name, market, shadePercent, open, finished, gains });
}

/** Replies with a sealed bid, or with the units wanted at the called price. The first call of a round draws its jobs. */
function answer(
  ctx: Context,
  state: BidderState,
  call: Exclude<MarketCall, readonly ["result", ...unknown[]]>,
): BidderState {
  const { name, market, shadePercent } = state;
  const round = call[1];
  const rule = call[0] === "call_bids" ? call[2] : undefined;
  const draw = rule === undefined ? drawJobs : drawPackages;
  const open = state.open?.round === round ? state.open : { round, jobs: draw(ctx, name) };
  if (open !== state.open && shadePercent > 0)
    observeShader(ctx, round, { agent: name, percent: shadePercent });
  const said = shade(open.jobs, shadePercent);
  if (call[0] === "call_bids")
    ctx.cast(market, ["bid", round, name, rule === "hour_by_hour" ? hourByHour(said as PackageBid) : said]);
  else {
    const price = call[2];
    const wanted = (said as Demand).filter((value) => value >= price).length;
    ctx.cast(market, ["wants", round, name, price, wanted]);
  }
  return open === state.open ? state : withOpen(state, open);
}

function withOpen(state: BidderState, open: BidderState["open"]): BidderState {
  const { name, market, shadePercent, finished, gains } = state;
  return { name, market, shadePercent, open, finished, gains };
}

/**
 * Runs the best jobs on the units won. A duplicate result is ignored. An agent that has crashed since bidding, or gets the
 * result too late, has still paid but has lost that round's jobs.
 */
function finish(
  ctx: Context,
  state: BidderState,
  [, round, units, payment]: Extract<MarketCall, readonly ["result", ...unknown[]]>,
): BidderState {
  const { name, market, shadePercent, open, gains } = state;
  if (round <= gains.round) return state;
  const jobs = open?.round === round ? open.jobs : [];
  observeJobs(ctx, round, { agent: name, jobs });
  const next: Gains = {
    round,
    units: gains.units + units,
    paid: gains.paid + payment,
    surplus: gains.surplus + worthOf(jobs, units) - payment,
  };
  ctx.diskPut(name, { shadePercent, gains: next });
  return {
    name,
    market,
    shadePercent,
    open,
    finished: { round, jobs, units, payment },
    gains: next,
  };
}

export function readBidder(process: Process): BidderState | undefined {
  const server = serverStateOf(process);
  return server?.module === BIDDER ? (server.state as unknown as BidderState) : undefined;
}
