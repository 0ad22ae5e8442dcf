/**
 * A price that one server owns, and clients that read and change it. In one build every client calls the server; in the others,
 * clients read a table that the server maintains, and send changes without waiting for a reply.
 *
 * A price is the number of its last change. Changes reach the server in order, so a larger number is a newer price.
 */

import { resumePrng, SECOND_US } from "#beam/base/index.ts";
import { type Blocking, type Context, isTagged, type Module, Ref, work } from "#beam/kernel/index.ts";
import { type Distribution, sampleDurationUs } from "#beam/numeric/index.ts";
import { type ChildSpec, cast, defineServer, namedServer, noreply, reply, started } from "#beam/otp/index.ts";
import { emptyLane, type LanePlan, withSent, withServed } from "./lane.ts";
import { readLane, writeLane } from "./lane-table.ts";
import { CROWD } from "./names.ts";
import { noteLook, noteOpened, noteSent, noteShown, PRICE_FIGURES } from "./price-figures.ts";

/** `read_versions` gives read-your-writes: a client that does not find its own change in the table calls the server. */
export const BUILDS = ["ask_server", "read_table", "read_versions"] as const;
export type Build = (typeof BUILDS)[number];

export type BoardPlan = {
  readonly build: Build;
  /** The lane and the server are both named after the build. */
  readonly lane: LanePlan;
  readonly changePercent: number;
  /** How long after a change its sender looks at the price. */
  readonly lookAfterUs: number;
};

const PRICE = "price";

/** A request to the server: its number in the lane, its send time, and the change (0 for a read). */
type Job = readonly [number: number, sentUs: number, change: number];
type Server = { readonly build: Build; readonly serviceUs: number; readonly price: number };

const server = defineServer<Server>("price_server", {
  init(ctx, state: Server) {
    ctx.tableNew(state.build);
    return started(state);
  },
  *handleCall(ctx, [job, own]: readonly [job: Job, own: number], _from, state) {
    const next = yield* served(ctx, job, state);
    return reply([next.price, job[1], own], next);
  },
  *handleCast(ctx, job: Job, state) {
    return noreply(yield* served(ctx, job, state));
  },
});

/** A change becomes visible once its service time has passed. */
function* served(ctx: Context, [number, sentUs, change]: Job, state: Server): Blocking<Server> {
  const { build, serviceUs } = state;
  const nowUs = ctx.now();
  const lane = readLane(ctx, build);
  if (lane !== undefined) writeLane(ctx, withServed(lane, number, nowUs, nowUs - sentUs));
  yield* work(serviceUs);
  if (change === 0) return state;
  ctx.tablePut(build, PRICE, change);
  noteShown(ctx, build, change);
  return { build, serviceUs, price: change };
}

type Crowd = {
  readonly plan: BoardPlan;
  /** The random stream's state. All builds get the same, so they see the same clients at the same times. */
  readonly words: Int32Array;
  readonly people: number;
};

const crowd = defineServer<Crowd>(CROWD, {
  init(ctx, state: Crowd) {
    writeLane(ctx, emptyLane(state.plan.lane, ctx.now()));
    noteOpened(ctx, state.plan.build);
    ctx.sendAfter(1, ctx.self, "next");
    return started(state);
  },
  handleInfo(ctx, message, state) {
    const { plan } = state;
    if (message === "next") return noreply(come(ctx, state));
    if (isTagged(message, "set_arrival_rate")) {
      const lane = { ...plan.lane, ratePerSecond: Number(message[1]) };
      const measured = readLane(ctx, plan.build);
      if (measured !== undefined) writeLane(ctx, { ...measured, plan: lane });
      return noreply({ ...state, plan: { ...plan, lane } });
    }
    if (isTagged(message, "look")) look(ctx, plan, Number(message[1]));
    else if (Array.isArray(message) && message[0] instanceof Ref) {
      const [seen, sinceUs, own] = message[1] as readonly [number, number, number];
      noteLook(ctx, plan.build, { sinceUs, hasWaited: true, seen, own });
    }
    return noreply(state);
  },
});

/** Starts one client, regardless of earlier ones (open loop), and schedules the next after a random time. */
function come(ctx: Context, { plan, words, people }: Crowd): Crowd {
  const { build, lane, changePercent, lookAfterUs } = plan;
  const prng = resumePrng(words.slice());
  const gap: Distribution = { kind: "exponential", mean: SECOND_US / lane.ratePerSecond };
  ctx.sendAfter(sampleDurationUs(gap, prng), ctx.self, "next");
  const own = prng.nextBelow(100) < changePercent ? people + 1 : 0;
  if (own > 0) noteSent(ctx, build, own);
  if (build === "ask_server") ask(ctx, build, own, own);
  else if (own > 0) {
    cast(ctx, build, jobOf(ctx, build, own));
    ctx.sendAfter(lookAfterUs, ctx.self, ["look", own]);
  } else look(ctx, plan, own);
  return { plan, words: prng.state(), people: people + 1 };
}

/** Reads the table. Under `read_versions`, calls the server instead if the table lacks the client's own change. */
function look(ctx: Context, { build }: BoardPlan, own: number): void {
  const seen = Number(ctx.tableGet(build, PRICE) ?? 0);
  if (build === "read_versions" && seen < own) ask(ctx, build, 0, own);
  else noteLook(ctx, build, { sinceUs: ctx.now(), hasWaited: false, seen, own });
}

/** An asynchronous call. The reply carries the request's context, so no list of open calls is needed. */
function ask(ctx: Context, build: Build, change: number, own: number): void {
  ctx.request({ name: build, node: ctx.node }, "$gen_call", [jobOf(ctx, build, change), own]);
}

function jobOf(ctx: Context, build: Build, change: number): Job {
  const nowUs = ctx.now();
  const lane = readLane(ctx, build);
  if (lane === undefined) return [0, nowUs, change];
  const next = withSent(lane, nowUs);
  writeLane(ctx, next);
  return [next.sent, nowUs, change];
}

const figures = defineServer<null>(PRICE_FIGURES, {
  init(ctx) {
    ctx.tableNew(PRICE_FIGURES, { access: "public" });
    return started(null);
  },
});

/** The owner of the table of figures; it has to be started first. */
export function priceFiguresChild(): ChildSpec {
  return namedServer(PRICE_FIGURES);
}

export const BOARD_MODULES: readonly Module[] = [server, crowd, figures];
