/** One process for each request. It calls a replica through the guard, and falls back to the stable version on other nodes. */

import { err, ok, type Result } from "../../../../engine/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Pid,
  type Term,
} from "../../../../engine/kernel/index.ts";
import { tryCall } from "../../../../engine/otp/index.ts";
import { connectedMembers, outsideNode } from "../../../../platform/cluster/index.ts";
import { type GuardConfig, throughGuard } from "../../../../platform/foundation/guard/index.ts";
import { ATTEMPTS_MAX, type Attempt, guardName, type Route } from "../attempts.ts";
import { REPLICAS } from "../names.ts";
import { localRegistry } from "../registry-server.ts";
import type { Inference, Rows } from "../replica.ts";

export const REQUEST_HANDLER = "inference_request";
export const REPLICA_POOL = "replica_pool";

const CALL_TIMEOUT_US = 500_000;

const GUARD: Omit<GuardConfig, "name"> = {
  limit: { calls: 100, windowUs: 1_000_000 },
  breaker: { failuresMax: 5, windowUs: 5_000_000, openUs: 2_000_000, trials: 1 },
  pool: REPLICA_POOL,
  poolTimeoutUs: 100_000,
};

function* attempt(ctx: Context, route: Route, node: number, rows: Rows): Blocking<Attempt> {
  let sentUs: number | null = null;
  function* call(): Blocking<Result<Inference, Term>> {
    sentUs = ctx.now();
    const answer = yield* tryCall(
      ctx,
      { name: REPLICAS[route.track], node },
      ["predict", route.version, rows],
      CALL_TIMEOUT_US,
    );
    if (!answer.ok) return answer;
    const [tag, value] = answer.value as readonly Term[];
    return tag === "ok" ? ok(value as Inference) : err(value);
  }
  const result = yield* throughGuard(ctx, { ...GUARD, name: guardName(route, node) }, call);
  const facts = { ...route, node, sentUs, endedUs: ctx.now() };
  if (result.ok) return { ...facts, inference: result.value, error: null };
  const { error } = result;
  return {
    ...facts,
    inference: null,
    error: typeof error === "string" ? error : isTagged(error, "nodedown") ? "nodedown" : "crashed",
  };
}

/** Behind a load balancer the own node comes first: the load is spread already, and other nodes may be far away or stopping. */
function replicaOrder(ctx: Context): readonly number[] {
  const rotated = (nodes: readonly number[]): readonly number[] => {
    const start = ctx.drawBetween(REQUEST_HANDLER, 0, Math.max(0, nodes.length - 1));
    return [...nodes.slice(start), ...nodes.slice(0, start)];
  };
  const peers = connectedMembers(ctx);
  return outsideNode(ctx) === undefined ? rotated([ctx.node, ...peers]) : [ctx.node, ...rotated(peers)];
}

/** Sends `["handled", self, attempts]` to the gateway. Inference has no side effects, so a retry is safe. */
function* handle(ctx: Context, gateway: Pid, first: Route, rows: Rows): Blocking<void> {
  const nodes = replicaOrder(ctx);
  const attempts: Attempt[] = [];
  let route = first;
  while (attempts.length < ATTEMPTS_MAX && attempts.at(-1)?.error !== null) {
    attempts.push(yield* attempt(ctx, route, nodes[attempts.length % nodes.length] as number, rows));
    const stable = localRegistry(ctx)?.stable;
    if (stable != null) route = { track: "stable", version: stable.version };
  }
  ctx.send(gateway, ["handled", ctx.self, attempts]);
}

export const requestHandlerModule: Module = { name: REQUEST_HANDLER, functions: { handle: handle as never } };
