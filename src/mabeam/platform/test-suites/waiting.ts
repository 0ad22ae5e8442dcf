/** One test, that a linearizable read through Raft succeeds, written with a sleep, with polling and with a receive. */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import { CONSENSUS, readCurrentAsync } from "#foundation/consensus/index.ts";
import { isFlagOn } from "#foundation/feature-flags/index.ts";
import { concurrently, report, sleep } from "./result.ts";

const WAITING = "waiting_tests";
const STYLES = ["sleep", "poll", "event"] as const;
type Style = (typeof STYLES)[number];

const REPETITIONS = 40;
/** A follower's read takes four hops of 13 ms on average, so this is usually enough. */
const SLEEP_US = 55_000;
const POLL_US = 20_000;
const TIMEOUT_US = 1_000_000;

/** Seeded bug: a test that waits for its message gives up as early as one that sleeps. */
const GIVES_UP_EARLY = "event_wait_gives_up_early";

function* answerBy(
  ctx: Context,
  style: Style,
  match: (message: Term) => boolean,
): Blocking<Term | typeof TIMEOUT> {
  if (style === "event")
    return yield* receiveWithin(ctx.hasDefect(GIVES_UP_EARLY) ? SLEEP_US : TIMEOUT_US, match);
  const [pauseUs, looks] = style === "sleep" ? [SLEEP_US, 1] : [POLL_US, TIMEOUT_US / POLL_US];
  for (let look = 0; look < looks; look++) {
    yield* sleep(pauseUs);
    const answer = yield* receiveWithin(0, match);
    if (answer !== TIMEOUT) return answer;
  }
  return TIMEOUT;
}

function* repeat(ctx: Context, style: Style): Blocking<undefined> {
  const sinceUs = ctx.now();
  let failures = 0;
  for (let tag = 0; tag < REPETITIONS; tag++) {
    readCurrentAsync(ctx, { by: "read_index", timeoutUs: TIMEOUT_US, tag });
    const answer = yield* answerBy(
      ctx,
      style,
      (message) => isTagged(message, CONSENSUS) && message[2] === tag,
    );
    if (answer === TIMEOUT || !isTagged((answer as readonly Term[])[3], "ok")) failures++;
  }
  const figures = { runs: REPETITIONS, failures, meanMs: (ctx.now() - sinceUs) / REPETITIONS / 1_000 };
  report(ctx, { test: `Raft read, by ${style}`, verdict: failures === 0 ? "passed" : "failed", figures });
}

export const waitingTests: Module = {
  name: WAITING,
  functions: {
    repeat,
    integration: (ctx: Context) => repeat(ctx, isFlagOn(ctx, "event_driven_tests") ? "event" : "sleep"),
    *waiting(ctx: Context): Blocking<undefined> {
      yield* concurrently(
        ctx,
        STYLES.map((style) => [WAITING, "repeat", [style]]),
      );
    },
  },
};
