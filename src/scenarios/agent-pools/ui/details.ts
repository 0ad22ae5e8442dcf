/** Below the Pools picture: the agents' variables, the comparison of strategies, and each agent with its quota. */

import { nodeName } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import {
  type CardPanel,
  type Control,
  defineTable,
  flagCell,
  formatCell,
  listActionForms,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { formatCount, formatDuration } from "#dashboard/parts/widgets/format.ts";
import { PROFILES } from "../model/agent-types.ts";
import { inWords } from "../model/names.ts";
import type { Pools } from "../view/pools-view.ts";

type Page = PageProps<"pools">;

export function declareDetails(data: Pools, page: Page): Sections {
  const { completed, open, dropped, retried, rebalanced, remotePercent, evaluationLoss } = data.traffic;
  return {
    "Load, strategies and orchestration variables": () => [
      {
        title: "Summary",
        stats: [
          {
            label: "Jobs completed",
            value: formatCount(completed),
            detail: `${open} open, ${dropped} dropped`,
          },
          { label: "Jobs retried", value: formatCount(retried), detail: `${rebalanced} rebalanced` },
          { label: "Jobs that cross nodes", value: `${remotePercent ?? 0}%`, detail: "over the last 3 s" },
          {
            label: "Validation loss",
            value: evaluationLoss?.toFixed(2) ?? "–",
            detail: "of evaluation jobs",
          },
        ],
      },
      {
        title: "Orchestration variables",
        hint: "one round of measuring and adapting per second; auto leaves a variable to the agents",
        controls: listActionForms(
          {
            set_job_rate: "Job rate",
            set_balancing_strategy: "Strategy",
            set_job_topology: "Topology",
            set_pool_size: "Pool size",
            auto_scale_pools: "Auto-scale",
          },
          { values: { rate: data.settings.jobsPerSecond } },
        ),
        table: defineTable({
          rows: data.variables,
          id: (row) => row.id,
          columns: {
            Variable: (row) => inWords(row.id),
            Type: (row) => inWords(row.type),
            Value: (row) => row.value,
            "Set by": (row) => (row.isPinned ? "you" : "agents"),
            "Last round": (row) => flagCell(row.lastRound, row.isFailing),
          },
          empty: "No variables.",
        }),
      },
      declareComparison(data, page),
    ],
    "Agents and quotas": () => [declareDirectory(data, page)],
  };
}

function declareComparison({ compared, isComparing }: Pools, { act }: Page): CardPanel {
  return {
    title: "Strategy comparison",
    hint: "arrivals pause, all agents start, and the same 30 jobs run under each strategy",
    controls: [
      {
        label: isComparing ? "Comparing…" : "Compare the strategies",
        onPress: () => act({ kind: "compare_strategies", target: "world" }),
      },
    ],
    table: defineTable({
      rows: compared,
      id: (row) => row.strategy,
      columns: {
        Strategy: (row) => inWords(row.strategy),
        "Mean latency": (row) => formatCell(row.meanUs, formatDuration),
        "All done after": (row) => formatCell(row.makespanUs, formatDuration),
        Completed: (row) => row.completed,
        "Agents used": (row) => Object.keys(row.jobsByAgent).length,
        "Jobs of the busiest agent": (row) => Math.max(0, ...Object.values(row.jobsByAgent)),
      },
      empty: isComparing
        ? "Starting the agents on standby…"
        : "No results yet. A comparison takes about 10 s.",
    }),
  };
}

function declareDirectory({ workers, settings }: Pools, { act, params, setParams }: Page): CardPanel {
  // Only a running agent reports its memory.
  const running = workers.filter(({ memoryRows }) => memoryRows !== null);
  const chosen = workers.find(({ agent }) => agent === params["agent"]) ?? running[0] ?? workers[0];
  const { agent: target = "", node = 0 } = chosen ?? {};
  // A press selects the agent too, so that the buttons stay with it when it stops running.
  const button = (verb: string, action: Parameters<Page["act"]>[0], isPossible: boolean): Control => {
    const onPress = (): void => {
      setParams({ ...params, agent: target });
      act(action);
    };
    return { label: `${verb} ${target}`, onPress: isPossible ? onPress : undefined };
  };
  const isRunning = running.some(({ agent }) => agent === target);
  return {
    title: "Agent directory",
    hint: `an agent over its quota of ${settings.cpuQuotaPercent}% CPU or ${settings.memoryQuotaRows} rows is warned, throttled, suspended and terminated`,
    controls: [
      button(
        "Crash",
        { kind: "kill_process", target: `${nodeName(node)}:${target}`, reason: "crash" },
        isRunning,
      ),
      button("Leak memory in", { kind: "leak_agent_memory", target }, isRunning),
      button("Start", { kind: "start_agent", target }, chosen !== undefined),
      ...listActionForms(
        { set_restart_policy: "Restart policy", set_agent_quota: "Quota" },
        {
          targets: [target],
          values: {
            policy: chosen?.restartPolicy,
            percent: settings.cpuQuotaPercent,
            rows: settings.memoryQuotaRows,
          },
        },
      ),
    ],
    table: defineTable({
      rows: workers,
      id: (row) => row.agent,
      selected: target,
      onSelect: ({ agent }) => setParams({ ...params, agent }),
      columns: {
        Agent: (row) => row.agent,
        Pool: (row) => row.type,
        Capabilities: (row) => PROFILES[row.type].capabilities.join(", "),
        Node: (row) => nodeName(row.node),
        Status: (row) => row.status,
        // An agent on standby is stopped on purpose.
        Health: (row) => (row.status === "standby" ? null : row.health),
        Jobs: (row) => row.jobs,
        "CPU %": (row) => row.cpuPercent,
        Rows: (row) => row.memoryRows,
        Done: (row) => row.completed,
        Quota: (row) => row.quota,
        Restart: (row) => row.restartPolicy,
      },
      empty: "There is no agent.",
    }),
  };
}
