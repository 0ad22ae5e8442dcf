/** The invariants of the agents' memory. */

import { pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import { memoryIn, type Retrieval } from "./model/memory.ts";
import { distanceBetween, embed, NEIGHBOURS } from "./model/vector-store.ts";

/** The agent that has just run, if any. */
function agentOf({ ran }: Node): AgentState | undefined {
  const server = ran?.alive && ran.name?.startsWith("agent_") ? serverStateOf(ran) : undefined;
  return server?.module === LEARNER ? (server.state as AgentState | undefined) : undefined;
}

const AGENT_TURNS: ChangeDetector = {
  after: "turn",
  lookAt: (node) => (agentOf(node) === undefined ? 0 : 1),
};

interface Description extends Pick<Checker, "id" | "title" | "source"> {
  /** Whether the agent has what the invariant is about; until then it is not applicable. */
  readonly appliesTo: (agent: AgentState) => boolean;
}

function agentChecker<Kept>(
  { appliesTo, ...description }: Description,
  look: (
    agent: AgentState,
    kept: SmallMap<string, Kept>,
    node: Node,
    compared: () => void,
  ) => string | undefined,
): Checker {
  return {
    ...description,
    create() {
      const kept = new SmallMap<string, Kept>();
      return watch({
        memory: [kept],
        subscriptions: [{ detector: AGENT_TURNS, changeBits: 1 }],
        blame: (node) => node.currentSeq,
        appliesTo(node) {
          const agent = agentOf(node);
          return agent !== undefined && appliesTo(agent);
        },
        look(node, compared) {
          const agent = agentOf(node);
          return agent && look(agent, kept, node, compared);
        },
      });
    },
  };
}

/** How many entries a copy of an agent had stored when it reached a task: the least that a checkpoint of that task holds. */
type Mark = {
  readonly node: number;
  readonly incarnation: number;
  readonly tasks: number;
  readonly stored: number;
};

const MARKS_KEPT = 64;

const survivesRestarts = agentChecker<readonly Mark[]>(
  {
    id: "memory_survives_restarts",
    title: "An agent that resumes from a checkpoint remembers all that it had stored by then",
    source: "Agent lifecycle",
    appliesTo: ({ origin }) => origin !== null,
  },
  ({ spec: { id }, learnt, origin }, kept, { index: node, name }, compared) => {
    const { incarnation, tasks } = learnt;
    const marks = kept.get(id) ?? [];
    const last = marks.findLast((mark) => mark.node === node);
    if (last?.incarnation === incarnation && last.tasks === tasks) return undefined;
    const { stored } = memoryIn(learnt);
    kept.set(id, [...marks, { node, incarnation, tasks, stored }].slice(-MARKS_KEPT));
    compared();
    const sources = marks.filter(
      (mark) => mark.incarnation === origin?.incarnation && mark.tasks === origin.tasks,
    );
    if (sources.length === 0 || sources.some((mark) => mark.stored <= stored)) return undefined;
    return `${id} resumed on ${name} with ${pluralize(stored, "entry", "entries")}, from a checkpoint that had ${sources[0]?.stored}`;
  },
);

const searchIsExact = agentChecker<Retrieval>(
  {
    id: "memory_search_exact",
    title: "A retrieval returns the nearest entries, with ties broken by id",
    source: "Exact nearest-neighbour search",
    appliesTo: ({ learnt }) => memoryIn(learnt).retrievals.length > 0,
  },
  ({ spec: { id }, learnt }, kept, node, compared) => {
    const { entries, retrievals, stored } = memoryIn(learnt);
    const retrieval = retrievals.at(-1);
    if (retrieval === undefined || retrieval === kept.get(`${node.name}:${id}`)) return undefined;
    kept.set(`${node.name}:${id}`, retrieval);
    compared();
    const { neighbours, situation } = retrieval;
    const query = embed(situation);
    const farthest = neighbours[NEIGHBOURS - 1];
    const missed = entries
      .slice(0, Math.max(0, entries.length - (stored - retrieval.stored)))
      .find((entry) => {
        if (neighbours.some((one) => one.entry.id === entry.id)) return false;
        if (farthest === undefined) return true;
        const distance = distanceBetween(entry.vector, query);
        return distance === farthest.distance ? entry.id < farthest.entry.id : distance < farthest.distance;
      });
    return missed && `${id} did not retrieve ${missed.id}, which is among the ${NEIGHBOURS} nearest entries`;
  },
);

export const CHECKERS: readonly Checker[] = [survivesRestarts, searchIsExact];
