/** The history of the variables and agents as the event stores tell it, compared with the live state. */

import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { type CompactedEvent, readCompactedEvents } from "#foundation/event-store/index.ts";
import { type VariableValue, variablesOf } from "../../variables/index.ts";
import { type NodeEvent, readStoredEvents } from "../foundation/index.ts";
import { stoppedAgentsIn } from "../model/durable-history.ts";
import { rebuildHistory } from "../model/variable-events.ts";
import { type AgentReading, readAgents } from "./agents.ts";
import { isDescribedAgentEvent } from "./event-types.ts";
import { readTeam } from "./team.ts";

export interface StoredVariable {
  readonly name: string;
  /** From 1 to the newest that the stores or the log know. The value is null where no store has it. */
  readonly versions: readonly { readonly version: number; readonly value: VariableValue | null }[];
  /** Null while no Raft server is up. */
  readonly live: { readonly version: number; readonly value: VariableValue } | null;
}

export interface StoredAgent extends AgentReplay {
  readonly agent: string;
  /** Such as "running on n2". Null if no store has an event of the agent. */
  readonly rebuilt: string | null;
  readonly live: string;
  /** Its node, while it is running. */
  readonly runsOn: string | null;
}

/** A fact on which the replay and the live state disagree; `stored` is null where the stores do not have it. */
export interface Difference {
  readonly subject: string;
  readonly fact: string;
  readonly stored: VariableValue | null;
  readonly live: VariableValue;
}

export interface StoredHistory {
  readonly events: number;
  /** Times of which an agent's events are missing, and variables of which a version is. */
  readonly gaps: number;
  readonly variables: readonly StoredVariable[];
  readonly agents: readonly StoredAgent[];
  /** Empty when the replay stops at an earlier time, because the live state is of now. */
  readonly differences: readonly Difference[];
}

/** Replays the events of all running nodes, or only those before `beforeUs`. */
export function readStoredHistory(nodes: readonly Node[], beforeUs?: number): StoredHistory {
  const running = nodes.filter(({ up }) => up);
  const events = eventsIn(running, beforeUs);
  const answering = new Map(running.map(({ name, incarnation }) => [name, incarnation]));
  // A dying node writes nothing. Its crash shows in that its store does not answer, or is a new one.
  const hasCrashedSince = ({ node, nodeIncarnation }: NodeEvent & Partial<CompactedEvent>): boolean =>
    beforeUs === undefined && nodeIncarnation !== undefined && answering.get(node) !== nodeIncarnation;
  const stopped = stoppedAgentsIn(events);
  const bySource = Map.groupBy(events, ({ source }) => source);
  const stored = Map.groupBy(rebuildHistory(events), ({ variable }) => variable);
  const live = new Map(variablesOf(readTeam(nodes)).map((one) => [one.spec.name, one]));
  const differences: Difference[] = [];
  const variables = [...new Set([...live.keys(), ...stored.keys()])].map((name): StoredVariable => {
    const values = new Map(stored.get(name)?.map(({ version, value }) => [version, value]));
    const now = live.get(name);
    for (const { version, value } of now?.history ?? [])
      differences.push({
        subject: name,
        fact: `version ${version}`,
        stored: values.get(version) ?? null,
        live: value,
      });
    const length = Math.max(0, ...values.keys(), beforeUs === undefined ? (now?.version ?? 0) : 0);
    const versions = Array.from({ length }, (_, i) => ({ version: i + 1, value: values.get(i + 1) ?? null }));
    return { name, versions, live: now === undefined ? null : { version: now.version, value: now.value } };
  });
  const agents = readAgents(nodes).map((reading): StoredAgent => {
    const replay = replayAgent(bySource.get(reading.agent) ?? [], hasCrashedSince);
    const rebuilt = rebuiltPlace(replay.incarnations.at(-1), stopped.includes(reading.agent), answering);
    const agent = {
      ...replay,
      agent: reading.agent,
      rebuilt,
      runsOn: reading.status === "running" ? nodeName(reading.node) : null,
      live: placeText(reading.status, nodeName(reading.node)),
    };
    differences.push(...factsOf(agent, reading));
    return agent;
  });
  const isDifferent = (one: Difference): boolean => beforeUs === undefined && one.stored !== one.live;
  const gaps =
    agents.flatMap((one) => one.gaps).length +
    variables.filter(({ versions }) => versions.some(({ value }) => value === null)).length;
  return { events: events.length, gaps, variables, agents, differences: differences.filter(isDifferent) };
}

