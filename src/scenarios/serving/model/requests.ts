/** The messages between a gateway and its callers. */

import { memoizeByObject, nodeName } from "#beam/base/index.ts";
import { type Context, isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import { currentTaskOf, type LearningTask, taskOf } from "#mabeam/platform/index.ts";
import type { Attempt } from "./attempts.ts";
import { type Asked, errorResponse, parseRequest, type Response } from "./protocol.ts";
import { localRegistry } from "./registry-server.ts";
import type { Rows } from "./replica.ts";
import { validationRow } from "./served-rows.ts";

/** A user's request, or a row of the validation set from the load generator. Of a row, the load balancer gets only the status. */
export type Origin =
  | ({ readonly client: Pid; readonly exchange: number } & Asked)
  | { readonly row: number; readonly balancer: readonly [Pid, id: number] };

type Arrival = { readonly origin: Origin } & ({ readonly rows: Rows } | { readonly refusal: Response });

export const NO_MODEL = errorResponse(503, "no model version is ready yet");

/** A row is the same object each time, so that a replica recognises it. */
const sampledRows = memoizeByObject((_task: LearningTask): Rows[] => []);

/** Undefined unless the message is a request. */
export function readRequest(ctx: Context, message: Term): Arrival | undefined {
  if (isTagged(message, "sample")) {
    const row = message[1] as number;
    const origin = { row, balancer: message.slice(2) as [Pid, number] };
    const task = currentTaskOf(ctx);
    const known = sampledRows(task);
    known[row] ??= [validationRow(task, row)];
    return { origin, rows: known[row] };
  }
  if (!isTagged(message, "infer")) return undefined;
  const [, client, exchange, body] = message as Term as readonly [string, Pid, number, string];
  const request = parseRequest(body, taskOf(ctx));
  if (!request.ok)
    return {
      origin: { client, exchange, id: null, warnings: [] },
      refusal: errorResponse(400, request.error),
    };
  const { id, warnings, outputs, rows } = request.value;
  return { origin: { client, exchange, id, warnings, ...(outputs && { outputs }) }, rows };
}

export function answerHealthCheck(ctx: Context, message: Term): void {
  if (isTagged(message, "health") && localRegistry(ctx)?.stable != null)
    ctx.send(message[1] as Pid, ["healthy", ctx.node]);
}

export function tellStatus(ctx: Context, [balancer, id]: readonly [Pid, number], status: number): void {
  ctx.send(balancer, ["response", id, { status }]);
}

export function respond(
  ctx: Context,
  origin: Origin,
  response: Response,
  attempts: readonly Attempt[] = [],
): void {
  if ("client" in origin) ctx.send(origin.client, ["response", origin.exchange, response, attempts]);
  else tellStatus(ctx, origin.balancer, response.status);
}

export function failureResponse(attempts: readonly Attempt[]): Response {
  return errorResponse(
    503,
    `no replica answered (${attempts.map(({ node, error }) => `${nodeName(node)}: ${error}`).join(", ")})`,
  );
}
