/**
 * The inspector of an agent, selected by its name or its pid: status, metrics and votes in place of the process's state.
 * A name outlasts restarts and moves. The target `NAME.state` shows the plain process.
 */

import { unwrap } from "#analysis/console/sequence.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import type { Run } from "#analysis/run/run.ts";
import { isTrainingBesideService } from "#analysis/trials/in-play.ts";
import { nodeName } from "#beam/base/index.ts";
import {
  EVENT_KIND,
  isTagged,
  type Node,
  type Pid,
  type Term,
  type TraceRecord,
} from "#beam/kernel/index.ts";
import type { ActionSet } from "#beam/world/faults/action-set.ts";
import { valueText } from "#beam/world/messages.ts";
import type { Submission } from "#mabeam/comms/index.ts";
import { VARIABLES } from "#mabeam/coordination/index.ts";
import {
  type AgentReading,
  isAboutOwnSystem,
  MODELS,
  ownTeamOf,
  readAgents,
  readInterests,
  readMetric,
  SLICE_OVER,
} from "#mabeam/platform/index.ts";
import type { Sequence, SequenceArrow } from "#worker/assigns/sequence.ts";
import type { InspectorAction, InspectorAssigns, InspectorSection } from "#worker/assigns/views.ts";
import { textParam, type ViewExtension } from "#worker/live-view.ts";
import { inspectProcess } from "#worker/views/inspect-process.ts";
import { endsOf, processNames, tracedMessages } from "#worker/views/process-messages.ts";
import { inspectError } from "../../shared/view/errors.ts";
import { inspectMechanism } from "../../shared/view/mechanism.ts";
import { capitalised, decimal, METRICS, voteText } from "../../shared/view/messages.ts";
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

// Describes an agent's newest messages for the inspector's sequence diagram. A request for a model passes through the Comms service
// and a helper process, but it is drawn directly between the two agents that it concerns.

/**
 * The maximum number of arrows. Those of services have a lower limit, because they are so many that they would push out those of
 * other agents.
 */
const SHOWN_MAX = { all: 12, services: 4 } as const;
const TEXT_LENGTH_MAX = 120;
/** How many causes are followed back from a helper process's call to find the agent that asked for it. */
const CAUSES_MAX = 12;
const [SELF, AGENTS, SERVICES] = [0, 1, 2];

/** What a message says. `peer` is the agent that it is really from or for, where a service only carries it. */
interface Meaning {
  readonly text: string;
  readonly peer?: string | undefined;
}

function agentMessages(run: Run, agent: string, pid: Pid, team: readonly string[]): Sequence {
  const self = { node: pid.node, serial: pid.serial };
  const nameOf = processNames(run);
  const arrows = tracedMessages(run, self).flatMap((record): SequenceArrow | [] => {
    const [kind, content] = unwrap(record.payload);
    const [from, to] = endsOf(record).map((end) =>
      end.node === self.node && end.serial === self.serial ? null : end,
    );
    const other = from ?? to;
    if (other == null && isInternal(content)) return [];
    const meaning = meaningOf(run, record, content);
    const peer = meaning?.peer ?? (other ? nameOf(other) : undefined);
    const isAgent = meaning?.peer !== undefined || team.includes(peer ?? "");
    const lane = other == null ? SELF : isAgent ? AGENTS : SERVICES;
    return {
      event: eventIdText(record.node, record.seq),
      from: from ? lane : SELF,
      to: to ? lane : SELF,
      kind: meaning ? "message" : kind,
      text: meaning?.text ?? valueText(content, TEXT_LENGTH_MAX, run.world.scenario.messages),
      ...(peer !== undefined && { peer: `${from ? "from" : "to"} ${peer}` }),
    };
  });
  const dropped = new Set(
    arrows.filter(({ from, to }) => from !== AGENTS && to !== AGENTS).slice(0, -SHOWN_MAX.services),
  );
  return {
    participants: [
      { id: pid.toString(), name: agent },
      { id: "agents", name: "other agents" },
      { id: "services", name: "services" },
    ],
    arrows: arrows.filter((arrow) => !dropped.has(arrow)).slice(-SHOWN_MAX.all),
  };
}

/** Whether it is one of the messages with which an agent schedules its own work. */
function isInternal(message: Term): boolean {
  return [SLICE_OVER, "validate", "trial"].includes(message as string) || isTagged(message, "timeout");
}

function meaningOf(run: Run, record: TraceRecord, message: Term): Meaning | undefined {
  const asked = askedPeerIn(message);
  if (asked !== undefined) return { peer: asked, text: "a request for its model" };
  if (message === MODELS) return { peer: askerOf(run, record), text: "a request for this agent's model" };
  if (isTagged(message, MODELS)) return { peer: askerOf(run, record), text: "this agent's model" };
  const value = fieldOf(message, "value");
  if (isTagged(value, MODELS)) return { peer: String(value[1]), text: "its model, to average with" };
  if (isTagged(message, VARIABLES) && message[1] === "evaluate") return { text: "a proposal to vote on" };
  if (isTagged(message, VARIABLES) && message[1] === "apply") return { text: "the agreed settings" };
  if (isTagged(message, "store")) return { text: "events to store" };
  if (!holdsWeights(message, 6)) return undefined;
  if (isTagged(message, "save")) return { text: "this agent's checkpoint" };
  if (isTagged(message, "put")) return { text: "a copy of this agent's checkpoint" };
  const parts: readonly Term[] = Array.isArray(message) ? message : [];
  const tags = parts.slice(0, 2).filter((part) => typeof part === "string");
  return { text: `a model's weights${tags.length === 0 ? "" : ` (${tags.join(" ").replaceAll("_", " ")})`}` };
}

function fieldOf(term: Term, name: string): Term {
  return typeof term === "object" && term !== null
    ? (term as Readonly<Record<string, Term>>)[name]
    : undefined;
}

function holdsWeights(term: Term, depth: number): boolean {
  if (ArrayBuffer.isView(term)) return term instanceof Float32Array;
  if (depth === 0 || typeof term !== "object" || term === null) return false;
  return Object.values(term).some((part) => holdsWeights(part as Term, depth - 1));
}

/** The agent whose model a submission to Comms asks for. */
function askedPeerIn(message: Term): string | undefined {
  if (!isTagged(message, "submit")) return undefined;
  const [to, request] = (message[1] as Submission).work?.[2] ?? [];
  return request === MODELS ? String(fieldOf(to, "name")) : undefined;
}

/**
 * Names the agent that asked for a model, by following the causes of a helper's call or reply. If the traces have lost them, it
 * names the node.
 */
function askerOf(run: Run, record: TraceRecord): string {
  const { nodes } = run.world;
  let at: TraceRecord | undefined = record;
  for (let step = 0; step < CAUSES_MAX && at !== undefined; step++) {
    if (at.kind === EVENT_KIND.message && askedPeerIn(unwrap(at.payload)[1]) !== undefined)
      return processNames(run)({ node: at.peerNode, serial: at.peer });
    at = at.cause && nodes[at.cause.node]?.trace.read(at.cause.seq);
  }
  return `an agent on ${nodeName(unwrap(record.payload)[0] === "call" ? record.peerNode : record.node)}`;
}
