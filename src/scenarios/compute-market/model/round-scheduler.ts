/**
 * The auction manager of a node. On the Raft leader it opens a round at a fixed interval; on any node it takes users' changes
 * of the rules. It keeps nothing that a successor needs: a round that is lost with it is simply held again.
 */

import { type Context, emit, isTagged, type Module, type Ref, type Term } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { defineServer, type NoreplyResult, noreply, reply, started } from "#beam/otp/index.ts";
import { handleLogMessage, type LogClient, reserveId } from "#foundation/consensus/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { agentsUp } from "#mabeam/variables/index.ts";
import { AUCTION_MANAGER } from "../names.ts";
import { poolOf } from "../rules/predictions.ts";
import type { Economy } from "../rules/state.ts";
import { AUCTION, closeAuction, isDeadlineOf, type OpenAuction, openAuction, withBid } from "./auction.ts";
import { economyOf, followEconomy } from "./follow-log.ts";
import { startTask } from "./tasks.ts";

type State = {
  readonly roundUs: number;
  readonly economy: Economy | null;
  readonly log: LogClient;
  readonly timer: Ref;
  /** The auction that it runs itself while `async_auctions` is off. */
  readonly open: OpenAuction | null;
};

/** The rest of a round is left for pricing and the commit. */
const BIDDING_SHARE = 0.7;
const IDLE_US = 200_000;

function tick(ctx: Context, state: State): State {
  const { economy, roundUs } = state;
  const isDue = state.log.isLeader && economy !== null && agentsUp(localView(ctx)).length > 0;
  const timer = ctx.startTimer(isDue ? roundUs : IDLE_US, ctx.self, "tick");
  if (!isDue) return { ...state, timer };
  const [log, id] = reserveId(state.log);
  const plan = { economy, id, biddingUs: Math.round(BIDDING_SHARE * roundUs) };
  const isBlocking = isFlagOff(ctx, "async_auctions");
  if (!isBlocking) startTask(ctx, AUCTION, plan);
  return { ...state, timer, log, open: isBlocking ? openAuction(ctx, plan, true) : null };
}

function report(ctx: Context, { round, auction, traders, predictions, incentives }: Economy): void {
  const sold = sum(auction.results.map(({ units }) => units));
  emit(ctx, "economy.round_settled", {
    round,
    sold,
    revenue: sum(auction.results.map(({ payment }) => payment)),
  });
  for (const [agent, { penalties }] of Object.entries(traders))
    for (const { offence } of penalties.filter((penalty) => penalty.round === round))
      emit(ctx, "economy.agent_penalised", { agent, offence });
  for (const fine of incentives.fines) emit(ctx, "economy.agent_fined", fine);
  for (const { proposal: number, bets, resolved } of predictions)
    if (resolved?.round === round)
      emit(ctx, "economy.prediction_resolved", { number, outcome: resolved.outcome, pool: poolOf(bets) });
}

function handleInfo(ctx: Context, message: Term, state: State): NoreplyResult<State> {
  if (isTagged(message, "timeout") && message[1] === state.timer) return noreply(tick(ctx, state));
  if (state.open !== null && isDeadlineOf(state.open, message)) return noreply(state, { continue: "close" });
  const step = handleLogMessage(ctx, state.log, message);
  if (step === undefined) return noreply(state);
  const { log } = step;
  const economy = economyOf(step);
  if (economy === undefined) return noreply({ ...state, log });
  if (log.isLeader && economy.round !== state.economy?.round) report(ctx, economy);
  return noreply({ ...state, log, economy });
}

export function auctionManagerModule(roundUs: number): Module {
  return defineServer<State>(AUCTION_MANAGER, {
    init(ctx) {
      const log = followEconomy(ctx, AUCTION_MANAGER);
      const timer = ctx.startTimer(IDLE_US, ctx.self, "tick");
      return started({ roundUs, economy: null, log, timer, open: null });
    },
    handleCall(ctx, request: Term, _from, state) {
      if (state.open === null) return reply(["error", "no_auction"], state);
      const open = withBid(ctx, state.open, request);
      const next = { ...state, open };
      return open.awaited.length === 0 ? reply("ok", next, { continue: "close" }) : reply("ok", next);
    },
    handleCast: (_ctx, _request, state) => noreply(state),
    handleInfo,
    *handleContinue(ctx, _step, state) {
      if (state.open !== null) yield* closeAuction(ctx, state.open);
      return noreply({ ...state, open: null });
    },
  });
}
