/** A search agent: asks its team's notebook for a point, trains with it for a while, and reports the loss. */

import { cast, defineServer, noreply, started, tryCall } from "#beam/otp/index.ts";
import { lossAt } from "./objective.ts";

export const SEARCHER = "searcher";
const TRAINING_US = 20_000;
const PAUSE_US = 2_000;
/** The maximum measurement noise, which models a finite validation set. */
const NOISE = 0.01;
const UNIT = 4_294_967_296;

interface Searcher {
  readonly [key: string]: string | number;
  /** Name of its notebook. */
  readonly notebook: string;
  readonly agent: number;
  readonly optimum: number;
}

export const searcherModule = defineServer<Searcher>(SEARCHER, {
  init(ctx, args) {
    ctx.sendAfter(PAUSE_US, ctx.self, "go_on");
    return started(args as Searcher);
  },
  *handleInfo(ctx, message, state) {
    if (message !== "go_on") return noreply(state);
    const { notebook, agent, optimum } = state;
    const answer = yield* tryCall(ctx, notebook, ["next", agent]);
    if (answer.ok && answer.value === "rest") return noreply(state);
    ctx.sendAfter(PAUSE_US, ctx.self, "go_on");
    if (!answer.ok || typeof answer.value !== "number") return noreply(state);
    ctx.spend(TRAINING_US);
    const noise = (ctx.draw("noise") / UNIT - 0.5) * 2 * NOISE;
    cast(ctx, notebook, ["tried", agent, answer.value, lossAt(answer.value, optimum) + noise]);
    return noreply(state);
  },
});
