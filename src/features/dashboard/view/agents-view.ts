/** The Agents page: all agents, and the votes and predictions of one. */

import { formatVariableValue } from "../../../analysis/figures/numbers.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { isBackground } from "../../../analysis/tuning/in-play.ts";
import { variableTitle, variableWords, withTitles } from "../../../analysis/tuning/variable-wording.ts";
import { nodeName } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { type LiveView, textParam, type ViewParams } from "../../../host/live-view.ts";
import {
  readAgentStates,
  readAgents,
  readInterests,
  readMetric,
  readOwnService,
  readStatus,
  readTeam,
  readTuning,
  readVotes,
} from "../../../platform/cluster/index.ts";
import { holdsLease } from "../../../platform/tuning/model/index.ts";
import type { AgentsData, AgentVote } from "./assigns.ts";
import { hasPlatform } from "./has-platform.ts";
import { verbsFor } from "./lifecycle.ts";
import { predictionsOf } from "./rows.ts";

const PREDICTIONS_SHOWN = 15;
const POINTS_PLOTTED = 150;
const VOTES_SHOWN = 8;

/** Parameter `agent`: the one shown in detail; by default the first. */
export function createAgentsView(): LiveView<"agents"> {
  return {
    name: "agents",
    render: (run, _driving, params) => ({ data: hasPlatform(run) ? readAgentsPage(run, params) : null }),
  };
}

function readAgentsPage({ world }: Run, params: ViewParams): AgentsData {
  const { nodes } = world;
  const agents = readAgents(nodes);
  const chosen = agents.find(({ agent }) => agent === textParam(params, "agent")) ?? agents[0];
  const metric = readMetric(nodes);
  const titleOf = (variable: string): string => variableTitle(variableWords(world.scenario, variable));
  const voted = readTeam(nodes).proposals.findLast(({ electorate }) => electorate.length > 0);
  const showsModel = readOwnService(nodes) === undefined;
  return {
    showsModel,
    metric,
    agents,
    interests: readInterests(nodes),
    votedOn:
      voted?.changes
        .map(({ variable, value }) => `${titleOf(variable)} ${formatVariableValue(value)}`)
        .join(" and ") ?? null,
    nodesOnTrial: readTuning(nodes)
      .trials.filter(holdsLease)
      .flatMap(({ leased }) => leased),
    nodesUp: readStatus(world).nodes.flatMap((state, index) => (state === "up" ? nodeName(index) : [])),
    detail:
      chosen === undefined
        ? null
        : {
            agent: chosen,
            verbs: verbsFor(chosen.status),
            votes: recentVotes(nodes, chosen.agent, titleOf).map(({ vote, ...one }) => ({
              ...one,
              vote: { ...vote, reason: vote.reason && withTitles(world.scenario, vote.reason) },
            })),
            predictions: showsModel
              ? predictionsOf(
                  nodes,
                  agents,
                  chosen.agent,
                  metric === "r2" ? POINTS_PLOTTED : PREDICTIONS_SHOWN,
                )
              : null,
          },
  };
}

/** Newest first. */
export function recentVotes(
  nodes: readonly Node[],
  agent: string,
  titleOf: (variable: string) => string = String,
): readonly AgentVote[] {
  const team = readTeam(nodes);
  const states = readAgentStates(nodes, team);
  return team.proposals
    .filter(({ electorate }) => electorate.some((elector) => elector.agent === agent))
    .filter((proposal) => !isBackground(nodes, proposal))
    .slice(-VOTES_SHOWN)
    .reverse()
    .flatMap((proposal) =>
      readVotes(nodes, proposal, states)
        .filter((vote) => vote.agent === agent)
        .map((vote) => ({
          id: proposal.id,
          change: proposal.changes.map(({ variable, value }) => `${titleOf(variable)} = ${value}`).join(", "),
          state: proposal.state,
          vote,
        })),
    );
}
