/** The agents' memories as the page, the samples, the export and `--summary` show them. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { AGENT_STATES } from "#mabeam/agents/core/index.ts";
import { AGENT_REPLICAS, type AgentState, readServerState, readTeam } from "#mabeam/platform/index.ts";
import { type Memory, memoryIn } from "./model/memory.ts";
import { CAPACITY, type Entry } from "./model/vector-store.ts";

type Checkpoint = AgentState["learnt"];

/** The field names are a public format. */
export interface MemorySummary {
  readonly trialsRun: number;
  /** This count overstates the saving, because a run without memory takes another path (`agent-memory.soak.test.ts`). */
  readonly trialsSkipped: number;
  readonly votesChanged: number;
  /** Distinct entries of the team. */
  readonly entries: number;
}

/** By agent. One that is not running counts with its newest checkpoint. */
export function readMemories(nodes: readonly Node[]): ReadonlyMap<string, Memory> {
  const { roster, placement } = readTeam(nodes);
  return new Map(
    roster.flatMap(({ agent }) => {
      const node = nodes[placement.children.find(({ id }) => id === agent)?.node ?? -1];
      const learnt = readServerState<AgentState>(node, agent)?.learnt ?? newestCheckpoint(nodes, agent);
      return learnt === undefined ? [] : [[agent, memoryIn(learnt)] as const];
    }),
  );
}

function newestCheckpoint(nodes: readonly Node[], agent: string): Checkpoint | undefined {
  return nodes
    .flatMap(({ tables }) =>
      [AGENT_STATES, AGENT_REPLICAS].map((table) => tables.get(table)?.rows.get(agent)),
    )
    .filter((row): row is Checkpoint => row !== undefined)
    .sort((a, b) => b.incarnation - a.incarnation || b.tasks - a.tasks)[0];
}

/** Each entry once, oldest first. */
function entriesOf(memories: Iterable<Memory>): readonly Entry[] {
  const aged = [...memories].flatMap(({ entries }) =>
    entries.map((entry, i) => ({ entry, age: entries.length - i })),
  );
  return [...new Map(aged.sort((a, b) => b.age - a.age).map(({ entry }) => [entry.id, entry])).values()];
}

/** The newest entries of the team, as many as one agent can import. */
export function readEntries(nodes: readonly Node[]): readonly Entry[] {
  return entriesOf(readMemories(nodes).values()).slice(-CAPACITY);
}

export function summarizeMemory(nodes: readonly Node[]): MemorySummary {
  const memories = [...readMemories(nodes).values()];
  const total = (counter: Exclude<keyof MemorySummary, "entries">): number =>
    sumBy(memories, (memory) => memory[counter]);
  return {
    trialsRun: total("trialsRun"),
    trialsSkipped: total("trialsSkipped"),
    votesChanged: total("votesChanged"),
    entries: new Set(memories.flatMap(({ entries }) => entries.map(({ id }) => id))).size,
  };
}
