/** Checks the invariant that agents ask for no peer's model while sharing is off. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { readDirectory } from "#mabeam/agents/core/index.ts";
import { firstProblem, variablesChecker } from "#mabeam/checkers/index.ts";
import { COMMS } from "#mabeam/comms/index.ts";
import { type AgentState, readServerState } from "#mabeam/platform/index.ts";
import { SHARING } from "./model/names.ts";

/**
 * An agent's pid and its count of finished tasks when it was first seen with sharing off. The last of those tasks may still
 * exchange a model.
 */
interface FirstSeen {
  readonly pid: Pid | null;
  readonly tasks: number;
}

const learnsAlone: Checker = variablesChecker(
  {
    id: "specialist_learns_alone",
    title: "While sharing is off, no task ends with a request for a peer's model",
    source: "Learning together",
  },
  () => {
    const firstSeen = new SmallMap<string, FirstSeen | undefined>();
    const look = (node: Node, compared: () => void): string | undefined =>
      firstProblem(readDirectory(node), ({ spec: { id }, pid }) => {
        const key = `${node.name}:${id}`;
        const agent = node.condition(SHARING) === true ? undefined : readServerState<AgentState>(node, id);
        const seen = firstSeen.get(key);
        if (agent === undefined || seen?.pid !== pid) {
          firstSeen.set(key, agent && { pid, tasks: agent.learnt.tasks });
          return undefined;
        }
        compared();
        if (agent.gossip === null || agent.gossip.round <= seen.tasks) return undefined;
        return `${id} asked ${agent.gossip.peer} for its model after task ${agent.gossip.round}, although sharing was off`;
      });
    // Requests for models go through this server.
    return { memory: [firstSeen], ofServer: { name: COMMS, look } };
  },
);

export const CHECKERS: readonly Checker[] = [learnsAlone];
