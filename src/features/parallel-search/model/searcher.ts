/** An agent of a searching team: asks its notebook where to look, trains there for a while, reports the loss. */

import { cast, defineServer, noreply, started, tryCall } from "../../../engine/otp/index.ts";
import { lossAt } from "./objective.ts";

export const SEARCHER = "searcher";
const TRAINING_US = 20_000;
const PAUSE_US = 2_000;
/** A measurement is off by up to so much: held-out data is never all data. */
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
