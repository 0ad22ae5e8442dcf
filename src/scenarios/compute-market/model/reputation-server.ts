/** The reputation server of a node: maintains a table of scores from the replicated ratings and penalties. */

import type { Blocking, Context, Module } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { handleLogMessage, type LogClient } from "#foundation/consensus/index.ts";
import { hotCall, type Operation } from "#mabeam/platform/index.ts";
import { REPUTATION } from "../names.ts";
import { allReputations } from "../rules/reputation.ts";
import type { ByAgent, Economy } from "../rules/state.ts";
import { CALL_BUGS } from "./call-bugs.ts";
import { economyOf, followEconomy, readRow } from "./follow-log.ts";

const SCAN_US_PER_RATING = 50;

type Scores = ByAgent<number> | undefined;

function scan(ctx: Context, economy: Economy): ByAgent<number> {
  ctx.spend(
    SCAN_US_PER_RATING * sum(Object.values(economy.traders).map(({ ratings }) => ratings.length + 1)),
  );
  return allReputations(economy);
}

/** The blocking variant scans the whole history for each caller. */
export const SCAN_REPUTATIONS: Operation<null, Scores> = {
  id: "reputation_read_table",
  run(ctx) {
    const economy = readRow<Economy>(ctx, REPUTATION, "history");
    return economy && scan(ctx, economy);
  },
};

/** Undefined if the server is down, or blocks and does not answer in time. */
export function* readReputations(ctx: Context, timeoutUs: number): Blocking<Scores> {
  // biome-ignore lint/correctness/useYield: a cure may wait, and a table read does not need to.
  function* cure(): Blocking<Scores> {
    return ctx.hasDefect(CALL_BUGS.reputationIsEmpty)
      ? undefined
      : readRow<ByAgent<number>>(ctx, REPUTATION, "scores");
  }
  const result = yield* hotCall(ctx, SCAN_REPUTATIONS, null, { timeoutUs, cure });
  return result.ok ? result.value : undefined;
}

/** `round` is the one that the table is of. */
type State = { readonly log: LogClient; readonly round: number | null };

export const reputationModule: Module = defineServer<State>(REPUTATION, {
  init(ctx) {
    ctx.tableNew(REPUTATION);
    return started({ log: followEconomy(ctx, REPUTATION), round: null });
  },
  handleCast: (_ctx, _request, state) => noreply(state),
  handleInfo(ctx, message, state) {
    const step = handleLogMessage(ctx, state.log, message);
    if (step === undefined) return noreply(state);
    const economy = economyOf(step);
    if (economy === undefined || economy.round === state.round) return noreply({ ...state, log: step.log });
    ctx.tablePut(REPUTATION, "history", economy);
    ctx.tablePut(REPUTATION, "scores", scan(ctx, economy));
    return noreply({ log: step.log, round: economy.round });
  },
});
