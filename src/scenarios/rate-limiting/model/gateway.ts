/** A gateway that gets a burst of requests across every second window boundary, and asks the rate limiter about each. */

import { type Context, type EventsOf, emit, type Node, type Pid } from "#beam/kernel/index.ts";
import { defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import { checkRate, rateLimiterModule } from "#foundation/rate-limiter/index.ts";
import { GATEWAY, KEY_PER_REQUEST } from "./names.ts";

/** By the index of the node that runs it. `burstFactor`: the multiple of the limit that may pass within one window. */
export const ALGORITHMS = [
  { policy: "fixedWindow", title: "Fixed window", burstFactor: 2 },
  { policy: "slidingLog", title: "Sliding log", burstFactor: 1 },
  { policy: "tokenBucket", title: "Token bucket", burstFactor: 2 },
] as const;

export const GATEWAY_EVENTS = {
  "gateway.limit_exceeded": {
    description: "A gateway has allowed more than its limit within one window, for the first time.",
    importance: 2,
    measurements: ["limit"],
    metadata: [],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof GATEWAY_EVENTS> {}
}

export const WINDOW_US = 1_000_000;
export const BURST_US = 400_000;
const PERIOD_US = 2 * WINDOW_US;

export type GatewayOptions = {
  readonly policy: (typeof ALGORITHMS)[number]["policy"];
  /** Requests allowed per window. */
  readonly limit: number;
  readonly burstSize: number;
};

export type Gateway = GatewayOptions & {
  /** The limiter that holds this gateway's counts. Without it the gateway fails closed. */
  readonly limiter: Pid | undefined;
  readonly allowed: number;
  readonly refused: number;
  /** When the requests of the last window were allowed. */
  readonly recentUs: readonly number[];
  /** The most that were allowed within any span as long as the window. */
  readonly peak: number;
};

export const gatewayModule = defineServer<Gateway>(GATEWAY, {
  init(ctx, options: GatewayOptions) {
    ctx.sendAfter(WINDOW_US - BURST_US / 2, ctx.self, "burst");
    const limiter = ctx.whereis(rateLimiterModule.name);
    return started({ ...options, limiter, allowed: 0, refused: 0, recentUs: [], peak: 0 });
  },
  handleInfo(ctx, message, state) {
    if (message === "request") return noreply(request(ctx, state));
    if (message === "burst") startBurst(ctx, state);
    const isResize = Array.isArray(message) && message[0] === "set_burst_size";
    return noreply(isResize ? { ...state, burstSize: Number(message[1]) } : state);
  },
});

function startBurst(ctx: Context, { burstSize }: Gateway): void {
  for (let i = 0; i < burstSize; i++)
    ctx.sendAfter(Math.floor((i * BURST_US) / burstSize), ctx.self, "request");
  ctx.sendAfter(PERIOD_US, ctx.self, "burst");
}

function request(ctx: Context, state: Gateway): Gateway {
  const key = ctx.hasDefect(KEY_PER_REQUEST) ? `client/${state.allowed}` : "client";
  const hasLimiter = state.limiter !== undefined && ctx.whereis(rateLimiterModule.name) === state.limiter;
  if (
    !hasLimiter ||
    !checkRate(ctx, key, { calls: state.limit, windowUs: WINDOW_US }, state.policy).isAllowed
  )
    return { ...state, refused: state.refused + 1 };
  const nowUs = ctx.now();
  const recentUs = [...state.recentUs.filter((atUs) => atUs > nowUs - WINDOW_US), nowUs];
  const peak = Math.max(state.peak, recentUs.length);
  if (peak === state.limit + 1 && peak > state.peak)
    emit(ctx, "gateway.limit_exceeded", { limit: state.limit });
  return { ...state, allowed: state.allowed + 1, recentUs, peak };
}

/** For observers; undefined while the node has no running gateway. */
export function readGateway(node: Node): Gateway | undefined {
  const process = processAt(node, GATEWAY);
  return process === undefined ? undefined : (serverStateOf(process)?.state as Gateway | undefined);
}
