/**
 * The service of `wake-me`: clients and concurrent servers. A server pauses briefly now and then, which is harmless. When
 * degraded, some of its calls are very slow.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Context, Module, Term } from "#beam/kernel/index.ts";
import { isTagged } from "#beam/kernel/index.ts";
import { type Distribution, sampleDurationUs } from "#beam/numeric/index.ts";
import { type ChildSpec, cast, defineServer, noreply, started } from "#beam/otp/index.ts";
import { ring } from "#foundation/alerts/index.ts";
import { feedEvent, type MetricDefinition } from "#foundation/telemetry/index.ts";

export const SERVERS = ["server_1", "server_2", "server_3", "server_4"] as const;

/** A server's degradation: `percent` of its calls take `extraUs` longer. */
export type Illness = { readonly percent: number; readonly extraUs: number };

const MS_US = 1_000;
const ANSWERED = "shop.answered";

/** Every reply updates this metric. Replies are not narrated, because there are too many. */
export const ANSWER_METRIC: MetricDefinition = {
  id: "shop.answer_ms",
  title: "Time to an answer",
  hint: "From a call to its answer, waiting and work together.",
  kind: "histogram",
  unit: "ms",
  event: ANSWERED,
  value: "answerUs",
  divideBy: MS_US,
  labels: ["server"],
};

const WORK: Distribution = { kind: "shifted_exponential", shift: 5_000, mean: 15_000 };
const TIDY_EVERY: Distribution = { kind: "exponential", mean: 400 * SECOND_US };
const TIDY_US = [100_000, 1_700_000] as const;

type ServerState = { readonly name: string; readonly illness: Illness | null };

const server = defineServer<ServerState>("shop_server", {
  init(ctx, name: string) {
    tidyLater(ctx);
    return started({ name, illness: null });
  },
  handleCast(ctx, message: Term, state) {
    if (isTagged(message, "ill")) return noreply({ name: state.name, illness: message[1] as Illness | null });
    const sentUs = Number(message);
    const { illness } = state;
    const isSlow = illness !== null && ctx.drawBetween("is slow", 1, 100) <= illness.percent;
    ctx.sendAfter(drawn(ctx, "work", WORK) + (isSlow ? illness.extraUs : 0), ctx.self, ["answer", sentUs]);
    return noreply(state);
  },
  handleInfo(ctx, message, state) {
    if (isTagged(message, "answer")) {
      const answerUs = ctx.now() - Number(message[1]);
      feedEvent(ctx, ANSWERED, { server: state.name, answerUs });
      ring(ctx, ANSWER_METRIC.id, answerUs / MS_US);
      return noreply(state);
    }
    if (message === "tidy") {
      tidyLater(ctx);
      ctx.spend(ctx.drawBetween("tidying", ...TIDY_US));
      return noreply(state);
    }
    return noreply(state);
  },
});

function tidyLater(ctx: Context): void {
  ctx.sendAfter(drawn(ctx, "tidy", TIDY_EVERY), ctx.self, "tidy");
}

function drawn(ctx: Context, purpose: string, distribution: Distribution): number {
  return sampleDurationUs(distribution, { nextUint32: () => ctx.draw(purpose) });
}

/** Sends calls at random times to random servers. */
const callers = defineServer<number>("shop_callers", {
  init(ctx, callsPerSecond: number) {
    ctx.sendAfter(1, ctx.self, "call");
    return started(callsPerSecond);
  },
  handleInfo(ctx, message, callsPerSecond) {
    if (message !== "call") return noreply(callsPerSecond);
    const name = SERVERS[ctx.drawBetween("server", 0, SERVERS.length - 1)];
    if (name !== undefined) cast(ctx, name, ctx.now());
    const gap: Distribution = { kind: "exponential", mean: SECOND_US / callsPerSecond };
    ctx.sendAfter(drawn(ctx, "gap", gap), ctx.self, "call");
    return noreply(callsPerSecond);
  },
});

export function shopChildren(callsPerSecond: number): readonly ChildSpec[] {
  const free = { costUs: 0 };
  return [
    ...SERVERS.map(
      (name): ChildSpec => ({
        id: name,
        start: ["gen_server", "start_link", ["shop_server", name, { name, ...free }]],
      }),
    ),
    {
      id: "callers",
      start: ["gen_server", "start_link", ["shop_callers", callsPerSecond, { name: "callers", ...free }]],
    },
  ];
}

export const SHOP_MODULES: readonly Module[] = [server, callers];