/** The retained and the compacted events, each once, oldest first. */
function eventsIn(nodes: readonly Node[], beforeUs = Number.POSITIVE_INFINITY): readonly NodeEvent[] {
  const retained = readStoredEvents(nodes, { limit: Number.POSITIVE_INFINITY, beforeUs });
  const compacted = new Map(nodes.flatMap(readCompactedEvents).map((event) => [event.id, event]));
  return [...retained.filter(({ id }) => !compacted.has(id)), ...compacted.values()]
    .filter(({ atUs }) => atUs < beforeUs)
    .sort((a, b) => a.atUs - b.atUs || (a.node === b.node ? a.sequence - b.sequence : 0));
}

function rebuiltPlace(
  last: Incarnation | undefined,
  isStopped: boolean,
  answering: ReadonlyMap<string, number>,
): string | null {
  if (last !== undefined && (last.isLost !== true || last.status === "stopped"))
    return placeText(last.status, last.node);
  if (isStopped) return "stopped";
  if (last === undefined) return null;
  return answering.has(last.node) ? "starting" : "failed";
}

function placeText(status: string, node: string): string {
  return status === "running" || status === "suspended" ? `${status} on ${node}` : status;
}

/** An agent without a process has no restarts or versions to compare with. */
function factsOf(agent: StoredAgent, { pid, restarts, applied }: AgentReading): readonly Difference[] {
  const { agent: subject, rebuilt, live, incarnations, versions } = agent;
  const status = { subject, fact: "status", stored: rebuilt, live };
  if (pid === null) return [status];
  const changed = Object.entries(applied).filter(([, { version }]) => version > 1);
  return [
    status,
    { subject, fact: "restarts", stored: incarnations.at(-1)?.restarts ?? null, live: restarts },
    ...changed.map(([name, { version }]) => ({
      subject,
      fact: `version of ${name}`,
      stored: versions[name] ?? null,
      live: version,
    })),
  ];
}

// An agent's history and state, folded from its stored events alone. Pure.

/** One process of an agent, from the first to the last event that a store still has of it. */
export interface Incarnation {
  readonly node: string;
  readonly fromUs: number;
  readonly untilUs: number;
  readonly status: "running" | "suspended" | "stopped";
  /** Null if the event of its start is lost. */
  readonly restarts: number | null;
  /** It began from a checkpoint, so another came before it. */
  readonly isRestored: boolean;
  /** Its node has crashed since it started. */
  readonly isLost?: true;
}

/** A time of which events are known to be missing. */
export interface Gap {
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface AgentReplay {
  /** Oldest first. */
  readonly incarnations: readonly Incarnation[];
  readonly gaps: readonly Gap[];
  /** The newest version that it applied, by variable. Applying an initial value leaves no event. */
  readonly versions: Readonly<Record<string, number>>;
}

type Data = Readonly<Record<string, unknown>>;

const STATUS_AFTER: Readonly<Record<string, Incarnation["status"]>> = {
  "agent.suspended": "suspended",
  "agent.resumed": "running",
  "agent.stopped": "stopped",
};

/** `events`: those of one agent, from all nodes, oldest first. */
function replayAgent(
  events: readonly NodeEvent[],
  hasCrashedSince: (event: NodeEvent) => boolean,
): AgentReplay {
  const incarnations: Incarnation[] = [];
  const versions: Record<string, number> = {};
  for (const event of events) {
    const { type, node, atUs, data } = event;
    const { from, restarts, variable, version, versions: restored = {} } = (data ?? {}) as Data;
    const isStart = type === "agent.started";
    // By node, because a stale copy goes on writing after its successor has started.
    const index = isStart ? -1 : incarnations.findLastIndex((one) => one.node === node);
    // Any process may emit an event in an agent's name, also on a node where the agent has never run.
    if (index < 0 && !isDescribedAgentEvent(type)) continue;
    const before = incarnations[index] ?? {
      node,
      fromUs: atUs,
      status: "running",
      restarts: isStart ? Number(restarts) : null,
      isRestored: isStart && from !== null,
      ...(hasCrashedSince(event) && { isLost: true as const }),
    };
    const after = { ...before, untilUs: atUs, status: STATUS_AFTER[type] ?? before.status };
    incarnations[index < 0 ? incarnations.length : index] = after;
    const applied = type === "agent.applied" ? { [String(variable)]: version } : isStart ? restored : {};
    for (const [name, number] of Object.entries(applied as Data))
      versions[name] = Math.max(versions[name] ?? 0, Number(number));
  }
  return { incarnations, gaps: gapsBetween(incarnations), versions };
}

function gapsBetween(incarnations: readonly Incarnation[]): readonly Gap[] {
  return incarnations.flatMap(({ fromUs, restarts, isRestored }, index) => {
    const before = incarnations[index - 1];
    const skipsRestart = before?.restarts != null && restarts !== null && restarts > before.restarts + 1;
    const isMissing = restarts === null || (before === undefined ? isRestored : skipsRestart);
    return isMissing ? { fromUs: Math.min(before?.untilUs ?? 0, fromUs), untilUs: fromUs } : [];
  });
}
