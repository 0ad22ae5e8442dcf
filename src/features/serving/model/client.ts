/**
 * The callers: a load generator that sends validation rows, and the user, whose requests are kept for the page. Each node has
 * one for its own gateway, unless the deployment has a node for outside clients, where a single one calls the load balancer.
 */

import {
  type Context,
  emit,
  isTagged,
  type Module,
  type Ref,
  type RemoteName,
  type Term,
} from "../../../engine/kernel/index.ts";
import { ln } from "../../../engine/numeric/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import { reportRefused } from "../../../engine/world/outcomes.ts";
import { outsideNode } from "../../../platform/cluster/index.ts";
import { type Attempt, HANDLER_DEADLINE_US } from "./attempts.ts";
import { WINDOW_US } from "./gateway-counts.ts";
import { BALANCER, CLIENT, GATEWAY } from "./names.ts";
import { errorResponse, type Response, requestBody } from "./protocol.ts";
import { localRegistry } from "./registry-server.ts";
import { noteAnswer, startWatch, takeTurn, type Watch } from "./watch.ts";

/** By then a running gateway has answered. */
const TIMEOUT_US = HANDLER_DEADLINE_US + 2 * WINDOW_US;
const EXCHANGES_KEPT = 10;

export type Answer = {
  readonly response: Response;
  readonly attempts: readonly Attempt[];
  readonly atUs: number;
  /** The node that the load balancer chose. */
  readonly gateway?: number;
};

export type Exchange = {
  /** Orders the requests of all nodes. */
  readonly number: number;
  /** JSON, unless the user's text is not. */
  readonly request: string;
  readonly sentUs: number;
  readonly answer: Answer | null;
};

export type Client = {
  /** Of the whole cluster. */
  readonly requestsPerSecond: number;
  readonly timer: Ref | null;
  readonly exchanges: readonly Exchange[];
  /** Absent until the user has asked for one. */
  readonly watch?: Watch;
};

export interface ClientConfig {
  readonly requestsPerSecond: number;
  readonly nodes: number;
  readonly validationRows: number;
}

function isOutside(ctx: Context): boolean {
  return outsideNode(ctx) !== undefined;
}

function entryOf(ctx: Context): RemoteName {
  return { name: isOutside(ctx) ? BALANCER : GATEWAY, node: ctx.node };
}

export function createClient({ requestsPerSecond, nodes, validationRows }: ClientConfig): Module {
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
        ctx.send(entryOf(ctx), ["sample", ctx.drawBetween(CLIENT, 0, validationRows - 1)]);
      return scheduleNext(ctx, state);
    }
    if (isTagged(message, "set_load"))
      return scheduleNext(ctx, { ...state, requestsPerSecond: Number(message[1]) });
    if (isTagged(message, "infer")) return send(ctx, state, Number(message[1]), String(message[2]));
    const clients = isOutside(ctx) ? 1 : nodes;
    if (isTagged(message, "watch"))
      return { ...state, watch: startWatch(ctx, clients, Number(message[1]), String(message[2])) };
    if (isTagged(message, "timeout") && state.watch !== undefined && message[1] === state.watch.timer) {
      const ask = (id: number, text: string): void => post(ctx, id, requestBody(text, "repeated"));
      return { ...state, watch: takeTurn(ctx, clients, state.watch, ask) };
    }
    return isTagged(message, "response") ? receive(ctx, state, message) : state;
  };
  return defineServer<Client>(CLIENT, {
    init: (ctx) => started(scheduleNext(ctx, { requestsPerSecond, timer: null, exchanges: [] })),
    handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
  });
}

/** The first `response` message with this number is the answer or the timeout. */
function post(ctx: Context, number: number, request: string): void {
  ctx.send(entryOf(ctx), ["infer", ctx.self, number, request]);
  const timeout = errorResponse(
    504,
    `the ${isOutside(ctx) ? "load balancer" : "gateway"} on ${ctx.nodeName} did not answer; send the request again`,
  );
  ctx.sendAfter(TIMEOUT_US, ctx.self, ["response", number, timeout, []]);
}

function send(ctx: Context, state: Client, number: number, text: string): Client {
  const request = requestBody(text, `request-${number}`);
  post(ctx, number, request);
  const exchange: Exchange = { number, request, sentUs: ctx.now(), answer: null };
  return { ...state, exchanges: [...state.exchanges, exchange].slice(-EXCHANGES_KEPT) };
}

function receive(ctx: Context, before: Client, message: readonly Term[]): Client {
  const [, number, response, attempts, gateway] = message as readonly [
    string,
    number,
    Response,
    readonly Attempt[],
    number?,
  ];
  const atUs = ctx.now();
  const answer: Answer = { response, attempts, atUs, ...(gateway !== undefined && { gateway }) };
  const state =
    before.watch === undefined ? before : { ...before, watch: noteAnswer(before.watch, number, answer) };
  const open = state.exchanges.find((one) => one.number === number && one.answer === null);
  if (open === undefined) return state;
  emit(ctx, "serving.answered", {
    status: response.status,
    latencyUs: atUs - open.sentUs,
    result: response.result,
  });
  // A watched request that finds no model yet is sent again.
  const isRepeated = state.watch?.number === number && response.status !== 400;
  if (response.status !== 200 && !isRepeated)
    reportRefused(ctx, number, `${response.result} (status ${response.status})`);
  const answered = { ...open, answer };
  return { ...state, exchanges: state.exchanges.map((one) => (one === open ? answered : one)) };
}
