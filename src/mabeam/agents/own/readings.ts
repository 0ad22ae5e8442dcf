/** The states of a user's own agents, as fields that pages, exports and the summary show. */

import { formatTerm, type Node, type Term } from "#beam/kernel/index.ts";
import { type AgentReading, readAgents } from "../../platform/readings/agents.ts";
import { readServerState } from "../../platform/readings/team.ts";
import type { AgentState, Checkpoint } from "../agent-state.ts";
import { AGENT_REPLICAS, isNewer } from "../replicas.ts";
import { indexOfAgent } from "./messages.ts";
import { type FieldEntry, flattenField, isRecord, NESTED_VALUES_MAX, PrintedValue } from "./nested-fields.ts";
import { type AgentKind, type Fields, kindAt, type OwnTeam, ownTeamOf } from "./team.ts";

const TEXT_LENGTH_MAX = 80;
const FIELDS_MAX = 24;

export interface OwnAgentReading
  extends Pick<AgentReading, "agent" | "status" | "node" | "home" | "restarts"> {
  readonly kind: string;
  /** The fields of its state; null until it has one. For an agent without a process, they come from the newest replica of its checkpoint. */
  readonly fields: Fields | null;
  /** The names among `fields` that the state itself gives. The others are parts of nested values. */
  readonly ownNames: readonly string[];
  /** Old processes of the agent that still run on a partitioned node. Their work is discarded when the partition heals. */
  readonly isolatedCopies: readonly { readonly node: number; readonly fields: Fields | null }[];
}

/** Reads each of the user's own agents. The list is empty in a run with the built-in learning agents. */
export function readOwnAgents(
  nodes: readonly Node[],
  agents = readAgents(nodes),
): readonly OwnAgentReading[] {
  const team = ownTeamOf(nodes[0]);
  if (team === undefined) return [];
  const read = agents.map((reading) => {
    const { agent, node, pid, staleCopies } = reading;
    const runningOn = (index: number): Checkpoint | undefined =>
      readServerState<AgentState>(nodes[index], agent)?.learnt;
    const current = (pid === null ? undefined : runningOn(node)) ?? newestReplica(nodes, agent, staleCopies);
    const kind = kindAt(team, indexOfAgent(agent));
    const [own = null, ...copies] = [current, ...staleCopies.map(runningOn)].map((checkpoint) => {
      const state = stateIn(team, checkpoint);
      return state === undefined ? null : fieldsOf(kind, state);
    });
    return { ...reading, kind: kind.name, own, copies };
  });
  const join = joinFields(read.flatMap(({ own }) => own ?? []));
  return read.map(({ agent, kind, status, node, home, restarts, staleCopies, own, copies }) => {
    const isolatedCopies = staleCopies.map((index, copy) => ({
      node: index,
      fields: join(copies[copy] ?? null),
    }));
    const ownNames = Object.keys(own?.own ?? {});
    return { agent, kind, status, node, home, restarts, fields: join(own), ownNames, isolatedCopies };
  });
}

/** The fields of one state: its own, and for each of those the values that are nested in it. */
interface StateFields {
  readonly own: Fields;
  readonly nested: readonly (readonly [field: string, entries: readonly FieldEntry[]])[];
}

/**
 * Returns a function that appends a state's nested fields to its own. A field in which the team has too many different names, such
 * as a map by sender, gets none. A user's own field wins over a nested one of the same name.
 */
function joinFields(team: readonly StateFields[]): (fields: StateFields | null) => Fields | null {
  const names = new Map<string, Set<string>>();
  for (const [field, entries] of team.flatMap(({ nested }) => nested)) {
    const known = names.get(field) ?? new Set();
    for (const [name] of entries) known.add(name);
    names.set(field, known);
  }
  return (fields) => {
    if (fields === null) return null;
    const added = fields.nested
      .flatMap(([field, entries]) => ((names.get(field)?.size ?? 0) > NESTED_VALUES_MAX ? [] : entries))
      .filter(([name]) => !Object.hasOwn(fields.own, name));
    return { ...fields.own, ...Object.fromEntries(added.map(([name, value]) => [name, shown(value)])) };
  };
}

