/** Turns an agent's valuation into its submission and sends it. That may wait for servers, so a helper of Comms runs it. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Module, Term } from "#beam/kernel/index.ts";
import { cast, tryCall } from "#beam/otp/index.ts";
import { traceBegin } from "#foundation/call-trace/index.ts";
import { hotCall, recordHotCall } from "#mabeam/platform/index.ts";
import type { Requests } from "../incentives/state.ts";
import { bestListing } from "../rules/marketplace.ts";
import { scaleBids } from "../rules/slot-auction.ts";
import type { Economy, Offer, Report, Submission } from "../rules/state.ts";
import { type Announcement, BID } from "./auction.ts";
import { CALL_BUGS } from "./call-bugs.ts";
import { bidKey, READ_MARKET } from "./market-data.ts";
import { calculate } from "./pricing-calculator.ts";
import { readReputations } from "./reputation-server.ts";
import { habitsOf, requestsOf } from "./strategy.ts";
import type { Valuation } from "./valuation.ts";

export const BIDDER = "compute_bidder";

const CALL_TIMEOUT_US = 200_000;
/** One for each of the four servers. */
export const BID_TIMEOUT_US = 4 * CALL_TIMEOUT_US;
/** A model is offered for this share of what a training slot costs. */
const MODEL_PRICE_SHARE = 0.25;
const OVERSTATED_LOSS_SHARE = 0.7;

export type Intent = Valuation & {
  readonly agent: string;
  /** The snapshot that it offers; null if models are not traded. */
  readonly model: number | null;
  readonly reports: readonly Report[];
  /** Null if no mechanism takes requests. */
  readonly forReview: Pick<Requests, "snapshot" | "reviews"> | null;
};

/** The parts of a submission that only some rounds or strategies have. */
function optionalParts(
  economy: Economy,
  round: number,
  intent: Intent,
): Pick<Submission, "bundles" | "auditAsk" | "requests"> {
  const { agent, bundles, forReview } = intent;
  const percent = economy.settings.bidPercent[agent] ?? 100;
  return {
    ...(bundles && {
      bundles: bundles.map((bundle) => ({ ...bundle, bid: scaleBids([bundle.value], percent)[0] ?? 0 })),
    }),
    // A postponed audit is taken to fill idle time, so it displaces no training.
    ...(habitsOf(economy.settings, agent).postpones && { auditAsk: 0 }),
    ...(forReview && { requests: { ...forReview, ...requestsOf(economy, round, intent) } }),
  };
}

function* offerOf(
  ctx: Context,
  { auction, settings }: Economy,
  { agent, model, loss }: Intent,
): Blocking<Offer | null> {
  if (model === null) return null;
  const demands = auction.results.map(({ bids }) => bids);
  const slotPrice = yield* calculate(
    ctx,
    { kind: "slot_price", demands, supply: auction.supply },
    CALL_TIMEOUT_US,
  );
  if (slotPrice === undefined) return null;
  const claimed = settings.conduct[agent] === "overstate" ? Math.floor(OVERSTATED_LOSS_SHARE * loss) : loss;
  return { model, loss: claimed, price: Math.ceil(MODEL_PRICE_SHARE * slotPrice) };
}

function* purchaseOf(
  ctx: Context,
  { listings, settings }: Economy,
  { agent, model, loss }: Intent,
): Blocking<number | null> {
  const reputations = model === null ? undefined : yield* readReputations(ctx, CALL_TIMEOUT_US);
  if (reputations === undefined) return null;
  const others = listings.filter(({ seller }) => seller !== agent);
  // A wash trader buys the weakest model, only to give its seller a good rating.
  const isWashing = settings.conduct[agent] === "wash_trade";
  const chosen = isWashing
    ? others.sort((a, b) => b.loss - a.loss)[0]
    : bestListing(others, settings.mechanisms.staking === "on" ? reputations : {}, loss);
  return chosen?.id ?? null;
}

function* bid(
  ctx: Context,
  { round, auction, isBlocking }: Announcement,
  intent: Intent,
): Blocking<Result<null, Term>> {
  const read = yield* hotCall(ctx, READ_MARKET, null, { timeoutUs: CALL_TIMEOUT_US });
  const economy = read.ok ? read.value : undefined;
  if (economy === undefined) return err("no_market_data");
  const { agent, values, loss, auditCost, reports } = intent;
  const bids = scaleBids(values, economy.settings.bidPercent[agent] ?? 100);
  const offer = yield* offerOf(ctx, economy, intent);
  const buys = yield* purchaseOf(ctx, economy, intent);
  const submission: Submission = {
    agent,
    values,
    bids,
    auditCost,
    loss,
    offer,
    buys,
    reports,
    responseMs: 0,
    ...optionalParts(economy, round, intent),
  };
  const startUs = ctx.now();
  traceBegin(ctx, "async_auctions", bidKey(round, agent));
  if (isBlocking) yield* tryCall(ctx, auction, [BID, round, submission], CALL_TIMEOUT_US);
  else if (!ctx.hasDefect(CALL_BUGS.dropsBids)) cast(ctx, auction, [BID, round, submission]);
  recordHotCall(ctx, "async_auctions", isBlocking, ctx.now() - startUs);
  return ok(null);
}

export const bidderModule: Module = { name: BIDDER, functions: { bid: bid as never } };
