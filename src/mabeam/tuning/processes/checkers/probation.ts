/** What follows an accepted change: it is watched, blamed only for its own harm, undone whole, and not tried again. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import type { AgentState } from "../../../agents/agent-state.ts";
import { type AgentVersions, joinAgentChanges } from "../../../checkers/index.ts";
import { readLocalView } from "../../../coordination/index.ts";
import { readServerState } from "../../../platform/readings/team.ts";
import { agentOf, type Proposal, variableOf, variablesOf } from "../../../variables/index.ts";
import {
  includesValues,
  isProbation,
  isRunning,
  loopOf,
  sourceOf,
  studyOf,
  TRAINING_VARIABLES,
  TRIALS_KEPT,
  type Trial,
  TUNING,
  valuesOf,
} from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { changedProposals, changedTrials, SOURCE, stepChecker } from "./observers.ts";

export const changeIsWatched = stepChecker<Proposal>(
  {
    id: "tuning_change_is_watched",
    title:
      "A change that can be measured settles only after its probation, unless it was made with configure or was in force already.",
  },
  {
    subjects: (step) =>
      changedProposals(step).filter(
        ({ state, session, changes, isInForce }) =>
          state === "settled" &&
          !isInForce &&
          session !== "configure" &&
          changes.some(({ variable }) => sourceOf(step.loop, variable) !== undefined) &&
          changes.every(({ variable, version }) => variableOf(step.after, variable)?.version === version),
      ),
    problemWith({ id, number }, { after }) {
      const { trials } = after[TUNING];
      const own = trials.filter(({ proposal }) => proposal === id);
      if (own.length === 0 && trials.length >= TRIALS_KEPT) return undefined;
      const watches = own.filter(isProbation);
      const isPassed = ({ verdict }: Trial): boolean =>
        verdict !== null && verdict !== "harmful" && verdict !== "cancelled";
      return watches.length > 0 && watches.every(isPassed)
        ? undefined
        : `proposal ${number} has settled without passing a probation`;
    },
  },
);

export const rollbackHasControl = stepChecker<Trial>(
  {
    id: "tuning_rollback_has_control",
    title:
      "A live change is blamed only after some nodes have run on the old value again, beside the others.",
  },
  {
    subjects: (step) =>
      changedTrials(step).filter(
        (one) => one.source === "live" && isProbation(one) && !isRunning(one) && step.loop.nodes > 1,
      ),
    problemWith(trial) {
      const sides = trial.nodes
        .filter(({ windows }) => windows > 0)
        .map(({ node }) => trial.leased.includes(node));
      return trial.verdict === "harmful" && new Set(sides).size < 2
        ? `${changeText(trial)} is blamed, although no node has run on the old value meanwhile`
        : undefined;
    },
  },
);

type Try = Pick<Trial, "changes" | "by">;

export const avoidsKnownHarm = stepChecker<Try>(
  {
    id: "tuning_avoids_known_harm",
    title: "Agents do not try a value that was rolled back again while nothing else has changed.",
  },
  {
    subjects(step) {
      const { before, after } = step;
      const searches = changedTrials(step).filter(
        ({ number, purpose }) => purpose === "search" && number > before[TUNING].trialCount,
      );
      const proposals = changedProposals(step).filter(
        ({ number, proposer }) => number > before.opened && agentOf(after, proposer) !== undefined,
      );
      return [...searches, ...proposals.map(({ changes, proposer }) => ({ changes, by: proposer }))];
    },
    problemWith(tried, { before, after }) {
      const name = tried.changes[0]?.variable ?? "";
      const { proposal: id, rollback, index = 0 } = variableOf(before, name)?.history.at(-1) ?? {};
      const undone = rollback ? before[TUNING].trials.findLast(({ proposal }) => proposal === id) : undefined;
      if (undone === undefined || studyOf(after[TUNING], undone.study).epoch !== undone.epoch)
        return undefined;
      const changes = before.proposals.find((one) => one.id === id)?.changes ?? [];
      const isSame =
        changes.length === tried.changes.length && includesValues(valuesOf(changes), valuesOf(tried.changes));
      const hasMoved = variablesOf(after).some(({ version, token }) => version > 1 && token > index);
      return isSame && !hasMoved
        ? `${tried.by} tries ${changeText(tried)} again, which was rolled back`
        : undefined;
    },
  },
);

/** An agent at its last switch of training variables. `proposal` is set if that switch began a probation. */
type Switch = {
  readonly incarnation: number;
  readonly token: number;
  readonly proposal: string | undefined;
  readonly weights: ArrayLike<number> | undefined;
};

function newestToken({ applied }: AgentVersions): number {
  const changed = applied.filter(
    ({ variable, version }) => version > 1 && TRAINING_VARIABLES.includes(variable),
  );
  return Math.max(0, ...changed.map(({ token }) => token));
}

function proposalAt(node: Node, state: Proposal["state"], token: number): Proposal | undefined {
  return readLocalView(node).proposals.findLast(
    (one) => one.state === state && one.probation !== undefined && one.transitions.at(-1)?.index === token,
  );
}

export const restoresModel: Checker = {
  id: "tuning_restores_model",
  title: "An agent that takes back a change on probation has the model again that it had before that change.",
  source: SOURCE,
  create(world) {
    const agents = joinAgentChanges(world);
    const switches = new Cell<Readonly<Record<string, Switch>>>({});
    return watch({
      memory: [agents, switches],
      subscriptions: [agents.subscription],
      blame: (node) => node.currentSeq,
      look(node, compared) {
        if (agents.change === undefined) return undefined;
        const { agent, incarnation, applied } = agents.change;
        // An agent's first versions are no switch. It may start from a model that was already trained with them, and it then
        // goes back to the earlier model that came with its checkpoint.
        if (applied.length === 0) return undefined;
        const [last, token] = [switches.value[agent], newestToken(agents.change)];
        const isSwitch = last?.incarnation === incarnation;
        if (isSwitch && last.token === token) return undefined;
        const weights = readServerState<AgentState>(node, agent)?.learnt.model.weights;
        const begun = isSwitch ? proposalAt(node, "active", token) : undefined;
        const isOfTraining = begun?.changes.some(
          ({ variable }) => sourceOf(loopOf(node), variable) === "training",
        );
        const proposal = isOfTraining ? begun?.id : undefined;
        switches.value = { ...switches.value, [agent]: { incarnation, token, proposal, weights } };
        const undone = isSwitch ? proposalAt(node, "rolled_back", token) : undefined;
        if (undone === undefined || undone.id !== last?.proposal || !weights || !last.weights)
          return undefined;
        // The guard may have gone back past this change, to the model from before an earlier one.
        const view = readLocalView(node);
        if (
          undone.changes.some(
            (one) => variableOf(view, one.variable)?.history.at(-1)?.rollback?.to !== one.baseVersion,
          )
        )
          return undefined;
        compared();
        const kept = last.weights;
        return weights.length === kept.length && weights.every((weight, at) => weight === kept[at])
          ? undefined
          : `${agent} has taken back proposal ${undone.number}, but not the model from before it`;
      },
    });
  },
};
