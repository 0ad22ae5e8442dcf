/** The invariants of federated training. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { readDirectory } from "#mabeam/agents/core/index.ts";
import { firstProblem } from "#mabeam/checkers/index.ts";
import { type AgentState, readServerState } from "#mabeam/platform/index.ts";
import { type Agreed, coordinatorChecker } from "#mabeam/rounds/index.ts";
import { heldRound, isUpdate } from "./model/client.ts";
import type { GlobalModel, Update } from "./model/federation.ts";
import { FEDERATION } from "./model/names.ts";

const updatesAreFresh = coordinatorChecker<GlobalModel, Update, Agreed<GlobalModel>>(
  {
    id: "federated_updates_fresh",
    title: "A round counts at most one update of each agent, computed from the previous global model",
    source: "McMahan et al. 2017",
  },
  {
    server: FEDERATION,
    pick: ({ agreed }) => agreed,
    problem: ({ step, value: { contributions } }) =>
      firstProblem(contributions, (one) => {
        if (contributions.find(({ agent }) => agent === one.agent) !== one)
          return `round ${step} counts ${one.agent} twice`;
        if (one.baseRound === step - 1) return undefined;
        return `round ${step} counts an update that ${one.agent} computed from the model of round ${one.baseRound}`;
      }),
  },
);

const aggregateIsBounded = coordinatorChecker<GlobalModel, Update, GlobalModel>(
  {
    id: "federated_aggregate_bounded",
    title:
      "Each aggregated weight lies within the range of the updates; of the honest ones, if the rule trims as many as there are attackers",
    source: "Yin et al. 2018",
  },
  {
    server: FEDERATION,
    pick: ({ open }) => open?.outcome?.value,
    problem({ weights, aggregator, trimmed, restoredFor }, { open, agreed }) {
      const sent = open?.answers.map(({ payload }) => payload) ?? [];
      // A restored model is made of those that the agents have kept, which no attacker changes.
      const received =
        restoredFor === agreed?.value.restoredFor
          ? sent
          : sent.flatMap(({ lastGood }) => (lastGood ? { ...lastGood, isPoisoned: false } : []));
      const updates = received.filter((update) => update.weights.length === weights.length);
      const honest = updates.filter(({ isPoisoned }) => !isPoisoned);
      const bounds = updates.length - honest.length <= trimmed ? honest : updates;
      const outside = weights.findIndex(
        (weight, at) =>
          bounds.every((update) => (update.weights[at] as number) < weight) ||
          bounds.every((update) => (update.weights[at] as number) > weight),
      );
      if (outside < 0) return undefined;
      return `the ${aggregator} of ${updates.length} updates puts weight ${outside} outside the range of the ${bounds.length} that bound it`;
    },
  },
);

const agentsHoldGlobalModel = coordinatorChecker<GlobalModel, Update, number>(
  {
    id: "federated_agents_hold_global_model",
    title: "An agent that has joined a round holds that round's committed global model",
    source: "McMahan et al. 2017",
  },
  {
    server: FEDERATION,
    // The moment at which the coordinator closes a round: its agents have had their requests.
    pick: ({ open }) => open?.outcome?.sentUs,
    problem: (_sentUs, { agreed }, node) =>
      firstProblem(readDirectory(node), ({ spec: { id } }) => {
        const agent = readServerState<AgentState>(node, id);
        if (agent === undefined || agreed === null || heldRound(agent) !== agreed.step) return undefined;
        const held = agent.learnt.model.weights;
        if (agreed.value.weights.every((weight, at) => weight === held[at])) return undefined;
        return `${id} is in round ${agreed.step}, but its model is not the global one`;
      }),
  },
);

const updateGoesFirst = coordinatorChecker<GlobalModel, Update, number>(
  {
    id: "federated_update_not_starved",
    title: "No round closes while an agent's update waits behind its other work",
    source: "Liu and Layland 1973",
  },
  {
    server: FEDERATION,
    pick: ({ open }) => open?.outcome?.sentUs,
    problem(_sentUs, { agreed }, node) {
      return firstProblem(readDirectory(node), ({ spec: { id } }) => {
        const jobs = readServerState<AgentState>(node, id)?.jobs.filter(({ leftUs }) => leftUs > 0) ?? [];
        const ahead = jobs.findIndex(isUpdate);
        if (ahead < 1) return undefined;
        return `round ${(agreed?.step ?? 0) + 1} closed while the update of ${id} waited behind other jobs (${ahead})`;
      });
    },
  },
);

export const CHECKERS: readonly Checker[] = [
  updatesAreFresh,
  aggregateIsBounded,
  agentsHoldGlobalModel,
  updateGoesFirst,
];
