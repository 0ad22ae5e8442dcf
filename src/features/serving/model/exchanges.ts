/** The user's requests, which a client sends and keeps for the page. */

import { type Context, emit, isTagged, type Term } from "../../../engine/kernel/index.ts";
import { reportRefused } from "../../../engine/world/outcomes.ts";
import { type Attempt, HANDLER_DEADLINE_US } from "./attempts.ts";
import { WINDOW_US } from "./gateway-counts.ts";
import { errorResponse, type Response, requestBody } from "./protocol.ts";
import { noteAnswer, startWatch, takeTurn, type Watch } from "./watch.ts";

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
  /** Orders the requests of all nodes. */
  readonly number: number;
  /** JSON, unless the user's text is not. */
  readonly request: string;
  readonly sentUs: number;
  readonly answer: Answer | null;
};

/** What the clients of every edition have in their state. */
export type Caller = {
  /** Of the whole cluster. */
  readonly requestsPerSecond: number;
  readonly exchanges: readonly Exchange[];
  /** Absent until the user has asked for one. */
  readonly watch?: Watch;
};

export interface Transport<S> {
  /** How many clients take turns to repeat a request. */
  readonly clients: number;
  /** Of a watched request. Together the clients need two seconds of them, or the shown version flickers during a canary. */
  readonly answersKept: number;
  /** Whom the client calls, as an error names it. */
  readonly entry: "load balancer" | "gateway";
  /** The answer comes as `["response", number, response, attempts, gateway]`. */
  send(ctx: Context, state: S, number: number, request: string): S;
}

/** Handles the user's inputs, the responses to them and the turns of a watch, and ignores other messages. */
export function handleExchange<S extends Caller>(
  ctx: Context,
  message: Term,
  state: S,
  via: Transport<S>,
): S {
  if (isTagged(message, "infer")) {
    const number = Number(message[1]);
    const request = requestBody(String(message[2]), `request-${number}`);
    const exchange: Exchange = { number, request, sentUs: ctx.now(), answer: null };
    const exchanges = [...state.exchanges, exchange].slice(-EXCHANGES_KEPT);
    return { ...post(ctx, state, via, [number, request]), exchanges };
  }
  if (isTagged(message, "watch"))
    return { ...state, watch: startWatch(ctx, via.clients, Number(message[1]), String(message[2])) };
  if (isTagged(message, "timeout") && state.watch !== undefined && message[1] === state.watch.timer) {
    let sent = state;
    const watch = takeTurn(ctx, via.clients, state.watch, (id, text) => {
      sent = post(ctx, state, via, [id, requestBody(text, "repeated")]);
    });
    return { ...sent, watch };
  }
  return isTagged(message, "response") ? receive(ctx, state, message, via.answersKept) : state;
}

/** The first `response` message with this number is the answer or the timeout. */
function post<S>(ctx: Context, state: S, via: Transport<S>, [number, request]: readonly [number, string]): S {
  const sent = via.send(ctx, state, number, request);
  const timeout = errorResponse(
    504,
    `the ${via.entry} on ${ctx.nodeName} did not answer; send the request again`,
  );
  ctx.sendAfter(CLIENT_DEADLINE_US, ctx.self, ["response", number, timeout, []]);
  return sent;
}

function receive<S extends Caller>(
  ctx: Context,
  before: S,
  message: readonly Term[],
  answersKept: number,
): S {
  const [, number, response, attempts, gateway] = message as readonly [
    string,
    number,
    Response,
    readonly Attempt[],
    number?,
  ];
  const atUs = ctx.now();
  const answer: Answer = { response, attempts, atUs, ...(gateway !== undefined && { gateway }) };
  const state: S =
    before.watch === undefined
      ? before
      : { ...before, watch: noteAnswer(before.watch, number, answer, answersKept) };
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
