/** The gen_server that serves the calls of a lane, one at a time, each for the same virtual time. */

import { type Context, emit } from "#beam/kernel/index.ts";
import { defineServer, noreply, reply, started } from "#beam/otp/index.ts";
import { withServed } from "./lane.ts";
import { readLane, writeLane } from "./lane-table.ts";

export const STATION = "load_station";

/** A call: its number, from 1, and when it was sent. */
export type Job = readonly [number: number, sentUs: number];

type State = { readonly lane: string; readonly serviceUs: number };

export const stationModule = defineServer<State>(STATION, {
  init: (_ctx, state: State) => started(state),
  handleCall(ctx: Context, job: Job, _from, state) {
    serve(ctx, job, state);
    return reply(job[1], state);
  },
  handleCast(ctx: Context, job: Job, state) {
    serve(ctx, job, state);
    return noreply(state);
  },
});

function serve(ctx: Context, [number, sentUs]: Job, state: State): void {
  const nowUs = ctx.now();
  const lane = readLane(ctx, state.lane);
  if (lane !== undefined) {
    const next = withServed(lane, number, nowUs, nowUs - sentUs);
    writeLane(ctx, next);
    if (lane.lost === 0 && next.lost > 0) emit(ctx, "load.call_lost", { lane: state.lane, lost: next.lost });
  }
  ctx.spend(state.serviceUs);
}
