/** The invariant of checkpoint replication. Those of placement and of the variables come with their services. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { firstProblem, variablesChecker } from "../checkers/index.ts";
import type { AgentState, Checkpoint } from "./agent-state.ts";
import { AGENT_DIRECTORY, readDirectory } from "./core/index.ts";
import { AGENT_REPLICAS, isNewer } from "./replicas.ts";

/** What the replica store of an agent's node held when the agent began to start. */
interface Offered {
  readonly agent: Pid;
  readonly store: Pid | undefined;
  readonly replica: Checkpoint | undefined;
}

export const resumesFromReplica: Checker = variablesChecker(
  {
    id: "agent_resumes_from_replica",
    title: "A restarted agent resumes from a state at least as new as the replica on its node.",
    source: "Agent lifecycle",
  },
  () => {
    const offers = new SmallMap<string, Offered | undefined>();
    const hasHadReplica = new Cell(false);
    const look = (node: Node, compared: () => void): string | undefined =>
      firstProblem(readDirectory(node), ({ spec: { id }, status, pid }) => {
        const key = `${node.name}:${id}`;
        const offered = offers.get(key);
        const store = node.names.get(AGENT_REPLICAS);
        if (pid === null) return undefined;
        if (status === "starting" && offered?.agent !== pid) {
          const replica = node.tables.get(AGENT_REPLICAS)?.rows.get(id) as Checkpoint | undefined;
          offers.set(key, { agent: pid, store, replica });
        }
        if (status === "starting" || offered?.agent !== pid) return undefined;
        offers.set(key, undefined);
        const process = node.find(pid);
        const state = process && (serverStateOf(process)?.state as AgentState | undefined);
        const { replica } = offered;
        if (state === undefined || offered.store !== store) return undefined;
        compared();
        if (replica === undefined) return undefined;
        hasHadReplica.value = true;
        const { origin, learnt } = state;
        if (origin !== null && !isNewer(replica, origin) && learnt.tasks >= origin.tasks) return undefined;
        return `${id} started on ${node.name} from task ${origin?.tasks ?? 0} although the node had a newer replica, of task ${replica.tasks}`;
      });
    const appliesTo = (): boolean => hasHadReplica.value;
    return { memory: [offers, hasHadReplica], ofServer: { name: AGENT_DIRECTORY, look, appliesTo } };
  },
);
