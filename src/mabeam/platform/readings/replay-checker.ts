/** The invariant of the event replay. */

import type { Node } from "#beam/kernel/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { EVENT_STORE } from "#foundation/event-store/index.ts";
import type { AgentState } from "../../agents/agent-state.ts";
import { AGENT_DIRECTORY } from "../../agents/core/index.ts";
import { variablesChecker } from "../../checkers/index.ts";
import { readAgents } from "./agents.ts";
import { type Difference, readStoredHistory } from "./stored-history.ts";
import { readAgentStates } from "./team.ts";

/** A difference may last until the next snapshot, which takes up to a second. */
const LOOK_EVERY_US = 1_500_000;
/** A replay reads every stored event, so it is compared only for this long after a crash or a restart. */
const WATCHED_US = 8_000_000;

const CRASHES: readonly string[] = ["crash_node", "restart_node"];
/** Other inputs can hold up a snapshot, or let a stale copy of an agent start after its successor. */
const HARMLESS: readonly string[] = [...CRASHES, "propose", "rollback"];

/** Whether the store of the agent's node has taken every event of this agent process. */
function isDelivered(node: Node | undefined, { spec, events }: AgentState): boolean {
  const [agent, pid] = [spec.id, EVENT_STORE].map((name) => node?.names.get(name));
  const store = pid && node?.find(pid);
  if (agent === undefined || store === undefined || node?.paused === true) return false;
  const isIdle = !store.busy && store.mailboxLength === 0;
  return isIdle && store.pid.serial < agent.serial && events.waiting.length + events.dropped === 0;
}

/**
 * An agent without a process is left out: it can be between two nodes for longer than a look. Under further faults, only
 * the versions that are missing although the agent's events have arrived count.
 */
function differencesIn(nodes: readonly Node[], inputKinds: readonly string[]): readonly string[] {
  const { differences, variables } = readStoredHistory(nodes);
  const states = readAgentStates(nodes);
  const places = new Map(readAgents(nodes).map(({ agent, node }) => [agent, nodes[node]]));
  const hasOtherFaults = inputKinds.some((kind) => !HARMLESS.includes(kind));
  const counts = ({ subject, fact, stored, live }: Difference): boolean => {
    const agent = states.get(subject);
    if (!hasOtherFaults)
      return agent === undefined ? variables.some(({ name }) => name === subject) : live !== "paused";
    const isMissing = fact.startsWith("version") && Number(stored) < Number(live);
    // A mailbox limit drops events without a trace.
    return (
      isMissing &&
      agent !== undefined &&
      isDelivered(places.get(subject), agent) &&
      !inputKinds.includes("limit_process")
    );
  };
  const describe = ({ subject, fact, stored, live }: Difference): string =>
    `the replay has ${stored ?? "nothing"} for "${fact}" of ${subject}, and the live state ${live}`;
  return differences.filter(counts).map(describe);
}

export const replayEqualsLive = variablesChecker(
  {
    id: "replay_equals_live_state",
    title:
      "Event replay: after nodes have crashed, the stored events still rebuild the variables and the running agents.",
    source: "Event sourcing",
  },
  (world) => {
    const dueUs = new Cell(0);
    const earlier = new Cell<readonly string[] | undefined>(undefined);
    const look = (_node: Node, compared: () => void): string | undefined => {
      const { nodes, nowUs } = world;
      if (nowUs < dueUs.value) return undefined;
      const lastLookUs = dueUs.value - LOOK_EVERY_US;
      dueUs.value = nowUs + LOOK_EVERY_US;
      const past = world.inputs?.filter(({ atUs }) => atUs < nowUs) ?? [];
      const isWatched = past.some(
        ({ atUs, action }) => CRASHES.includes(action.kind) && nowUs - atUs < WATCHED_US,
      );
      // A crash since the last look can have caused the same difference anew.
      const hasCrashedAgain = past.some(
        ({ atUs, action }) => action.kind === "crash_node" && atUs >= lastLookUs,
      );
      const before = hasCrashedAgain ? undefined : earlier.value;
      earlier.value = isWatched
        ? differencesIn(
            nodes,
            past.map(({ action }) => action.kind),
          )
        : undefined;
      if (earlier.value === undefined) return undefined;
      compared();
      return earlier.value.find((difference) => before?.includes(difference));
    };
    const appliesTo = (): boolean => earlier.value !== undefined;
    // The directory serves as a clock: its health check makes it run on every node that is up.
    return { memory: [dueUs, earlier], ofServer: { name: AGENT_DIRECTORY, look, appliesTo } };
  },
);
