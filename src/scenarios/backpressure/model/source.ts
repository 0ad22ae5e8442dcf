/**
 * The gen_server that sends a lane's calls. It is open loop: it does not wait for the previous reply.
 *
 * Each call is a request with its own alias and timer. When the timer fires, removing the monitor shows whether the reply has
 * arrived, so no list of open calls is needed. A source that was blocked does not catch up afterwards.
 */

import { resumePrng, SECOND_US } from "#beam/base/index.ts";
import { type Context, emit, isTagged, Ref } from "#beam/kernel/index.ts";
import { type Distribution, sampleDurationUs } from "#beam/numeric/index.ts";
import { cast, defineServer, noreply, started } from "#beam/otp/index.ts";
import { emptyLane, inSystem, type Lane, type LanePlan, withSent } from "./lane.ts";
import { readLane, writeLane } from "./lane-table.ts";
import { SOURCE } from "./names.ts";
import type { Job } from "./station.ts";

/** A source that is later than this for its next call counts as having been blocked. */
const HELD_US = 10_000;

export type SourceArgs = {
  readonly plan: LanePlan;
  /** The state of the random stream for Poisson arrivals. */
  readonly words: Int32Array;
};

type State = SourceArgs & {
  /** When the next call is due. Fractional, so that the rate is exact. */
  readonly dueUs: number;
  /** The queue length at which the next event is emitted. */
  readonly tellAt: number;
  readonly wasHeld: boolean;
};

const TELL_FROM = 100;

export const sourceModule = defineServer<State>(SOURCE, {
  init(ctx, args: SourceArgs) {
    const lane = readLane(ctx, args.plan.name);
    if (lane === undefined) writeLane(ctx, emptyLane(args.plan, ctx.now()));
    // The table's plan has the arrival rate that was set last.
    const plan = lane?.plan ?? args.plan;
    return started(
      scheduled(ctx, { ...args, plan, dueUs: ctx.now(), tellAt: TELL_FROM, wasHeld: false }, ctx.now()),
    );
  },
  handleInfo(ctx, message, state) {
    if (message === "next") return noreply(sent(ctx, state));
    const lane = readLane(ctx, state.plan.name);
    if (lane === undefined) return noreply(state);
    if (Array.isArray(message) && message[0] === "set_arrival_rate") {
      const plan = { ...state.plan, ratePerSecond: Number(message[1]) };
      writeLane(ctx, { ...lane, plan });
      return noreply({ ...state, plan });
    }
    if (isTagged(message, "give_up")) giveUp(ctx, lane, message as readonly ["give_up", Ref, number]);
    else if (Array.isArray(message) && message[0] instanceof Ref)
      writeLane(ctx, { ...lane, answered: lane.answered + 1 });
    return noreply(state);
  },
});

function sent(ctx: Context, state: State): State {
  const nowUs = ctx.now();
  const { plan } = state;
  const heldUs = nowUs - state.dueUs;
  const isHeld = heldUs > HELD_US;
  if (isHeld && !state.wasHeld)
    emit(ctx, "load.source_held", { lane: plan.name, heldUs: Math.round(heldUs) });
  const lane = withSent(readLane(ctx, plan.name) ?? emptyLane(plan, nowUs), nowUs);
  writeLane(ctx, lane);
  ask(ctx, plan, [lane.sent, nowUs]);
  const waiting = inSystem(lane);
  const isNews = waiting >= state.tellAt;
  if (isNews) emit(ctx, "load.backlog_grew", { lane: plan.name, waiting });
  const tellAt = isNews ? state.tellAt * 10 : state.tellAt;
  return scheduled(ctx, { ...state, tellAt, wasHeld: state.wasHeld || isHeld }, isHeld ? nowUs : state.dueUs);
}

function ask(ctx: Context, { name, timeoutUs }: LanePlan, job: Job): void {
  if (timeoutUs === 0) {
    cast(ctx, name, job);
    return;
  }
  const ref = ctx.request({ name, node: ctx.node }, "$gen_call", job);
  ctx.sendAfter(timeoutUs, ctx.self, ["give_up", ref, job[1]]);
}

function giveUp(ctx: Context, lane: Lane, [, ref, sentUs]: readonly ["give_up", Ref, number]): void {
  if (!ctx.demonitor(ref)) return;
  const nowUs = ctx.now();
  if (lane.timedOut === 0) {
    const waiting = inSystem(lane);
    emit(ctx, "load.call_timed_out", { lane: lane.plan.name, sentUs, waitedUs: nowUs - sentUs, waiting });
  }
  const firstDoomed = lane.firstDoomed ?? { sentUs, timedOutUs: nowUs };
  writeLane(ctx, { ...lane, timedOut: lane.timedOut + 1, firstDoomed });
}

/** Sets the timer for the next call, relative to when the last one was due. */
function scheduled(ctx: Context, state: State, fromUs: number): State {
  const meanUs = SECOND_US / state.plan.ratePerSecond;
  const [gapUs, words] = state.plan.byChance ? drawn(state.words, meanUs) : [meanUs, state.words];
  const dueUs = fromUs + gapUs;
  ctx.sendAfter(Math.max(0, Math.round(dueUs) - ctx.now()), ctx.self, "next");
  return { ...state, dueUs, words };
}

function drawn(words: Int32Array, meanUs: number): readonly [gapUs: number, words: Int32Array] {
  const prng = resumePrng(words.slice());
  const gap: Distribution = { kind: "exponential", mean: meanUs };
  return [sampleDurationUs(gap, prng), prng.state()];
}
