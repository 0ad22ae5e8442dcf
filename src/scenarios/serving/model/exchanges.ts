/** The user's requests, which the client sends and keeps for the page. */

import { type Context, emit, isTagged, type Term } from "#beam/kernel/index.ts";
import { reportRefused } from "#beam/world/outcomes.ts";
import { type Attempt, HANDLER_DEADLINE_US } from "./attempts.ts";
import type { Client } from "./client.ts";
import { WINDOW_US } from "./gateway-counts.ts";
import { errorResponse, type Response, requestBody } from "./protocol.ts";
import { noteAnswer, startWatch, takeTurn } from "./watch.ts";

/** A client gives a request up after this time. By then a running gateway has answered. */
export const CLIENT_DEADLINE_US = HANDLER_DEADLINE_US + 2 * WINDOW_US;
const EXCHANGES_KEPT = 10;

export type Answer = {
  readonly response: Response;
  readonly attempts: readonly Attempt[];
  readonly atUs: number;
  /** The node that the load balancer chose. */
  readonly gateway?: number;
};

export type Exchange = {
  /** Of the input that asked for it. */
  readonly number: number;
  /** JSON, unless the user's text is not. */
  readonly request: string;
  readonly sentUs: number;
  readonly answer: Answer | null;
};

/** Sends a request to the load balancer. The answer comes as `["response", number, response, attempts, gateway]`. */
type Send = (ctx: Context, state: Client, request: readonly [number: number, body: string]) => Client;

/** Handles the user's inputs, the responses to them and the turns of a watch, and ignores other messages. */
export function handleExchange(ctx: Context, message: Term, state: Client, send: Send): Client {
  if (isTagged(message, "infer")) {
    const number = Number(message[1]);
    const request = requestBody(String(message[2]), `request-${number}`);
    const exchange: Exchange = { number, request, sentUs: ctx.now(), answer: null };
    const exchanges = [...state.exchanges, exchange].slice(-EXCHANGES_KEPT);
    return { ...post(ctx, state, send, [number, request]), exchanges };
  }
  if (isTagged(message, "watch"))
    return { ...state, watch: startWatch(ctx, Number(message[1]), String(message[2])) };
  if (isTagged(message, "timeout") && state.watch !== undefined && message[1] === state.watch.timer) {
    let sent = state;
    const watch = takeTurn(ctx, state.watch, (id, text) => {
      sent = post(ctx, state, send, [id, requestBody(text, "repeated")]);
    });
    return { ...sent, watch };
  }
  return isTagged(message, "response") ? receive(ctx, state, message) : state;
}

/** The first `response` message with this number is the answer or the timeout. */
function post(ctx: Context, state: Client, send: Send, [number, request]: readonly [number, string]): Client {
  const sent = send(ctx, state, [number, request]);
  const timeout = errorResponse(
    504,
    `the load balancer on ${ctx.nodeName} did not answer; send the request again`,
  );
  ctx.sendAfter(CLIENT_DEADLINE_US, ctx.self, ["response", number, timeout, []]);
  return sent;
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
  const state: Client =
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
