/**
 * Describes an agent's newest messages for the inspector's sequence diagram. A request for a model passes through the Comms service
 * and a helper process, but it is drawn directly between the two agents that it concerns.
 */

import { unwrap } from "../../../analysis/console/sequence.ts";
import { eventIdText } from "../../../analysis/narration/why.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { nodeName } from "../../../engine/base/index.ts";
import { EVENT_KIND, isTagged, type Pid, type Term, type TraceRecord } from "../../../engine/kernel/index.ts";
import { valueText } from "../../../engine/world/messages.ts";
import type { Sequence, SequenceArrow } from "../../../host/assigns/sequence.ts";
import { endsOf, processNames, tracedMessages } from "../../../host/views/process-messages.ts";
import { MODELS, SLICE_OVER } from "../../../platform/cluster/index.ts";
import type { Submission } from "../../../platform/mabeam/comms/index.ts";
import { VARIABLES } from "../../../platform/mabeam/coordination/index.ts";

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

export function agentMessages(run: Run, agent: string, pid: Pid, team: readonly string[]): Sequence {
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
