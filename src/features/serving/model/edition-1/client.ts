/**
 * Edition 1's client, which counts nothing. Each node has one for its own gateway, unless the deployment has a node for outside
 * clients, where a single one calls the load balancer.
 */

import { type Context, isTagged, type Module, type Ref, type Term } from "../../../../engine/kernel/index.ts";
import { ln } from "../../../../engine/numeric/index.ts";
import { defineServer, noreply, started } from "../../../../engine/otp/index.ts";
import { outsideNode } from "../../../../platform/cluster/index.ts";
import type { ClientConfig } from "../client.ts";
import { type Caller, handleExchange } from "../exchanges.ts";
import { BALANCER, CLIENT, GATEWAY } from "../names.ts";
import { localRegistry } from "../registry-server.ts";

type Client = Caller & { readonly timer: Ref | null };

function isOutside(ctx: Context): boolean {
  return outsideNode(ctx) !== undefined;
}

function sendToEntry(ctx: Context, message: Term): void {
  ctx.send({ name: isOutside(ctx) ? BALANCER : GATEWAY, node: ctx.node }, message);
}

function send(ctx: Context, state: Client, number: number, request: string): Client {
  sendToEntry(ctx, ["infer", ctx.self, number, request]);
  return state;
}

export function createLegacyClient(
  { requestsPerSecond, validationRows }: ClientConfig,
  nodes: number,
): Module {
  /** Poisson arrivals. */
  const scheduleNext = (ctx: Context, state: Client): Client => {
    if (state.requestsPerSecond === 0) return { ...state, timer: null };
    const generators = isOutside(ctx) ? 1 : nodes;
    const gapS = (-ln((ctx.draw(CLIENT) + 1) / 2 ** 32) * generators) / state.requestsPerSecond;
    return { ...state, timer: ctx.startTimer(1 + Math.round(gapS * 1_000_000), ctx.self, "arrival") };
  };
  const handle = (ctx: Context, message: Term, state: Client): Client => {
    if (isTagged(message, "timeout") && message[1] === state.timer) {
      // Like a load balancer with a readiness probe, it sends nothing to a node that has no model.
      if (isOutside(ctx) || localRegistry(ctx)?.stable != null)
        sendToEntry(ctx, ["sample", ctx.drawBetween(CLIENT, 0, validationRows - 1)]);
      return scheduleNext(ctx, state);
    }
    if (isTagged(message, "set_load"))
      return scheduleNext(ctx, { ...state, requestsPerSecond: Number(message[1]) });
    if (message === "restore_load") return scheduleNext(ctx, { ...state, requestsPerSecond });
    return isOutside(ctx)
      ? handleExchange(ctx, message, state, { clients: 1, answersKept: 4, entry: "load balancer", send })
      : handleExchange(ctx, message, state, { clients: nodes, answersKept: 4, entry: "gateway", send });
  };
  return defineServer<Client>(CLIENT, {
    init: (ctx) => started(scheduleNext(ctx, { requestsPerSecond, timer: null, exchanges: [] })),
    handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
  });
}
