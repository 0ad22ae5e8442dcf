/**
 * The inspector of an agent, selected by its name or its pid: status, metrics and votes in place of the process's state.
 * A name outlasts restarts and moves. The target `NAME.state` shows the plain process.
 */

import { isTrainingBesideService } from "../../../analysis/tuning/in-play.ts";
import { nodeName } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import type { ActionSet } from "../../../engine/world/faults/action-set.ts";
import type { InspectorAction, InspectorAssigns, InspectorSection } from "../../../host/assigns/views.ts";
import { textParam, type ViewExtension } from "../../../host/live-view.ts";
import { inspectProcess } from "../../../host/views/inspect-process.ts";
import {
  type AgentReading,
  isAboutOwnSystem,
  ownTeamOf,
  readAgents,
  readInterests,
  readMetric,
} from "../../../platform/cluster/index.ts";
import { inspectError } from "../../shared/view/errors.ts";
import { inspectMechanism } from "../../shared/view/mechanism.ts";
import { capitalised, decimal, METRICS, voteText } from "../../shared/view/messages.ts";
import { agentMessages } from "./agent-messages.ts";
import { recentVotes } from "./agents-view.ts";
import type { AgentVote } from "./assigns.ts";
import { verbsFor } from "./lifecycle.ts";

const RAW = ".state";

export function createInspectorExtension(): ViewExtension<"inspector"> {
  return (run, params, { driving, timeline, telemetry, assigns }) => {
    const target = textParam(params, "target");
    if (target.startsWith("error.")) return inspectError(run, target);
    if (!/^(agent_|<)/.test(target)) return inspectMechanism(run, assigns, telemetry);
    const { nodes } = run.world;
    const team = readAgents(nodes);
    const agent = team.find((one) => [one.agent, one.agent + RAW, one.pid].includes(target));
    if (agent === undefined) return {};
    const process =
      agent.pid === null
        ? null
        : inspectProcess({ run, driving, params: { ...params, messages: false }, timeline }, agent.pid);
    const pid = agent.pid === null ? undefined : nodes[agent.node]?.names.get(agent.agent);
    const names = team.map((one) => one.agent);
    const messages =
      pid && params["messages"] === true ? agentMessages(run, agent.agent, pid, names) : undefined;
    if (process !== null && target.endsWith(RAW)) return { ...process, target, messages };
    const wantsState = textParam(params, "section").toLowerCase() === "state";
    const isSuspended = process?.actions.some(({ action }) => action.kind === "resume_process");
    return {
      target,
      kind: "process",
      title: agent.agent,
      subtitle: `agent, ${agent.status}${isSuspended ? "; its process handles no messages" : ""}`,
      gone: null,
      about: process?.about,
      messages: process === null ? { participants: [], arrows: [] } : messages,
      facts: [
        ...(process?.facts.filter(({ isDetail }) => !isDetail) ?? []),
        ...factsOf(
          agent,
          isAboutOwnSystem(nodes) || ownTeamOf(nodes[0]) ? undefined : readMetric(nodes),
          readInterests(nodes).find(({ agents }) => agents.includes(agent.agent))?.title,
        ),
      ],
      sections: [
        votesSection(recentVotes(nodes, agent.agent)),
        appliedSection(nodes, agent),
        ...(wantsState ? (process?.sections ?? []) : []),
      ],
      actions: [...lifecycleActions(agent), ...faultActions(process)].map((entry) =>
        explained(entry, run.world.actions),
      ),
      why: process?.why ?? null,
    };
  };
}

/** `metric` is undefined where the agent's model is not shown. */
function factsOf(
  agent: AgentReading,
  metric: keyof typeof METRICS | undefined,
  interest: string | undefined,
): InspectorAssigns["facts"] {
  const score = metric && METRICS[metric];
  const node = nodeName(agent.node);
  const fact = (name: string, value: string, target: string | null = null) => ({ name, value, target });
  return [
    fact("Node", node, node),
    ...(interest === undefined ? [] : [fact("Interest", interest)]),
    ...(score ? [fact(`Validation ${score.name}`, score.text(agent.accuracy))] : []),
    ...[
      ...(score
        ? [
            fact(`Control ${score.name}`, score.text(agent.controlAccuracy)),
            fact("Validation loss", decimal(agent.validationLoss)),
            fact("Training loss", decimal(agent.trainingLoss)),
            fact("Tasks", String(agent.tasks)),
          ]
        : []),
      fact("Restarts", String(agent.restarts)),
    ].map((one) => ({ ...one, isDetail: true })),
    ...(agent.pid === null ? [] : [fact("Process and raw state", agent.pid, agent.agent + RAW)]),
  ];
}

function votesSection(votes: readonly AgentVote[]): InspectorSection {
  const rows = votes.map(({ id, change, vote }) => ({ text: change, detail: voteText(vote), target: id }));
  return { title: "Recent votes", rows, empty: "None yet." };
}

function appliedSection(nodes: readonly Node[], { applied }: AgentReading): InspectorSection {
  const rows = Object.entries(applied)
    .filter(([name]) => !isTrainingBesideService(nodes, name))
    .map(([name, { value, version }]) => {
      return { text: `${name} = ${value}`, detail: `version ${version}`, target: name };
    });
  return { title: "Variables in use", rows, empty: "None." };
}

/** Migration needs a node, which the menu of the Agents page offers. */
function lifecycleActions({ agent, status }: AgentReading): readonly InspectorAction[] {
  return verbsFor(status)
    .filter((verb) => verb !== "migrate")
    .map((verb) => ({
      label: capitalised(verb),
      key: null,
      danger: false,
      action: { kind: `${verb}_agent`, target: agent },
    }));
}

/** Suspending the process is a fault and suspending the agent is a request, so the labels must differ. */
function faultActions(process: InspectorAssigns | null): readonly InspectorAction[] {
  return (process?.actions ?? []).map((entry) => ({ ...entry, label: `${entry.label} process` }));
}

/** Kill and Crash share one action kind, whose description fits only Kill. */
function explained(entry: InspectorAction, actions: ActionSet): InspectorAction {
  const { kind } = entry.action;
  const hint = kind === "kill_process" ? undefined : actions.find(kind)?.what;
  return hint === undefined ? entry : { ...entry, hint };
}
