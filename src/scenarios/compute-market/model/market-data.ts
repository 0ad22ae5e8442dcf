/** The market data server of a node: keeps the newest state in a read table, and publishes each round to the node's agents. */

import type { Context, Module } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { traceEnd } from "#foundation/call-trace/index.ts";
import { handleLogMessage, type LogClient } from "#foundation/consensus/index.ts";
import { asService, HEALTHY } from "#foundation/service/index.ts";
import type { Operation } from "#mabeam/platform/index.ts";
import type { Review } from "../incentives/state.ts";
import { ECONOMY, MARKET_DATA } from "../names.ts";
import type { Contract, Economy, Trader } from "../rules/state.ts";
import { CALL_BUGS } from "./call-bugs.ts";
import { economyOf, followEconomy, readRow } from "./follow-log.ts";
import { type Habits, habitsOf } from "./strategy.ts";

/** After this many rounds' time without a settled one, the market counts as stalled. */
export const STALLED_ROUNDS = 4;

export const UPDATED = "market.data.updated";

/** What an agent is told after a round: its slots so far, and the contracts and reviews for which it has to test a model. */
export type Statement = Pick<Trader, "slots" | "echoSlots"> & {
  readonly round: number;
  readonly contracts: readonly Contract[];
  readonly reviews: readonly Review[];
  readonly habits: Habits;
};

type State = { readonly log: LogClient; readonly economy: Economy | null; readonly settledUs: number };

const ROW = "economy";

export const READ_MARKET: Operation<null, Economy | undefined> = {
  id: "market_read_table",
  run: (ctx) =>
    ctx.hasDefect(CALL_BUGS.marketIsEmpty) ? undefined : readRow<Economy>(ctx, MARKET_DATA, ROW),
};

/** A bid has its result when its agent is told of a round that contains it. */
export function bidKey(round: number, agent: string): string {
  return `${round}/${agent}`;
}

function publish(ctx: Context, economy: Economy): void {
  for (const [agent, { slots, echoSlots }] of Object.entries(economy.traders)) {
    const pid = ctx.whereis(agent);
    if (pid === undefined) continue;
    const statement: Statement = {
      slots,
      echoSlots,
      round: economy.round,
      reviews: economy.incentives.reviews.filter(({ panel }) => panel.includes(agent)),
      habits: habitsOf(economy.settings, agent),
      contracts: economy.contracts.filter(({ tester }) => tester === agent),
    };
    ctx.send(pid, [ECONOMY, UPDATED, statement]);
    if (economy.auction.results.some((result) => result.agent === agent))
      traceEnd(ctx, "async_auctions", bidKey(economy.round, agent));
  }
}

export function marketDataModule(roundUs: number): Module {
  const server = defineServer<State>(MARKET_DATA, {
    init(ctx) {
      ctx.tableNew(MARKET_DATA);
      return started({ log: followEconomy(ctx, MARKET_DATA), economy: null, settledUs: ctx.now() });
    },
    handleCast: (_ctx, _request, state) => noreply(state),
    handleInfo(ctx, message, before) {
      const step = handleLogMessage(ctx, before.log, message);
      if (step === undefined) return noreply(before);
      const state = { ...before, log: step.log };
      const economy = economyOf(step);
      if (economy === undefined) return noreply(state);
      ctx.tablePut(MARKET_DATA, ROW, economy);
      if (economy.round === state.economy?.round) return noreply({ ...state, economy });
      publish(ctx, economy);
      return noreply({ ...state, economy, settledUs: ctx.now() });
    },
  });
  return asService<State>(server, {
    health: (ctx, { settledUs }) =>
      ctx.now() - settledUs > STALLED_ROUNDS * roundUs
        ? { status: "degraded", reason: "no round settles" }
        : HEALTHY,
  });
}
