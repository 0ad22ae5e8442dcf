/** The loss of a node, and a partition. */

import { readServer } from "#foundation/consensus/index.ts";
import { readAgents, readProposals } from "#mabeam/platform/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { copiesOf, msUntil, named, THREE_AGENTS } from "./observe.ts";

export const nodeLoss: Experiment<"missing" | "duplicates" | "takeoverMs"> = {
  id: "node_loss",
  setup: { parameters: THREE_AGENTS, plan: "at 1.5 s: crash n3 for 6.5 s" },
  measure(context) {
    const observed = context.open();
    const { nodes } = observed.run.world;
    observed.runTo(1.5);
    const agents = readAgents(nodes).map(({ agent }) => agent);
    const twice = new Set<string>();
    const countIdle = (sinceS: number): number => {
      for (const agent of agents) if (copiesOf(nodes, agent) > 1) twice.add(agent);
      const hasTrained = (agent: string): boolean =>
        named(observed, "agent.task_finished", { agent }).some(({ atUs }) => atUs > sinceS * 1_000_000);
      return agents.filter((agent) => copiesOf(nodes, agent) === 0 || !hasTrained(agent)).length;
    };
    const takeoverMs = msUntil(observed, 7.9, () => countIdle(1.5) === 0);
    const idle = countIdle(6);
    msUntil(observed, 10, () => countIdle(8) === 0);
    return { missing: idle + countIdle(8), duplicates: twice.size, takeoverMs };
  },
};

type PartitionReading = "undecided" | "agentsMissing" | "minorityCommits" | "violations" | "healMs";

export const partition: Experiment<PartitionReading> = {
  id: "partition",
  setup: {
    parameters: { ...THREE_AGENTS, nodes: 5, taskEveryMs: 1_500 },
    plan: "at 1.5 s: cut off n4 n5 for 7.5 s\nat 7.5 s: propose learning_rate = 0.03",
  },
  measure(context) {
    const observed = context.open({ checks: true });
    const { world, checks } = observed.run;
    const { nodes } = world;
    const commitIndexes = (): number[] => nodes.map((node) => readServer(node)?.commitIndex ?? 0);
    const minorityIndex = (): number => Math.max(...commitIndexes().slice(3));
    observed.runTo(1.6);
    const indexAtCut = minorityIndex();
    const agents = readAgents(nodes).map(({ agent }) => agent);
    observed.runTo(8.9);
    const [proposal] = readProposals(nodes);
    const during = {
      undecided: Number(proposal === undefined || proposal.state === "open"),
      agentsMissing: agents.filter((agent) => copiesOf(nodes.slice(0, 3), agent) === 0).length,
      minorityCommits: minorityIndex() - indexAtCut,
    };
    observed.runTo(9);
    const isHealed = (): boolean =>
      new Set(commitIndexes()).size === 1 && agents.every((agent) => copiesOf(nodes, agent) === 1);
    const healMs = msUntil(observed, 13, isHealed);
    return {
      ...during,
      healMs,
      violations: checks.states().filter(({ violation }) => violation !== undefined).length,
    };
  },
};
