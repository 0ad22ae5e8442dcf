/**
 * Calls and casts to the servers registered under one name on many nodes (gen_server:multi_call and abcast).
 *
 * All requests are sent before the first reply is awaited, and share one deadline. Late replies are dropped, as for a call;
 * OTP uses a middleman process for that.
 */

import type { Blocking, Context, RemoteName, Term } from "../../kernel/index.ts";
import { cast } from "./server-call.ts";
import { receiveResponse, sendRequest } from "./server-request.ts";

/** The servers registered as `name` on `nodes` (indexes). Default: this node and all connected ones. */
export type Everywhere = { readonly name: string; readonly nodes?: readonly number[] };

/** The replies by node, and the nodes that have no such server or did not reply in time. Both are in request order. */
export type ManyReplies = readonly [
  replies: readonly (readonly [node: number, reply: Term])[],
  badNodes: readonly number[],
];

/** gen_server:multi_call. The default timeout is infinity. */
export function* multiCall(
  ctx: Context,
  servers: Everywhere,
  request: Term,
  timeoutUs: number = Number.POSITIVE_INFINITY,
): Blocking<ManyReplies> {
  const untilUs = ctx.now() + timeoutUs;
  const timeout = untilUs === Number.POSITIVE_INFINITY ? untilUs : { atUs: untilUs };
  const asked = addresses(ctx, servers).map((to) => [to.node, sendRequest(ctx, to, request)] as const);
  const replies: (readonly [number, Term])[] = [];
  const badNodes: number[] = [];
  for (const [node, tag] of asked) {
    const response = yield* receiveResponse(ctx, tag, timeout);
    if (response[0] === "reply") replies.push([node, response[1] as Term]);
    else badNodes.push(node);
  }
  return [replies, badNodes];
}

/** gen_server:abcast. */
export function abcast(ctx: Context, servers: Everywhere, request: Term): "abcast" {
  for (const to of addresses(ctx, servers)) cast(ctx, to, request);
  return "abcast";
}

function addresses(ctx: Context, { name, nodes }: Everywhere): readonly RemoteName[] {
  return (nodes ?? [ctx.node, ...ctx.connectedNodes()]).map((node) => ({ name, node }));
}
