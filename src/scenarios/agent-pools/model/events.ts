/** The events of this feature, and which of them a committed command stands for. */

import { type Context, type EventsOf, emit, type Term } from "#beam/kernel/index.ts";
import { type Answered, refusalIn } from "#foundation/consensus/index.ts";
import type { Command } from "./machine.ts";
import { inWords } from "./names.ts";
import type { Step } from "./reconcile.ts";
import { describeValue } from "./workload-state.ts";

export const WORKLOAD_EVENTS = {
  "orchestration.changed": {
    description: "The agents have changed an orchestration variable.",
    importance: 2,
    measurements: [],
    metadata: ["variable", "value", "reason"],
  },
  "orchestration.failed": {
    description: "A round on an orchestration variable has failed in a new way.",
    importance: 1,
    measurements: [],
    metadata: ["variable", "error", "detail"],
  },
  "pool.agent_changed": {
    description: "The pool manager has started, stopped, suspended, resumed or retired an agent.",
    importance: 2,
    measurements: [],
    metadata: ["agent", "change"],
  },
  "pool.quota_changed": {
    description: "An agent has moved one step on the quota ladder.",
    importance: 2,
    measurements: [],
    metadata: ["agent", "level", "usage"],
  },
  "pool.request_refused": {
    description: "A user's request was refused.",
    importance: 2,
    measurements: [],
    metadata: ["reason"],
  },
  "balancer.jobs_dropped": {
    description: "A load balancer has begun to drop jobs.",
    importance: 2,
    measurements: [],
    metadata: [],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof WORKLOAD_EVENTS> {}
}

const PAST = {
  start: "started",
  stop: "stopped",
  suspend: "suspended",
  resume: "resumed",
  retire: "retired",
};

export function emitOutcome(ctx: Context, { request, command: logged, answer }: Answered): void {
  const refusal = refusalIn(answer);
  if (refusal !== undefined) {
    if (request !== null) emit(ctx, "pool.request_refused", { reason: refusal });
    return;
  }
  const command = (logged as readonly Term[])[1] as Command | Step;
  if (command.verb === "adapt") {
    const { variable, value, reason } = command.change;
    emit(ctx, "orchestration.changed", { variable: inWords(variable), value: describeValue(value), reason });
  } else if (command.verb === "quota") {
    emit(ctx, "pool.quota_changed", { agent: command.agent, level: command.to, usage: command.usage });
  } else if ("agent" in command && command.verb !== "hold" && command.verb !== "policy") {
    emit(ctx, "pool.agent_changed", { agent: command.agent, change: PAST[command.verb] });
  }
}