export function stateIn({ stateField }: OwnTeam, checkpoint: Checkpoint | undefined): Term {
  return (checkpoint as Readonly<Record<string, Term>> | undefined)?.[stateField];
}

function newestReplica(
  nodes: readonly Node[],
  agent: string,
  cutOff: readonly number[],
): Checkpoint | undefined {
  return nodes
    .filter(({ up, index }) => up && !cutOff.includes(index))
    .flatMap(({ tables }) => (tables.get(AGENT_REPLICAS)?.rows.get(agent) as Checkpoint | undefined) ?? [])
    .reduce<Checkpoint | undefined>((best, one) => (best && !isNewer(one, best) ? best : one), undefined);
}

function shown(value: Term): Fields[string] {
  if (value instanceof PrintedValue) return value.text.slice(0, TEXT_LENGTH_MAX);
  if (typeof value === "boolean" || Number.isFinite(value)) return value as number | boolean;
  return (typeof value === "string" ? value : textOf(value, TEXT_LENGTH_MAX)).slice(0, TEXT_LENGTH_MAX);
}

/** Formats a value as a TypeScript literal of up to about `room` characters. Elixir agents format their terms themselves. */
function textOf(value: Term, room: number): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (!Array.isArray(value) && !isRecord(value))
    return value === null ? "null" : formatTerm(value, TEXT_LENGTH_MAX);
  let text = "";
  for (const [key, item] of Object.entries(value)) {
    if (text.length >= room) break;
    const label = Array.isArray(value) ? "" : `${key}: `;
    text += `${text && ", "}${label}${textOf(item as Term, room - text.length - 2)}`;
  }
  return Array.isArray(value) ? `[${text}]` : `{${text}}`;
}

function fieldsOf({ fields }: AgentKind, state: Term): StateFields {
  try {
    const given = fields === undefined ? state : fields(state);
    const entries = (isRecord(given) ? Object.entries(given) : [["state", given] as const]).slice(
      0,
      FIELDS_MAX,
    );
    return {
      own: Object.fromEntries(entries.map(([name, value]) => [name, shown(value)])),
      nested: entries.flatMap(([name, value]) =>
        typeof value === "object" ? [[name, flattenField(name, value)] as const] : [],
      ),
    };
  } catch (error) {
    return {
      own: { error: `fields failed: ${error instanceof Error ? error.message : String(error)}` },
      nested: [],
    };
  }
}

/** Formats a message with the `formatMessage` of its sender's kind, or of its recipient's kind if the sender is not an agent. */
export function messageText(
  nodes: readonly Node[],
  { from, to, body }: { readonly from: string | null; readonly to: string; readonly body: Term },
): string {
  const team = ownTeamOf(nodes[0]);
  const format = team && kindAt(team, indexOfAgent(from ?? to)).formatMessage;
  try {
    return String(shown(format === undefined ? body : format(body)));
  } catch {
    return String(shown(body));
  }
}

/** The fields of any state that an agent has had. */
export function formatState(team: OwnTeam, agent: string, state: Term): Fields {
  const fields = fieldsOf(kindAt(team, indexOfAgent(agent)), state);
  return joinFields([fields])(fields) ?? {};
}

/** An agent's state as data, from a node that runs it or else from its newest replica; undefined if it has not begun. */
export function readCurrentState(nodes: readonly Node[], agent: string): Term {
  const team = ownTeamOf(nodes[0]);
  const running = nodes.flatMap((node) => (node.up && readServerState<AgentState>(node, agent)) || []);
  const newest = running.toSorted((a, b) => b.incarnation - a.incarnation)[0];
  return team && stateIn(team, newest?.learnt ?? newestReplica(nodes, agent, []));
}
