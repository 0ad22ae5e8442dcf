/** The health monitor's two hot calls: listing the agents, and probing. */

import type { HealthCalls, WatchedAgent } from "#foundation/health/index.ts";
import { listAgents } from "../../agents/core/index.ts";
import { searchConditions } from "../foundation/search-watch.ts";
import { CALL_BUGS } from "./bugs.ts";
import { hotCall, type Operation, waitUnlessCured } from "./hot-call.ts";

export const LIST_AGENTS: Operation<null, readonly WatchedAgent[]> = {
  id: "directory_read_table",
  run: (ctx) =>
    (ctx.hasDefect(CALL_BUGS.listIsEmpty) ? [] : listAgents(ctx)).map(({ spec, pid, restarts }) => ({
      name: spec.id,
      pid,
      restarts,
    })),
};

const LIST_TIMEOUT_US = 1_000_000;

export const HEALTH_CALLS: HealthCalls = {
  *agentsOf(ctx) {
    const agents = yield* hotCall(ctx, LIST_AGENTS, null, { timeoutUs: LIST_TIMEOUT_US });
    return agents.ok ? agents.value : [];
  },
  afterProbe: (ctx, awaitAnswer) => waitUnlessCured(ctx, "parallel_health_checks", awaitAnswer),
  conditions: searchConditions,
};
