/** The invariants behind the reported figures: an acknowledged write is committed, and only running time is billed. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import { serverModuleOf, serverStateOf } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { turnsOf } from "#beam/world/checkers/turns.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { CONSENSUS, type ConsensusState } from "#foundation/consensus/index.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import { type AgentState, readServerState } from "#mabeam/platform/index.ts";
import { billedTotalUs } from "./model/dispatcher.ts";
import { writesMachine } from "./model/gateway.ts";
import { DISPATCHER, WRITE_CLIENT } from "./model/names.ts";
import { onDemandOf } from "./model/on-demand-role.ts";
import { clientNode, readDispatch, readWrites } from "./readings.ts";

function committedOn(node: Node): number {
  const state = readServerState<ConsensusState>(node, CONSENSUS)?.replicated.machineState;
  return Number((state as Readonly<Record<string, unknown>> | undefined)?.[writesMachine.name] ?? 0);
}

const acknowledgedIsCommitted: Checker = {
  id: "regions_acknowledged_is_committed",
  title: "The client never has more acknowledgements than the Raft log has committed writes.",
  source: "Raft paper §8",
  create(world) {
    const readers = [turnsOf(CONSENSUS)(world), turnsOf(WRITE_CLIENT)(world)];
    const committed = new Cell(Math.max(...world.nodes.map(committedOn)));
    return watch({
      memory: [...readers, committed],
      subscriptions: readers.map(({ subscription }) => subscription),
      look(node, compared) {
        committed.value = Math.max(committed.value, committedOn(node));
        if (node !== clientNode(world.nodes)) return undefined;
        compared();
        const { count } = readWrites(world.nodes).latencyUs;
        return count <= committed.value
          ? undefined
          : `${count} writes are acknowledged but only ${committed.value} committed`;
      },
    });
  },
};

/** A handler may read its clock a little after its event began. */
const SLACK_PER_RUN_US = 50_000;

const billedOnlyWhileRunning: Checker = {
  id: "regions_billed_only_while_running",
  title: "On-demand agents are billed for no more time than their processes have lived.",
  source: "Billing model",
  create(world) {
    const dispatcher = turnsOf(DISPATCHER)(world);
    const detector: ChangeDetector = {
      after: "turn",
      lookAt: ({ ran }) => (ran !== undefined && serverModuleOf(ran) === LEARNER ? 1 : 0),
    };
    const livedUs = new Cell(billedTotalUs(readDispatch(world.nodes)));
    const seen = new SmallMap<string, { readonly pid: Pid; readonly atUs: number }>();
    const countLife = (node: Node): void => {
      const server = node.ran && serverStateOf(node.ran);
      const agent = server?.module === LEARNER ? (server.state as AgentState) : undefined;
      const role = agent && onDemandOf(agent);
      if (node.ran === undefined || agent === undefined || role === undefined) return;
      const [key, pid, atUs] = [`${node.name}:${agent.spec.id}`, node.ran.pid, node.localUs(0)];
      const last = seen.get(key);
      livedUs.value += atUs - (last?.pid === pid ? last.atUs : role.startedUs - SLACK_PER_RUN_US);
      seen.set(key, { pid, atUs });
    };
    return watch({
      memory: [dispatcher, livedUs, seen],
      subscriptions: [dispatcher.subscription, { detector, changeBits: 1 }],
      appliesTo: () => livedUs.value > 0,
      look(node, compared) {
        countLife(node);
        if (node !== clientNode(world.nodes)) return undefined;
        compared();
        const billedUs = billedTotalUs(readDispatch(world.nodes));
        if (billedUs <= livedUs.value) return undefined;
        return `${Math.round(billedUs / 1_000)} ms are billed for agents that lived ${Math.round(livedUs.value / 1_000)} ms`;
      },
    });
  },
};

export const CHECKERS: readonly Checker[] = [acknowledgedIsCommitted, billedOnlyWhileRunning];
