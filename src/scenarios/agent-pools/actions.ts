/** What a user can change about the workload. Parsers load this file for every scenario, so it imports only names of the model. */

import { pluralize } from "#beam/base/index.ts";
import { sendFromOutside } from "#beam/kernel/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { byPool } from "./model/agent-types.ts";
import { envelope, type Request } from "./model/messages.ts";
import {
  AUTO,
  inWords,
  POOL_MANAGER,
  RANGES,
  RESTART_POLICIES,
  type RestartPolicy,
  STRATEGIES,
  type Strategy,
  TOPOLOGIES,
  type Topology,
} from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_job_rate: { readonly rate: number };
    set_balancing_strategy: { readonly strategy: Strategy | typeof AUTO };
    set_job_topology: { readonly topology: Topology | typeof AUTO };
    set_pool_size: { readonly size: number };
    auto_scale_pools: NoFields;
    set_agent_quota: { readonly percent: number; readonly rows: number };
    set_restart_policy: { readonly policy: RestartPolicy };
    leak_agent_memory: NoFields;
    compare_strategies: NoFields;
  }
}

const manager = requestsTo({ server: POOL_MANAGER }, "a pool manager");

const toManager = { family: "load", role: "order", target: "world", ...manager.action } as const;

function submitting<A>(requestOf: (action: A) => Request) {
  return (world: Affected, action: A, inputSeq: number): void =>
    manager.send(world, requestOf(action), inputSeq);
}

function whyNotRunning({ nodes }: Affected, { target }: Action): string | undefined {
  const isRunning = /^agent_\d+$/.test(target) && nodes.some((node) => node.up && node.names.has(target));
  return isRunning ? undefined : `no agent named ${target} is running`;
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toManager,
    kind: "set_job_rate",
    title: "Job rate",
    what: "Sets the mean rate around which the arrivals of jobs swing.",
    fields: [numberField("rate", "Jobs per second", RANGES.jobsPerSecond)],
    phrases: [{ words: "submit {rate} jobs per second" }],
    apply: submitting(({ rate }) => ({ verb: "configure", settings: { jobsPerSecond: rate } })),
    narration: { en: ({ rate }, who) => `${who} set the mean rate to ${pluralize(rate, "job")} per second` },
  }),
  defineAction({
    ...toManager,
    kind: "set_balancing_strategy",
    title: "Load-balancing strategy",
    what: "Pins the strategy, or lets the agents choose it.",
    fields: [choiceField("strategy", "Strategy", [AUTO, ...STRATEGIES])],
    phrases: [{ words: "balance jobs by {strategy}" }],
    apply: submitting(({ strategy }) => ({
      verb: "pin",
      variable: "strategy",
      value: strategy === AUTO ? null : strategy,
    })),
    narration: { en: ({ strategy }, who) => `${who} set the strategy to ${inWords(strategy)}` },
  }),
  defineAction({
    ...toManager,
    kind: "set_job_topology",
    title: "Topology",
    what: "Pins the nodes to which a load balancer sends jobs, or lets the agents choose them.",
    fields: [choiceField("topology", "Topology", [AUTO, ...TOPOLOGIES])],
    phrases: [{ words: "route jobs by {topology} topology" }],
    apply: submitting(({ topology }) => ({
      verb: "pin",
      variable: "topology",
      value: topology === AUTO ? null : topology,
    })),
    narration: { en: ({ topology }, who) => `${who} set the topology to ${topology}` },
  }),
  defineAction({
    ...toManager,
    kind: "set_pool_size",
    title: "Pool size",
    what: "Turns auto-scaling off. Every pool runs this many agents, as far as it has them.",
    fields: [numberField("size", "Agents per pool", RANGES.poolSize, { whole: true })],
    phrases: [{ words: "scale the pools to {size}" }],
    end: ({ target }) => ({ kind: "auto_scale_pools", target }),
    apply: submitting(({ size }) => ({ verb: "pin", variable: "pool_size", value: byPool(() => size) })),
    narration: { en: ({ size }, who) => `${who} set the size of every pool to ${size}` },
  }),
  defineAction({
    ...toManager,
    kind: "auto_scale_pools",
    title: "Auto-scale the pools",
    what: "The size of each pool follows its load again.",
    fields: [],
    phrases: [{ words: "autoscale the pools" }],
    apply: submitting(() => ({ verb: "pin", variable: "pool_size", value: null })),
    narration: { en: (_, who) => `${who} turned auto-scaling on` },
  }),
  defineAction({
    ...toManager,
    kind: "set_agent_quota",
    title: "Quota",
    what: "An agent that stays over its quota is warned, throttled, suspended and at last terminated.",
    fields: [
      numberField("percent", "CPU", RANGES.cpuQuotaPercent, { unit: "%" }),
      numberField("rows", "Rows in memory", RANGES.memoryQuotaRows, { whole: true }),
    ],
    phrases: [{ words: "allow each agent {percent}% cpu and {rows} rows" }],
    apply: submitting(({ percent, rows }) => ({
      verb: "configure",
      settings: { cpuQuotaPercent: percent, memoryQuotaRows: rows },
    })),
    narration: { en: ({ percent, rows }, who) => `${who} set the quota to ${percent}% CPU and ${rows} rows` },
  }),
  defineAction({
    ...toManager,
    kind: "set_restart_policy",
    title: "Restart policy",
    what: "Decides what happens after the agent's next crash.",
    target: "agent",
    fields: [choiceField("policy", "Policy", RESTART_POLICIES)],
    phrases: [{ words: "use restart policy {policy} on {target}" }],
    apply: submitting(({ target, policy }) => ({ verb: "policy", agent: target, policy })),
    narration: { en: ({ policy }, who, target) => `${who} set the restart policy of ${target} to ${policy}` },
  }),
  defineAction({
    kind: "leak_agent_memory",
    family: "process",
    role: "order",
    title: "Leak memory",
    what: "The agent keeps the rows of every job that it completes, until its process ends.",
    target: "agent",
    fields: [],
    phrases: [{ words: "leak memory in {target}" }],
    whySkipped: whyNotRunning,
    apply({ nodes }, { target }, inputSeq) {
      for (const node of nodes)
        if (node.up) sendFromOutside(node, target, envelope({ is: "leak" }), inputSeq);
    },
    narration: { en: (_, who, target) => `${who} made ${target} leak memory` },
  }),
  defineAction({
    ...toManager,
    kind: "compare_strategies",
    title: "Compare the strategies",
    what: "Arrivals pause, all agents start, and the same 30 jobs run under each strategy in turn.",
    fields: [],
    phrases: [{ words: "compare the strategies" }],
    apply: submitting(() => ({ verb: "compare" })),
    narration: { en: (_, who) => `${who} started a comparison of the strategies` },
  }),
];
