/** A client outside the cluster that sends one write a tick to the nearest node that works, and times the answers. */

import { type Context, emit, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "#beam/numeric/index.ts";
import { WRITE, WRITE_TIMEOUT_US, WRITTEN } from "./gateway.ts";
import { REGION_GATEWAY, WRITE_CLIENT } from "./names.ts";
import { defineStoredServer } from "./stored-server.ts";

/** The first election is over by then, and is no outage. */
const FIRST_WRITE_US = 1_500_000;
const AVOID_US = 2_000_000;

export type Writes = {
  readonly pending: readonly { readonly sentUs: number; readonly node: number }[];
  /** Of the acknowledged writes. */
  readonly latencyUs: Histogram;
  /** Not acknowledged in time. */
  readonly failed: number;
  /** Whether the write that ended last has failed. */
  readonly isFailing: boolean;
  readonly avoided: readonly { readonly node: number; readonly untilUs: number }[];
};

export const NO_WRITES: Writes = {
  pending: [],
  latencyUs: EMPTY_HISTOGRAM,
  failed: 0,
  isFailing: false,
  avoided: [],
};

/**
 * The nearest node that has not let a write time out lately, else the nearest. Raft does not move its leader towards the
 * client, so the commit latency depends on the seed.
 */
export function chooseNode(reachable: readonly number[], avoided: Writes["avoided"]): number | undefined {
  return reachable.find((one) => avoided.every((bad) => bad.node !== one)) ?? reachable[0];
}

function tick(ctx: Context, state: Writes, nearest: readonly number[]): Writes {
  const nowUs = ctx.now();
  if (nowUs < FIRST_WRITE_US) return state;
  const expired = state.pending.filter(({ sentUs }) => nowUs - sentUs >= WRITE_TIMEOUT_US);
  const avoided = [
    ...state.avoided.filter(({ untilUs }) => untilUs > nowUs),
    ...expired.map(({ node }) => ({ node, untilUs: nowUs + AVOID_US })),
  ];
  const connected = ctx.connectedNodes();
  const reachable = nearest.filter((node) => connected.includes(node));
  const node = chooseNode(reachable, avoided) ?? 0;
  ctx.send({ name: REGION_GATEWAY, node }, [WRITE, nowUs, ctx.self]);
  if (expired.length > 0 && !state.isFailing) emit(ctx, "regions.writes_failing", {});
  return {
    ...state,
    pending: [...state.pending.filter((write) => !expired.includes(write)), { sentUs: nowUs, node }],
    failed: state.failed + expired.length,
    isFailing: state.isFailing || expired.length > 0,
    avoided,
  };
}

function handle(ctx: Context, message: Term, state: Writes): Writes {
  const write = isTagged(message, WRITTEN)
    ? state.pending.find(({ sentUs }) => sentUs === message[1])
    : undefined;
  if (write === undefined) return state;
  const latencyUs = ctx.now() - write.sentUs;
  if (state.isFailing) emit(ctx, "regions.writes_succeeding", { latencyUs });
  const pending = state.pending.filter((other) => other !== write);
  return { ...state, pending, latencyUs: recordValue(state.latencyUs, latencyUs), isFailing: false };
}

export function writeClientModule(nearest: readonly number[]): Module {
  return defineStoredServer<Writes>(WRITE_CLIENT, {
    initial: NO_WRITES,
    tick: (ctx, state) => tick(ctx, state, nearest),
    handle,
  });
}
