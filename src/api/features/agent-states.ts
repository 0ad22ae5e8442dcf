/** Where an agent keeps the state of a user's behaviour. Checkers read it without loading the platform. */

import type { Node, Process, Term } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import type { AgentState } from "#mabeam/platform/index.ts";

type Holder = { readonly [field: string]: Term };

/** The prefix keeps it apart from the fields of the agent and of built-in roles. */
export function behaviourField(featureId: string): string {
  return `own:${featureId}`;
}

/** Undefined unless the process is an agent that runs the behaviour, and is of the kind if one is given. */
function behaviourIn(process: Process | undefined, featureId: string, kind: string | undefined) {
  const field = behaviourField(featureId);
  const agent = (process && serverStateOf(process)?.state) as (AgentState & Holder) | null | undefined;
  const state = agent?.[field] === undefined ? (agent?.learnt as Holder | undefined)?.[field] : agent[field];
  if (!agent || state === undefined || (kind !== undefined && agent.spec.kind !== kind)) return undefined;
  return { incarnation: agent.incarnation, state };
}

/** Of two copies of an agent in a partition it gives the newer, whose work will be kept. */
export function agentStatesOf<State>(
  nodes: readonly Node[],
  featureId: string,
  kind?: string,
): Readonly<Record<string, State>> {
  const newest = new Map<string, { readonly incarnation: number; readonly state: Term }>();
  for (const node of nodes)
    for (const [name, pid] of node.up ? node.names : []) {
      const found = name.startsWith("agent_") ? behaviourIn(node.find(pid), featureId, kind) : undefined;
      if (found && found.incarnation >= (newest.get(name)?.incarnation ?? 0)) newest.set(name, found);
    }
  const byName = [...newest].sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
  return Object.fromEntries(byName.map(([name, { state }]) => [name, state as State]));
}

interface Answer {
  readonly featureId: string;
  readonly kind: string | undefined;
  readonly states: Readonly<Record<string, Term>>;
  readonly count: number;
  /** Whether the agents are a user's own team. */
  readonly isTeam: boolean;
  /** For each node, a number that changes when a process starts or ends there. Null once the states must be read again. */
  readonly populations: readonly number[] | null;
}

function isOwnAgent(node: Node, name = ""): boolean {
  const pid = node.names.get(name);
  const process = pid && node.find(pid);
  return (process && (serverStateOf(process)?.state as AgentState | undefined))?.spec?.kind !== undefined;
}

function populationOf({ up, serial, processCount }: Node): number {
  return up ? 2 * serial - processCount : -1;
}

/** `agentStatesOf` for a checker that asks after every event. It gives the same object until an agent's state changes. */
export class AgentStatesCache {
  readonly memory = new Cell<readonly Answer[]>([]);

  /** To be called after every event. */
  afterEvent({ ran }: Node): void {
    const name = ran?.name;
    if (name?.startsWith("agent_") !== true) return;
    const isStale = ({ featureId, kind, states, populations }: Answer): boolean =>
      populations !== null && behaviourIn(ran, featureId, kind)?.state !== states[name];
    if (!this.memory.value.some(isStale)) return;
    this.memory.value = this.memory.value.map((one) => (isStale(one) ? { ...one, populations: null } : one));
  }

  read(nodes: readonly Node[], featureId: string, kind: string | undefined): Answer {
    const known = this.memory.value.find((one) => one.featureId === featureId && one.kind === kind);
    if (known && nodes.every((node) => known.populations?.[node.index] === populationOf(node))) return known;
    const fresh = agentStatesOf<Term>(nodes, featureId, kind);
    const names = Object.keys(fresh);
    const isSame = known?.count === names.length && names.every((name) => known.states[name] === fresh[name]);
    const states = isSame ? known.states : Object.freeze(fresh);
    const isTeam = known?.isTeam || nodes.some((node) => isOwnAgent(node, names[0]));
    const answer = {
      featureId,
      kind,
      states,
      count: names.length,
      isTeam,
      populations: nodes.map(populationOf),
    };
    this.memory.value = [...this.memory.value.filter((one) => one !== known), answer];
    return answer;
  }
}
